// Under a contract, the look of a value decides no verdict. The seed selects the date and the values.
#include <iomanip>
#include <sstream>

#include "tests/try/recording.hpp"
#include "tests/try/sqlite_shop.hpp"
#include "try/core/compare/series.hpp"
#include "try/core/compare/standard.hpp"

namespace ackboard::trial::values_test {

using end_state_test::passes, end_state_test::too_much, end_state_test::wrong;
using end_state_test::Shop, end_state_test::start_of_shop;
using recordings_test::files_in, recordings_test::kFolder, recordings_test::Recording;

constexpr std::int64_t kHour = 3'600, kDay = 24 * kHour;

Shop strict_shop(Shop::Design design) {
  if (design.contract.empty()) design.contract = "{}";
  return Shop(std::move(design));
}

std::string new_row(const std::string& value) { return "insert into t values ('{id}', " + value + ");"; }
std::string update(const std::string& value) { return "update t set x = " + value + " where id = '{id}';"; }
constexpr const char* kTable = "create table t(id primary key, x);";

// Draws a usual value and another one that looks much like it.
class Lookalikes {
 public:
  std::pair<std::string, std::string> next(std::int64_t now_s) {
    constexpr std::array kForms{"%H:%M",
                                "%H:00",
                                "%H:%M:%S",
                                "%Y",
                                "%Y%m",
                                "%Y%m%d",
                                "%Y-%m",
                                "%Y-%m-%d",
                                "%d.%m.%Y",
                                "%m/%d/%Y",
                                "%A",
                                "%a",
                                "%B",
                                "%b %d",
                                "%Y-%m-%d %H:%M:%S",
                                "%Y-%m-%dT%H:00:00Z",
                                "%s",
                                "%s000",
                                "%d.%H",
                                "R-%Y-%d",
                                "until %Y-%m-%d",
                                "%A at %H:%M",
                                "plan %j",
                                "[%s]"};
    constexpr std::array<std::int64_t, 8> kDistances{0,    0,        kHour,     -kDay,
                                                     kDay, 8 * kDay, 30 * kDay, -400 * kDay};
    constexpr std::array<std::int64_t, 8> kChanges{kHour, -kHour,   5 * kHour, kDay,
                                                   -kDay, 2 * kDay, 31 * kDay, 366 * kDay};
    const char* const form = pick(kForms);
    const std::int64_t time = now_s + pick(kDistances);
    for (const std::string usual = written(form, time);;) {
      if (std::string other = written(form, time + pick(kChanges)); other != usual) return {usual, other};
    }
  }

  template <class Range>
  typename Range::value_type pick(const Range& all) {
    return all.at(random_() % all.size());
  }

 private:
  static std::string written(std::string form, std::time_t time) {
    boost::replace_all(form, "%s", std::to_string(time));
    std::tm parts{};
    std::ostringstream text;
    text << std::put_time(gmtime_r(&time, &parts), form.c_str());
    return text.str();
  }

  std::mt19937 random_{Catch::rngSeed()};
};

TEST_CASE("any change of a constant value ends a pass, wherever it is stored", "[contract][slow]") {
  using Store = std::string (*)(const std::string&);
  const std::array<Store, 5> stores{
      new_row, update, [](const std::string& value) { return new_row("json_object('a', " + value + ")"); },
      [](const std::string& value) { return "insert into t values (null, " + value + ");"; },
      [](const std::string& value) { return new_row(value) + "insert into t values ('b-{id}', '07:45');"; }};
  Lookalikes values;
  for (int round = 0; round < 150; ++round) {
    const auto [usual, other] = values.next(start_of_shop());
    const Store store = values.pick(stores);
    const std::string handler = store("'" + usual + "'");
    Shop shop = strict_shop({kTable, handler, store == update ? new_row("null") : ""});
    INFO(handler << " with " << other << ", seed " << Catch::rngSeed());
    CHECK(shop.after(handler) == passes());
    CHECK(is_break(shop.after(store("'" + other + "'")).outcome));
    shop.skip(3 * kDay + 5 * kHour);
    CHECK(shop.after(handler) == passes());
  }
}

// A cell that a payment wrote in a run with a fault, and whose column has one value in the whole recording.
struct Target {
  std::size_t run, row;
  std::string column;
};

std::vector<Target> constant_cells(const History& history) {
  std::map<std::pair<StorePlace, std::string>, std::set<std::string>> values;
  std::vector<Target> targets;
  for (const Run& run : history.runs) {
    const bool is_plain = std::ranges::count(history.finished, run.index) > 0 && run.is_serial() &&
                          run.starts_with(FaultAction::kill) && run.has_hit();
    for (std::size_t index = 0; index < run.stores.rows.size(); ++index) {
      const RowChange& row = run.stores.rows[index];
      for (const auto& cell : row.after) {
        values[{row.place, cell.first}].insert(cell.second);
        if (is_plain && row.owner != 0 && std::ranges::count(row.before, cell) == 0)
          targets.push_back({run.index, index, cell.first});
      }
    }
  }
  std::erase_if(targets, [&](const Target& each) {
    const StorePlace& place = history.runs[each.run].stores.rows[each.row].place;
    return values.at({place, each.column}).size() > 1 || each.column == kExpiryColumn ||
           is_short_lived(history, place) || !history.baseline.standard->own.contains(place);
  });
  return targets;
}

void set_cell(RowValues& row, const std::string& column, const std::string& value) {
  Values values = row.copy();
  if (values.contains(column)) values[column] = value;
  row = values;
}

TEST_CASE("any change of a constant value ends the pass of a recording", "[contract][slow]") {
  Lookalikes values;
  int changes = 0;
  for (const auto& family : files_in(std::filesystem::path(kFolder) / "known")) {
    if (!exists(family / "plain.json.gz") || changes >= 60 || values.pick(std::array{true, false})) continue;
    Recording original(family / "plain.json.gz");
    if (status_of(original.judged("{}")) != ExitStatus::all_met) continue;
    const std::vector<Target> targets = constant_cells(original.history);
    for (int round = 0; round < 5 && !targets.empty(); ++round, ++changes) {
      Recording trial = original;
      const Target target = values.pick(targets);
      RowChange& changed = trial.history.runs[target.run].stores.rows[target.row];
      const auto [usual, other] = values.next(start_of_shop());
      for (Run& run : trial.history.runs) {
        run.stores.unix_time_s += start_of_shop() + 300 - original.history.fault_free().stores.unix_time_s;
        for (RowChange& row : run.stores.rows) {
          if (row.place == changed.place) set_cell(row.after, target.column, usual);
        }
      }
      INFO(family << ", run " << target.run << ", " << changed.place.name << "." << target.column << ": "
                  << other << " instead of " << usual << ", seed " << Catch::rngSeed());
      trial.history.finished = {target.run};
      CHECK(status_of(trial.judged("{}")) == ExitStatus::all_met);
      set_cell(changed.after, target.column, other);
      CHECK(status_of(trial.judged("{}")) == ExitStatus::goal_missed);
    }
  }
  CHECK(changes >= 10);
}

TEST_CASE("a time may move with the trial's clock, also across several midnights", "[contract][slow]") {
  const std::string time = GENERATE(
      "datetime()", "date()", "time()", "strftime('%s')", "strftime('%H:%M', 'now', '+20 minutes')",
      "strftime('%Y-%m-%d %H:00:00')", "date('now', '-6 hours')", "date('now', '+8 days')",
      "date('now', '+1 month')", "datetime('now', '+2 hours')", "datetime('now', '+1 day')",
      "strftime('%s', 'now', '+30 days')", "'until ' || date('now', '+30 days')", "strftime('%d.%m.%Y')",
      "strftime('%Y%m%d')", "((strftime('%H') + 11) % 12 + 1) || strftime(':%M:%S')");
  for (const Shop::Design& design :
       {Shop::Design{kTable, new_row(time)}, Shop::Design{kTable, update(time), new_row("datetime()")}}) {
    Shop shop = strict_shop(design);
    for (const std::int64_t seconds : {kHour / 40, kHour, 20 * kHour, 3 * kDay}) {
      INFO(design.handler << " after " << seconds << " s");
      shop.skip_in_next_run(seconds);
      CHECK(shop.after(design.handler) == passes());
      CHECK(shop.after(design.handler) == passes());
    }
  }
}

TEST_CASE("midnight in some zone explains no other time of day", "[contract]") {
  Shop shop = strict_shop({kTable, new_row("'on ' || date() || ' at 10:41'")});
  shop.skip(kHour / 3);
  CHECK(is_break(shop.after(new_row("'on ' || date() || ' at 15:41'")).outcome));
}

TEST_CASE("a later run shows whether the clock or a fault has moved a time", "[contract]") {
  const bool is_constant = GENERATE(true, false);
  const std::string handler = new_row(is_constant ? "'01:00'" : "strftime('%H:00')");
  Shop shop = strict_shop({kTable, handler});
  shop.skip_in_next_run(kHour);
  shop.after(is_constant ? new_row("'02:00'") : handler);
  shop.after(handler);
  shop.history.finished = {shop.history.runs.size() - 2};
  CHECK(shop.status() == (is_constant ? ExitStatus::goal_missed : ExitStatus::all_met));
}

TEST_CASE("a period from the present may replace a fixed date on any day", "[contract]") {
  const std::string handler = update(GENERATE("date('now', '+30 days')", "datetime('now', '+30 days')"));
  Shop shop = strict_shop({kTable, handler, new_row("'2020-01-01'")});
  shop.skip(5 * kDay);
  CHECK(shop.after(handler) == passes());
  CHECK(shop.after(handler + update("datetime(x, '+1 day')")) == too_much("t.x"));
}

TEST_CASE("the dates of an event may be renewed after the clock has skipped", "[contract]") {
  const std::string handler =
      new_row(GENERATE("(select ends from event)", "(select json_array(ends - 2592000, ends) from event)"));
  Shop shop = strict_shop(
      {kTable +
           std::string("create temp table event as select strftime('%s', 'now', '+30 days') - 40 as ends"),
       handler});
  shop.skip(2 * kHour);
  CHECK(shop.after("update event set ends = ends + 3600;" + handler) == passes());
  CHECK(is_break(shop.after("update event set ends = ends + 7200;" + handler).outcome));
}

TEST_CASE("a shared row may show the time of its last change, and a total may begin each day", "[contract]") {
  const std::string handler = GENERATE(
      "insert into sums values ('all', 5, datetime()) on conflict do update set n = n + 5, at = datetime()",
      "insert into sums values ('all', 5, date()) on conflict do update set n = n + 5, at = date()",
      "insert into sums values (date(), 5, null) on conflict do update set n = n + 5");
  Shop shop = strict_shop({"create table sums(id primary key, n, at)", handler});
  for (const std::int64_t seconds : {kHour, 2 * kDay}) {
    INFO(handler << " after " << seconds << " s");
    shop.skip_in_next_run(seconds);
    CHECK(shop.after(handler) == passes());
    shop.skip_in_next_run(seconds);
    CHECK(shop.after_repeat() == too_much("sums.n"));
  }
}

TEST_CASE("the time of a change excuses no second row for a total on the same day", "[contract]") {
  Shop shop =
      strict_shop({"create table sums(n, at); insert into sums values (0, datetime('now', '+5 hours'))",
                   "update sums set n = n + 5, at = datetime('now', '+5 hours') where rowid = 1"});
  shop.skip(kHour);
  CHECK(shop.after("insert into sums values (5, datetime('now', '+5 hours'))") == too_much("sums"));
}

TEST_CASE("a short extension of a long period fails, also on a later day", "[contract]") {
  for (const auto& [usual, longer] : std::map<std::string, std::string>{
           {"date('now', '+8 days')", "date('now', '+9 days')"},
           {"datetime('now', '+30 days')", "datetime('now', '+30 days', '+1 hour')"},
           {"strftime('%s', 'now', '+30 days')", "strftime('%s', 'now', '+31 days')"},
           {"'01:00'", "'02:00'"}}) {
    Shop shop = strict_shop({kTable, new_row(usual)});
    for (const std::int64_t seconds : {kHour / 60, kHour, 2 * kDay}) {
      INFO(usual << " after " << seconds << " s");
      shop.skip(seconds);
      CHECK(shop.after(new_row(longer)) == too_much("t.x"));
    }
  }
}

TEST_CASE("an effect is compared as written, and a stored placeholder keeps its meaning", "[contract]") {
  const auto status_with = [](const std::string& value) {
    Shop shop({kTable, new_row("'01:00'"), "", "", "", R"({"effects": {"t.x": ")" + value + "\"}}"});
    shop.after(new_row("'01:00'"));
    return shop.status();
  };
  CHECK(status_with("01:00") == ExitStatus::all_met);
  CHECK(status_with("{clock}") == ExitStatus::all_met);
  CHECK(status_with("02:00") == ExitStatus::goal_missed);
}

TEST_CASE("a number of a series may spell the date", "[contract]") {
  const std::string serial = "(strftime('%Y%m') - 12 + (select count(*) from t))";
  const std::string receipt = "printf('R-%d-%02d', " + serial + " / 100, " + serial + " % 100)";
  for (const Shop::Design& design :
       {Shop::Design{kTable, new_row(receipt)},
        Shop::Design{kTable + std::string("insert into t values (1, strftime('%Y%m') - 11)"),
                     "update t set x = x + 1"}}) {
    Shop shop = strict_shop(design);
    for (int run = 0; run < 7; ++run) {
      INFO(design.handler << ", run " << run);
      CHECK(shop.after(design.handler) == passes());
    }
  }
}

TEST_CASE("only what each start writes is left out of its table", "[contract]") {
  const std::string seed = "insert or ignore into wallets values ('overpaid', 0, null);", paid = new_row("1");
  const std::string at_start = seed + GENERATE("", "update wallets set pid = {process} * {process};",
                                               "insert into wallets values ('p{process}', 0, {process});");
  INFO(at_start);
  Shop shop = strict_shop(
      {kTable + std::string("create table wallets(name primary key, n, pid)"), paid, "", "", at_start});
  CHECK(shop.after(paid + boost::replace_all_copy(at_start, "{process}", "99")) == passes());
  CHECK(shop.status() == ExitStatus::all_met);
  CHECK(shop.after(paid + "update wallets set n = n + 999 where name = 'overpaid'") == too_much("wallets.n"));
  CHECK(shop.after(paid + "insert into wallets values ('other', 999, null)") == too_much("wallets"));
}

TEST_CASE("a start may write the date, and close the row of the start before", "[contract]") {
  const std::string
      paid = new_row("1"),
      at_start =
          GENERATE("insert or ignore into starts (n, day) values (0, date());",
                   "insert or replace into starts values (1, 0, strftime('%d.%m.%Y'), null);",
                   "update starts set state = 'ended'; insert into starts (n, state) values (0, 'running');");
  INFO(at_start);
  Shop shop =
      strict_shop({kTable + std::string("create table starts(id integer primary key, n, day unique, state)"),
                   paid, "", "", at_start});
  shop.skip_in_next_run(kDay);
  CHECK(shop.after(paid + at_start) == passes());
  CHECK(is_break(shop.after(paid + "insert into starts (n) values (999)").outcome));
  CHECK(is_break(shop.after(paid + "update starts set n = n + 999").outcome));
}

TEST_CASE("a running balance has no gap, but a sequence may", "[contract]") {
  const auto entry = [](int balance, int number) {
    return "insert into ledger select '{id}', 999, coalesce(max(balance), 0) + " + std::to_string(balance) +
           ", coalesce(max(number), 0) + " + std::to_string(number) + " from ledger";
  };
  Shop shop({"create table ledger(id primary key, amount, balance, number)", entry(999, 50), "", "", "",
             GENERATE("", "{}")});
  CHECK(shop.after(entry(999, 100)) == passes());
  CHECK(shop.after(entry(1'998, 50)) == wrong("ledger.balance"));
  CHECK(shop.after(entry(999, 50)) == passes());

  // A run without faults continues the balance too, as when it checks another version of an event.
  shop.skip(0);
  CHECK(broken_balances(shop.history, shop.history.runs.back()).empty());
}

TEST_CASE("a list is compared whole, however much a run adds", "[contract][slow]") {
  const std::string append =
      "update t set x = json_insert(x, '$[#]', json_object('event', 'evt_{id}', 'amount', 999, "
      "'product', 'A pack of one hundred credits, which are valid in all of our shops'));";
  Shop shop = strict_shop({kTable + std::string("insert into t values (1, '[]')"), append});
  CHECK(shop.after(boost::replace_all_copy(append, "evt_", "evt_2_")) == passes());
  CHECK(shop.after(append) == passes());
  for (int burst = 0; burst < 6; ++burst) CHECK(shop.after_burst(100) == passes());
  CHECK(shop.after_repeat().outcome == Outcome::twice);
  CHECK(shop.after(boost::replace_all_copy(append, "999", "499")) == wrong("t.x"));
}

TEST_CASE("a control run excuses only the values that it has wrong too", "[contract]") {
  const auto ticket = [](const std::string& amount) {
    return "insert into tickets select '{id}', iif(count(*) < 5, 'early', 'regular'), " + amount +
           " from tickets;";
  };
  Shop shop({"create table tickets(id, status, amount)", ticket("999"), "", "", "", GENERATE("", "{}")});
  CHECK(shop.after(ticket("999")) == wrong("tickets.status"));
  shop.add_control();
  CHECK(shop.row().doubt == Doubt::drift);
  CHECK(shop.status() == ExitStatus::inconclusive);
  CHECK(is_break(shop.after(ticket("499")).outcome));
  CHECK(is_break(shop.after("").outcome));
}

}  // namespace ackboard::trial::values_test
