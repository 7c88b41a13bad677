// The sentences that describe an end state. Rewording them changes only this file.
#include "tests/try/sqlite_shop.hpp"

namespace ackboard::trial::state_wording_test {

using end_state_test::Shop, end_state_test::Texts;

std::string found_after(const Shop::Design& design, const std::string& sql) {
  Shop shop(design);
  shop.after(sql);
  return shop.row().found;
}

std::string found_after_repeat(const Shop::Design& design) {
  return found_after(design, design.handler + ";" + design.handler);
}

Shop::Design orders(const std::string& changes) {
  return {"create table orders(id primary key, status, deliveries default 0, attempts default 0, until)",
          "update orders set " + changes + " where id = '{id}'",
          "insert into orders(id, status, until) values ('{id}', 'new', '2020-01-01')"};
}

TEST_CASE("a failure names the payment, the place and both values", "[wording]") {
  const Shop::Design credits{"create table credits(id, amount)", "insert into credits values ('{id}', 5)"};
  CHECK(found_after_repeat(credits) == "payment 1 written to credits twice");
  CHECK(found_after(credits, "") == "payment 1 never written to credits");
  CHECK(found_after(credits, "insert into credits values ('{id}', 7)") ==
        "payment 1 left with the wrong credits.amount (7 instead of 5)");
  CHECK(found_after(orders("status = 'paid'"), orders("status = 'paying'").handler) ==
        R"(payment 1 left with the wrong orders.status ("paying" instead of "paid"))");
  CHECK(found_after_repeat(orders("until = date(until, '+30 days')")) ==
        "payment 1 left with the wrong orders.until (by 60 days instead of 30)");
  CHECK(found_after_repeat({"create table pots(name primary key, balance); insert into pots values ('a', 0), "
                            "('b', 0)",
                            "update pots set balance = balance + iif(name = 'a', 9.99, -9.99)"}) ==
        "pots.balance credited 3 times for 2 payments: 29.97 instead of 19.98");
  const Shop::Design quota{"create table users(id primary key, quota)",
                           "update users set quota = quota + 500 where id = '{id}'",
                           "insert into users values ('{id}', 100)"};
  CHECK(found_after_repeat(quota) == "payment 1 credited twice: 1,000 instead of 500 in users.quota");
  CHECK(found_after(quota, "") == "payment 1 never credited: 0 instead of 500 in users.quota");
  Shop shop(orders("status = 'paid'"));
  shop.after_decline(orders("status = 'paid'").handler);
  CHECK(shop.row().found == "payment 1 declined, but written to orders.status");
}

TEST_CASE("a wrong request is described by its terms", "[wording]") {
  Shop shop({"", ""});
  const Values first{{"amount", "600"}, {"to", "a"}}, second{{"amount", "399"}, {"to", "b"}};
  shop.after("");
  for (Run& run : shop.history.runs) {
    for (Job& job : run.jobs) job.charges = {{"/transfers", {first, second}}};
  }
  shop.history.baseline = baseline_of(shop.options, shop.history);
  const auto found = [&](const std::vector<Values>& sent) {
    shop.history.runs.back().jobs.front().charges["/transfers"] = sent;
    return shop.row().found;
  };
  CHECK(found({first}) == "payment 1 never sent to /transfers (to=b)");
  CHECK(found({first, first, second}) == "payment 1 sent to /transfers (to=a) twice");
  CHECK(found({first, {{"amount", "399"}, {"to", "a"}}}) ==
        R"(payment 1 sent to /transfers wrongly (to "a" instead of "b"))");
}

TEST_CASE("a question has one line, and its rows", "[wording]") {
  Shop shop(orders("status = 'paid', deliveries = deliveries + 1"));
  shop.after_repeat();
  const Question question = shop.answer().questions.at(0);
  CHECK(question.lines.at(0).starts_with("orders.deliveries: by 2 instead of 1, after "));
  CHECK(question.cases.at(0).evidence ==
        Texts{"orders.deliveries changed by 2 instead of 1",
              "Changed in orders: id={id}, deliveries=0 -> 2, status=new -> paid"});
}

TEST_CASE("a result lists what was compared and what was ignored", "[wording]") {
  Shop::Design design = orders("status = 'paid', attempts = attempts + 1");
  design.schema += "; create table audit(id)";
  design.handler += "; insert into audit values ('{id}')";
  design.compare = "not audit";
  Shop shop(design);
  shop.after_repeat();
  CHECK(shop.answer().compared == Texts{"in shop.db: orders", "in what it sends: /charges"});
  CHECK(shop.answer().ignored == Texts{"by --compare: audit"});
}

}  // namespace ackboard::trial::state_wording_test
