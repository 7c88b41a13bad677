#include "try/core/moment.hpp"

#include <algorithm>
#include <array>

namespace ackboard::trial {
namespace {

// `{}` stands for the payment.
struct MomentWords {
  std::string_view name;      // part of a fault's name, so it must not change: "after the charge"
  std::string_view when;      // follows "your consumer was killed"
  std::string_view happened;  // a line of a trace
  std::string_view peer;      // the other end of the connection
};

MomentWords words_of(MomentKind kind, Transport transport) {
  const bool is_webhook = transport == Transport::webhook;
  switch (kind) {
    case MomentKind::delivered:
      if (is_webhook)
        return {"at the delivery", "while {} was being delivered", "the sender delivers {}", "the sender"};
      return {"at the delivery", "while {} was being delivered", "the broker delivers {}", "the broker"};
    case MomentKind::looked_up:
      return {"at the lookup", "when it looked up {} at the provider",
              "your consumer looks up {} at the provider", "the provider"};
    case MomentKind::requested:
      return {"before the charge", "after it requested the charge for {} but before the provider made it",
              "your consumer asks the provider to charge {}", "the provider"};
    case MomentKind::charged:
      return {"after the charge", "after the provider charged {} but before the response arrived",
              "the provider sends its response for {}", "the provider"};
    case MomentKind::connecting:
      return {"at the connection", "when it connected to the database for {}",
              "your consumer connects to the database for {}", "the database"};
    case MomentKind::queried:
      return {"at the query", "when it sent a database query for {}",
              "your consumer sends a database query for {}", "the database"};
    case MomentKind::committing:
      return {"before the commit", "while its commit for {} was in flight",
              "your consumer asks the database to commit {}", "the database"};
    case MomentKind::committed:
      return {"after the commit", "after the database committed {} but before the confirmation arrived",
              "the database commits {}", "the database"};
    case MomentKind::published:
      return {"at the publish", "after it published a message for {} but before the broker received it",
              "your consumer publishes a message for {}", "the broker"};
    case MomentKind::acknowledged:
      if (is_webhook)
        return {"before the answer", "after it responded to {} but before the sender received the response",
                "your consumer responds to {}", "the sender"};
      return {"before the acknowledgment",
              "after it acknowledged {} but before the broker received the acknowledgment",
              "your consumer acknowledges {}", "the broker"};
    case MomentKind::settled:
      if (is_webhook)
        return {"after the answer", "right after it responded to {}",
                "the sender receives the response for {}", "the sender"};
      return {"after the acknowledgment", "right after it acknowledged {}",
              "the broker receives the acknowledgment for {}", "the broker"};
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

ActionWords action_words(FaultAction action) {
  constexpr std::array<ActionWords, 8> kWords{{{"kill", "kill and restart"},
                                               {"kill the child", "kill only the child process"},
                                               {"cut", "connection reset"},
                                               {"fail", "error response"},
                                               {"busy", "409, request in progress"},
                                               {"stall", "delayed response"},
                                               {"twin", "concurrent duplicate"},
                                               {"replica", "concurrent duplicate in a second process"}}};
  return kWords.at(static_cast<std::size_t>(action));
}

Crossing crossing_of(const Moment& moment, Transport transport) {
  const std::string payment = "payment " + std::to_string(moment.job);
  const bool is_webhook = transport == Transport::webhook;
  switch (moment.kind) {
    case MomentKind::delivered:
      return {Party::source, Party::guest, (is_webhook ? "event for " : "") + payment};
    case MomentKind::looked_up:
      return {Party::guest, Party::provider, "look up " + payment};
    case MomentKind::requested:
      return {Party::guest, Party::provider, "charge " + payment};
    case MomentKind::charged:
      return {Party::provider, Party::guest, "response for " + payment};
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
      return {Party::guest, Party::source, (is_webhook ? "response for " : "acknowledge ") + payment};
  }
  return {};
}

std::string fault_name(const TrialFault& fault, Transport transport) {
  std::string when(words_of(fault.moment.kind, transport).name);
  if (fault.moment.count > 1) {
    const std::size_t article = when.find("the ");
    when.insert(article + 4, ordinal(fault.moment.count) + " ");
  }
  return std::string(action_words(fault.action).name) + " " + when + " of job " +
         std::to_string(fault.moment.job);
}

std::string fault_name(const std::vector<TrialFault>& faults, Transport transport) {
  std::string name;
  for (const TrialFault& fault : faults)
    name += (name.empty() ? "" : ", then ") + fault_name(fault, transport);
  return name;
}

namespace {

// `is_held`: the fault hits where the previous one paused the first copy.
std::string sentence_of(const TrialFault& fault, Transport transport, bool is_held) {
  const MomentWords words = words_of(fault.moment.kind, transport);
  std::string_view phrase = words.when;
  if (is_error(fault.action) && fault.moment.kind == MomentKind::requested)
    phrase = "when it requested the charge for {}";
  if ((is_error(fault.action) || fault.action == FaultAction::stall) &&
      fault.moment.kind == MomentKind::charged)
    phrase = "after the provider charged {}";
  std::string when = with_payment(phrase, fault.moment.job);
  if (fault.moment.count > 1) when += " (the " + ordinal(fault.moment.count) + " time)";
  if (is_held) when = "while the first copy was still paused";
  switch (fault.action) {
    case FaultAction::kill:
      return "consumer was killed " + when;
    case FaultAction::kill_child:
      return "consumer's child process was killed " + when;
    case FaultAction::cut:
      return "consumer lost its connection to " + std::string(words.peer) + " " + when;
    case FaultAction::fail:
      return "consumer received an error " + when;
    case FaultAction::busy:
      return "consumer received a 409 (request in progress) " + when;
    case FaultAction::stall:
      return "consumer had to wait for the response " + when;
    case FaultAction::twin:
      if (transport == Transport::queue)
        return "consumer was paused " + when + ", and the broker redelivered the payment to a second process";
      return "consumer was paused " + when + ", and it received the same payment again";
    case FaultAction::replica:
      return "consumer was paused " + when + ", and a second process received the same payment";
  }
  return when;
}

}  // namespace

std::string fault_sentence(const std::vector<TrialFault>& faults, Transport transport) {
  std::string text;
  for (const TrialFault& fault : faults) {
    const bool is_held = !text.empty() && fault.moment == faults.front().moment;
    text += text.empty() ? "Your " : ". Then your ";
    text += sentence_of(fault, transport, is_held);
  }
  return text;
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
