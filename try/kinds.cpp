#include "try/kinds.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <stdexcept>
#include <unordered_set>

#include "try/core/guess/account_fields.hpp"
#include "try/services/mock/mocked_host.hpp"
#include "try/services/provider/same_second.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

void require_declared_option(std::string_view name) {
  static const std::unordered_set<std::string_view> declared = [] {
    std::unordered_set<std::string_view> names{kRequired};
    for (const OptionSpec& option : text_options()) names.insert(option.name);
    return names;
  }();
  if (!declared.contains(name))
    throw std::logic_error("the option --" + std::string(name) + " is not declared");
}

const SourceSupport& support_of(const TrialOptions& options) {
  static const std::vector<SourceSupport> all = Sources::supports();
  return *std::find_if(all.rbegin(), all.rend() - 1,
                       [&](const SourceSupport& each) { return !options.setting(each.option).empty(); });
}

const SourceKind& source_of(const TrialOptions& options) {
  const SourceKind* selected = Sources::all().front();
  for (const SourceKind* const source : Sources::all()) {
    if (!options.setting(source->selector.name).empty()) selected = source;
  }
  if (selected->variant_for != nullptr) selected = &selected->variant_for(options);
  if (!mocks_other_api(options)) return *selected;
  static std::map<const SourceKind*, SourceKind> with_api_words;
  SourceKind& copy = with_api_words.try_emplace(selected, *selected).first->second;
  copy.calls_api = true;
  return copy;
}

std::string payload_of(const TrialOptions& options, JobId id) {
  const std::string given = options.setting("payload");
  return fill_template(given.empty() ? source_of(options).payload : std::string_view(given), id);
}

TrialOptions options_for(TrialOptions options, Form form) {
  if (form == Form::older) options.settings["payload"] = options.setting("older");
  for (const auto& [name, value] : options.sequence[form]) options.settings[name] = value;
  return options;
}

std::string payload_of(const TrialOptions& options, const Job& job, Form form) {
  if (form == Form::unreadable) return fill_template(R"({"truncated": "{id})", job.id);
  return with_account(with_shared_second(payload_of(options_for(options, form), job.id), options, job, form),
                      job, options.setting("account"));
}

Party party_at(MomentKind point) {
  static const auto parties = [] {
    std::array<Party, std::numeric_limits<std::underlying_type_t<MomentKind>>::max() + 1> table{};
    table.fill(Party::source);
    for (int party = static_cast<int>(Party::first_service);
         const ServiceKind* const service : Services::all()) {
      for (const InjectionPoint& each : service->points) {
        Party& first = table.at(static_cast<std::size_t>(each.kind));
        if (first == Party::source) first = static_cast<Party>(party);
      }
      ++party;
    }
    return table;
  }();
  return parties.at(static_cast<std::size_t>(point));
}

const Participant& participant_of(Party party, const SourceKind& source) {
  if (party == Party::source) return source.sender;
  if (source.calls_api && party == party_at(MomentKind::requested)) return Provider::kApi;
  return *Services::all().at(static_cast<std::size_t>(party) -
                             static_cast<std::size_t>(Party::first_service));
}

const InjectionPoint& point_of(MomentKind kind, const SourceKind& source) {
  for (const InjectionPoint& point : participant_of(party_at(kind), source).points) {
    if (point.kind == kind) return point;
  }
  throw std::logic_error("no source or service declares this injection point");
}

}  // namespace ackboard::trial
