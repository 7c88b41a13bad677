// Finds and reads a Spring Boot application's application.properties and application.yml.
#pragma once

#include "try/process/environment.hpp"

namespace ackboard::trial {

// A file, or a part of one between lines of "---".
struct SpringDocument {
  std::string profile;  // from the file's name; empty for application.properties
  Variables properties;
};

// The words of the consumer's command, also those inside `sh -c`.
std::vector<std::string> launch_words(const TrialOptions& options);

// Looks in the jars and folders that the command names, or else in the project of the working directory. A
// later document outranks an earlier one.
std::vector<SpringDocument> spring_documents(const TrialOptions& options);

}  // namespace ackboard::trial
