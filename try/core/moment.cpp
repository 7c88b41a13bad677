#include "try/core/moment.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "try/core/faults.hpp"

namespace ackboard::trial {
namespace {

std::string with_payment(std::string_view text, std::uint32_t job) {
  std::string filled(text);
  const std::size_t place = filled.find("{}");
  if (place != std::string::npos) filled.replace(place, 2, "payment " + std::to_string(job));
  return filled;
}

std::string ordinal(std::uint32_t number) {
  constexpr std::array kSuffixes{"th", "st", "nd", "rd"};
  return std::to_string(number) + kSuffixes.at(number % 100 / 10 == 1 || number % 10 > 3 ? 0 : number % 10);
}

// ": message 1, then 3, overtaken by 2".
std::string order_text(const std::string& order) {
  std::string text = order.empty() ? "" : ": message ";
  for (const char each : order)
    text += each == '-' ? ", then " : each == '+' ? ", overtaken by " : std::string(1, each);
  return text;
}

// "The 2nd time" would suggest a redelivery, but one delivery can send a store many different requests.
std::string repetition(const Moment& moment, const InjectionPoint& point) {
  const Party party = party_at(moment.kind);
  const bool is_store = party != Party::source && party != party_at(MomentKind::charged);
  const std::string noun(is_store ? point.name.substr(point.name.rfind(' ') + 1) : "time");
  return moment.number() > 1 ? " (the " + ordinal(moment.number()) + " " + noun + ")" : "";
}

std::string name_at(const TrialFault& fault, std::string when, std::uint32_t number) {
  if (number > 1) when.insert(when.find("the ") + 4, ordinal(number) + " ");
  std::string name(action_words(fault.action).name);
  if (!fault.order.empty()) name += " " + fault.order;
  if (fault.order.empty() || !is_extra(fault.action)) name += " " + when;
  return name + " of job " + std::to_string(fault.moment.job);
}

}  // namespace

Moment count_step(MomentKind kind, std::uint32_t job, std::map<MomentKind, std::uint32_t>& seen) {
  Moment moment{kind, job, ++seen[kind]};
  const MomentKind point = named_form_of(kind);
  for (const auto& [other, steps] : seen) {
    // A response has the number of its request, although such a read has no point at its response.
    const bool lacks_response =
        point == MomentKind::called && named_form_of(other) == MomentKind::calling && is_unnamed_read(other);
    if ((other != kind && named_form_of(other) == point) || lacks_response) moment.others += steps;
  }
  return moment;
}

Crossing crossing_of(const Moment& moment, const SourceKind& source) {
  const InjectionPoint& point = point_of(moment.kind, source);
  Crossing crossing{Party::consumer, party_at(moment.kind), with_payment(point.arrow, moment.job)};
  if (point.is_inbound) std::swap(crossing.from, crossing.to);
  return crossing;
}

std::string fault_name(const std::vector<TrialFault>& faults, const SourceKind& source) {
  std::string name;
  for (const TrialFault& fault : faults) {
    const std::string when(point_of(fault.moment.kind, source).name);
    name.append(name.empty() ? "" : ", then ").append(name_at(fault, when, fault.moment.number()));
  }
  return name;
}

std::string former_fault_name(const TrialFault& fault) {
  using enum MomentKind;
  static const std::map<MomentKind, std::string> points{
      {unnamed_query, "before the unnamed write"},          {unnamed_read, "at the unnamed query"},
      {unnamed_calling, "before the unnamed request"},      {unnamed_called, "after the unnamed request"},
      {unnamed_redis_read, "at the unnamed read"},          {unnamed_script, "at the unnamed script"},
      {unnamed_writing, "before the unnamed SQLite write"}, {unnamed_lookup, "at the unnamed lookup"},
      {unnamed_api_read, "at the unnamed API lookup"},      {unnamed_publish, "at the unnamed publish"},
      {unnamed_entry, "at the unnamed batch entry"},        {unnamed_http, "at the unnamed HTTP request"},
      {unnamed_aws, "at the unnamed AWS request"}};
  const auto point = points.find(fault.moment.kind);
  return point == points.end() ? "" : name_at(fault, point->second, fault.moment.count);
}

std::string fault_sentence(const std::vector<TrialFault>& faults, const SourceKind& source,
                           std::span<const ToldMoment> told) {
  std::string text;
  for (std::size_t index = 0; const auto& [action, moment, order] : faults) {
    const ToldMoment shown = told.empty() ? ToldMoment{moment} : told[index++];
    SourceKind words = source;
    words.calls_api = source.calls_api || !shown.other_operation.empty();
    const InjectionPoint& point = point_of(moment.kind, words);
    const bool is_answered =
        (is_error(action) || action == FaultAction::stall) && !point.when_answered.empty();
    std::string when = with_payment(is_answered ? point.when_answered : point.when, moment.job) +
                       repetition(shown.moment, point);
    if (!shown.other_operation.empty()) when.append(" (").append(shown.other_operation).append(")");
    if (is_extra(action)) when = with_payment("{}", moment.job);
    if (!text.empty() && moment == faults.front().moment && makes_copy(faults.front().action))
      when = "while the first copy was still paused";
    text.append(text.empty() ? "Your consumer" : ". Then your consumer").append(action_words(action).before);
    if (kind_of(action).makes(Move::cut))
      text.append(participant_of(party_at(point.kind), source).peer) += ' ';
    std::string_view after = action_words(action).after;
    if (action == FaultAction::twin && source_has(source, SourceProperty::duplicates_in_second_process))
      after = source_has(source, SourceProperty::finds_due_work)
                  ? ", and a second run overlapped it"
                  : ", and the broker redelivered the payment to a second process";
    text.append(when).append(after).append(order_text(order));
  }
  return text;
}

std::string moment_sentence(const Moment& moment, const SourceKind& source) {
  const InjectionPoint& point = point_of(moment.kind, source);
  return with_payment(point.event, moment.job) + repetition(moment, point) + ".";
}

}  // namespace ackboard::trial
