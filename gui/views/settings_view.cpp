// Settings, kept at once.
#include <algorithm>
#include <array>
#include <string>

#include "gui/logic/texts.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"

namespace ackboard {
namespace {

struct Choice {
  const char* label;
  double value;
};

constexpr std::array kScales{Choice{later("Monitor's own"), 0},
                             Choice{"75 %", 0.75},
                             Choice{"100 %", 1},
                             Choice{"125 %", 1.25},
                             Choice{"150 %", 1.5},
                             Choice{"200 %", 2},
                             Choice{"300 %", 3}};
constexpr std::array kSpeeds{Choice{later("Watch each message"), 0},
                             Choice{"0.1x", 0.1},
                             Choice{"1x", 1},
                             Choice{"10x", 10},
                             Choice{"100x", 100},
                             Choice{"1000x", 1000}};

void row(const Player& player, const char* words, const char* meaning) {
  ImGui::TableNextRow();
  ImGui::TableNextColumn();
  ImGui::AlignTextToFramePadding();
  text(player.ui.theme.text, player.ui.fonts.body, words);
  wrapped(player.ui.theme.faint, player.ui.fonts.small, meaning);
  ImGui::TableNextColumn();
  ImGui::SetNextItemWidth(-1);
}

template <class Choices>
bool choose(Player& player, const char* name, const Choices& choices, double& value) {
  const char* shown = later("its own");
  for (const Choice& choice : choices) {
    if (choice.value == value) shown = choice.label;
  }
  bool changed = false;
  const bool open = ImGui::BeginCombo((std::string("##") + name).c_str(), say(shown).c_str());
  player.ui.note(name);
  if (!open) return false;
  for (const Choice& choice : choices) {
    if (menu_item(player.ui, say(choice.label), std::string(name).append(" ") + choice.label,
                  choice.value == value)) {
      value = choice.value;
      changed = true;
    }
  }
  ImGui::EndCombo();
  return changed;
}

// Like choose(), for a setting whose value is a name in the settings file.
bool choose_name(Player& player, const std::string& setting, const std::vector<std::string_view>& names,
                 std::string (*label_of)(std::string_view), std::string& value) {
  const bool open = ImGui::BeginCombo(("##" + setting).c_str(), label_of(value).c_str());
  player.ui.note(setting);
  if (!open) return false;
  bool changed = false;
  for (const std::string_view name : names) {
    if (menu_item(player.ui, label_of(name), (setting + " ").append(name), value == name)) {
      value = name;
      changed = true;
    }
  }
  ImGui::EndCombo();
  return changed;
}

std::string name_of_theme(std::string_view name) {
  if (name == "high-contrast") return say("high contrast");
  return name == "dark" ? say("dark") : name == "light" ? say("light") : std::string(name);
}

// Each in itself.
std::string name_of_language(std::string_view code) {
  if (code == "system") return say("The system’s own");
  return code == "en" ? "English" : code == "id" ? "Bahasa Indonesia" : std::string(code);
}

}  // namespace

void draw_settings(Player& player) {
  Settings& settings = player.settings;
  bool changed = false;
  if (!ImGui::BeginTable("settings", 2)) return;
  ImGui::TableSetupColumn("name", ImGuiTableColumnFlags_WidthStretch, 1.2F);
  ImGui::TableSetupColumn("value", ImGuiTableColumnFlags_WidthStretch, 1.0F);
  row(player, later("Scale"), later("How large everything is."));
  changed = choose(player, "scale", kScales, settings.scale) || changed;
  row(player, later("Theme"), later("Colours. T takes the next one."));
  changed |= choose_name(player, "theme", {"dark", "light", "high-contrast"}, name_of_theme, settings.theme);
  row(player, later("Language"), later("Of the levels and of the player."));
  std::vector<std::string_view> codes = languages();
  codes.insert(codes.begin(), "system");
  changed |= choose_name(player, "language", codes, name_of_language, settings.language);
  row(player, later("Reduced motion"), later("Stars, switches and steps change without animation."));
  if (switch_field(player.ui, "", "reduced motion", settings.reduced_motion)) {
    settings.reduced_motion = !settings.reduced_motion;
    changed = true;
  }
  row(player, later("Speed at the start"),
      later("Of each board that is opened. Boards with many jobs start at 1x."));
  double speed = settings.speed.value_or(0);
  if (choose(player, "speed", kSpeeds, speed)) {
    settings.speed = speed > 0 ? std::optional(speed) : std::nullopt;
    if (player.session.is_open()) player.session.cursor().clock().set_speed(settings.speed);
    changed = true;
  }
  ImGui::EndTable();
  if (changed) player.keep_settings();
}

}  // namespace ackboard
