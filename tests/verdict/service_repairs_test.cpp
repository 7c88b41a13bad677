// `fix` and the advice of `run` on workers with `handlers`.
#include <algorithm>
#include <string>
#include <vector>

#include "io/edit/repaired_file.hpp"
#include "io/text/layout.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/source_files.hpp"
#include "tests/support/texts.hpp"
#include "verdict/repair/advice.hpp"
#include "verdict/repair/code/code.hpp"
#include "verdict/repair/proposals.hpp"
#include "verdict/repair/repair_search.hpp"

namespace ackboard::testing::service_repairs_test {
namespace {

std::string design(const std::string& name) {
  return file_text(source_path("tests/data/services/" + name + ".json"));
}

Variant broken(const std::string& text, ReadOptions options = {}) {
  options.variants = {"broken"};
  return read_scenario(text, options).value().variants.front();
}

Remedy candidate(const Variant& variant, const std::string& topic) {
  const std::vector<Remedy> changes = candidate_changes(variant.board);
  const auto found = std::ranges::find(changes, topic, &Remedy::topic);
  REQUIRE(found != changes.end());
  return *found;
}

std::optional<TriedDesign> changed(const Variant& variant, const Remedy& change) {
  return Screener(variant, {usual_search(0)}).read(changed_document(variant, {change}), {change});
}

// The settings of the advice must give the design that was simulated.
void check_settings(const std::string& text, const Variant& variant, const Remedy& change,
                    const TriedDesign& design) {
  ReadOptions options;
  for (const FixSetting& each : advice_of(variant, repair_with(variant, {change}, design, {}), {}).settings)
    options.set.emplace_back(each.path, each.value);
  CHECK(edit_count(broken(text, options), design.variant) == 0);
}

}  // namespace

TEST_CASE("an idempotency key goes into every handler that makes the call") {
  const std::string text = design("retry-topics");
  const Variant variant = broken(text);
  const Remedy change = candidate(variant, "idempotency key in orders");
  CHECK(change.reason.starts_with(
      "In \"billing\" (`orders`), \"billing\" (`retry-1`) and \"billing\" (`retry-2`), send"));
  const TriedDesign keyed = changed(variant, change).value();
  CHECK(edit_count(variant, keyed.variant) == 3);
  check_settings(text, variant, change, keyed);

  const std::string code = joined(repair_code(variant.board, keyed.variant.board).at(0).lines, "\n");
  for (const std::string name : {"orders", "retry-1", "retry-2"})
    CHECK(contains(code, "-- in the handler " + name + ":\nPOST <bank>"));
  const std::string file = repaired_file(text, keyed.variant, 1, true, true);
  CHECK(file.starts_with(text.substr(0, text.find("\"billing\""))));
  CHECK(edit_count(broken(file), keyed.variant) == 0);
}

TEST_CASE("a new outbox takes the publishes of all handlers of its worker") {
  const Variant variant = broken(design("shop"));
  const Remedy change = candidate(variant, "outbox in place");
  CHECK(change.lists.size() == 4);
  const TriedDesign design = changed(variant, change).value();
  CHECK(design.variant.board.find_part("relay").has_value());
  const std::vector<PartCode> code = repair_code(variant.board, design.variant.board);
  CHECK(contains(joined(code.at(0).lines, "\n"), "VALUES (:business_id, 'shop/paid', :message)"));
}

TEST_CASE("a status is offered one transaction with an outbox row, but not with a direct publish") {
  const auto is_offered = [](const std::string& name, const std::string& topic) {
    return std::ranges::contains(candidate_changes(broken(design(name)).board), topic, &Remedy::topic);
  };
  CHECK(is_offered("credit-saga", "transaction of pending in place"));
  CHECK_FALSE(is_offered("shop", "transaction of submitted in place"));
}

TEST_CASE("fix repairs bugs in the handlers of two workers", "[slow]") {
  const Variant variant = broken(design("notifications"));
  const std::vector<Repair> repairs =
      RepairSearch(variant, {usual_search(1)}, {.repairs = 1, .is_brief = true}).run();
  REQUIRE(repairs.size() == 1);
  const Variant repaired =
      read_scenario(design("notifications"), {.variants = {"repaired"}}).value().variants.front();
  CHECK(edit_count(repairs.front().design.variant, repaired) == 0);
}

TEST_CASE("advice sets a handler as a whole if it gains on_giving_up") {
  const std::string text = design("shipping-join");
  const Variant variant = broken(text);
  const Remedy change = candidate(variant, "undo parcel on giving up in ship");
  const TriedDesign design = changed(variant, change).value();
  CHECK(design.variant.board.handlers.back().compensates());
  check_settings(text, variant, change, design);
}

TEST_CASE("no repair may send a case down the branch of another") {
  const Variant variant = broken(design("credit-saga"));
  Remedy change = candidate(variant, "transaction in reserve");
  CHECK(changed(variant, change).has_value());
  change.change_handler = [](Handler& handler) { handler.steps.at(1).unless.clear(); };
  CHECK_FALSE(changed(variant, change).has_value());
}

}  // namespace ackboard::testing::service_repairs_test
