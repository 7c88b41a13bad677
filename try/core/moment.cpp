#include "try/core/moment.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "try/core/kind.hpp"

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

std::string repetition(const Moment& moment) {
  return moment.count > 1 ? " (the " + ordinal(moment.count) + " time)" : "";
}

bool applies(FaultAction action, const InjectionPoint& point, FurtherFaults further) {
  switch (action) {
    case FaultAction::kill:
      return point.faults >= PointFaults::kill;
    case FaultAction::cut:
      return point.faults >= PointFaults::cut && point.has_connection;
    case FaultAction::twin:
    case FaultAction::replica:
      return point.faults >= PointFaults::duplicate && further.redelivers &&
             (action == FaultAction::twin || further.has_replica);
    case FaultAction::kill_child:
      return point.faults >= PointFaults::kill_child && further.works_in_child;
    case FaultAction::stall:
      return point.kind == MomentKind::charged && further.provider_stalls;
    default:
      return !point.error.empty() && (point.kind != MomentKind::charged || further.charges_fail_late) &&
             (point.kind != MomentKind::committing || further.commits_fail);
  }
}

}  // namespace

ActionWords action_words(FaultAction action) {
  constexpr std::array kWords{
      ActionWords{"kill", "kill and restart", " was killed ", ""},
      ActionWords{"kill the child", "kill only the child process", "'s child process was killed ", ""},
      ActionWords{"cut", "connection reset", " lost its connection to ", ""},
      ActionWords{"fail", "error response", " received an error ", ""},
      ActionWords{"busy", "409, request in progress", " received a 409 (request in progress) ", ""},
      ActionWords{"stall", "delayed response", " had to wait for the response ", ""},
      ActionWords{"twin", "concurrent duplicate", " was paused ", ", and it received the same payment again"},
      ActionWords{"replica", "concurrent duplicate in a second process", " was paused ",
                  ", and a second process received the same payment"},
      ActionWords{"second event", "same payment, another event ID", " received a second event for ",
                  ", with another event ID"},
      ActionWords{"late event", "older event arrives last", " received an older event for ",
                  " after the newer one"},
      ActionWords{"replay", "older event arrives again", " received an older event for ",
                  " again after the newer one"},
      ActionWords{"republish", "publisher's duplicate", " received the message for ",
                  " again, because the publisher sent it twice"},
      ActionWords{"outage", "errors for all retries", " received an error ", ", and for each of its retries"},
      ActionWords{"batch", "duplicate among new messages", " received a duplicate of ",
                  " together with two new payments"},
      ActionWords{"related", "another payment of the same customer", " received ",
                  ", and then another payment of the same customer with the same amount"},
      ActionWords{"race", "another payment overtakes", " was paused ",
                  ", and it received the next payment meanwhile"},
      ActionWords{"cross race", "race between two processes", " was paused ",
                  ", and a second process received the next payment meanwhile"},
      ActionWords{"related race", "race between one customer's payments", " was paused ",
                  ", and another payment of the same customer arrived meanwhile"},
      ActionWords{"sigterm", "graceful shutdown and restart", " received SIGTERM ", ""},
      ActionWords{"next day", "kill, and redeliver a day later", " was killed ",
                  ", and the payment was redelivered on the next day"},
      ActionWords{"slow kill", "kill after Kafka's commit interval", " was paused ",
                  " for as long as an automatic offset commit takes, and then killed"},
      ActionWords{"fail in a batch", "errors for two of four messages", " received an error ",
                  ", and for the next payment of its batch"},
      ActionWords{"sigterm in a batch", "shutdown while messages wait", " received SIGTERM ",
                  ", with three more payments in its batch"}};
  return kWords.at(static_cast<std::size_t>(action));
}

Crossing crossing_of(const Moment& moment, const SourceKind& source) {
  const InjectionPoint& point = point_of(moment.kind, source);
  Crossing crossing{Party::consumer, party_at(moment.kind), with_payment(point.arrow, moment.job)};
  if (point.is_inbound) std::swap(crossing.from, crossing.to);
  return crossing;
}

std::string fault_name(const std::vector<TrialFault>& faults, const SourceKind& source) {
  std::string name;
  for (const auto& [action, moment] : faults) {
    std::string when(point_of(moment.kind, source).name);
    if (moment.count > 1) when.insert(when.find("the ") + 4, ordinal(moment.count) + " ");
    name.append(name.empty() ? "" : ", then ").append(action_words(action).name);
    name += " " + when + " of job " + std::to_string(moment.job);
  }
  return name;
}

std::string fault_sentence(const std::vector<TrialFault>& faults, const SourceKind& source) {
  std::string text;
  for (const auto& [action, moment] : faults) {
    const InjectionPoint& point = point_of(moment.kind, source);
    const bool is_answered =
        (is_error(action) || action == FaultAction::stall) && !point.when_answered.empty();
    std::string when =
        with_payment(is_answered ? point.when_answered : point.when, moment.job) + repetition(moment);
    if (is_extra(action)) when = with_payment("{}", moment.job);
    if (!text.empty() && moment == faults.front().moment) when = "while the first copy was still paused";
    text.append(text.empty() ? "Your consumer" : ". Then your consumer").append(action_words(action).before);
    if (action == FaultAction::cut) text.append(participant_of(party_at(point.kind), source).peer) += ' ';
    text.append(when).append(action == FaultAction::twin && source.has_queue
                                 ? ", and the broker redelivered the payment to a second process"
                                 : action_words(action).after);
  }
  return text;
}

std::string moment_sentence(const Moment& moment, const SourceKind& source) {
  return with_payment(point_of(moment.kind, source).event, moment.job) + repetition(moment) + ".";
}

std::vector<TrialFault> single_faults(const std::vector<Moment>& moments, const SourceKind& source,
                                      FurtherFaults further) {
  std::vector<Moment> ordered = moments;
  std::stable_sort(ordered.begin(), ordered.end(),
                   [](const Moment& left, const Moment& right) { return left.job < right.job; });
  std::vector<TrialFault> faults;
  for (const Moment& moment : ordered) {
    for (const FaultAction action :
         {FaultAction::kill, FaultAction::kill_child, FaultAction::cut, FaultAction::fail, FaultAction::stall,
          FaultAction::twin, FaultAction::replica}) {
      if (applies(action, point_of(moment.kind, source), further)) faults.push_back({action, moment});
    }
    // This fault takes seconds, so it hits only the first step of the work.
    if (point_of(moment.kind, source).faults >= PointFaults::duplicate &&
        std::exchange(further.commits_on_timer, false))
      faults.push_back({FaultAction::slow_kill, moment});
  }
  return faults;
}

std::vector<TrialFault> extra_faults(const SourceKind& source, FurtherFaults further) {
  std::vector<TrialFault> faults;
  const auto add = [&faults](bool is_possible, FaultAction action) {
    if (is_possible) faults.push_back({action, {MomentKind::settled, 1, 1}});
  };
  add(further.sends_second_event, FaultAction::second_event);
  add(further.sends_older_event, FaultAction::late_event);
  add(further.sends_older_event && !source.has_queue, FaultAction::replay);
  add(further.republishes, FaultAction::republish);
  return faults;
}

}  // namespace ackboard::trial
