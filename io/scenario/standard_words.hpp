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
  // Gives each key its stored spelling. An object that has a key under both names is an error.
  void standardize(Node& scenario, std::vector<Problem>& problems);

  // Gives each key its written spelling again. A new key gets the usual term if the file uses any.
  void restore(Node& scenario) const;
  void restore(std::vector<Problem>& problems) const;

 private:
  std::map<Place, std::string> usual_;
};

// The dotted path of --set, with the stored spelling of its key.
std::string stored_path(const Node& scenario, const std::string& path);

// Parses a text, and standardizes its words and keys. Use it for every text that may be a scenario.
ParsedDocument parse_scenario_document(std::string_view text);

}  // namespace ackboard
