// Edits of a JSON text that keep its comments and layout, and the diffs that show them.
#include "io/edit/text_edit.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "io/edit/line_diff.hpp"
#include "io/text/subsequence.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_text_edit_test {
namespace {

Node parsed(const std::string& text) {
  const ParsedDocument document = parse_document(text);
  INFO(text);
  REQUIRE(document.problems.empty());
  return document.root.value();
}

std::string edited(const std::string& text, const std::string& wanted) {
  std::string result = edited_text(text, parsed(text), parsed(wanted));
  INFO(result);
  CHECK(is_same_value(parsed(result), parsed(wanted)));
  return result;
}

// Writes random JSON. With `comments`, it also writes blanks, trailing commas and numbered comments.
struct RandomJson {
  Dice& dice;
  int* comments = nullptr;

  std::string gap() {
    if (comments == nullptr) return "";
    const std::uint64_t kind = dice.below(8);
    if (kind > 1) return kind == 2 ? "\n  " : kind == 3 ? " " : "";
    const std::string mark = "<" + std::to_string((*comments)++) + "> ,]\"}";
    return kind == 0 ? " // " + mark + "\n" : "/* " + mark + "\n */";
  }

  std::string container(int depth, bool is_object) {
    std::string text = is_object ? "{" : "[";
    bool has_entry = false;
    for (const char* name : {"\"a\"", "\"b\"", "\"step\"", "\"d\""}) {
      if (dice.one_in(3)) continue;
      text.append(has_entry ? "," : "").append(gap());
      if (is_object) text.append(name).append(gap()).append(":").append(gap());
      text += depth > 0 && name[1] < 'c' && !dice.one_in(5)
                  ? container(depth - 1, name[1] == 'a')
                  : dice.one_of({"1", "-2.5e3", "true", "null", R"("/*")"});
      text += gap();
      has_entry = true;
    }
    if (has_entry && comments != nullptr && dice.one_in(4)) text += ",";
    return text + gap() + (is_object ? "}" : "]");
  }
};

}  // namespace

TEST_CASE("an edit changes only the text of what it changes") {
  CHECK(edited(R"({ "a":   1.50, /* x */ "b": [ "effect", "ack" ] })",
               R"({"a": 1.50, "b": ["begin", "effect", "commit", "ack"], "c": true})") ==
        R"({ "a":   1.50, /* x */ "b": [ "begin", "effect", "commit", "ack" ], "c": true })");
  CHECK(edited("{\r\n\t\"a\": 1 // one\r\n}\r\n", R"({"a": 1, "b": 2})") ==
        "{\r\n\t\"a\": 1, // one\r\n\t\"b\": 2\r\n}\r\n");
  CHECK(edited("{\n  \"a\": 1,\n  // about b\n  \"b\": 2,\n  \"c\": 3,\n}", R"({"a": 1, "c": 3})") ==
        "{\n  \"a\": 1,\n  // about b\n  \"c\": 3,\n}");
  CHECK(edited("{\"h\": [\n  \"call\", // the charge\n  \"ack\"\n]}",
               R"({"h": [{"step": "call", "key": "business_id"}, "ack"]})") ==
        "{\"h\": [\n  {\"step\": \"call\", \"key\": \"business_id\"}, // the charge\n  \"ack\"\n]}");
}

TEST_CASE("any edit of any layout gives the wanted document and keeps every comment") {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Dice dice(seed);
    int comments = 0;
    const std::string text = RandomJson{dice, &comments}.container(2, true);
    INFO(text);
    const std::string result = edited(text, RandomJson{dice}.container(2, true));
    for (int comment = 0; comment < comments; ++comment)
      CHECK(contains(result, "<" + std::to_string(comment) + ">"));
  }
}

TEST_CASE("a common subsequence is a longest one") {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Dice dice(seed);
    std::vector<std::uint64_t> one(dice.below(9)), other(dice.below(9));
    for (auto* sequence : {&one, &other})
      std::generate(sequence->begin(), sequence->end(), [&] { return dice.below(3); });
    std::vector<std::vector<std::size_t>> longest(one.size() + 1, std::vector<std::size_t>(other.size() + 1));
    for (std::size_t x = 0; x < one.size(); ++x) {
      for (std::size_t y = 0; y < other.size(); ++y)
        longest[x + 1][y + 1] =
            one[x] == other[y] ? longest[x][y] + 1 : std::max(longest[x][y + 1], longest[x + 1][y]);
    }
    const auto common = common_subsequence(
        one.size(), other.size(), [&](std::size_t x, std::size_t y) { return one.at(x) == other.at(y); });
    REQUIRE(common.size() == longest.back().back());
    for (std::size_t at = 0; at < common.size(); ++at) {
      CHECK(one.at(common[at].first) == other.at(common[at].second));
      if (at > 0)
        CHECK((common[at - 1].first < common[at].first && common[at - 1].second < common[at].second));
    }
  }
}

TEST_CASE("a diff has the form that patch reads") {
  CHECK(diff_hunks("a\nb\nc\nd\ne\nf", "a\nB\nc\nd\ne\nf\ng\n") ==
        "@@ -1,3 +1,3 @@\n a\n-b\n+B\n c\n@@ -5,2 +5,3 @@\n e\n-f\n\\ No newline at end of file\n+f\n+g\n");
  CHECK(diff_hunks("a\n", "a\n").empty());
}

}  // namespace ackboard::testing::cli_text_edit_test
