// Divides scripted trials into shards, and compares the merged result with that of the whole trial.
#include "tests/support/catch.hpp"
#include "tests/try/scripted_trial.hpp"
#include "try/division/merge.hpp"
#include "try/division/shard_file.hpp"
#include "try/services/postgres/postgres_messages.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::division_test {

using Script = ScriptedTrial::Script;

Task<bool> correct(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return true;
  const int status = co_await trial.post(job);
  co_return status == 200 || status == 402;
}

Task<bool> swallows_errors(ScriptedTrial& trial, Job& job, Form form) {
  co_await correct(trial, job, form);
  co_return true;
}

// Only the run of an error shows that an outage is worth trying.
Task<bool> gives_up_after_retry(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  if (!is_done) co_await correct(trial, job, form);
  co_return true;
}

// Only an error reveals the publish, so the failure needs a pair.
Task<bool> loses_retry(ScriptedTrial& trial, Job& job, Form form) {
  const bool is_done = co_await correct(trial, job, form);
  if (is_done) co_return true;
  const bool is_published = co_await trial.reach(MomentKind::published, job);
  co_return !is_published;
}

Task<bool> has_another_point(ScriptedTrial& trial, Job& job, Form form) {
  const bool goes_on = co_await trial.reach(MomentKind::published, job);
  if (!goes_on) co_return false;
  co_return co_await correct(trial, job, form);
}

Task<bool> uses_another_path(ScriptedTrial& trial, Job& job, Form form) {
  if (form == Form::unreadable) co_return true;
  const int status = co_await trial.post(job, "/v1/payments");
  co_return status == 200 || status == 402;
}

Task<bool> mails_twice(ScriptedTrial& trial, Job& job, Form form) {
  trial.history.traits.certain_losses["mail"] = {PlainDamage::Kind::repeated, 2, "a mail was repeated"};
  return correct(trial, job, form);
}

void configure(ScriptedTrial& trial) { trial.history.traits.further.sends_older_event = true; }

// There is one shard for each script. Each goes through its file.
TrialAnswer merged(const std::vector<Script>& scripts) {
  std::vector<ShardResult> results;
  ShardFile read;
  for (std::uint32_t number = 0; const Script script : scripts) {
    NumberedShard shard(++number, static_cast<std::uint32_t>(scripts.size()));
    ScriptedTrial trial(script);
    configure(trial);
    trial.options.share = &shard;
    trial.run();
    ShardFile file;
    file.options = trial.options;
    file.result = shard.finish(trial.options, trial.history, {});
    auto parsed = read_shard_file(shard_file_text(file, "1", nullptr), "1");
    REQUIRE(parsed.has_value());
    read = std::move(*parsed);
    results.push_back(read.result);
  }
  return answer_of(read.options, merge_shards(read.options, results, results.size()));
}

std::vector<std::string> lines_of(const TrialAnswer& answer) {
  std::vector<std::string> lines{verdict_line(answer)};
  for (const TrialRow* const row : runs_of(answer)) lines.push_back(row->name + ": " + row->found);
  for (const auto& more : {advice_for(answer), answer.notes, answer.not_tested})
    lines.insert(lines.end(), more.begin(), more.end());
  return lines;
}

TEST_CASE("merged shards give the result of the whole trial", "[division][slow]") {
  for (const Script script : {correct, swallows_errors, gives_up_after_retry, loses_retry}) {
    ScriptedTrial trial(script);
    configure(trial);
    const std::vector<std::string> whole = lines_of(trial.run());
    CHECK(whole.front().starts_with(script == correct ? "PASS" : "FAIL"));
    for (const std::size_t shards : {1U, 2U, 5U})
      CHECK(lines_of(merged(std::vector(shards, script))) == whole);
  }
}

TEST_CASE("merged shards keep the kind and the payment of a damage without a fault", "[division][slow]") {
  const TrialRow story = merged({mails_twice, mails_twice}).without_fault;
  CHECK(story.outcome == Outcome::twice);
  CHECK(std::ranges::equal(story.broken_jobs, std::array{2U}));
}

TEST_CASE("shards whose fault-free runs differ do not pass", "[division][slow]") {
  for (const Script other : {has_another_point, uses_another_path}) {
    CHECK(verdict_line(merged({other, other})).starts_with("PASS"));
    for (const TrialAnswer& answer : {merged({correct, other}), merged({other, correct})}) {
      const std::string verdict = verdict_line(answer);
      CAPTURE(verdict);
      CHECK(verdict.starts_with("INCONCLUSIVE"));
      CHECK(verdict.ends_with(other == has_another_point ? " shard." : "the shards differ."));
    }
  }
}

TEST_CASE("a shard file keeps any bytes, and only for its own version", "[division]") {
  ShardFile file;
  for (int byte = 0; byte < 256; ++byte) file.scenario_text += static_cast<char>(byte);
  const std::string text = shard_file_text(file, "1", nullptr);
  CHECK(read_shard_file(text, "2").error_or("") == "was written by another version of Ackboard");
  const auto read = read_shard_file(text, "1");
  REQUIRE(read.has_value());
  CHECK(read->scenario_text == file.scenario_text);
}

TEST_CASE("a copy logs in only to its own database", "[division]") {
  const std::string user("\0\3\0\0user", 8);
  const auto startup = [&](const char* database) {
    return message_with(0, {user, "ann", "database", database, ""}).bytes.substr(1);
  };
  CHECK(with_database_replaced(startup("test"), "test", "test_copy") == startup("test_copy"));
  CHECK(with_database_replaced(message_with(0, {user, "ann", ""}).bytes.substr(1), "ann", "copy") ==
        startup("copy"));
  CHECK(with_database_replaced(startup("other"), "test", "test_copy").empty());
}

}  // namespace ackboard::trial::division_test
