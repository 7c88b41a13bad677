// Random boards with shared entities, locks, fetches, `newer` and a relay that may lack confirms.
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "explain/story/story.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/trace_measures.hpp"

namespace ackboard::testing::random_entities_test {
namespace {

using Document = nlohmann::json;

constexpr std::uint32_t kEntities = 2;
constexpr std::uint64_t kEvents = 4'000;
constexpr const char* kBoard = R"({"version": 1, "name": "random", "goals": {"duplicates": "none"}, "board": {
  "buyers": {"kind": "users", "jobs": 4, "entities": 2, "amount": -40, "opening": 70, "minimum": 0},
  "topups": {"kind": "users", "jobs": 3, "entities": "buyers", "amount": 25},
  "db": {"kind": "database"}, "redis": {"kind": "cache", "product": "redis"}, "api": {"kind": "service"}}})";
constexpr const char* kBrokers =
    R"([{"tries": 2, "dead_letter_queue": true}, {"redelivery": "lease", "lease": "200 ms", "tries": 3},
  {"redelivery": "offset"}, {"product": "stripe-webhooks"}, {"product": "sqs-fifo"}])";
constexpr const char* kWorkers =
    R"([{}, {"workers": 3}, {"workers": 2}, {"replicas": 2}, {"batch": 2}, {"auto_ack": true}, {"on_failure": "ack"},
  {"timeout": "250 ms"}, {"on_connection_loss": "stop"}, {"on_giving_up": [{"step": "effect", "undoes": "balance", "does": "set"}]}])";
constexpr const char* kFaults =
    R"([{"kind": "lose", "what": "answer"}, {"kind": "lose", "what": "request"}, {"kind": "lose", "what": "acknowledgment"},
  {"kind": "lose", "what": "publish"}, {"kind": "repeat", "after": "200 ms"}, {"kind": "fail", "part": "api"}, {"kind": "fail", "part": "debit", "step": "effect"},
  {"kind": "crash", "part": "credit", "after": "effect"}, {"kind": "crash", "part": "db", "after": "work"}, {"kind": "crash", "part": "redis", "after": "work"},
  {"kind": "slow", "part": "db", "by": "2 s"}, {"kind": "slow", "part": "api", "by": "2 s"}, {"kind": "slow", "part": "debit", "before": "call", "by": "4 s"}])";

class ScenarioRoller {
 public:
  explicit ScenarioRoller(std::uint64_t number) : dice_(number) {}

  std::string roll() {
    board_["db"]["isolation"] = dice_.one_of({"read_committed", "read_committed", "serializable"});
    const bool publishes = dice_.one_in(2);
    add_service("buyers", "spends", "debit", publishes);
    add_service("topups", "hooks", "credit", false);
    if (publishes) add_relay();
    for (int i = 0; i < 3; ++i) {
      scenario_["faults"].push_back(one_of(kFaults));
      scenario_["faults"].back().update({{"probability", "20%"}, {"to", "20 s"}});
    }
    return scenario_.dump();
  }

 private:
  Document one_of(const char* list) {
    const Document all = Document::parse(list);
    return all[dice_.below(all.size())];
  }

  void link(const char* from, const char* to, const char* protocol) {
    scenario_["links"].push_back({{"from", from}, {"to", to}, {"protocol", protocol}});
  }

  void add_service(const char* producer, const char* queue, const char* worker, bool publishes) {
    board_[producer]["arrivals"] = dice_.one_of({"at once", "every 30 ms", "poisson 10/s"});
    board_[queue] = one_of(kBrokers);
    board_[queue]["kind"] = "broker";
    board_[worker] = {{"kind", "worker"}, {"requeue_after", "400 ms"}, {"handler", handler(publishes)}};
    for (int i = 0; i < 2; ++i) board_[worker].update(one_of(kWorkers));
    link(producer, queue, "amqp");
    link(queue, worker, "http1");
    link(worker, "db", "sql");
    link(worker, "redis", "resp");
    link(worker, "api", "http1");
  }

  void add_relay() {
    board_["relay"] = {{"kind", "relay"}, {"confirms", dice_.one_in(2)}};
    board_["mails"] = {{"kind", "broker"}};
    board_["mailer"] = {{"kind", "worker"}};
    link("relay", "db", "sql");
    link("relay", "mails", "amqp");
    link("mails", "mailer", "amqp");
  }

  Document handler(bool publishes) {
    Document steps = Document::array();
    const bool is_transaction = !dice_.one_in(3);
    if (dice_.one_in(2))
      steps.push_back({{"step", "claim"},
                       {"key", "entity"},
                       {"ttl", "1 s"},
                       {"release", "always"},
                       {"to", dice_.one_of({"db", "redis"})},
                       {"on_busy", dice_.one_of({"wait", "wait", "requeue", "ack"})}});
    if (dice_.one_in(2)) steps.push_back({{"step", "fetch"}, {"timeout", "1 s"}});
    if (is_transaction) steps.push_back("begin");
    if (dice_.one_in(2))
      steps.push_back({{"step", "record"}, {"key", dice_.one_in(8) ? "entity" : "business_id"}});
    steps.push_back({{"step", "read"}, {"name", "balance"}, {"lock", is_transaction && dice_.one_in(2)}});
    add_writes(steps, publishes);
    if (is_transaction) steps.push_back("commit");
    steps.insert(dice_.one_in(8) ? steps.begin() : steps.end(), "ack");
    return steps;
  }

  void add_writes(Document& steps, bool publishes) {
    const bool compares = !dice_.one_in(3);
    const auto add = [&](Document step, std::uint64_t chances) {
      if (compares && dice_.one_in(chances)) step[dice_.one_in(6) ? "unless" : "if"] = "newer";
      steps.push_back(std::move(step));
    };
    steps.push_back({{"step", "effect"}, {"name", "status"}, {"does", "set"}});
    if (compares) steps.back()["only_if"] = "newer";
    add({{"step", "effect"}, {"name", "balance"}, {"does", dice_.one_of({"add", "add_to_read"})}}, 6);
    if (dice_.one_in(3)) steps.back()["if"] = "enough";
    add({{"step", "call"},
         {"name", "listing"},
         {"does", dice_.one_of({"add", "set", "set"})},
         {"timeout", "1 s"}},
        2);
    if (publishes) add({{"step", "publish"}}, 2);
  }

  Dice dice_;
  Document scenario_ = Document::parse(kBoard);
  Document& board_ = scenario_["board"];
};

// Uses only the trace, and not the engine's layout of entities.
void check_mutual_exclusion(const Board& board, std::span<const Entry> trace) {
  std::map<PartId, std::map<std::size_t, std::pair<MessageId, std::uint32_t>>> holders;
  for (const Entry& entry : trace) {
    auto& locks = holders[entry.part];
    if (entry.what == What::keys_erased) locks.clear();
    const std::string_view name = name_of(entry.what);
    if (!name.starts_with("claim")) continue;
    const std::size_t entity = (index(entry.job) - index(board.users_of(entry.job).first_job)) % kEntities;
    const std::pair attempt(entry.message, entry.delivery);
    REQUIRE(locks.contains(entity) == (name != "claimed"));
    if (name == "claimed") locks[entity] = attempt;
    if (name == "claim_released") REQUIRE(locks[entity] == attempt);
    if (name == "claim_released" || name == "claim_expired") locks.erase(entity);
  }
}

// The explanations replay versions and totals from the trace, so they check the engine's counts.
void check_explanations(const Board& board, std::span<const Entry> trace, const Tally& tally) {
  std::map<StoryKind, std::uint64_t> stories;
  for (const Story& story : tell_stories(board, trace)) ++stories[story.kind];
  REQUIRE(stories[StoryKind::duplicate] == tally.duplicates);
  REQUIRE_FALSE(tell_job(board, trace, JobId{0}).empty());
  REQUIRE(tell_cause(board, trace, ToldBy::stale).sentence.empty() == (tally.stale == 0));
  REQUIRE(tell_cause(board, trace, ToldBy::below_minimum).sentence.empty() == (tally.below_minimum == 0));
  if (tally.ending != Ending::drained) return;
  REQUIRE(tally.deliveries_running == 0);
  REQUIRE(stories[StoryKind::lost_write] == tally.lost_writes);
  if (tally.wrong_totals > 0) REQUIRE_FALSE(tell_cause(board, trace, ToldBy::wrong_total).sentence.empty());
}

void check_random_boards(std::uint64_t first, std::uint64_t end) {
  std::set<What> seen;
  for (std::uint64_t number = first; number < end; ++number) {
    const std::string text = ScenarioRoller(number).roll();
    const auto read = read_scenario(text, {});
    if (!read) continue;
    INFO("seed " << number << ": " << text);
    const Board& board = read->variants.front().board;
    Simulation simulation(board), dropping(board);
    const Tally& tally = simulation.run({.seed = number, .keep = Keep::trace, .event_limit = kEvents});
    const std::string wrong = tally.fault + wrong_measures(simulation.trace(), board, tally);
    INFO(wrong);
    REQUIRE(wrong.empty());
    dropping.reset({.seed = number, .keep = Keep::fingerprint, .event_limit = kEvents});
    while (dropping.step()) dropping.drop_finished_rows();
    REQUIRE(dropping.fingerprint() == simulation.fingerprint());
    check_mutual_exclusion(board, simulation.trace());
    check_explanations(board, simulation.trace(), tally);
    for (const Entry& entry : simulation.trace()) seen.insert(entry.what);
  }
  for (const What what : {What::arrived, What::fetched, What::waived, What::applied_late, What::overwrote,
                          What::update_lost, What::waiting_for_row}) {
    INFO(name_of(what));
    CHECK(seen.contains(what));
  }
}

}  // namespace

TEST_CASE("random boards with shared entities balance their books and are explained", "[slow]") {
  check_random_boards(0, 400);
}

TEST_CASE("many random boards with shared entities balance their books and are explained", "[long]") {
  check_random_boards(400, 6'000);
}

}  // namespace ackboard::testing::random_entities_test
