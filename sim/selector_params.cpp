#include "sim/selector_params.hpp"

#include <algorithm>
#include <optional>

#include "sim/board.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

// Whether what the fault asks about concerns a connection, and with it no job.
bool concerns_connection(const Fault& fault) {
  if (fault.question != Question::event_handled) return false;
  const auto handled = Handled{fault.what};
  return handled == Handled::connection_loss || handled == Handled::subscription ||
         handled == Handled::reconnection;
}

// The largest of the numbers that `of` gives for the parts of a role.
template <class Params>
std::int64_t most(const Board& board, Role role, std::int64_t (*of)(const Params&)) {
  std::int64_t largest = 0;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].role != role) continue;
    largest = std::max(largest, of(board.params<Params>(PartId{static_cast<std::uint16_t>(at)})));
  }
  return largest;
}

std::int64_t most_tries(const Board& board) {
  std::int64_t largest = 0;
  for (const Part& part : board.parts) {
    if (part.role == Role::broker) largest = std::max(largest, part.spares_some ? INT64_MAX : part.tries);
  }
  return largest;
}

std::int64_t most_publishes(const Board& board) {
  return most<UsersParams>(board, Role::publisher, [](const UsersParams& params) {
    return params.confirms ? params.publishes : std::int64_t{1};
  });
}

// The consumer at which the fault hits, or whose link it hits; null if there is none.
const Part* worker_of_fault(const Board& board, const Fault& fault) {
  if (fault.place == Fault::kAnyPlace || fault.question == Question::moment) return nullptr;
  const Part& part =
      board.parts[is_of_link(fault.question) ? index(board.links[fault.place].client) : fault.place];
  return part.role == Role::consumer ? &part : nullptr;
}

Sentence selects_no_job(const Board& board, std::size_t fault) {
  if (!concerns_connection(board.faults[fault])) return {};
  return "never matches: a connection event belongs to no job; use nth, from, to or probability";
}

// Why a selector of jobs never comes whose first one is this.
Sentence job_never_comes(const Board& board, std::size_t fault, std::optional<std::int64_t> first) {
  if (Sentence why = selects_no_job(board, fault); !why.empty()) return why;
  if (first.value_or(0) <= static_cast<std::int64_t>(board.jobs)) return {};
  return {
      board.jobs == 1 ? "never matches: this board has {1} job" : "never matches: this board has {1} jobs",
      {std::to_string(board.jobs)}};
}

}  // namespace

Sentence no_such_job(const Board& board, std::size_t fault) {
  return job_never_comes(board, fault, board.faults[fault].select.job);
}

Sentence no_so_many_jobs(const Board& board, std::size_t fault) {
  return job_never_comes(board, fault, board.faults[fault].select.every);
}

Sentence no_such_delivery(const Board& board, std::size_t fault) {
  const Fault& row = board.faults[fault];
  if (Sentence why = selects_no_job(board, fault); !why.empty()) return why;
  const std::int64_t tries = most_tries(board);
  if (row.select.delivery == Selector::kAny || row.select.delivery.value_or(0) <= tries) return {};
  return {tries == 1 ? "never matches: a message is delivered at most once (max_attempts)"
                     : "never matches: a message is delivered at most {1} times (max_attempts)",
          {std::to_string(tries)}};
}

Sentence no_such_message(const Board& board, std::size_t fault) {
  const Fault& row = board.faults[fault];
  if (Sentence why = selects_no_job(board, fault); !why.empty()) return why;
  const auto repeats = [](const Fault& each) { return each.question == Question::asking_again; };
  if (board.has_services || !board.schedulers.empty() ||
      std::any_of(board.faults.begin(), board.faults.end(), repeats))
    return {};
  const std::int64_t publishes = most_publishes(board);
  if (row.select.message == Selector::kAny || row.select.message.value_or(0) <= publishes) return {};
  return {publishes == 1 ? "never matches: a job is published at most once"
                         : "never matches: a job is published at most {1} times",
          {std::to_string(publishes)}};
}

Sentence begins_after_the_end(const Board& board, std::size_t fault) {
  if (board.faults[fault].select.from.value_or(Duration::zero()) < board.until) return {};
  return "is never reached: `until` ends the run first";
}

Sentence is_never_drawn(const Board& board, std::size_t fault) {
  return board.faults[fault].select.probability == 0 ? "is 0, so this fault never happens" : "";
}

Sentence comes_after_the_end(const Board& board, std::size_t fault) {
  if (board.faults[fault].at < later(kStart, board.until)) return {};
  return "is never reached: `until` ends the run first";
}

Sentence has_no_such_step(const Board& board, std::size_t fault) {
  const Fault& row = board.faults[fault];
  const Part& part = board.parts[row.place];
  const bool names_step = row.question == Question::step_boundary || row.question == Question::answering ||
                          row.question == Question::pausing;
  if (!names_step || part.role != Role::consumer) return {};
  const auto has_step = [&row](const BoardHandler& handler) {
    return (row.select.handler.empty() || handler.name() == row.select.handler) &&
           std::ranges::contains(handler.steps, row.what, &BoardStep::kind_index);
  };
  if (std::ranges::any_of(board.handlers_of(part), has_step)) return {};
  return {"never matches: the handler of `{1}` has no such step", {part.drafted}};
}

void resolve_selector(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  if (board.subscribers.empty()) return;  // other errors have kept the routes from being laid out
  std::vector<std::string> topics, handlers;
  const auto add = [](std::vector<std::string>& names, const std::string& name) {
    if (!name.empty() && !std::ranges::contains(names, name)) names.push_back(name);
  };
  for (std::size_t at = 0; at < board.routes.size(); ++at) {
    add(topics, board.routes[at].topic);
    fault.routes[at] = board.routes[at].topic == fault.select.topic;
  }
  const Part* const worker = worker_of_fault(board, fault);
  for (const BoardHandler& handler : worker != nullptr ? board.handlers_of(*worker) : board.handlers) {
    add(handlers, handler.name());
    if (handler.name() == fault.select.handler) fault.subscribers[index(handler.subscriber)] = true;
  }
  const std::string &topic = fault.select.topic, &handler = fault.select.handler;
  if (!topic.empty() && fault.routes.none())
    complaints.push_back({"topic", {"is `{1}`, which no part publishes", {topic}}, topic, topics});
  if (handler.empty()) return;
  const bool is_publish = is_of_link(fault.question) && Crossing{fault.what} <= Crossing::confirm;
  if (is_publish || fault.question == Question::asking_again || fault.question == Question::routing) {
    complaints.push_back({"handler", "selects deliveries; use \"topic\" for a publish or a confirm"});
  } else if (fault.subscribers.none() && std::ranges::contains(topics, handler)) {
    complaints.push_back(
        {"handler", {"is `{1}`, which is a topic and no handler there; use \"topic\"", {handler}}});
  } else if (fault.subscribers.none()) {
    complaints.push_back(
        {"handler", {"is `{1}`, but no such handler runs there", {handler}}, handler, handlers});
  }
}

}  // namespace ackboard
