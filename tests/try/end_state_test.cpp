// The comparison of end states, without any process. state_wording_test.cpp checks its sentences.
#include <boost/algorithm/string/join.hpp>

#include "tests/try/sqlite_shop.hpp"

namespace ackboard::trial::end_state_test {

constexpr const char* kOrders =
    "create table orders(id primary key, status, deliveries default 0, attempts default 0, last_error, "
    "updated_at);";
constexpr const char* kNewOrder =
    "insert into orders(id, status, updated_at) values ('{id}', 'new', '2020-01-01 10:00:00')";

std::string update(const std::string& changes) {
  return "update orders set " + changes + " where id = '{id}';";
}

// Whether the trial is inconclusive, and a question names the place.
bool has_doubt_about(const Shop& shop, const std::string& place) {
  return shop.status() == ExitStatus::inconclusive &&
         std::ranges::any_of(shop.answer().questions, [&](const Question& each) {
           return each.lines.at(0).find(place) != std::string::npos;
         });
}

TEST_CASE("a row that is missing on the next day never passes", "[state]") {
  const std::string credit = "insert into credits values ('{id}', 999)";
  Shop shop({"create table credits(id, amount)", credit});
  CHECK(shop.status_on_next_day(credit, 1) == ExitStatus::all_met);
  CHECK(shop.status_on_next_day("", 0) == ExitStatus::goal_missed);
  CHECK(shop.row().harms == std::set{Harm::missing_effect});
  CHECK(shop.status_on_next_day(credit + "; delete from credits where id = '{id}'", 2) ==
        ExitStatus::inconclusive);
  CHECK(shop.row().doubt == Doubt::may_have_expired);
}

TEST_CASE("a period that is extended twice fails, however the time is stored", "[state]") {
  for (const auto& [start, later] : std::vector<std::pair<std::string, std::string>>{
           {"'2020-01-01'", "date(until, '+30 days')"},
           {"datetime('now')", "datetime(until, '+30 days')"},
           {"strftime('%s') * 1000", "until + 2592000000"},
           {"null", "datetime(coalesce(until, 'now'), '+30 days')"}}) {
    const std::string extend = "update subs set until = " + later + " where id = '{id}'";
    Shop shop({"create table subs(id, until)", extend, "insert into subs values ('{id}', " + start + ")"});
    CHECK(shop.after(extend) == passes());
    CHECK(is_break(shop.after_repeat().outcome));
  }
}

TEST_CASE("an unknown counter is a question, until --compare decides", "[state]") {
  Shop::Design design{kOrders, update("status = 'paid', deliveries = deliveries + 1"), kNewOrder};
  Shop shop(design);
  CHECK(shop.after_repeat() == unclear(Allowance::extra, "orders.deliveries"));
  design.compare = "not orders.deliveries";
  CHECK(Shop(design).after_repeat() == passes());
  design.compare = "orders.deliveries";
  CHECK(Shop(design).after_repeat() == too_much("orders.deliveries"));
  design.compare = "ordres";
  CHECK_THAT(check_baseline(Shop(design).history).error_or(""), Catch::Contains("\"orders\""));
}

TEST_CASE("rows that an ORM links by generated IDs are counted", "[state]") {
  const std::string invoice =
      "insert into invoices(uuid, ref, made_by, made) values (hex(randomblob(16)), '{id}', {process}, "
      "datetime('now'));";
  const std::string line = "insert into lines(invoice_id, cents) select max(id), 499 from invoices;";
  Shop shop(
      {"create table invoices(id integer primary key, uuid, ref, made_by, made); create table lines(id "
       "integer primary key, invoice_id, cents)",
       invoice + line});
  CHECK(shop.after(invoice + line) == passes());
  CHECK(shop.after(invoice) == too_little("lines"));
  CHECK(shop.after(invoice + line + line) == too_much("lines"));
}

TEST_CASE("a shared balance is compared by its change, apart from what a start writes", "[state]") {
  const std::string pay =
      "update pots set balance = balance + iif(name = 'shop', 9.99, -9.99), latest = '{id}';";
  Shop shop({.schema = "create table pots(name primary key, balance, latest); create table boots(at)",
             .handler = pay,
             .at_start = "insert or ignore into pots values ('shop', 50, null), ('bank', 0, null); insert "
                         "into boots values (1), (2)"});
  CHECK(shop.history.fault_free_runs == 3);
  CHECK(shop.after(pay + "insert into boots values (1), (2)") == passes());
  CHECK(shop.after_repeat() == too_much("pots.balance"));
}

TEST_CASE("two payments must not continue a running balance from the same row", "[state]") {
  const auto entry = [](const std::string& step) {
    return "insert into ledger select '{id}', 999, coalesce(max(balance_after), 0) + " + step +
           " from ledger";
  };
  Shop shop({"create table ledger(id, amount, balance_after)", entry("999")});
  CHECK(shop.after_race(entry("999")) == passes());
  CHECK(shop.after_race(entry("0")) == wrong("ledger.balance_after"));
}

TEST_CASE("two payments must not store the same charge", "[state]") {
  const std::string insert = "insert into orders select '{id}', 'paid', ",
                    own = insert + "'ch_' || hex(randomblob(4))";
  Shop shop({"create table orders(id, status, charge_id)", own});
  CHECK(shop.after_race(own) == passes());
  CHECK(shop.after_race(insert + "charge_id from orders order by rowid desc limit 1") ==
        wrong("orders.charge_id"));
}

TEST_CASE("the members of a JSON column are compared separately", "[state]") {
  const auto add = [](const std::string& member) {
    return "update users set data = json_set(data, '$." + member + "', json_extract(data, '$." + member +
           "') + 5) where id = '{id}';";
  };
  Shop shop({"create table users(id, data)", add("credits") + add("retries"),
             R"(insert into users values ('{id}', '{"credits": 1, "retries": 0}'))"});
  CHECK(shop.after(add("credits")) == unclear(Allowance::missing, "users.data.retries"));
  CHECK(shop.after_repeat() == too_much("users.data.credits"));
}

TEST_CASE("business data that changes unevenly without faults prevents a pass", "[state]") {
  const Shop random({"create table pot(balance); insert into pot values (0)",
                     "update pot set balance = balance + {process}"});
  CHECK(has_doubt_about(random, "pot.balance"));
  const Shop late({"create table orders(id)", "insert into orders select '{id}' where {process} = 701"});
  CHECK(has_doubt_about(late, "orders"));
  const Shop skips_a_run(
      {"create table orders(id); create table pot(balance); insert into pot values (0)",
       "insert into orders values ('{id}'); update pot set balance = balance + 5 where {process} <> 702"});
  CHECK(has_doubt_about(skips_a_run, "pot.balance"));
}

TEST_CASE("a natural order that books twice does not excuse a late event", "[state]") {
  const std::string book = "insert into ledger values ('{id}', 499, 'hunter2');";
  Shop shop({"create table ledger(id, amount, api_key)", book});
  shop.after_two_events(book + book);
  CHECK(shop.after_two_events(book + book) == too_much("ledger"));
  const std::string evidence = boost::join(shop.row().evidence, " ");
  CHECK_THAT(evidence, Catch::Contains("499") && !Catch::Contains("hunter2"));
}

TEST_CASE("a row that waits for its lease or its retry is not lost yet", "[state]") {
  const auto row = [](const std::string& column, const std::string& status, const std::string& time) {
    return "insert into outbox(id, status, " + column + ") values ('{id}', '" + status + "', " + time + ")";
  };
  const std::string now = "datetime('now')", soon = "datetime('now', '+5 minutes')";
  Shop shop({"create table outbox(id, status, locked_until, next_attempt_at, claimed_at, updated_at)",
             row("locked_until", "sent", soon)});
  const auto outcome = [&](const std::string& sql) { return shop.after_waiting(sql).outcome; };
  CHECK(outcome(row("locked_until", "sending", soon)) == Outcome::inconclusive);
  CHECK_THAT(shop.row().found, Catch::Contains("outbox.locked_until"));
  CHECK(outcome(row("next_attempt_at", "failed", "strftime('%s') + 60")) == Outcome::inconclusive);
  CHECK(outcome(row("locked_until", "new", "datetime('now', '-175 minutes') || '-03'")) ==
        Outcome::inconclusive);

  CHECK(outcome(row("locked_until", "sending", "datetime('now', '-5 seconds')")) == Outcome::lost);
  CHECK(outcome(row("locked_until", "sent", soon)) == Outcome::lost);
  CHECK(outcome(row("updated_at", "sending", now)) == Outcome::lost);

  CHECK(outcome(row("claimed_at", "sending", now)) == Outcome::lost);
  shop.history.traits.aged_columns = {"updated_at"};
  CHECK(outcome(row("updated_at", "sending", now)) == Outcome::inconclusive);
}

TEST_CASE("the payments of one customer must end as they do in turn", "[state]") {
  const auto credit = [](const std::string& balance) {
    return "insert into wallets values ('{customer}', 5, '{id}') on conflict do update set latest = '{id}', "
           "balance = " +
           balance + "; insert into ledger select '{id}', id, balance from wallets where id = '{customer}'";
  };
  const std::string add = credit("balance + 5");
  Shop shop(
      {"create table wallets(id primary key, balance, latest); create table ledger(payment, customer, "
       "balance_after)",
       add});
  SECTION("a race loses an update") {
    CHECK(shop.after_related({add, add}) == passes());
    CHECK(shop.after_related({add, add}) == passes());
    const Result raced = shop.after_related({add, credit("5")});
    CHECK(raced.outcome == Outcome::lost);
    CHECK(raced.places.contains({Allowance::different, "wallets.balance"}));
  }
  SECTION("the second payment is skipped") {
    CHECK(shop.after_related({add, ""}) == unclear(Allowance::once, "ledger"));
  }
}

TEST_CASE("a late event may be ignored or applied, but must not undo the newer one", "[state]") {
  const std::string pay = update("status = 'paid'") + "insert into notices values ('{id}', 'thanks');";
  const std::string notice = "insert into notices values ('{id}', 'wait');",
                    older = update("status = 'pending'") + notice;
  Shop shop({kOrders + std::string("create table notices(id, text)"), pay, kNewOrder});
  CHECK(shop.after_two_events(older + pay) == passes());
  CHECK(shop.after_two_events(pay) == passes());
  CHECK(shop.after_two_events(pay + notice) == passes());
  CHECK(shop.after_two_events(pay + older) == wrong("orders.status"));
}

TEST_CASE("a trial that cannot read a table does not pass", "[state]") {
  Shop shop({"create table processed_events(id)", "insert into processed_events values ('{id}')"});
  shop.history.stores.unread[{"shop.db", "ledger"}] = kTooLarge;
  CHECK(has_doubt_about(shop, "ledger"));
}

TEST_CASE("provider operations are compared with their terms", "[state]") {
  Shop shop({"", ""});
  const auto transfer = [](const char* seller, const char* amount) {
    return Values{{"amount", amount}, {"to", seller}};
  };
  const Values first = transfer("a", "600"), second = transfer("b", "399");
  shop.after("");
  for (Run& run : shop.history.runs) {
    for (Job& job : run.jobs) job.charges = {{"/transfers", {first, second}}};
  }
  shop.history.runs.front().jobs.front().charges["/v1/handshake"].emplace_back();  // once for each process
  shop.history.baseline = baseline_of(shop.options, shop.history);
  const auto harms = [&](const std::vector<Values>& sent) {
    shop.history.runs.back().jobs.front().charges["/transfers"] = sent;
    return shop.row().harms;
  };
  CHECK(check_baseline(shop.history).has_value());
  CHECK(harms({second, first}).empty());
  CHECK(harms({first}) == std::set{Harm::missing_charge});
  CHECK(harms({first, first, second}) == std::set{Harm::duplicate_charge});
  CHECK(harms({first, transfer("a", "399")}) == std::set{Harm::wrong_charge});
}

}  // namespace ackboard::trial::end_state_test
