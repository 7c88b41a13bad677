// A private view of the project. The consumer and its commands read the project's files in it, and no change
// leaves it. Ackboard and its temporary servers stay outside.
#pragma once

#include <memory>

#include "try/core/copy_paths.hpp"
#include "try/process/processes.hpp"
#include "try/process/view/project.hpp"

namespace ackboard::trial {

class View {
 public:
  explicit View(Project given);
  virtual ~View();
  View(const View&) = delete;
  View& operator=(const View&) = delete;

  // The newest view of this process, or nullptr.
  static const View* current();

  // Makes a process start in the view.
  virtual void prepare(Launch& launch) const = 0;
  // The path by which the consumer knows a real one.
  [[nodiscard]] virtual std::string inside(const std::string& real) const { return real; }
  // A path at which Ackboard finds what the consumer has at this absolute one.
  [[nodiscard]] virtual std::string reach(const std::string& path) const = 0;
  // Whether a change to the consumer's canonical path stays in the view.
  [[nodiscard]] virtual bool owns(const std::string& path) const = 0;
  // Call this while a change to an entry that the view owns is paused. `is_moved` means a rename or a link.
  virtual void before_change(const std::string& /*path*/, bool /*is_moved*/) const {}
  // The part of a real path that the view only links, or an empty string.
  [[nodiscard]] virtual std::string linked_part(const std::string& /*real*/) const { return ""; }

  // Call this between fork and exec. Returns false if the process cannot join the view's namespaces.
  [[nodiscard]] virtual bool join() const { return true; }
  [[nodiscard]] virtual bool has_user_namespace() const { return false; }

  const Project project;

 private:
  const View* older_;
};

// Each takes an empty folder outside the project for its files.
// An overlay at the project's own path. Returns nullptr if the system allows none there.
std::unique_ptr<View> overlay_view(const Project& project, const std::string& folder);
// A copy at another path. Throws ViewError, or a filesystem_error.
std::unique_ptr<View> copy_view(const Project& project, const std::string& folder, const ProcessGuard& guard,
                                const std::function<bool()>& interrupted);

struct ViewError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Where Ackboard reads the file that the consumer has at a path, which may be relative.
std::string path_in_view(const std::string& path);
// A real path, which is relative if it lies below the working directory.
std::string path_for_user(const std::string& absolute);

}  // namespace ackboard::trial
