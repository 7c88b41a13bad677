// ackboard catalog: what a scenario can name.
#include <nlohmann/json.hpp>

#include "io/text/older_names.hpp"
#include "report/reference/catalog.hpp"
#include "sim/fault.hpp"
#include "sim/handler.hpp"
#include "sim/measure_kind.hpp"
#include "sim/part_kind.hpp"
#include "sim/protocol_kind.hpp"
#include "sim/step_kind.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_catalog_test {
namespace {

template <class Kinds>
void check_named(const nlohmann::json& entries, const Kinds& kinds, NameScope scope = NameScope::word) {
  REQUIRE(entries.size() == kinds.size());
  std::size_t i = 0;
  for (const auto* kind : kinds) CHECK(entries[i++]["name"] == report_name(kind->name, scope));
}

}  // namespace

TEST_CASE("the catalog has every declared kind, in the order of the lists") {
  const Answer answer = ackboard_says({"catalog", "--format", "json"});
  REQUIRE(answer.status == 0);
  const nlohmann::json json = nlohmann::json::parse(answer.out);
  check_named(json["parts"], part_kinds());
  check_named(json["faults"], fault_kinds());
  check_named(json["protocols"], protocol_kinds());
  check_named(json["steps"], written_step_kinds());
  check_named(json["measures"], measure_kinds(), NameScope::measure);
  CHECK(json["handlers"].size() == handler_presets().size());
}

TEST_CASE("every format of the catalog has every parameter") {
  const Answer text = ackboard_says({"catalog"});
  const Answer json = ackboard_says({"catalog", "--format", "json"});
  const Answer markdown = ackboard_says({"catalog", "--format", "markdown"});
  for (const PartKind* kind : part_kinds()) {
    for (const ParamSpec& spec : kind->params()) {
      CAPTURE(spec.name);
      CHECK(contains(text.out, spec.name));
      CHECK(contains(json.out, "\"name\": \"" + report_name(spec.name, scope_of_part(kind->name)) + "\""));
      CHECK(contains(markdown.out, "| `" + std::string(spec.name) + "` |"));
    }
  }
}

TEST_CASE("the reference describes each parameter of an entry, or links to an entry that does") {
  const std::string page = catalog_markdown(catalog());
  const auto section_of = [&page](std::string_view name) {
    const std::size_t from = page.find("\n### `" + std::string(name) + "`\n");
    REQUIRE(from != std::string::npos);
    return page.substr(from, page.find("\n##", from + 1) - from);
  };
  for (const CatalogGroup& group : catalog()) {
    for (const CatalogEntry& entry : group.entries) {
      for (const CatalogParam& param : entry.params) {
        CAPTURE(entry.name, param.name);
        const std::string name = "`" + std::string(param.name) + "`";
        std::string section = section_of(entry.name);
        if (!contains(section, "\n| " + name + " |")) {
          const std::size_t link = section.rfind("](#", section.rfind(name));
          REQUIRE(link != std::string::npos);
          section = section_of(section.substr(link + 3, section.find(')', link) - link - 3));
        }
        const std::size_t row = section.find("\n| " + name + " |");
        REQUIRE(row != std::string::npos);
        const std::string standard(param.standard.empty() ? "required" : param.standard);
        CHECK(contains(section.substr(row, section.find('\n', row + 1) - row), "| " + standard + " |"));
      }
    }
  }
}

TEST_CASE("the JSON keys of the catalog do not follow the labels that people read") {
  const nlohmann::json json = nlohmann::json::parse(ackboard_says({"catalog", "--format", "json"}).out);
  for (const char* key : {"round_trips_of_a_request", "round_trips_of_a_delivery_and_its_acknowledgment",
                          "loses_one_publish_or_confirm_alone", "loses_one_delivery_or_acknowledgment_alone"})
    CHECK(json["protocols"][0].contains(key));
  CHECK(json["steps"][0].contains("takes_the_handling_time"));
  CHECK(contains(json["parts"].dump(), "\"simplified\":"));
}

TEST_CASE("every declaration says what it is for, and where its default comes from") {
  for (const CatalogGroup& group : catalog()) {
    for (const CatalogEntry& entry : group.entries) {
      CAPTURE(group.name, entry.name);
      CHECK_FALSE(entry.meaning.empty());
      for (const CatalogParam& param : entry.params) {
        CAPTURE(param.name);
        CHECK_FALSE(param.meaning.empty());
        CHECK_FALSE(param.form.empty());
      }
    }
  }
}

TEST_CASE("a kind by its name shows only that kind") {
  const Answer answer = ackboard_says({"catalog", "broker"});
  CHECK(answer.status == 0);
  CHECK(contains(answer.out, "broker (part)"));
  CHECK(contains(answer.out, "redelivery"));
  CHECK_FALSE(contains(answer.out, "payment_provider"));
}

TEST_CASE("a name that several kinds share shows all of them") {
  CHECK(catalog_named("record").size() == 1);
  CHECK(catalog_named("id_check").front().name == "handler");
  CHECK(catalog_named("duplicates").front().name == "measure");
  CHECK(catalog_named("nothing like it").empty());
}

TEST_CASE("an unknown kind is answered with the nearest name") {
  CHECK(ackboard_says({"catalog", ""}).status == 2);
  const Answer text = ackboard_says({"catalog", "brokr"});
  CHECK(text.status == 2);
  CHECK(text.out.empty());
  CHECK(contains(text.error, "(did you mean \"broker\"?)"));
  const Answer json = ackboard_says({"catalog", "brokr", "--format", "json"});
  CHECK(json.status == 2);
  CHECK(nlohmann::json::parse(json.out)["errors"][0]["nearest"] == "broker");
}

TEST_CASE("the catalog says under which entry a parameter or a value is described") {
  CHECK_THAT(ackboard_says({"catalog", "webhook"}).error, Catch::Contains("described under \"broker\""));
  CHECK_THAT(ackboard_says({"catalog", "only_if"}).error, Catch::Contains("described under \"effect\""));
}

}  // namespace ackboard::testing::cli_catalog_test
