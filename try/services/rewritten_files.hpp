// Asks about a payment's file whose bytes a fault has changed. Ackboard cannot tell a second credit in a
// wallet's file from the new date in a receipt.
#pragma once

#include <map>
#include <set>
#include <string>

#include "try/live/service.hpp"

namespace ackboard::trial {

class RewrittenFiles : private TrialContext {
 public:
  explicit RewrittenFiles(const TrialContext& context) : TrialContext(context) {}

  // Call this while a call that may overwrite the file is paused. `owner` is the payment that its path names.
  void before_write(const std::string& path, const std::string& form, JobId owner);
  // A later call replaces the result for the same files, because they may be half written now.
  void update_questions();

 private:
  struct File {
    std::string form;
    JobId owner = 0;
    std::size_t run = 0;                  // of its latest write
    std::vector<std::size_t> versions{};  // the hashes of its earlier contents
  };
  // What the files of one form go through without a fault.
  struct Usual {
    std::size_t versions = 0;
    std::set<std::size_t> ends;
  };

  std::map<std::string, File> files_;  // by the consumer's path
  std::map<std::string, Usual> usual_;
  // By form, the files that a fault has changed, each with the index of that run.
  std::map<std::string, std::map<std::string, std::size_t>> changed_;
};

}  // namespace ackboard::trial
