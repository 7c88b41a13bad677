#include "try/core/compare/damage.hpp"

#include <algorithm>

namespace ackboard::trial {
namespace {

// After an older event, a value that looks unchanged may have been written and then set back.
bool may_be_set_back(const Difference& difference, const Run& run) {
  return run.reference != 0 && !run.account && !run.is_reference() && !difference.column.empty();
}

Damage damage_of(const Difference& difference, const Run& run, bool is_of_payment) {
  using Kind = Difference::Kind;
  const bool is_more =
      difference.kind == Kind::repeated || (difference.kind == Kind::extra && difference.column.empty());
  const bool is_lost =
      difference.kind == Kind::missing && !(is_of_payment && may_be_set_back(difference, run));
  const Harm harm = is_more ? Harm::duplicate_effect : is_lost ? Harm::missing_effect : Harm::wrong_state;
  const std::string name = difference.name(),
                    values = difference.values.size() > 120 ? "see the rows" : difference.values;
  if (difference.kind == Kind::unpaid)
    return {Harm::unpaid_effect,
            "declined, but written to " + name + (values.empty() ? " as if it were paid" : ""), 1};
  if (is_of_payment && difference.column.empty() && difference.times != 1)
    return {harm, "written to " + name, difference.times};
  if (is_of_payment) return {harm, "left with the wrong " + name, is_more ? 2U : 0U, {}, values};
  return {harm,
          name + (harm == Harm::wrong_state ? " is wrong"
                  : is_more                 ? " changed too much"
                                            : " changed too little"),
          is_more ? 2U : 0U,
          {},
          values};
}

const Job* job_with(const Difference& difference, const Run& run) {
  const auto job = std::ranges::find_if(run.jobs, [&](const Job& each) {
    return difference.kind == Difference::Kind::unpaid ? each.role == JobRole::declined
                                                       : difference.owners == Owners{each.id};
  });
  return job == run.jobs.end() ? nullptr : &*job;
}

}  // namespace

Harm harm_of(const Difference& difference, const Run& run) {
  return damage_of(difference, run, job_with(difference, run) != nullptr).harm;
}

void add_damage(Damages& all, const Damage& damage, const Job* job) {
  auto same = std::ranges::find_if(all, [&](const Damage& each) {
    return each.verb == damage.verb && each.count == damage.count && each.values == damage.values;
  });
  if (same == all.end()) same = all.insert(same, damage);
  if (job != nullptr && std::ranges::count(same->jobs, job->number) == 0) same->jobs.push_back(job->number);
}

// What a payment without a charge lacks is no news.
void add_store_damage(Damages& all, const Differences& differences, const Run& run) {
  constexpr std::size_t kMostPlaces = 2;
  const bool lacks_charge = std::ranges::count(all, Harm::missing_charge, &Damage::harm) > 0;
  std::map<const Job*, std::set<StorePlace>> named;
  for (const Difference& each : differences) {
    const Job* const job = job_with(each, run);
    if (lacks_charge && each.kind != Difference::Kind::repeated) continue;
    if (!named[job].insert(each.place).second) continue;
    if (named[job].size() <= kMostPlaces) {
      Damage damage = damage_of(each, run, job != nullptr);
      damage.is_in_store = true;
      add_damage(all, damage, job);
    } else {
      all.back().further_places.insert(each.place.name);
    }
  }
}

}  // namespace ackboard::trial
