#include "gui/logic/card_placement.hpp"

#include <algorithm>

#include "gui/logic/document_edit.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"

namespace ackboard {
namespace {

StepRole role_of_card(const Node& card) { return step_line(card).role; }

// A handler may have several transactions, so `begin` and `commit` replace nothing.
std::optional<std::size_t> step_replaced_by(const std::vector<Node>& steps, const Node& card) {
  if (role_of_card(card) == StepRole::opens || role_of_card(card) == StepRole::closes) return std::nullopt;
  for (std::size_t at = 0; at < steps.size(); ++at) {
    const auto has_same = [&](const char* member) {
      return text_at(steps[at], member) == text_at(card, member);
    };
    if (step_name(steps[at]) == step_name(card) && has_same("name") && has_same("undoes") &&
        has_same("becomes"))
      return at;
  }
  return std::nullopt;
}

std::size_t first_with_role(const std::vector<Node>& steps, StepRole role) {
  const auto found = std::find_if(steps.begin(), steps.end(),
                                  [role](const Node& step) { return role_of_card(step) == role; });
  return static_cast<std::size_t>(found - steps.begin());
}

std::size_t preferred_place(const std::vector<Node>& steps, const Node& card,
                            std::optional<std::size_t> selected) {
  const std::size_t ack = first_with_role(steps, StepRole::acknowledges);
  const std::size_t begin = first_with_role(steps, StepRole::opens),
                    commit = first_with_role(steps, StepRole::closes);
  if (role_of_card(card) == StepRole::closes)
    return ack == 0 || (begin < steps.size() && begin >= ack) ? steps.size() : ack;
  if (role_of_card(card) == StepRole::opens && begin == steps.size() && (!selected || commit < steps.size()))
    return ack == 0 && !steps.empty() ? 1 : 0;
  if (role_of_card(card) == StepRole::acknowledges) return steps.size();
  return selected ? std::min(*selected + 1, ack) : ack;
}

// A transaction that is still open counts as closed at the end, because its `commit` is the next click.
bool can_run_with(const Session& session, Node handler) {
  const std::vector<Node> steps = handler_steps(handler);
  int open = 0;
  for (const Node& step : steps)
    open +=
        (role_of_card(step) == StepRole::opens ? 1 : 0) - (role_of_card(step) == StepRole::closes ? 1 : 0);
  const Node closing = string_node("commit"), opening = string_node("begin");
  if (open != 0)
    handler =
        with_step(handler, open > 0 ? preferred_place(steps, closing, {}) : 0, open > 0 ? closing : opening);
  Node document = with_value(session.edits().document(), "", {"board", session.consumer(), "handler"},
                             std::move(handler));
  set_member(document, "faults", {});
  return read_scenario(document_text(document), {}).has_value();
}

// A card such as a locking read may need a transaction that begins before the card's place.
PlacedCard with_earlier_begin(const Session& session, PlacedCard placed) {
  const std::vector<Node> steps = handler_steps(placed.handler);
  const std::size_t begin = first_with_role(steps, StepRole::opens);
  if (begin == steps.size() || begin <= placed.place) return placed;
  Node moved = with_step_moved(placed.handler, begin, placed.place);
  if (!can_run_with(session, moved)) return placed;
  placed.handler = std::move(moved);
  ++placed.place;
  return placed;
}

}  // namespace

PlacedCard with_card_dropped(const Node& handler, const Node& card, std::size_t before) {
  const std::optional<std::size_t> old = step_replaced_by(handler_steps(handler), card);
  if (!old) return {with_step(handler, before, card), before};
  const std::size_t place = before > *old ? before - 1 : before;
  return {with_step(without_step(handler, *old), place, card), place};
}

PlacedCard with_card_clicked(const Session& session, const Node& card, std::optional<std::size_t> selected) {
  const Node handler = handler_in(session.seen(), session.consumer());
  const std::vector<Node> steps = handler_steps(handler);
  const std::size_t wanted = step_replaced_by(steps, card).value_or(preferred_place(steps, card, selected));
  PlacedCard preferred = with_card_dropped(handler, card, wanted);
  if (can_run_with(session, preferred.handler)) return preferred;
  for (std::size_t distance = 1; distance <= steps.size(); ++distance) {
    for (const std::size_t place : {wanted - distance, wanted + distance}) {
      if (place > steps.size()) continue;
      PlacedCard other = with_card_dropped(handler, card, place);
      if (can_run_with(session, other.handler)) return other;
    }
  }
  return with_earlier_begin(session, std::move(preferred));
}

}  // namespace ackboard
