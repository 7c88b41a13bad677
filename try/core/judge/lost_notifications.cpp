#include "try/core/judge/lost_notifications.hpp"

#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/standard.hpp"

namespace ackboard::trial {
namespace {

std::string channel_effect(const std::string& channel) { return std::string(kChannelPrefix) + channel; }

std::map<std::string, std::uint32_t> usual_notifications(const History& history) {
  std::map<std::string, std::uint32_t> usual = history.fault_free().jobs.back().notifications;
  for (auto& [channel, count] : usual) {
    for (const Job& job : history.fault_free().jobs)
      count = std::min(count, count_of(job.notifications, channel));
  }
  std::erase_if(usual, [](const auto& each) { return each.second == 0; });
  return usual;
}

bool is_listed_channel(const History& history, const std::string& channel) {
  return history.baseline.standard &&
         std::ranges::any_of(history.baseline.standard->contract.effects, [&](const ContractEffect& each) {
           return each.place.name == channel_effect(channel);
         });
}

// A returning customer, or an event of another type, may rightly have other notifications.
bool lacks_notification(const History& history, const Job& job, const std::string& channel,
                        std::uint32_t usual) {
  const Run& run = history.runs.at(job.run);
  const auto owes = [&](const Job& each) {
    return run.owes(each) && each.account == 0 && !run.has_other_types() && !run.has_sequence();
  };
  if (!owes(job) || count_of(job.notifications, channel) >= usual) return false;
  if (!history.traits.unnamed_channels.contains(channel)) return true;
  std::int64_t sent = 0;
  for (const Job& each : run.jobs) sent += count_of(each.notifications, channel);
  return sent < usual * std::ranges::count_if(run.jobs, owes);
}

}  // namespace

std::vector<ObservedEffect> notification_effects(const History& history) {
  std::vector<ObservedEffect> effects;
  for (const auto& [channel, count] : usual_notifications(history))
    effects.push_back({"sends " + counted(count, "notification") + " to the channel " + channel,
                       ContractEffect{{channel_effect(channel)}, count}});
  return effects;
}

MissedEffects awaited_notifications(const History& history, const Job& job) {
  MissedEffects effects;
  for (const auto& [channel, count] : usual_notifications(history)) {
    if (is_listed_channel(history, channel) && lacks_notification(history, job, channel, count))
      effects.insert({{kChannelStore, channel}});
  }
  return effects;
}

bool judge_notifications(const History& history, const Run& run, Damages& damages) {
  const std::size_t before = damages.size();
  for (const Job& job : run.jobs) {
    MissedEffects lost = awaited_notifications(history, job);
    for (const MissedEffect& each : job.missed) {
      if (each.place.store == kChannelStore && is_listed_channel(history, each.place.name)) lost.insert(each);
    }
    for (const MissedEffect& each : lost)
      add_damage(damages,
                 Damage{Harm::missing_message, "published to the channel " + each.place.name}.at(
                     channel_effect(each.place.name)),
                 &job);
  }
  return damages.size() > before;
}

void assume_lost_notifications(const History& history, const SourceKind& source,
                               TrialAssumptions& assumptions) {
  if (history.traits.looks_up_work) return;
  const auto runs = finished_runs(history);
  for (const auto& usual : usual_notifications(history)) {
    const std::string& channel = usual.first;
    const auto first = std::ranges::find_if(runs, [&](const Run& run) {
      return !run.is_stuck && !run.awaits_retry && std::ranges::any_of(run.jobs, [&](const Job& job) {
        return lacks_notification(history, job, channel, usual.second);
      });
    });
    if (first == runs.end() || is_listed_channel(history, channel)) continue;
    const Run& run = *first;
    assumptions[channel_effect(channel)] = {
        "a notification to the channel " + channel + " may be lost, as one was under \"" + run.name(source) +
            '"',
        "If it does more than wake a poller, add \"" + channel_effect(channel) +
            "\": " + std::to_string(usual.second) + " to the contract's effects."};
  }
}

}  // namespace ackboard::trial
