#include "io/files/backup.hpp"

#ifdef __linux__
#include <sys/xattr.h>
#endif
#define XXH_INLINE_ALL
#include <xxhash.h>

#include <expected>
#include <system_error>
#include <utility>

#include "io/json/json.hpp"
#include "io/text/layout.hpp"

namespace ackboard {
namespace {

thread_local const Backups* active_backups = nullptr;

[[maybe_unused]] constexpr const char* kChecksumAttribute = "user.ackboard.checksum";

std::string checksum_text(std::string_view text) { return hexadecimal(XXH64(text.data(), text.size(), 0)); }

// Empty if the file has none.
std::string stored_checksum([[maybe_unused]] const std::filesystem::path& file) {
#ifdef __linux__
  std::string checksum = checksum_text("");
  if (getxattr(file.c_str(), kChecksumAttribute, checksum.data(), checksum.size()) > 0) return checksum;
#endif
  return {};
}

// People do not usually edit reports and pages, so only a checksum that differs makes those suspect.
bool may_be_edited(const std::filesystem::path& file, std::string_view content, FileKind kind) {
  const std::string stored = stored_checksum(file);
  if (!stored.empty()) return stored != checksum_text(content);
  return kind != FileKind::report && kind != FileKind::page && kind != FileKind::own;
}

// An interrupt or a budget has cut the command short, or a trial has stopped early, so its JSON report cannot
// serve as a baseline.
bool is_unfinished_report(std::string_view text) {
  constexpr int kBudgetEnded = 5, kInterrupted = 130;
  const Json report = parsed_json(std::string(text));
  if (!report.is_object()) return false;
  const Json status = report.value("status", Json());
  return status == kBudgetEnded || status == kInterrupted ||
         (report.contains("for_baseline") && report["for_baseline"].is_null());
}

}  // namespace

Backups::Backups(Announce announce)
    : announce_(std::move(announce)), outer_(std::exchange(active_backups, this)) {}

Backups::~Backups() { active_backups = outer_; }

std::expected<void, std::string> Backups::protect(const std::filesystem::path& file, std::string_view text,
                                                  FileKind kind) {
  if (active_backups == nullptr) return {};
  const std::string content = read_whole_file(file).value_or("");
  if (content.empty() || content == text) return {};
  const bool is_edited = may_be_edited(file, content, kind);
  if (!is_edited &&
      (kind != FileKind::report || !is_unfinished_report(text) || is_unfinished_report(content)))
    return {};
  std::error_code failed;
  std::filesystem::path copy;
  for (int number = 1; copy.empty() || std::filesystem::exists(std::filesystem::symlink_status(copy, failed));
       ++number)
    copy = file.string() + ".replaced-" + std::to_string(number);
  if (!std::filesystem::copy_file(file, copy, failed)) {
    std::error_code ignored;
    if (failed != std::errc::file_exists) std::filesystem::remove(copy, ignored);
    return std::unexpected(file.string() + " cannot be written: " + failed.message() +
                           (is_edited ? ". It may have your edits" : ". It is a finished report") +
                           ", so it needs a copy first.");
  }
  active_backups->announce_(
      file, is_edited ? "may have had your edits" : "was a finished report, unlike the new one", copy);
  return {};
}

void Backups::seal([[maybe_unused]] int descriptor, [[maybe_unused]] std::string_view text) {
#ifdef __linux__
  const std::string checksum = checksum_text(text);
  if (active_backups != nullptr)
    fsetxattr(descriptor, kChecksumAttribute, checksum.data(), checksum.size(), 0);
#endif
}

}  // namespace ackboard
