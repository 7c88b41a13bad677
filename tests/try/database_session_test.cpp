// Which commits are seen, however a client words them.
#include "try/services/postgres/database_session.hpp"

#include <vector>

#include "tests/support/catch.hpp"

using namespace ackboard::trial;

namespace {

struct Exchange {
  std::string sql, tag;     // without a tag the answer is an error
  std::string state = "I";  // afterwards: idle, in a transaction (T), in one that has failed (E)
};

// "asked done " for each commit.
std::string commits_in(const std::vector<Exchange>& exchanges, bool is_prepared) {
  DatabaseSession session;
  std::string seen;
  const std::string zero(1, '\0');
  for (const Exchange& each : exchanges) {
    using Messages = std::vector<std::pair<char, std::string>>;
    const Messages prepared{{'P', zero + each.sql + zero}, {'B', zero + zero}, {'E', zero}, {'S', ""}};
    for (const auto& [type, body] : is_prepared ? prepared : Messages{{'Q', each.sql + zero}})
      seen += session.asks_for_commit(type, body) ? "asked " : "";
    for (const auto& [type, body] :
         Messages{{each.tag.empty() ? 'E' : 'C', each.tag + zero}, {'Z', each.state}})
      seen += session.tells_of_commit(type, body) ? "done " : "";
  }
  return seen;
}

}  // namespace

TEST_CASE("a commit is seen wherever its write hides") {
  const std::vector<Exchange> writes{
      {"insert into ledger values (1)", "INSERT 0 1"},
      {"/* handler='pay' */ -- name: Book\nUPDATE accounts SET cents = 1", "UPDATE 1"},
      {"select book('a')", "SELECT 1"},
      {"SELECT * FROM shop.\"Book\" ($1, $2)", "SELECT 1"},
      {"call book('a')", "CALL"},
      {"do $body$ begin insert into ledger values (1); end $body$", "DO"},
      {"with new as (insert into ledger select 1 returning id) select id from new", "SELECT 1"}};
  for (const bool is_prepared : {false, true}) {
    for (const Exchange& write : writes) {
      INFO(write.sql);
      const Exchange begin{"BEGIN", "BEGIN", "T"}, inside{write.sql, write.tag, "T"};
      CHECK(commits_in({write, {"select 1", "SELECT 1"}, write}, is_prepared) == "asked done asked done ");
      CHECK(commits_in({begin, inside, {"COMMIT", "COMMIT"}}, is_prepared) == "asked done ");
      CHECK(commits_in({begin, inside, {"ROLLBACK", "ROLLBACK"}}, is_prepared).empty());
      CHECK(commits_in({begin, inside, {"COMMIT", ""}}, is_prepared) == "asked ");
      CHECK(commits_in({begin, inside, {"rollback to s", "ROLLBACK", "T"}, {"COMMIT", "COMMIT"}},
                       is_prepared) == "asked done ");
      const Exchange chain{"commit and chain", "COMMIT", "T"};
      CHECK(commits_in({begin, inside, chain, inside, chain, {"COMMIT", "COMMIT"}}, is_prepared) ==
            "asked done asked done ");
    }
  }
  CHECK(commits_in({{"begin; call book('a'); commit;", "COMMIT"}}, false) == "asked done ");
}

TEST_CASE("what only reads commits nothing") {
  for (const char* const sql :
       {"select count(*) from ledger where id in ('book(1); commit') for update",
        "select pg_advisory_xact_lock(hashtext($1))",
        "with old as (select 1) select exists (select * from old)", "", "select '", "/*", "$"}) {
    INFO(sql);
    CHECK(commits_in({{sql, "SELECT 1"}}, false).empty());
  }
}
