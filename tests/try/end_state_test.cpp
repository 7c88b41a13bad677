// The comparison of end states, without any process. state_wording_test.cpp checks its sentences.
#include <boost/algorithm/string/join.hpp>

#include "tests/try/sqlite_shop.hpp"
#include "try/core/guess/messages.hpp"

namespace ackboard::trial::end_state_test {

constexpr const char* kOrders =
    "create table orders(id primary key, status, deliveries default 0, attempts default 0, last_error, "
    "updated_at);";
constexpr const char* kNewOrder =
    "insert into orders(id, status, updated_at) values ('{id}', 'new', '2020-01-01 10:00:00')";

std::string update(const std::string& changes) {
  return "update orders set " + changes + " where id = '{id}';";
}

// Whether the trial is inconclusive, and its verdict names the place.
bool has_doubt_about(const Shop& shop, const std::string& place) {
  return shop.status() == ExitStatus::inconclusive &&
         verdict_line(shop.answer()).find(place) != std::string::npos;
}

TEST_CASE("a missing row that only describes what happened is unclear", "[state]") {
  const std::string credit = "insert into credits values ('{id}', 999);";
  Shop shop({"create table credits(id, amount); create table timeline(ref, action)",
             credit + "insert into timeline values ('{id}', 'handled')"});
  CHECK(shop.after(credit) == unclear(Allowance::missing, "timeline"));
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
    CHECK(shop.after_repeat() == too_much("subs.until"));
  }
}

TEST_CASE("the name and the amounts of a table decide whether a repeated row fails", "[state]") {
  const auto repeat = [](const std::string& table, const std::string& column) {
    return Shop({"create table " + table + "(payment, " + column + ")",
                 "insert into " + table + " values ('{id}', 10)"})
        .after_repeat();
  };
  for (const std::string table : {"credit_events", "BalanceHistory", "event_tickets", "catalog", "pedidos",
                                  "worker_earnings", "payment_history"})
    CHECK(repeat(table, "credits") == too_much(table));
  for (const std::string table : {"audit_log", "shop_auditlog", "WebhookEvent", "payment_attempts",
                                  "wallet_webhookeventtrigger", "outbox", "shop_historicalorder"})
    CHECK(repeat(table, "amount") == passes());
  for (const std::string table : {"payment_log", "payroll_runs", "carbon_offsets", "payout_batches"})
    CHECK(repeat(table, "amount") == unclear(Allowance::extra, table));
  CHECK(repeat("payment_log", "level") == passes());
  CHECK(repeat("deliveries", "level") == unclear(Allowance::extra, "deliveries"));
  CHECK(repeat("spuren", "stufe") == unclear(Allowance::extra, "spuren"));
  CHECK(Shop({"create table belege(id, betrag)", "insert into belege values ('{id}', 999)"}).after_repeat() ==
        too_much("belege"));  // the event's amount
}

TEST_CASE("a history that holds the payment's amount under any name is not ignored", "[state]") {
  const auto repeated = [](const std::string& value) {
    return Shop({"create table payment_history(id, value)",
                 "insert into payment_history values ('{id}', " + value + ")"})
        .after_repeat();
  };
  CHECK(repeated("999") == too_much("payment_history"));
  CHECK(repeated("200") == passes());
}

TEST_CASE("a repeated event is a question, unless every redelivery adds one", "[state]") {
  Shop shop({"create table event(name, data)", "insert into event values ('order_placed', '{id}')"});
  shop.after_repeat();
  CHECK(has_doubt_about(shop, "in event"));
  shop.history.runs.back().faults.front().moment.kind = MomentKind::acknowledged;
  CHECK(shop.status() == ExitStatus::all_met);
}

TEST_CASE("a declined booking must not be confirmed, even without the ID of a charge", "[state]") {
  Shop shop({"create table bookings(id, status, charge_id)",
             "insert into bookings values ('{id}', 'confirmed', hex(randomblob(9)))"});
  CHECK(shop.after_decline("insert into bookings values ('{id}', 'open', null)") == passes());
  CHECK(shop.after_decline("insert into bookings values ('{id}', 'confirmed', null)") ==
        unpaid("bookings.status"));
}

TEST_CASE("an unknown counter is unclear, until an option or a named effect decides", "[state]") {
  Shop::Design design{kOrders, update("status = 'paid', deliveries = deliveries + 1"), kNewOrder};
  Shop shop(design);
  CHECK(shop.after_repeat() == unclear(Allowance::extra, "orders.deliveries"));
  shop.options.settings["effects"] = "true";
  CHECK(shop.after_repeat() == passes());
  design.compare = "not orders.deliveries";
  CHECK(Shop(design).after_repeat() == passes());
  design.compare = "orders.deliveries";
  CHECK(Shop(design).after_repeat() == too_much("orders.deliveries"));
  design.compare = "ordres";
  CHECK_THAT(baseline_error(Shop(design).history), Catch::Contains("\"orders\""));
}

TEST_CASE("attempts, errors and timestamps may differ, but a status may not", "[state]") {
  const std::string pay = update("status = 'paid', attempts = attempts + 1, updated_at = datetime('now')");
  Shop shop({kOrders + std::string("create table audit(id)"), pay + "insert into audit values ('{id}')",
             kNewOrder});
  CHECK(shop.after(update("attempts = 3, last_error = 'timeout'") + pay) == passes());
  CHECK(shop.after(update("status = 'paying'")) == wrong("orders.status"));
  CHECK(shop.after("") == too_little("orders.status"));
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
  CHECK(shop.after(add("credits")) == passes());
  CHECK(shop.after_repeat() == too_much("users.data.credits"));
}

TEST_CASE("an extra row fails only if it repeats the usual one", "[state]") {
  const auto row = [](const std::string& values) {
    return "insert into payments values ('{id}', " + values + ");";
  };
  Shop shop(
      {"create table payments(id, status, amount); create table reviews(id); create table failed_jobs(id)",
       row("'paid', 5")});
  CHECK(shop.after_repeat() == too_much("payments"));
  CHECK(shop.after(row("'paid', 7")) == wrong("payments.amount"));
  CHECK(shop.after(row("'failed', 5") + row("'paid', 5")) == unclear(Allowance::extra, "payments"));
  CHECK(shop.after(row("'paid', 5") + row("'paid', -5") + row("'paid', 5")) ==
        unclear(Allowance::extra, "payments"));
  CHECK(shop.after(row("'failed', 5") + row("'failed', 5")) == wrong("payments.status"));
  CHECK(shop.after(row("'paid', 5") + "insert into reviews values ('{id}')") ==
        unclear(Allowance::extra, "reviews"));
  CHECK(shop.after(row("'paid', 5") + "insert into failed_jobs values ('{id}')") == passes());
}

TEST_CASE("a second event may add its own record, but no shipment", "[state]") {
  const std::string first =
      "insert into vistos values ('evt_{id}'); insert into shipments values ('evt_{id}', '{id}');";
  Shop shop({"create table vistos(id primary key); create table shipments(cause primary key, ref)", first});
  CHECK(shop.after(first + "insert into vistos values ('evt_2_{id}')") == passes());
  CHECK(shop.after(first + "insert into shipments values ('evt_2_{id}', '{id}')") == too_much("shipments"));
}

TEST_CASE("an allowance is business data, and a total of deliveries may not be", "[state]") {
  const auto repeat = [](const std::string& column) {
    return Shop({"create table users(id, " + column + ")",
                 "update users set " + column + " = " + column + " + 1 where id = '{id}'",
                 "insert into users values ('{id}', 0)"})
        .after_repeat();
  };
  for (const std::string column : {"request_credits", "requests_remaining", "token_count"})
    CHECK(repeat(column) == too_much("users." + column));
  CHECK(repeat("total_deliveries") == unclear(Allowance::extra, "users.total_deliveries"));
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

TEST_CASE("a row of an outbox must not be lost", "[state]") {
  CHECK(Shop({"create table outbox(body)", "insert into outbox values ('{id}')"}).after("") ==
        too_little("outbox"));
}

TEST_CASE("a message in an outbox may be repeated, but keeps its type and its price", "[state]") {
  const auto message = [](const std::string& type, const std::string& amount) {
    return "insert into outbox values ('{id}', '" + type + "', json_object('amount', " + amount + "));";
  };
  Shop shop({"create table outbox(id, event_type, payload)", message("payout.requested", "899")});
  CHECK(shop.after_repeat() == passes());
  CHECK(shop.after(message("payout.requested", "999")) == wrong("outbox.payload.amount"));
  CHECK(shop.after(message("order.failed", "899")) == wrong("outbox.event_type"));
  CHECK(shop.after(message("payout.requested", "899") + message("payout.requested", "0")) ==
        unclear(Allowance::different, "outbox.payload.amount"));
  CHECK(shop.after_decline(message("order.declined", "899")) == passes());
  CHECK(shop.after_decline(message("payout.requested", "899")) == unpaid("outbox"));
}

TEST_CASE("a published message may be repeated, but keeps its price", "[state]") {
  History history;
  record_message(history.runs.emplace_back().jobs.emplace_back(), "payouts",
                 R"({"data": {"amount": 9.90, "try": 1}})");
  Job job;
  record_message(job, "payouts", R"({"data":{"try":2,"amount":"9.9"}})");
  record_message(job, "payouts", R"({"type": "delayed"})");
  CHECK(wrong_message_terms(history, job, "payouts").empty());
  record_message(job, "payouts", R"({"data": {"amount": 0}})");
  CHECK_THAT(wrong_message_terms(history, job, "payouts"), Catch::Contains("amount"));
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
  CHECK(outcome(row("claimed_at", "sending", now)) == Outcome::inconclusive);

  CHECK(outcome(row("locked_until", "sending", "datetime('now', '-5 seconds')")) == Outcome::lost);
  CHECK(outcome(row("locked_until", "sent", soon)) == Outcome::lost);
  CHECK(outcome(row("next_attempt_at", "dead", soon)) == Outcome::lost);
  CHECK(outcome(row("updated_at", "sending", now)) == Outcome::lost);

  shop.history.traits.sees_commits = true;  // the SQL now shows whether a claim ever expires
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
    CHECK(shop.after_related({add, credit("5")}) ==
          Result{Outcome::lost,
                 {{Allowance::missing, "wallets.balance"}, {Allowance::missing, "ledger.balance_after"}}});
  }
  SECTION("the second payment is skipped") {
    CHECK(shop.after_related({add, ""}) == too_little("ledger"));
    CHECK(shop.row().broken_jobs == std::vector{2U});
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

TEST_CASE("a declined payment fails only with the changes of a success", "[state]") {
  const std::string record = "insert into marks values ('{id}'); insert into items values ('{id}', 2);",
                    take = "update stock set units = units - 1;";
  const std::string fail = update("status = 'declined'") + record;
  Shop shop({kOrders + std::string("create table marks(id primary key); create table items(id, quantity); "
                                   "create table stock(units); insert into stock values (99)"),
             update("status = 'paid'") + record + take, kNewOrder});
  CHECK(shop.after_decline("") == passes());
  CHECK(shop.after_decline(fail) == passes());
  CHECK(shop.after_decline(update("status = 'paid'")) == unpaid("orders.status"));
  CHECK(shop.after_decline(fail + take) == unpaid("stock.units"));
}

TEST_CASE("a decline that is recorded at each delivery is no success", "[state]") {
  const auto row = [](const std::string& success) {
    return "insert into payments values ('{id}', 999, " + success + ");";
  };
  Shop shop({"create table payments(id, amount, success)", row("1")});
  CHECK(shop.after_decline(row("0") + row("0")) == passes());
  CHECK(shop.after_decline(row("1") + row("1")) == unpaid("payments"));
}

TEST_CASE("a trial that compares nothing, or cannot read a table, does not pass", "[state]") {
  Shop shop({"create table processed_events(id)", "insert into processed_events values ('{id}')"});
  shop.history.stores.unread[{"shop.db", "ledger"}] = kTooLarge;
  CHECK(has_doubt_about(shop, "ledger"));
  shop.history.baseline.operations.clear();
  CHECK_THAT(baseline_error(shop.history), Catch::Contains("--compare \"processed_events\""));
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
  CHECK(baseline_error(shop.history).empty());
  CHECK(harms({second, first}).empty());
  CHECK(harms({first}) == std::set{Harm::missing_charge});
  CHECK(harms({first, first, second}) == std::set{Harm::duplicate_charge});
  CHECK(harms({first, transfer("a", "399")}) == std::set{Harm::wrong_charge});
}

}  // namespace ackboard::trial::end_state_test
