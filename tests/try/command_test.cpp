// The command itself, as a person runs it.
#include <sys/wait.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <regex>

#include "tests/support/temporary_folder.hpp"
#include "tests/support/this_build.hpp"
#include "tests/try/programs.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"

using ackboard::TemporaryFolder;

namespace {

struct Said {
  int status = -1;
  std::string out;
};

Said ackboard_try(const std::string& words, const std::string& variables = "ACKBOARD_NO_PROGRESS=1") {
  Said said;
  const std::string command = "cd " ACKBOARD_SOURCE_DIR " && COLUMNS=100 " + variables + " " +
                              ackboard::kCommandPath + " try " + words + " 2>&1";
  std::FILE* const pipe = popen(command.c_str(), "r");
  for (int letter = std::fgetc(pipe); letter != EOF; letter = std::fgetc(pipe))
    said.out += static_cast<char>(letter);
  said.status = WEXITSTATUS(pclose(pipe));
  return said;
}

std::string without_times(const std::string& text) {
  return std::regex_replace(text, std::regex(" +[0-9]+\\.[0-9]{3} s  "), "");
}

std::string content(const std::string& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

// A port that is reserved for this process and on which nothing listens.
std::string closed_port() { return std::to_string(ackboard::trial::free_port()); }

}  // namespace

TEST_CASE("a budget that ends while a lease is waited for is no verdict", "[real]") {
  NEEDS("node --version");
  const TemporaryFolder leases;
  const Said said = ackboard_try(
      "--webhook /webhook --jobs 1 --fault 'kill before the charge of job 1' --budget 2s -- env LEASES=" +
      leases.file("") + " node tests/try/guests/endpoint.js lease 500 60000");
  CHECK(said.status == 5);
  CHECK(said.out ==
        "INCONCLUSIVE: the time budget ran out before the first fault was tested. Increase --budget.\n");
}

TEST_CASE("a budget ends a run that would go on for long, and no report looks green", "[real]") {
  const TemporaryFolder folder;
  std::string reports;
  for (const std::string format : {"json", "junit", "github", "markdown", "csv"})
    reports += " --report " + format + "=" + folder.file(format);
  const Said said = ackboard_try("--webhook /webhook --budget 1s" + reports + " -- sleep 100");
  CHECK(said.status == 5);  // not 2, as after the 15 s that it has to listen
  CHECK(contains(content(folder.file("json")), "\"answer\": \"INCONCLUSIVE: the time budget ran out"));
  CHECK(contains(content(folder.file("junit")), "tests=\"1\" failures=\"0\" errors=\"1\""));
  CHECK(content(folder.file("github")).starts_with("::error "));
  CHECK(contains(content(folder.file("markdown")), "INCONCLUSIVE: the time budget ran out"));
  CHECK(contains(content(folder.file("csv")), ",inconclusive,every fault is tested,the time budget ran out"));
}

TEST_CASE("a trial that takes long says how far it is", "[real]") {
  NEEDS("node --version");
  const TemporaryFolder leases;
  const Said said = ackboard_try(
      "--webhook /webhook --jobs 1 --real-time --budget 25s -- node tests/try/guests/endpoint.js lease 500 "
      "60000",
      "ACKBOARD_NO_PROGRESS= LEASES=" + leases.file(""));
  INFO(said.out);
  CHECK(std::regex_search(said.out, std::regex(R"(\[[#.]{20}\] fault [123] of about [0-9]+, [0-9]+ s\n)")));
}

TEST_CASE("one fault is told moment by moment, and as a diagram", "[real][quick]") {
  NEEDS("python3 --version");
  const std::string words = "--webhook /webhook --jobs 1 --fault 'kill after the charge of job 1' ";
  const std::string guest = "-- python3 examples/webhook_naive.py";
  const Said story = ackboard_try(words + guest);
  INFO(story.out);
  CHECK(story.status == 1);
  CHECK(without_times(story.out).find(
            "Your consumer asks the provider to charge payment 1, without an idempotency key.\n"
            "           [examples/webhook_naive.py:14]\n"
            "The provider sends its response for payment 1.\n"
            "Ackboard kills your consumer and restarts it.\n"
            "The sender delivers payment 1 (the 2nd time).\n") != std::string::npos);
  CHECK(story.out.find("Payment 1 is charged again.") != std::string::npos);
  const Said diagram = ackboard_try(words + "--mermaid " + guest);
  CHECK(diagram.out ==
        "sequenceDiagram\n"
        "  participant p0 as webhook sender\n"
        "  participant p1 as your consumer\n"
        "  participant p3 as payment provider\n"
        "  p0->>p1: event for payment 1\n"
        "  p1->>p3: charge payment 1, without an idempotency key\n"
        "  p3-xp1: response for payment 1\n"
        "  Note over p1: Ackboard kills your consumer and restarts it.\n"
        "  p0->>p1: event for payment 1\n"
        "  p1->>p3: charge payment 1, without an idempotency key\n"
        "  Note over p3: Payment 1 is charged again.\n"
        "  p3->>p1: response for payment 1\n"
        "  p1->>p0: response for payment 1\n"
        "  p0->>p1: event for payment 2\n"
        "  p1->>p3: charge payment 2, without an idempotency key\n"
        "  p3->>p1: response for payment 2\n"
        "  p1->>p0: response for payment 2\n");
}

TEST_CASE("a trial stands beside its board, mends it, and is reported", "[real]") {
  NEEDS("python3 --version");
  const TemporaryFolder folder;
  const std::string scenario = folder.file("shop.json"), mended = folder.file("mended.json"),
                    report = folder.file("report");
  std::ofstream(scenario) << R"({
  "version": 1, "name": "shop",
  "board": {
    "shop": {"kind": "users", "jobs": 5}, "events": {"kind": "broker"},
    // Somebody believes that it sends a key.
    "worker": {"kind": "worker", "handler": [{"step": "call", "key": "business_id"}, "ack"]},
    "bank": {"kind": "payment_provider"}
  },
  "links": [{"from": "shop", "to": "events", "protocol": "http1"}, {"from": "events", "to": "worker", "protocol": "http1"},
            {"from": "worker", "to": "bank", "protocol": "http1"}],
  "goals": {"duplicates": "none"},
  "try": {"part": "worker", "webhook": "/webhook"}
})";
  const Said said = ackboard_try("--verbose --jobs 1 --write-board " + mended + " --report json=" + report +
                                 ".json --report junit=" + report + ".xml --report markdown=" + report +
                                 ".md --report csv=" + report + ".csv --report github=" + report + ".txt " +
                                 scenario + " -- python3 examples/webhook_naive.py");
  INFO(said.out);
  CHECK(said.status == 1);
  CHECK(said.out.find("kill after the charge          twice      holds") != std::string::npos);
  CHECK(said.out.find("differ on 6 of 11 faults") != std::string::npos);
  CHECK(
      said.out.starts_with("FAIL: 10 of 19 single faults cause a duplicate charge.\n\nFirst failure: kill "
                           "after the charge of job 1\n"));
  CHECK(contains(said.out, "\nFix: Send an Idempotency-Key"));
  CHECK(contains(said.out, "The other 9 faults caused no duplicate or loss."));
  CHECK_FALSE(contains(said.out, "kill at the delivery"));
  CHECK(contains(said.out, "cut: connection reset   twin: concurrent duplicate"));
  CHECK(contains(said.out, "Not tested:\n  - crashes around database commits"));
  // The comment stays, the handler is the one that was seen.
  CHECK(content(mended).find(
            "believes that it sends a key.\n    \"worker\": {\"kind\": \"worker\", \"handler\": "
            "[{\"step\": \"call\", \"requests\": 1}, \"ack\"]}") != std::string::npos);
  const auto json = nlohmann::json::parse(content(report + ".json"));
  CHECK(json["status"] == 1);
  CHECK(json["faults"].size() == 25);  // with one equivalent kill and five SIGTERMs
  CHECK(json["faults"][0]["same_as"] == "kill before the charge of job 1");
  const auto place_with = [](const char* role) {
    return nlohmann::json{
        {"role", role},
        {"request", "/v1/charges"},
        {"file", "examples/webhook_naive.py"},
        {"line", 14},
        {"callers", nlohmann::json::parse(R"([{"file": "examples/webhook_naive.py", "line": 21}])")}};
  };
  CHECK(json["faults"][6] ==
        nlohmann::json{
            {"fault", "kill after the charge of job 1"},
            {"outcome", "twice"},
            {"found", "payment 1 charged twice"},
            {"action", "kill"},
            {"dependency", "provider"},
            {"family", "crash"},
            {"damage", nlohmann::json::parse(R"([{"place": "/v1/charges", "kind": "duplicate"}])")},
            {"evidence", nlohmann::json::array({"Delivery 1: /v1/charges, amount 999, no idempotency key",
                                                "Delivery 2: /v1/charges, amount 999, no idempotency key"})},
            {"places", nlohmann::json::array({place_with("repeated"), place_with("fault")})},
            {"on_the_board", "holds"}});
  // The error is the question about the event type, which this endpoint ignores.
  CHECK(content(report + ".xml").find("tests=\"20\" failures=\"10\" errors=\"1\"") != std::string::npos);
  CHECK(content(report + ".md").find("killed after the provider charged payment 1") != std::string::npos);
  CHECK(
      content(report + ".csv").find("twice,kill after the charge of job 1,payment 1 charged twice,holds\n") !=
      std::string::npos);
  CHECK(content(report + ".txt").starts_with("::error file=examples/webhook_naive.py,line=14,"));
}

TEST_CASE("all that is wrong with a command line is told at once") {
  const Said said = ackboard_try("--webhook /a --queue b --write-board /no/such/folder/x.json -- true");
  CHECK(said.status == 2);
  CHECK(said.out.find("exactly one of --webhook URL, --queue NAME, --sqs NAME, --enqueue COMMAND, --kafka") !=
        std::string::npos);
  CHECK(said.out.find("/no/such/folder") != std::string::npos);
  const Said bare = ackboard_try("--payload '{\"order\": 7}' -- python3 worker.py");
  CHECK(bare.status == 2);
  CHECK(bare.out.find("specify how your consumer receives payments") != std::string::npos);
  CHECK(bare.out.find("the payload has no payment ID") != std::string::npos);
}

TEST_CASE("what the provider does only under a fault is not passed over", "[long][real]") {
  NEEDS("node --version");
  const std::string words =
      "--webhook /webhook --jobs 1 --fault 'cut after the charge of job 1' -- node "
      "tests/try/guests/endpoint.js second_call ";
  const Said refund = ackboard_try(words + "/v1/refunds"), other = ackboard_try(words + "/v2/payments");
  CHECK(refund.status == 1);
  CHECK(refund.out.find("taken back at /v1/refunds") != std::string::npos);
  CHECK(other.status == 3);
  CHECK(other.out.find("also sent to /v2/payments") != std::string::npos);
}

TEST_CASE("a server on another machine is used only where that machine is allowed by name") {
  // 127.1 is a name for Ackboard, and this machine for the resolver.
  const auto said_with = [](const std::string& words) {
    const Said said = ackboard_try("--queue payments " + words + " -- true");
    CHECK(said.status == 2);
    return std::regex_replace(said.out, std::regex("\\s+"), " ");
  };
  const std::string port = closed_port();
  CHECK(said_with("--broker amqp://127.1:" + port + " --allow-host other")
            .ends_with("add --allow-host 127.1 "));
  CHECK(said_with("--database postgres://127.0.1:" + port + "/test").ends_with("add --allow-host 127.0.1 "));
  CHECK(contains(said_with("--broker amqp://127.1:" + port + " --allow-host 127.1"),
                 "cannot connect to the broker at 127.0.0.1:" + port));
  CHECK(contains(said_with("--broker amqps://127.0.0.1:" + port), "cannot proxy TLS"));
}

TEST_CASE("what is wrong with a database or a path is named, and not what follows from it", "[real]") {
  NEEDS("python3 --version");
  const auto said_with = [](const std::string& words) {
    const Said said = ackboard_try("--webhook /webhook " + words);
    CHECK(said.status == 2);
    return std::regex_replace(said.out, std::regex("\\s+"), " ");
  };
  const std::string server = "127.0.0.1:" + closed_port(), database = "--database postgres://" + server;
  CHECK(contains(said_with(database + "/latest -- true"),
                 "does not look like a test database: use --database temporary, or"));
  CHECK(contains(
      said_with(database + "/test -- python3 -c \"import os, socket; "
                           "socket.create_connection(('127.0.0.1', os.environ['PGPORT'])).recv(1)\""),
      "cannot connect to the database at " + server));
  CHECK(contains(said_with("-- sh -c 'exec python3 -m http.server --bind 127.0.0.1 $PORT'"),
                 "with status 501"));
}

TEST_CASE("a report has no password", "[real]") {
  NEEDS("python3 --version");
  const Said said = ackboard_try(
      "--webhook /webhook --jobs 1 --report github=- --env CACHE=redis://shop:secret@127.0.0.1/0 "
      "--fault 'kill after the charge of job 1' -- python3 examples/webhook_naive.py");
  CHECK(contains(said.out, "--env CACHE=\"$CACHE\""));
  CHECK_FALSE(contains(said.out, "secret"));
}

TEST_CASE("a report on standard output is all that stands there", "[real]") {
  NEEDS("python3 --version");
  const std::string fault = "--fault 'kill at the delivery of job 1' ";
  const Said said = ackboard_try("--webhook /webhook --jobs 1 --report json=- " + fault +
                                 "-- python3 examples/webhook_naive.py 2>/dev/null #");
  INFO(said.out);
  CHECK(nlohmann::json::parse(said.out)["status"] == 0);
}

TEST_CASE("a consumer's output and file name stay text in the log and in reports", "[real]") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("=shop.sh")) << R"(printf '::warning::one\n##[warning]two \033[31m\n'; exit 1)";
  const std::string command = "cd " + folder.file("") + " && " + ackboard::kCommandPath +
                              " try --webhook /webhook --report csv=csv -- sh =shop.sh >log 2>&1";
  const int status = std::system(command.c_str());
  CHECK(WEXITSTATUS(status) == 2);
  const std::string log = content(folder.file("log"));
  INFO(log);
  CHECK(contains(log, "\n  | ::warning::one\n"));
  CHECK(contains(log, "warning]two"));
  CHECK_FALSE(contains(log, "##["));
  CHECK_FALSE(contains(log, "\033"));
  CHECK(contains(content(folder.file("csv")), ",'=shop.sh,"));
}
