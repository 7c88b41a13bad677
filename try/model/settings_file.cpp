#include "try/model/settings_file.hpp"

#include "io/document/node_edit.hpp"
#include "io/document/try_settings.hpp"
#include "io/edit/text_edit.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "try/core/timeouts.hpp"
#include "try/kinds.hpp"
#include "try/model/section.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/provider/live_keys.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kNotUtf8 = "cannot save the options, because one of them is not valid UTF-8";

Json settings_of(const TrialOptions& options) {
  Json section = section_of(options, "", OptionSpec::Scope::secret);
  section.erase("part");
  for (const auto& [name, value] : options.environment) section["environment"][name] = value;
  if (!options.allowed_hosts.empty()) section["allow_hosts"] = options.allowed_hosts;
  if (options.most_faults > 1) section["faults"] = options.most_faults;
  if (options.copies > 1) section["parallel"] = options.copies;
  if (options.wait.count() > 0) section["wait"] = std::to_string(options.wait.count()) + " ms";
  if (options.watch != Timeouts::kWatch) section["watch"] = std::to_string(options.watch.count()) + " ms";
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

// Keeps the comments, the layout and the spelling of every value that means the same as before.
std::string updated_settings(const std::string& text, const Node& written, const Node& wanted) {
  TrialOptions stored;
  stored.watch = Timeouts::kWatch;
  read_section(written, stored);
  const Node meaning = settings_document(stored).value();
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

// Git may have changed the line endings.
bool has_generated_layout(std::string text, const Node& written) {
  std::erase(text, '\r');
  return text == document_text(written);
}

// Puts the stored value, or none, in the place of each option that has a secret.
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
      } else if (name != "contract" && value != stored_.setting(name) &&
                 (spec.scope == OptionSpec::Scope::secret || has_secret(value))) {
        value = stored_.setting(name);
        left_out_.push_back("--" + name);
      }
    }
    kept.environment = filtered("--env", given_.environment, stored_.environment);
    if (kept.command != stored_.command &&
        std::ranges::any_of(kept.command, [this](const std::string& word) { return has_secret(word); })) {
      kept.command = stored_.command;
      left_out_.emplace_back("the command");
    }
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
      const bool is_secret = (old == stored.end() || *old != pair) &&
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

}  // namespace

std::string save_settings(const std::string& path, const TrialOptions& options, bool is_input) {
  if (std::string error = live_key_error(options); !error.empty()) return error;
  const std::optional<Node> wanted = settings_document(options);
  if (!wanted) return kNotUtf8;
  if (const std::string text = as_utf8(read_whole_file(path).value_or("")); is_settings_file(text)) {
    const Node written = parse_document(text).root.value();
    if (is_input)
      return write_whole_file(path, updated_settings(text, written, *wanted), FileKind::trial_settings,
                              Authorship::edited);
    if (!has_generated_layout(text, written))
      return path +
             " was written or edited by hand, so --save does not replace it. Choose another name, or update "
             "it: ackboard try " +
             path + " --save " + path + " ...";
  }
  return write_whole_file(path, document_text(*wanted), FileKind::trial_settings);
}

std::string save_reviewed_settings(const std::string& path, const TrialOptions& options,
                                   std::vector<std::string>& left_out) {
  const std::string text = as_utf8(read_whole_file(path).value_or(""));
  const std::optional<Node> written = parse_document(text).root;
  TrialOptions stored;
  if (written) read_section(*written, stored);
  const std::optional<Node> wanted = settings_document(SecretFilter(options, stored, left_out).options());
  if (!wanted) return kNotUtf8;
  const FileKind kind = written && !is_settings_file(text) ? FileKind::scenario : FileKind::trial_settings;
  const std::string updated = written ? updated_settings(text, *written, *wanted) : document_text(*wanted);
  return updated == text ? "" : write_whole_file(path, updated, kind, Authorship::edited);
}

}  // namespace ackboard::trial
