// The parameters of a part, as widgets made from their declarations: bounds and units included.
#include <algorithm>
#include <array>
#include <string>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/variants.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

void set(Player& player, const std::string& part, const ParamSpec& spec, Node value) {
  std::string words = say("as it comes");
  if (value.kind != Node::Kind::null) {
    const Value read = read_value(spec, value).value_or(Value{});
    if (const auto checked = player.check_setting(part, spec, read); !checked)
      return player.tell(checked.error(), true);
    words = value_text(spec, read);
  }
  words = part + ": " + with_words(spec.name) + " " + words;
  Session& session = player.session;
  if (player.levels.level() != nullptr)
    return session.set_value({"board", part, std::string(spec.name)}, std::move(value), words);
  session.change_variant(with_part_value(session.scenario(), part, spec.name, std::move(value)), words);
}

// These are the settings that most designs change: the product, the size, and what a retry does.
bool is_common(const ParamSpec& spec, Role role, bool is_called) {
  static constexpr std::array<std::string_view, 13> kCommon{"product",
                                                            "handling_time",
                                                            "idempotency_keys",
                                                            "max_attempts",
                                                            "dead_letter_queue",
                                                            "requeue_after",
                                                            "prefetch",
                                                            "every",
                                                            "older_than",
                                                            "if",
                                                            "unless",
                                                            "vcpu",
                                                            "memory"};
  if (is_called) return is_one_of(std::span(kCommon).first(3), spec.name);
  if (spec.type == ParamType::topic) return role != Role::consumer;
  return spec.makes_bigger || spec.is_traffic || is_one_of(kCommon, spec.name);
}

}  // namespace

void draw_param_table(Player& player, const std::string& part, ParamsShown shown) {
  const PartKind& kind = *player.kind_of(part);
  const Node board =
      node_at(player.session.seen(), "board");  // a copy, because a change replaces the document
  const Node& written = node_at(board, part);
  const bool called = is_called(player.session.seen(), part);
  // A product changes the defaults of the other parameters.
  std::any defaults = kind.defaults();
  for (const ParamSpec& spec : kind.params()) {
    const Node* product = spec.name == "product" ? written.find(spec.name) : nullptr;
    if (product == nullptr) continue;
    if (const auto value = read_value(spec, *product)) spec.set(defaults, *value);
  }
  ImGui::PushID(part.c_str());
  if (begin_params()) {
    for (const ParamSpec& spec : kind.params()) {
      if (spec.type == ParamType::handler || spec.type == ParamType::steps ||
          spec.type == ParamType::handlers || !player.may_change(part, spec.name))
        continue;
      const bool is_for_follower =
          kind.role == Role::publisher && (spec.name == "delay" || spec.name == "if");
      const bool is_first = (is_for_follower ? player.kind_of(text_at(written, "jobs")) != nullptr
                                             : is_common(spec, kind.role, called)) ||
                            written.find(spec.name) != nullptr;
      if (shown == ParamsShown::common && !is_first) continue;
      ParamField field{spec, (part + " ").append(spec.name), node_at(written, spec.name), spec.get(defaults)};
      for (const Member& other : spec.type == ParamType::part ? board.members : SharedList<Member>()) {
        if (other.name != part) field.parts.push_back(other.name);
      }
      draw_param(player, field,
                 [&player, part, spec](Node value) { set(player, part, spec, std::move(value)); });
    }
    ImGui::EndTable();
  }
  ImGui::PopID();
}

void draw_level_params(Player& player) {
  std::vector<std::string> parts;
  for (const ChangeRule& rule : player.levels.level()->lesson.may_change) {
    const bool is_new = std::find(parts.begin(), parts.end(), rule.part) == parts.end();
    if (rule.spec->type != ParamType::handler && rule.spec->type != ParamType::steps && is_new)
      parts.push_back(rule.part);
  }
  for (const std::string& part : parts) {
    heading(player.ui, say("Parameters of {1}", {part}));
    draw_param_table(player, part, ParamsShown::all);
  }
}

}  // namespace ackboard
