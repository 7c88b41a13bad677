#include "try/live/unnamed_messages.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/compare/batch_messages.hpp"
#include "try/core/guess/messages.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/unnamed_sends.hpp"

namespace ackboard::trial {
namespace {

// Where messages with an ID go to the same destination, neither kind may make up for the loss of the other.
std::string effect_apart(const std::string& destination) { return destination + " (no payment ID)"; }

}  // namespace

Sight UnnamedMessages::sight_of(const std::string& destination, std::string_view content) {
  // AMQP's binary properties precede the body.
  const std::size_t json = content.find("{\"");
  return {.kind = MomentKind::unnamed_publish,
          .operation = valid_utf8(destination),
          .form = form_of_text(content.substr(json == content.npos ? 0 : json))};
}

Job* UnnamedMessages::job_of(const Sight& message) {
  if (is_default_queue_name(message.operation)) return nullptr;
  Run& run = history.runs.back();
  const auto found = destinations_.find(message.operation);
  const bool is_known = found != destinations_.end();
  if (is_known && found->second.idle_forms.contains(message.form)) return nullptr;
  if (is_learning_) {
    if (run.is_watched || run.current() == nullptr) return nullptr;
    // The first run may also wait for timers between its payments.
    const Job& current = *run.current();
    if (is_known && current.is_settled && found->second.forms[current.id].contains(message.form) &&
        loop.since(current.last_seen_at) > Timeouts::kBlockedInBaseline)
      return nullptr;
    // A producer may send its first message only after the next delivery.
    return &*std::ranges::find_if(run.jobs, [&](const Job& job) {
      return &job == run.current() || !is_known || found->second.forms[job.id].empty();
    });
  }
  if (!is_known || found->second.effect.empty()) return nullptr;
  auto& forms = found->second.forms;
  const std::multiset<std::uint32_t>& usual = forms[history.fault_free().jobs.back().id];
  return owner_of_send(run, [&](const Job& job) {
    return forms[job.id].size() < usual.size() &&
           (!usual.contains(message.form) || forms[job.id].count(message.form) < usual.count(message.form));
  });
}

void UnnamedMessages::record(const std::string& destination, std::string_view content) {
  constexpr std::size_t kMostDestinations = 200, kMostMessages = 2'000, kLongestContent = 70'000;
  if (is_default_queue_name(destination)) return;
  const Sight message = sight_of(destination, content);
  Job* const job = job_of(message);
  if (!destinations_.contains(message.operation) &&
      (!is_learning_ || destinations_.size() == kMostDestinations))
    return;
  Destination& to = destinations_[message.operation];
  content = content.substr(0, kLongestContent);
  if (is_learning_ && to.first_run.size() < kMostMessages) {
    to.first_run.push_back({job, history.fault_free().last_delivered == 0, message.form,
                            std::string(job == nullptr ? "" : content)});
    if (job == nullptr) to.idle_forms.insert(message.form);
  }
  if (job == nullptr) return;
  to.forms[job->id].insert(message.form);
  record_message(*job, is_learning_ ? effect_apart(message.operation) : to.effect, content);
  if (!is_learning_) offer_message_to_batch(history, *job, to.effect);
}

void UnnamedMessages::decide(const std::string& name, Destination& destination) {
  std::vector<Job>& jobs = history.runs.front().jobs;
  std::vector<Sent> sent = std::exchange(destination.first_run, {});
  std::set<std::uint32_t> early;
  for (const Sent& each : sent) {
    if (each.is_early) early.insert(each.form);
  }
  std::erase_if(sent, [&](const Sent& each) { return early.contains(each.form); });
  const std::size_t all = sent.size(), late = static_cast<std::size_t>(std::ranges::count_if(
                                           sent, [](const Sent&each) { return each.job == nullptr; }));
  std::erase_if(sent, [&](const Sent& each) { return destination.idle_forms.contains(each.form); });
  destination.forms.clear();
  for (const Sent& each : sent) destination.forms[each.job->id].insert(each.form);
  for (Job& job : jobs) {
    job.messages.erase(effect_apart(name));
    job.message_fields.erase(effect_apart(name));
  }
  if (destination.forms.size() < jobs.size()) {
    if (late > 0 && all == late * jobs.size()) {  // as if only the last payment's messages were late
      traits.uncompared.emplace(name,
                                "its message names no payment, and comes after the payment's other work");
    } else if (all > 0) {
      traits.gaps.insert("the messages to " + name + " that name no payment (they may be heartbeats)");
    }
    return;
  }
  const bool has_named =
      std::ranges::any_of(jobs, [&](const Job& job) { return job.messages.contains(name); });
  destination.effect = has_named ? effect_apart(name) : name;
  for (const Sent& each : sent) record_message(*each.job, destination.effect, each.content);
}

void UnnamedMessages::end_first_run() {
  is_learning_ = false;
  for (auto& [name, destination] : destinations_) decide(name, destination);
  // Later runs have no points at routine messages, so the others must get the numbers that they have there.
  drop_unnamed_messages(history.runs.front(), [this](const Sight& message) {
    const auto to = destinations_.find(message.operation);
    return to == destinations_.end() || to->second.effect.empty() ||
           to->second.idle_forms.contains(message.form);
  });
}

}  // namespace ackboard::trial
