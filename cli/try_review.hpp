// `ackboard try --review`: asks the user about the effects and differences of a trial, and saves the
// contract.
#pragma once

#include "cli/console.hpp"
#include "io/json/json.hpp"
#include "try/core/history.hpp"
#include "try/model/settings_file.hpp"

namespace ackboard {

// Names the options that a settings file lacks because of their secrets.
void note_left_out(const trial::SettingsFile::Result& saved, Console& console);

// Saves each answer as soon as it is given, so that no way of ending a review loses one.
class ReviewSaver {
 public:
  // `given` has the options as the user wrote them, and `contract` is the text that its contract stands for.
  ReviewSaver(std::string file, trial::TrialOptions given, const std::string& contract, Console& console);

  // After an error, this prints the contract, and the next call tries again.
  void save(const std::string& contract);
  // The next call of save() stores this option too.
  void set(const std::string& option, const std::string& value) { given_.settings[option] = value; }
  // Gives the options the contract that the user may have edited. Returns false after reporting its errors.
  bool reload(trial::TrialOptions& options);
  // Says what was saved. Returns false if the last call of save() failed.
  bool report();

 private:
  std::string name_;
  trial::SettingsFile file_;
  trial::TrialOptions given_;
  Json contract_;
  Console& console_;
  trial::SettingsFile::Result last_;
};

struct Review {
  trial::TrialOptions& options;  // receives the new contract
  const trial::History& history;
  trial::TrialAnswer& answer;  // is judged again
  ReviewSaver& saver;
  bool has_terminal = false;
};

// Asks whether the effects of a trial without faults are right. If they are not, the answer becomes a
// failure.
bool ask_about_effects(const Review& review, Console& console);
// Without a terminal, this accepts nothing, and adds effects only to a contract that has none. At a terminal,
// it asks about effects only if they differ from the confirmed ones.
void ask_about_trial(const Review& review, Console& console);
// Asks for the period of a scheduled job that has none, if the trial can skip time.
void ask_for_period(trial::TrialOptions& options, ReviewSaver& saver, Console& console);
// Enter and the end of the input mean no.
bool agrees_to(const std::string& question, Console& console);

}  // namespace ackboard
