#include "try/services/rewritten_files.hpp"

#include <format>
#include <fstream>

#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

// The owner's ID does not count, so two payments can have equal contents. An empty file has no version.
std::optional<std::size_t> version_of(const std::string& path, JobId owner) {
  constexpr std::uintmax_t kMostBytes = 4U << 20U;
  std::error_code missing;
  const std::uintmax_t size = fs::file_size(path_in_view(path), missing);
  if (missing || size == 0) return std::nullopt;
  std::string bytes(std::min(size, kMostBytes), '\0');
  std::ifstream(path_in_view(path), std::ios::binary).read(bytes.data(), std::ssize(bytes));
  return std::hash<std::string>()(owner != 0 ? with_ids_named(bytes, owner) : bytes) + size / kMostBytes;
}

// Otherwise several messages rightly change one file.
bool has_one_message_for_each_file(const Run& run) {
  return !run.account && !run.has_sequence() && !run.has_other_types() && run.idle_time == Millis(0);
}

}  // namespace

void RewrittenFiles::before_write(const std::string& path, const std::string& form, JobId owner) {
  File& file = files_.try_emplace(path, form, owner).first->second;
  file.run = history.runs.back().index;
  const std::optional<std::size_t> version = version_of(path, owner);
  if (version && (file.versions.empty() || file.versions.back() != *version))
    file.versions.push_back(*version);
}

void RewrittenFiles::update_questions() {
  std::erase_if(files_, [this](const auto& each) { return each.second.run + 2 < history.runs.size(); });
  for (const auto& [path, file] : files_) {
    const std::optional<std::size_t> end = version_of(path, file.owner);
    const std::size_t versions =
        file.versions.size() + (file.versions.empty() || file.versions.back() != end ? 1 : 0);
    Usual& usual = usual_[file.form];
    if (end && file.run < history.fault_free_runs) {
      usual.versions = std::max(usual.versions, versions);
      usual.ends.insert(*end);
    }
    changed_[file.form].erase(path);
    if (end && versions > std::max<std::size_t>(usual.versions, 1) && !usual.ends.contains(*end) &&
        has_one_message_for_each_file(history.runs[file.run]))
      changed_[file.form][path] = file.run;
  }
  for (const auto& [form, files] : changed_) {
    const std::string name = "bytes:" + form;
    traits.assumptions.erase(name);
    if (files.empty()) continue;
    const Run& run = history.runs[std::ranges::min(files | std::views::values)];
    traits.assumptions[name] = {
        form + " is still right after a fault has made your consumer rewrite it with other bytes",
        std::format("Look at the file after \"{}\", with --keep-files. If it holds a sum or a list, let a "
                    "redelivery leave it as it is.",
                    run.is_serial() ? run.name(source_of(options)) : kCrowdName)};
  }
}

}  // namespace ackboard::trial
