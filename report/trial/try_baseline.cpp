#include "report/trial/try_baseline.hpp"

#include <array>
#include <expected>
#include <format>

#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "try/verdict.hpp"
#include "verdict/baseline/baseline.hpp"

namespace ackboard {
namespace {

constexpr std::array kExtentCounts{std::pair("effects", &trial::Extent::effects),
                                   std::pair("misses", &trial::Extent::misses)};
constexpr std::array kExtentFlags{std::pair("several_payments", &trial::Extent::has_several_payments),
                                  std::pair("several_repeats", &trial::Extent::has_several_repeats)};

Json known_failures_json(const std::set<trial::KnownFailure>& failures) {
  Json list = Json::array();
  std::vector<trial::KnownFailure> worst_first(failures.begin(), failures.end());
  std::ranges::stable_sort(worst_first, {},
                           [](const auto& each) { return std::pair(each.is_inconclusive, each.stake); });
  for (const trial::KnownFailure& each : worst_first) {
    list.push_back(
        {{"place", valid_utf8(each.place)}, {"kind", each.kind}, {"family", valid_utf8(each.family)}});
    if (each.is_inconclusive) list.back()["inconclusive"] = true;
    for (const auto& [name, count] : kExtentCounts) {
      if (each.extent.*count > 1) list.back()[name] = each.extent.*count;
    }
    for (const auto& [name, flag] : kExtentFlags) {
      if (each.extent.*flag) list.back()[name] = true;
    }
  }
  return list;
}

bool read_summary_text(const Json& object, const char* name, std::string& text) {
  if (!object.is_object() || !object.contains(name) || !object.at(name).is_string()) return false;
  text = object.at(name).get<std::string>();
  return true;
}

bool read_extent(const Json& failure, trial::Extent& extent) {
  for (const auto& [name, count] : kExtentCounts) {
    if (!failure.contains(name)) continue;
    if (!failure.at(name).is_number_unsigned()) return false;
    extent.*count = failure.at(name).get<std::uint32_t>();
  }
  for (const auto& [name, flag] : kExtentFlags)
    extent.*flag = failure.contains(name) && failure.at(name) == true;
  return true;
}

// Fails with the name of the first member that is not as Ackboard writes it.
std::expected<trial::TrialSummary, std::string> read_summary(const Json& json) {
  trial::TrialSummary summary;
  if (!read_summary_text(json, "source", summary.source)) return std::unexpected("source");
  for (const char* const name : {"failures", "checks", "exemptions"}) {
    if (!json.contains(name) || !json.at(name).is_array()) return std::unexpected(name);
  }
  for (const Json& each : json.at("failures")) {
    trial::KnownFailure failure;
    if (!read_summary_text(each, "place", failure.place) || !read_summary_text(each, "kind", failure.kind) ||
        !read_summary_text(each, "family", failure.family) || !read_extent(each, failure.extent))
      return std::unexpected("failures");
    failure.is_inconclusive = each.contains("inconclusive") && each.at("inconclusive") != false;
    summary.failures.insert(std::move(failure));
  }
  for (const auto& [name, texts] :
       {std::pair("checks", &summary.checks), std::pair("exemptions", &summary.exemptions)}) {
    for (const Json& each : json.at(name)) {
      if (!each.is_string()) return std::unexpected(name);
      texts->insert(each.get<std::string>());
    }
  }
  if (!json.contains("fingerprints")) return summary;
  if (!json.at("fingerprints").is_object()) return std::unexpected("fingerprints");
  trial::Fingerprints& fingerprints = summary.fingerprints.emplace();
  for (const auto& each : json.at("fingerprints").items()) {
    if (!each.value().is_string()) return std::unexpected("fingerprints");
    fingerprints[each.key()] = each.value().get<std::string>();
  }
  return summary;
}

}  // namespace

Json trial_summary_json(const trial::TrialSummary& summary) {
  if (summary.source.empty()) return {};
  return {{"version", 2},
          {"source", summary.source},
          {"failures", known_failures_json(summary.failures)},
          {"checks", summary.checks},
          {"exemptions", summary.exemptions},
          {"fingerprints", summary.fingerprints.value_or(trial::Fingerprints())}};
}

bool can_be_baseline(const trial::TrialAnswer& answer) {
  const bool has_new_failure =
      answer.comparison ? !answer.comparison->added.empty() : trial::first_failure(answer) != nullptr;
  return (answer.keeps_going || !has_new_failure) && trial::why_incomplete(answer).empty() &&
         !answer.summary.source.empty();
}

std::string baseline_of_trial(const trial::TrialSummary& summary) {
  const Json members = trial_summary_json(summary);
  std::vector<std::string> lines;
  for (const auto& member : members.items()) {
    std::string value;
    if (member.key() == "failures") {
      for (const Json& each : member.value())
        value += (value.empty() ? "[\n      " : ",\n      ") + json_line(each);
    }
    lines.push_back("    " + json_line(member.key()) + ": " +
                    (value.empty() ? json_line(member.value()) : value + "\n    ]"));
  }
  return "{\n  \"schema_version\": " + std::to_string(kSchemaVersion) +
         ",\n  \"engine\": " + json_line(kEngine) + ",\n  \"for_baseline\": {\n" + joined(lines, ",\n") +
         "\n  }\n}\n";
}

Json comparison_json(const trial::BaselineComparison& comparison) {
  return {{"file", valid_utf8(comparison.file)},
          {"known", known_failures_json(comparison.known)},
          {"new", known_failures_json(comparison.added)},
          {"gone", known_failures_json(comparison.gone)},
          {"weakenings", comparison.weakenings}};
}

std::expected<trial::KnownFailures, std::string> read_known_failures(const std::string& file,
                                                                     std::string_view source) {
  const std::string name = "the baseline " + in_quotes(file),
                    advice = "; write one with ackboard try --report baseline=FILE";
  const auto stored = read_stored_report(file);
  if (!stored) return std::unexpected(stored.error() + advice);
  const Json& report = stored->report;
  if (!report.contains("for_baseline"))
    return std::unexpected(name +
                           (report.contains("many_at_once") ? " is from an earlier version of Ackboard"
                                                            : " is not a report of `ackboard try`") +
                           advice);
  if (report.at("for_baseline").is_null())
    return std::unexpected(name + " is from a trial that stopped early" + advice);
  auto summary = read_summary(report.at("for_baseline"));
  if (!summary)
    return std::unexpected(std::format("{} is damaged in for_baseline.{}{}", name, summary.error(), advice));
  trial::KnownFailures known{std::move(*summary), file};
  known.has_whole_places =
      !report.at("for_baseline").contains("version") && !known.checks.contains("--contract");
  if (known.source == source) return known;
  return std::unexpected(std::format("{} is from a trial with --{}, but this one has --{}{}", name,
                                     printable(known.source), source, advice));
}

std::vector<std::string> baseline_lines(const trial::TrialAnswer& answer, std::size_t most) {
  std::vector<std::string> lines;
  if (!answer.comparison) return lines;
  const trial::BaselineComparison& comparison = *answer.comparison;
  const auto add = [&](const char* label, const std::set<trial::KnownFailure>& failures) {
    if (!failures.empty()) lines.push_back(label + trial::known_failures_text(failures, most) + ".");
  };
  std::set<trial::KnownFailure> added, worse, known = comparison.known;
  for (const trial::KnownFailure& each : comparison.added)
    (known.erase(each) > 0 ? worse : added).insert(each);
  add("New: ", added);
  add("Known, but now with more effects, payments, repeats or faults: ", worse);
  add("Known: ", known);
  // A verdict without a failure has said these.
  if (trial::first_failure(answer) == nullptr && answer.wrong_effects.empty() && comparison.accepts_known)
    return lines;
  add("Gone: ", comparison.gone);
  if (!comparison.weakenings.empty())
    lines.push_back("The trial demands less than its baseline: " + listed(comparison.weakenings) + ".");
  return lines;
}

}  // namespace ackboard
