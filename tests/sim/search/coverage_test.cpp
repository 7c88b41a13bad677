// The search against an untimed checker of every interleaving, for every order of a handler's steps.
#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "sim/catalog.hpp"
#include "sim/search/probes.hpp"
#include "tests/sim/search/untimed_checker.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::coverage_test {
namespace {

using Json = nlohmann::ordered_json;
using untimed::Design;
using untimed::Harm;
using untimed::OnBusy;
using untimed::Redelivery;
using untimed::Release;
using untimed::Step;
using untimed::Trouble;

constexpr std::array kStepNames{"begin",  "check", "record", "effect",  "call",
                                "commit", "ack",   "claim",  "complete"};
constexpr std::array kTroubleNames{"repeat", "crash", "disconnect", "fail", "slow", "rebalance"};
constexpr std::array kRedeliveryNames{"connection", "lease", "offset"};
constexpr std::array kProtocolNames{"amqp", "sqs", "kafka"};
constexpr std::array kOnBusyNames{"ack", "requeue", "wait"};
constexpr std::array kReleaseNames{"never", "on_failure", "on_failure_if_owner"};

const char* name_in(const auto& names, auto value) { return names.at(static_cast<std::size_t>(value)); }

// How a handler recognizes a duplicate: with `check` and `record`, if at all, or with a claim.
enum class Guard : std::uint8_t { table, claim };

// Ways to get two attempts at once. The checker cannot tell them apart. A rebalance needs two processes.
enum class Layout : std::uint8_t { two_processes, two_threads };

bool has(const std::vector<Step>& steps, Step step) {
  return std::find(steps.begin(), steps.end(), step) != steps.end();
}

bool is_valid(const std::vector<Step>& steps) {
  Handler handler;
  for (const Step step : steps)
    handler.steps.push_back({find_step_kind(name_in(kStepNames, step)), std::nullopt});
  return check_handler(handler).empty();
}

// Every valid order of every subset of the guard's steps that acknowledges and has an effect.
std::vector<std::vector<Step>> all_handlers(Guard guard) {
  std::vector<std::vector<Step>> handlers;
  for (unsigned subset = 0; subset < 1U << kStepNames.size(); ++subset) {
    std::vector<Step> steps;
    for (std::size_t at = 0; at < kStepNames.size(); ++at) {
      if ((subset >> at & 1U) != 0) steps.push_back(static_cast<Step>(at));
    }
    if (!has(steps, Step::ack) || (!has(steps, Step::effect) && !has(steps, Step::call))) continue;
    const bool claims = has(steps, Step::claim) || has(steps, Step::complete);
    if (claims != (guard == Guard::claim)) continue;
    if (claims && (has(steps, Step::check) || has(steps, Step::record))) continue;
    for (bool is_new = true; is_new; is_new = std::next_permutation(steps.begin(), steps.end())) {
      if (is_valid(steps)) handlers.push_back(steps);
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
  for (const std::vector<Step>& steps : all_handlers(Guard::table)) {
    for (const Design& design : designs_of(steps)) designs.push_back(design);
  }
  return designs;
}

// Takes every other handler from `first` on, each with one combination of settings. The combinations take
// turns.
std::vector<Design> half_of_the_handlers(std::size_t first) {
  const std::vector<std::vector<Step>> handlers = all_handlers(Guard::table);
  std::vector<Design> designs;
  for (std::size_t at = first; at < handlers.size(); at += 2) {
    const std::vector<Design> choices = designs_of(handlers[at]);
    designs.push_back(choices[designs.size() % choices.size()]);
  }
  return designs;
}

// Most orders acknowledge early and fail anyway, so every other design acknowledges last.
std::vector<Design> random_designs(Guard guard, Redelivery redelivery, std::size_t count,
                                   std::uint64_t seed) {
  const std::vector<std::vector<Step>> handlers = all_handlers(guard);
  Dice dice(seed);
  std::vector<Design> designs;
  while (designs.size() < count) {
    const std::vector<Step>& steps = handlers[dice.below(handlers.size())];
    if (designs.size() % 2 == 0 && steps.back() != Step::ack) continue;
    const std::vector<Design> choices = designs_of(steps);
    Design& design = designs.emplace_back(choices[dice.below(choices.size())]);
    design.broker = {redelivery, dice.one_in(2), dice.one_in(2), dice.one_in(2)};
    if (guard == Guard::table) continue;
    design.claim = {dice.one_in(2), static_cast<OnBusy>(dice.below(kOnBusyNames.size())),
                    static_cast<Release>(dice.below(kReleaseNames.size())), dice.one_in(2)};
  }
  return designs;
}

Json handler_for(const Design& design) {
  Json handler;
  for (const Step step : design.steps) {
    Json& added = handler.emplace_back(Json{{"step", name_in(kStepNames, step)}});
    if (step == Step::call) added["key"] = "business_id";
    if (step == Step::effect) added["name"] = "ledger";
    if (step != Step::claim) continue;
    added["ttl"] = design.claim.expires ? "10 s" : "never";
    added["on_busy"] = name_in(kOnBusyNames, design.claim.on_busy);
    added["release"] = name_in(kReleaseNames, design.claim.release);
  }
  return handler;
}

void set_broker(Json& board, const untimed::Broker& broker, Layout layout) {
  Json &queue = board["queue"], &worker = board["worker"];
  queue["redelivery"] = name_in(kRedeliveryNames, broker.redelivery);
  worker["replicas"] = layout == Layout::two_processes ? 2 : 1;
  int threads = layout == Layout::two_processes ? 1 : 2;
  if (broker.redelivery == Redelivery::lease)
    queue["late_ack"] = broker.accepts_late_ack ? "accepted" : "refused";
  if (broker.redelivery == Redelivery::offset) {
    board["shop"]["jobs"] = 2;
    queue["begins_at"] = "earliest";
    worker["commits"] = broker.commits_lowest_open ? "lowest_open" : "own_offset";
    worker["gives_up_after"] = queue["tries"];
    queue["tries"] = "unlimited";
    threads = broker.is_parallel ? 2 : 1;
  }
  worker["workers"] = threads;
  worker["prefetch"] = threads;
}

// The delivery attempts outlast every pause, so only a message that is stuck becomes a dead letter.
std::string scenario_for(const Design& design, Layout layout) {
  Json scenario = Json::parse(R"({"version": 1, "name": "coverage",
    "board": {"shop": {"kind": "users", "jobs": 1},
              "queue": {"kind": "broker", "tries": 200, "dead_letter_queue": true},
              "worker": {"kind": "worker", "on_connection_loss": "finish"},
              "db": {"kind": "database"}, "bank": {"kind": "payment_provider"}},
    "links": [], "goals": {"duplicates": "none", "lost_writes": "none"}})");
  Json& board = scenario["board"];
  set_broker(board, design.broker, layout);
  board["worker"]["handler"] = handler_for(design);
  if (design.claim.on_busy == OnBusy::requeue) board["worker"]["requeue_after"] = "4 s";
  board["db"]["unique_record"] = design.has_unique_key;
  board["db"]["isolation"] = design.is_serializable ? "serializable" : "read_committed";
  board["bank"]["idempotency_keys"] = design.provider_has_keys;
  const auto link = [&scenario](const char* from, const char* to, const char* protocol) {
    scenario["links"].push_back({{"from", from}, {"to", to}, {"protocol", protocol}, {"rtt", "1 ms"}});
  };
  link("shop", "queue", name_in(kProtocolNames, design.broker.redelivery));
  link("queue", "worker", name_in(kProtocolNames, design.broker.redelivery));
  link("worker", "db", "sql");
  link("worker", "bank", "http1");
  if (has(design.steps, Step::claim) && !design.claim.is_in_database) {
    board["cache"]["kind"] = "cache";
    link("worker", "cache", "resp");
  }
  return scenario.dump();
}

// The checker knows no fault of the broker, a store or the provider, nor of the links to the last two.
bool is_known_to_checker(const Board& board, const FaultPoint& point) {
  if (is_moment_of(point, Signal::disconnect)) return board.links[point.place].talk == Talk::consuming;
  if (is_moment_of(point, Signal::rebalance) || point.question == Question::membership) return true;
  if (point.question == Question::crossing) return Crossing{point.what} == Crossing::acknowledgment;
  return point.question == Question::asking_again || board.parts[point.place].role == Role::consumer;
}

SearchOptions options_with(const Board& board, Trouble trouble) {
  SearchOptions options;
  options.most_faults = 1;
  options.timings = Timings::all;
  options.kinds = {find_fault_kind(name_in(kTroubleNames, trouble))};
  // An acknowledgment is sent at the instant that the step before it ends, so no disconnect fits between the
  // two. The engine's name for a connection that is lost there is a lost acknowledgment.
  if (trouble == Trouble::disconnect) options.kinds.push_back(find_fault_kind("lose"));
  for (const Probe& probe : probes_at(board, options, first_jobs(board, 2))) {
    if (is_known_to_checker(board, probe.fault.point)) options.only_alike.push_back(probe.fault.point);
  }
  return options;
}

Harm searched_harm(const Board& board, Trouble trouble) {
  const SearchOptions options = options_with(board, trouble);
  const auto none = [](std::string_view name) {
    return Goal{.measure = find_measure_kind(name), .least = 0, .most = 0, .text = "none"};
  };
  // A `check` after the handler's own `record` loses a write without any fault. A search that has found that
  // tries no timings, so it is asked only for duplicates.
  const bool always_loses = judge_schedule(board, {none("lost_writes")}, options, {}) != 0;
  std::vector goals{none("duplicates"), none("dead_lettered"),
                    Goal{.measure = find_measure_kind("drain_time"),
                         .least = 0,
                         .most = kLongestDuration.count(),
                         .text = "ever"}};
  if (!always_loses) goals.push_back(none("lost_writes"));
  const SearchResult result = search(board, goals, options);
  REQUIRE((result.exhausted && result.fault.empty() && !options.only_alike.empty()));
  MissedGoals missed = 0;
  for (const Break& each : result.breaks) missed |= each.bit;
  return {(missed & 1U) != 0, always_loses || (missed & 8U) != 0, (missed & (2U | 4U | kUnsettled)) != 0};
}

std::string text_of(Harm harm) {
  const std::string text = std::string(harm.duplicate ? ", duplicate" : "") +
                           (harm.lost_write ? ", lost write" : "") + (harm.stuck ? ", stuck" : "");
  return text.empty() ? "safe" : text.substr(2);
}

// The part of the possible harm that the search must find. The rest is real too: pauses and the fault
// reproduce it in `run`, but the search does not try that timing.
Harm without_known_misses(Harm harm, Design design, Trouble trouble) {
  if (trouble == Trouble::repeat || trouble == Trouble::slow) return harm;
  if (trouble == Trouble::crash && design.broker.redelivery == Redelivery::offset) {
    // A dead process's claim reaches the store late, and so outlives the session timeout.
    if (design.claim.expires && design.claim.on_busy == OnBusy::ack) {
      Design waiting = design;
      waiting.claim.on_busy = OnBusy::wait;
      harm.lost_write = harm.lost_write && untimed::explore(waiting, trouble).lost_write;
    }
    // A slow handler moves the committed offset back, and then its process crashes.
    if (!design.broker.commits_lowest_open) design.broker.is_parallel = false;
    // A slow handler holds the offset back, while the other one's commit lands after its redelivery's
    // `check`.
    if (!design.has_unique_key) design.broker.is_parallel = false;
  }
  // A claim expires during a pause, and then the fault causes a redelivery.
  design.claim.expires = false;
  harm.duplicate = harm.duplicate && untimed::explore(design, trouble).duplicate;
  return harm;
}

// A handler that waits for a claim after its `ack` can block its partition. The poll timeout then frees the
// partition, but the checker has no such timeout.
bool is_freed_by_poll_timeout(const Design& design) {
  const auto place = [&design](Step step) {
    return std::find(design.steps.begin(), design.steps.end(), step);
  };
  return design.broker.redelivery == Redelivery::offset && design.claim.on_busy == OnBusy::wait &&
         place(Step::ack) < place(Step::claim);
}

void compare_harm(Harm found, Harm possible, const Design& design, Trouble trouble) {
  if (text_of(found) == text_of(possible)) return;
  INFO("search: " << text_of(found) << "; checker: " << text_of(possible));
  Harm required = without_known_misses(possible, design, trouble);
  if (is_freed_by_poll_timeout(design)) required.stuck = false;
  // The pauses of a race can outlast a lease, so the search may find more than the fault does alone.
  if (design.broker.redelivery == Redelivery::lease && trouble != Trouble::repeat)
    possible = untimed::explore_with_expiring_leases(design, trouble);
  for (const auto kind : {&Harm::duplicate, &Harm::lost_write, &Harm::stuck}) {
    if (required.*kind) CHECK(found.*kind);
    if (found.*kind) CHECK(possible.*kind);
  }
}

// Compares one design in `stride`, and checks that each fault both harmed and spared some of them.
void compare_designs(const std::vector<Design>& designs, std::size_t stride, Layout layout) {
  std::map<Trouble, SafeAndBroken> counts;
  for (std::size_t at = 0; at < designs.size(); at += stride) {
    const Design& design = designs[at];
    const std::string scenario = scenario_for(design, layout);
    const Board board = testing::searched(scenario).board;
    for (const Trouble trouble : untimed::troubles_of(design.broker.redelivery)) {
      INFO(name_in(kTroubleNames, trouble) << " in " << scenario);
      const Harm possible = untimed::explore(design, trouble);
      compare_harm(searched_harm(board, trouble), possible, design, trouble);
      counts[trouble].broken += possible.duplicate ? 1 : 0;
      counts[trouble].safe += text_of(possible) == "safe" ? 1U : 0U;
    }
  }
  if (kOneIn > 1 || designs.size() < 50) return;  // a small sample may have no safe design
  for (const auto& [trouble, count] : counts) {
    INFO(name_in(kTroubleNames, trouble)
         << ": " << count.broken << " with a duplicate, " << count.safe << " safe");
    CHECK(std::min(count.broken, count.safe) > 0);
  }
}

// The slower a kind of board is to search, the fewer designs it gets.
void compare_claims_leases_and_offsets(std::size_t scale, std::uint64_t seed) {
  const auto compare = [&](Guard guard, Redelivery redelivery, Layout layout, std::size_t count) {
    compare_designs(random_designs(guard, redelivery, count * scale, seed++), kOneIn, layout);
  };
  for (const Layout layout : {Layout::two_processes, Layout::two_threads}) {
    compare(Guard::claim, Redelivery::connection, layout, 10);
    compare(Guard::claim, Redelivery::lease, layout, 15);
    compare(Guard::table, Redelivery::lease, layout, 25);
  }
  compare(Guard::claim, Redelivery::offset, Layout::two_processes, 6);
  compare(Guard::table, Redelivery::offset, Layout::two_processes, 25);
}

// One verdict for each fault, in the order of troubles_of().
std::string verdicts(const Design& design) {
  std::string text;
  for (const Trouble trouble : untimed::troubles_of(design.broker.redelivery))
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

TEST_CASE("the untimed checker judges the textbook claims") {
  using enum Step;
  const auto guarded = [](untimed::Claim options, Step work = effect) {
    return verdicts({.steps = {claim, work, complete, ack}, .claim = options});
  };
  // A claim that is left behind hides the job or blocks it. A release cannot help if `complete` itself fails.
  CHECK(guarded({}) == "safe; lost write; safe; lost write; ");
  CHECK(guarded({.on_busy = OnBusy::requeue}) == "safe; stuck; safe; stuck; ");
  CHECK(guarded({.on_busy = OnBusy::wait}) == "safe; stuck; safe; stuck; ");
  CHECK(guarded({.release = Release::on_failure}) == "safe; lost write; safe; safe; ");
  CHECK(guarded({.on_busy = OnBusy::wait, .release = Release::on_failure}) == "safe; stuck; safe; stuck; ");
  // A claim that expires is a lock without fencing, so the work must be idempotent.
  CHECK(guarded({true, OnBusy::requeue}) == "duplicate; duplicate; duplicate; duplicate; ");
  CHECK(guarded({true, OnBusy::requeue}, call) == "safe; safe; safe; safe; ");
  CHECK(guarded({true, OnBusy::ack}, call) == "safe; lost write; safe; lost write; ");
  // A rollback undoes `complete` only in the database.
  Design atomic{.steps = {claim, begin, effect, complete, commit, ack},
                .claim = {.on_busy = OnBusy::wait, .release = Release::on_failure_if_owner}};
  CHECK(verdicts(atomic) == "safe; lost write, stuck; safe; lost write, stuck; ");
  atomic.claim.is_in_database = true;
  CHECK(verdicts(atomic) == "safe; stuck; safe; safe; ");
}

TEST_CASE("the untimed checker judges a lease that expires under a running handler") {
  using enum Step;
  const auto expired = [](Design design, bool accepts_late_ack = false) {
    design.broker = {Redelivery::lease, accepts_late_ack};
    return text_of(untimed::explore(design, Trouble::slow));
  };
  CHECK(expired({{effect, ack}}) == "duplicate");
  CHECK(expired({{effect, ack}}, true) == "duplicate");
  CHECK(expired({{check, effect, record, ack}}) == "duplicate");
  CHECK(expired({{begin, record, effect, commit, ack}}) == "safe");
  CHECK(expired({{claim, effect, complete, ack}}) == "safe");
  CHECK(expired({.steps = {claim, effect, complete, ack}, .claim = {.expires = true}}) == "duplicate");
  // Without `complete`, only the claim's holder can delete the message.
  const Design never_completed{.steps = {claim, effect, ack}, .claim = {.on_busy = OnBusy::requeue}};
  CHECK(expired(never_completed) == "stuck");
  CHECK(expired(never_completed, true) == "safe");
  // The redelivery finds the claim and deletes the message, and then the claim's holder fails.
  const Design released{.steps = {claim, effect, complete, ack},
                        .claim = {.release = Release::on_failure},
                        .broker = {Redelivery::lease}};
  CHECK(text_of(untimed::explore(released, Trouble::fail)) == "safe");
  CHECK(text_of(untimed::explore_with_expiring_leases(released, Trouble::fail)) == "lost write");
}

TEST_CASE("the untimed checker judges offset commits after a crash and a rebalance") {
  using enum Step;
  const auto consumed = [](const std::vector<Step>& steps, untimed::Broker broker = {}) {
    broker.redelivery = Redelivery::offset;
    return verdicts({.steps = steps, .broker = broker});
  };
  const std::vector inbox{begin, record, effect, commit, ack};
  CHECK(consumed({effect, ack}) == "duplicate; duplicate; ");
  CHECK(consumed({ack, effect}) == "lost write; duplicate; ");
  CHECK(consumed(inbox) == "safe; safe; ");
  // The second record's commit covers the first, and the first one's can then move the offset back.
  CHECK(consumed(inbox, {.is_parallel = true}) == "lost write; safe; ");
  CHECK(consumed({ack, effect}, {.is_parallel = true}) == "duplicate, lost write; duplicate; ");
  CHECK(consumed(inbox, {.is_parallel = true, .commits_lowest_open = true}) == "safe; safe; ");
}

TEST_CASE("the search finds exactly the harm that some interleaving does, on a sample of handlers",
          "[slow]") {
  compare_designs(all_designs(), 53 * kOneIn, Layout::two_processes);
  compare_designs(all_designs(), 101 * kOneIn, Layout::two_threads);
}

TEST_CASE("the search finds exactly the harm that some interleaving does, on all handlers", "[long]") {
  compare_designs(half_of_the_handlers(0), kOneIn, Layout::two_processes);
  compare_designs(half_of_the_handlers(1), kOneIn, Layout::two_threads);
}

TEST_CASE("the search agrees with the untimed checker on a sample of claims, leases and offsets", "[slow]") {
  compare_claims_leases_and_offsets(1, 1);
}

TEST_CASE("the search agrees with the untimed checker on many claims, leases and offsets", "[long]") {
  compare_claims_leases_and_offsets(18, 100);
}

}  // namespace ackboard::coverage_test
