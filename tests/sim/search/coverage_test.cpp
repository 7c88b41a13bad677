// The search against an untimed checker of every interleaving, for every order of a handler's steps.
#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "sim/search/probes.hpp"
#include "tests/sim/search/untimed_checker.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/drafts.hpp"

namespace ackboard::coverage_test {
namespace {

using untimed::Design;
using untimed::Step;
using untimed::Trouble;

constexpr std::array<std::string_view, 7> kStepNames{"begin", "check",  "record", "effect",
                                                     "call",  "commit", "ack"};
constexpr std::array<std::string_view, 4> kTroubleNames{"repeat", "crash", "disconnect", "fail"};

// Ways to get two attempts at once. The checker cannot tell them apart.
enum class Layout : std::uint8_t { two_processes, two_threads };

bool has(const std::vector<Step>& steps, Step step) {
  return std::find(steps.begin(), steps.end(), step) != steps.end();
}

Handler handler_for(const std::vector<Step>& steps) {
  Handler handler;
  for (const Step step : steps) {
    HandlerStep& added = handler.steps.emplace_back(
        HandlerStep{find_step_kind(kStepNames.at(static_cast<std::size_t>(step))), std::nullopt});
    if (step == Step::call) added.key = KeyOf::business_id;
    if (step == Step::effect) added.name = "ledger";
  }
  return handler;
}

// Every valid order of every subset of the steps that acknowledges and has an effect.
std::vector<std::vector<Step>> all_handlers() {
  std::vector<std::vector<Step>> handlers;
  for (unsigned subset = 0; subset < 1U << kStepNames.size(); ++subset) {
    std::vector<Step> steps;
    for (std::size_t at = 0; at < kStepNames.size(); ++at) {
      if ((subset >> at & 1U) != 0) steps.push_back(static_cast<Step>(at));
    }
    if (!has(steps, Step::ack) || (!has(steps, Step::effect) && !has(steps, Step::call))) continue;
    for (bool is_new = true; is_new; is_new = std::next_permutation(steps.begin(), steps.end())) {
      if (check_handler(handler_for(steps)).empty()) handlers.push_back(steps);
    }
  }
  return handlers;
}

// A setting varies only if the handler has a step that it affects.
std::vector<Design> designs_of(const std::vector<Step>& steps) {
  std::vector<Design> designs;
  for (unsigned settings = 0; settings < 8; ++settings) {
    const Design design{steps, (settings & 1U) == 0, (settings & 2U) != 0, (settings & 4U) == 0};
    if (!design.has_unique_key && !has(steps, Step::record)) continue;
    if (design.is_serializable && !(has(steps, Step::check) && has(steps, Step::begin))) continue;
    if (design.provider_has_keys || has(steps, Step::call)) designs.push_back(design);
  }
  return designs;
}

std::vector<Design> all_designs() {
  std::vector<Design> designs;
  for (const std::vector<Step>& steps : all_handlers()) {
    for (const Design& design : designs_of(steps)) designs.push_back(design);
  }
  return designs;
}

// Takes every other handler from `first` on, each with one combination of settings. The combinations take
// turns.
std::vector<Design> half_of_the_handlers(std::size_t first) {
  const std::vector<std::vector<Step>> handlers = all_handlers();
  std::vector<Design> designs;
  for (std::size_t at = first; at < handlers.size(); at += 2) {
    const std::vector<Design> choices = designs_of(handlers[at]);
    designs.push_back(choices[designs.size() % choices.size()]);
  }
  return designs;
}

Board board_for(const Design& design, Layout layout) {
  BoardDraft draft;
  draft.parts = {draft_part("shop", "users"), draft_part("queue", "broker"), draft_part("worker", "worker"),
                 draft_part("db", "database"), draft_part("bank", "payment_provider")};
  set(draft.parts[0], "jobs", std::int64_t{1});
  set(draft.parts[1], "tries", std::int64_t{1000});
  set(draft.parts[2], layout == Layout::two_processes ? "replicas" : "workers", std::int64_t{2});
  set(draft.parts[2], "prefetch", std::int64_t{layout == Layout::two_processes ? 1 : 2});
  choose(draft.parts[2], "on_connection_loss", "finish");
  set(draft.parts[2], "handler", handler_for(design.steps));
  set(draft.parts[3], "unique_record", design.has_unique_key);
  choose(draft.parts[3], "isolation", design.is_serializable ? "serializable" : "read_committed");
  set(draft.parts[4], "idempotency_keys", design.provider_has_keys);
  draft.links = {draft_link("shop", "queue", "amqp", 1ms), draft_link("queue", "worker", "amqp", 1ms),
                 draft_link("worker", "db", "sql", 1ms), draft_link("worker", "bank", "http1", 1ms)};
  return must_make(draft);
}

// The checker knows no fault of the broker, the database or the provider, nor of the links to the last two.
bool is_known_to_checker(const Board& board, const FaultPoint& point) {
  if (is_moment_of(point, Signal::disconnect)) return board.links[point.place].talk == Talk::consuming;
  if (point.question == Question::crossing) return Crossing{point.what} == Crossing::acknowledgment;
  return point.question == Question::asking_again || board.parts[point.place].role == Role::consumer;
}

untimed::Harm searched_harm(const Board& board, Trouble trouble) {
  SearchOptions options;
  options.most_faults = 1;
  options.timings = Timings::all;
  options.kinds = {find_fault_kind(kTroubleNames.at(static_cast<std::size_t>(trouble)))};
  // An acknowledgment is sent at the instant that the step before it ends, so no disconnect fits between the
  // two. The engine's name for a connection that is lost there is a lost acknowledgment.
  if (trouble == Trouble::disconnect) options.kinds.push_back(find_fault_kind("lose"));
  for (const Probe& probe : probes_at(board, options, first_jobs(board, 1))) {
    if (is_known_to_checker(board, probe.fault.point)) options.only_alike.push_back(probe.fault.point);
  }
  const auto none = [](std::string_view name) {
    return Goal{.measure = find_measure_kind(name), .least = 0, .most = 0, .text = "none"};
  };
  // A `check` after the handler's own `record` loses a write without any fault. A search that has found that
  // tries no timings, so it is asked only for duplicates.
  const bool always_loses = judge_schedule(board, {none("lost_writes")}, options, {}) != 0;
  std::vector goals{none("duplicates")};
  if (!always_loses) goals.push_back(none("lost_writes"));
  const SearchResult result = search(board, goals, options);
  REQUIRE((result.exhausted && result.fault.empty() && !options.only_alike.empty()));
  MissedGoals missed = 0;
  for (const Break& each : result.breaks) missed |= each.bit;
  return {(missed & 1U) != 0, always_loses || (missed & 2U) != 0};
}

std::string text_of(const Design& design) {
  std::string text;
  for (const Step step : design.steps) text.append(kStepNames.at(static_cast<std::size_t>(step))).append(" ");
  return text + (design.has_unique_key ? "| unique key" : "| no unique key") +
         (design.is_serializable ? ", serializable" : "") +
         (design.provider_has_keys ? "" : ", no provider keys");
}

std::string text_of(untimed::Harm harm) {
  if (harm.duplicate) return harm.lost_write ? "duplicate, lost write" : "duplicate";
  return harm.lost_write ? "lost write" : "safe";
}

// Compares one design in `stride`, and checks that each fault both harmed and spared some of them.
void compare_designs(const std::vector<Design>& designs, std::size_t stride, Layout layout) {
  std::array<std::size_t, kTroubleNames.size()> duplicates{}, losses{}, safe{};
  for (std::size_t at = 0; at < designs.size(); at += stride) {
    const Board board = board_for(designs[at], layout);
    for (std::size_t kind = 0; kind < kTroubleNames.size(); ++kind) {
      INFO(text_of(designs[at]) << " | " << kTroubleNames.at(kind));
      const untimed::Harm possible = untimed::explore(designs[at], static_cast<Trouble>(kind));
      CHECK(text_of(searched_harm(board, static_cast<Trouble>(kind))) == text_of(possible));
      duplicates.at(kind) += possible.duplicate ? 1 : 0;
      losses.at(kind) += possible.lost_write ? 1 : 0;
      safe.at(kind) += possible.duplicate || possible.lost_write ? 0 : 1;
    }
  }
  if (kOneIn > 1) return;  // the sample of a sanitizer build is too small to have a safe design
  for (std::size_t kind = 0; kind < kTroubleNames.size(); ++kind) {
    INFO(kTroubleNames.at(kind) << ": " << duplicates.at(kind) << " with a duplicate, " << losses.at(kind)
                                << " with a lost write, " << safe.at(kind) << " safe");
    CHECK(std::min(duplicates.at(kind), safe.at(kind)) > 0);
  }
}

std::string verdicts(const Design& design) {
  std::string text;
  for (const Trouble trouble : {Trouble::repeat, Trouble::crash, Trouble::disconnect, Trouble::fail})
    text += text_of(untimed::explore(design, trouble)) + "; ";
  return text;
}

}  // namespace

TEST_CASE("the untimed checker judges the textbook handlers as the textbooks do") {
  using enum Step;
  CHECK(verdicts({{effect, ack}}) == "duplicate; duplicate; duplicate; duplicate; ");
  CHECK(verdicts({{ack, effect}}) == "duplicate; lost write; duplicate; lost write; ");
  CHECK(verdicts({{record, effect, ack}}) == "safe; lost write; safe; lost write; ");
  CHECK(verdicts({{begin, record, effect, commit, ack}}) == "safe; safe; safe; safe; ");
  CHECK(verdicts({{begin, record, call, commit, ack}, true, false, false}) ==
        "safe; duplicate; safe; duplicate; ");
  const std::vector check_then_insert{begin, check, effect, record, commit, ack};
  CHECK(verdicts({check_then_insert, false, false}) == "duplicate; duplicate; duplicate; safe; ");
  CHECK(verdicts({check_then_insert, false, true}) == "safe; safe; safe; safe; ");
}

TEST_CASE("the search finds exactly the harm that some interleaving does, on a sample of handlers") {
  compare_designs(all_designs(), 53 * kOneIn, Layout::two_processes);
  compare_designs(all_designs(), 101 * kOneIn, Layout::two_threads);
}

TEST_CASE("the search finds exactly the harm that some interleaving does, on all handlers", "[long]") {
  compare_designs(half_of_the_handlers(0), kOneIn, Layout::two_processes);
  compare_designs(half_of_the_handlers(1), kOneIn, Layout::two_threads);
}

}  // namespace ackboard::coverage_test
