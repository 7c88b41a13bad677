// The text of a JSON document, where the JSON library is not enough: where each value stands, which number it
// is exactly, and why a text is no JSON.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// A walk over the text of a JSON document that always knows its line and column.
//
// The JSON library tells what it reads but not where. The cursor follows it from token to token, and after a
// syntax error it stands where the explanation begins. It expects valid UTF-8.

class TextCursor {
 public:
  // Stands at the first character; a byte order mark is passed and takes no column.
  explicit TextCursor(std::string_view text);

  Place place() const { return place_; }
  std::size_t offset() const { return offset_; }
  std::string_view rest() const { return text_.substr(offset_); }
  bool at_end() const { return offset_ == text_.size(); }
  // The byte that many bytes ahead; a NUL beyond the end.
  char peek(std::size_t ahead = 0) const;

  // The byte that was passed last; a NUL at the start.
  char behind() const { return offset_ > 0 ? text_[offset_ - 1] : '\0'; }

  // Passes that many bytes (fewer at the end) and returns them.
  std::string_view pass(std::size_t bytes);
  // Passes a string with its quotes, a number, or one character.
  std::string_view pass_token();
  // Passes white space and comments. Stops at a slash that begins no comment or one that is never closed.
  void skip_blank();
  // Passes blanks, commas and colons: all that may stand between two tokens.
  void skip_separators();

 private:
  std::string_view text_;
  std::size_t offset_ = 0;
  Place place_{1, 1};
};

// Returns the bytes of the white space character, invisible space or comment that `text` starts with, or 0.
std::size_t blank_length(std::string_view text);

// Numbers of a JSON text, read exactly.
//
// The JSON library turns 2^64 into a double, stops at 1e999, and reads decimals as the locale says. So it
// only judges where a number may stand; what the number is, is read here.
//
// Length of the longest JSON number that `text` begins with; 0 if it begins with none.
std::size_t number_length(std::string_view text);

// Makes `node` the number that is written there. Fails if the number does not fit, and then gives the node
// the nearest value.
std::expected<void, std::string> read_number(std::string_view number, Node& node);

// The text with every number but short whole ones replaced by a 1 and blanks: of the same length and as good
// a JSON as before, but with no number that the library could stop at.
std::string with_small_numbers(std::string_view text);

// Why a text is not JSON, in words of its author.
//
// The JSON library stops with a byte count and a sentence about tokens. This looks again at the place where
// it stopped, knowing what was read last and so what had to follow, and says what to change.
//
// What was read last; it decides what has to follow.
enum class LastRead : std::uint8_t {
  nothing,  // the document's value follows
  opening,  // "{" or "[": a name or a value follows, or the end of it
  name,     // a colon and a value follow
  value,    // a comma follows, or the end of the container; after the document's value nothing does
};

struct SyntaxFault {
  Place place;
  std::string message;
};

// `cursor` stands right after what was read last. `container` is the innermost open object or array; null
// outside all.
SyntaxFault explain_syntax(TextCursor cursor, LastRead last, const Node* container);

// Reports a curly quote that seems meant to close the string at the cursor, as in "30 s”. Such a string runs
// on to the next straight quote, so the parser fails later than the mistake.
std::optional<SyntaxFault> curly_closing_quote(TextCursor cursor);

}  // namespace ackboard
