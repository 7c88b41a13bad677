#include "try/services/provider/stripe_version.hpp"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <expected>

#include "try/services/provider/stripe_objects.hpp"

namespace ackboard::trial {
namespace {

// A version starts with its date, so versions compare as text.
constexpr std::string_view kVersionShape = "0000-00-00";

const Fields& stripe_versions() {
  static const Fields versions = Fields::parse(stripe_fact("versions"));
  return versions;
}

bool is_stripe_version(const std::string& text) {
  std::string shape = text.substr(0, text.find('.'));
  std::ranges::replace_if(shape, boost::is_digit(), '0');
  if (shape != kVersionShape || text.ends_with('.')) return false;
  const auto date =
      std::chrono::year(std::stoi(text)) / std::stoi(text.substr(5)) / std::stoi(text.substr(8));
  return date.ok() && boost::all(text.substr(std::min(text.size(), shape.size() + 1)), boost::is_lower());
}

// Some SDKs reject an event unless its version has the name of their release.
std::string with_release_name(const std::string& version) {
  std::string name;
  for (const auto& release : stripe_versions().at("releases").items()) {
    if (version.size() == kVersionShape.size() && release.key() <= version)
      name = "." + plain_text(release.value());
  }
  return version + name;
}

std::set<std::string> fields_absent_in(const std::string& version) {
  std::set<std::string> absent;
  for (const RemovedField& field : removed_stripe_fields()) {
    if (field.version <= version) absent.insert(field.name);
  }
  for (const auto& added : stripe_versions().at("added").items()) {
    if (added.key() > version) absent.merge(added.value().get<std::set<std::string>>());
  }
  return absent;
}

void erase_stripe_fields(Fields& value, const std::set<std::string>& absent) {
  if (!value.is_structured()) return;
  const std::string type = field_at(value, "object").is_string() ? text_at(value, "object") + "." : "";
  for (const std::string& name : absent) {
    if (!type.empty() && name.starts_with(type)) value.erase(name.substr(type.size()));
  }
  for (Fields& member : value) erase_stripe_fields(member, absent);
}

void rename_stripe_values(Fields& value, const std::string& version) {
  if (!value.is_structured()) return;
  for (const Fields& change : stripe_versions().at("renamed_values")) {
    const std::string field = text_at(change, "field");
    if (text_at(change, "version") <= version && field_at(value, "object") == change.at("object") &&
        field_at(value, field) == change.at("old"))
      value[field] = change.at("new");
  }
  for (Fields& member : value) rename_stripe_values(member, version);
}

}  // namespace

std::expected<void, std::string> check_stripe_version_option(const std::string& version) {
  if (version.empty()) return {};
  if (!is_stripe_version(version))
    return std::unexpected(
        "--stripe-version takes a date such as 2025-03-31, or a version such as 2025-03-31.basil");
  const std::string oldest = text_at(stripe_versions(), "oldest");
  if (version < oldest)
    return std::unexpected("--stripe-version knows no version before " + oldest +
                           ". Send a captured event with --payload");
  return {};
}

std::vector<RemovedField> removed_stripe_fields() {
  std::vector<RemovedField> fields;
  for (const auto& removed : stripe_versions().at("removed").items()) {
    for (const Fields& name : removed.value()) fields.push_back({plain_text(name), removed.key()});
  }
  return fields;
}

std::string in_stripe_version(const std::string& json, const TrialOptions& options, const Workload& workload,
                              const std::string& requested) {
  const std::string chosen = options.setting("stripe-version");
  if (chosen.empty() && workload.omitted_fields.empty()) return json;
  Fields body = Fields::parse(json, nullptr, false);
  if (!body.is_object()) return json;
  const bool is_event = field_at(body, "object") == "event";  // it keeps the version in which it was created
  const std::string version = !is_event && is_stripe_version(requested) ? requested
                              : !chosen.empty()                         ? chosen
                                                                        : stripe_fact("event.api_version");
  std::set<std::string> absent = fields_absent_in(version);
  if (chosen.empty())
    std::erase_if(absent, [&](const std::string& each) { return !workload.omitted_fields.contains(each); });
  erase_stripe_fields(body, absent);
  if (!chosen.empty()) rename_stripe_values(body, version);
  if (is_event && !chosen.empty()) body["api_version"] = with_release_name(chosen);
  return json_text(body);
}

}  // namespace ackboard::trial
