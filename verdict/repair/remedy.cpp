#include "verdict/repair/remedy.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "io/document/patch.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/subsequence.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/effect_layout.hpp"

namespace ackboard {
namespace {

// Steps that did not change keep the spelling that they have in `written`.
Node handler_node(const Part& part, const std::vector<HandlerStep>& before, Handler handler,
                  const Node& written) {
  handler.preset = {};
  Node node = value_node(*find_param(part, "handler"), handler);
  if (written.items.size() != before.size()) return node;
  for (std::size_t at = 0; at < handler.steps.size(); ++at) {
    const auto same = std::find(before.begin(), before.end(), handler.steps[at]);
    if (same != before.end())
      node.items.own()[at] = written.items[static_cast<std::size_t>(same - before.begin())];
  }
  return node;
}

void set_part_member(Node& document, const std::string& part, const std::string& name, Node value) {
  Node patch = empty_node(Node::Kind::object);
  patch.members.push_back({name, {}, std::move(value)});
  Node& node = *document.find("board")->find(part);
  node = merge_patch(std::move(node), patch);
}

std::size_t step_edit_count(const Handler& before, const Handler& after) {
  std::vector<std::size_t> removed(step_kinds().size()), added(step_kinds().size());
  for (const HandlerStep& step : before.steps) ++removed[step.kind->number];
  for (const HandlerStep& step : after.steps) ++added[step.kind->number];
  std::size_t count = 0;
  for (std::size_t kind = 0; kind < added.size(); ++kind) count += std::max(removed[kind], added[kind]);
  const auto is_same = [&](std::size_t one, std::size_t other) {
    return before.steps[one] == after.steps[other];
  };
  return count - common_subsequence(before.steps.size(), after.steps.size(), is_same).size();
}

std::size_t param_edit_count(const Node& before, const Node& after) {
  std::size_t count = 0;
  for (const Member& member : before.members) count += after.find(member.name) == nullptr ? 1U : 0U;
  for (const Member& member : after.members) {
    const Node* old = before.find(member.name);
    if (member.name != "handler" && member.name != "handlers" && member.name != "on_giving_up" &&
        (old == nullptr || document_text(*old) != document_text(member.value)))
      ++count;
  }
  return count;
}

std::size_t link_edit_count(const SharedList<Node>& before, const SharedList<Node>& after) {
  const auto is_same = [&](std::size_t one, std::size_t other) {
    return document_text(before[one]) == document_text(after[other]);
  };
  return before.size() + after.size() - 2 * common_subsequence(before.size(), after.size(), is_same).size();
}

}  // namespace

HandlerPlace place_of(const Board& board, const BoardHandler& handler, bool is_giving_up) {
  return {board.part_of(handler).drafted, handler.name(), is_giving_up};
}

const BoardHandler* find_handler(const Board& board, const HandlerPlace& place) {
  const std::optional<PartId> id = board.find_part(place.worker);
  if (!id) return nullptr;
  const std::span<const BoardHandler> handlers = board.handlers_of(board.parts[index(*id)]);
  const auto found = std::ranges::find(handlers, place.name, &BoardHandler::name);
  return found == handlers.end() ? nullptr : &*found;
}

std::string place_words(const HandlerPlace& place) {
  return in_quotes(place.worker) + (place.name.empty() ? "" : " (`" + place.name + "`)");
}

bool Remedy::is_among(const std::vector<Remedy>& changes) const {
  return std::any_of(changes.begin(), changes.end(),
                     [this](const Remedy& each) { return each.reason == reason; });
}

Symptoms symptoms_of(const MeasureKind* measure) {
  if (measure == &applied_or_withdrawn(true)) return kUnapplied | kPartial;
  if (measure == nullptr || measure->name == "applied") return kUnapplied;
  if (measure->unit == Unit::money) return kTooCostly;
  switch (measure->told_by) {
    case ToldBy::duplicate:
      return measure->name.starts_with("effects") ? kDuplicated | kUnapplied : kDuplicated;
    case ToldBy::stale:
    case ToldBy::out_of_order:
      return kReordered | kUnapplied;
    case ToldBy::wrong_total:
      return kMiscounted | kDuplicated | kUnapplied;
    case ToldBy::below_minimum:
    case ToldBy::declined:
      return kMiscounted | kDuplicated;
    case ToldBy::unapplied:
    case ToldBy::undone:
    case ToldBy::lost_write:
    case ToldBy::dead_letter:
    case ToldBy::told_failed:
    case ToldBy::told_wrong:
    case ToldBy::held:
      return kUnapplied;
    case ToldBy::half_done:
    case ToldBy::wrong_outcome:
      return kUnapplied | kPartial;
    case ToldBy::last_applied:
    case ToldBy::slowest:
    case ToldBy::drained:
    case ToldBy::queue_peak:
      return kTooSlow | kUnapplied;  // a time is undefined if a job is missing
    case ToldBy::repeated:
    case ToldBy::nothing:
      break;
  }
  return kEverySymptom;
}

const ParamSpec* find_param(const Part& part, std::string_view name) {
  for (const ParamSpec& spec : part.kind->params()) {
    if (spec.name == name) return &spec;
  }
  return nullptr;
}

Node changed_document(const Variant& variant, const std::vector<Remedy>& changes) {
  Node document = variant.document;
  std::map<HandlerPlace, Handler> handlers;
  for (const Remedy& change : changes) {
    if (change.change_structure) change.change_structure(document);
    // The part may come from an earlier change that is no longer in the list.
    if (document.find("board")->find(change.part) == nullptr) continue;
    for (const ParamSetting& setting : change.settings)
      set_part_member(document, change.part, setting.name, value_from_text(setting.value));
    for (const HandlerPlace& place : change.lists) {
      const Handler& original = find_handler(variant.board, place)->stated->list(place.is_giving_up);
      change.change_handler(handlers.try_emplace(place, original).first->second);
    }
  }
  for (const auto& [place, handler] : handlers) {
    const BoardHandler& original = *find_handler(variant.board, place);
    const std::vector<HandlerStep>& before = original.stated->list(place.is_giving_up).steps;
    if (handler.steps == before) continue;
    write_steps(document, place,
                handler_node(variant.board.part_of(original), before, handler,
                             written_steps(variant.document, place)));
  }
  return document;
}

std::size_t edit_count(const Variant& before, const Variant& after) {
  std::size_t count =
      link_edit_count(before.document.find("links")->items, after.document.find("links")->items);
  for (const Member& part : after.document.find("board")->members) {
    const Node* old = before.document.find("board")->find(part.name);
    count += old == nullptr ? 1 : param_edit_count(*old, part.value);
  }
  for (const BoardHandler& old : before.board.handlers) {
    if (!is_first_replica(before.board, old)) continue;
    const NamedHandler& now = *find_handler(after.board, place_of(before.board, old))->stated;
    count += step_edit_count(old.stated->handler, now.handler) +
             step_edit_count(old.stated->on_giving_up, now.on_giving_up);
  }
  return count;
}

}  // namespace ackboard
