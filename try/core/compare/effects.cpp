#include "try/core/compare/effects.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>

namespace ackboard::trial {
namespace {

constexpr std::string_view kColumnSeparators = " \t|,;";

std::string without_padding(std::string_view text, std::string_view padding = " \t\r\n") {
  const std::size_t start = std::min(text.find_first_not_of(padding), text.size());
  return std::string(text.substr(start, text.find_last_not_of(padding) + 1 - start));
}

// The line without the column that names the job.
std::string state_in(const std::string& line, JobId id) {
  const std::size_t at = line.find(std::to_string(id)), before = line.find_last_of(kColumnSeparators, at);
  const std::size_t after = std::min(line.find_first_of(kColumnSeparators, at), line.size());
  const std::string rest = (before == line.npos ? "" : line.substr(0, before)) + line.substr(after);
  return with_ids_named(without_padding(rest, kColumnSeparators), id);
}

std::uint32_t sum_of(const std::map<std::string, std::uint32_t>& counts) {
  std::uint32_t sum = 0;
  for (const auto& [name, count] : counts) sum += count;
  return sum;
}

std::uint32_t times_of_state(const Effect& effect, const Run& run, const Job& job) {
  if (!run.has_sent(job)) return 1;
  const auto found = job.states.find(effect.name);
  if (found == job.states.end()) return 0;
  if (found->second == effect.value) return 1;
  const std::optional<double> actual = number_in(found->second), right = number_in(effect.value);
  return actual && right && *right != 0 && *actual / *right > 1 ? 2 : 0;
}

std::uint32_t times_of_total(const Effect& effect, const Run& run) {
  constexpr double kRounding = 1e-3;
  const auto found = run.totals.find(effect.name);
  const double change = found == run.totals.end() ? 0 : found->second;
  const double surplus = (change - expected_total(effect, run)) / effect.step;
  // A concurrent run that ended early may have processed one more job than it settled.
  const auto is_optional = [&](const Job& job) { return run.has_sent(job) && !run.owes(job); };
  const bool has_unsent =
      std::ranges::any_of(run.jobs, [&](const Job& job) { return !job.is_withheld && !run.has_sent(job); });
  const auto slack = static_cast<double>(std::ranges::count_if(run.jobs, is_optional) + (has_unsent ? 1 : 0));
  return surplus > slack + kRounding ? 2 : surplus < -kRounding ? 0 : 1;
}

// A line of an unknown form counts as the first form, so that no duplicate is overlooked.
std::uint32_t times_of_line(const Effect& effect, const Baseline& baseline, const Job& job) {
  if (effect.name != baseline.effects.front().name) return count_of(job.lines, effect.name);
  std::uint32_t count = sum_of(job.lines);
  for (const Effect& other : baseline.effects) {
    if (other.kind == Effect::Kind::line && other.name != effect.name)
      count -= count_of(job.lines, other.name);
  }
  return count;
}

}  // namespace

bool has_named_effect(const History& history, const Effect& effect, const Run& run, const Job& job) {
  if (effect.kind != Effect::Kind::total) return times_of(effect, history.baseline, run, job) > 0;
  const auto others =
      std::ranges::count_if(run.jobs, [&](const Job& each) { return &each != &job && run.has_sent(each); });
  return run.totals.contains(effect.name) &&
         run.totals.at(effect.name) / effect.step > static_cast<double>(others) + 0.5;
}

std::vector<EffectCommand> effect_commands(const TrialOptions& options) {
  std::vector<EffectCommand> commands;
  if (!options.setting("effects").empty()) commands.push_back({"effects", "", options.setting("effects")});
  for (const char* const option : {"effect", "state"}) {
    for (const auto& [name, script] : options.pairs(option)) commands.push_back({option, name, script});
  }
  return commands;
}

bool record_line(const EffectCommand& command, const std::string& line, Job& job) {
  const std::string text = without_padding(line);
  if (command.is_state()) {
    const auto [state, is_first] = job.states.try_emplace(command.name, state_in(text, job.id));
    if (!is_first) state->second += ", " + state_in(text, job.id);
    return true;
  }
  // "try-123456789 2" or "try-123456789|2". An ID alone counts once.
  const std::size_t end = text.find_last_of(kColumnSeparators) + 1;
  const std::string digits = end == 0 ? "1" : text.substr(end);
  if (digits.find_first_not_of("0123456789") != digits.npos) return false;
  const auto count = static_cast<std::uint32_t>(std::strtoul(digits.c_str(), nullptr, 10));
  if (count == 0) return true;
  if (command.name.empty()) job.lines[with_ids_named(end == 0 ? text : text.substr(0, end), job.id)] += count;
  if (!command.name.empty()) job.counts[command.name] += count;
  return true;
}

void forget_lines(const EffectCommand& command, Job& job) {
  if (command.name.empty()) job.lines.clear();
  if (command.is_state()) job.states.erase(command.name);
  if (!command.is_state()) job.counts.erase(command.name);
}

std::map<std::string, std::string> reading_of(const EffectCommand& command, const Run& run, const Job& job) {
  std::map<std::string, std::string> reading;
  const std::string& name = command.name;
  if (name.empty()) {
    for (const auto& [form, count] : job.lines) reading[form] = std::to_string(count);
  } else if (!command.is_state()) {
    if (job.counts.contains(name)) reading[name] = std::to_string(job.counts.at(name));
  } else if (job.states.contains(name)) {
    reading[name] = job.states.at(name);
  } else if (run.totals.contains(name) && run.totals.at(name) != 0) {
    reading[name] = number_text(run.totals.at(name));
  }
  return reading;
}

std::vector<Effect> effects_of(const TrialOptions& options, const Run& fault_free) {
  std::vector<Effect> effects;
  const Job& last = fault_free.jobs.back();
  const bool has_forms = last.lines.size() > 1 && std::ranges::all_of(fault_free.jobs, [&](const Job& job) {
                           return job.lines == last.lines;
                         });
  for (const EffectCommand& command : effect_commands(options)) {
    const std::string& name = command.name;
    if (name.empty() && has_forms) {
      for (const auto& [form, count] : last.lines) effects.push_back({Effect::Kind::line, form});
    } else if (!command.is_state()) {
      effects.push_back({name.empty() ? Effect::Kind::rows : Effect::Kind::count, name});
    } else if (last.states.contains(name) || reading_of(command, fault_free, last).empty()) {
      effects.push_back({Effect::Kind::state, name, last.states.contains(name) ? last.states.at(name) : ""});
    } else {
      effects.push_back({Effect::Kind::total, name, "", fault_free.totals.at(name) / fault_free.job_count});
    }
  }
  std::uint32_t mails = 0;
  for (const Job& job : fault_free.jobs) mails = std::max(mails, job.mails);
  if (mails > 0) effects.push_back({Effect::Kind::mail, "mail", "", static_cast<double>(mails)});
  return effects;
}

std::uint32_t times_of(const Effect& effect, const Baseline& baseline, const Run& run, const Job& job) {
  switch (effect.kind) {
    case Effect::Kind::rows:
      return sum_of(job.lines);
    case Effect::Kind::line:
      return times_of_line(effect, baseline, job);
    case Effect::Kind::count:
      return count_of(job.counts, effect.name);
    case Effect::Kind::state:
      return times_of_state(effect, run, job);
    case Effect::Kind::total:
      return job.number == 1 ? times_of_total(effect, run) : 1;  // the first job stands for all
    case Effect::Kind::mail:
      break;
  }
  return job.mails < effect.step ? 0 : static_cast<std::uint32_t>(std::ceil(job.mails / effect.step));
}

double expected_total(const Effect& effect, const Run& run) {
  const auto owed = std::ranges::count_if(run.jobs, [&](const Job& job) { return run.owes(job); });
  return effect.step * static_cast<double>(owed);
}

std::vector<std::string> operations_from_decline(const History& history, const Job& job) {
  std::vector<std::string> operations;
  for (const Sight& sight : history.baseline.sights) {
    // A request that is never an effect, like a preview, is not the declined one.
    const auto has_effect = [&](const Job& usual) { return usual.charges.contains(sight.operation); };
    if (sight.kind == MomentKind::requested && std::ranges::any_of(history.fault_free().jobs, has_effect) &&
        (!operations.empty() || !job.charges.contains(sight.operation)))
      operations.push_back(sight.operation);
  }
  return operations;
}

std::vector<const Effect*> unpaid_effects(const History& history, const Run& run, const Job& declined,
                                          bool may_record_failure) {
  std::vector<const Effect*> effects;
  const std::vector<std::string> operations = operations_from_decline(history, declined);
  if (operations.empty() || !history.stores.after.contains(operations.front())) return effects;
  const std::set<std::string>& later = history.stores.after.at(operations.front()).effects;
  for (const Effect& effect : history.baseline.effects) {
    if (effect.kind != Effect::Kind::mail &&
        later.contains(effect.kind == Effect::Kind::line ? "" : effect.name) &&
        (effect.kind == Effect::Kind::state || !may_record_failure) &&
        has_named_effect(history, effect, run, declined))
      effects.push_back(&effect);
  }
  return effects;
}

}  // namespace ackboard::trial
