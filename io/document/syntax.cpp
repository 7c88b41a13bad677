#include "io/document/syntax.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <expected>
#include <limits>
#include <locale>
#include <sstream>
#include <system_error>

#include "io/text/decimal_text.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/spelling.hpp"

namespace ackboard {
namespace {

// Bytes of the comment that `text` begins with, without the end of a line comment's line; 0 if none.
std::size_t comment_length(std::string_view text) {
  if (text.starts_with("//")) return std::min(text.find_first_of("\r\n"), text.size());
  if (!text.starts_with("/*")) return 0;
  const std::size_t end = text.find("*/", 2);
  return end == std::string_view::npos ? 0 : end + 2;
}

// Bytes of the string that `text` begins with, with its quotes; all of them if it is never closed.
std::size_t string_length(std::string_view text) {
  for (std::size_t index = 1; index < text.size(); ++index) {
    if (text[index] == '"') return index + 1;
    if (text[index] == '\\') ++index;
  }
  return text.size();
}

}  // namespace

std::size_t blank_length(std::string_view text) {
  if (text.empty()) return 0;
  const char first = text.front();
  if (first == ' ' || first == '\t' || first == '\n' || first == '\r') return 1;
  if (first == '/') return comment_length(text);
  if (static_cast<std::uint8_t>(first) < 0x80U) return 0;
  const Character character = first_character(text);
  return is_invisible_space(character.code) ? character.bytes : 0;
}

TextCursor::TextCursor(std::string_view text) : text_(text) {}

char TextCursor::peek(std::size_t ahead) const {
  return ahead < text_.size() - offset_ ? text_[offset_ + ahead] : '\0';
}

std::string_view TextCursor::pass(std::size_t bytes) {
  const std::string_view passed = rest().substr(0, bytes);
  for (const char byte : passed) {
    ++offset_;
    const bool line_ends = byte == '\n' || (byte == '\r' && peek() != '\n');
    if (line_ends) {
      ++place_.line;
      place_.column = 1;
    } else if ((static_cast<std::uint8_t>(byte) & 0xC0U) != 0x80U) {  // one column for a whole character
      ++place_.column;
    }
  }
  return passed;
}

std::string_view TextCursor::pass_token() {
  if (at_end()) return {};
  if (peek() == '"') return pass(string_length(rest()));
  const std::size_t number = number_length(rest());
  return pass(number > 0 ? number : std::max<std::size_t>(character_length(rest()), 1));
}

void TextCursor::skip_blank() {
  while (!at_end()) {
    const std::size_t length = blank_length(rest());
    if (length == 0) return;
    pass(length);
  }
}

void TextCursor::skip_separators() {
  skip_blank();
  while (peek() == ',' || peek() == ':') {
    pass(1);
    skip_blank();
  }
}

namespace {

constexpr std::size_t kShortNumber = 18;  // so many digits always fit 64 bits

std::size_t digits_end(std::string_view text, std::size_t from) {
  while (from < text.size() && is_digit(text[from])) ++from;
  return from;
}

bool is_whole(std::string_view number) { return number.find_first_of(".eE") == std::string_view::npos; }

// A stream, because std::from_chars of double is missing in older standard libraries and std::strtod obeys
// the locale. A number that is too large comes back as infinity or as the largest one, as the library likes.
double read_decimal(std::string_view number) {
  std::istringstream stream{std::string(number)};
  stream.imbue(std::locale::classic());
  double value = 0;
  stream >> value;
  return value;
}

std::expected<void, std::string> read_whole(std::string_view number, Node& node) {
  node.kind = Node::Kind::integer;
  const auto result = std::from_chars(number.data(), number.data() + number.size(), node.integer);
  const bool fits = result.ec != std::errc::result_out_of_range;
  using Limits = std::numeric_limits<std::int64_t>;
  if (!fits) node.integer = number.starts_with('-') ? Limits::min() : Limits::max();
  node.decimal = static_cast<double>(node.integer);
  if (fits) return {};
  return std::unexpected(
      "The number " + in_quotes(number) +
      " is too large; a whole number must be between -9223372036854775808 and 9223372036854775807.");
}

}  // namespace

std::size_t number_length(std::string_view text) {
  const std::size_t first = text.starts_with('-') ? 1 : 0;
  // JSON has no leading zeros: a zero is all there is before the point.
  const bool zero = first < text.size() && text[first] == '0';
  std::size_t end = zero ? first + 1 : digits_end(text, first);
  if (end == first) return 0;
  if (end < text.size() && text[end] == '.') {
    const std::size_t fraction_end = digits_end(text, end + 1);
    if (fraction_end == end + 1) return end;
    end = fraction_end;
  }
  if (end < text.size() && (text[end] == 'e' || text[end] == 'E')) {
    std::size_t exponent = end + 1;
    if (exponent < text.size() && (text[exponent] == '+' || text[exponent] == '-')) ++exponent;
    const std::size_t exponent_end = digits_end(text, exponent);
    if (exponent_end > exponent) end = exponent_end;
  }
  return end;
}

std::expected<void, std::string> read_number(std::string_view number, Node& node) {
  node.text = std::string(number);
  if (is_whole(number)) return read_whole(number, node);
  node.kind = Node::Kind::decimal;
  constexpr double largest = std::numeric_limits<double>::max();
  const double value = read_decimal(number);
  node.decimal = std::clamp(value, -largest, largest);
  if (std::abs(value) < largest) return {};
  return std::unexpected("The number " + in_quotes(number) +
                         " is too large; a decimal number must be between -1.7e308 and 1.7e308.");
}

std::string with_small_numbers(std::string_view text) {
  std::string out(text);
  TextCursor cursor(text);
  while (!cursor.at_end()) {
    cursor.skip_blank();
    if (cursor.rest().starts_with("/*")) break;  // never closed: the library stops here too
    const std::size_t start = cursor.offset();
    const std::string_view token = cursor.pass_token();
    if (number_length(token) == 0 || (token.size() <= kShortNumber && is_whole(token))) continue;
    const std::size_t sign = token.starts_with('-') ? 1 : 0;  // stays, or "0.-1.5" would become "0.1"
    out.replace(start + sign, token.size() - sign, token.size() - sign, ' ');
    out[start + sign] = '1';
  }
  return out;
}

namespace {

// The code unit of the `\uXXXX` that stands there; none if four hexadecimal digits are missing.
std::optional<std::uint32_t> code_unit(const TextCursor& cursor) {
  if (cursor.peek() != '\\' || cursor.peek(1) != 'u') return std::nullopt;
  std::uint32_t code = 0;
  for (std::size_t index = 2; index < 6; ++index) {
    constexpr std::string_view digits = "0123456789abcdef";
    const char letter = cursor.peek(index);
    const bool capital = letter >= 'A' && letter <= 'F';
    const std::size_t digit = digits.find(capital ? static_cast<char>(letter - 'A' + 'a') : letter);
    if (digit == std::string_view::npos) return std::nullopt;
    code = code * 16 + static_cast<std::uint32_t>(digit);
  }
  return code;
}

bool is_high_surrogate(std::uint32_t code) { return code >= 0xD800U && code <= 0xDBFFU; }
bool is_low_surrogate(std::uint32_t code) { return code >= 0xDC00U && code <= 0xDFFFU; }

// Passes a right escape; explains a wrong one.
std::optional<SyntaxFault> pass_escape(TextCursor& cursor) {
  constexpr std::string_view simple = "\"\\/bfnrt";
  const TextCursor start = cursor;
  if (cursor.peek(1) != 'u') {
    if (simple.find(cursor.peek(1)) == std::string_view::npos) {
      return SyntaxFault{start.place(),
                         "A backslash in a string must be doubled (\"\\\\\") or begin one of "
                         "\\\" \\\\ \\/ \\b \\f \\n \\r \\t \\u0041."};
    }
    cursor.pass(2);
    return std::nullopt;
  }
  const std::optional<std::uint32_t> code = code_unit(cursor);
  if (!code) return SyntaxFault{start.place(), "Expected four hexadecimal digits after \\u, as in \\u0041."};
  cursor.pass(6);
  if (is_high_surrogate(*code)) {
    const std::optional<std::uint32_t> next = code_unit(cursor);
    if (next && is_low_surrogate(*next)) return cursor.pass(6), std::nullopt;
  } else if (!is_low_surrogate(*code)) {
    return std::nullopt;
  }
  return SyntaxFault{start.place(),
                     "This is only half of a surrogate pair; expected both halves, as in "
                     "\\ud83d\\ude00, or the character itself."};
}

// Reports the curly quote or guillemet at the cursor, if there is one.
std::optional<SyntaxFault> curly_quote(const TextCursor& cursor) {
  if (cursor.at_end()) return std::nullopt;
  const Character character = first_character(cursor.rest());
  const bool is_curly = character.code >= 0x2018 && character.code <= 0x201F;
  if (!is_curly && character.code != 0xAB && character.code != 0xBB) return std::nullopt;
  return SyntaxFault{cursor.place(), std::string(cursor.rest().substr(0, character.bytes)) +
                                         " is a curly quote; replace it with a straight double quote (\")."};
}

// `cursor` stands at the opening quote of a string that the JSON library refused.
SyntaxFault explain_string(TextCursor cursor) {
  const TextCursor opening = cursor;
  const Place start = cursor.place();
  cursor.pass(1);
  while (!cursor.at_end() && cursor.peek() != '\n' && cursor.peek() != '\r') {
    const char first = cursor.peek();
    if (first == '"') break;  // a whole string after all, which did not belong here
    if (first == '\\' && !cursor.rest().substr(1).empty()) {
      if (const auto fault = pass_escape(cursor)) return *fault;
      continue;
    }
    if (static_cast<std::uint8_t>(first) < 0x20U) {
      const std::string escape = in_quotes(cursor.rest().substr(0, 1));
      return {cursor.place(), "The string contains a control character; write it as " + escape + "."};
    }
    cursor.pass(1);
  }
  if (const auto curly = curly_closing_quote(opening)) return *curly;
  return {start, "The string that begins here is not closed on its line; expected a double quote."};
}

bool is_word(char byte) {
  const bool letter = (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
  return letter || is_digit(byte) || byte == '_' || byte == '.' || byte == '+' || byte == '-';
}

// What stands at the cursor, in quotes: a string, a whole word or one character.
std::string found(TextCursor cursor) {
  if (cursor.peek() == '"') {
    const std::string_view string = cursor.pass_token().substr(1);
    return in_quotes(string.substr(0, string.find_last_of('"')));
  }
  const std::string_view rest = cursor.rest();
  const auto end = std::find_if_not(rest.begin(), rest.end(), is_word);
  const auto word = static_cast<std::size_t>(end - rest.begin());
  return in_quotes(rest.substr(0, std::max(word, character_length(rest))));
}

std::string closing_of(const Node& container) {
  return container.kind == Node::Kind::array ? "\"]\"" : "\"}\"";
}

// "the array that begins at line 3, column 5".
std::string name_of(const Node& container) {
  const std::string kind = container.kind == Node::Kind::array ? "array" : "object";
  return "the " + kind + " that begins at " + place_text(container.place);
}

SyntaxFault at(const TextCursor& cursor, std::string message) { return {cursor.place(), std::move(message)}; }

SyntaxFault end_of_text(const TextCursor& cursor, const Node* container) {
  if (container == nullptr) {
    return at(cursor, "The document is empty; expected an object in braces: { ... }.");
  }
  return at(cursor,
            "The text ends inside " + name_of(*container) + "; expected " + closing_of(*container) + ".");
}

SyntaxFault slash(const TextCursor& cursor) {
  if (cursor.peek(1) == '*') {
    return at(cursor, "The comment that begins here is never closed; expected \"*/\".");
  }
  return at(cursor, "Unexpected slash; a comment begins with \"//\" or \"/*\".");
}

// Faults that may stand anywhere; none if the fault depends on what had to follow.
std::optional<SyntaxFault> fault_anywhere(const TextCursor& cursor, const Node* container) {
  if (cursor.at_end()) return end_of_text(cursor, container);
  if (cursor.peek() == '/') return slash(cursor);
  if (cursor.peek() == '#') return at(cursor, "A comment begins with \"//\", not with \"#\".");
  return curly_quote(cursor);
}

SyntaxFault wrong_name(const TextCursor& cursor, const Node* container) {
  if (const auto fault = fault_anywhere(cursor, container)) return *fault;
  if (cursor.peek() == '"') return explain_string(cursor);
  if (cursor.peek() == '\'') return at(cursor, "A key needs double quotes, not single quotes.");
  return at(cursor, "Expected a key in double quotes, found " + found(cursor) + ".");
}

SyntaxFault wrong_word(const TextCursor& cursor) {
  const std::string word = found(cursor);
  const std::string small = lower_case(word.substr(1, word.size() - 2));
  if (small == "true" || small == "false" || small == "null") {
    return at(cursor, word + " must be in lower case: " + small + ".");
  }
  return at(cursor, word + " is not a JSON value; put text in double quotes.");
}

SyntaxFault wrong_value(const TextCursor& cursor, const Node* container) {
  if (const auto fault = fault_anywhere(cursor, container)) return *fault;
  const char first = cursor.peek();
  if (first == '"') return explain_string(cursor);
  if (first == '\'') return at(cursor, "A string needs double quotes, not single quotes.");
  if (is_digit(first) || first == '-' || first == '+' || first == '.') {
    return at(cursor, found(cursor) + " is not a number; expected digits, such as 150, -3, 0.5 or 2e6.");
  }
  if (is_word(first)) return wrong_word(cursor);
  return at(cursor, "A value is missing before " + found(cursor) + ".");
}

SyntaxFault after_name(TextCursor cursor, const Node* container) {
  if (const auto fault = fault_anywhere(cursor, container)) return *fault;
  if (cursor.peek() != ':') {
    return at(cursor, "Expected a colon after the key, found " + found(cursor) + ".");
  }
  cursor.pass(1);
  cursor.skip_blank();
  return wrong_value(cursor, container);
}

SyntaxFault no_comma(const TextCursor& cursor, const Node& container) {
  const char first = cursor.peek();
  if (first == '}' || first == ']') {
    return at(cursor, found(cursor) + " does not close " + name_of(container) + "; expected " +
                          closing_of(container) + ".");
  }
  const bool next_member = first == '"' || first == '{' || first == '[' || is_word(first);
  if (next_member) return at(cursor, "A comma is missing before " + found(cursor) + ".");
  return at(cursor, "Expected a comma or " + closing_of(container) + ", found " + found(cursor) + ".");
}

SyntaxFault after_value(TextCursor cursor, const Node* container) {
  if (const auto fault = fault_anywhere(cursor, container)) return *fault;
  if (container == nullptr) {
    return at(cursor, "The document has ended, but " + found(cursor) + " follows it.");
  }
  if (cursor.peek() != ',') return no_comma(cursor, *container);
  cursor.pass(1);
  cursor.skip_blank();
  if (cursor.peek() == '}' || cursor.peek() == ']') return no_comma(cursor, *container);
  if (container->kind == Node::Kind::object) return wrong_name(cursor, container);
  return wrong_value(cursor, container);
}

}  // namespace

std::optional<SyntaxFault> curly_closing_quote(TextCursor cursor) {
  cursor.pass(1);
  while (!cursor.at_end() && cursor.peek() != '"' && cursor.peek() != '\n' && cursor.peek() != '\r') {
    const std::optional<SyntaxFault> curly = curly_quote(cursor);
    cursor.pass(cursor.peek() == '\\' ? 2 : first_character(cursor.rest()).bytes);
    if (!curly) continue;
    while (cursor.peek() == ' ') cursor.pass(1);
    if (cursor.at_end() || std::string_view(":,}]\r\n").find(cursor.peek()) != std::string_view::npos)
      return curly;
  }
  return std::nullopt;
}

SyntaxFault explain_syntax(TextCursor cursor, LastRead last, const Node* container) {
  const bool leading_zero = last == LastRead::value && cursor.behind() == '0' && is_digit(cursor.peek());
  if (leading_zero) return at(cursor, "A number cannot have leading zeros; write 7, not 007.");
  cursor.skip_blank();
  switch (last) {
    case LastRead::name:
      return after_name(cursor, container);
    case LastRead::value:
      return after_value(cursor, container);
    case LastRead::opening:
      if (container->kind == Node::Kind::object) return wrong_name(cursor, container);
      return wrong_value(cursor, container);
    case LastRead::nothing:
      break;
  }
  return wrong_value(cursor, container);
}

}  // namespace ackboard
