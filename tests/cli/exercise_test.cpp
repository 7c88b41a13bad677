// ackboard levels exercise. tests/try/lesson_trials.py runs the trials of what it writes.
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/source_files.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::exercise_test {

TEST_CASE("an exercise is a consumer, its helper and valid settings", "[exercise]") {
  const TemporaryFolder folder;
  const std::string out = folder.file("new/folder");
  const Answer written = ackboard_says({"levels", "exercise", "9", "--language", "node", "--out", out});
  CHECK(written.status == 0);
  CHECK(contains(written.out, "Change consumer.mjs until it passes."));
  CHECK(file_text(out + "/consumer.mjs") ==
        file_text(source_path("examples/lessons/exercise-which-number.mjs")));
  CHECK(file_text(out + "/shop.mjs") == file_text(source_path("examples/lessons/shop.mjs")));
  if (!contains(ackboard_says({"try", "-h"}).out, "This build does not include"))
    CHECK(ackboard_says({"check", out + "/trial.json"}).status == 0);
  CHECK(ackboard_says({"levels", "exercise", "half-done", "--solution", "--out", folder.file("py")}).status ==
        0);
  CHECK(file_text(folder.file("py/consumer.py")) ==
        file_text(source_path("examples/lessons/solution-half-done.py")));
}

TEST_CASE("an exercise writes nothing if one of its files exists", "[exercise]") {
  const TemporaryFolder folder;
  const bool is_link = GENERATE(false, true);
  if (is_link) std::filesystem::create_symlink("nowhere", folder.file("trial.json"));
  if (!is_link) std::ofstream(folder.file("trial.json")) << "mine";
  const Answer refused = ackboard_says({"levels", "exercise", "2", "--out", folder.file("")});
  CHECK(refused.status == 2);
  CHECK(contains(refused.error, "already exists"));
  CHECK_FALSE(std::filesystem::exists(folder.file("consumer.py")));
  if (!is_link) CHECK(file_text(folder.file("trial.json")) == "mine");
}

TEST_CASE("a level without an exercise gets the list of those that have one", "[exercise]") {
  const TemporaryFolder folder;
  const Answer refused = ackboard_says({"levels", "exercise", "poison", "--out", folder.file("x")});
  CHECK(refused.status == 2);
  CHECK(contains(refused.error, "(charged-once)"));
  CHECK(ackboard_says({"levels", "exercise", "2", "--language", "go", "--out", folder.file("x")}).status ==
        2);
  CHECK_FALSE(std::filesystem::exists(folder.file("x")));
}

}  // namespace ackboard::testing::exercise_test
