// docs/patterns.md: which pattern holds against which fault. Each cell is what `ackboard search` finds when
// it tries every single fault of that kind.
//
//   ACKBOARD_APPROVE=1 build/release/ackboard_scenarios_tests "[patterns]"     writes the tables down anew
#include <array>
#include <cstdlib>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::patterns_test {

using Json = nlohmann::ordered_json;

namespace {

struct Family {
  const char* name;   // of its table in the document
  const char* queue;  // members of the broker
  const char* protocol;
  const char* consumer = R"({"prefetch": 1, "requeue_after": "2 s"})";  // members of each worker
};
constexpr std::array kFamilies{
    Family{"connection", R"({"redelivery": "connection"})", "amqp"},
    Family{"lease", R"({"redelivery": "lease", "lease": "10 s"})", "sqs"},
    Family{"offset", R"({"redelivery": "offset", "partitions": 2, "begins_at": "earliest", "tries": null,
      "dead_letter_queue": null})",
           "kafka"},
    Family{"webhook", R"({"product": "stripe-webhooks", "tries": null, "dead_letter_queue": null})", "http1",
           "{}"},
};

struct Pattern {
  const char* title;
  const char* handler;
  const char* worker = "{}";      // more members of the worker
  bool others_have_inbox = true;  // where it tells others
};
constexpr const char* kPowertoolsSteps = R"([
  {"step": "claim", "ttl": "1 h", "until_timeout": true, "on_busy": "requeue", "release": "on_failure"},
  "effect", {"step": "complete", "ttl": "1 h"}, "ack"])";
// Where a handler calls, the effect is at somebody else's; else in the worker's own database.
constexpr std::array kPatterns{
    Pattern{"No deduplication", R"(["effect", "ack"])"},
    Pattern{"Acknowledge first", R"(["ack", "effect"])"},
    Pattern{"Check the key, apply, then record the key", R"(["check", "effect", "record", "ack"])"},
    Pattern{"Record the key first, in its own transaction", R"(["record", "effect", "ack"])"},
    Pattern{"Inbox", R"(["begin", "record", "effect", "commit", "ack"])"},
    Pattern{"Inbox keyed by message ID",
            R"(["begin", {"step": "record", "key": "message_id"}, "effect", "commit", "ack"])"},
    Pattern{"Inbox, no delay before a requeue", R"(["begin", "record", "effect", "commit", "ack"])",
            R"({"requeue_after": "0 s"})"},
    Pattern{"Idempotent write (set, not add)", R"([{"step": "effect", "does": "set"}, "ack"])"},
    Pattern{"Conditional write (set if newer)",
            R"([{"step": "effect", "does": "set", "only_if": "newer"}, "ack"])"},
    Pattern{"Claim for a day", R"([{"step": "claim", "ttl": "1 d"}, "effect", "ack"])"},
    Pattern{"Claim for a day, release on error",
            R"([{"step": "claim", "ttl": "1 d", "release": "on_failure"}, "effect", "ack"])"},
    Pattern{"Short claim, acknowledge if busy, complete",
            R"([{"step": "claim", "ttl": "5 s", "release": "on_failure"}, "effect", "complete", "ack"])"},
    Pattern{"Short claim, requeue if busy, complete",
            R"([{"step": "claim", "ttl": "5 s", "on_busy": "requeue", "release": "on_failure"},
                "effect", "complete", "ack"])"},
    Pattern{"Powertools", R"("powertools")", R"({"timeout": "5 s"})"},
    Pattern{"Provider call, no deduplication", R"(["call", "ack"])"},
    Pattern{"Provider call, inbox only", R"(["begin", "record", "call", "commit", "ack"])"},
    Pattern{"Provider call, payment ID as idempotency key",
            R"([{"step": "call", "key": "business_id"}, "ack"])"},
    Pattern{"Provider call, message ID as idempotency key",
            R"([{"step": "call", "key": "message_id"}, "ack"])"},
    Pattern{"Provider call, new idempotency key per request", R"([{"step": "call", "key": "fresh"}, "ack"])"},
    Pattern{"Provider call, payment ID as key, and inbox",
            R"(["begin", "record", {"step": "call", "key": "business_id"}, "commit", "ack"])"},
    Pattern{"Provider call, payment ID as key, and short claim",
            R"([{"step": "claim", "ttl": "5 s", "on_busy": "requeue", "release": "on_failure"},
                {"step": "call", "key": "business_id"}, "complete", "ack"])"},
    Pattern{"Inbox, publish after the commit",
            R"(["begin", "record", "effect", "commit", {"step": "publish", "to": "events"}, "ack"])"},
    Pattern{"Inbox, publish before the transaction",
            R"([{"step": "publish", "to": "events"}, "begin", "record", "effect", "commit", "ack"])"},
    Pattern{"Inbox and outbox",
            R"(["begin", "record", "effect", {"step": "publish", "to": "database"}, "commit", "ack"])"},
    Pattern{"Inbox and outbox, no deduplication downstream",
            R"(["begin", "record", "effect", {"step": "publish", "to": "database"}, "commit", "ack"])", "{}",
            false},
};

struct Column {
  const char* title;
  const char* kinds;
};
// Over AMQP a message gets lost only with its connection, so the two are one column; and who is taken for
// dead by a group is treated like one that died.
constexpr std::array kColumns{Column{"network loss", "lose,disconnect"}, Column{"crash", "crash,rebalance"},
                              Column{"error", "fail"}, Column{"pause", "slow,freeze"},
                              Column{"client retry", "repeat"}};

// A second queue of the same kind, fed by the worker or by a relay, and who takes from it.
void add_others(Json& scenario, const Json& queue, const Pattern& pattern, const Family& family) {
  const bool has_outbox = std::string_view(pattern.handler).find("database") != std::string_view::npos;
  Json& board = scenario["board"];
  board["events"] = queue;
  board["mailer"] = {{"kind", "worker"}};
  board["mailer"].update(Json::parse(family.consumer));
  board["mailer"]["handler"] =
      Json::parse(pattern.others_have_inbox
                      ? R"(["begin", "record", {"step": "effect", "name": "mail"}, "commit", "ack"])"
                      : R"([{"step": "effect", "name": "mail"}, "ack"])");
  if (has_outbox) {
    board["relay"] = {{"kind", "relay"}, {"every", "0 s"}};
    scenario["links"].push_back({{"from", "relay"}, {"to", "database"}, {"protocol", "sql"}});
  }
  scenario["links"].push_back(
      {{"from", has_outbox ? "relay" : "worker"}, {"to", "events"}, {"protocol", family.protocol}});
  scenario["links"].push_back({{"from", "events"}, {"to", "mailer"}, {"protocol", family.protocol}});
}

Json board_of(const Pattern& pattern, const Family& family) {
  const bool is_elsewhere = std::string_view(pattern.handler).find("call") != std::string_view::npos;
  Json queue = Json::parse(R"({"kind": "broker", "tries": 5, "dead_letter_queue": true})");
  queue.merge_patch(Json::parse(family.queue));
  Json worker = Json::parse(R"({"kind": "worker", "replicas": 2})");
  worker.update(Json::parse(family.consumer));
  worker.update(Json::parse(pattern.worker));
  worker["handler"] = Json::parse(pattern.handler);
  Json scenario = Json::parse(R"({
    "version": 1, "name": "pattern",
    "board": {"shop": {"kind": "users", "jobs": 3, "arrivals": "every 1 s"}},
    "goals": {"duplicates": "none", "lost_writes": "none"}
  })");
  scenario["board"]["queue"] = queue;
  scenario["board"]["worker"] = worker;
  scenario["board"]["database"] = {{"kind", "database"}};
  scenario["links"] = {{{"from", "shop"}, {"to", "queue"}, {"protocol", family.protocol}},
                       {{"from", "queue"}, {"to", "worker"}, {"protocol", family.protocol}},
                       {{"from", "worker"}, {"to", "database"}, {"protocol", "sql"}}};
  if (contains(pattern.handler, "claim") || contains(pattern.handler, "powertools")) {
    scenario["board"]["cache"] = {{"kind", "cache"}};
    scenario["links"].push_back({{"from", "worker"}, {"to", "cache"}, {"protocol", "resp"}});
  }
  // A conditional write needs versions. Here each job has an entity of its own.
  if (contains(pattern.handler, "only_if")) scenario["board"]["shop"]["entities"] = 3;
  if (is_elsewhere) {
    scenario["board"]["bank"] = {{"kind", "payment_provider"}};
    scenario["links"].push_back({{"from", "worker"}, {"to", "bank"}, {"protocol", "http1"}});
  }
  if (std::string_view(pattern.handler).find("publish") != std::string_view::npos)
    add_others(scenario, queue, pattern, family);
  return scenario;
}

// What the worst single faults of that kind do.
std::string cell_of(const Json& board, const char* kinds) {
  const Answer answer =
      ackboard_says({"search", "-", "--faults", "1", "--kinds", kinds, "--format", "json"}, board.dump());
  INFO(board.dump() << answer.out << answer.error);
  REQUIRE((answer.status == 0 || answer.status == 1));
  const Json found = Json::parse(answer.out)["variants"][0];
  REQUIRE(found["exhausted"] == true);
  REQUIRE(found["depths"][1]["schedules"] > 0);
  bool twice = false, lost = false, other = false;
  for (const Json& broken : found["breaks"]) {
    twice = twice || broken["measure"] == "duplicates";
    lost = lost || broken["measure"] == "lost_writes";
    other = other || broken["measure"] == "applied";
  }
  // Whatever else breaks must not be taken for safe.
  REQUIRE(answer.status == (twice || lost || other ? 1 : 0));
  if (!twice && !lost) return other ? "dead-lettered" : "safe";
  return std::string(twice ? "**twice**" : "") + (twice && lost ? ", " : "") + (lost ? "**lost**" : "");
}

// Makes the three jobs versions of one entity and the effect a write of its state, and tries every single
// fault.
std::string order_cell_of(Json board) {
  Json& handler = board["board"]["worker"]["handler"];
  if (handler == "powertools") handler = Json::parse(kPowertoolsSteps);
  bool writes_state = false;
  for (Json& step : handler) {
    if (step == "effect") step = {{"step", "effect"}, {"does", "set"}};
    writes_state = writes_state || (step.is_object() && step["step"] == "effect");
  }
  if (!writes_state) return "n/a";
  board["board"]["shop"]["entities"] = 1;
  const Answer answer = ackboard_says({"search", "-", "--faults", "1", "--format", "json"}, board.dump());
  INFO(board.dump() << answer.out << answer.error);
  REQUIRE((answer.status == 0 || answer.status == 1));
  const Json found = Json::parse(answer.out)["variants"][0];
  REQUIRE(found["exhausted"] == true);
  for (const Json& broken : found["breaks"]) {
    if (broken["measure"] == "stale") return "**stale**";
  }
  return "in order";
}

using Cells = std::map<std::size_t, std::vector<std::string>>;  // by the index of the pattern

Cells cells_of(const Family& family) {
  Cells cells;
  for (std::size_t row = 0; row < kPatterns.size(); ++row) {
    const Pattern& pattern = kPatterns[row];
    if (contains(pattern.worker, "requeue_after") && !contains(family.consumer, "requeue_after")) continue;
    const Json board = board_of(pattern, family);
    for (const Column& column : kColumns) cells[row].push_back(cell_of(board, column.kinds));
    cells[row].push_back(order_cell_of(board));
  }
  return cells;
}

std::string table_of(const Cells& cells) {
  std::string table = "| |", rule = "\n|---|";
  for (const Column& column : kColumns) table += " " + std::string(column.title) + " |", rule += "---|";
  table += " out of order |" + rule + "---|\n";
  for (const auto& [row, results] : cells) {
    table += "| " + std::to_string(row + 1) + ". " + kPatterns[row].title + " |";
    for (const std::string& result : results) table += " " + result + " |";
    table += "\n";
  }
  return table;
}

std::string differences_of(const Cells& cells, const Cells& shown) {
  std::map<std::string, std::string> rows;
  for (const auto& [row, results] : cells) {
    for (std::size_t at = 0; at < results.size(); ++at) {
      if (results[at] == shown.at(row)[at]) continue;
      std::string& list =
          rows[(at < kColumns.size() ? kColumns[at].title : "out of order") + (" is " + results[at])];
      list += (list.empty() ? "" : ", ") + std::to_string(row + 1);
    }
  }
  std::string text;
  for (const auto& [result, list] : rows)
    text += "- " + result + (contains(list, ",") ? " in rows " : " in row ") + list + "\n";
  return text;
}

}  // namespace

TEST_CASE("the table of patterns is what a search finds", "[patterns][large]") {
  const std::string file = source_path("docs/patterns.md");
  std::string document = file_text(file);
  const Family& lease = kFamilies[1];
  const Cells shown = cells_of(lease);
  for (const Family& family : kFamilies) {
    const std::string begin = "<!-- " + std::string(family.name) + " -->\n";
    const std::size_t from = document.find(begin) + begin.size(), to = document.find("<!-- end -->", from);
    REQUIRE(to != std::string::npos);
    const std::string table =
        "\n" + (&family == &lease ? table_of(shown) : differences_of(cells_of(family), shown)) + "\n";
    if (std::getenv("ACKBOARD_APPROVE") == nullptr) CHECK(document.substr(from, to - from) == table);
    document.replace(from, to - from, table);
  }
  if (std::getenv("ACKBOARD_APPROVE") != nullptr) std::ofstream(file) << document;
}

}  // namespace ackboard::testing::patterns_test
