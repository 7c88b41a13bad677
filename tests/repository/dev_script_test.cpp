// What ./dev says while it builds, and what it builds and runs for a folder or a stage.
#include <sstream>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"

namespace ackboard::testing::dev_script_test {
namespace {

// What is said of a build of that many steps; `from` is empty or "nothing".
std::string announced(int steps, const std::string& from = "") {
  const std::string count = std::to_string(steps);
  return shell_says("bash -c 'source \"" + source_path("dev") + "\" help >/dev/null; for i in $(seq " +
                    count + "); do echo \"[$i/" + count + "] Building\"; done | announce_work " + from + "'")
      .out;
}

// Runs one of the script's functions, and prints what it would build and test.
std::string planned(const std::string& call) {
  return shell_says("bash -c 'source \"" + source_path("dev") + "\" help >/dev/null; " +
                    R"(need() { :; }; need_extended_tests() { :; }; need_long_try_tests() { :; };
                       build() { echo build "$@"; }; run_ctest() { echo ctest "$@"; };
                       run_parts() { echo parts "$@"; }; )" +
                    call + " 2>&1'")
      .out;
}

}  // namespace

TEST_CASE("a build of the command says that it takes long, and how far it is") {
  CHECK(announced(20) ==
        "dev: building; from nothing this takes some minutes\n"
        "dev: building, 20 % done\n"
        "dev: building, 40 % done\n"
        "dev: building, 60 % done\n"
        "dev: building, 80 % done\n");
}

TEST_CASE("a build of a few changed files says only that it is one") {
  CHECK(announced(5) == "dev: building\n");
}

TEST_CASE("a build from nothing says so before its first step is done") {
  CHECK(announced(0, "nothing") == "dev: building; from nothing this takes some minutes\n");
}

TEST_CASE("the tests of a folder build only that folder's program") {
  CHECK(planned("command_test sim/ -R lease") ==
        "build release ackboard_sim_tests\nctest release --label-regex ^sim$ -R lease\n");
  CHECK(planned("command_test simm").starts_with("dev: no tests for the folder 'simm'; there are: "));
}

TEST_CASE("a stage runs its parts, and a part runs alone") {
  CHECK(planned("test_stage clients -R Celery") == "parts workers kafka stores applications -R Celery\n");
  CHECK(planned("test_stage known") ==
        "build release ackboard\nctest release-all --label-regex ^(long-known)$\n");
  CHECK(planned("test_stage sanitizers-player") ==
        "build asan ackboard_gui_tests\nctest asan-all --label-regex ^((extended-)?(gui))$\n");
  CHECK(planned("test_stage client").starts_with("dev: no stage 'client'; there are: quick extended"));
}

TEST_CASE("each part runs in CI or in some night") {
  std::string scheduled = planned("for day in 1 2 3 4 5 6 7; do test_nightly $day; done | xargs");
  scheduled.back() = ' ';
  const std::string ci = file_text(source_path(".ci/run"));
  CHECK(ci.find(" ./dev test\n") != std::string::npos);
  CHECK(ci.find(" ./dev test --stage extended\n") != std::string::npos);

  const std::string all = planned("test_all");
  const std::string in_ci = "parts quick extended ";
  REQUIRE(all.starts_with(in_ci + "try-verdicts "));
  std::istringstream others(all.substr(in_ci.size()));
  for (std::string part; others >> part;) CHECK_THAT(scheduled, Catch::Contains(" " + part + " "));
}

TEST_CASE("a build folder starts over when the conda environment changes, and only then") {
  const std::string kept = planned(R"(root=$(mktemp -d); mkdir -p $root/build/release; cd $root/build/release
    for environment in "" /a /a /b "" ""; do
      touch CMakeCache.txt; forget_other_environment release; [[ -e CMakeCache.txt ]] && echo kept || echo new
    done | xargs; rm -r $root)");
  CHECK(kept == "kept new kept new new kept\n");
}

TEST_CASE("a command of ./dev prints the help without a build") {
  const std::string dev = "timeout 20 '" + source_path("dev") + "' ";
  CHECK(shell_says(dev + "test --help").out.starts_with("usage: ./dev COMMAND"));
  CHECK(shell_says(dev + "build -h").out.starts_with("usage: ./dev COMMAND"));
}

}  // namespace ackboard::testing::dev_script_test
