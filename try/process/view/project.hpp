// The folders of which a trial gets a private view: the project, and those of --view.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// All paths are canonical.
struct Project {
  explicit Project(const TrialOptions& options);

  std::string working_folder;
  std::string root;                  // the Git work tree around the working folder, or else that folder
  std::string home;                  // empty if there is no such folder, or if it is /
  std::vector<std::string> added;    // the folders and files of --view
  std::vector<std::string> folders;  // `root` and `added`; none lies in another, and none is /
  // The home folder and the temporary folders, which an overlay makes private too.
  std::set<std::string> surroundings;
  std::set<std::string> sockets;  // of the servers that the trial may be allowed to reach
  std::string error;
};

// The files of a trial must lie outside its view, because Ackboard and its servers share them with the
// consumer. While this lives, TMPDIR names such a place.
class TemporaryFolderChoice {
 public:
  explicit TemporaryFolderChoice(const Project& project);
  ~TemporaryFolderChoice();
  TemporaryFolderChoice(const TemporaryFolderChoice&) = delete;
  TemporaryFolderChoice& operator=(const TemporaryFolderChoice&) = delete;

  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  std::string replaced_, error_;
};

}  // namespace ackboard::trial
