#include "verdict/search_doubts.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "explain/story/story.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/queues/queue_kind.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

// In all runs together: a second or so. One job is much like another, so the first ones do.
constexpr std::uint64_t kMostEvents = 10'000'000;

// The board without a fault of the search.
struct QuietRun {
  std::vector<Time> moments;     // whenever something happens
  std::uint64_t affordable = 0;  // runs of that length
};

QuietRun run_quietly(const Board& board, const SearchOptions& options) {
  Simulation simulation(board);
  simulation.reset({.seed = options.seed, .event_limit = kMostEvents / 100});
  QuietRun run;
  while (simulation.step()) {
    if (run.moments.empty() || run.moments.back() < simulation.now()) run.moments.push_back(simulation.now());
  }
  run.affordable = kMostEvents / std::max<std::uint64_t>(simulation.state().counters.events, 1);
  return run;
}

bool tries(const SearchOptions& options, std::string_view name) {
  return std::any_of(options.kinds.begin(), options.kinds.end(),
                     [&](const FaultKind* kind) { return kind->name == name; });
}

// Why a search that found nothing has not tried what its --kinds ask for.
std::vector<std::string> untried_of(const Board& board, const SearchOptions& options,
                                    const SearchResult& result) {
  const auto shared = std::find_if(board.links.begin(), board.links.end(),
                                   [](const Link& link) { return !link.loses_one_alone; });
  std::vector<std::string> untried;
  if (tries(options, "disconnect") && !tries(options, "lose") && shared != board.links.end())
    untried.push_back(
        "over " + std::string(shared->protocol->name) +
        " a lost message also closes the connection, which counts as a `lose` fault; add lose to --kinds");
  std::uint64_t schedules = 0;
  for (std::size_t faults = 1; faults < result.depths.size(); ++faults)
    schedules += result.depths[faults].schedules;
  if (schedules == 0 && untried.empty()) untried.push_back("no fault of these kinds can occur on this board");
  return untried;
}

// To lose nothing is easy for whoever does all twice.
std::optional<std::string> doubt_about_duplicates(const Variant& variant, const SearchOptions& all,
                                                  const QuietRun& run) {
  const bool is_judged = std::any_of(variant.goals.begin(), variant.goals.end(), [](const Goal& goal) {
    return goal.measure->told_by == ToldBy::duplicate;
  });
  if (is_judged) return std::nullopt;
  SearchOptions options;
  options.kinds = all.kinds;
  options.restart_after = all.restart_after;
  options.seed = all.seed;
  options.stop = all.stop;
  options.threads = all.threads;
  options.most_schedules = run.affordable;
  const Goal none{.measure = find_measure_kind("duplicates"), .least = {}, .most = 0, .text = "none"};
  const SearchResult result = search(variant.board, {none}, options);
  for (const Break& found : result.breaks) {
    if (found.bit != 1) continue;
    const std::string fault =
        found.faults.empty() ? "they occur without any fault"
                             : "this fault causes one: " + fault_words(variant.board, found.faults.front());
    return "there is no goal on duplicates, and " + fault +
           " (add \"duplicates\": \"none\", or \"any\" to allow them)";
  }
  return std::nullopt;
}

bool is_stated(const Variant& variant, const Part& part) {
  const Node* parts = variant.document.find("board");
  const Node* own = parts == nullptr ? nullptr : parts->find(part.drafted);
  return own != nullptr && own->find("on_connection_loss") != nullptr;
}

// Every client works on that the file does not want to stop. True: it says nothing about one of them.
bool let_work_on(const Variant& variant, Board& board) {
  bool any = false;
  for (Part& part : board.parts) {
    auto* const params = std::any_cast<ConsumerParams>(&part.params);
    if (params == nullptr || is_stated(variant, part)) continue;
    params->on_connection_loss = OnConnectionLoss::finish;
    any = true;
  }
  return any;
}

// Of a lease the broker does not care who is connected.
bool gives_back_at_loss(const Part& broker) {
  return std::any_cast<const BrokerParams&>(broker.params).returns_at_disconnect ||
         broker.queue_kind->lives_by_connections();
}

// Over which such a client has messages that come back with the connection.
std::vector<std::uint16_t> links_to_lose(const Board& board) {
  std::vector<std::uint16_t> links;
  for (std::uint16_t at = 0; at < board.links.size(); ++at) {
    const Link& link = board.links[at];
    if (link.talk != Talk::consuming || !gives_back_at_loss(board.parts[index(link.server)])) continue;
    if (board.params<ConsumerParams>(link.client).on_connection_loss == OnConnectionLoss::finish)
      links.push_back(at);
  }
  return links;
}

Fault fault_of(std::string_view kind, std::size_t place, Duration amount = {}) {
  Fault fault;
  fault.kind = find_fault_kind(kind);
  fault.question = Question::moment;
  fault.place = static_cast<std::uint16_t>(place);
  fault.amount = amount;
  return fault;
}

// As it stands in a file.
std::string text_of(const Board& board, const Fault& fault) {
  const bool is_of_link = fault.kind->is_of_link;
  return R"({"kind": ")" + std::string(fault.kind->name) +
         (is_of_link ? R"(", "link": ")" : R"(", "part": ")") +
         (is_of_link ? board.links[fault.place].name : board.parts[fault.place].name) + R"(", "at": ")" +
         exact_text(fault.at - kStart) + "\"}";
}

// The first of these faults that breaks a goal, right after something has happened: until the next moment
// nothing else changes, so what is under way then is under way for as long as it can be.
std::optional<std::string> break_between(Board board, const Variant& variant, const SearchOptions& options,
                                         const QuietRun& run, const std::vector<Fault>& faults) {
  std::uint64_t left = run.affordable;
  board.faults.emplace_back();
  for (const Time moment : run.moments) {
    for (const Fault& fault : faults) {
      if (left-- == 0 || (options.stop && options.stop())) return std::nullopt;
      board.faults.back() = fault;
      board.faults.back().at = moment + 1ns;
      if (judge_schedule(board, variant.goals, options, {}) != 0) return text_of(board, board.faults.back());
    }
  }
  return std::nullopt;
}

// While somebody waits for an answer, no step begins or ends.
std::optional<std::string> doubt_about_crashes(const Variant& variant, const SearchOptions& options,
                                               const QuietRun& run) {
  if (!tries(options, "crash") || options.restart_after == kEndless) return std::nullopt;
  std::vector<Fault> crashes;
  for (std::size_t at = 0; at < variant.board.parts.size(); ++at) {
    if (variant.board.parts[at].kind->can_crash)
      crashes.push_back(fault_of("crash", at, options.restart_after));
  }
  const auto found = break_between(variant.board, variant, options, run, crashes);
  if (!found) return std::nullopt;
  return "a crash between two of the searched injection points violates a goal; add it to \"faults\" to see "
         "how: " +
         *found;
}

std::optional<std::string> doubt_about_connections(const Variant& variant, const SearchOptions& options,
                                                   const QuietRun& run) {
  if (!tries(options, "lose") && !tries(options, "disconnect")) return std::nullopt;
  Board board = variant.board;
  const bool is_assumed = let_work_on(variant, board);
  std::vector<Fault> losses;
  for (const std::uint16_t link : links_to_lose(board)) losses.push_back(fault_of("disconnect", link));
  if (losses.empty()) return std::nullopt;
  const auto found = break_between(board, variant, options, run, losses);
  if (!found) return std::nullopt;
  return is_assumed
             ? "most client libraries keep a handler running when the broker connection is lost, and with "
               "\"on_connection_loss\": \"finish\" this fault violates a goal: " +
                   *found
             : "losing the connection while a handler runs violates a goal: " + *found;
}

}  // namespace

std::vector<std::string> doubts_of_search(const Variant& variant, const SearchOptions& options,
                                          const SearchResult& result) {
  std::vector<std::string> doubts = untried_of(variant.board, options, result);
  const QuietRun run = run_quietly(variant.board, options);
  for (auto doubt :
       {doubt_about_duplicates(variant, options, run), doubt_about_crashes(variant, options, run),
        doubt_about_connections(variant, options, run)}) {
    if (doubt) doubts.push_back(std::move(*doubt));
  }
  if (doubts.empty() && options.stop && options.stop())
    doubts.emplace_back("the search was stopped before it had tried faults between the injection points");
  return doubts;
}

}  // namespace ackboard
