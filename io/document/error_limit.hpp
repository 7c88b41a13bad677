// Limits the errors that are collected from one input, so that a generated file with a million errors is
// rejected quickly. Every loop over the contents of a file stops once has_too_many_errors() is true.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

inline constexpr std::size_t kMostErrors = 100;

inline bool has_too_many_errors(const std::vector<Problem>& errors) { return errors.size() > kMostErrors; }

// If there are too many errors, keeps the first kMostErrors and puts one before them that says so.
inline void cut_to_error_limit(std::vector<Problem>& errors) {
  if (!has_too_many_errors(errors)) return;
  errors.resize(kMostErrors);
  const std::string limit = std::to_string(kMostErrors);
  errors.insert(
      errors.begin(),
      Problem{
          {}, "", "The file has more than " + limit + " errors; Ackboard stopped after " + limit + ".", ""});
}

}  // namespace ackboard
