// Consumers in guests/sdk use real client libraries, which ./dev installs there.
#pragma once

#include <map>

#include "tests/try/programs.hpp"

#define NEEDS_NODE_PACKAGE(name) NEEDS("node --version && test -d " + guest_program("sdk/node_modules/" name))

using Settings = std::map<std::string, std::string>;

inline const std::string kTwice = "payment 1 charged twice", kLost = "payment 1 never charged";

// A trial of one fault on one payment.
inline ackboard::trial::TrialOptions one_fault(const std::string& fault, Names command, Settings settings) {
  ackboard::trial::TrialOptions options;
  command.at(1) = guest_program("sdk/" + command.at(1));
  options.command = std::move(command);
  options.settings = std::move(settings);
  options.settings.emplace("secret", "whsec_ackboard");
  options.jobs = 1;
  options.fault = fault + " of job 1";
  return options;
}

// "holds", what went wrong, or why the trial ended early.
inline std::string result_of(const ackboard::trial::TrialOptions& options) {
  const ackboard::trial::TrialAnswer answer = ackboard::trial::run_trial(options);
  if (answer.rows.size() != 1) return answer.trouble + answer.output;
  return answer.rows.front().outcome == ackboard::trial::Outcome::holds ? "holds" : answer.rows.front().found;
}

inline bool mentions(const std::string& text, const std::string& part) {
  UNSCOPED_INFO(text);
  return text.find(part) != std::string::npos;
}
