// A private view of the project, and of as much of its surroundings as the system allows. The consumer and
// its commands read the real files in it, and no change leaves it. Ackboard and its temporary servers stay
// outside.
#pragma once

#include <memory>

#include "try/core/copy_paths.hpp"
#include "try/process/processes.hpp"
#include "try/process/view/source_files.hpp"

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
  // Whether the consumer's path is a mount of the view, or has one below it. Real files may lie behind that.
  [[nodiscard]] virtual bool holds_mount(const std::string& /*path*/) const { return false; }
  // Call this while a change to an entry that the view owns is paused. `is_moved` means a rename or a link.
  virtual void before_change(const std::string& /*path*/, bool /*is_moved*/) const {}
  // The part of a real path that the view only links, or an empty string.
  [[nodiscard]] virtual std::string linked_part(const std::string& /*real*/) const { return ""; }

  // A folder around a real path that a new view could add to Project::surroundings, or an empty string.
  [[nodiscard]] virtual std::string coverable_folder(const std::string& /*real*/) const { return ""; }
  [[nodiscard]] virtual bool is_copy() const { return false; }

  // Call this between fork and exec. Returns false if the process cannot join the view's namespaces.
  [[nodiscard]] virtual bool join() const { return true; }
  [[nodiscard]] virtual bool has_user_namespace() const { return false; }

  const Project project;

 private:
  const View* older_;
};

// Each keeps its files in the guard's folder, which must lie outside the project. Ackboard and the consumer
// share that folder.
// Overlays at the real paths, with as many `sources` frozen as is cheap. Returns nullptr if the system allows
// none for the project.
std::unique_ptr<View> overlay_view(const Project& project, const std::vector<SourceFile>& sources,
                                   const ProcessGuard& guard);
// A copy at another path. Throws ViewError, or a filesystem_error.
std::unique_ptr<View> copy_view(const Project& project, const std::set<std::string>& ignored,
                                const ProcessGuard& guard, const std::function<bool()>& interrupted);

struct ViewError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Where Ackboard reads the file that the consumer has at a path, which may be relative.
std::string path_in_view(const std::string& path);
// For a path of the consumer in the project or in a folder of --view, the part below that, from its first
// slash. Returns nothing for any other path.
std::optional<std::string> part_below_project(const std::string& path);
// A real path, which is relative if it lies below the working directory.
std::string path_for_user(const std::string& absolute);

}  // namespace ackboard::trial
