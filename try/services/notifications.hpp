// Records Redis's PUBLISH and PostgreSQL's NOTIFY. core/judge/lost_notifications.hpp judges them.
#pragma once

#include "io/text/quoted_text.hpp"
#include "try/core/history.hpp"
#include "try/core/known_queues.hpp"
#include "try/services/proxy/redis_tables.hpp"

namespace ackboard::trial {

struct Notification {
  std::string channel;
  Job* job = nullptr;     // nullptr if it was sent outside the work for any payment
  bool is_named = false;  // it or its transaction has the payment's ID
};

inline bool is_library_channel(const StoreCatalog& stores, const std::string& channel) {
  const std::string form = redis_key_form(channel);
  return is_default_queue_name(form) ||
         std::ranges::any_of(stores.queue_libraries, [&](const FoundQueue& each) {
           return library_of(stores, {each.store, form}).has_value();
         });
}

// Call this when the server sends it. Those without a payment's ID are counted for the whole run.
inline void record_notification(Traits& traits, Run& run, const Notification& sent) {
  constexpr std::size_t kMostChannels = 100, kLongestChannel = 120;
  const std::string channel = valid_utf8(redis_key_form(sent.channel).substr(0, kLongestChannel));
  if (sent.job == nullptr && (run.is_baseline() || !traits.unnamed_channels.contains(channel))) return;
  Job& job = sent.job != nullptr ? *sent.job : run.jobs.front();
  if (job.notifications.size() >= kMostChannels && !job.notifications.contains(channel)) return;
  ++job.notifications[channel];
  if (!sent.is_named && run.is_baseline()) traits.unnamed_channels.insert(channel);
}

}  // namespace ackboard::trial
