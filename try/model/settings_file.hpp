// A settings file has the member "try" of a scenario, and no board.
#pragma once

#include "try/model/section.hpp"

namespace ackboard::trial {

// The file of --save or --review, which is meant to be committed. An editor or a review may change it
// meanwhile.
class SettingsFile {
 public:
  enum class Use : std::uint8_t {
    update,   // the options came from this file, if it exists
    replace,  // an earlier file is replaced, unless it was written by hand
  };
  struct Result {
    std::string error;
    std::vector<std::string> left_out;  // the options that have a new secret
    std::vector<std::string>
        conflicts;  // the members that somebody else changed too, and that keep that value
  };

  // Reads the file as it is before the trial.
  SettingsFile(std::string path, Use use);

  // Applies what has changed in the options since the last call to the file as it is now. Its comments and
  // its mode stay, and it gains no secret.
  Result save(const TrialOptions& options);
  // Returns the contract that the file has now, on which the next save() then builds. Returns nothing if the
  // file has an error.
  std::optional<std::string> reread_contract(std::vector<Problem>& problems);

 private:
  std::string path_;
  Use use_;
  TrialOptions original_, saved_;
};

}  // namespace ackboard::trial
