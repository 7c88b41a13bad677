// The tabs of a worker's `handlers`, with the name, topic and subscription of the chosen one.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "gui/logic/service_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "io/document/node_edit.hpp"
#include "io/text/say.hpp"
#include "io/values/named_handlers.hpp"

namespace ackboard {
namespace {

void add_handler(Player& player, const std::string& part) {
  Node edited = with_new_handler(player.session.scenario(), part);
  player.editor.handler = handler_names(edited, part).back();
  player.session.change_variant(std::move(edited), say("with {1}", {player.editor.handler}));
}

void rename_handler(Player& player, const std::string& part, const std::string& handler,
                    const std::string& name) {
  const Node& document = player.session.edits().document();
  if (const auto checked = check_handler_name(document, part, name); !checked)
    return player.tell(checked.error(), true);
  if (player.editor.handler == handler || player.handler_in_hand() == handler) player.editor.handler = name;
  player.session.change(with_handler_renamed(document, part, handler, name),
                        say("rename {1} to {2}", {handler, name}));
}

void draw_handler_fields(Player& player, const std::string& part, const std::string& handler) {
  if (!begin_params()) return;
  name_row(player.ui, "handler name", handler, [&player, part, handler](const std::string& name) {
    rename_handler(player, part, handler, name);
  });
  for (const ParamSpec& spec : named_handler_params()) {
    if (spec.name == kHandlerList || spec.name == kGivingUpList) continue;
    const ParamField field{spec, std::string("handler ").append(spec.name),
                           node_at(stated_handler_in(player.session.seen(), part, handler), spec.name),
                           spec.standard};
    draw_param(player, field, [&player, part, handler, key = spec.name](Node value) {
      // A typed value arrives in a later frame, when the handler may be gone.
      if (!std::ranges::contains(handler_names(player.session.seen(), part), handler)) return;
      player.session.change_variant(
          with_handler_value(player.session.scenario(), part, handler, key, std::move(value)),
          handler + ": " + with_words(key));
    });
  }
  ImGui::EndTable();
}

}  // namespace

void draw_handler_choice(Player& player, const std::string& part) {
  if (!std::ranges::contains(player.kind_of(part)->params(), ParamType::handlers, &ParamSpec::type)) return;
  Ui& ui = player.ui;
  const std::string chosen = player.handler_in_hand();
  bool is_first = true;
  for (const std::string& name : handler_names(player.session.seen(), part)) {
    if (!name.empty() && flowing_button(ui, name, "tab handler " + name, std::exchange(is_first, false),
                                        name == chosen ? ButtonLook::accent : ButtonLook::plain))
      player.after_frame([name](Player& each) { each.editor.handler = name; });
  }
  if (flowing_button(ui, say("+ Add a handler"), "add handler", is_first, ButtonLook::link,
                     later("Each handler takes the messages of one topic. All share the worker's threads.")))
    player.after_frame([part](Player& each) { add_handler(each, part); });
  if (chosen.empty()) return;
  ImGui::PushID((part + ' ' + chosen).c_str());
  draw_handler_fields(player, part, chosen);
  ImGui::PopID();
  if (button(ui, "Remove this handler", ButtonLook::link, nullptr, "remove handler"))
    player.after_frame([part, chosen](Player& each) {
      each.session.change_variant(without_handler(each.session.scenario(), part, chosen),
                                  say("without {1}", {chosen}));
    });
}

}  // namespace ackboard
