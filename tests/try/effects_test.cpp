// How the output of commands and the streams of Redis are read, without any process.
#include "try/core/compare/effects.hpp"

#include "tests/support/catch.hpp"
#include "try/core/judge/checker.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial::effects_test {

// A fault-free run and a run with one fault, each with two jobs.
struct TwoRuns {
  TwoRuns() {
    options.settings["webhook"] = "/webhook";
    for (JobId id = 100'000'001; history.runs.size() < 2;) {
      Run& run = history.runs.emplace_back();
      run.index = history.runs.size() - 1;
      run.job_count = 2;
      run.jobs.resize(2);
      for (std::uint32_t number = 0; Job & job : run.jobs) {
        job.run = run.index;
        job.number = ++number;
        job.id = id++;
      }
    }
    history.runs.back().faults = {{}};
    history.runs.back().hits = 1;
    history.finished = {1};
    history.is_counted = true;
  }

  // The last command prints `usual` for each job, but `faulty` for the job that the fault hit.
  std::string found(const std::vector<std::string>& usual, const std::vector<std::string>& faulty) {
    const EffectCommand command = effect_commands(options).back();
    for (Run& run : history.runs) {
      for (Job& job : run.jobs) {
        forget_lines(command, job);
        for (const std::string& line : run.index == 1 && job.number == 1 ? faulty : usual)
          REQUIRE(record_line(command, fill_template(line, job.id), job));
      }
    }
    history.baseline = baseline_of(options, history);
    const auto checked = check_baseline(history);
    return checked ? check_history(options, history).rows.at(0).found : checked.error();
  }

  TrialOptions options;
  History history;
};

TEST_CASE_METHOD(TwoRuns, "lines of different forms are different effects") {
  options.settings["effects"] = "both";
  const std::string credit = "pi_{id}|1", mail = "{id}@example.test";
  CHECK(found({credit, mail}, {mail, credit}).empty());
  CHECK(found({credit, mail}, {credit}) == "payment 1 never counted as {id}@example.test");
  CHECK(found({credit, mail}, {"pi_{id}|2"}) ==
        "payment 1 counted as pi_{id} twice and never counted as {id}@example.test");
  CHECK(found({credit, mail}, {credit, mail, "another {id} 1"}) == "payment 1 counted as pi_{id} twice");
  CHECK(found({credit, credit}, {})
            .starts_with(
                "even without a fault, the --effects command counted payment 1 (try-100000001) twice"));
}

TEST_CASE_METHOD(TwoRuns, "a named effect is a count, and a state is a value") {
  options.add_pair("effect", "credit=credits");
  CHECK(found({"{id} 1"}, {"{id}", "{id}"}) == "payment 1 counted as credit twice");
  options.settings.erase("effect");
  options.add_pair("state", "status=orders");
  CHECK(found({"{id}|paid|pi_{id}"}, {" {id} | paid|pi_{id}"}).empty());
  CHECK(found({"{id}|paid"}, {}) == R"(payment 1 left with the wrong status (nothing instead of "paid"))");
  CHECK(found({"{id}|999"}, {"{id}|1998"}) ==
        R"(payment 1 left with the wrong status ("1998" instead of "999"))");
  CHECK(check_history(options, history).rows.at(0).outcome == Outcome::twice);
  CHECK(found({}, {}).starts_with("even without a fault, the --state status command printed nothing"));
}

TEST_CASE_METHOD(TwoRuns, "a total must change by the same amount for each payment, up or down") {
  options.add_pair("state", "stock=total");
  history.runs.front().totals["stock"] = -19.98;
  const auto found_at = [this](double change) {
    history.runs.back().totals["stock"] = change;
    return found({}, {});
  };
  CHECK(found_at(-9.99 - 9.99).empty());
  CHECK(found_at(-9.99) == "the stock changed too little (by -9.99 instead of -19.98)");
  CHECK(found_at(-29.97) == "the stock changed too much (by -29.97 instead of -19.98)");
}

TEST_CASE("a value of Redis is complete with its last byte, and no earlier") {
  for (const std::string value :
       {"+OK\r\n", "$-1\r\n", "*-1\r\n", "_\r\n", "$0\r\n\r\n", "$4\r\n*1\r\n\r\n", "SET a 1\r\n",
        "*2\r\n*1\r\n:1\r\n$1\r\na\r\n", "%1\r\n+a\r\n~1\r\n#t\r\n", "|1\r\n+a\r\n:1\r\n+b\r\n"}) {
    INFO(value);
    CHECK(resp_size(value + ":7\r\n") == value.size());
    for (std::size_t size = 0; size < value.size(); ++size) CHECK(resp_size(value.substr(0, size)) == 0);
  }
  CHECK(resp_command("*2\r\n$3\r\nget\r\n$1\r\na\r\n") == "GET");
  CHECK(resp_command("set a 1\r\n") == "SET");
  CHECK(is_resp_command("*1\r\n$4\r\nPING\r\n"));
  CHECK_FALSE(is_resp_command("GET / HTTP/1.1\r\n"));
}

}  // namespace ackboard::trial::effects_test
