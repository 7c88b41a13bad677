// What a person reads, in their language. The English text is the key: where nothing translates it, it is
// shown as it is, and so does all that never asks for a translation, as the command does. {1}, {2}, ... stand
// for the values, so that a translation may order them as it likes.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "sim/sentence.hpp"

namespace ackboard {

// A value in a text: a number, or words that are in the reader's language already.
class Filling {
 public:
  Filling(std::string words) : words_(std::move(words)) {}
  Filling(std::string_view words) : words_(words) {}
  Filling(const char* words) : words_(words) {}
  template <std::integral Number>
  Filling(Number number) : words_(std::to_string(number)) {}
  [[nodiscard]] const std::string& words() const { return words_; }

 private:
  std::string words_;
};

// Marks a text that is kept in a table and said later, so that it is found for the catalogs.
constexpr const char* later(const char* english) { return english; }

std::string say(std::string_view english, std::initializer_list<Filling> fillings = {});
// The one or the other, as the number asks for in that language. {1} is the number.
std::string say_count(std::uint64_t number, std::string_view one, std::string_view many,
                      std::initializer_list<Filling> others = {});

// Fit to begin a sentence.
std::string capitalized(std::string text);

// What the engine says of a draft.
std::string said(const Sentence& sentence);

// The text as it is said, with its places not filled. It lives as long as the program, or as `english`.
std::string_view translated(std::string_view english);

// Puts the values into a text that is already in the reader's language.
std::string fill_places(std::string_view text, const std::vector<Filling>& fillings);

// Which place of a text begins at that byte, from 1; 0: none does.
std::size_t place_at(std::string_view text, std::size_t at);
inline constexpr std::size_t kPlaceLength = 3;  // "{1}"

// Gives the translation of a text, which lives as long as the program; nullptr: there is none. `number`: of a
// text that differs with one, else kNoNumber. Called by any thread.
using Translator = const char* (*)(const char* english, int number);
inline constexpr int kNoNumber = -1;
// Of all that is said from now on, by the whole process; nullptr: English.
void translate_by(Translator translator);

}  // namespace ackboard
