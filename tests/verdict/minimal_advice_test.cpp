// Advice has no change that could be left out, and costs money only if it has to.
#include <algorithm>
#include <string>

#include "io/files/whole_file.hpp"
#include "io/text/unit_text.hpp"
#include "sim/report.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/changed_boards.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"
#include "tests/support/told.hpp"
#include "verdict/repair/advice.hpp"
#include "verdict/repair/brief_repair.hpp"
#include "verdict/repair/proposals.hpp"
#include "verdict/repair/scenario_fix.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard::testing::minimal_advice_test {
namespace {

Variant board_in(const std::string& file) {
  return variants_of(read_whole_file(source_path(file)).value()).front();
}

bool passes_run(const Variant& variant) {
  return run_without_fingerprint(variant.board, 1, variant.goals).met;
}

Settings settings_of(const FixAdvice& fix) {
  Settings settings;
  for (const FixSetting& each : fix.settings) settings.emplace_back(each.path, each.value);
  return settings;
}

// Each has a random limit and random faults, and must be a third faster than it is.
std::vector<Variant> changed_boards(std::uint64_t seed, std::size_t count, std::uint64_t most_jobs) {
  Dice dice(seed);
  std::vector<Variant> all;
  while (all.size() < count) {
    const std::string name =
        dice.one_of({"outage", "session-timeout", "rate-limit", "idle-threads", "one-partition"});
    std::optional<Variant> variant = with_settings(board_in("tests/data/slow/" + name + ".json"),
                                                   {{"board.app.jobs", std::to_string(most_jobs)}});
    variant = with_settings(*variant, random_limit(variant->board, dice, most_jobs));
    if (variant) variant = with_settings(*variant, random_faults(variant->board, dice));
    if (variant && name != "rate-limit" && dice.one_in(2))
      variant = with_settings(*variant, {{"board.worker.handler", R"(["effect", "ack"])"}});
    if (!variant) continue;
    const std::optional<std::int64_t> time =
        value_of(run_without_fingerprint(variant->board, 1, {}), "completion_time");
    if (!time) continue;
    all.push_back(
        with_settings(*variant, {{"goals.completion_time", "< " + exact_text(Duration{*time / 3 * 2})},
                                 {"search.goals.completion_time", "any"}})
            .value());
  }
  return all;
}

}  // namespace

TEST_CASE("idle threads get a prefetch, and no second machine", "[slow]") {
  const FixAdvice fix = fix_for_run(board_in("tests/data/slow/idle-threads.json"), 1, {}).value();
  CHECK(settings_of(fix) == Settings{{"board.worker.prefetch", "10"}});
  CHECK_FALSE(contains(fix.evidence, "cost"));
}

TEST_CASE("idle consumers get partitions", "[slow]") {
  const FixAdvice fix = fix_for_run(board_in("tests/data/slow/one-partition.json"), 1, {}).value();
  CHECK(settings_of(fix) == Settings{{"board.queue.partitions", "4"}});
}

TEST_CASE("advice has no session timeout that Kafka would refuse") {
  const Variant variant = board_in("tests/data/slow/session-timeout.json");
  Screener screen(variant, {});
  std::vector<std::string> tried;
  for (const Remedy& change : candidate_changes(variant.board)) {
    if (change.topic == "session_timeout" && screen.read(changed_document(variant, {change}), {change}))
      tried.push_back(change.settings.front().value);
  }
  CHECK(tried == std::vector<std::string>{"15 s", "6 s"});
}

TEST_CASE("a condition that changes only what counts as lost is no repair") {
  // With `running` as an outcome of its own, a job that has reached it owes its work.
  const Variant variant =
      with_settings(
          variants_of(read_whole_file(source_path("tests/data/blind-spots/given-up.json")).value()).back(),
          {{"outcomes.working", R"(["running"])"}})
          .value();
  Screener screen(variant, {search_options_of(1, {.most_faults = 1}, {})});
  REQUIRE(screen.examine(screen.read(variant.document, {}).value(), Timings::until_violation).failure);
  const std::vector<Remedy> changes = candidate_changes(variant.board);
  const auto skip = std::find_if(changes.begin(), changes.end(), [](const Remedy& each) {
    return contains(each.reason, "skip `work` if `failed` stands");
  });
  REQUIRE(skip != changes.end());
  CHECK_FALSE(
      screen.examine(screen.read(changed_document(variant, {*skip}), {*skip}).value(), Timings::none).passes);
  CHECK(contains(joined(screen.rejections(), " "), "although the job does the same"));
}

TEST_CASE("a missed time goal gets the change that it needs, and no deduplication table", "[slow]") {
  const Variant slow = with_settings(board_in("tests/data/pull-request/events.json"),
                                     {{"board.loader.handling_time", "50 ms"}})
                           .value();
  CHECK(settings_of(fix_for_run(slow, 1, {}).value()) == Settings{{"board.loader.concurrency", "2"}});
}

TEST_CASE("two slow workers in a row both get more threads, and no machine", "[slow]") {
  const Settings settings =
      settings_of(fix_for_run(board_in("tests/data/slow/two-in-a-row.json"), 1, {}).value());
  CHECK(settings.size() == 2);
  for (const auto& [path, value] : settings) CHECK(path.ends_with(".concurrency"));
}

TEST_CASE("advice that costs money says how much", "[slow]") {
  // One virtual processor runs at most 50 workers.
  const Variant full =
      with_settings(board_in("tests/data/slow/idle-threads.json"), {{"board.app.jobs", "200"},
                                                                    {"board.worker.concurrency", "50"},
                                                                    {"board.worker.prefetch", "50"},
                                                                    {"goals.completion_time", "< 600 ms"}})
          .value();
  const FixAdvice fix = fix_for_run(full, 1, {}).value();
  CHECK(settings_of(fix) == Settings{{"board.worker.replicas", "2"}});
  CHECK(contains(fix.evidence, "It raises the monthly cost from 12 USD to 16 USD."));
}

TEST_CASE("a repair shrinks no machine without need, and warns of a call in a transaction", "[long]") {
  const RepairReport report =
      repair_variant(board_in("tests/data/pull-request/payouts.json"), 1, {}, false, {});
  REQUIRE_FALSE(report.repairs.empty());
  for (const Repair& repair : report.repairs) {
    const std::vector<BoardStep>& steps = repair.design.variant.board.handlers.front().steps;
    const auto place_of = [&steps](StepRole role) {
      return std::find_if(steps.begin(), steps.end(),
                          [role](const BoardStep& each) { return each.role == role; });
    };
    CHECK(contains(repair.caution(), "inside a transaction") ==
          (place_of(StepRole::opens) < place_of(StepRole::calls)));
    for (const Remedy& change : repair.changes) CHECK(change.topic != "memory");
  }
}

TEST_CASE("a run fails if any setting of its advice is left out", "[long]") {
  std::size_t advised = 0;
  for (const Variant& variant : changed_boards(1, 24, 30)) {
    const std::optional<FixAdvice> fix = fix_for_run(variant, 1, {});
    if (!fix) continue;
    ++advised;
    const Settings settings = settings_of(*fix);
    INFO(document_text(variant.document) << joined(fix_sentences(*fix), "\n"));
    CHECK(passes_run(with_settings(variant, settings).value()));
    for (std::size_t at = 0; at < settings.size(); ++at) {
      Settings fewer = settings;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
      const std::optional<Variant> without = with_settings(variant, fewer);
      CHECK_FALSE((without && passes_run(*without)));
    }
  }
  CHECK(advised > 0);
}

TEST_CASE("the run or the search fails if any change of a repair is left out", "[long]") {
  const SearchPolicy policy{.most_faults = 1};
  std::size_t combined = 0;
  for (const Variant& variant : changed_boards(2, 12, 6)) {
    // With a deadline that no design meets, `fix` spends all its budgets and has no repair to check.
    if (!repair_of_run(variant, {})) continue;
    const RepairReport report = repair_variant(variant, 1, policy, false, {});
    CHECK(std::is_sorted(
        report.repairs.begin(), report.repairs.end(),
        [](const Repair& one, const Repair& other) { return one.added_cost == 0 && other.added_cost > 0; }));
    for (const Repair& repair : report.repairs) {
      combined += std::size_t{repair.changes.size() > 1};
      for (std::size_t at = 0; at < repair.changes.size(); ++at) {
        INFO(document_text(variant.document) << "without: " << repair.changes[at].reason);
        std::vector<Remedy> fewer = repair.changes;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
        Variant changed = variant;
        changed.document = changed_document(variant, fewer);
        const std::optional<Variant> without = reread(std::move(changed));
        if (!without || (report.violated_by_own_faults.empty() && !passes_run(*without))) continue;
        CHECK(conclusion_of(judge_search(variant_to_search(*without, false),
                                         search_options_of(1, policy, {}))) != Conclusion::pass);
      }
    }
  }
  CHECK(combined > 0);
}

TEST_CASE("a repair of the duplicates is reported apart from the deadline that a crash still misses",
          "[long]") {
  const std::vector<std::string> fix{"fix",      source_path("tests/data/pull-request/events.json"),
                                     "--faults", "1",
                                     "--set",    "board.phones.jobs=1",
                                     "--set",    "goals.completion_time=< 1 s"};
  const Answer answer = ackboard_says(fix);
  INFO(answer.out);
  CHECK(answer.status == 1);
  CHECK(says(
      answer.out,
      R"(PARTIAL REPAIR: "Duplicates" can be repaired in events, but a fault still makes the run late.)"));
  CHECK(says(answer.out, "Cause: raw was down for 1 s. Without that, the run takes"));
  CHECK(contains(answer.out, R"("search": {"goals": {"completion_time": "any"}})"));
  CHECK_FALSE(contains(answer.out, "--thorough"));
  std::vector<std::string> allowed = fix;
  allowed.insert(allowed.end(), {"--set", "search.goals.completion_time=any"});
  CHECK(ackboard_says(allowed).status == 0);
}

}  // namespace ackboard::testing::minimal_advice_test
