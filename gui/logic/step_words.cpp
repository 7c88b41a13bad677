#include "gui/logic/step_words.hpp"

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/texts.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/edit/stated_handlers.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/value_parts.hpp"

namespace ackboard {
namespace {

StepLine line_with(const char* term, std::string does, std::string title = {}) {
  return {{}, std::move(title), say(term), std::move(does)};
}

// What names the payment, to a record or to the bank.
std::string key_words(const std::string& key) {
  if (key == "business_id") return say("payment ID");
  if (key == "message_id") return say("message ID");
  if (key == "delivery_tag") return say("delivery tag");
  if (key == "entity") return say("entity ID");
  return key == "per_call" ? say("key per call") : say("random key");
}

StepLine effect_line(const Node& step) {
  const std::string name = text_at(step, "name"), what = with_words(name);
  if (text_at(step, "does") == "add_to_read")
    return line_with(later("write back"), say("save $20 less than was read"));
  if (name == "balance") return line_with(later("atomic update"), say("take $20 from the account"));
  if (name.empty() || name == "charge")
    return line_with(later("side effect"), say("take $20 from the account"));
  if (step.find("only_if") != nullptr)
    return line_with(later("conditional write"),
                     say("set the {1}, unless the stored version is newer", {what}));
  if (text_at(step, "does") == "set")
    return line_with(later("upsert"), say("set the {1}; a duplicate adds no row", {what}));
  return line_with(later("insert"), say("add a row: {1}", {what}));
}

StepLine status_line(const Node& step) {
  const std::string status = with_words(text_at(step, "becomes"));
  std::string guard;
  for (const std::string& each : names_in(node_at(step, "from")))
    guard = guard.empty() ? with_words(each) : say("{1} or {2}", {guard, with_words(each)});
  if (!guard.empty())
    return line_with("UPDATE … WHERE", say("change {1} to {2}, or skip to ack", {guard, status}),
                     say("status + guard"));
  // The condition goes before these words, and both must fit a card on a phone.
  if (step.find("if") != nullptr || step.find("unless") != nullptr)
    return line_with("SELECT, UPDATE", say("write {1}", {status}), say("read, then status"));
  return line_with("UPDATE", say("set the status to {1}", {status}));
}

StepLine call_line(const Node& step) {
  const std::string name = text_at(step, "name"), key = step_key(step);
  const std::string timeout = text_at(step, "timeout");
  const bool has_key = key != "none";
  std::string does = !name.empty() && name != "charge" ? with_words(name)
                     : has_key                         ? say("charge once per key")
                                                       : say("charge on every call");
  if (!timeout.empty()) does = say("{1}; wait {2}", {does, timeout});
  return line_with(has_key ? later("idempotency key") : later("no idempotency key"), does,
                   has_key ? "call + " + key_words(key) : "");
}

StepLine undo_line(const Node& step) {
  const std::string what = text_at(step, "undoes"), key = step_key(step);
  const std::string title = what == "charge" ? say("refund") : say("undo");
  const bool is_checked = text_at(step, "does") == "set";  // it does nothing without a charge
  const std::string refund = is_checked ? say("pay back if the charge exists") : say("pay $20 back");
  return line_with(later("compensation"), what == "charge" ? refund : with_words(what),
                   key.empty() || key == "none" ? title : title + " + " + key_words(key));
}

StepLine record_line(const Node& step, const StepKind& kind) {
  const std::string key = step_key(step);
  const bool is_plain = key == "business_id" && kind.role == StepRole::looks_up;
  const std::string title = is_plain ? "" : std::string(kind.name) + " + " + key_words(key);
  if (kind.role == StepRole::looks_up)
    return line_with(later("dedup lookup"), say("look for the ID; if it is there, skip to ack"), title);
  return line_with(later("unique constraint"), say("insert the ID; if known, skip to ack"), title);
}

StepLine cache_line(const Node& step, const StepKind& kind) {
  const std::string ttl = text_at(step, "ttl"), busy = text_at(step, "on_busy");
  const std::string title = ttl.empty() ? "" : say("{1}, TTL {2}", {kind.name, ttl});
  if (kind.name == "complete") return line_with("SET", say("mark the ID as done"), title);
  if (kind.name != "claim") return line_with("", say(kind.meaning));
  if (step_key(step) == "entity")
    return line_with("SET NX", say("lock the entity against its other jobs"), title);
  return line_with("SET NX",
                   busy == "requeue" ? say("lock the ID; if it is locked, requeue")
                   : busy == "wait"  ? say("lock the ID; if it is locked, wait")
                                     : say("lock the ID; if it is locked, skip to ack"),
                   title);
}

StepLine ack_line(const QueueKind* queue) {
  if (queue != nullptr && queue->has_positions)
    return line_with(later("offset commit"), say("tell the broker “done up to here”"));
  if (queue != nullptr && queue->is_sender) return line_with("HTTP 200", say("tell the sender “done”"));
  return line_with(later("acknowledgment"), say("tell the queue “done”"));
}

StepLine line_of(const Node& step, const StepKind& kind, const QueueKind* queue) {
  if (step.find("undoes") != nullptr) return undo_line(step);
  switch (kind.role) {
    case StepRole::reads:
      return node_at(step, "lock").boolean
                 ? line_with("FOR UPDATE", say("read the balance, and lock it until the commit"),
                             say("read + lock"))
                 : line_with("SELECT", say("read the balance"));
    case StepRole::opens:
      return line_with(later("transaction"), say("what follows can be rolled back"));
    case StepRole::closes:
      return line_with(later("transaction"), say("make all of it count, at once"));
    case StepRole::looks_up:
    case StepRole::records:
      return record_line(step, kind);
    case StepRole::applies:
      return kind.sets_status ? status_line(step) : effect_line(step);
    case StepRole::calls:
      return call_line(step);
    case StepRole::acknowledges:
      return ack_line(queue);
    case StepRole::publishes:
      return line_with(later("outbox table"), say("add a row; a relay publishes it later"),
                       say("write to outbox"));
    case StepRole::saves:
      return line_with(later("stored response"), say("keep the result beside the ID"));
    case StepRole::fetches:
      return line_with("GET", say("ask for the current state"));
    case StepRole::stores_offset:
    case StepRole::tests:
    case StepRole::custom:
      break;
  }
  return cache_line(step, kind);
}

const Node& handlers_in(const Node& document, std::string_view part) {
  return node_at(node_at(node_at(document, "board"), part), kHandlersMember);
}

}  // namespace

std::string with_words(std::string_view name) { return say(name_as_words(name)); }

StepLine step_line(const Node& step, const QueueKind* queue) {
  const StepKind* kind = find_step_kind(step_name(step));
  StepLine line = kind != nullptr ? line_of(step, *kind, queue) : StepLine{};
  line.name = step_name(step);
  if (line.title.empty()) line.title = line.name;
  if (kind != nullptr) line.role = kind->role;
  if (const std::string required = text_at(step, "requires"); !required.empty())
    line.does = say("{1}; needs {2} first", {line.does, with_words(required)});
  const auto one_condition = [](const std::string& name) {
    if (name == kFirstStatus) return say("the status is new");
    return names_effect(name) ? say("the {1} exists", {with_words(name)})
           : name == kEnough  ? say("there is enough")
           : name == kNewer   ? say("the event is not outdated")
                              : say("redelivered");
  };
  const auto condition = [&](std::string_view member) {
    std::string words;
    for (const std::string& name : names_in(node_at(step, member))) {
      words = words.empty() ? one_condition(name)
                            : say(member == "if" ? later("{1} and {2}") : later("{1} or {2}"),
                                  {words, one_condition(name)});
    }
    return words;
  };
  if (step.find("if") != nullptr && step.find("unless") != nullptr) {
    line.does = say("if {2}, unless {3}: {1}", {line.does, condition("if"), condition("unless")});
    return line;
  }
  if (step.find("if") != nullptr) line.does = say("if {2}: {1}", {line.does, condition("if")});
  if (step.find("unless") != nullptr) line.does = say("unless {2}: {1}", {line.does, condition("unless")});
  return line;
}

bool has_named_handlers(const Node& document, std::string_view part) {
  return !handlers_in(document, part).members.empty();
}

std::vector<std::string> handler_names(const Node& document, std::string_view part) {
  std::vector<std::string> names;
  for (HandlerPlace& place : handler_places(document, std::string(part)))
    names.push_back(std::move(place.name));
  return names;
}

const Node& stated_handler_in(const Node& document, std::string_view part, std::string_view handler) {
  return node_at(handlers_in(document, part), handler);
}

const Node& stated_steps(const Node& document, std::string_view part, std::string_view list,
                         std::string_view handler) {
  return written_steps(document, {std::string(part), std::string(handler), list == kGivingUpList});
}

std::string steps_path(const Node& document, std::string_view part, std::string_view list,
                       std::string_view handler) {
  const NamedHandler named{
      .name = std::string(handler),
      .handler = {},
      .is_object = stated_handler_in(document, part, handler).kind == Node::Kind::object};
  return "board." + std::string(part) + '.' + named.path(list == kGivingUpList);
}

Node handler_in(const Node& document, std::string_view part, std::string_view handler) {
  const Node& stated = stated_steps(document, part, kHandlerList, handler);
  if (stated.kind == Node::Kind::array) return stated;
  const auto on_its_board = [&](Handler named) { return with_preset_call(document, part, std::move(named)); };
  const std::optional<Handler> preset =
      handler.empty() ? running_handler(document, part) : handler_preset(stated.text).transform(on_its_board);
  return preset ? value_from_text(handler_text({{}, preset->steps})) : stated;
}

std::vector<StepLine> lines_in(const Node& document, std::string_view part, const QueueKind* queue) {
  std::vector<StepLine> lines;
  for (const Node& step : handler_steps(handler_in(document, part))) lines.push_back(step_line(step, queue));
  return lines;
}

Node steps_in(const Node& document, std::string_view part, std::string_view list, std::string_view handler) {
  return list == kHandlerList ? handler_in(document, part, handler)
                              : stated_steps(document, part, list, handler);
}

std::vector<StepLine> stage_lines(const Node& document, std::string_view part, const QueueKind* queue) {
  std::vector<StepLine> lines = lines_in(document, part, queue);
  for (const Node& step : handler_steps(steps_in(document, part, kGivingUpList))) {
    StepLine& line = lines.emplace_back(step_line(step, queue));
    line.compensates = true;
    line.term = say("after an error");
  }
  return lines;
}

}  // namespace ackboard
