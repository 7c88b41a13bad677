// The comparison under a contract, without any process.
#include <boost/algorithm/string/join.hpp>

#include "report/trial/try_questions.hpp"
#include "tests/try/sqlite_shop.hpp"

namespace ackboard::trial::contract_test {

using end_state_test::passes, end_state_test::too_little, end_state_test::too_much, end_state_test::unpaid;
using end_state_test::Shop;

Shop shop_with(Shop::Design design, const std::string& accepted = "", const std::string& effects = "") {
  design.contract = "{\"accept\": {" + accepted + "}, \"effects\": {" + effects + "}}";
  return Shop(std::move(design));
}

// The entries that the latest run lacks, such as "audit extra".
std::string open_entries(const Shop& shop) {
  std::vector<std::string> all;
  for (const Question& question : shop.answer().questions) {
    for (const Allowance kind : question.kinds) all.push_back(question.entry + " " + name_of(kind));
  }
  return boost::join(all, ", ");
}

std::string entries_after(const Shop::Design& design, const std::string& sql,
                          const std::string& accepted = "") {
  Shop shop = shop_with(design, accepted);
  const bool fails = shop.after(sql) != passes();
  std::string entries = open_entries(shop);
  CHECK(fails == !entries.empty());
  return entries;
}

std::string message(const std::string& type, int amount = 999) {
  return "insert into outbox(payment, type, amount) values ('{id}', '" + type + "', " +
         std::to_string(amount) + ");";
}
Shop::Design outbox() {
  return {"create table outbox(id integer primary key, payment, type, amount)", message("paid")};
}

std::string set_order(const std::string& changes) {
  return "update orders set " + changes + " where id = '{id}';";
}
Shop::Design orders(const std::string& changes, const std::string& start = "0") {
  return {"create table orders(id primary key, status, x, reason)", set_order(changes),
          "insert into orders values ('{id}', 'new', " + start + ", null)"};
}

TEST_CASE("an entry covers only the kind of row that was reviewed", "[contract]") {
  const std::string paid = message("paid"), delayed = message("delayed"), extra = R"("outbox": ["extra"])";
  CHECK(entries_after(outbox(), paid).empty());
  CHECK(entries_after(outbox(), paid + paid) == "outbox extra");
  CHECK(entries_after(outbox(), paid + paid, extra).empty());
  CHECK(entries_after(outbox(), "", extra) == "outbox missing");
  CHECK(entries_after(outbox(), paid + delayed, extra) == "outbox[type=delayed] extra");
  CHECK(entries_after(outbox(), paid + message("paid", 0), extra) == "outbox.amount different");
  CHECK(entries_after(outbox(), message("paid", 1998), extra) == "outbox.amount extra");
  const std::string selected = R"("outbox[type=delayed]": ["extra"])";
  CHECK(entries_after(outbox(), paid + delayed, selected).empty());
  CHECK(entries_after(outbox(), paid + paid + delayed, selected) == "outbox extra");
  CHECK(entries_after({outbox().schema, paid + delayed}, paid + delayed + delayed) ==
        "outbox[type=delayed] extra");
}

TEST_CASE("an accepted row does not stand in for a lost one", "[contract]") {
  for (const char* const accepted :
       {R"("outbox[type=delayed]": ["extra"])", R"("outbox[*]": ["extra", "different"])"})
    CHECK(entries_after(outbox(), message("delayed"), accepted) == "outbox[type=delayed] different");
  CHECK(entries_after(outbox(), message("delayed"), R"("outbox[*]": ["extra", "missing"])").empty());
}

TEST_CASE("each counter of a table is compared and accepted alone", "[contract]") {
  const auto add = [](const std::string& name) {
    return "update counters set n = n + 5 where name = '" + name + "';";
  };
  const Shop::Design design{
      "create table counters(name primary key, n); insert into counters values ('hits', 0), ('revenue', 0)",
      add("hits") + add("revenue")};
  const std::string accepted = R"("counters.n[name=hits]": ["extra"])";
  CHECK(entries_after(design, design.handler + add("hits"), accepted).empty());
  CHECK(entries_after(design, design.handler + add("revenue"), accepted) == "counters.n[name=revenue] extra");
  CHECK(entries_after(design, add("hits") + add("hits"), accepted) == "counters.n[name=revenue] missing");
  CHECK(effects_json(shop_with(design).answer()).at("counters.n[name=revenue]") == 5);
}

TEST_CASE("a selector names each label that sets a row apart, and covers no copy", "[contract]") {
  const auto row = [](const std::string& labels) {
    return "insert into outbox values ('{id}', " + labels + ");";
  };
  const Shop::Design design{"create table outbox(payment, type, state)", row("'paid', 'sent'")};
  const std::string delayed = design.handler + row("'delayed', 'new'");
  CHECK(entries_after(design, delayed) == "outbox[state=new & type=delayed] extra");
  CHECK(entries_after(design, delayed, R"("outbox[state=new & type=delayed]": ["extra"])").empty());
  CHECK(entries_after(design, design.handler + design.handler,
                      R"("outbox[type=*]": ["extra"], "outbox[new]": ["extra"])") == "outbox extra");
}

TEST_CASE("a repeated change shows in every kind of value", "[contract]") {
  for (const auto& [start, next] :
       std::vector<std::pair<std::string, std::string>>{{"0", "x + 1"},
                                                        {"null", "datetime(coalesce(x, 'now'), '+2 hours')"},
                                                        {"0", "x + 20270105"},
                                                        {"1700000000", "x + 5"},
                                                        {"100", "x - 0.25"},
                                                        {"null", "coalesce(x, 0) + 7"},
                                                        {"'2020-01-01'", "date(x, '+30 days')"},
                                                        {"datetime('now')", "datetime(x, '+1 hour')"},
                                                        {"strftime('%s') * 1000", "x + 2592000000"},
                                                        {"null", "datetime(coalesce(x, 'now'), '+30 days')"},
                                                        {"''", "x || ',gift'"},
                                                        {"'a'", "x || ',' || hex(randomblob(8))"},
                                                        {"''", "x || hex(randomblob(8)) || ' '"},
                                                        {"'[]'", "json_insert(x, '$[#]', '{id}')"}}) {
    INFO(next);
    const Shop::Design design = orders("x = " + next, start);
    CHECK(entries_after(design, design.handler).empty());
    CHECK_THAT(entries_after(design, design.handler + design.handler),
               Catch::Matches(R"(orders[.\[]x.*(extra|different))"));
    CHECK_THAT(entries_after(design, ""), Catch::StartsWith("orders.x missing"));
  }
}

TEST_CASE("the constant words of a generated text are compared", "[contract]") {
  const auto line = [](const std::string& words) {
    return "insert into lines values (datetime('now') || ' " + words + " {id} ' || hex(randomblob(8)));";
  };
  const Shop::Design design{"create table lines(text)", line("credit 999")};
  CHECK(entries_after(design, design.handler).empty());
  CHECK(entries_after(design, line("credit 499")).ends_with("] different"));
}

// SQL for generated words that contain the year, the month or a time of day.
constexpr std::array kWordsLikeDates{"strftime('AB%YCD')", "strftime('%Yf')", "strftime('%Y%m')",
                                     "strftime('9c1e44d0-%Y-4b7a-9f02-a%Ye5c4d18')", "'fa:12:34:be'"};
constexpr const char* kRandomWord = "hex(randomblob(8))";

TEST_CASE("a generated word may contain a date by chance", "[contract]") {
  const std::string word = GENERATE(from_range(kWordsLikeDates));
  const std::string start = GENERATE("''", "datetime('now') || ' credit '", "strftime('INV-%Y-x')");
  INFO(start << " || " << word);
  const auto line = [&](const std::string& end) {
    return "insert into lines values ('{id}', " + start + " || " + end + ");";
  };
  const Shop::Design design{"create table lines(payment, text)", line(kRandomWord)};
  CHECK(entries_after(design, line(word)).empty());
  CHECK(entries_after(design, line(word) + design.handler) == "lines extra");
  CHECK(Shop(design).after(line(word)) == passes());
}

TEST_CASE("a generated word may be a number or a Unix time by chance", "[contract]") {
  const std::string word = GENERATE("'9081726354091827'", "(strftime('%s') + 9000000) || '123456'");
  const int row = GENERATE(range(0, 7));
  INFO(word << " in row " << row);
  const Shop::Design design{"create table lines(payment, text)",
                            "insert into lines values ('{id}', iif((select count(*) from lines) = " +
                                std::to_string(row) + ", " + word + ", 'A' || " + kRandomWord + "));"};
  CHECK(entries_after(design, design.handler).empty());
  CHECK(entries_after(design, design.handler + design.handler) == "lines extra");
  CHECK(Shop(design).after(design.handler) == passes());
}

TEST_CASE("a chance date in a run without faults weakens no comparison", "[contract]") {
  const auto line = [](const std::string& start) {
    return "insert into lines values ('{id}', " + start +
           " || iif((select count(*) from lines) = 4, strftime('AB%YCD'), hex(randomblob(8))));";
  };
  const Shop::Design design{"create table lines(payment, text)", line("date('now') || ' credit '")};
  CHECK(entries_after(design, design.handler).empty());
  for (const char* const start : {"date('now') || ' debit '", "date('now', '+40 days') || ' credit '"})
    CHECK_THAT(entries_after(design, line(start)), Catch::EndsWith("] different"));
}

TEST_CASE("a date that every generated word has is compared", "[contract]") {
  const auto line = [](const std::string& text) {
    return "insert into lines values ('{id}', " + text + ");";
  };
  const std::string schema = "create table lines(payment, text)", dated = "strftime('%Y-x') || random()";
  for (const char* const part : {"'pending'", "strftime('%Y')"})
    CHECK_THAT(entries_after({schema, line(dated)}, line(part)), Catch::EndsWith("different"));
  CHECK_THAT(entries_after({schema, line(dated) + line("'x' || random()")}, line(dated) + line(dated)),
             Catch::Contains("missing"));
  const Shop::Design list = orders("x = x || " + dated + " || '/'", "'log: '");
  CHECK(entries_after(list, list.handler).empty());
  CHECK(entries_after(list, list.handler + list.handler) == "orders.x extra");
}

TEST_CASE("a generated element of a list may contain a date by chance", "[contract]") {
  const std::string word = GENERATE(from_range(kWordsLikeDates)), append = "x = x || ',' || ";
  INFO(word);
  const Shop::Design design = orders(append + kRandomWord, "'a'");
  CHECK(entries_after(design, set_order(append + word)).empty());
  CHECK(entries_after(design, set_order(append + word) + design.handler) == "orders.x extra");
}

TEST_CASE("a write that cannot be compared is inconclusive until it is accepted", "[contract]") {
  for (const char* const change : {"x = x + abs(random() % 1000000)", "x = x || hex(randomblob(8))"}) {
    const Shop::Design design = orders(change, "1");
    Shop shop = shop_with(design), accepting = shop_with(design, R"("orders.x": ["unread"])");
    CHECK(shop.after_repeat() == passes());
    CHECK(shop.status() == ExitStatus::inconclusive);
    CHECK(shop.answer().questions.at(0).lines.at(0).starts_with("Ackboard could not check orders.x"));
    accepting.after_repeat();
    CHECK(verdict_line(accepting.answer()).starts_with("PASS"));
  }
  Shop shop = shop_with(outbox());
  shop.history.traits.other_servers.emplace("127.0.0.1:27017");
  shop.history.runs.front().moments.clear();
  CHECK(open_entries(shop) == "127.0.0.1:27017 unread, outbox unread");
}

TEST_CASE("a recorded decline does not excuse the changes of a success", "[contract]") {
  Shop shop = shop_with(orders("status = 'paid', x = x + 100"), R"("orders[status=declined]": ["declined"])");
  CHECK(shop.after_decline("") == passes());
  CHECK(shop.after_decline(set_order("status = 'declined', reason = 'no funds'")) == passes());
  CHECK(shop.after_decline(set_order("status = 'declined', x = x + 100")) == unpaid("orders.x"));
  CHECK(shop.after_decline(set_order("status = 'paid'")) == unpaid("orders.status"));
}

TEST_CASE("the run without faults must have the effects of the contract", "[contract]") {
  const Shop::Design design = orders("status = 'paid', x = x - 1", "5");
  const auto verdict = [&](const std::string& effects) {
    return verdict_line(shop_with(design, "", effects).answer());
  };
  CHECK(json_line(effects_json(shop_with(design).answer())) ==
        R"({"/charges":1,"orders.status":"paid","orders.x":-1})");
  CHECK(verdict(R"("/charges": 1, "orders.status": "paid", "orders.x": -1, "/refunds": 0)")
            .starts_with("PASS"));
  CHECK(verdict(R"("orders.x": {"is": 4})").starts_with("PASS"));
  CHECK(verdict(R"("orders.x": -2)") ==
        "FAIL: even without a fault, one message changes orders.x by -1 instead of -2.");
  CHECK(
      verdict(R"("orders.status": "done")").ends_with(R"(orders.status ends as "paid" instead of "done".)"));
  CHECK(verdict(R"("/charge": 1)").ends_with("the effect /charge never happened (did you mean /charges?)."));
}

TEST_CASE("a number that the contract lists as a change must grow with each payment of a customer",
          "[contract]") {
  const Shop::Design design{"create table wallets(id primary key, n)",
                            "insert or replace into wallets values ('{customer}', 999)"};
  CHECK(
      shop_with(design, "", R"("wallets.n": {"is": 999})").after_related({design.handler, design.handler}) ==
      passes());
  CHECK(shop_with(design, "", R"("wallets.n": 999)").after_related({design.handler, design.handler}) ==
        end_state_test::Result{Outcome::lost, {{Allowance::once, "wallets.n"}}});
}

TEST_CASE("a late event may be applied or ignored, but must not undo the newer one", "[contract]") {
  Shop shop = shop_with(orders("status = 'paid'"));
  CHECK(shop.after_two_events(set_order("status = 'paid', reason = 'was pending'")) == passes());
  CHECK(shop.after_two_events(set_order("status = 'paid'")) == passes());
  CHECK(shop.after_two_events(set_order("status = 'pending', reason = 'was pending'")) != passes());
}

TEST_CASE("a wildcard spares the places of the effects, and an unmatched entry is a note", "[contract]") {
  CHECK(shop_with(outbox(), R"("*": ["extra"])").after_repeat() == passes());
  Shop shop =
      shop_with(outbox(), R"("*": ["extra"], "out*": ["extra"], "outbx": ["extra"])", R"("outbox": 1)");
  CHECK(shop.after_repeat() == too_much("outbox"));
  CHECK(shop.answer().notes.back() ==
        R"(The contract accepts "outbx", but no difference matched that entry. Did you mean "outbox"?)");
}

TEST_CASE("without a contract, a difference that looks harmless is a question", "[contract]") {
  Shop shop({"create table audit_log(payment)", "insert into audit_log values ('{id}')"});
  shop.after("insert into audit_log values ('{id}')");
  CHECK(shop.status() == ExitStatus::all_met);
  shop.after_repeat();
  CHECK(shop.status() == ExitStatus::inconclusive);
  CHECK(
      verdict_line(shop.answer()).ends_with("1 question that only you can answer. Nothing else went wrong."));
}

TEST_CASE("each difference has a question of its own, which keeps no secret", "[contract]") {
  const std::string add = "insert into orders values ('{id}', 1, 'home')";
  Shop shop({"create table orders(id, attempts, note)", add});
  shop.after("insert into orders values ('{id}', 2, 'nowhere')");
  CHECK(open_entries(shop) == "orders.attempts extra, orders[note=nowhere] different");
  CHECK(shop.answer().questions.size() == 2);

  shop.after(add);
  shop.options.environment = {{"HOOK_TOKEN", "madeUpToken0123456789"}};
  shop.history.runs.back().jobs.front().charges["/hooks/madeUpToken0123456789/alert"].emplace_back();
  const Question question = shop.answer().questions.at(0);
  CHECK(question.entry == "/hooks/***/alert");
  CHECK(names_place(shop.history, question.entry, question.place));
}

TEST_CASE("a fault that did not happen as planned is a question", "[contract]") {
  for (const bool is_accepted : {false, true}) {
    Shop shop =
        shop_with(outbox(), is_accepted ? R"("untested:some races of one customer": ["assumed"])" : "");
    shop.after(outbox().handler);
    shop.history.runs.back().go_astray("some races of one customer (the lease ended)");
    CHECK(shop.answer().doubts.empty() == is_accepted);
  }
}

TEST_CASE("an error in a contract has its place and the nearest name", "[contract]") {
  Contract contract;
  const auto problems = read_contract(
      R"({"efects": {}, "accept": {"a": ["extr"], "b": "extra"}, "effects": {"c": {"iz": 1}}})", contract);
  REQUIRE(problems.size() == 4);
  CHECK(problems[0].nearest == "effects");
  CHECK(problems[1].nearest == "extra");
  CHECK(problems[1].place.column == 33);
  CHECK(problems[2].path == "contract.accept.b");
  CHECK(problems[3].path == "contract.effects.c");
}

}  // namespace ackboard::trial::contract_test
