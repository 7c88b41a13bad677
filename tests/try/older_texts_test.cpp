#include "try/core/older_texts.hpp"

#include "tests/support/catch.hpp"
#include "try/live/private_texts.hpp"
#include "try/secrets/older_answer.hpp"

namespace ackboard::trial::older_texts_test {
namespace {

OlderTexts texts_of_rows(const std::string& name, const PlaceInfo& info, const std::vector<Values>& rows) {
  TableWriter writer(std::make_shared<RowFile>(), info);
  for (const Values& row : rows) {
    std::string packed;
    for (const auto& [column, value] : row) pack_column(packed, column, value);
    writer.add(packed);
  }
  OlderTexts texts;
  add_private_texts({"store", name}, *writer.finish(), {}, texts);
  return texts;
}

}  // namespace

TEST_CASE("an older text is masked in any spelling, and in parts") {
  OlderTexts texts;
  for (const char* const each :
       {"someone@example.com", "Zoë O'Brien", "山田太郎", "Leave it behind the blue shed"})
    texts.add(each);
  CHECK(texts.mask("to=SomeOne@Example.com, n=3") == "to=***, n=3");
  CHECK(texts.mask("/users?mail=someone%40example.com&x=1") == "/users?mail=***&x=1");
  CHECK(texts.mask(R"({"name": "Zo\u00eb O''Brien"})") == R"({"name": "***"})");
  CHECK(texts.mask("Dear Zo%C3%AB+O%27Brien,") == "Dear ***,");
  CHECK(texts.mask("山田太郎様") == "***様");
  CHECK(texts.mask("note=Leave it\\nbehind the bl...") == "note=***...");
  CHECK(texts.mask("someone left it at example.com") == "someone left it at example.com");
}

TEST_CASE("a text that the user has given, or that Ackboard's sentences need, is not masked") {
  OlderTexts texts;
  for (const char* const each : {"Payment 1", "charged twice", "ok", "house", "alice"}) texts.add(each);
  texts.allow("insert into accounts values ('house')");
  CHECK(texts.mask("payment 1 charged twice, ok: house, alice") == "payment 1 charged twice, ok: house, ***");
}

TEST_CASE("labels keep older texts apart, and another process gets the same texts") {
  OlderTexts texts, other;
  for (const char* const each : {"alice", "bobby", "house"}) texts.add(each);
  texts.allow("house");
  other.merge(texts.bytes());
  OlderTexts::Labels labels;
  CHECK(other.mask("bobby, alice, bobby, house", &labels) == "***a*, ***b*, ***a*, house");
}

TEST_CASE("a mask in a stored name stands for one part of a name") {
  CHECK(is_masked_form("credits:***.value", "credits:someone@example.com.value"));
  CHECK(is_masked_form("credits:***b*.value", "credits:***.value"));
  CHECK(is_masked_form("***.value", "***a*.value"));
  CHECK_FALSE(is_masked_form("***.value", "total.value"));
  CHECK_FALSE(is_masked_form("credits:***.value", "credits:*.value"));
  CHECK_FALSE(is_masked_form("credits:***", "credits:alice:bonus"));
  CHECK_FALSE(is_masked_form("credits:*", "credits:alice"));
}

TEST_CASE("an older row keeps its numbers, times, statuses and names of columns") {
  const OlderTexts texts =
      texts_of_rows("users", {},
                    {{{"name", "Alice Liddell"},
                      {"credits", "1250"},
                      {"seen", "2024-05-17 10:00:00"},
                      {"status", "suspended"},
                      {"phone", "2025550100"},
                      {"birthday", "1990-04-01"},
                      {"other", "+12025550199"},
                      {"note", "credits"},
                      {"tags", "{rowing,chess}"},
                      {"details", R"({"city": "Oxford", "by": {"eve@example.com": ["tea"]}})"}}});
  const std::string kept = "credits=1250, seen=2024-05-17 10:00:00, status=suspended, details.city";
  CHECK(texts.mask(kept) == kept);
  CHECK(texts.mask("Hi Alice; 2025550100; 1990-04-01; +12025550199; chess; Oxford; eve@example.com; tea") ==
        "Hi ***; ***; ***; +***; ***; ***; ***; ***");
}

TEST_CASE("an older Redis key keeps the part that says what it holds") {
  const PlaceInfo keys{.key = {"key", "member"}, .is_key_value = true};
  const auto masked = [&](const std::string& form, const Values& row, const std::string& text) {
    return texts_of_rows(form, keys, {row}).mask(text);
  };
  CHECK(masked("carts:alice:balance", {{"key", "carts:alice:balance"}}, "carts:alice:balance") ==
        "carts:***:balance");
  CHECK(masked("eve@example.com", {{"key", "eve@example.com"}}, "GET eve@example.com") == "GET ***");
  CHECK(masked("scores", {{"key", "scores"}, {"alice", "7"}}, "HINCRBY scores alice 7") ==
        "HINCRBY scores *** 7");
  CHECK(masked("user:*", {{"key", "user:42"}, {"town", "Oxford"}}, "HSET user:42 town Oxford") ==
        "HSET user:42 town ***");
}

TEST_CASE("the rows of earlier trials are no older rows, but a customer's row that they touched is") {
  std::vector<Values> rows{{{"id", "try-123456789"}, {"memo", "first bonus"}},
                           {{"id", "7"}, {"latest", "try-123456789"}, {"memo", "likes tea"}}};
  for (int each = 0; each < 5; ++each)
    rows.push_back({{"id", std::to_string(each)}, {"latest", "try-123456789"}, {"memo", "Welcome gift"}});
  CHECK(texts_of_rows("ledger", {.key = {"id"}}, rows)
            .mask("first bonus; likes tea; Welcome gift; try-123456789") ==
        "first bonus; ***; Welcome gift; try-123456789");
}

TEST_CASE("an older text leaves the names that programs read in an answer") {
  OlderTexts texts;
  for (const char* const each : {"crash", "kill", "reversed"}) texts.add(each);
  TrialAnswer answer;
  TrialRow& row = answer.rows.emplace_back();
  row.name = "kill after the charge of job 1";
  row.families = {"crash"};
  row.evidence = {"Changed in films: title=Crash"};
  row.damage = {{Stake::effect, "films:crash", "reversed"}};
  answer.summary.failures = {{false, "films:crash", "reversed", "crash"}};
  hide_older_texts(texts, answer);
  CHECK(row.name == "kill after the charge of job 1");
  CHECK(row.families.at(0) == "crash");
  CHECK(row.evidence.at(0) == "Changed in films: title=***");
  CHECK(row.damage.contains({Stake::effect, "films:***", "reversed"}));
  CHECK(answer.summary.failures.contains({false, "films:***", "reversed", "crash"}));
}

}  // namespace ackboard::trial::older_texts_test
