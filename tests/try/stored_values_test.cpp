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

// Each payment sets a column of one shared row to this expression.
Shop::Design shared_list(const std::string& start, const std::string& next) {
  return {"create table accounts(id primary key, vouchers); insert into accounts values (1, " + start + ")",
          "update accounts set vouchers = " + next};
}

TEST_CASE("a list is compared by what was added, in any format and at any length", "[state]") {
  for (const auto& design : {shared_list("'{old}'", "rtrim(vouchers, '}') || ',gift}'"),
                             shared_list("null", "'gift;' || coalesce(vouchers, '')"),
                             shared_list("printf('%.1965c', 'x')", "vouchers || ' gift'")}) {
    INFO(design.handler);
    Shop shop(design);
    CHECK(shop.after(design.handler).empty());
    CHECK(shop.after_repeat() == "accounts.vouchers changed too much (new elements: 3 instead of 2)");
    CHECK(shop.after("") == "accounts.vouchers changed too little (new elements: 1 instead of 2)");
  }
}

TEST_CASE("a list of generated codes is compared by its length", "[state]") {
  const Shop::Design design = shared_list("'old'", "vouchers || ',c' || hex(randomblob(8))");
  Shop shop(design);
  CHECK(shop.after(design.handler).empty());
  CHECK(shop.after_repeat() == "unclear: accounts.vouchers");
}

TEST_CASE("a list may record other events, drop old elements, or log the time", "[state]") {
  Shop shop(shared_list("'old'", "vouchers || ',{id}'"));
  CHECK(shop.after_repeat() == "accounts.vouchers changed too much (new elements: 3 instead of 2)");
  CHECK(shop.after("update accounts set vouchers = vouchers || ',{id},{id}_2'").empty());
  CHECK(shop.after("update accounts set vouchers = vouchers || ',{id}_2'").empty());
  CHECK(shop.after("update accounts set vouchers = '{id}'").empty());
  CHECK(Shop(shared_list("'old'", "vouchers || ',seen ' || datetime()")).after_repeat().empty());
}

}  // namespace ackboard::trial::stored_values_test
