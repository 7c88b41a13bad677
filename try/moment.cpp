#include "try/moment.hpp"

#include <algorithm>
#include <array>

namespace ackboard::trial {
namespace {

// `{}` stands for the payment, "it" where the sentence has named it before.
struct MomentWords {
  std::string_view name;      // "after the charge"
  std::string_view when;      // follows "Killed", "Cut off ..." and "Sent again"
  std::string_view happened;  // a sentence of its own
  std::string_view peer;      // who is at the other end of that connection
};

MomentWords words_of(MomentKind kind, Transport transport) {
  const bool is_webhook = transport == Transport::webhook;
  switch (kind) {
    case MomentKind::delivered:
      return {"at the delivery", "as {} was on its way to it", "{} is on its way to the guest",
              is_webhook ? "the sender" : "the broker"};
    case MomentKind::looked_up:
      return {"at the lookup", "when it asked the provider what has become of {}",
              "the guest asks the provider what has become of {}", "the provider"};
    case MomentKind::requested:
      return {"before the charge", "after it asked to charge {}, before the provider did",
              "the guest asks the provider to charge {}", "the provider"};
    case MomentKind::charged:
      return {"after the charge", "after the provider charged {}, before the guest heard of it",
              "the provider's answer for {} is on its way", "the provider"};
    case MomentKind::connecting:
      return {"at the connection", "when it connected to its database for {}",
              "the guest connects to its database for {}", "its database"};
    case MomentKind::queried:
      return {"at the query", "when it sent its database a query for {}",
              "the guest sends its database a query for {}", "its database"};
    case MomentKind::committing:
      return {"before the commit", "while its commit of {} was on its way",
              "the guest asks its database to commit {}", "its database"};
    case MomentKind::committed:
      return {"after the commit", "after its database committed {}, before the guest heard of it",
              "the database has committed {}", "its database"};
    case MomentKind::published:
      return {"at the publish", "as it published a message for {}, before the broker had it",
              "the guest publishes a message for {}", "the broker"};
    case MomentKind::acknowledged:
      if (is_webhook)
        return {"before the answer", "after it answered the event of {}, before the sender heard of it",
                "the guest answers the event of {}", "the sender"};
      return {"before the acknowledgment", "after it acknowledged {}, before the broker heard of it",
              "the guest acknowledges {}", "the broker"};
    case MomentKind::settled:
      if (is_webhook)
        return {"after the answer", "right after it answered the event of {}",
                "the sender has the answer for {}", "the sender"};
      return {"after the acknowledgment", "right after it acknowledged {}",
              "the broker has the acknowledgment of {}", "the broker"};
  }
  return {};
}

std::string with_payment(std::string_view text, std::uint32_t job) {
  std::string filled(text);
  const std::size_t place = filled.find("{}");
  if (place != std::string::npos) filled.replace(place, 2, "payment " + std::to_string(job));
  return filled;
}

std::string ordinal(std::uint32_t number) {
  const std::uint32_t last = number % 10, teen = number % 100 / 10;
  const std::string_view end = teen == 1   ? "th"
                               : last == 1 ? "st"
                               : last == 2 ? "nd"
                               : last == 3 ? "rd"
                                           : "th";
  return std::to_string(number) + std::string(end);
}

std::string_view action_name(FaultAction action) {
  constexpr std::array<std::string_view, 8> kNames{"kill", "kill the child", "cut",  "fail",
                                                   "busy", "stall",          "twin", "replica"};
  return kNames.at(static_cast<std::size_t>(action));
}

bool makes_sense(FaultAction action, MomentKind kind, FurtherFaults further) {
  if (action == FaultAction::replica && !further.has_replica) return false;
  if (action == FaultAction::kill_child) return further.works_in_child && is_at_work(kind);
  if (action == FaultAction::stall) return further.provider_stalls && kind == MomentKind::charged;
  if (kind == MomentKind::settled) return action == FaultAction::kill;
  // Until its commit a query leaves nothing behind; but many take any error of it for a repeat.
  if (kind == MomentKind::connecting || kind == MomentKind::queried || kind == MomentKind::looked_up)
    return action == FaultAction::fail;
  if (action == FaultAction::fail)
    return kind == MomentKind::requested || (kind == MomentKind::charged && further.charges_fail_late) ||
           (kind == MomentKind::committing && further.commits_fail);
  // Whether the second copy of a job can do there what the first has not done yet.
  return !makes_copy(action) || (kind != MomentKind::delivered && kind != MomentKind::acknowledged);
}

}  // namespace

Crossing crossing_of(const Moment& moment, Transport transport) {
  const std::string payment = "payment " + std::to_string(moment.job);
  const bool is_webhook = transport == Transport::webhook;
  switch (moment.kind) {
    case MomentKind::delivered:
      return {Party::source, Party::guest, (is_webhook ? "event of " : "") + payment};
    case MomentKind::looked_up:
      return {Party::guest, Party::provider, "look up " + payment};
    case MomentKind::requested:
      return {Party::guest, Party::provider, "charge " + payment};
    case MomentKind::charged:
      return {Party::provider, Party::guest, "answer for " + payment};
    case MomentKind::connecting:
      return {Party::guest, Party::database, "connect for " + payment};
    case MomentKind::queried:
      return {Party::guest, Party::database, "query for " + payment};
    case MomentKind::committing:
      return {Party::guest, Party::database, "commit " + payment};
    case MomentKind::committed:
      return {Party::database, Party::guest, "committed " + payment};
    case MomentKind::published:
      return {Party::guest, Party::source, "message for " + payment};
    case MomentKind::acknowledged:
    case MomentKind::settled:
      return {Party::guest, Party::source, (is_webhook ? "answer for " : "acknowledge ") + payment};
  }
  return {};
}

std::string fault_name(const TrialFault& fault, Transport transport) {
  std::string when(words_of(fault.moment.kind, transport).name);
  if (fault.moment.count > 1) {
    const std::size_t article = when.find("the ");
    when.insert(article + 4, ordinal(fault.moment.count) + " ");
  }
  return std::string(action_name(fault.action)) + " " + when + " of job " + std::to_string(fault.moment.job);
}

std::string fault_name(const std::vector<TrialFault>& faults, Transport transport) {
  std::string name;
  for (const TrialFault& fault : faults)
    name += (name.empty() ? "" : ", then ") + fault_name(fault, transport);
  return name;
}

namespace {

// `is_held`: at a moment that has been told already.
std::string sentence_of(const TrialFault& fault, Transport transport, bool is_held) {
  const MomentWords words = words_of(fault.moment.kind, transport);
  const bool fails = is_error(fault.action) && fault.moment.kind == MomentKind::requested;
  std::string when = with_payment(fails ? "when it asked to charge {}" : words.when, fault.moment.job);
  if (fault.moment.count > 1) when += " (the " + ordinal(fault.moment.count) + " time)";
  if (is_held) when = "while the first copy still waited there";
  switch (fault.action) {
    case FaultAction::kill:
      return "Killed " + when;
    case FaultAction::kill_child:
      return "Only its working child process killed " + when;
    case FaultAction::cut:
      return "Cut off from " + std::string(words.peer) + " " + when;
    case FaultAction::fail:
      return "Answered with an error " + when;
    case FaultAction::busy:
      return "Told that the first request still runs (409) " + when;
    case FaultAction::stall:
      return "Kept waiting " + when;
    case FaultAction::twin:
      if (transport == Transport::queue)
        return "Held, and replaced at its broker by a second process, " + when;
      return "Given the same payment a second time " + when;
    case FaultAction::replica:
      return "Given the same payment in a second process " + when;
  }
  return when;
}

}  // namespace

std::string fault_sentence(const std::vector<TrialFault>& faults, Transport transport) {
  std::string sentence;
  for (const TrialFault& fault : faults) {
    const bool is_held = !sentence.empty() && fault.moment == faults.front().moment;
    std::string next = sentence_of(fault, transport, is_held);
    if (!sentence.empty()) next.front() = static_cast<char>(next.front() - 'A' + 'a');
    sentence += (sentence.empty() ? "" : "; then ") + next;
  }
  return sentence;
}

std::string moment_sentence(const Moment& moment, Transport transport) {
  std::string text = with_payment(words_of(moment.kind, transport).happened, moment.job);
  if (moment.count > 1) text += " (the " + ordinal(moment.count) + " time)";
  text.front() =
      static_cast<char>(text.front() >= 'a' && text.front() <= 'z' ? text.front() - 'a' + 'A' : text.front());
  return text + ".";
}

std::vector<TrialFault> single_faults(const std::vector<Moment>& moments, FurtherFaults further) {
  std::vector<Moment> ordered = moments;
  std::stable_sort(ordered.begin(), ordered.end(),
                   [](const Moment& left, const Moment& right) { return left.job < right.job; });
  std::vector<TrialFault> faults;
  for (const Moment& moment : ordered) {
    for (const FaultAction action :
         {FaultAction::kill, FaultAction::kill_child, FaultAction::cut, FaultAction::fail, FaultAction::stall,
          FaultAction::twin, FaultAction::replica}) {
      if (makes_sense(action, moment.kind, further)) faults.push_back({action, moment});
    }
  }
  return faults;
}

}  // namespace ackboard::trial
