// Which tables and values of a store are compared, and how. No test here starts a process.
#include <boost/algorithm/hex.hpp>

#include "tests/try/sqlite_shop.hpp"
#include "try/live/pickle.hpp"

namespace ackboard::trial::stored_values_test {

using end_state_test::passes, end_state_test::too_little, end_state_test::too_much, end_state_test::unclear;
using end_state_test::Shop, end_state_test::start_of_shop;

TEST_CASE("a table that starts with the name of a full-text index is compared", "[state]") {
  if (sqlite3_libversion_number() < 3'037'000) SKIP_TEST("SQLite is older than 3.37");
  for (const std::string table : {"product_sales", "\"product_sales\""}) {
    const std::string sell = "insert into product_sales values ('{id}', 999);",
                      index = "insert into product values ('{id}');";
    Shop shop({"create virtual table product using fts5(title); create table " + table + "(id, amount)",
               sell + index});
    CHECK(shop.history.stores.places.size() == 1);
    CHECK(shop.after(sell + index) == passes());
    CHECK(shop.after_repeat() == too_much("product_sales"));
  }
}

// Each payment sets a column of one shared row to this expression.
Shop::Design shared_list(const std::string& start, const std::string& next) {
  return {"create table accounts(id primary key, tickets); insert into accounts values (1, " + start + ")",
          "update accounts set tickets = " + next};
}

TEST_CASE("a list is compared by what was added, in any format and at any length", "[state]") {
  for (const auto& design : {shared_list("'{old}'", "rtrim(tickets, '}') || ',gift}'"),
                             shared_list("null", "'gift;' || coalesce(tickets, '')"),
                             shared_list("printf('%.1965c', 'x')", "tickets || ' gift'")}) {
    INFO(design.handler);
    Shop shop(design);
    CHECK(shop.after(design.handler) == passes());
    CHECK(shop.after_repeat() == too_much("accounts.tickets"));
    CHECK(shop.after("").places == too_little("accounts.tickets").places);
  }
}

TEST_CASE("a long value shows a change beyond its kept start", "[state]") {
  const auto with_end = [](const std::string& end) {
    TableWriter table(std::make_shared<RowFile>());
    std::string row;
    pack_column(row, "text", std::string(3'000, 'x') + end);
    table.add(row);
    Snapshot snapshot;
    snapshot.add({"store", "notes"}, table);
    return snapshot;
  };
  const RowChange update = changes_between(with_end("999"), with_end("499"), {}).at(0);
  CHECK(update.before == Values{{"text", "...999"}});
  CHECK(update.after == Values{{"text", "...499"}});
  CHECK(changes_between({}, with_end("999"), {}).at(0).after !=
        changes_between({}, with_end("499"), {}).at(0).after);
}

TEST_CASE("a pickle is read as JSON, and a damaged one is not read", "[state]") {
  // SimpleNamespace(a=[999, -70000, 2**40, 1.5, True, None], b=("a", {7}), c=Decimal("9.99"))
  const std::string protocol_2 =
      "80026374797065730a53696d706c654e616d6573706163650a7100295271017d71022858010000006171035d"
      "7104284de7034a90eefeff8a06000000000001473ff8000000000000884e6558010000006271056803635f5f"
      "6275696c74696e5f5f0a7365740a71065d71074b076185710852710986710a580100000063710b6364656369"
      "6d616c0a446563696d616c0a710c5804000000392e3939710d85710e52710f75622e";
  const std::string protocol_5 =
      "8005957b000000000000008c057479706573948c0f53696d706c654e616d6573706163659493942952947d94"
      "288c0161945d94284de7034a90eefeff8a06000000000001473ff8000000000000884e658c01629468058f94"
      "284b079086948c0163948c07646563696d616c948c07446563696d616c9493948c04392e3939948594529475"
      "622e";
  for (const std::string& digits : {protocol_2, protocol_5}) {
    const std::string bytes = boost::algorithm::unhex(digits);
    CHECK(unpickled(bytes).value_or("") ==
          R"({"a":[999,-70000,1099511627776,1.5,true,null],"b":["a",[7]],"c":"9.99"})");
    for (std::size_t at = 0; at < bytes.size(); ++at)
      CHECK_NOTHROW(unpickled(std::string(bytes).erase(at, 1)));
  }
  CHECK(!unpickled("\x80\x04s."));
  CHECK(!unpickled("\x80\x04N" + std::string(60'000, '\x85') + "."));  // nested tuples
}

TEST_CASE("the next day excuses no value that only looks like a date", "[state]") {
  const auto fails = [](const std::string& usual, const std::string& later) {
    const auto row = [](const std::string& values) {
      return "insert into plans values ('{id}', " + values + ")";
    };
    return Shop({"create table plans(id, status, total)", row(usual)}).status_on_next_day(row(later), 1) ==
           ExitStatus::goal_missed;
  };
  CHECK(fails("'due 2026-12', 5", "'due 2027-01', 4"));
  CHECK(fails("'paid', 19.9875", "'paid', 17.9875"));
  CHECK(fails("'plan 1000-20', 5", "'plan 1000-10', 5"));
}

TEST_CASE("a long number that differs on the next day is excused only if it is a time", "[state]") {
  const auto fails = [](std::int64_t usual, std::int64_t later) {
    const auto credit = [](std::int64_t amount) {
      return "insert into ledger values ('{id}', " + std::to_string(amount) + ")";
    };
    return Shop({"create table ledger(id, amount)", credit(usual)}).status_on_next_day(credit(later), 1) ==
           ExitStatus::goal_missed;
  };
  for (const std::int64_t amount : {1'500, 15'000'000, 20'100'110, 1'900'000'000})
    CHECK(fails(amount, amount / 10 * 9));
  const std::int64_t now = start_of_shop();
  const auto renew = [](std::int64_t until) {
    return "insert into plans values ('{id}', 'until " + std::to_string(until) + "')";
  };
  CHECK(Shop({"create table plans(id, status)", renew(now)}).status_on_next_day(renew(now + 86'400), 1) !=
        ExitStatus::goal_missed);
}

TEST_CASE("a flag is compared, although its name suggests a time", "[state]") {
  for (const std::string column : {"cancel_at_period_end", "will_cancel"}) {
    const std::string insert = "insert into subscriptions values ('{id}', ";
    Shop shop({"create table subscriptions(id, " + column + ")", insert + "'t')"});
    CHECK(shop.after(insert + "'t')") == passes());
    CHECK(shop.after(insert + "'f')") == unclear(Allowance::different, "subscriptions." + column));
  }
}

}  // namespace ackboard::trial::stored_values_test
