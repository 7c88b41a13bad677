// Random boards with conditions, schedulers, compensation and totals. The engine and the explanation must
// agree on each.
#include <nlohmann/json.hpp>

#include "explain/story/story.hpp"
#include "explain/story/totals.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/simulation.hpp"
#include "tests/explain/sentence_counts.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/trace_measures.hpp"

namespace ackboard::testing::random_recovery_test {
namespace {

using Document = nlohmann::json;

constexpr const char* kBoard = R"({"version": 1, "name": "random", "board": {
  "users": {"kind": "users", "jobs": 4, "entities": 2, "amount": -40, "opening": 70, "minimum": 0},
  "queue": {"kind": "broker"}, "worker": {"kind": "worker", "requeue_after": "400 ms"}, "db": {"kind": "database"}, "bank": {"kind": "payment_provider"}},
  "goals": {"duplicates": "none"}})";

constexpr const char* kBrokers =
    R"([{"tries": 1}, {"tries": 2, "dead_letter_queue": true}, {"redelivery": "lease", "lease": "200 ms", "tries": 3},
  {"redelivery": "offset"}, {"product": "sidekiq"}, {"product": "bullmq"}])";
constexpr const char* kWorkers =
    R"([{}, {"workers": 3}, {"replicas": 2}, {"batch": 2}, {"batch": 3, "lists_failures": true, "rest_of_batch": "report"},
  {"auto_ack": true}, {"on_failure": "refuse"}, {"on_failure": "ack"}, {"timeout": "250 ms"}, {"acks_on_crash": true}, {"gives_up_after": 2}])";
constexpr const char* kFaults =
    R"([{"kind": "lose", "what": "answer"}, {"kind": "lose", "what": "request"}, {"kind": "lose", "what": "acknowledgment"},
  {"kind": "lose", "what": "publish"}, {"kind": "repeat", "after": "5 ms"}, {"kind": "fail", "part": "bank"}, {"kind": "fail", "part": "worker", "step": "effect"},
  {"kind": "fail", "part": "worker", "step": "commit"}, {"kind": "crash", "part": "worker", "after": "effect"}, {"kind": "crash", "part": "worker", "after": "condition"},
  {"kind": "crash", "part": "db", "after": "work"}, {"kind": "slow", "part": "db", "by": "2 s"}, {"kind": "slow", "part": "worker", "before": "call", "by": "4 s"}])";

Document one_of_list(Dice& dice, const char* list) {
  const Document all = Document::parse(list);
  return all[dice.below(all.size())];
}

Document random_steps(Dice& dice, bool undoes, bool has_offsets) {
  const bool is_transaction = !dice.one_in(3);
  Document steps = Document::array();
  if (is_transaction) steps.push_back("begin");
  if (dice.one_in(2)) steps.push_back(is_transaction && has_offsets ? "store_offset" : "record");
  steps.push_back({{"step", "read"}, {"name", "balance"}, {"lock", is_transaction && dice.one_in(2)}});
  const char* member = undoes ? "undoes" : "name";
  std::array<Document, 2> work{
      {{{"step", "effect"}, {member, "balance"}, {"does", dice.one_of({"add", "add_to_read"})}},
       {{"step", "call"}, {member, "charge"}, {"key", dice.one_of({"none", "business_id"})}}}};
  if (dice.one_in(2)) std::swap(work[0], work[1]);
  for (Document& step : work) {
    if (dice.one_in(3)) step["if"] = dice.one_of({"enough", "enough", "charge", "balance"});
    if (dice.one_in(5)) step["unless"] = dice.one_of({"redelivered", "charge", "balance"});
    steps.push_back(step);
  }
  if (is_transaction) steps.push_back("commit");
  return steps;
}

// Adds effects that only a recovery or a declined job has, and sometimes outcomes.
void add_end_rules(Dice& dice, Document& scenario) {
  Document& board = scenario["board"];
  std::vector<std::string> effects{"balance", "charge"};
  const auto add_step = [&](const char* worker, const Document& step) {
    Document& steps = board[worker]["handler"];
    steps.insert(steps.end() - dice.between(0, 2), step);
    effects.push_back(step.at("name"));
  };
  if (dice.one_in(3)) add_step("worker", {{"step", "effect"}, {"name", "rejected"}, {"unless", "enough"}});
  if (board.contains("reaper")) add_step("reaper", {{"step", "effect"}, {"name", "reaped"}});
  if (!dice.one_in(3)) return;
  for (const char* name : {"first", "second"}) {
    Document& outcome = scenario["outcomes"][name] = Document::array();
    for (const std::string& effect : effects) {
      if (dice.one_in(2)) outcome.push_back(effect);
    }
  }
}

Document random_scenario(std::uint64_t number) {
  Dice dice(number);
  Document scenario = Document::parse(kBoard);
  Document& board = scenario["board"];
  const auto link = [&scenario](const char* from, const char* to, const char* protocol) {
    scenario["links"].push_back({{"from", from}, {"to", to}, {"protocol", protocol}});
  };
  const auto add_worker = [&](const char* queue, const char* name, bool undoes) {
    board[name]["kind"] = "worker";
    board[name]["handler"] = random_steps(dice, undoes, board[queue].value("redelivery", "") == "offset");
    board[name]["handler"].push_back("ack");
    link(queue, name, "amqp");
    link(name, "db", "sql");
    link(name, "bank", "http1");
  };
  board["queue"].update(one_of_list(dice, kBrokers));
  board["db"]["isolation"] = dice.one_of({"read_committed", "serializable"});
  for (int i = 0; i < 2; ++i) board["worker"].update(one_of_list(dice, kWorkers));
  link("users", "queue", "amqp");
  add_worker("queue", "worker", false);
  if (!dice.one_in(3)) board["worker"]["on_giving_up"] = random_steps(dice, true, false);
  if (dice.one_in(2)) {
    board["cron"] = {{"kind", "scheduler"},
                     {"every", "3 s"},
                     {"if", "balance"},
                     {"unless", "charge"},
                     {"replicas", dice.between(1, 2)}};
    const bool reaps = dice.one_in(2);
    link("cron", reaps ? "reap" : "queue", "amqp");
    if (reaps) board["reap"] = {{"kind", "broker"}};
    if (reaps) add_worker("reap", "reaper", dice.one_in(2));
  }
  for (int i = 0; i < 3; ++i) {
    scenario["faults"].push_back(one_of_list(dice, kFaults));
    scenario["faults"].back().update({{"probability", "30%"}, {"to", "20 s"}});
  }
  add_end_rules(dice, scenario);
  return scenario;
}

// Gives each list of steps a transition somewhere, and lets some calls go on after an error.
Document random_scenario_with_statuses(std::uint64_t number) {
  Document scenario = random_scenario(number);
  Dice dice(~number);
  for (Document& part : scenario["board"]) {
    for (const char* list : {"handler", "on_giving_up"}) {
      if (!part.contains(list)) continue;
      Document& steps = part[list];
      for (Document& step : steps) {
        if (step.contains("key") && dice.one_in(3)) step["on_error"] = "continue";
      }
      Document status{{"step", "status"},
                      {"becomes", &steps == &scenario["board"]["worker"]["handler"]
                                      ? "paid"
                                      : dice.one_of({"closed", "new", "paid"})}};
      status.update(one_of_list(
          dice,
          R"([{}, {"if": "new"}, {"from": "new"}, {"from": "new"}, {"from": ["new", "paid"]}, {"from": "paid"}])"));
      steps.insert(steps.begin() + dice.between(0, 3), status);
    }
  }
  if (scenario.contains("outcomes")) scenario["outcomes"]["first"].push_back("paid");
  return scenario;
}

// Returns how often each event happened.
std::map<What, int> check_random_boards(std::uint64_t first, std::uint64_t end,
                                        Document (*scenario_of)(std::uint64_t) = random_scenario) {
  std::map<What, int> seen;
  for (std::uint64_t number = first; number < end; ++number) {
    const std::string text = scenario_of(number).dump();
    const auto read = read_scenario(text, {});
    if (!read) continue;
    INFO("seed " << number << ": " << text);
    const Board& board = read->variants.front().board;
    Simulation simulation(board);
    const Tally& tally = simulation.run({.seed = number, .keep = Keep::trace, .event_limit = 3'000});
    const std::string wrong = tally.fault + wrong_measures(simulation.trace(), board, tally);
    INFO(wrong);
    REQUIRE(wrong.empty());
    Simulation dropping(board);
    dropping.reset({.seed = number, .keep = Keep::fingerprint, .event_limit = 3'000});
    while (dropping.step()) dropping.drop_finished_rows();
    REQUIRE(dropping.fingerprint() == simulation.fingerprint());
    for (const Entry& entry : simulation.trace()) ++seen[entry.what];
    std::map<StoryKind, std::uint64_t> stories;
    for (const Story& story : tell_stories(board, simulation.trace())) ++stories[story.kind];
    REQUIRE(stories[StoryKind::duplicate] == tally.duplicates);
    REQUIRE_FALSE(tell_job(board, simulation.trace(), JobId{0}).empty());
    if (tally.ending != Ending::drained) continue;
    REQUIRE(tally.deliveries_running == 0);  // no lock is left behind
    REQUIRE(stories[StoryKind::lost_write] == tally.lost_writes);
    check_counts_in_sentences(simulation);
    for (const char* name :
         {"partially_applied", "undone", "declined", "wrong_totals", "below_minimum", "wrong_outcomes"}) {
      const MeasureKind& measure = *find_measure_kind(name);
      INFO(name);
      if (measure.value(tally, board) > 0)
        REQUIRE_FALSE(tell_cause(board, simulation.trace(), measure.told_by).sentence.empty());
    }
  }
  for (const What what : {What::step_skipped, What::declined, What::giving_up, What::undone,
                          What::undone_again, What::update_lost, What::overdrawn, What::waiting_for_row,
                          What::conflict, What::offset_stored, What::selected}) {
    INFO(name_of(what));
    CHECK(seen[what] > 0);
  }
  return seen;
}

}  // namespace

TEST_CASE("a compensation after a rollback overwrites a total from its own read") {
  const auto read = read_scenario(R"({"version": 1, "name": "debits", "board": {
    "users": {"kind": "users", "jobs": 3, "entities": 1, "amount": -40, "opening": 100}, "queue": {"kind": "broker"},
    "worker": {"kind": "worker", "handler": ["effect", "ack"]}, "db": {"kind": "database"}},
    "links": [{"from": "users", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "db", "protocol": "sql"}]})",
                                  {});
  REQUIRE(read);
  TotalReplay replay(read->variants.front().board);
  const auto happens = [&](std::uint32_t job, std::initializer_list<What> events) {
    for (const What what : events)
      replay.read({.what = what, .job = JobId{job}, .message = MessageId{job}, .delivery = 1});
  };
  happens(0, {What::total_read, What::effect_done, What::rolled_back});
  happens(1, {What::applied});
  happens(0, {What::total_read});  // 60
  happens(2, {What::applied});
  happens(0, {What::undone_again, What::update_lost});
  CHECK(replay.value(JobId{0}, 0) == 100);
}

TEST_CASE("random boards with recovery balance their books and are explained", "[slow]") {
  check_random_boards(0, 600);
}

TEST_CASE("random boards with statuses balance their books and are explained", "[slow]") {
  const std::map<What, int> seen = check_random_boards(0, 600, random_scenario_with_statuses);
  CHECK(seen.contains(What::status_unmatched));
  CHECK(seen.contains(What::error_ignored));
}

TEST_CASE("many random boards with recovery balance their books and are explained", "[long]") {
  check_random_boards(600, 10'000);
}

}  // namespace ackboard::testing::random_recovery_test
