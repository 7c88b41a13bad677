// A search that reuses episodes against one that simulates every schedule.
#include <string>
#include <vector>

#include "sim/search/job_cycle.hpp"
#include "sim/search/run_judge.hpp"
#include "tests/sim/search/search_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::episodes_test {
namespace {

// Writes a scenario whose jobs arrive at a fixed interval. Most of them qualify for a JobCycle.
class SteadyScenario {
 public:
  explicit SteadyScenario(std::uint64_t number) : dice_(number) {}

  std::string text() {
    text_ = R"({"version": 1, "name": "steady", "board": {)";
    const bool has_two_queues = dice_.one_in(6);
    add_users();
    add_broker();
    add_worker();
    if (has_two_queues)
      text_ +=
          R"("mailer": {"kind": "worker", "handler": [{"step": "effect", "name": "mail", "does": "set"}, "ack"]}, )";
    add_servers();
    text_ += R"(}, "links": [)";
    add_link("shop", "queue", {R"("amqp")", R"("http1")"});
    if (has_two_queues)
      text_ += R"({"from": "queue", "to": "mailer", "protocol": "amqp", "queue": "mails"}, )";
    add_link("queue", "worker", {R"("amqp")", R"("amqp")", R"("sqs")", R"("http2")"},
             has_two_queues ? R"(, "queue": "orders")" : "");
    add_link("worker", "db", {R"("sql")"});
    add_link("worker", "bank", {R"("http1")"});
    text_.resize(text_.size() - 2);
    text_ += "], ";
    add_goals();
    return text_ + "}";
  }

 private:
  using Choices = std::vector<std::string>;

  void always(const std::string& name, const Choices& values) {
    text_ += ", \"" + name + "\": " + values[dice_.below(values.size())];
  }

  // The values are written without their quotes.
  void word(std::uint64_t one_in, const std::string& name, Choices values) {
    for (std::string& value : values) value.insert(0, 1, '"').push_back('"');
    sometimes(one_in, name, values);
  }

  void sometimes(std::uint64_t one_in, const std::string& name, const Choices& values) {
    if (dice_.one_in(one_in)) always(name, values);
  }

  void add_users() {
    jobs_ = dice_.between(4, 9);
    text_ += R"("shop": {"kind": "users", "jobs": )" + std::to_string(jobs_);
    word(1, "arrivals",
         {"every 200 ms", "every 250 ms", "every 500 ms", "every 1 s", "every 1100 ms", "every 7 s"});
    sometimes(8, "confirms", {"false"});
    sometimes(8, "persistent", {"false"});
    sometimes(5, "publishes", {"1", "2"});
    word(4, "confirm_timeout", {"100 ms", "1 s"});
    text_ += "}, ";
  }

  void add_broker() {
    text_ += R"("queue": {"kind": "broker")";
    const bool has_leases = dice_.one_in(3);
    if (has_leases) {
      word(1, "redelivery", {"lease"});
      word(2, "product",
           {"sqs-standard", "sqs-fifo", "service-bus", "pubsub", "jetstream", "beanstalkd", "redis-streams"});
      word(2, "lease", {"400 ms", "1 s", "3 s"});
      word(4, "late_ack", {"refused", "accepted", "accepted_if_latest"});
      word(6, "returns_after", {"300 ms", "2 s"});
      sometimes(5, "pushes", {"true"});
    } else {
      word(3, "product", {"rabbitmq-3.13-classic", "rabbitmq-3.13-quorum", "rabbitmq-4.0-quorum"});
    }
    renews_ = has_leases && dice_.one_in(4);
    always("tries", {"1", "2", "3", "5", "20"});
    sometimes(2, "dead_letter_queue", {"true"});
    word(4, "requeue_to", {"end", "front"});
    sometimes(8, "length_limit", {"1", "2", "4"});
    word(8, "overflow", {"refuses"});
    sometimes(10, "unsettled_limit", {"1", "2"});
    word(10, "time_to_live", {"700 ms", "3 s"});
    word(8, "drops_repeats_for", {"600 ms", "5 min"});
    word(8, "saves_acks_after", {"5 ms", "100 ms"});
    text_ += "}, ";
  }

  void add_worker() {
    text_ += R"("worker": {"kind": "worker")";
    always(
        "handler",
        {R"("id_check")", R"("id_check")", R"("provider_key")", R"("check_then_act")", R"("record_first")",
         R"("ack_first")", R"(["effect", "ack"])", R"(["call", "ack"])",
         R"(["begin", "check", "effect", "record", "commit", "ack"])",
         R"(["begin", {"step": "record", "key": "message_id"}, "effect", "commit", "ack"])",
         R"([{"step": "call", "key": "business_id", "timeout": "300 ms"}, "ack"])",
         R"(["begin", "record", {"step": "call", "key": "business_id"}, {"step": "effect", "name": "ledger"}, "commit", "ack"])"});
    sometimes(2, "replicas", {"2", "2", "3"});
    sometimes(3, "workers", {"2", "3"});
    if (dice_.one_in(4)) {
      always(dice_.one_in(2) ? "batch" : "ack_every", {"2", "3"});
      sometimes(2, "lists_failures", {"true"});
    } else {
      sometimes(2, "prefetch", {"1", "1", "2"});
    }
    word(2, "on_failure", {"requeue", "refuse", "ack", "leave", "crash"});
    word(2, "on_connection_loss", {"finish"});
    word(2, "requeue_after", {"100 ms", "2 s"});
    word(4, "handling_time", {"1 ms", "140 ms", "185 ms"});
    sometimes(12, "auto_ack", {"true"});
    if (renews_) word(1, "renew_every", {"100 ms", "300 ms"});
    text_ += "}, ";
  }

  void add_servers() {
    text_ += R"("db": {"kind": "database")";
    sometimes(4, "unique_record", {"false"});
    word(4, "isolation", {"serializable"});
    word(5, "record_kept_for", {"500 ms", "2 s", "1 min"});
    text_ += R"(}, "bank": {"kind": "payment_provider")";
    sometimes(4, "remembers_errors", {"true"});
    word(5, "keys_kept_for", {"500 ms", "2 s"});
    word(3, "handling_time", {"20 ms"});
    text_ += "}";
  }

  void add_link(const std::string& from, const std::string& to, const Choices& protocols,
                const std::string& more = "") {
    text_ += R"({"from": ")" + from + R"(", "to": ")" + to + '"' + more;
    always("protocol", protocols);
    word(5, "rtt", {"0 s", "4 ms"});
    text_ += "}, ";
  }

  // A threshold tells whether the damage of two episodes is added up correctly.
  void add_goals() {
    text_ += R"("goals": {"settled": true)";
    word(1, "duplicates", {"none", "<= 1", "<= 1", "<= 2"});
    word(1, "lost_writes", {"none", "<= 1", "<= 2"});
    word(2, "dead_lettered", {"none", "<= 1", "<= 3"});
    word(3, "half_done", {"none", "<= 1"});
    word(3, "told_wrong", {"none", "<= 1"});
    word(4, "error_rate", {"none"});
    word(2, "applied", {">= " + std::to_string(jobs_ - 1), ">= " + std::to_string(jobs_ - 2)});
    text_ += "}";
    if (!dice_.one_in(2)) return;
    text_ += R"(, "search": {"assume": {"retry_within": "1 min")";
    word(2, "outage", {"0 s", "100 ms", "3 s"});
    word(2, "pause", {"500 ms", "2 s"});
    text_ += "}}";
  }

  Dice dice_;
  std::string text_;
  std::int64_t jobs_ = 0;
  bool renews_ = false;
};

std::uint64_t simulated(const SearchResult& result) { return result.depths.back().states; }

struct Coverage {
  std::uint64_t boards = 0, qualified = 0, reduced = 0, with_pairs = 0;
};

void check_same(const SearchResult& one, const SearchResult& other) {
  const std::string difference = first_difference(text_of_search(one), text_of_search(other));
  INFO(difference);
  CHECK(difference.empty());
}

// Pairs are compared if there are at most that many single faults.
void compare_on_board(std::uint64_t number, std::uint64_t most_singles, Coverage& coverage) {
  const std::string text = SteadyScenario(number).text();
  INFO("board " << number << ": " << text);
  ++coverage.boards;
  // The reader rejects some combinations of parameters.
  const auto read = read_scenario(text, {});
  if (!read) return;
  const Variant& variant = read->variants.front();
  SearchOptions options = options_for(variant, usual_search(2));
  if (JobCycle::of(variant.board, variant.goals,
                   RunJudge(variant.board, variant.goals, options).run_options()) == nullptr)
    return;
  ++coverage.qualified;
  if (count_single_faults(variant.board, options).value() > most_singles) options.most_faults = 1;
  coverage.with_pairs += options.most_faults - 1;
  const SearchResult reused = search(variant.board, variant.goals, options);
  CHECK(reused.fault.empty());
  options.threads = 3;
  check_same(search(variant.board, variant.goals, options), reused);
  options.threads = 1;
  options.reuses_episodes = false;
  const SearchResult naive = search(variant.board, variant.goals, options);
  check_same(reused, naive);
  for (std::size_t faults = 0; faults < naive.depths.size(); ++faults)
    CHECK(reused.depths.at(faults).total == naive.depths[faults].total);
  coverage.reduced += simulated(reused) < simulated(naive) ? 1U : 0U;
}

void compare_on_boards(std::uint64_t first, std::uint64_t last, std::uint64_t most_singles) {
  Coverage coverage;
  for (std::uint64_t number = first; number <= last; ++number)
    compare_on_board(number, most_singles, coverage);
  CHECK(coverage.qualified * 2 > coverage.boards);
  CHECK(coverage.reduced * 2 > coverage.qualified);
  CHECK(coverage.with_pairs * 5 > coverage.qualified);
}

}  // namespace

TEST_CASE("reusing episodes changes no result of a search", "[large]") { compare_on_boards(1, 40, 150); }

TEST_CASE("reusing episodes changes no result of a search on many more boards", "[long]") {
  compare_on_boards(41, 40 + 400 / kOneIn, 300);
}

}  // namespace ackboard::testing::episodes_test
