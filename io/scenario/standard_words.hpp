// Rewrites the keys and words of a scenario in their standard spelling ("AMQP" becomes "amqp"), so that the
// code that reads or edits the document afterwards can compare them exactly.
#pragma once

#include <map>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Covers kinds, choices, handler presets, steps and "expect", in the scenario and in its variants. A word
// that matches nothing is left for the reader to report. Positions do not change.
void standardize_words(Node& scenario);

// Remembers where a file used a usual term, so that errors and edits can use it too.
class WrittenKeys {
 public:
  // Gives each key its stored spelling. If a file has a key under both names, the stored name wins, because a
  // script may have added it to a generated file. In a value of --set, that is an error.
  void standardize(Node& scenario, std::vector<Problem>& problems);

  // Gives each key its written spelling again. A new key gets the usual term if the file uses any.
  void restore(Node& scenario) const;
  void restore(std::vector<Problem>& problems) const;

  // One note for each value that lost to its stored name.
  [[nodiscard]] const std::vector<Problem>& notes() const { return notes_; }

 private:
  std::vector<Problem> notes_;
  std::map<Place, std::string> usual_;
};

// Gives the keys and the kinds of parts the terms that the manual uses, such as "max_attempts" and
// "producer".
void use_usual_terms(Node& scenario);

// Replaces the former names of imported parts (cdk_names.hpp) in a path or value of --set.
std::string with_current_part_names(const Node& scenario, std::string_view text);

// The dotted path of --set, with the stored spelling of its part and key.
std::string stored_path(const Node& scenario, const std::string& written);

// Parses a text, and standardizes its words and keys. Use it for every text that may be a scenario.
ParsedDocument parse_scenario_document(std::string_view text);

}  // namespace ackboard
