// docs/scenario.schema.json, with which editors complete and check scenario files.
#include "report/reference/scenario_schema.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <vector>

#include "io/scenario/variants.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/level.hpp"
#include "sim/fault.hpp"
#include "sim/part_kind.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/json_schema.hpp"
#include "tests/support/scenario_samples.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::scenario_schema_test {
namespace {

const JsonSchema& schema() {
  static const JsonSchema schema(json_of_file(source_path("docs/scenario.schema.json")));
  return schema;
}

std::vector<std::string> scenario_files() {
  std::vector<std::string> files;
  for (const char* folder : {"scenarios", "levels/data"}) {
    for (const auto& file : std::filesystem::recursive_directory_iterator(source_path(folder))) {
      const bool is_scenario = file.path().extension() == ".json" && file.path().filename() != "census.json";
      if (is_scenario) files.push_back(file.path().string());
    }
  }
  return files;
}

nlohmann::json board_with(const std::string& name, const nlohmann::json& value) {
  nlohmann::json board = nlohmann::json::parse(kMiniBoard, nullptr, true, true);
  board["board"]["payments"][name] = value;
  return board;
}

// All places of a document, each as a pointer.
void add_places(const nlohmann::json& at, const nlohmann::json::json_pointer& place,
                std::vector<nlohmann::json::json_pointer>& places) {
  places.push_back(place);
  if (at.is_object()) {
    for (const auto& [name, value] : at.items()) add_places(value, place / name, places);
  } else if (at.is_array()) {
    for (std::size_t item = 0; item < at.size(); ++item) add_places(at[item], place / item, places);
  }
}

}  // namespace

TEST_CASE("the schema of scenarios is current") {
  std::ostringstream text;
  write_json(text, scenario_schema());
  const std::string path = source_path("docs/scenario.schema.json");
  if (std::getenv("ACKBOARD_WRITE_DOCS") != nullptr) std::ofstream(path) << text.str();
  INFO(
      "docs/scenario.schema.json is stale. To refresh it: ./dev ackboard catalog --schema > "
      "docs/scenario.schema.json");
  CHECK((file_text(path) == text.str()));
  CHECK(ackboard_says({"catalog", "--schema"}).out == text.str());
}

TEST_CASE("every scenario and every level is valid by the schema", "[large]") {
  const std::vector<std::string> files = scenario_files();
  CHECK(files.size() > 50);
  for (const std::string& file : files) {
    CAPTURE(file);
    CHECK(schema().faults_of(json_of_file(file)).empty());
  }
}

TEST_CASE("the schema that a scenario names is there") {
  for (const auto& file : std::filesystem::recursive_directory_iterator(source_path("scenarios"))) {
    if (file.path().extension() != ".json") continue;
    CAPTURE(file.path());
    const std::string named = json_of_file(file.path().string())["$schema"];
    CHECK(std::filesystem::equivalent(file.path().parent_path() / named,
                                      source_path("docs/scenario.schema.json")));
  }
}

TEST_CASE("a wrong scenario is not valid by the schema") {
  CHECK(schema().faults_of(board_with("prefetch", 3)).empty());
  CHECK_FALSE(schema().faults_of(board_with("prefetch", "3")).empty());
  CHECK_FALSE(schema().faults_of(board_with("prefetch", 0)).empty());
  CHECK_FALSE(schema().faults_of(board_with("prefetsh", 3)).empty());
  CHECK_FALSE(schema().faults_of(board_with("handling_time", "150")).empty());
  CHECK_FALSE(schema().faults_of(board_with("handling_time", 150)).empty());
  CHECK_FALSE(schema().faults_of(board_with("handler", "id_chek")).empty());
  CHECK_FALSE(schema().faults_of(board_with("handler", {"check", "efect"})).empty());
  CHECK_FALSE(schema().faults_of(board_with("kind", "bank")).empty());
  // A parameter of another kind of part.
  CHECK_FALSE(schema().faults_of(board_with("lease", "30 s")).empty());

  const auto wrong = [](std::string_view from, std::string_view to) {
    return !schema().faults_of(nlohmann::json::parse(changed(from, to), nullptr, true, true)).empty();
  };
  CHECK_FALSE(wrong("\"seed\": 7", "\"seed\": 8"));
  CHECK(wrong("\"version\": 1", "\"version\": 2"));
  CHECK_FALSE(wrong("\"version\": 1", "\"version\": 1, \"show\": [\"monthly_cost\"]"));
  CHECK(wrong("\"version\": 1", "\"version\": 1, \"show\": [\"costs\"]"));
  CHECK(wrong("\"< 40 s\"", "\"< 40\""));
  CHECK(wrong("\"duplicates\"", "\"duplicate\""));
  CHECK(wrong("\"kind\": \"lose\"", "\"kind\": \"loose\""));
  CHECK(wrong("\"protocol\": \"amqp\"", "\"protocol\": \"ampq\""));
  CHECK(wrong("\"expect\": \"miss\"", "\"expects\": \"miss\""));
  CHECK(wrong("{\"handler\": \"id_check\"}", "{\"handlers\": \"id_check\"}"));
}

TEST_CASE("what the reader takes, the schema takes", "[large]") {
  // In each place of each file in turn, a value that may well stand there, and some that do not.
  const std::vector<nlohmann::json> values = {nullptr,
                                              true,
                                              0,
                                              1,
                                              2.5,
                                              "any",
                                              "none",
                                              "1 s",
                                              " 1.5 min ",
                                              "50%",
                                              "0.5",
                                              "2 GB",
                                              "unlimited",
                                              "never",
                                              "at most 3",
                                              "1 s .. 2 s",
                                              "exponential 2 s",
                                              "every 1 s",
                                              "id_check",
                                              "amqp",
                                              nlohmann::json::array(),
                                              nlohmann::json::object(),
                                              {{"step", "check"}}};
  std::size_t taken = 0;
  for (const char* name : {"scenarios/mini-board.json", "scenarios/half-done.json",
                           "scenarios/charge-at-a-provider.json", "levels/data/poison.json"}) {
    const nlohmann::json document = json_of_file(source_path(name));
    std::vector<nlohmann::json::json_pointer> places;
    add_places(document, nlohmann::json::json_pointer(), places);
    for (std::size_t place = 0; place < places.size(); place += kOneIn) {
      for (const nlohmann::json& value : values) {
        nlohmann::json changed = document;
        changed[places[place]] = value;
        if (!read_scenario_or_level(changed.dump(), {})) continue;
        ++taken;
        CAPTURE(name, places[place].to_string(), value.dump());
        CHECK(schema().faults_of(changed).empty());
      }
    }
  }
  CHECK(taken > 200 / kOneIn);
}

TEST_CASE("every default is valid by the schema", "[large]") {
  const nlohmann::json document = json_of_file(source_path("docs/scenario.schema.json"));
  std::size_t defaults = 0;
  for (const auto& [name, definition] : document["definitions"].items()) {
    if (!definition.contains("properties")) continue;
    for (const auto& [param, form] : definition["properties"].items()) {
      if (!form.contains("default")) continue;
      ++defaults;
      nlohmann::json alone = form;
      alone["definitions"] = document["definitions"];
      CAPTURE(name, param, form.dump());
      CHECK(JsonSchema(alone).faults_of(form["default"]).empty());
    }
  }
  CHECK(defaults > 50);
}

TEST_CASE("every member that a file may have says in the schema what it is for") {
  const nlohmann::json document = json_of_file(source_path("docs/scenario.schema.json"));
  CHECK(document["properties"].size() == scenario_members().size());
  for (const std::string_view member : scenario_members())
    CHECK(document["properties"].contains(std::string(member)));
  for (const PartKind* kind : part_kinds()) {
    const nlohmann::json& properties =
        document["definitions"]["part_" + std::string(kind->name)]["properties"];
    for (const ParamSpec& spec : kind->params())
      CHECK(contains(properties.at(std::string(spec.name))["description"].get<std::string>(), spec.meaning));
  }
  for (const FaultKind* kind : fault_kinds())
    CHECK(document["definitions"]["fault_" + std::string(kind->name)]["properties"].size() ==
          kind->params().size() + 1);
}

}  // namespace ackboard::testing::scenario_schema_test
