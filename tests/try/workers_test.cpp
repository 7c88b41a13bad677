// Whole trials of workers of a real RabbitMQ.
#include <algorithm>
#include <chrono>

#include "tests/support/temporary_folder.hpp"
#include "tests/support/this_build.hpp"
#include "tests/try/programs.hpp"
#include "tests/try/sdk.hpp"
#include "tests/try/shared_folder.hpp"
#include "tests/try/shared_servers.hpp"
#include "try/core/history.hpp"
#include "try/model/design.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"

using namespace ackboard::trial;

namespace workers_test {

struct Worker {
  void use_broker() {
    static const TestBroker broker;  // one for all sections
    options.settings["queue"] = "payments";
    options.settings["broker"] = broker.url();
    options.jobs = 1;
  }

  // What one of tests/try/guests/worker.py does under one fault.
  TrialRow row_under(const std::string& design, const std::string& fault) {
    options.command = {python_with_pika(), guest_program("worker.py"), design};
    options.environment = {{"NOTES", notes.file("")}};
    options.fault = fault;
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    REQUIRE(answer.rows.size() == 1);
    return answer.rows.front();
  }

  TrialOptions options;
  ackboard::TemporaryFolder notes;
};

TEST_CASE_METHOD(Worker, "a worker of a real RabbitMQ", "[rabbitmq][real]") {
  NEEDS_RABBITMQ();
  use_broker();
  SECTION("holds when its charges have keys") {
    options.command = {python_with_pika(), example("worker_mended.py")};
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    CHECK(names_of(answer, Outcome::holds).size() + answer.equivalents.size() == 31);
  }
  SECTION("charges twice without keys when its acknowledgment is lost") {
    options.command = {python_with_pika(), example("worker_naive.py")};
    options.fault = "cut before the acknowledgment of job 1";
    CHECK(run_trial(options).rows.at(0).outcome == Outcome::twice);
  }
  SECTION("runs on a broker that allows only 16 channels") {
    const std::string connection =
        "pika.BlockingConnection(pika.URLParameters('" + options.settings["broker"] + "'))";
    CHECK(works(python_with_pika() + " -c \"import pika; assert " + connection +
                "._impl.params.channel_max == 16\""));
  }
  SECTION("may have fixed ports, which its two processes share") {
    const std::string queue = std::to_string(free_port()), provider = std::to_string(free_port());
    const std::string broker = options.setting("broker");
    options.add_pair("listen", "queue=" + queue);
    options.add_pair("listen", "provider=" + provider);
    options.environment = {{"AMQP_URL", "amqp://127.0.0.1:" + queue + broker.substr(broker.rfind('/'))},
                           {"PAYMENTS_URL", "http://localhost:" + provider}};
    options.command = {python_with_pika(), example("worker_naive.py")};
    options.fault = "twin before the charge of job 1";
    CHECK(run_trial(options).rows.at(0).found == "payment 1 charged twice");
  }
  SECTION("may leave its queue undeclared, or read it from two processes") {
    for (const char* const design : {"undeclared", "two_readers"})
      CHECK(row_under(design, "kill after the charge of job 1").outcome == Outcome::holds);
  }
  SECTION("does the same in Node") {
    NEEDS_NODE_PACKAGE("amqplib");
    options.environment = {{"NODE_PATH", guest_program("sdk/node_modules")}};
    options.fault = "kill after the charge of job 1";
    options.command = {"node", example("worker_naive.js")};
    CHECK(names_of(run_trial(options), Outcome::twice) == Names{"kill after the charge"});
    options.command = {"node", example("worker_mended.js")};
    CHECK(names_of(run_trial(options), Outcome::holds) == Names{"kill after the charge"});
    // A delivery that the proxy still holds must not follow the close of its channel.
    options.command = {"node", guest_program("reopens_channel.js")};
    options.fault = "fail before the charge of job 1";
    History history;
    CHECK(names_of(run_trial(options, &history), Outcome::holds) == Names{"fail before the charge"});
    CHECK(history.runs.back().exits == 0);
  }
  SECTION("may know a repeat by the id of its message, and its board says so") {
    options.command = {python_with_pika(), guest_program("worker.py"), "message_key"};
    options.fault = "kill after the charge of job 1";
    const TrialAnswer answer = run_trial(options);
    CHECK(names_of(answer, Outcome::holds) == Names{"kill after the charge"});
    CHECK(design_text(design_of(answer).value()) == "call with key message_id, ack");
  }
  SECTION("is started again at once when it dies while it connects") {
    const std::vector<StoryLine> story = row_under("half_open", "kill after the charge of job 1").story;
    const auto killed = std::find_if(story.begin(), story.end(), [](const StoryLine& line) {
      return line.kind == StoryLine::Kind::fault;
    });
    REQUIRE(story.end() - killed > 1);
    CHECK(killed[1].at - killed->at <
          std::chrono::seconds(3));  // so long a farewell would wait for its answer
  }
  const auto trial_with = [this](const char* feature, const char* fault) {
    options.command = {python_with_pika(), guest_program("amqp_features.py"), feature};
    options.fault = fault;
    return run_trial(options);
  };
  SECTION("acknowledges its jobs although another consumer on its channel has auto-ack") {
    CHECK(trial_with("reply_to", "cut before the acknowledgment of job 1").rows.at(0).found ==
          "payment 1 charged twice");
  }
  SECTION("acknowledges and publishes only with the commit of its transaction") {
    CHECK(trial_with("ack_in_transaction", "kill after the acknowledgment of job 1").rows.at(0).outcome ==
          Outcome::holds);
    const TrialAnswer lost = trial_with("never_commits", "");
    CHECK(lost.wrong_effects.at("message").ends_with("in an AMQP transaction that it never committed"));
  }
  SECTION("charges twice for a publisher's duplicate, which may be larger than a frame") {
    options.settings["payload"] = R"({"order_id": "{id}", "note": ")" + std::string(140'000, 'x') + "\"}";
    CHECK(
        trial_with("trusts_first_delivery", "republish after the acknowledgment of job 1").rows.at(0).found ==
        "payment 1 charged twice");
  }
  SECTION("is told that AMQP 1.0 is not supported") {
    options.command = {python_with_pika(), "-c",
                       "import os, socket; wire = socket.create_connection(('127.0.0.1', os.environ['TO'])); "
                       "wire.send(b'AMQP\\3\\1\\0\\0'); wire.recv(1)"};
    options.environment = {{"TO", "{queue_port}"}};
    CHECK(run_trial(options).trouble.starts_with("your consumer speaks AMQP 1.0, which is not supported"));
  }
  SECTION("charges twice when it works for longer than its lease") {
    CHECK(row_under("unfenced_lease", "twin before the charge of job 1").found == "payment 1 charged twice");
  }
}

TEST_CASE_METHOD(Worker, "no job stays in the queue when Ackboard itself is killed", "[rabbitmq][real]") {
  NEEDS_RABBITMQ();
  use_broker();
  // It has the first job, and keeps it.
  const SharedFolder shared;
  const std::string mark = shared.file("mark");
  const std::string guest = python_with_pika() + " " + guest_program("worker.py") + " keeps_it";
  const std::string trial = "MARK=" + mark + " exec " + ackboard::kCommandPath +
                            " try --queue payments --broker " + options.settings["broker"] + " -- " + guest;
  REQUIRE(works("(" + trial + ") & for each in $(seq 600); do test -e " + mark +
                " && break; sleep 0.05; done; kill -KILL $!; sleep 3; test -e " + mark));
  CHECK(row_under("keyed", "kill at the delivery of job 1").outcome == Outcome::holds);  // and is not refused
}

TEST_CASE_METHOD(Worker, "a worker that publishes", "[rabbitmq][real]") {
  NEEDS_RABBITMQ();
  use_broker();
  SECTION("loses a message of its own when a repeat publishes nothing") {
    CHECK(row_under("tell_once", "kill at the publish of job 1").found ==
          "payment 1 never published to shipments");
  }
  SECTION("publishes what a dead process has left in the outbox") {
    const TrialRow row = row_under("outbox", "kill after the acknowledgment of job 1");
    CHECK(row.found == "");
    CHECK(row.outcome == Outcome::holds);
  }
  SECTION("publishes late what its relay finds when it looks now and then") {
    CHECK(row_under("fallback", "kill at the publish of job 1").outcome == Outcome::holds);
  }
  SECTION("may publish a job again after an error, and meet a twin with that copy") {
    options.command = {python_with_pika(), guest_program("worker.py"), "republish"};
    for (const char* const second : {"twin before the 2nd charge", "kill at the 2nd delivery"}) {
      options.fault = std::string("cut before the charge of job 1, then ") + second + " of job 1";
      CHECK(run_trial(options).pairs.at(0).outcome == Outcome::holds);
    }
  }
  SECTION("may keep that copy until it is due") {
    const TrialRow row = row_under("countdown", "fail before the charge of job 1");
    CHECK(row.outcome == Outcome::holds);
    CHECK(std::none_of(row.story.begin(), row.story.end(),
                       [](const StoryLine& line) { return line.text.find("closes") != std::string::npos; }));
  }
  SECTION("may publish signs of life, which are moments of no payment") {
    const TrialRow row = row_under("chatty", "kill at the publish of job 1");
    CHECK(row.faults.at(0).moment.kind == MomentKind::unnamed_publish);
    CHECK(row.outcome == Outcome::holds);
  }
}

TEST_CASE_METHOD(Worker, "a worker that does several things at once", "[rabbitmq][real]") {
  NEEDS_RABBITMQ();
  use_broker();
  SECTION("loses what it acknowledged together with another job") {
    options.command = {python_with_pika(), guest_program("worker.py"), "together"};
    options.settings["skip"] = "fail in a batch, sigterm";  // these can find it before the concurrent runs
    const TrialAnswer answer = run_trial(options);
    const TrialRow* const first = first_failure(answer);
    INFO(verdict_line(answer) << (first != nullptr ? first->name : "") << answer.trouble << answer.output);
    CHECK(names_of(answer, Outcome::holds).size() == answer.rows.size());
    REQUIRE(answer.crowd.has_value());
    CHECK(answer.crowd->found == "payments are never charged");
    CHECK(answer.crowd->was_overtaken);
    CHECK(design_of(answer).value().unshown == "many payments at once");
  }
  SECTION("cannot take back a request when it ends with its connection") {
    CHECK(row_under("ends_with_broker", "twin before the charge of job 1").outcome == Outcome::twice);
  }
  SECTION("may be given a job a third time while two copies are held") {
    options.command = {python_with_pika(), example("worker_mended.py")};
    options.fault = "twin before the charge of job 1, then twin after the charge of job 1";
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    REQUIRE(answer.pairs.size() == 1);
    CHECK(answer.pairs.front().outcome == Outcome::holds);
  }
  SECTION("loses the job of a killed child unless it requeues that job") {
    const std::string fault = "kill the child before the charge of job 1";
    CHECK(row_under("child_is_written_off", fault).outcome == Outcome::lost);
    CHECK(row_under("child", fault).outcome == Outcome::holds);
  }
  SECTION("loses its prefetched jobs with auto-ack") {
    options.jobs = 3;
    CHECK(row_under("auto_ack", "kill after the charge of job 2").found == "payment 3 never charged");
  }
}

TEST_CASE_METHOD(Worker, "a worker under all single faults", "[rabbitmq][long][real]") {
  NEEDS_RABBITMQ();
  use_broker();
  SECTION("charges twice when it acknowledges after the charge") {
    options.command = {python_with_pika(), example("worker_naive.py")};
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    CHECK(names_of(answer, Outcome::twice) ==
          Names{"twin before the charge", "kill after the charge", "cut after the charge",
                "twin after the charge", "kill before the acknowledgment", "cut before the acknowledgment",
                "republish after the acknowledgment", "batch after the acknowledgment"});
  }
  SECTION("is started again when it gave up waiting for its turn") {
    options.command = {python_with_pika(), guest_program("worker.py"), "impatient"};
    options.tries_many_at_once = false;  // it is slow
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    CHECK(names_of(answer, Outcome::holds).size() + answer.equivalents.size() == 31);
  }
  SECTION("may leave it to others to declare its queue") {
    options.command = {python_with_pika(), guest_program("worker.py"), "undeclared"};
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    CHECK(names_of(answer, Outcome::holds).size() + answer.equivalents.size() == 31);
  }
  SECTION("may read a new queue from two processes") {
    options.command = {python_with_pika(), guest_program("worker.py"), "two_readers"};
    options.settings["queue"] = "new-payments";
    options.environment = {{"QUEUE", options.settings["queue"]}};
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    // A cut may end the forked reader. Only then does a race's second payment reach the second command.
    Names held = names_of(answer, Outcome::holds);
    CHECK(held.size() == answer.rows.size());
    const std::size_t cross_races =
        std::erase_if(held, [](const std::string& name) { return name.starts_with("cross race"); });
    // The number of faults depends on which reader takes each payment.
    for (const char* const fault : {"cut at the delivery", "twin before the charge", "kill after the charge",
                                    "kill before the acknowledgment", "republish after the acknowledgment",
                                    "sigterm after the charge", "decline before the charge"})
      CHECK(std::ranges::count(held, fault) == 1);
    const auto is_missed_race = [](const std::string& gap) { return gap.starts_with("some races"); };
    CHECK(std::ranges::any_of(answer.not_tested, is_missed_race) == (cross_races < 2));
  }
  SECTION("does not pass a cross race when the readers of one command get both payments") {
    const TrialRow row = row_under("two_readers", "cross race after the charge of job 1");
    CHECK(row.outcome == Outcome::inconclusive);
    CHECK(row.found.find("the second process did not receive the payment") != std::string::npos);
  }
  SECTION("loses the job of a child that is killed alone, unless it gives that back") {
    options.command = {python_with_pika(), guest_program("worker.py"), "child_is_written_off"};
    CHECK(names_of(run_trial(options), Outcome::lost) == Names{"kill the child before the charge"});
    CHECK(row_under("child", "kill the child before the charge of job 1").outcome == Outcome::holds);
  }
  SECTION("takes all that it was sent with it when nobody acknowledges, as on a board") {
    options.command = {python_with_pika(), guest_program("worker.py"), "auto_ack"};
    options.jobs = 3;
    options.settings["exhaustive"] = "true";
    const TrialAnswer answer = run_trial(options);
    INFO(answer.trouble << answer.output);
    const auto found_after = [&](const std::string& fault) {
      return std::find_if(answer.rows.begin(), answer.rows.end(),
                          [&](const TrialRow& row) { return row.name == fault; })
          ->found;
    };
    CHECK(found_after("kill at the delivery of job 1") == "payments 1 to 3 never charged");
    CHECK(found_after("kill after the charge of job 2") == "payment 3 never charged");
    const std::optional<Design> design = design_of(answer);
    REQUIRE(design.has_value());
    CHECK(design_text(*design) == "call with key business_id, with auto-ack");
    CHECK(design->compared == 9);  // each death
    CHECK(design->agrees == 9);
  }
}

}  // namespace workers_test
