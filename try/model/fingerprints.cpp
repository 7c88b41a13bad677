#include "try/model/fingerprints.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <boost/crc.hpp>

#include "io/document/strict_json.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/encoding.hpp"
#include "try/kinds.hpp"
#include "try/secrets/secrets.hpp"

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

std::vector<std::string> words_of_option(const Secrets& secrets, const std::string& text) {
  std::vector<std::string> words;
  const std::string masked = secrets.mask(text, Secrets::Text::rendered);
  boost::split(words, masked, boost::is_space() || boost::is_any_of("\"'"));
  return words;
}

std::string without_location(const std::string& word) {
  const std::size_t start = word.find('=') + 1;  // of the value in "--file=/app/count.sql"
  if (boost::contains(word, "://")) return "";
  if (word.starts_with('/')) return word.substr(word.rfind('/'));
  return word.substr(start).starts_with('/') ? word.substr(0, start) + word.substr(word.rfind('/')) : word;
}

std::string fingerprint_of_text(const Secrets& secrets, const std::string& text) {
  std::string kept;
  for (const std::string& word : words_of_option(secrets, text)) {
    kept += without_location(word);
    // A script in another language may be the consumer itself.
    if (!word.ends_with(".sql") && !word.ends_with(".sh")) continue;
    const std::string file = word.substr(word.find_last_of("=<@") + 1);
    for (const std::string& each : words_of_option(secrets, read_whole_file(file).value_or("")))
      kept += without_location(each);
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
    const std::string name = member.key();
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
  const Secrets secrets(options);
  Fingerprints fingerprints;
  for (const OptionSpec& option : text_options()) {
    const std::string flag = "--" + std::string(option.name), text = options.setting(option.name);
    if (text.empty() || !has_fingerprint(option)) continue;
    if (option.form == OptionSpec::Form::text) fingerprints[flag] = fingerprint_of_text(secrets, text);
    for (const auto& [name, value] : options.pairs(option.name)) {
      if (option.form == OptionSpec::Form::pairs) {
        fingerprints[(flag + " ").append(name)] = fingerprint_of_text(secrets, value);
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
