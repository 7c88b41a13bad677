// What a new user meets first: the short help, `help`, `play`, and the errors of a first draft.
#include <algorithm>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::usage_test {
namespace {

TEST_CASE("the short help fits a screen, and help is a command", "[usage]") {
  for (const Answer& help : {ackboard_says({"-h"}), ackboard_says({"try", "-h"})}) {
    CHECK(help.status == 0);
    CHECK(std::count(help.out.begin(), help.out.end(), '\n') <= 40);
  }
  const std::string full = ackboard_says({"--help"}).out;
  CHECK(full.find("Subcommands:") < full.find("Exit status:"));
  CHECK(ackboard_says({"help"}).out == ackboard_says({"-h"}).out);
  CHECK(ackboard_says({"help", "levels", "check"}).out == ackboard_says({"levels", "check", "--help"}).out);
  CHECK(says(ackboard_says({"help", "serch"}).error, "did you mean \"search\""));
}

TEST_CASE("play hands its arguments to the player beside the command, or says how to get it", "[usage]") {
  const TemporaryFolder folder;
  const std::string there = "cd " + folder.path().string() + " && ";
  const Answer missing = shell_says(there + "cp $ACKBOARD ackboard && PATH=. ./ackboard play");
  CHECK(missing.status == 2);
  CHECK(says(missing.out, "not installed"));
  const Answer played =
      shell_says(there + R"(printf '#!/bin/sh\necho "$#: $*"; exit 7' > ackboard-player && )"
                         "chmod +x ackboard-player && ./ackboard play --variant run 'a b.json' --at break");
  CHECK(played.status == 7);
  CHECK(played.out == "5: --variant run a b.json --at break\n");
}

TEST_CASE("a guessed parameter leads to the right name or the right part", "[usage]") {
  const std::string errors =
      ackboard_says({"check", source_path("tests/data/findings/first-use/first-draft.json")}).error;
  for (const std::string name : {"monthly_cost", "handling_time", "arrivals"})
    CHECK(says(errors, "mean \"" + name));
  CHECK(says(errors, "\"prefetch\" is unknown here; it belongs to the worker."));
  const auto error_of = [](const char* setting) {
    return ackboard_says({"run", mini_board(), "--set", setting}).error;
  };
  CHECK(says(error_of("board.payments.visibility_timeout=1s"), "belongs to the broker"));
  CHECK(says(error_of("board.users.rtt=1s"), "belongs to a link"));
  const std::string all = error_of("board.payments.zzz=1");
  CHECK(all.find("\"concurrency\"") == all.rfind("\"concurrency\""));
}

}  // namespace
}  // namespace ackboard::testing::usage_test
