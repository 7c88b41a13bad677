#include "try/process/view/view.hpp"

#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

const View* newest_view = nullptr;

}  // namespace

View::View(Project given) : project(std::move(given)), older_(std::exchange(newest_view, this)) {}

View::~View() { newest_view = older_; }

const View* View::current() { return newest_view; }

std::string path_in_view(const std::string& path) {
  const View* const view = View::current();
  if (view == nullptr || path.empty()) return path;
  return view->reach(view->inside(fs::path(view->project.working_folder) / path));
}

std::optional<std::string> part_below_project(const std::string& path) {
  std::error_code gone;
  const View* const view = View::current();
  const std::string real = with_real_paths(path);
  for (const std::string& folder :
       view != nullptr ? view->project.folders : std::vector<std::string>{fs::current_path(gone)}) {
    if (is_within(real, folder)) return real.substr(folder.size());
  }
  return std::nullopt;
}

std::string path_for_user(const std::string& absolute) {
  std::error_code gone;
  const std::string here = fs::current_path(gone) / "", real = with_real_paths(absolute);
  return real.starts_with(here) ? real.substr(here.size()) : real;
}

}  // namespace ackboard::trial
