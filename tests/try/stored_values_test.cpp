// Which tables and values of a store are compared, and how. No test here starts a process.
#include "tests/try/sqlite_shop.hpp"

namespace ackboard::trial::stored_values_test {

using end_state_test::Shop;

TEST_CASE("a table that starts with the name of a full-text index is compared", "[state]") {
  if (sqlite3_libversion_number() < 3'037'000) SKIP_TEST("SQLite is older than 3.37");
  for (const std::string table : {"product_sales", "\"product_sales\""}) {
    const std::string sell = "insert into product_sales values ('{id}', 999);",
                      index = "insert into product values ('{id}');";
    Shop shop({"create virtual table product using fts5(title); create table " + table + "(id, amount)",
               sell + index});
    CHECK(shop.history.stores.places.size() == 1);
    CHECK(shop.after(sell + index).empty());
    CHECK(shop.after_repeat() == "payment 1 written to product_sales twice");
  }
}

}  // namespace ackboard::trial::stored_values_test
