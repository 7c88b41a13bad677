#include "try/process/spring/properties.hpp"

#include <boost/algorithm/string.hpp>
#include <nlohmann/json.hpp>

namespace ackboard::trial {
namespace {

// Reads an expression such as "a & !(b | c)" up to its end or an unmatched ")". Spring does not mix & and |.
bool take_profile_match(std::string_view& text, const std::set<std::string>& active, int depth = 0) {
  constexpr int kDeepest = 16;
  bool matches = false, needs_all = false, is_negated = false;
  while (!text.empty() && depth < kDeepest) {
    const std::string word(text.substr(0, std::max<std::size_t>(1, text.find_first_of(" !&|,()"))));
    text.remove_prefix(word.size());
    if (word == ")") break;
    if (word == "!") {
      is_negated = !is_negated;
    } else if (word == "&" || word == "|" || word == ",") {
      needs_all = word == "&";
    } else if (word != " ") {
      const bool term = (word == "(" ? take_profile_match(text, active, depth + 1) : active.contains(word)) !=
                        std::exchange(is_negated, false);
      matches = needs_all ? matches && term : matches || term;
    }
  }
  return matches;
}

}  // namespace

std::string profile_condition(const SpringDocument& document) {
  for (const auto& [name, value] : document.properties) {
    if (relaxed_name(name) == "springconfigactivateonprofile" || name == "spring.profiles") return value;
  }
  return document.profile;
}

std::string relaxed_name(std::string_view name) {
  std::string letters = boost::to_lower_copy(std::string(name));
  std::erase_if(letters, !boost::is_alnum());
  return letters;
}

SpringProperties::SpringProperties(const std::vector<SpringDocument>& documents, const Variables& environment,
                                   const std::vector<std::string>& arguments) {
  for (const auto& [name, value] : environment) overrides_[relaxed_name(name)] = value;
  add_arguments(arguments, "-D");
  add_arguments(arguments, "--");  // one of them may have the JSON
  add_json(overrides_["springapplicationjson"]);
  add_arguments(arguments, "--");
  for (const bool knows_profiles : {false, true}) {
    const std::set<std::string> active = active_profiles();
    for (const SpringDocument& document : documents) {
      const std::string condition = profile_condition(document);
      std::string_view rest = condition;
      if (!condition.empty() && !(knows_profiles && take_profile_match(rest, active))) continue;
      for (const auto& [name, value] : document.properties) {
        if (!name.starts_with('%')) files_[relaxed_name(*names_.insert(name).first)] = value;
      }
      // Quarkus writes a profile before the name, as in %prod.quarkus.http.port.
      const std::string profile = value_of("quarkus.profile"),
                        prefix = "%" + (profile.empty() ? "prod" : profile) + ".";
      for (const auto& [name, value] : document.properties) {
        if (name.starts_with(prefix))
          files_[relaxed_name(*names_.insert(name.substr(prefix.size())).first)] = value;
      }
    }
  }
}

void SpringProperties::add_arguments(const std::vector<std::string>& arguments, std::string_view prefix) {
  for (const std::string& word : arguments) {
    const std::size_t equals = word.find('=');
    if (word.starts_with(prefix) && equals != std::string::npos)
      overrides_[relaxed_name(*names_.insert(word.substr(2, equals - 2)).first)] = word.substr(equals + 1);
  }
}

void SpringProperties::add_json(const std::string& text) {
  constexpr int kDeepest = 16;
  const auto is_shallow = [](int depth, auto /*event*/, const auto& /*value*/) { return depth < kDeepest; };
  const nlohmann::json tree = nlohmann::json::parse(text, is_shallow, false);
  if (!tree.is_object() || tree.empty()) return;
  const nlohmann::json leaves = tree.flatten();
  for (const auto& each : leaves.items()) {
    if (!each.value().is_string() && !each.value().is_number()) continue;
    const std::string name = boost::replace_all_copy(each.key().substr(1), "/", ".");
    overrides_[relaxed_name(*names_.insert(name).first)] =
        each.value().is_string() ? each.value().get<std::string>() : each.value().dump();
  }
}

std::set<std::string> SpringProperties::active_profiles() const {
  std::string list;
  for (const char* const name :
       {"spring-boot.run.profiles", "spring.profiles.active", "spring.profiles.default"}) {
    if (list.empty()) list = value_of(name);
  }
  list = (list.empty() ? "default" : list) + "," + value_of("spring.profiles.include");
  std::set<std::string> active;
  boost::split(active, list, boost::is_any_of(", "));
  for (const std::string& each : active) list += "," + value_of("spring.profiles.group." + each);
  return boost::split(active, list, boost::is_any_of(", "));
}

std::string SpringProperties::value_of(const std::string& name) const {
  constexpr int kMostPlaceholders = 32;  // one may refer to itself
  std::string text = "${" + name + "}";
  for (int left = kMostPlaceholders; left > 0; --left) {
    const std::size_t start = text.rfind("${"), end = text.find('}', start);
    if (end == std::string::npos) break;
    const std::string inner = text.substr(start + 2, end - start - 2);
    const std::size_t colon = inner.find(':');
    const std::string key = relaxed_name(inner.substr(0, colon));
    const Variables& source = overrides_.contains(key) ? overrides_ : files_;
    const std::string fallback = colon == std::string::npos ? "" : inner.substr(colon + 1);
    text.replace(start, end + 1 - start, source.contains(key) ? source.at(key) : fallback);
  }
  return text;
}

}  // namespace ackboard::trial
