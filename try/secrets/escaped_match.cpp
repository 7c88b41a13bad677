#include "try/secrets/escaped_match.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/spelling.hpp"

namespace ackboard::trial {
namespace {

std::string hex_escape(const char* prefix, std::uint64_t code, std::size_t digits) {
  return prefix + hexadecimal(code).substr(16 - digits);
}

// The escapes of one character, in lower case.
std::vector<std::string> escapes_of(std::string_view bytes, char32_t code) {
  static const std::multimap<char32_t, std::string> named{
      {'&', "&amp;"},   {'<', "&lt;"}, {'>', "&gt;"},     {'"', "&quot;"}, {'"', "\"\""},
      {'"', R"(\\\")"}, {'\'', "''"},  {'\'', R"('\'')"}, {'\n', "\\n"},   {'\n', " "},
      {'\r', "\\r"},    {'\t', "\\t"}, {' ', "+"},        {'\'', "&#39;"}};
  std::vector<std::string> escapes{"\\" + std::string(bytes), hex_escape("\\u", code, 4),
                                   "#" + std::to_string(code) + ";", ""};
  for (const char byte : bytes) escapes.back() += hex_escape("%", static_cast<unsigned char>(byte), 2);
  for (auto [at, end] = named.equal_range(code); at != end; ++at) escapes.push_back(at->second);
  return escapes;
}

// The offset after a line break with its indentation, or after the empty comment that Markdown text may have.
std::size_t after_layout(std::string_view text, std::size_t at) {
  constexpr std::string_view kComment = "<!-- -->";
  if (text.substr(at).starts_with(kComment)) return at + kComment.size();
  return text.substr(at).starts_with('\n') ? std::min(text.size(), text.find_first_not_of(' ', at + 1)) : at;
}

// Adds each offset at which a spelling of the character ends, if it starts at `at`.
void add_character_ends(std::string_view text, std::size_t at, std::string_view bytes,
                        std::set<std::size_t>& ends) {
  if (text.substr(at).starts_with(bytes)) ends.insert(at + bytes.size());
  if (std::isalnum(static_cast<unsigned char>(bytes.front())) != 0) return;
  for (const std::string& escape : escapes_of(bytes, first_character(bytes).code)) {
    if (lower_case(text.substr(at, escape.size())) == escape) ends.insert(at + escape.size());
  }
}

bool may_start_match(char first, char wanted) {
  return first == wanted || ((first == '\\' || first == '%' || first == '&' || first == '#') &&
                             std::isalnum(static_cast<unsigned char>(wanted)) == 0);
}

}  // namespace

// Spellings overlap, as "%" and "%25" do, so every possible end is followed.
std::size_t escaped_match(std::string_view text, std::string_view value) {
  constexpr std::size_t kShortestCut = 8;
  if (text.empty() || value.empty() || !may_start_match(text.front(), value.front())) return 0;
  std::set<std::size_t> ends{0};
  for (std::size_t matched = 0; matched < value.size();) {
    const std::string_view bytes = value.substr(matched, first_character(value.substr(matched)).bytes);
    std::set<std::size_t> next;
    for (const std::size_t at : ends) {
      if (matched >= kShortestCut && text.substr(at).starts_with("...") &&
          !value.substr(matched).starts_with("..."))
        return at;
      add_character_ends(text, at, bytes, next);
      const std::size_t resumed = after_layout(text, at);
      if (resumed != at) add_character_ends(text, resumed, bytes, next);
      if (resumed != at && bytes == " ") next.insert(resumed);
    }
    if (next.empty()) return 0;
    ends = std::move(next);
    matched += bytes.size();
  }
  return *ends.rbegin();
}

}  // namespace ackboard::trial
