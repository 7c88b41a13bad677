#include "cli/file_conflicts.hpp"

#include <cstddef>
#include <expected>
#include <filesystem>
#include <format>
#include <ostream>
#include <system_error>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// Also follows a link whose target does not exist yet, as writing does.
std::filesystem::path resolved_target(const std::string& file) {
  constexpr int kMostLinksFollowed = 40;
  std::error_code error;
  std::filesystem::path path = std::filesystem::absolute(file, error);
  for (int links = 0; links < kMostLinksFollowed && std::filesystem::is_symlink(path, error); ++links)
    path = path.parent_path() / std::filesystem::read_symlink(path, error);
  const std::filesystem::path resolved = std::filesystem::weakly_canonical(path, error);
  return error ? path.lexically_normal() : resolved;
}

std::string report_option_text(const ReportTarget& target) {
  return "--report " + std::string(target.format->name) + "=" + target.file;
}

}  // namespace

bool name_one_regular_file(const std::string& one, const std::string& other) {
  if (one == "-" || other == "-") return false;
  std::error_code error;
  if (!std::filesystem::exists(one, error)) return resolved_target(one) == resolved_target(other);
  return std::filesystem::is_regular_file(one, error) && std::filesystem::equivalent(one, other, error);
}

std::expected<void, std::string> check_report_files(const std::vector<ReportTarget>& targets,
                                                    const std::vector<std::string>& inputs) {
  for (std::size_t at = 0; at < targets.size(); ++at) {
    for (std::size_t earlier = 0; earlier < at; ++earlier) {
      if (!name_one_regular_file(targets[earlier].file, targets[at].file)) continue;
      return std::unexpected(std::format("{} and {} write to the same file; give each report its own",
                                         report_option_text(targets[earlier]),
                                         report_option_text(targets[at])));
    }
    for (const std::string& input : inputs) {
      if (name_one_regular_file(targets[at].file, input))
        return std::unexpected(std::format("{} would overwrite the input {}; choose another file",
                                           report_option_text(targets[at]), input));
    }
  }
  return {};
}

std::expected<void, std::string> check_baseline_options(const std::optional<std::string>& baseline,
                                                        bool fails_on_regression,
                                                        std::vector<ReportTarget> targets) {
  if (!baseline && fails_on_regression)
    return std::unexpected("--fail-on regression needs a --baseline to compare with");
  if (!baseline) return {};
  std::erase_if(targets, [](const ReportTarget& target) {
    return target.format->id == ReportKind::json || target.format->id == ReportKind::baseline;
  });
  return check_report_files(targets, {*baseline});
}

std::vector<ReportTarget> reports_sparing_baseline(std::vector<ReportTarget> targets,
                                                   const std::optional<std::string>& baseline,
                                                   ExitStatus status, std::string_view how_to_accept,
                                                   std::ostream& errors) {
  if (!baseline || status == ExitStatus::all_met) return targets;
  const std::string& file = *baseline;
  if (std::erase_if(targets,
                    [&](const ReportTarget& each) { return name_one_regular_file(each.file, file); }) > 0)
    errors << "ackboard: the baseline " << printable(file)
           << " was not replaced, because the check did not pass. To accept this result, write the report "
           << how_to_accept << ".\n";
  return targets;
}

ExitStatus status_of_unwritable(const std::string& file) {
  std::error_code error;
  const bool is_no_file = is_there(file) && !std::filesystem::is_regular_file(file, error);
  return is_no_file || check_writable(file, FileKind::own) ? ExitStatus::bad_input
                                                           : ExitStatus::internal_fault;
}

ExitStatus status_of_unwritable(const std::vector<ReportTarget>& targets) {
  ExitStatus status = ExitStatus::all_met;
  for (const ReportTarget& target : targets) {
    if (!why_reports_are_unwritable({target}).empty())
      status = worse(status, status_of_unwritable(target.file));
  }
  return status;
}

}  // namespace ackboard
