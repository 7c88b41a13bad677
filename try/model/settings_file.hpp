// A settings file has the member "try" of a scenario, and no board.
#pragma once

#include "try/model/section.hpp"

namespace ackboard::trial {

// Saves the options, except --fault, and returns an error. If the options came from this file (`is_input`),
// only the changed members are rewritten. Otherwise a handwritten file is refused.
std::string save_settings(const std::string& path, const TrialOptions& options, bool is_input);

// The file of a review, which is meant to be committed. An editor or another review may change it meanwhile.
class ReviewedFile {
 public:
  struct Result {
    std::string error;
    std::vector<std::string> left_out;  // the options that have a new secret
    std::vector<std::string>
        conflicts;  // the members that somebody else changed too, and that keep that value
  };

  // Reads the file as it is before the review.
  explicit ReviewedFile(std::string path);

  // Applies what has changed in the options since the last call to the file as it is now. Its comments and
  // its mode stay, and it gains no secret.
  Result save(const TrialOptions& options);
  // Returns the contract that the file has now, on which the next save() then builds. Returns nothing if the
  // file has an error.
  std::optional<std::string> reread_contract(std::vector<Problem>& problems);

 private:
  std::string path_;
  TrialOptions original_, saved_;
};

}  // namespace ackboard::trial
