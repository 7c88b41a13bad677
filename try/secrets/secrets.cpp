#include "try/secrets/secrets.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cctype>
#include <nlohmann/json.hpp>
#include <ranges>

#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "io/text/shell_words.hpp"
#include "try/core/copy_paths.hpp"
#include "try/core/database_address.hpp"
#include "try/core/limits.hpp"
#include "try/core/url.hpp"
#include "try/process/env_files.hpp"
#include "try/secrets/escaped_match.hpp"
#include "try/secrets/older_answer.hpp"
#include "try/secrets/value_filter.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kShortestNamedSecret = 4, kShortestSecret = 9;

bool is_letter_or_digit(char each) { return std::isalnum(static_cast<unsigned char>(each)) != 0; }

// Whether the value cannot be mistaken for a word or a number of a report: "hunter2", but not "postgres".
bool is_distinctive(const std::string& value) {
  constexpr std::size_t kShortestMixed = 6, kShortestPlain = 15;
  const bool is_word = value.find_first_not_of("abcdefghijklmnopqrstuvwxyz_ ", 1) == std::string::npos,
             is_number = value.find_first_not_of("0123456789.:-") == std::string::npos;
  return value.size() >= (is_word || is_number ? kShortestPlain : kShortestMixed);
}

bool names_file(const std::string& value) {
  return value.find_first_of("./") != std::string::npos && is_there(value);
}

// "$TOKEN", "${TOKEN}" and "$(cat token)" only say where a secret comes from.
bool is_shell_reference(const std::string& value) {
  const bool is_variable = value.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_", 1) == std::string::npos;
  return value.starts_with("${") || value.starts_with("$(") || (value.starts_with('$') && is_variable);
}

// The lines of a value, without its placeholders such as {port}.
std::vector<std::string> literal_parts(const std::string& value) {
  std::vector<std::string> parts(1);
  for (std::size_t at = 0; at < value.size(); ++at) {
    const std::size_t end = value[at] == '{'
                                ? value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_", at + 1)
                                : value.size();
    const bool is_placeholder = end < value.size() && value[end] == '}';
    if (is_placeholder) at = end;
    if (is_placeholder || value[at] == '\n') {
      parts.emplace_back();
    } else {
      parts.back() += value[at];
    }
  }
  return parts;
}

// "X_API_KEY" for "--x-api-key".
std::string as_variable_name(std::string name) {
  std::ranges::replace_if(name, std::not_fn(is_letter_or_digit), '_');
  name.erase(0, name.find_first_not_of("_0123456789"));
  return boost::to_upper_copy(name);
}

bool is_variable_name(const std::string& name) {
  return !name.empty() &&
         std::ranges::all_of(name, [](char each) { return is_letter_or_digit(each) || each == '_'; });
}

// A secret with a `before` counts only after that text, or as the whole argument that follows its flag.
bool is_in_context(const Credential& secret, std::string_view text, std::size_t at) {
  return text.substr(0, at).ends_with(secret.before) ||
         (secret.before.starts_with('-') && text == secret.value);
}

// NODE_ENV=production, TZ=Europe/Berlin or HOST=127.0.0.1. Under any other name, a word may be a password.
bool is_plain_setting(const std::string& name, const std::string& value) {
  constexpr std::string_view kChoices =
                                 " ENV ENVIRONMENT STAGE MODE PROFILE LEVEL REGION TZ TIMEZONE LANG LOCALE "
                                 "MODULE DRIVER DIALECT ENGINE BACKEND FORMAT ",
                             kValues = " production development localhost 127.0.0.1 ";
  const std::string upper = as_variable_name(name);
  const auto changes_case = [](char one, char next) {
    return boost::is_lower()(one) && boost::is_upper()(next);
  };
  const bool is_short_name = std::adjacent_find(value.begin(), value.end(), changes_case) == value.end() &&
                             value.size() <= 40 && std::ranges::count_if(value, boost::is_digit()) <= 1 &&
                             boost::all(value, boost::is_alnum() || boost::is_any_of("_-./"));
  return boost::contains(kValues, " " + value + " ") ||
         (is_short_name && boost::contains(kChoices, " " + upper.substr(upper.rfind('_') + 1) + " "));
}

// The text before a port's placeholder: "127.0.0.1:" or "jdbc:postgresql://localhost:".
bool is_local_address(const std::string& part) {
  const std::size_t slashes = part.find("://");
  const std::string scheme = slashes == std::string::npos ? "" : part.substr(0, slashes + 3),
                    host = part.substr(scheme.size());
  return (host == "127.0.0.1:" || host == "localhost:") &&
         boost::all(scheme, boost::is_lower() || boost::is_any_of(":/+"));
}

bool may_name_secret(const std::string& name) {
  return std::ranges::any_of(std::array{"secret", "pass", "pw", "token", "key", "auth", "pin"},
                             [&](const char* word) { return boost::icontains(name, word); });
}

Secrets::Text widest_for_variable(const std::string& name, const std::string& value) {
  if (names_file(value)) return Secrets::Text::quoted;
  if (is_secret_name(name)) return Secrets::Text::option;
  if (!random_words_in(value).empty()) return Secrets::Text::rendered;
  const bool is_name_or_path =
      value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_./: ") == std::string::npos;
  return is_name_or_path ? Secrets::Text::quoted : Secrets::Text::evidence;
}

// The text of the file in --mock HOST=FILE. It is empty if the mock would not read it either.
std::string response_file_text(const std::string& name) {
  const std::string text = read_whole_file(name.substr(name.starts_with('@') ? 1 : 0)).value_or("");
  return text.size() <= limits::kJsonOption.most ? as_utf8(text) : "";
}

// In other text, a space or a quote ends a URL. In --database, it can be part of the password.
std::vector<Credential> database_passwords(const DatabaseAddress& database) {
  const std::string& login = database.login;
  const std::size_t start = login.find(':') + 1;
  if (start == 0) return {};
  return {{"", login.substr(start, login.size() - start - 1), "://" + login.substr(0, start)},
          {"", database.password}};
}

// A value that the user has also typed, such as the path of --webhook, must stay in the printed commands.
bool is_in_options(const TrialOptions& options, const std::string& value) {
  const auto has_it = [&](const std::string& text) { return text.contains(value); };
  return std::ranges::any_of(options.command, has_it) ||
         std::ranges::any_of(options.settings | std::views::values, has_it);
}

// An SQL client quotes a statement that fails. If that came from a file, no option has its password.
void hide_sql_passwords(std::string& output) {
  for (const Credential& each : credentials_in(output)) {
    if (!boost::iequals(each.name, "password") || !each.before.ends_with(" '")) continue;
    const std::string value = each.value.substr(0, each.value.find('\n'));  // the quote may be cut short
    if (!is_shell_reference(value)) boost::replace_all(output, each.before + value, each.before + "***");
  }
}

}  // namespace

Secrets::Secrets(const TrialOptions& options, EnvFiles files) : before_(options.before) {
  for (const auto& variable : options.environment) {
    const auto is_its_host = [&](const auto& mock) { return mock.first == variable.second; };
    if (std::ranges::none_of(options.pairs("mock"), is_its_host))
      add_variable(variable.first, variable.second);
  }
  add_variable("WEBHOOK_SECRET", options.setting("secret"));
  add_credentials(database_passwords(DatabaseAddress(options.setting("database"))));
  for (const auto& [name, value] : given_variables({})) add_inherited_variable(name, value);
  for (const auto& [name, value] : options.settings) {
    if (options.pairs(name).empty()) add_credentials(credentials_in(value));
    for (const auto& pair : options.pairs(name)) add_credentials(credentials_in(pair.second));
  }
  for (const auto& mock : options.pairs("mock"))
    add_credentials(credentials_in(response_file_text(mock.second)));
  add_credentials(private_headers_in(options.setting("headers")));
  add_credentials(random_words_in(options.setting("webhook")));
  const auto sequence = nlohmann::json::parse(
      boost::replace_all_copy(options.setting("sequence"), "{number}", "0"), nullptr, false);
  for (const nlohmann::json& message : sequence) {
    if (message.contains("headers")) add_credentials(private_headers_in(message.at("headers").dump()));
    if (message.contains("path")) add_credentials(random_words_in(message.at("path").dump()));
  }
  add_arguments(options.command);
  if (files == EnvFiles::read) {  // last, so that a secret of an option keeps its name
    for (const InheritedVariable& each : env_file_variables(options, given_variables(options))) {
      add_inherited_variable(each.name, each.value);
      if (!is_in_options(options, each.value)) add_variable(each.name, each.value, Credentials::skipped);
    }
  }
  std::ranges::stable_sort(secrets_, std::greater(), [](const Secret& each) { return each.value.size(); });
}

void Secrets::add_arguments(const std::vector<std::string>& words) {
  std::string command;
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    const std::string name = word.substr(0, equals);
    if (equals != std::string::npos && name.find_first_of(" /") == std::string::npos && is_secret_name(name))
      add_credentials({{name, word.substr(equals + 1), name + "="}});
    command += word.find_first_of(" &;") == std::string::npos ? word + " " : "'" + word + "' ";
    add_credentials(credentials_in(word));
    if (word.find('/') == std::string::npos && !names_file(word)) add_credentials(random_words_in(word));
  }
  add_credentials(credentials_in(command));
}

bool Secrets::is_harmless(const std::string& name, const std::string& value) const {
  return !may_name_secret(name) && !is_secret_name(name) &&
         (names_file(value) || mask(value, Text::quoted) == value);
}

void Secrets::add_variable(const std::string& name, const std::string& value, Credentials credentials) {
  const bool is_named_so = may_name_secret(name);
  if (!is_named_so && !is_secret_name(name) && is_plain_setting(name, value)) return;
  const Text widest = widest_for_variable(name, value);
  const std::vector<std::string> parts = literal_parts(value);
  if (value.size() >= (is_named_so ? kShortestNamedSecret : kShortestSecret))
    add({name, value}, parts.size() == 1 ? widest : Text::quoted);
  for (const std::string& part : parts) {
    if (part.size() >= kShortestSecret && (parts.size() == 1 || !is_local_address(part)))
      add({name, part}, widest);
  }
  if (credentials == Credentials::added) add_credentials(credentials_in(value));
}

// The consumer inherits this variable, and may print or store it.
void Secrets::add_inherited_variable(const std::string& name, const std::string& value) {
  if (is_secret_name(name) && is_distinctive(value) && !names_file(value)) add_variable(name, value);
  // These take the variable's name, so that the names in a reproducing command do not depend on them.
  std::vector<Credential> found = credentials_in(value);
  for (Credential& each : found) {
    if (!each.name.empty()) each.name.insert(0, name + "_");
  }
  add_credentials(found);
}

void Secrets::add_credentials(const std::vector<Credential>& found) {
  for (const Credential& each : found) {
    if (is_shell_reference(each.value) || names_file(each.value)) continue;
    const std::vector<std::string> parts = literal_parts(each.value);
    for (const std::string& part : parts) {
      if (part.empty() || (parts.size() > 1 && part.size() < kShortestSecret)) continue;
      const std::string name = each.name.empty() ? "" : unused_variable(as_variable_name(each.name));
      if (part.size() >= kShortestSecret || is_distinctive(part)) add({name, part}, Text::option);
      if (!is_distinctive(part) && !each.before.empty()) add({name, part, each.before}, Text::option);
    }
  }
}

void Secrets::add(Credential secret, Text widest) {
  if (secret.before.empty() && !is_distinctive(secret.value)) widest = std::min(widest, Text::evidence);
  for (Secret& known : secrets_) {
    if (known.value != secret.value || known.before != secret.before) continue;
    known.widest = std::max(known.widest, widest);
    return;
  }
  secrets_.push_back({std::move(secret), widest});
}

std::string Secrets::unused_variable(const std::string& name) const {
  std::string unused = name;
  for (int number = 2; std::ranges::count(secrets_, unused, &Secret::name) > 0; ++number)
    unused = name + "_" + std::to_string(number);
  return unused;
}

std::vector<Secrets::Piece> Secrets::split(std::string_view text, Text kind) const {
  std::vector<Piece> pieces(1);
  for (std::size_t at = 0; at < text.size();) {
    std::size_t size = 0;
    const auto found = std::ranges::find_if(secrets_, [&](const Secret& secret) {
      size = kind <= secret.widest ? escaped_match(text.substr(at), secret.value) : 0;
      return size > 0 && is_in_context(secret, text, at);
    });
    if (found == secrets_.end()) {
      pieces.back().plain += text[at++];
      continue;
    }
    pieces.back().secret = &*found;
    pieces.emplace_back();
    at += size;
  }
  return pieces;
}

std::string Secrets::mask(std::string_view text, Text kind, OlderTexts::Labels* labels) const {
  std::string masked;
  for (const auto& [plain, secret] : split(text, kind)) {
    masked += plain;
    if (secret != nullptr) masked += is_variable_name(secret->name) ? "$" + secret->name : "***";
  }
  if (kind == Text::option) return masked;
  masked = without_passwords(with_real_paths(std::move(masked)));
  return kind == Text::rendered ? masked : before_->texts.mask(masked, labels);
}

std::string Secrets::shell_word(const std::string& word) const {
  std::string quoted, literal;
  for (const auto& [plain, secret] : split(word, Text::quoted)) {
    literal += plain;
    if (secret != nullptr && !is_variable_name(secret->name)) {
      literal += "***";
      continue;
    }
    if (!literal.empty() || word.empty()) quoted += ackboard::shell_word(std::exchange(literal, {}));
    if (secret != nullptr) quoted += "\"$" + secret->name + '"';
  }
  return quoted;
}

std::string without_secrets(const TrialOptions& options, const std::string& text) {
  return Secrets(options, Secrets::EnvFiles::skipped).mask(text, Secrets::Text::quoted);
}

std::string without_secret_literals(std::string code) {
  constexpr std::size_t kShortestLiteral = 6;
  for (std::size_t open = code.find_first_of("\"'`"); open != code.npos;) {
    const std::size_t close = std::min(code.size(), code.find(code[open], open + 1));
    const std::string literal = code.substr(open + 1, close - open - 1);
    const bool is_secret = !random_words_in(literal).empty() || !credentials_in(literal).empty() ||
                           (literal.size() >= kShortestLiteral && may_name_secret(code.substr(0, open)));
    if (is_secret) code.replace(open + 1, literal.size(), literal.size(), '*');
    open = code.find_first_of("\"'`", close + 1);
  }
  return code;
}

namespace {

template <class Entry>
void hide_in_places(std::set<Entry>& entries, const std::function<void(std::string&)>& hide) {
  for (Entry each : std::exchange(entries, {})) {
    hide(each.place);
    entries.insert(std::move(each));
  }
}

// A baseline is meant to be committed.
void hide_in_summary(TrialAnswer& answer, const std::function<void(std::string&)>& hide) {
  hide_in_places(answer.summary.failures, hide);
  if (answer.comparison) hide_in_places(answer.comparison->added, hide);
  for (std::set<std::string>* const texts : {&answer.summary.checks, &answer.summary.exemptions}) {
    for (std::string each : std::exchange(*texts, {})) {
      hide(each);
      texts->insert(std::move(each));
    }
  }
}

}  // namespace

void hide_secrets(const TrialOptions& options, TrialAnswer& answer) {
  const Secrets secrets(options);
  const auto hide = [&](std::string& text) { text = secrets.mask(text, Secrets::Text::quoted); };
  const auto hide_evidence = [&](std::string& text) { text = secrets.mask(text, Secrets::Text::evidence); };
  const auto hide_in = [&](TrialRow& row) {
    hide_evidence(row.found);
    hide_evidence(row.request);
    hide_in_places(row.damage, hide_evidence);
    hide_in_places(row.accepted_damage, hide_evidence);
    std::ranges::for_each(row.evidence, hide_evidence);
    std::ranges::for_each(row.requests, hide_evidence);
    for (auto& clue : row.clues) hide_evidence(clue.second);
    for (CodePlace& place : row.places) {
      hide_evidence(place.request);
      hide_evidence(place.name);
    }
    if (!answer.is_one_fault && row.outcome == Outcome::holds) return;  // no trace is shown
    for (StoryLine& line : row.story) {
      hide_evidence(line.request);
      hide(line.text);
      hide(line.crossing.what);
    }
  };
  hide(answer.trouble);
  hide(answer.output);
  hide_sql_passwords(answer.output);
  for (auto* const phrases : {&answer.notes, &answer.compared, &answer.ignored})
    std::ranges::for_each(*phrases, hide_evidence);
  for (auto& wrong : answer.wrong_effects) hide_evidence(wrong.second);
  hide_in(answer.without_fault);
  const ValueFilter filter(options);
  for (ObservedEffect& effect : answer.effects) {
    hide_evidence(effect.text);
    if (effect.entry && !filter.check_effect(*effect.entry)) effect.entry.reset();
  }
  for (Question& question : answer.questions) {
    std::ranges::for_each(question.lines, hide_evidence);
    for (std::string doubt : std::exchange(question.doubts, {})) {
      hide_evidence(doubt);
      question.doubts.insert(std::move(doubt));
    }
    for (Question::Case& each : question.cases) std::ranges::for_each(each.evidence, hide_evidence);
  }
  for (auto& [doubt, advice] : std::exchange(answer.doubts, {}))
    answer.doubts[secrets.mask(doubt, Secrets::Text::evidence)] = std::move(advice);
  hide_in_summary(answer, hide_evidence);
  std::ranges::for_each(answer.rows, hide_in);
  std::ranges::for_each(answer.pairs, hide_in);
  if (answer.crowd) hide_in(*answer.crowd);
  hide_older_texts(options.before->texts, answer);
}

}  // namespace ackboard::trial
