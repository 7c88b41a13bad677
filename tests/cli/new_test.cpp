// ackboard new: what somebody begins with runs at once, and says something.
#include <algorithm>
#include <filesystem>
#include <fstream>

#include "io/files/embedded.hpp"
#include "sim/handler.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/json_schema.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::new_test {

TEST_CASE("a new scenario is valid, runs, and shows a fault and its remedy") {
  const TemporaryFolder folder;
  const std::string file = folder.file("mine.json");
  const Answer written = ackboard_says({"new", file});
  CHECK(written.status == 0);
  CHECK(contains(written.out, "Run it: ackboard run " + file));
  const Answer run = ackboard_says({"run", file});
  CHECK(run.status == 0);
  CHECK(run.error.empty());  // no notes either
  CHECK(contains(run.out, "1 variant passes, 1 fails as expected."));
  CHECK(ackboard_says({"search", file}).status == 0);
  CHECK(ackboard_says({"search", file, "--variant", "no-key"}).status == 1);
  const JsonSchema schema(json_of_file(folder.file("scenario.schema.json")));
  CHECK(schema.faults_of(json_of_file(file)).empty());
}

TEST_CASE("the starter fails a search without its idempotency key, and no variant is named like a preset") {
  const TemporaryFolder folder;
  const std::string file = folder.file("mine.json");
  REQUIRE(ackboard_says({"new", file}).status == 0);
  std::string text = file_text(file);
  const std::string key = R"(, "key": "business_id")";
  REQUIRE(contains(text, key));
  CHECK(ackboard_says({"search", "-", "--faults", "1"}, text.erase(text.find(key), key.size())).status == 1);
  const nlohmann::json variants = json_of_file(file)["variants"];
  CHECK(variants.size() == 2);
  for (const auto& variant : variants.items()) {
    std::string name = variant.key();
    std::replace(name.begin(), name.end(), '-', '_');
    CHECK_FALSE(handler_preset(name).has_value());
  }
}

TEST_CASE("a new scenario overwrites nothing") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("mine.json")) << "mine";
  CHECK(ackboard_says({"new", folder.file("mine.json")}).status == 2);
  CHECK(file_text(folder.file("mine.json")) == "mine");
  CHECK(ackboard_says({"new", folder.file("none/mine.json")}).status == 4);
}

TEST_CASE("each design is a template, and its first word is enough") {
  const TemporaryFolder folder;
  for (const EmbeddedFile& design : design_files()) {
    const std::string file = folder.file(std::string(design.name) + ".json");
    CAPTURE(file);
    CHECK(ackboard_says({"new", file, "--template", std::string(design.name)}).status == 0);
    CHECK(ackboard_says({"run", file, "--quiet"}).status == 0);
  }
  CHECK(ackboard_says({"new", folder.file("a.json"), "--template", "rabbitmq"}).status == 0);
  CHECK(contains(file_text(folder.file("a.json")), "\"name\": \"rabbitmq-postgres-card\""));
  CHECK(
      contains(ackboard_says({"new", folder.file("b.json"), "--template", "sqs"}).error, "\"sqs-workers\""));
}

TEST_CASE("the help of new describes each template") {
  const std::string help = ackboard_says({"new", "--help"}).out;
  for (const EmbeddedFile& design : design_files()) {
    const std::string summary = nlohmann::json::parse(design.text, nullptr, true, true)["summary"];
    CHECK(says(help, std::string(design.name) + " " + summary));
  }
  CHECK(help.find("Templates:") < help.find("Examples:"));
}

TEST_CASE("a --set with the name of a part alone suggests the whole path") {
  const Answer answer = ackboard_says({"run", mini_board(), "--set", "payments.workers=8"});
  CHECK(answer.status == 2);
  CHECK(contains(answer.error, "did you mean \"board.payments.workers\"?"));
}

}  // namespace ackboard::testing::new_test
