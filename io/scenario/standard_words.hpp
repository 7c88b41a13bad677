// Rewrites the keys and words of a scenario in their standard spelling ("AMQP" becomes "amqp"), so that the
// code that reads or edits the document afterwards can compare them exactly.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

// Covers kinds, choices, handler presets, steps and "expect", in the scenario and in its variants. A word
// that matches nothing is left for the reader to report. Positions do not change.
void standardize_words(Node& scenario);

// Remembers where a file has the older name of a key, so that errors point to it and edits keep it.
class WrittenKeys {
 public:
  // Gives each key its current name. If a file has a key under both names, the older name wins, as it did
  // when the file was stored. In a value of --set, that is an error.
  void standardize(Node& scenario, std::vector<Problem>& problems);

  // Gives each key the name that the file has for it. A new key keeps its current name.
  void restore(Node& scenario) const;
  void restore(std::vector<Problem>& problems) const;

  // One note for each value that lost to its older name.
  [[nodiscard]] const std::vector<Problem>& notes() const { return notes_; }

 private:
  std::vector<Problem> notes_;
  std::set<Place> places_;
  std::map<std::string, std::string> older_;  // "tries" for "queue.max_attempts"
};

// Standardizes the words and the keys of a scenario.
void standardize(Node& scenario, std::vector<Problem>& problems);

// A variant may turn a worker into a provider, or back. Its "concurrency" is then the provider's "workers".
Node with_keys_of_new_kinds(Node base, const Node& patch);

// Returns the dotted path of --set with the current name of its key.
std::string current_path(const Node& scenario, const std::string& path);

// These functions return a standardized scenario or fault with the older names, for a JSON report.
Node scenario_in_report(Node scenario);
Node fault_in_report(Node fault);

// Parses a text, and standardizes its words and keys. Use it for every text that may be a scenario.
ParsedDocument parse_scenario_document(std::string_view text);

}  // namespace ackboard
