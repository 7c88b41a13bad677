// Without a contract, each deviation is a failure or a question, and never a pass.
#include "tests/try/sqlite_shop.hpp"

namespace ackboard::trial::rating_test {

using end_state_test::Shop;

enum class Rating : std::uint8_t { none, question, failure };
using enum Rating;

Rating rating_of(const end_state_test::Result& result) {
  return is_break(result.outcome) ? failure : result.places.empty() ? none : question;
}

TEST_CASE("the name and the amounts of a table rate a repeated row", "[state]") {
  const std::vector<std::tuple<std::string, std::string, Rating>> cases{
      {"credit_events", "credits", failure},    {"BalanceHistory", "credits", failure},
      {"event_tickets", "credits", failure},    {"pedidos", "credits", failure},
      {"worker_earnings", "credits", failure},  {"payment_history", "credits", failure},
      {"audit_log", "amount", question},        {"WebhookEvent", "amount", question},
      {"payment_attempts", "amount", question}, {"outbox", "amount", question},
      {"payment_log", "amount", question},      {"payout_queue", "amount", question},
      {"print_runs", "pages", question},        {"tutoring_sessions", "minutes", question},
      {"deliveries", "level", question},        {"belege", "betrag", question}};
  for (const auto& [table, column, rating] : cases) {
    INFO(table);
    Shop shop({("create table " + table).append("(payment, ").append(column).append(")"),
               "insert into " + table + " values ('{id}', 10)"});
    CHECK(rating_of(shop.after_repeat()) == rating);
  }
}

TEST_CASE("the name of a column rates a repeated change", "[state]") {
  const std::vector<std::tuple<std::string, std::string, Rating>> cases{
      {"request_credits", "+ 1", failure},
      {"requests_remaining", "+ 1", failure},
      {"token_count", "+ 1", failure},
      {"total_deliveries", "+ 1", question},
      {"attempts", "+ 1", question},
      {"tickets", "|| ',gift'", failure},
      {"types", "|| ',invoice.updated'", question},
      {"events", "|| ',evt_{id}'", question}};
  for (const auto& [column, change, rating] : cases) {
    INFO(column);
    Shop shop({"create table users(id, " + column + ")",
               ("update users set " + column)
                   .append(" = ")
                   .append(column)
                   .append(change)
                   .append(" where id = '{id}'"),
               "insert into users values ('{id}', 7)"});
    CHECK(rating_of(shop.after_repeat()) == rating);
  }
}

TEST_CASE("the other deviations have their ratings", "[state]") {
  const auto paid = [](const std::string& values) {
    return "insert into payments values ('{id}', " + values + ");";
  };
  const auto message = [](const std::string& type) {
    return "insert into outbox values ('{id}', '" + type + "');";
  };
  const std::string payment = paid("'paid', 5"), payout = message("payout"),
                    take = "update stock set units = units - 1;", mark = "insert into marks values ('{id}');";
  Shop shop(
      {"create table payments(id, status, amount); create table outbox(id, event_type); create table "
       "marks(id primary key); create table reviews(id); create table stock(units); insert into stock values "
       "(99)",
       payment + payout + take + mark});
  const std::string rest = take + mark;
  const std::vector<std::pair<std::string, Rating>> after_fault{
      {payment + payout + rest, none},
      {payment + rest, failure},
      {paid("'paid', 7") + payout + rest, failure},
      {paid("'failed', 5") + payout + rest, failure},
      {paid("'failed', 5") + payment + payout + rest, question},
      {payment + payout + payout + rest, question},
      {payment + message("cancel") + rest, question},
      {payment + payout + rest + "insert into reviews values ('{id}')", question},
      {payment + payout + rest + "insert into marks values ('evt_2_{id}')", question}};
  for (const auto& [sql, rating] : after_fault) {
    INFO(sql);
    CHECK(rating_of(shop.after(sql)) == rating);
  }
  const std::vector<std::pair<std::string, Rating>> after_decline{{"", none},
                                                                  {paid("'declined', 5") + mark, question},
                                                                  {payout, question},
                                                                  {payment, failure},
                                                                  {take, failure}};
  for (const auto& [sql, rating] : after_decline) {
    INFO("declined: " << sql);
    CHECK(rating_of(shop.after_decline(sql)) == rating);
  }
}

}  // namespace ackboard::trial::rating_test
