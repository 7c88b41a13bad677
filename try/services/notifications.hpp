// Records Redis's PUBLISH and PostgreSQL's NOTIFY. core/judge/lost_notifications.hpp judges them.
#pragma once

#include <cctype>

#include "io/text/quoted_text.hpp"
#include "try/core/history.hpp"
#include "try/core/known_queues.hpp"
#include "try/services/proxy/redis_tables.hpp"

namespace ackboard::trial {

struct Notification {
  std::string channel, payload;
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

class NotificationLog {
 public:
  // Call this when the server sends it. Those without a payment's ID are counted for the whole run.
  void record(Traits& traits, Run& run, const Notification& sent) {
    constexpr std::size_t kMostChannels = 100, kLongestChannel = 120, kMostForms = 100;
    const std::string channel = valid_utf8(redis_key_form(sent.channel).substr(0, kLongestChannel));
    if (sent.job == nullptr && (run.is_baseline() || !is_usual(channel, sent.payload))) return;
    Job& job = sent.job != nullptr ? *sent.job : run.jobs.front();
    if (job.notifications.size() >= kMostChannels && !job.notifications.contains(channel)) return;
    ++job.notifications[channel];
    if (sent.is_named || !run.is_baseline()) return;
    traits.unnamed_channels.insert(channel);
    if (forms_[channel].size() < kMostForms) forms_[channel][form_of(sent.payload)].insert(job.id);
  }

 private:
  // The words of a payload, without those that may be a number, a time or a generated ID.
  static std::string form_of(std::string_view payload) {
    constexpr std::size_t kLongestWord = 19, kLongestForm = 400;
    std::string form, word;
    for (const char each : std::string(payload) + ' ') {
      if (std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '-' || each == '_') {
        word += each;
        continue;
      }
      if (!word.empty() && word.size() <= kLongestWord && word.find_first_of("0123456789") == word.npos)
        form += word + ' ';
      word.clear();
    }
    return form.substr(0, kLongestForm);
  }

  // Tells a payment's notification from a keep-alive. If payments have forms of their own, any form counts.
  [[nodiscard]] bool is_usual(const std::string& channel, std::string_view payload) const {
    const auto known = forms_.find(channel);
    if (known == forms_.end()) return false;
    std::set<JobId> with_own_form;
    for (const auto& [form, jobs] : known->second) {
      if (jobs.size() == 1) with_own_form.insert(*jobs.begin());
    }
    return with_own_form.size() > 1 || known->second.contains(form_of(payload));
  }

  std::map<std::string, std::map<std::string, std::set<JobId>>> forms_;  // in the first run, by channel
};

}  // namespace ackboard::trial
