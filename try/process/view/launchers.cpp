// Sources: the settings of uv, pnpm and Poetry in their manuals.
#include "try/process/view/launchers.hpp"

#include <boost/algorithm/string/trim.hpp>

#include "io/files/whole_file.hpp"
#include "try/process/blocking_command.hpp"
#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

bool is_poetry_project(const fs::path& folder) {
  return entry_status(folder / "poetry.lock") ||
         read_whole_file(folder / "pyproject.toml").value_or("").contains("[tool.poetry");
}

// The innermost one around the working folder, or else the first one.
fs::path poetry_project(const Project& project, const std::vector<CopyStep>& steps) {
  fs::path found;
  for (const CopyStep& step : steps) {
    const fs::path folder = fs::path(step.path).parent_path();
    if (!step.path.ends_with("/pyproject.toml") || !is_poetry_project(folder)) continue;
    const bool is_around = is_within(project.working_folder, folder.string());
    if (found.empty() || (is_around && !is_within(found.string(), folder.string())) ||
        (is_around && !is_within(project.working_folder, found.string())))
      found = folder;
  }
  return found;
}

// Poetry names an environment after a hash of the project's path, and prefers an active one.
std::string poetry_environment(const fs::path& folder, const ProcessGuard& guard,
                               const std::function<bool()>& interrupted) {
  if (folder.empty() || entry_status(folder / ".venv") || program_path("poetry").empty()) return "";
  const char* const script = R"(cd "$0" && exec poetry env info --path 2>/dev/null)";
  const CommandResult result = run_to_end({{"/bin/sh", "-c", script, folder}, {}}, guard, interrupted);
  return result.succeeded ? boost::trim_copy(result.output) : "";
}

}  // namespace

Variables launcher_variables(const Project& project, const std::vector<CopyStep>& steps,
                             const ProcessGuard& guard, const std::function<bool()>& interrupted) {
  const auto has = [&](const char* ending) {
    return std::ranges::any_of(steps, [&](const CopyStep& step) { return step.path.ends_with(ending); });
  };
  Variables variables;
  if (has("/pyvenv.cfg")) variables["UV_NO_SYNC"] = "1";
  if (has("/node_modules")) variables["pnpm_config_verify_deps_before_run"] = "false";
  if (std::getenv("VIRTUAL_ENV") != nullptr) return variables;
  if (std::string path = poetry_environment(poetry_project(project, steps), guard, interrupted);
      !path.empty())
    variables["VIRTUAL_ENV"] = std::move(path);
  return variables;
}

}  // namespace ackboard::trial
