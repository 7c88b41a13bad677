// What the levels teach is true: their best answers against the command's search, and their cards against the
// runnable examples. tests/try/lesson_trials.py runs those.
#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "io/counterexample/counterexample.hpp"
#include "io/document/patch.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/layout.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/coverage_words.hpp"
#include "levels/level/grading.hpp"
#include "levels/level/own_flaw.hpp"
#include "levels/level/proof.hpp"
#include "tests/levels/level_samples.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard::level_truth_test {
namespace {

const std::filesystem::path kRoot = ACKBOARD_SOURCE_DIR;

// A default goal follows from the written ones, so it is named only if it is violated alone.
std::set<std::string_view> violated_goals(const VariantSearch& search) {
  std::set<std::string_view> written, implied;
  for (const BrokenGoal& broken : search.broken) {
    REQUIRE(broken.goal);
    (broken.goal->is_implied ? implied : written).insert(broken.goal->measure->name);
  }
  return written.empty() ? implied : written;
}

// Runs `ackboard search FILE --variant solution`.
void check_best_answer(std::string_view name) {
  INFO(name);
  auto read = read_scenario_or_level(level_files()[find_level(name).value()].text, {});
  REQUIRE(read);
  std::erase_if(read->variants, [](const Variant& variant) { return variant.name != kSolution; });
  const ScenarioSearch search = search_scenario(*read, {}, {});
  REQUIRE(search.variants.size() == 1);
  const std::optional<AnswerLimit> limit = level_named(name).lesson.debrief.limit;
  CHECK(status_of(search) == (limit ? ExitStatus::goal_missed : ExitStatus::all_met));
  if (!limit) return;
  std::set<std::string_view> named;
  for (const MeasureKind* measure : limit->misses) named.insert(measure->name);
  CHECK(violated_goals(search.variants.front()) == named);
  CHECK(limit->see != name);
}

// Whether the file has these lines in a row, all with the same further indentation.
bool has_excerpt(const std::string& file, const std::vector<std::string>& lines) {
  constexpr std::size_t kDeepest = 16;
  for (std::size_t indent = 0; indent <= kDeepest; ++indent) {
    std::string excerpt = "\n";
    for (const std::string& line : lines) excerpt.append(indent, ' ').append(line) += '\n';
    if (file.find(excerpt) != std::string::npos) return true;
  }
  return false;
}

// "..." separates the phrases.
bool has_in_order(std::string_view code, std::string_view phrases) {
  const std::size_t gap = phrases.find("..."), at = code.find(phrases.substr(0, gap));
  return at != std::string_view::npos &&
         (gap == std::string_view::npos || has_in_order(code.substr(at + gap), phrases.substr(gap + 3)));
}

}  // namespace

TEST_CASE("the search passes the best answer of each level, or its debrief says what breaks it",
          "[long][truth]") {
  for (const LevelFile& file : level_files()) check_best_answer(file.name);
}

TEST_CASE("the search agrees with the debriefs of a sample of levels", "[truth][large]") {
  for (const char* name : {"delivered-twice", "charged-once", "two-notebooks", "the-wrong-refund"})
    check_best_answer(name);
}

TEST_CASE("the best refund of the-wrong-refund checks for the charge", "[truth]") {
  const Level level = level_named("the-wrong-refund");
  const auto duplicates = [&](const Variant& variant) {
    SearchOptions options = star_search(level, {});
    options.kinds = {find_fault_kind("fail")};
    Board board = variant.board;
    board.faults.clear();
    std::vector<Goal> goals = variant.goals;
    std::erase_if(goals, [](const Goal& goal) { return goal.measure->name != "duplicates"; });
    return !search(board, goals, options).breaks.empty();
  };
  CHECK_FALSE(duplicates(level.solution));
  // This code has the refund that was once the best answer. It keeps its stars.
  const Changes earlier =
      decode_board(
          "AB1_gnB0aGUtd3JvbmctcmVmdW5konRib2FyZC53b3JrZXIuaGFuZGxlcoaCZGNhbGyhY2tleWtidXNpbmVzc19p"
          "ZGViZWdpbmZyZWNvcmSCZmVmZmVjdKJkbmFtZWVvcmRlcmhyZXF1aXJlc2ZjaGFyZ2VmY29tbWl0Y2Fja3gZYm9h"
          "cmQud29ya2VyLm9uX2dpdmluZ191cIGCZGNhbGyjY2tleWtidXNpbmVzc19pZGZ1bmRvZXNmY2hhcmdlZnVubGVz"
          "c2VvcmRlcl7obUU")
          .value()
          .changes;
  REQUIRE(earlier.size() == 2);
  std::vector<Problem> problems;
  const std::optional<Variant> unchecked = variant_with(level, earlier, problems);
  REQUIRE(unchecked);
  CHECK(duplicates(*unchecked));
  AnswerResult graded = start_grading(level, {unchecked, earlier, {}}, {});
  finish_grading(graded, {});
  add_debrief_limit(graded, {});
  CHECK(graded.judgement.stars.count() == kStars);
  INFO(graded.limit);
  CHECK(graded.limit.starts_with("Your board fails under one error"));
  CHECK(graded.limit.find("was refunded although it was never charged") != std::string::npos);
}

TEST_CASE("a debrief blames only boards that the command's search fails", "[truth][long]") {
  std::size_t blamed = 0;
  for (const LevelFile& file : level_files()) {
    const Level level = level_named(file.name);
    CHECK_FALSE(flaw_search(level, level.solution));
    for (std::size_t at = 0; at < level.answers.size(); ++at) {
      if (level.lesson.answers[at].loses != std::vector{Star::par}) continue;
      const FlawSearch wider = flaw_search(level, level.answers[at]).value();
      const std::string flaw =
          flaw_words(level, wider.variant, search(wider.variant.board, wider.variant.goals, wider.options));
      INFO(level.name << ", " << wider.variant.name << ": " << flaw);
      if (flaw.empty()) continue;
      Scenario scenario;
      scenario.seed = level.seed;
      scenario.variants = {level.answers[at]};
      CHECK(status_of(search_scenario(scenario, {.most_faults = 1}, {})) == ExitStatus::goal_missed);
      ++blamed;
    }
  }
  CHECK(blamed > 0);
}

TEST_CASE("each card with handler code is an excerpt of a runnable example", "[truth]") {
  // These cards show settings, plain SQL, a cleanup job or a protocol.
  const std::set<std::string_view> without_handler{"poison",
                                                   "the-handler-throws",
                                                   "the-note-said-done",
                                                   "the-wrong-fix",
                                                   "set-aside-but-charged",
                                                   "the-queue-that-forgets",
                                                   "slow-hands",
                                                   "the-waiting-room",
                                                   "a-batch-comes-back",
                                                   "a-job-of-four-hours",
                                                   "still-alive",
                                                   "twelve-dollars",
                                                   "the-function-times-out",
                                                   "nobody-retries",
                                                   "paid-or-canceled"};
  for (const LevelFile& file : level_files()) {
    INFO(file.name);
    const std::optional<Concept> card = level_named(file.name).lesson.at_work;
    REQUIRE(card);
    // The font for code has only ASCII in a browser.
    for (const std::string& line : card->snippet)
      CHECK(std::all_of(line.begin(), line.end(), [](char each) { return each >= ' ' && each <= '~'; }));
    CHECK(card->example.empty() == without_handler.contains(file.name));
    for (const std::string extension : {".py", ".mjs"}) {
      const std::string exercise = "examples/lessons/exercise-" + std::string(file.name) + extension;
      CHECK(card->has_exercise == std::filesystem::exists(kRoot / exercise));
    }
    if (card->example.empty()) continue;
    const std::string example = read_whole_file(kRoot / card->example).value_or("");
    CHECK(has_excerpt(example, card->snippet));
    // The trial of such an example must fail, so its card must have the warning.
    const auto warns = [](const std::string& text) { return text.find("# Lacks ") != std::string::npos; };
    CHECK(warns(example) == std::any_of(card->snippet.begin(), card->snippet.end(), warns));
  }
}

TEST_CASE("the changes that a card shows win two stars on its level", "[truth][slow][large]") {
  // For each parameter, the words with which the card makes the solution's change.
  const std::map<std::string_view, std::map<std::string_view, std::string_view>> shown{
      {"delivered-twice", {{"handler", "INTO processed...if new...debit("}}},
      {"charged-once", {{"handler", "transaction()...INTO processed...if new...debit("}}},
      {"poison",
       {{"max_attempts", "limit\": 1"},
        {"dead_letter_queue", "x-dead-letter"},
        {"prefetch", "prefetch_count=1"}}},
      {"two-hands",
       {{"handler", "transaction()...INTO processed...if new...debit("}, {"concurrency", "3 threads"}}},
      {"the-handler-throws",
       {{"on_failure", "autoretry_for"},
        {"requeue_after", "retry_backoff=1"},
        {"prefetch", "multiplier = 3"}}},
      {"the-note-said-done", {{"handler", "one transaction"}, {"prefetch", "multiplier = 3"}}},
      {"the-wrong-fix", {{"record_kept_for", "7 days"}, {"confirm_timeout", "timeout of 1 s"}}},
      {"somebody-elses-books", {{"handler", "Idempotency-Key"}}},
      {"which-number", {{"handler", "not is_recorded(...{payment.id}...Idempotency-Key...record(db"}}},
      {"the-lost-answer",
       {{"handler", "idempotencyKey"}, {"retry_pause", "Pause 2 s"}, {"max_attempts", "10 times"}}},
      {"two-notebooks",
       {{"handler", "record(...if is_new...post("}, {"concurrency", "2 threads"}, {"replicas", "one table"}}},
      {"half-done", {{"handler", "charge(...bookings...DO UPDATE"}}},
      {"the-out-tray", {{"handler", "transaction()...if record(...debit(...INTO outbox"}}},
      {"set-aside-but-charged",
       {{"record_kept_for", "30 days"}, {"max_attempts", "5 attempts"}, {"requeue_after", "2 s apart"}}},
      {"the-queue-that-forgets", {{"handler", "one transaction"}}},
      {"slow-hands", {{"handler", "idempotency key"}, {"lease", "Timeout=8"}}},
      {"the-waiting-room", {{"replicas", "2 replicas"}, {"prefetch", "messages 2"}}},
      {"a-batch-comes-back",
       {{"handler", "one transaction"},
        {"batch", "BatchSize: 5"},
        {"partial_batch_response", "ReportBatchItemFailures"}}},
      {"a-job-of-four-hours",
       {{"handler", "timeout 1 min"}, {"replicas", "1 replica"}, {"max_attempts", "10 deliveries"}}},
      {"still-alive", {{"renew_every", "every 5 s"}, {"lease", "timeout 10"}}},
      {"the-pile-that-moved", {{"handler", "handle_once"}, {"ack_every", "consumer.commit"}}},
      {"twelve-dollars",
       {{"concurrency", "concurrency=10"}, {"replicas", "replicas: 2"}, {"lease", "timeout is 5 s"}}},
      {"opening-day",
       {{"handler", "transaction()...if record(...charge(...book("},
        {"lease", "timeout: 5 s"},
        {"dead_letter_queue", "dead letters"}}},
      {"the-redis-guard",
       {{"handler", "nx=True...raise Busy...charge(...r.set("}, {"survives_crash", "appendonly yes"}}},
      {"the-older-event-wins", {{"handler", "transaction...WHERE s.version <"}}},
      {"the-function-times-out",
       {{"handler", "idempotency key"},
        {"timeout", "Timeout: 5"},
        {"replicas", "Concurrency 2"},
        {"batch", "BatchSize: 5"},
        {"lease", "Timeout: 10"}}},
      {"nobody-retries", {{"handler", "then returns 200"}, {"redrive_every", "Every minute"}}},
      {"the-lost-update",
       {{"handler", "transaction()...if record(...FOR UPDATE...if balance...write_back("}}},
      {"the-wrong-refund", {{"handler", "charge(...place_order("}, {"on_giving_up", "/v1/refunds"}}},
      {"the-eager-sweeper", {{"handler", "# idempotent"}, {"older_than", "GRACE"}}},
      {"paid-or-canceled", {{"handler", "BEGIN...AND status = 'new'...INTO charges...COMMIT"}}},
  };
  for (const LevelFile& file : level_files()) {
    INFO(file.name);
    const Level level = level_named(file.name);
    const std::string code = joined(level.lesson.at_work.value().snippet, "\n");
    Changes changes = changes_between(level, level.solution.board);
    std::erase_if(changes, [&](const Change& change) {
      const auto words = shown.at(file.name).find(level.lesson.may_change[change.rule].spec->name);
      return words == shown.at(file.name).end() || !has_in_order(code, words->second);
    });
    std::vector<Problem> problems;
    CHECK(judge(level, variant_with(level, changes, problems).value(), {}).stars[Star::faults]);
  }
}

TEST_CASE("booking before the charge keeps its stars, and the debrief names the declined card", "[truth]") {
  const Level level = level_named("half-done");
  Node file = variant_file(level.solution, level.name, level.summary, level.seed);
  REQUIRE(set_text(file, "board.worker.handler", R"([{"step": "effect", "name": "booking", "does": "set"},
      {"step": "call", "key": "business_id"}, "ack"])"));
  AnswerResult graded = start_grading(level, read_answer(level, file), {});
  finish_grading(graded, {});
  add_debrief_limit(graded, {});
  CHECK(graded.judgement.stars.count() == kStars);
  INFO(graded.limit);
  CHECK(graded.limit.starts_with("Your board fails if a card is declined"));
  CHECK(graded.limit.find("has `booking` but is not charged") != std::string::npos);
}

TEST_CASE("a star names the faults that it covers and those that it leaves out", "[truth]") {
  CHECK(fault_kinds_words(level_named("1").lesson.fault_kinds) == "lost message");
  CHECK(fault_kinds_words(level_named("two-notebooks").lesson.fault_kinds) ==
        "lost message, crash or client retry");
  CHECK(untried_words(level_named("29").lesson.fault_kinds).starts_with("Not covered: any error, slow step"));
  CHECK(untried_words(level_named("1").lesson.fault_kinds) ==
        "Not covered: any crash, error, slow step, client retry or other fault, and pairs of faults.");
  CHECK(untried_words(searched_fault_kinds()) == "Not covered: pairs of faults.");
}

TEST_CASE("a limit must name a level that exists", "[truth]") {
  const std::string text = sound_level_with(
      R"("source": "A source")",
      R"("source": "A source", "limit": {"misses": ["duplicates"], "why": "So.", "see": "poisson"})");
  ProofOptions options;
  options.seeds = 1;
  const Proof proof = prove(read_level(text).value(), options);
  CHECK(std::any_of(proof.claims.begin(), proof.claims.end(), [](const Claim& claim) {
    return claim.objection == R"(There is no level named "poisson". Did you mean "poison"?)";
  }));
}

}  // namespace ackboard::level_truth_test
