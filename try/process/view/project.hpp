// The folders of which a trial gets a private view: the project, and those of --view.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// All paths are canonical.
struct Project {
  explicit Project(const TrialOptions& options);

  std::string working_folder;
  std::string root;                  // the Git work tree around the working folder, or else that folder
  std::vector<std::string> added;    // by --view
  std::vector<std::string> folders;  // of the view; none lies in another, and none is /
  std::vector<std::string> sockets;  // in those folders, which --allow-host or --stateless names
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
