#include "try/model/settings_file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <expected>
#include <format>

#include "io/document/node_edit.hpp"
#include "io/document/try_settings.hpp"
#include "io/edit/text_edit.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/timeouts.hpp"
#include "try/kinds.hpp"
#include "try/model/required.hpp"
#include "try/model/section.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kNotUtf8 = "cannot save the options, because one of them is not valid UTF-8";

Json settings_of(const TrialOptions& options) {
  Json section = section_of(options, "", OptionSpec::Scope::secret);
  section.erase("part");
  for (const auto& [name, value] : options.environment) section["environment"][name] = value;
  if (!options.allowed_hosts.empty()) section["allow_hosts"] = options.allowed_hosts;
  if (options.copies > 1) section["parallel"] = options.copies;
  if (options.budget.count() > 0) section["budget"] = std::to_string(options.budget.count()) + " ms";
  if (!options.command.empty()) section["command"] = options.command;
  return {{"try", section}};
}

// Returns nothing if an option is not valid UTF-8.
std::optional<Node> settings_document(const TrialOptions& options) {
  try {
    return parse_document(settings_of(options).dump()).root;
  } catch (const Json::type_error&) {
    return std::nullopt;
  }
}

TrialOptions stored_options(const std::optional<Node>& written) {
  TrialOptions stored;
  stored.watch = Timeouts::kWatch;
  if (written) read_section(*written, stored);
  return stored;
}

// Keeps the comments, the layout and the spelling of every value that means the same as before.
std::string updated_settings(const std::string& text, const Node& written, const Node& wanted) {
  const Node meaning = settings_document(stored_options(written)).value();
  const Node& before = node_at(meaning, "try");
  const Node& after = node_at(wanted, "try");
  Node updated = written;
  for (const Node* const section : {&before, &after}) {
    for (const Member& member : section->members) {
      const Node& value = node_at(after, member.name);
      if (!is_same_value(node_at(before, member.name), value))
        set_member(object_at(updated, "try"), member.name, value);
    }
  }
  return edited_text(text, written, updated);
}

std::string text_of_settings(const std::string& path) { return as_utf8(read_whole_file(path).value_or("")); }

// Fails if writing would replace a settings file that the user wrote or edited.
std::expected<void, std::string> replace_settings(const std::string& path, const Node& wanted) {
  std::string text = text_of_settings(path);
  std::erase(text, '\r');  // Git may have changed the line endings
  if (is_settings_file(text) && text != document_text(parse_document(text).root.value()))
    return std::unexpected(
        std::format("{} was written or edited by hand, so --save does not replace it. Choose another name, "
                    "or update it: ackboard try {} --save {} ...",
                    path, path, path));
  return write_whole_file(path, document_text(wanted), FileKind::trial_settings);
}

// Puts the stored value, or none, in the place of each option that has a secret, and requires that option.
class SecretFilter {
 public:
  SecretFilter(const TrialOptions& given, const TrialOptions& stored, std::vector<std::string>& left_out)
      : given_(given), stored_(stored), left_out_(left_out) {}

  TrialOptions options() {
    TrialOptions kept = given_;
    for (const OptionSpec& spec : text_options()) {
      const std::string name(spec.name);
      std::string& value = kept.settings[name];
      if (!given_.pairs(name).empty()) {
        value.clear();
        for (const auto& [key, text] : filtered("--" + name, given_.pairs(name), stored_.pairs(name)))
          kept.add_pair(name, (key + "=").append(text));
      } else if (name != "contract" && value != stored_.setting(name) && !value.empty() &&
                 (spec.scope == OptionSpec::Scope::secret || has_secret(value))) {
        value = stored_.setting(name);
        left_out_.push_back("--" + name);
      }
    }
    kept.environment = filtered("--env", given_.environment, stored_.environment);
    if (kept.command != stored_.command &&
        std::ranges::any_of(kept.command, [this](const std::string& word) { return has_secret(word); })) {
      kept.command = stored_.command;
      left_out_.emplace_back(kRequiredCommand);
    }
    for (const std::string& entry : left_out_) add_required(kept, entry);
    return kept;
  }

 private:
  using Pairs = std::vector<std::pair<std::string, std::string>>;

  [[nodiscard]] bool has_secret(const std::string& text) const {
    return secrets_.mask(text, Secrets::Text::rendered) != text;
  }

  Pairs filtered(const std::string& flag, const Pairs& given, const Pairs& stored) {
    Pairs kept;
    for (const auto& pair : given) {
      const auto old = std::ranges::find(stored, pair.first, &Pairs::value_type::first);
      const bool is_secret = (old == stored.end() || *old != pair) && !pair.second.empty() &&
                             (has_secret(pair.second) || (flag == "--env" && is_secret_name(pair.first)));
      if (is_secret) left_out_.push_back(flag + " " + pair.first);
      if (!is_secret || old != stored.end()) kept.push_back(is_secret ? *old : pair);
    }
    return kept;
  }

  const TrialOptions &given_, &stored_;
  std::vector<std::string>& left_out_;
  Secrets secrets_{given_};
};

Json member_or_null(const Json& object, const std::string& name) {
  return object.is_object() && object.contains(name) ? object.at(name) : Json();
}

// Makes the change from `base` to `ours` in `theirs`. Null stands for a missing member.
Json merged_settings(const Json& base, const Json& ours, Json theirs, const std::string& path,
                     std::vector<std::string>& conflicts) {
  if (ours == base || ours == theirs) return theirs;
  if (theirs == base) return ours;
  if (ours.is_object() && (theirs.is_object() || theirs.is_null())) {
    Json names = ours;
    if (base.is_object()) names.update(base);
    for (const auto& each : names.items()) {
      const std::string& name = each.key();
      const Json value = merged_settings(member_or_null(base, name), member_or_null(ours, name),
                                         member_or_null(theirs, name), longer_path(path, name), conflicts);
      if (!value.is_null()) theirs[name] = value;
      if (value.is_null() && theirs.is_object()) theirs.erase(name);
    }
  } else if ((path.starts_with("try.contract.accept") || path == "try.required") && ours.is_array() &&
             (theirs.is_array() || theirs.is_null())) {
    for (const Json& kind : ours) {
      if (std::count(base.begin(), base.end(), kind) + std::count(theirs.begin(), theirs.end(), kind) == 0)
        theirs.push_back(kind);
    }
  } else {
    conflicts.push_back(path);
  }
  return theirs;
}

// Keeps two reviews from updating a file at once. The folder is locked, because a write replaces the file.
class FolderLock {
 public:
  explicit FolderLock(const std::string& file)
      : descriptor_(::open((std::filesystem::path(file).parent_path() / ".").c_str(), O_RDONLY | O_CLOEXEC)) {
    // A file system without locks, or a lock that another program keeps, must not prevent the update.
    constexpr int kAttempts = 200, kPauseMicroseconds = 10'000;
    for (int attempt = 0;
         attempt < kAttempts && ::flock(descriptor_, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
         ++attempt)
      ::usleep(kPauseMicroseconds);
  }
  ~FolderLock() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;

 private:
  int descriptor_;
};

}  // namespace

SettingsFile::SettingsFile(std::string path, Use use)
    : path_(std::move(path)),
      use_(use),
      original_(
          stored_options(use == Use::update ? parse_document(text_of_settings(path_)).root : std::nullopt)),
      saved_(original_) {}

std::optional<std::string> SettingsFile::reread_contract(std::vector<Problem>& problems) {
  const auto document = parse_document(text_of_settings(path_));
  TrialOptions stored;
  problems =
      document.root && document.problems.empty() ? read_section(*document.root, stored) : document.problems;
  if (!problems.empty()) return std::nullopt;
  return saved_.settings["contract"] = stored.setting("contract");
}

SettingsFile::Result SettingsFile::save(const TrialOptions& options) {
  Result result;
  const TrialOptions wanted = SecretFilter(options, original_, result.left_out).options();
  const std::optional<Node> document = settings_document(wanted);
  if (!document) return {kNotUtf8, {}, {}};
  const FolderLock lock(path_);
  if (use_ == Use::replace) return {replace_settings(path_, *document).error_or(""), result.left_out, {}};
  const std::string text = text_of_settings(path_);
  const std::optional<Node> written = parse_document(text).root;
  const bool is_scenario = written && written->find("board") != nullptr;
  result.error =
      check_writable(path_, is_scenario ? FileKind::scenario : FileKind::trial_settings).error_or("");
  if (!result.error.empty()) return result;
  Json settings = settings_of(wanted);
  if (written)
    settings["try"] =
        merged_settings(settings_of(saved_).at("try"), settings.at("try"),
                        settings_of(stored_options(written)).at("try"), "try", result.conflicts);
  const Node merged = parse_document(settings.dump()).root.value();
  std::string updated = written ? updated_settings(text, *written, merged) : document_text(merged);
  if (written && text == document_text(*written))
    updated = document_text(parse_document(updated).root.value());
  if (updated != text)
    result.error = write_whole_file(path_, updated, FileKind::own, Authorship::edited).error_or("");
  if (result.error.empty()) saved_ = wanted;
  return result;
}

}  // namespace ackboard::trial
