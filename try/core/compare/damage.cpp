#include "try/core/compare/damage.hpp"

#include <algorithm>

#include "io/text/decimal_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/values.hpp"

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
  const bool has_kind = difference.kind != Kind::extra && difference.selector.find('=') != std::string::npos;
  if (difference.kind == Kind::unpaid)
    return {Harm::unpaid_effect,
            "declined, but written to " + name + (values.empty() ? " as if it were paid" : ""), 1};
  if (is_of_payment && difference.column.empty() && difference.times != 1)
    return {harm, "written to " + name + (has_kind ? "[" + difference.selector + "]" : ""), difference.times};
  if (is_of_payment) return {harm, "left with the wrong " + name, is_more ? 2U : 0U, {}, values};
  return {harm,
          name + (harm == Harm::wrong_state ? " is wrong"
                  : is_more                 ? " changed too much"
                                            : " changed too little"),
          is_more ? 2U : 0U,
          {},
          values};
}

std::string amount_text(double amount) {
  const std::string text = number_text(std::abs(amount));
  return text.find('e') == text.npos ? grouped(text) : text;
}

// "credited twice: 1,000 instead of 500 in users.quota". It is empty unless the change is a whole multiple of
// the usual one.
std::string sentence_of_amount(const Difference& difference, const Run& run, bool is_of_payment) {
  const double payments = is_of_payment ? 1 : payments_of(run).least;
  if (difference.usual == 0 || payments == 0 || run.reference != 0 || run.account ||
      difference.kind == Difference::Kind::unpaid || (!is_of_payment && payments_of(run).most != payments))
    return "";
  const double times = difference.actual / difference.usual * payments;
  if (times < 0 || times > 1'000 || !is_same_number(times, std::round(times)) ||
      is_same_number(times, payments))
    return "";
  const auto count = static_cast<std::uint32_t>(std::lround(times));
  const std::string verb = difference.usual > 0 ? "credited" : "deducted",
                    numbers = ": " + amount_text(difference.actual) + " instead of " +
                              amount_text(difference.usual),
                    deed = count == 0 ? "never " + verb : verb + " " + times_text(count);
  return is_of_payment ? deed + numbers + " in " + difference.name()
                       : difference.name() + " " + deed + " for " +
                             counted(static_cast<std::uint64_t>(payments), "payment") + numbers;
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
      damage.sentence = sentence_of_amount(each, run, job != nullptr);
      add_damage(all, damage, job);
    } else {
      all.back().further_places.insert(each.place.name);
    }
  }
}

}  // namespace ackboard::trial
