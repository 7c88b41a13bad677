#include "report/reference/spelling_patterns.hpp"

#include <vector>

#include "io/text/notation.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_table.hpp"

namespace ackboard {
namespace {

std::string any_spaces() { return std::string(kSpacePattern) + '*'; }

std::string character_pattern(char character) {
  if (character >= 'a' && character <= 'z')
    return {'[', character, static_cast<char>(character - 'a' + 'A'), ']'};
  if (character == ' ') return std::string(kSpacePattern) + '+';
  const bool is_special = std::string_view(".+*?^$()[]{}|\\").find(character) != std::string_view::npos;
  return (is_special ? "\\" : "") + std::string(1, character);
}

std::string caseless(std::string_view text) {
  std::string pattern;
  for (const char character : lower_case(text)) pattern += character_pattern(character);
  return pattern;
}

std::string word_pattern(std::string_view word) {
  std::string pattern;
  for (const char character : word)
    pattern += is_word_separator(character) ? "[^A-Za-z0-9]*" : character_pattern(character);
  return pattern;
}

std::string one_of_patterns(const std::vector<std::string>& patterns) {
  std::string joined;
  for (const std::string& pattern : patterns) joined += (joined.empty() ? "" : "|") + pattern;
  return '(' + joined + ')';
}

void add_unit_patterns(const UnitRow& unit, std::vector<std::string>& patterns) {
  for (const std::string_view spelling : spellings_of(unit)) {
    if (!spelling.empty())
      patterns.push_back(spelling == kLowerCaseUnit ? std::string(spelling) : caseless(spelling));
  }
}

std::string units_pattern(Quantity quantity) {
  std::vector<std::string> patterns;
  for (const UnitRow& unit : quantity_row(quantity).units) add_unit_patterns(unit, patterns);
  return one_of_patterns(patterns);
}

// Matches "/sec", "per second" and "req/s".
std::string per_time_pattern() {
  std::vector<std::string> periods;
  for (const UnitRow& unit : quantity_row(Quantity::duration).units) {
    if (find_unit(Quantity::rate, "/" + std::string(unit.name)) != nullptr) add_unit_patterns(unit, periods);
  }
  return "(" + any_case_pattern(rate_nouns()) + any_spaces() + ")?(/|" + caseless("per") + ")" +
         any_spaces() + one_of_patterns(periods);
}

}  // namespace

std::string any_case_pattern(std::span<const std::string_view> texts) {
  std::vector<std::string> patterns;
  patterns.reserve(texts.size());
  for (const std::string_view text : texts) patterns.push_back(caseless(text));
  return one_of_patterns(patterns);
}

std::string words_pattern(std::span<const std::string_view> words) {
  std::vector<std::string> patterns;
  for (const std::string_view word : words) {
    patterns.push_back(word_pattern(word));
    for (const OtherSpelling& other : other_spellings()) {
      if (other.word == word) patterns.push_back(word_pattern(other.spelling));
    }
  }
  return one_of_patterns(patterns);
}

std::string amount_pattern(Quantity quantity) {
  const std::string digits = "[0-9]+(\\.[0-9]+)?";
  const std::string number = "(" + digits + "|\\.[0-9]+)" + any_spaces();
  const std::string units = units_pattern(quantity);
  switch (quantity) {
    case Quantity::duration:
      return one_of_patterns(
          {"(" + number + "(" + units + "|[hH]" + any_spaces() + number + "M)" + any_spaces() + ")+",
           "[pP](" + digits + "[wWdD])*([tT](" + digits + "[hHmMsS])+|" + digits + "[wWdD])",
           "[0-9]+:[0-5][0-9]:[0-5][0-9](\\.[0-9]+)?"});
    case Quantity::money:
      return one_of_patterns({any_case_pattern(currency_prefixes()) + any_spaces() + number + units + "?",
                              number + units}) +
             "(" + any_spaces() + any_case_pattern(monthly_suffixes()) + ")?";
    case Quantity::rate:
      return number + one_of_patterns({units, per_time_pattern()});
    case Quantity::memory:
      return number + units;
    case Quantity::processors:
    case Quantity::ratio:
      return number + units + "?";
    case Quantity::count:
      break;
  }
  return "[0-9]+(\\.0+)?";
}

}  // namespace ackboard
