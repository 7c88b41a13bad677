// The usual spellings of amounts and words: the reader gives each the value of the standard spelling, and the
// schema accepts it.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "io/text/notation.hpp"
#include "io/text/unit_table.hpp"
#include "io/text/unit_text.hpp"
#include "report/reference/scenario_schema.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/json_schema.hpp"
#include "tests/support/scenario_samples.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::spellings_test {
namespace {

bool schema_accepts(const nlohmann::json& scenario) {
  static const JsonSchema schema(nlohmann::json::parse(scenario_schema().dump()));
  return schema.faults_of(scenario).empty();
}

nlohmann::json scenario_with(const std::string& pointer, const nlohmann::json& value) {
  nlohmann::json scenario = nlohmann::json::parse(kMiniBoard, nullptr, true, true);
  scenario[nlohmann::json::json_pointer(pointer)] = value;
  return scenario;
}

struct AmountRow {
  Quantity quantity;
  std::string standard;
  std::vector<std::string> spellings;
};

// Checks the value, and that the reader and the schema both accept the text in a scenario.
void check_amount(Quantity quantity, const std::string& text, const std::string& standard) {
  CAPTURE(text, standard);
  REQUIRE(parse_amount(quantity, standard).has_value());
  CHECK(parse_amount(quantity, text) == parse_amount(quantity, standard).value());
  const nlohmann::json scenario =
      quantity == Quantity::duration ? scenario_with("/goals/completion_time", "Under " + text)
      : quantity == Quantity::money  ? scenario_with("/goals/monthly_cost", "<= " + text)
      : quantity == Quantity::rate   ? scenario_with("/goals/throughput", ">= " + text)
      : quantity == Quantity::ratio  ? scenario_with("/goals/error_rate", "< " + text)
      : quantity == Quantity::memory ? scenario_with("/board/broker/memory", text)
                                     : scenario_with("/board/broker/vcpu", text);
  CHECK(schema_accepts(scenario));
  if (quantity != Quantity::memory) CHECK(told(scenario.dump()).empty());  // memory has a narrow range
}

}  // namespace

TEST_CASE("the usual notations of amounts are read, and the schema accepts them") {
  const std::vector<AmountRow> rows = {
      {Quantity::duration,
       "30 s",
       {"30 S", "30 sec", "30 Seconds", "30\u00A0s", "30\u200Bs\t", "PT30S", "00:00:30", "0.5m"}},
      {Quantity::duration, "90 s", {"1m30s", "1 min 30 s", "PT1M30S", "pt1.5m", "0:01:30.0"}},
      {Quantity::duration, "26 h", {"1d2h", "P1DT2H", "26 hours"}},
      {Quantity::duration, "14 d", {"2 weeks", "P2W"}},
      {Quantity::money, "12 USD", {"$12", "US$ 12", "usd 12", "12$", "12 USD/mo", "$12.00 per month"}},
      {Quantity::memory, "1 GiB", {"1Gi", "1024Mi", "1 gib"}},
      {Quantity::processors, "0.5", {"500m", "0.5 cores"}},
      {Quantity::rate, "2/s", {"2/sec", "2 per second", "2 req/s", "2 RPS", "120 messages / minute"}},
      {Quantity::ratio, "5%", {"5 percent"}}};
  for (const AmountRow& row : rows) {
    for (const std::string& text : row.spellings) check_amount(row.quantity, text, row.standard);
  }
}

TEST_CASE("every spelling in the table of units is read as its own unit") {
  for (const Quantity quantity : {Quantity::duration, Quantity::memory, Quantity::money, Quantity::rate}) {
    for (const UnitRow& unit : quantity_row(quantity).units) {
      for (const std::string_view spelling : spellings_of(unit))
        check_amount(quantity, "2 " + std::string(spelling), "2 " + std::string(unit.name));
    }
  }
}

TEST_CASE("an ambiguous amount is an error that names the cause and the spelling to use") {
  const auto error = [](Quantity quantity, const char* text) {
    return parse_amount(quantity, text).error_or({}).sentence;
  };
  CHECK(contains(error(Quantity::duration, "1,500 s"), "Write \"1500 s\" or \"1.500 s\""));
  CHECK(contains(error(Quantity::duration, "1 500 s"), "thousands separator; write \"1500 s\""));
  CHECK(contains(error(Quantity::duration, "1M"), "minutes or months"));
  CHECK(contains(error(Quantity::duration, "P1M"), "vary in length"));
  CHECK(contains(error(Quantity::duration, "1:30"), "hh:mm:ss"));
  CHECK(contains(error(Quantity::duration, "1m30"), "a unit after each number"));
  CHECK(contains(error(Quantity::duration, "30s1m"), "largest first"));
  CHECK(contains(error(Quantity::duration, "106751d24h"), "too large"));
  CHECK(contains(error(Quantity::memory, "512M"), "Write \"512 MB\" or \"512 MiB\""));
  CHECK(contains(error(Quantity::money, "12 USD/h"), "not a monthly price"));
  for (const char* text : {"1,500 s", "1M", "P1M", "1:30", "1m30", "30"}) {
    CAPTURE(text);
    CHECK_FALSE(schema_accepts(scenario_with("/board/payments/handling_time", text)));
  }
}

TEST_CASE("words are read in any letter case and with any separator, and the schema accepts them") {
  struct WordRow {
    std::string pointer;
    nlohmann::json typed, standard;
  };
  const nlohmann::json effect = {{"step", "effect"}, {"does", "set"}},
                       typed_effect = {{"step", "Effect"}, {"does", "SET"}};
  const std::vector<WordRow> rows = {
      {"/links/0/protocol", "AMQP", "amqp"},
      {"/links/1/protocol", "HTTP/2", "http2"},
      {"/links/1/protocol", "HTTP/1.1", "http1"},
      {"/faults/0/what", "Acknowledgement", "acknowledgment"},
      {"/faults/0/kind", "Lose\u00A0", "lose"},
      {"/board/payments/kind", "Payment Provider", "payment_provider"},
      {"/board/payments/handler", nlohmann::json::array({typed_effect, "ACK"}),
       nlohmann::json::array({effect, "ack"})},
      {"/board/payments/handling_time", "Exponential 1 sec", "exponential 1 s"},
      {"/board/payments/record_kept_for", "Forever", "for ever"},
      {"/board/broker/tries", "Unlimited", "unlimited"},
      {"/board/users/arrivals", "Every\u00A05ms", "every 5 ms"},
      {"/goals/duplicates", "None", "none"},
      {"/goals/settled", "Yes", "yes"},
      {"/variants/every-delivery/expect", "MISS", "miss"},
      {"/variants/id-check/board/payments/handler", "ID-check", "id_check"}};
  for (const WordRow& row : rows) {
    CAPTURE(row.pointer);
    const nlohmann::json typed = scenario_with(row.pointer, row.typed);
    CHECK(told(typed.dump()).empty());
    CHECK(schema_accepts(typed));
    CHECK(ackboard_says({"run", "-"}, typed.dump()).out ==
          ackboard_says({"run", "-"}, scenario_with(row.pointer, row.standard).dump()).out);
  }
  CHECK(told(std::string(kMiniBoard), {.set = {{"links.0.protocol", "AMQP"}}}).empty());
  CHECK_FALSE(told("\"to\": \"broker\"", "\"to\": \"Broker\"").empty());  // a user's own name is exact
}

}  // namespace ackboard::testing::spellings_test
