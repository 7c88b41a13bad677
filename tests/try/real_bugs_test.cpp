// The consumers of tests/try/guests/real_bugs.py: each broken one fails for its cause, and its twin passes.
#include "tests/support/cli_session.hpp"
#include "tests/support/this_build.hpp"
#include "tests/try/local_server.hpp"
#include "tests/try/programs.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/services/postgres/database_session.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::real_bugs_test {

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

struct Case {
  std::string design, fault, cause;
  std::map<std::string, std::string> settings{};  // "effects", "state" and "setup" are SQL
};

const std::vector<Case>& cases() {
  const std::string credits = "select id from credits",
                    total = "select cents from accounts where id = 'shop'";
  static const std::vector<Case> all{
      {"balance", "race before the commit", "Two payments overwrite", {{"state", total}}},
      {"wallet",
       "related race before the commit",
       "Two payments overwrite",
       {{"state", "select id, cents from accounts"},
        {"setup", "insert into accounts values ('cus_{id}', 5)"}}},
      {"renewal",
       "related after the answer",
       "second payment is taken for a duplicate",
       {{"effects", credits}, {"event", "invoice.paid"}}},
      {"customer_lock", "related race before the charge", "depends on another payment"},
      {"wallet_key", "related after the answer", "taken for a duplicate"},
      {"draining", "sigterm before the charge", "The shutdown acknowledges"},
      {"date_key", "next day after the charge", "contains the date"},
      {"expiring", "next day before the answer", "record expires", {{"effects", credits}}},
      {"binary",
       "fail at the 2nd query",
       "does not lead to a redelivery",
       {{"effects", "select id from seen"}, {"payload", R"({"number": {number}, "uuid": "{uuid}"})"}}},
      {"one_string", "fail at the 2nd query", "The redelivery is skipped", {{"effects", credits}}},
      {"pooled_begin", "kill after the commit", "BEGIN, the writes and COMMIT", {{"effects", credits}}},
      {"worker_shutdown", "sigterm at the query", "The shutdown acknowledges", {{"effects", credits}}},
      {"worker_batch",
       "batch after the acknowledgment",
       "In a batch with a duplicate",
       {{"effects", credits}}},
      {"worker_balance", "cross race before the commit", "Two payments overwrite", {{"state", total}}},
      {"worker_order",
       "late event after the acknowledgment",
       "An older event",
       {{"state", "select * from orders"},
        {"payload", R"({"id": "{id}", "status": "paid"})"},
        {"older", R"({"id": "{id}", "status": "open"})"}}}};
  return all;
}

TrialOptions endpoint(const std::string& design, const std::string& version, const std::string& fault = "") {
  TrialOptions options;
  options.command = {python_with_pika(), guest_program("real_bugs.py"), design, version};
  options.settings["webhook"] = "/webhook";
  options.settings["contract"] = R"({"accept": {"one event type": ["assumed"]}})";
  options.jobs = 1;
  options.fault = fault.empty() ? "" : fault + " of job 1";
  return options;
}

std::string verdict_of(const TrialOptions& options) {
  const TrialAnswer answer = run_trial(options);
  const TrialRow* const row = decisive_run(answer);
  std::string results;
  for (const TranscriptLine& line : answer.transcript) results += line.result;
  return answer.trouble + results + answer.output + verdict_line(answer) +
         (row == nullptr ? "" : " " + row->name + ": " + row->found);
}

struct Servers {
  Servers() {
    works(
        psql("create table seen(id text primary key, at timestamptz default now()); create table credits(id "
             "text); create table orders(id text primary key, status text); create table accounts(id text "
             "primary key, cents bigint); insert into accounts values ('shop', 0)"));
  }

  [[nodiscard]] std::string psql(const std::string& sql) const {
    return "psql -At " + postgres.url() + " -c \"" + sql + "\"";
  }

  TrialOptions options_of(const Case& each, const std::string& version, const std::string& fault = "") {
    TrialOptions options = endpoint(each.design, version, fault);
    for (const auto& [name, value] : each.settings) {
      options.settings["database"] = postgres.url();
      if (name == "state") options.add_pair(name, "value=" + psql(value));
      if (name != "state")
        options.settings[name] = name == "effects" || name == "setup" ? psql(value) : value;
    }
    if (!each.design.starts_with("worker_")) return options;
    if (!broker) broker.emplace();
    options.settings.erase("webhook");
    options.settings["queue"] = "payments";
    options.settings["broker"] = broker->url();
    return options;
  }

  TestDatabase postgres;
  std::optional<TestBroker> broker;
};

#define NEEDS_ALL_SERVERS()                                     \
  NEEDS_RABBITMQ();                                             \
  NEEDS(python_with_pika() + " -c 'import psycopg, psycopg2'"); \
  NEEDS_POSTGRES(postgres)

TEST_CASE_METHOD(Servers, "one fault exposes each real bug, with its cause", "[real][bugs]") {
  NEEDS_ALL_SERVERS();
  for (const Case& each : cases()) {
    const TrialAnswer answer = run_trial(options_of(each, "broken", each.fault));
    const std::vector<Cause> causes = causes_of(answer);
    const std::string cause = causes.empty() ? verdict_line(answer) : causes.front().text;
    INFO(each.design << ": " << answer.trouble << answer.output << cause);
    CHECK(has(cause, each.cause));
  }
}

TEST_CASE("the default plan finds a real bug and passes its correction", "[real][bugs]") {
  NEEDS(python_with_pika() + " --version");
  TrialOptions broken = endpoint("wallet_key", "broken"), correct = endpoint("wallet_key", "correct");
  broken.fails_fast = correct.fails_fast = true;
  const std::vector<Cause> causes = causes_of(run_trial(broken));
  REQUIRE_FALSE(causes.empty());
  CHECK(has(causes.front().text, "taken for a duplicate"));
  const std::string verdict = verdict_of(correct);
  INFO(verdict);
  CHECK(verdict.starts_with("PASS"));
}

TEST_CASE_METHOD(Servers, "a whole trial fails each real bug and passes its correction",
                 "[long][real][bugs]") {
  NEEDS_ALL_SERVERS();
  for (const Case& each : cases()) {
    TrialOptions options = options_of(each, "broken");
    options.fails_fast = true;
    const std::string broken = verdict_of(options), correct = verdict_of(options_of(each, "correct"));
    INFO(each.design << ": " << broken << "\n" << correct);
    CHECK(broken.starts_with("FAIL"));
    CHECK(correct.starts_with("PASS"));
  }
  TrialOptions by_chance = options_of(cases().front(), "broken");
  by_chance.settings["skip"] = "kill, cut, twin, replica, race, cross race, related";
  CHECK(verdict_of(by_chance).starts_with("FAIL: many payments at once"));
}

TEST_CASE_METHOD(Servers, "payments that wait for a lock, or share a customer's row, are no failure",
                 "[real][bugs]") {
  NEEDS_ALL_SERVERS();
  CHECK(verdict_of(options_of(cases().at(1), "correct", cases().at(1).fault)).starts_with("PASS"));
  const Case row{
      "one_row_for_each_customer", "related after the answer", "", {{"effects", "select id from seen"}}};
  CHECK(verdict_of(options_of(row, "correct", row.fault)).starts_with("PASS"));
  CHECK(verdict_of(options_of(row, "broken", row.fault)).starts_with("INCONCLUSIVE: your consumer ignored"));
}

TEST_CASE("a subscription in RESP3 shifts no reply, and Redis gets its own fix and margin", "[real][bugs]") {
  NEEDS("redis-server --version && " + python_with_pika() + " --version");
  const OwnRedis redis;
  TrialOptions options = endpoint("subscribed_redis", "broken", "kill after the request");
  options.add_pair("proxy", "redis=127.0.0.1:" + redis.port);
  options.settings["effects"] = "redis-cli -p " + redis.port + " lrange credits 0 -1";
  const TrialAnswer answer = run_trial(options);
  CHECK(answer.rows.at(0).request == "EVAL to redis");
  CHECK(answer.rows.at(0).found == "payment 1 never counted");
  CHECK(has(advice_for(answer).at(0), "Lua script"));
  CHECK(answer.notes.at(0).starts_with("The Redis key seen:pi_{id} expires after 1 hour."));
}

TEST_CASE("the mock follows each provider's rules for keys", "[real][bugs]") {
  NEEDS(python_with_pika() + " --version");
  TrialOptions options = endpoint("reference", "correct", "kill after the charge");
  CHECK(verdict_of(options).starts_with("FAIL"));
  options.settings["key"] = "metadata.order";
  CHECK(verdict_of(options).starts_with("PASS"));
  options = endpoint("checkout", "correct", "kill after the charge");
  options.settings["provider"] = "checkout_com";
  CHECK(verdict_of(options).starts_with("PASS"));
  CHECK(verdict_of(endpoint("paypal", "correct", "kill before the charge")).starts_with("PASS"));
  CHECK(has(verdict_of(endpoint("paypal", "broken", "kill before the charge")), "at most 108 characters"));

  ProviderBook book;
  const ProviderRequest cancel{"DELETE", "/v1/subscriptions/sub_9999", "", "key", "", Product::stripe};
  CHECK(book.answer(cancel).status == 200);
  CHECK(book.answer(cancel).status == 404);
}

TEST_CASE("a trial reuses processes, reports a failure at once, and can stop there", "[real][bugs]") {
  NEEDS(python_with_pika() + " --version");
  TrialOptions options = endpoint("reference", "correct");
  Names announced;
  options.on_failure = [&](const std::string& failure) { announced.push_back(failure); };
  History history;
  CHECK(names_of(run_trial(options, &history), Outcome::twice).size() == 10);
  CHECK(std::ranges::count(history.runs, true, &Run::is_reused) == 20);
  CHECK(announced == Names{"cut before the answer of job 1: payment 1 charged twice"});
  options.fails_fast = true;
  CHECK(why_incomplete(run_trial(options)) == "the trial stopped after 1 of 12 faults");
}

TEST_CASE("no value of --env reaches a report, and each report lists what was not tested", "[real][bugs]") {
  NEEDS(python_with_pika() + " --version");
  for (const std::string format : {"json", "junit", "github", "markdown"}) {
    std::string command =
        "\"$ACKBOARD\" try --webhook /w --env API_TOKEN=hunter2 --fault 'kill after the charge of job 1' "
        "--report ";
    command.append(format)
        .append("=- -- ")
        .append(python_with_pika())
        .append(" ")
        .append(guest_program("real_bugs.py"));
    const std::string report = testing::shell_says(command + " reference broken hunter2 2>/dev/null").out;
    INFO(report);
    CHECK_FALSE(has(report, "hunter2"));
    CHECK(has(report, format == "markdown" ? "#36;API_TOKEN" : "$API_TOKEN"));
    CHECK(has(report, "Not tested"));
  }
}

TEST_CASE("only events about a payment or a subscription can share a customer", "[bugs]") {
  const auto relates = [](const std::string& type) {
    TrialOptions options;
    options.settings["event"] = type;
    return can_relate(events_of(options).usual, true);
  };
  CHECK((relates("invoice.paid") && relates("checkout.session.completed") &&
         relates("customer.subscription.created")));
  CHECK_FALSE(
      can_relate(R"({"type": "customer.updated", "id": "{id}", "at": "{id}", "customer": "{id}"})", true));
  CHECK(can_relate(R"({"order": "{id}", "user": {"id": {number}}})", false));
  CHECK_FALSE(can_relate(R"({"event_id": "{id}", "user_id": "{id}"})", true));
  CHECK(can_relate(R"({"subscription": {"id": "{id}", "order_id": "{id}"}})", false));
  CHECK_FALSE(can_relate(R"({"customer_order": "{id}", "id": "{id}"})", false));
}

TEST_CASE("the next day changes no string and no table definition", "[bugs]") {
  CHECK(on_next_day("select 'now()', NOW()") ==
        "select 'now()', (select NOW() + interval '24 h' as \"now\")");
  CHECK(on_next_day("create table t(at date default now())") == "create table t(at date default now())");
}

TEST_CASE("a broker's URL keeps its query", "[bugs]") {
  const BrokerAddress broker = read_broker_address("amqp://host:5673?heartbeat=10").value();
  CHECK(broker.port == 5673);
  CHECK(url_through(broker, 1) == "amqp://guest:guest@127.0.0.1:1/%2F?heartbeat=10");
}

}  // namespace ackboard::trial::real_bugs_test
