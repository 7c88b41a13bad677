// Reduces a text to the words that every payment has.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// Stands for a value or a word that differs between payments.
inline constexpr const char* kAnyValue = "{any}";
// Stand for a day near the present, and for a time of day.
inline constexpr const char *kAnyDate = "{date}", *kAnyClock = "{clock}";

std::vector<std::string_view> words_of_value(std::string_view text);

// The forms of a column's texts in the runs without faults, such as "{date} credit {any}". A generated word
// can contain a date by chance, as when a UUID contains the year. The usual form shows where such a word is.
class WordPatterns {
 public:
  WordPatterns() = default;
  // Each sample has the texts of one payment, or of one run's shared rows.
  WordPatterns(std::set<std::string> common, const std::vector<std::vector<std::string_view>>& samples);

  // Whether every payment has this word.
  [[nodiscard]] bool contains(std::string_view word) const { return common_.contains(std::string(word)); }
  // Returns the usual form that fits the text. Otherwise each uncommon word becomes {any}.
  [[nodiscard]] std::string form_of(const std::string& text) const;
  // Joins the parts of each word that a chance date has divided. Uncommon words may become {any}.
  [[nodiscard]] std::string with_whole_words(const std::string& text) const;

 private:
  struct Form {
    std::vector<std::string> constants;  // before, between and after the variables
    std::vector<std::string> variables;  // each is a run of {any}, {date} and {clock}

    [[nodiscard]] std::string text() const;
  };

  [[nodiscard]] Form parse(std::string_view text) const;
  void learn(const Form& form);

  std::set<std::string> common_;
  std::map<std::vector<std::string>, Form> usual_;  // by their constants
  std::set<std::string> in_every_sample_;           // the forms that are no result of chance
  bool has_dated_words_ = false;                    // every sample has a generated word that touches a date
};

}  // namespace ackboard::trial
