#include "try/core/compare/account.hpp"

#include <algorithm>
#include <cmath>

#include "try/core/compare/effects.hpp"

namespace ackboard::trial {
namespace {

// The effect's value for the account, if it is a number.
std::optional<double> account_number(const History& history, const Effect& effect, const Run& run) {
  if (effect.kind == Effect::Kind::total) {
    const auto others =
        std::ranges::count_if(run.jobs, [&](const Job& job) { return job.account == 0 && run.owes(job); });
    return (run.totals.contains(effect.name) ? run.totals.at(effect.name) : 0) -
           effect.step * static_cast<double>(others);
  }
  const Job& account = run.account.value();
  if (effect.kind == Effect::Kind::state)
    return account.states.contains(effect.name) ? number_in(account.states.at(effect.name)) : std::nullopt;
  const std::uint32_t times = times_of(effect, history.baseline, run, account);
  return times == 0 ? std::nullopt : std::optional<double>(times);
}

bool is_about(double one, double other) {
  constexpr double kRounding = 1e-6;
  return std::abs(one - other) < kRounding;
}

// A flag is 0 or 1, and a Unix time is above a billion.
bool is_amount(double number) { return std::abs(number) > 1 && number < 1e9; }

bool belongs_to_payment(const History& history, const Effect& effect, const Run& related) {
  if (effect.kind == Effect::Kind::mail) return false;  // a welcome mail is sent once
  if (effect.kind == Effect::Kind::total) {
    // A total that changes only once may count customers, or add up a quota that each payment sets.
    const double change = account_number(history, effect, related).value_or(0);
    return is_about(change, effect.step) ? std::abs(effect.step) != 1 && writes_less(history, related)
                                         : change != 0;
  }
  return times_of(effect, history.baseline, related, related.jobs.front()) == 1;
}

}  // namespace

std::vector<const Job*> related_jobs(const Run& run) {
  std::vector<const Job*> jobs;
  for (const Job& job : run.jobs) {
    if (job.account != 0) jobs.push_back(&job);
  }
  return jobs;
}

Owners account_owners(const Run& run) {
  Owners owners;
  for (const Job* const job : related_jobs(run)) owners.insert({job->id, job->account});
  return owners;
}

bool has_serial_twin(const History& history, const Run& run) {
  const std::vector<const Job*> jobs = related_jobs(run);
  return run.reference != run.index && jobs.size() == related_jobs(history.runs.at(run.reference)).size() &&
         std::ranges::all_of(jobs, [&](const Job* job) { return run.owes(*job); });
}

bool writes_less(const History& history, const Run& related) {
  const auto writes = [](const Job& job) {
    return count_of(job.seen, MomentKind::committed) + count_of(job.seen, MomentKind::written) +
           count_of(job.seen, MomentKind::called);
  };
  return writes(*related_jobs(related).back()) < writes(history.fault_free().jobs.back());
}

std::uint32_t judged_times(const History& history, const Effect& effect, const Run& run, const Job& job) {
  if (job.account == 0) return times_of(effect, history.baseline, run, job);
  const Run& serial = has_serial_twin(history, run) ? history.runs[run.reference] : run;
  if (belongs_to_payment(history, effect, serial)) {
    // A payment's amount can be the account's balance after it.
    const bool has_amount = effect.kind == Effect::Kind::state && job.states.contains(effect.name) &&
                            is_amount(number_in(effect.value).value_or(0)) &&
                            number_in(job.states.at(effect.name)).value_or(0) != 0;
    return has_amount ? 1 : times_of(effect, history.baseline, run, job);
  }
  const std::optional<double> right = account_number(history, effect, serial);
  const double actual = account_number(history, effect, run).value_or(0);
  if (job.number > 1 || !right || is_about(actual, *right)) return 1;
  return effect.kind != Effect::Kind::state && std::abs(actual) > std::abs(*right) ? 2 : 0;
}

bool accepts_account(const History& history, const Run& related, bool changes_store) {
  const Job& first = related.jobs.front();
  const auto is_made = [&](const std::string& operation) { return first.charges.contains(operation); };
  const auto is_seen = [&](const Effect& effect) {
    return belongs_to_payment(history, effect, related) ||
           account_number(history, effect, related).value_or(0) != 0;
  };
  const Baseline& usual = history.baseline;
  return first.is_settled && std::ranges::all_of(usual.operations, is_made) &&
         (!usual.operations.empty() || changes_store || std::ranges::any_of(usual.effects, is_seen));
}

bool ignores_second_payment(const History& history, const Run& related) {
  return std::ranges::any_of(history.baseline.effects, [&](const Effect& effect) {
    const std::optional<double> both = account_number(history, effect, related);
    const std::optional<double> one =
        effect.kind == Effect::Kind::state ? number_in(effect.value) : effect.step;
    return both && one && is_about(*both, *one) && (is_amount(*one) || writes_less(history, related)) &&
           !belongs_to_payment(history, effect, related);
  });
}

}  // namespace ackboard::trial
