#include "try/model/fingerprints.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <boost/crc.hpp>

#include "io/document/strict_json.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/encoding.hpp"
#include "try/core/url.hpp"
#include "try/kinds.hpp"
#include "try/secrets/credentials.hpp"
#include "try/services/sql/migration_files.hpp"

namespace ackboard::trial {
namespace {

// An option has a fingerprint unless there is a reason against it, so that a new option is safe by default.
bool has_fingerprint(const OptionSpec& option) {
  constexpr std::string_view
      // These belong to the consumer, which may change, or only start and reach it.
      kOfConsumer = " migrate worker start signal kill ready startup headers signed ",
      // demands_of() can tell whether a change of these is weaker.
      kOrdered = " contract compare skip stateless key horizon outage ";
  const std::string word = " " + std::string(option.name) + " ";
  const auto is_selector = [&](const SourceKind* source) { return source->selector.name == option.name; };
  return option.scope == OptionSpec::Scope::portable && option.form != OptionSpec::Form::flag &&
         !boost::contains(kOfConsumer, word) && !boost::contains(kOrdered, word) &&
         std::ranges::none_of(Sources::all(), is_selector);
}

// It is too short to confirm a guess at a password that Ackboard has not recognized.
std::string short_checksum(const std::string& text) {
  boost::crc_16_type sum;
  sum.process_bytes(text.data(), text.size());
  return std::to_string(sum.checksum());
}

// Only the text decides what is masked, so that the shell's variables and .env files change no fingerprint.
std::string with_masked_credentials(const std::string& text) {
  std::string marked = text;
  for (const Credential& each : credentials_in(text)) {
    if (each.value.empty() || fnmatch("*{[a-z]*}*", each.value.c_str(), 0) == 0) continue;  // a placeholder
    const std::string whole = each.before + each.value;
    for (std::size_t at = text.find(whole); at != text.npos; at = text.find(whole, at + 1))
      marked.replace(at + each.before.size(), each.value.size(), each.value.size(), '\0');
  }
  return boost::find_format_all_copy(
      marked, boost::token_finder([](char each) { return each == '\0'; }, boost::token_compress_on),
      boost::const_formatter("***"));
}

std::vector<std::string> words_of_option(std::string text) {
  // In "$BASE"/orders, the slash starts no absolute path.
  for (std::size_t at = text.find("\"/", 1); at != text.npos; at = text.find("\"/", at + 1)) {
    if (boost::is_alnum()(text[at - 1]) || text[at - 1] == '}') text.erase(at, 1);
  }
  std::vector<std::string> words;
  boost::split(words, text, boost::is_space() || boost::is_any_of("\"'"));
  return words;
}

// The path and the query of an HTTP URL say what is requested. Any other URL only locates a store.
std::string without_address(const std::string& word) {
  std::size_t start = word.find("://");
  while (start > 0 && (boost::is_alnum() || boost::is_any_of("+:"))(word[start - 1])) --start;
  const Url url(word.substr(start));
  const bool is_http = boost::iequals(url.scheme, "http") || boost::iequals(url.scheme, "https");
  return word.substr(0, start) + (is_http && url.rest != "/" ? url.rest : "");
}

std::string without_folder(const std::string& word) {
  const std::size_t start =
      word.starts_with('/') ? 0 : word.find_first_of("=@") + 1;  // as in "--file=/app/count.sql"
  return word.substr(start).starts_with('/') ? word.substr(0, start) + word.substr(word.rfind('/')) : word;
}

std::string portable_part_of(const std::string& text) {
  // A path in JSON belongs to a request or a payload.
  const std::size_t first = text.find_first_not_of("[{}, \t\r\n");
  const bool is_json = text.find_first_of("[{") == 0 && first != text.npos && text[first] == '"';
  std::string kept;
  for (const std::string& word : words_of_option(with_masked_credentials(text))) {
    if (boost::contains(word, "://")) {
      kept += without_address(word);
    } else {
      kept += is_json ? word : without_folder(word);
    }
  }
  return kept;
}

// A script in another language than SQL or the shell's may be the consumer itself.
std::vector<std::string> files_named_by(const std::string& text, const TrialOptions& options) {
  std::vector<std::string> files = sql_files_of(text, options.environment).paths;
  if (!files.empty()) return files;
  for (std::string word : words_of_option(text)) {
    boost::trim_right_if(word, boost::is_any_of(";|)"));
    word.erase(0, word.find_last_of("=<@") + 1);
    // A shell expands the word, and must not run a piece of the command.
    if (word.ends_with(".sql") && word.find_first_of("(`") == word.npos) {
      std::ranges::move(sql_files_of(word, options.environment).paths, std::back_inserter(files));
    } else if (word.ends_with(".sh")) {
      files.push_back(word);
    }
  }
  return files;
}

std::string fingerprint_of_text(const TrialOptions& options, const OptionSpec& option,
                                const std::string& text) {
  constexpr std::string_view kScripts = " setup enqueue unfinished effects effect state ";
  std::string kept = portable_part_of(text);
  if (boost::contains(kScripts, " " + std::string(option.name) + " ")) {
    for (const std::string& file : files_named_by(text, options))
      kept += portable_part_of(read_whole_file(file).value_or(""));
  }
  return short_checksum(kept);
}

// Returns whether more is left than the conditions under which the route applies.
bool strip_response(Json& route) {
  if (!route.is_object()) return false;
  const Json status = route.value("status", Json());
  if (!status.is_number() || status < 400) route.erase("status");
  route.erase("body");
  route.erase("headers");
  return route.size() > route.count("contains") + route.count("mutation") + route.count("when");
}

bool may_share_requests(const std::string& route, const std::string& other) {
  const std::size_t slash = route.find('/'), other_slash = other.find('/');
  if (other_slash == std::string::npos) return false;
  const std::string method = boost::trim_copy(route.substr(0, slash)),
                    other_method = boost::trim_copy(other.substr(0, other_slash)), path = route.substr(slash),
                    other_path = other.substr(other_slash);
  return (method.empty() || other_method.empty() || method == other_method) &&
         (fnmatch(path.c_str(), other_path.c_str(), 0) == 0 ||
          fnmatch(other_path.c_str(), path.c_str(), 0) == 0);
}

// The members of a response file that say what an effect is, how keys work or what an error looks like. New
// code needs new responses, so a route without such a rule counts only if it can hide a later one that has a
// rule.
Json rules_of_mock(const std::string& given) {
  const std::string text = given.starts_with('{')
                               ? given
                               : read_whole_file(given.substr(given.starts_with('@') ? 1 : 0)).value_or("");
  Json file = parsed_json(strict_json(as_utf8(text)), true), rules = Json::array();
  if (!file.is_object()) return rules;
  for (auto member = file.rbegin(); member != file.rend(); ++member) {
    const std::string& name = member.key();
    const bool is_route = boost::contains(name, "/");
    bool counts = !is_route || std::ranges::any_of(rules, [&](const Json& later) {
      return may_share_requests(name, later.front().get<std::string>());
    });
    if (is_route && !member->is_array()) *member = Json::array({*member});
    if (is_route) {
      for (Json& route : *member) counts = strip_response(route) || counts;
    }
    if (counts) rules.push_back(Json::array({name, *member}));
  }
  return rules;
}

}  // namespace

Fingerprints fingerprints_of(const TrialOptions& options) {
  Fingerprints fingerprints;
  for (const OptionSpec& option : text_options()) {
    const std::string flag = "--" + std::string(option.name), text = options.setting(option.name);
    if (text.empty() || !has_fingerprint(option)) continue;
    if (option.form == OptionSpec::Form::text)
      fingerprints[flag] = fingerprint_of_text(options, option, text);
    for (const auto& [name, value] : options.pairs(option.name)) {
      if (option.form == OptionSpec::Form::pairs) {
        fingerprints[(flag + " ").append(name)] = fingerprint_of_text(options, option, value);
      } else if (const Json rules = rules_of_mock(value); !rules.empty()) {
        fingerprints[("the rules of " + flag + " ").append(name)] = short_checksum(json_line(rules));
      }
    }
  }
  const auto key_rules = [](const ProviderRules& rules) {
    return json_line({rules.knows_keys, rules.requires_key, rules.compares_requests, rules.replays_errors});
  };
  if (key_rules(options.provider) != key_rules({}))
    fingerprints["the rules of the board's provider"] = short_checksum(key_rules(options.provider));
  return fingerprints;
}

}  // namespace ackboard::trial
