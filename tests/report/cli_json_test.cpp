// Results for programs.
#include <nlohmann/json.hpp>
#include <sstream>

#include "io/document/document.hpp"
#include "io/json/json.hpp"
#include "report/json/run_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_reports.hpp"

namespace ackboard::testing::cli_json_test {

TEST_CASE("JSON has every amount in its unit, and null for what does not exist") {
  CHECK(amount_json(Unit::duration, 10'146'000'000).dump() == "10.146");
  CHECK(amount_json(Unit::duration, 1).dump() == "1e-09");
  CHECK(amount_json(Unit::money, 12'500'000).dump() == "12.5");
  CHECK(amount_json(Unit::ratio, 125'000'000).dump() == "0.125");
  CHECK(amount_json(Unit::rate, 200'000'000).dump() == "200.0");
  CHECK(amount_json(Unit::count, 200).dump() == "200");
  CHECK(amount_json(Unit::truth, 1).dump() == "true");
  CHECK(amount_json(Unit::duration, {}).is_null());
}

TEST_CASE("the JSON of a scenario has the documented shape") {
  VariantResult variant = bad_variant();
  variant.expect_miss = true;
  variant.report.fingerprint = 0xABC;
  const nlohmann::ordered_json json = scenario_head_json("a.json", "a-board", 7);
  CHECK(json["schema_version"] == kSchemaVersion);
  CHECK(json["file"] == "a.json");
  CHECK(json["scenario"] == "a-board");
  CHECK(json["seed"] == 7);
  CHECK(json["engine"].get<std::string>().starts_with("ackboard "));
  const nlohmann::ordered_json only = variant_json(variant, variant);
  CHECK(only["name"] == "every-delivery");
  CHECK(only["label"] == "Every delivery runs the effect");
  CHECK(only["fingerprint"] == "0000000000000abc");
  CHECK(only["unseed"] == "0000000000000000");
  CHECK(only["settled"] == true);
  CHECK(only["met"] == false);
  CHECK(only["expect"] == "miss");
  CHECK(only["ending"] == "drained");
  CHECK(only["measures"]["completion_time"].dump() == R"({"value":10.146,"unit":"s"})");
  CHECK(only["goals"].dump() == R"([{"measure":"duplicates","goal":"none","value":200,"met":false}])");
  CHECK_FALSE(only.contains("deterministic"));
}

TEST_CASE("the JSON of a run says how it ended") {
  CHECK(ending_name(Ending::drained, kEndless) == "drained");
  CHECK(ending_name(Ending::event_limit, kEndless) == "event_limit");
  CHECK(ending_name(Ending::until, 300s) == "until");
  CHECK(ending_name(Ending::until, kEndless) == "end_of_time");
}

TEST_CASE("JSON stays valid whatever a name holds") {
  VariantResult variant = good_variant();
  variant.label = "\xFF\"\n";
  std::ostringstream out;
  write_json(out, variant_json(variant, variant));
  CHECK(nlohmann::json::accept(out.str()));
}

TEST_CASE("no JSON holds a character that steers a terminal, and none is lost") {
  const std::string evil =
      "\x7F \xC2\x80 \xC2\x9B \xD8\x9C \xE2\x80\x8E \xE2\x80\x8F \xE2\x80\xAA "
      "\xE2\x80\xAE \xE2\x81\xA6 \xE2\x81\xA9";
  const std::string escaped = R"("\u007f \u0080 \u009b \u061c \u200e \u200f \u202a \u202e \u2066 \u2069")";
  std::ostringstream out;
  write_json(out, evil);
  CHECK(out.str() == escaped + "\n");
  CHECK(nlohmann::json::parse(out.str()) == evil);
  CHECK(document_text(string_node(evil)) ==
        escaped + "\n");  // of a counterexample, and what the player saves
  out.str("");
  write_json(out, "caf\xC3\xA9 \xF0\x9F\x92\xB3");
  CHECK(out.str() == "\"caf\xC3\xA9 \xF0\x9F\x92\xB3\"\n");
}

}  // namespace ackboard::testing::cli_json_test
