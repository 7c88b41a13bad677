// Settings, kept at once.
#include <string>
#include <utility>

#include "gui/logic/texts.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"

namespace ackboard {
namespace {

template <class Value>
using Options = std::vector<std::pair<Value, std::string>>;

void draw_setting_name(const Ui& ui, const char* name, const char* meaning) {
  heading(ui, name);
  wrapped(ui.theme.faint, ui.fonts.small, meaning);
}

// Returns whether the user chose an option.
template <class Value>
bool choose(Ui& ui, const std::string& setting, Value& value, const Options<Value>& options) {
  std::vector<FieldChoice> choices;
  std::string shown = say("its own");
  for (const auto& [each, label] : options) {
    choices.push_back({label, say(label)});
    if (each == value) shown = say(label);
  }
  const std::optional<std::size_t> chosen = choice_field(ui, setting, shown, choices);
  if (chosen) value = options[*chosen].first;
  return chosen.has_value();
}

// Each language has its name in that language.
std::string name_of_language(std::string_view code) {
  return code == "en" ? "English" : code == "id" ? "Bahasa Indonesia" : std::string(code);
}

}  // namespace

void draw_settings(Player& player) {
  Ui& ui = player.ui;
  Settings& settings = player.settings;
  draw_setting_name(ui, later("Scale"), later("How large everything is."));
  bool changed = choose(ui, "scale", settings.scale,
                        {{0, later("Monitor's own")},
                         {0.75, "75 %"},
                         {1, "100 %"},
                         {1.25, "125 %"},
                         {1.5, "150 %"},
                         {2, "200 %"},
                         {3, "300 %"}});
  draw_setting_name(ui, later("Theme"), later("Colours. T takes the next one."));
  changed |=
      choose(ui, "theme", settings.theme,
             {{"dark", later("dark")}, {"light", later("light")}, {"high-contrast", later("high contrast")}});
  draw_setting_name(ui, later("Language"), later("Of the levels and of the player."));
  Options<std::string> codes{{"system", later("The system’s own")}};
  for (const std::string_view code : languages()) codes.emplace_back(code, name_of_language(code));
  changed |= choose(ui, "language", settings.language, codes);
  draw_setting_name(ui, later("Speed at the start"),
                    later("Of each board that is opened. Boards with many jobs start at 1x."));
  if (choose(ui, "speed", settings.speed,
             {{std::nullopt, later("Watch each message")},
              {0.1, "0.1x"},
              {1, "1x"},
              {10, "10x"},
              {100, "100x"},
              {1000, "1000x"}})) {
    player.session.cursor().clock().set_speed(settings.speed);
    changed = true;
  }
  if (switch_field(ui, say("Reduced motion"), "reduced motion", settings.reduced_motion)) {
    settings.reduced_motion = !settings.reduced_motion;
    changed = true;
  }
  wrapped(ui.theme.faint, ui.fonts.small, "Stars, switches and steps change without animation.");
  if (changed) player.keep_settings();
}

}  // namespace ackboard
