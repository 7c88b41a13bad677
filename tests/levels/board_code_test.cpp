// A board as a short text code.
#include "levels/level/board_code.hpp"

#include <nlohmann/json.hpp>
#include <string>

#include "tests/levels/level_samples.hpp"

namespace ackboard::board_code_test {
namespace {

constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

std::string code_of_solution(std::string_view name) {
  const Level level = level_named(name);
  return board_code(level, changes_between(level, level.solution.board));
}

}  // namespace

TEST_CASE("a code gives the board back", "[slow]") {
  for (const LevelFile& file : level_files()) {
    const Level level = *read_level(file.text);
    INFO(file.name);
    std::vector<Variant> boards{level.untouched, level.solution};
    boards.insert(boards.end(), level.answers.begin(), level.answers.end());
    for (const Variant& board : boards) {
      const Changes changes = changes_between(level, board.board);
      const std::string code = board_code(level, changes);
      const auto decoded = decode_board(code);
      INFO(code << ": " << decoded.error_or({}));
      REQUIRE(decoded);
      CHECK(decoded->level.name == level.name);
      CHECK(decoded->changes == changes);
    }
  }
}

TEST_CASE("equal boards have equal codes") {
  const Level level = sound_level();
  const std::string_view named = R"({"board": {
    "users": {"kind": "users", "jobs": 8, "arrivals": "at once"},
    "broker": {"kind": "broker", "redelivery": "lease", "lease": "5 s", "tries": 5},
    "payments": {"kind": "payment_provider", "workers": 4, "prefetch": 8, "handling_time": "1.5 s",
                 "handler": ["begin", "record", "effect", "commit", "ack"]}}})";
  const ReadAnswer read = read_answer(level, named);
  CHECK(told(read.problems).empty());
  CHECK(board_code(level, read.changes) == board_code(level, changes_between(level, level.solution.board)));
}

TEST_CASE("a code is short, and safe in a link") {
  for (const LevelFile& file : level_files()) {
    const std::string code = code_of_solution(file.name);
    CHECK(code.size() <= 320);
    CHECK(code.find_first_not_of(kDigits) == std::string::npos);
  }
}

TEST_CASE("codes stay what they are") {
  const Level level = sound_level();
  CHECK(board_code(level, changes_between(level, level.solution.board)) ==
        "AB1_"
        "gmVzb3VuZKJyYm9hcmQuYnJva2VyLmxlYXNlGwAAAAEqBfIAdmJvYXJkLnBheW1lbnRzLmhhbmRsZXKFZWJlZ2luZnJlY29yZGZl"
        "ZmZlY3RmY29tbWl0Y2Fja5NOLrA");
}

TEST_CASE("the code of a step has what the step states, by names and in base units") {
  const std::string text = sound_level_with(
      "\"effect\", \"commit\", \"ack\"]", R"({"step": "effect", "name": "charge", "takes": "1 s"}, "ack"])");
  const Level level = *read_level(text);
  const std::vector<HandlerStep>& steps = level.lesson.may_change[0].steps;
  const std::string code = board_code(level, {{0, Handler{{}, {steps[3], steps[4]}}}});
  const std::vector<std::uint8_t> bytes =
      *bytes_of_base64url(std::string_view(code).substr(kCodeStart.size()));
  const auto json = nlohmann::json::from_cbor(bytes.begin(), bytes.end() - 4);
  CHECK(json.dump() ==
        R"(["sound",{"board.payments.handler":[["effect",{"name":"charge","takes":1000000000}],"ack"]}])");
}

TEST_CASE("every wrong character of a code is noticed") {
  const std::string right = code_of_solution(level_files()[1].name);
  for (std::size_t at = 0; at < right.size(); ++at) {
    for (const char digit : std::string(kDigits) + " =.\n") {
      if (digit == right[at]) continue;
      std::string wrong = right;
      wrong[at] = digit;
      const auto decoded = decode_board(wrong);
      if (decoded || decoded.error().empty()) FAIL_CHECK(wrong);
    }
  }
}

TEST_CASE("a character that is missing, twice or too many is noticed") {
  const std::string right = code_of_solution(level_files()[0].name);
  for (std::size_t at = 0; at < right.size(); ++at) {
    std::string shorter = right, longer = right;
    shorter.erase(at, 1);
    longer.insert(at, 1, right[at]);
    if (decode_board(shorter) || decode_board(longer)) FAIL_CHECK(at);
  }
  CHECK_FALSE(decode_board(right + "A"));
  CHECK_FALSE(decode_board(right + "AAAA"));
  CHECK_FALSE(decode_board(""));
  CHECK_FALSE(decode_board("AB1_"));
  CHECK_FALSE(decode_board("AB2_" + right.substr(4)));
  CHECK_FALSE(decode_board("AB1_" + std::string(100'000, 'A')));
}

TEST_CASE("base64url is the one of RFC 4648, and only the one way to write it") {
  const auto text_of = [](std::string_view text) {
    return base64url({reinterpret_cast<const std::uint8_t*>(text.data()), text.size()});
  };
  CHECK(text_of("").empty());
  CHECK(text_of("f") == "Zg");
  CHECK(text_of("fo") == "Zm8");
  CHECK(text_of("foo") == "Zm9v");
  CHECK(text_of("foobar") == "Zm9vYmFy");
  CHECK(text_of("\xFB\xFF") == "-_8");
  CHECK(bytes_of_base64url("Zg") == std::vector<std::uint8_t>{'f'});
  CHECK_FALSE(bytes_of_base64url("Zh"));    // bits that belong to nothing
  CHECK_FALSE(bytes_of_base64url("Zg=="));  // padding
  CHECK_FALSE(bytes_of_base64url("Z"));
  CHECK_FALSE(bytes_of_base64url("Z+8"));
}

}  // namespace ackboard::board_code_test
