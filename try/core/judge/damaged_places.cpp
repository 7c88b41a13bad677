#include "try/core/judge/damaged_places.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/compare/fact.hpp"
#include "try/core/compare/mails.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/kind.hpp"

namespace ackboard::trial {
namespace {

std::string kind_of_harm(Harm harm) {
  switch (harm) {
    case Harm::duplicate_charge:
    case Harm::duplicate_effect:
    case Harm::duplicate_mail:
      return "duplicate";
    case Harm::missing_charge:
    case Harm::missing_effect:
    case Harm::missing_message:
    case Harm::missing_mail:
      return "missing";
    case Harm::reversed_charge:
      return "reversed";
    case Harm::never_accepted:
      return "never accepted";
    case Harm::no_recovery:
      return "no recovery";
    case Harm::unpaid_effect:
      return "unpaid";
    case Harm::wrong_state:
    case Harm::wrong_charge:
      break;
  }
  return "wrong";
}

Stake stake_of_damage(Harm harm, const std::string& place) {
  if (harm == Harm::unpaid_effect || harm == Harm::reversed_charge) return Stake::money;
  const bool overcharges = harm == Harm::duplicate_charge || harm == Harm::wrong_charge;
  if ((overcharges || harm == Harm::missing_charge) && is_payment_operation(place))
    return overcharges ? Stake::overcharge : Stake::money;
  return place == "mail" ? Stake::mail : Stake::effect;
}

// The name of a month or a weekday, with which a subject changes although the code does not.
bool is_calendar_word(const std::string& word) {
  constexpr std::array<std::string_view, 19> kNames{
      "January",   "February",  "March",   "April",    "May",      "June",   "July",
      "August",    "September", "October", "November", "December", "Monday", "Tuesday",
      "Wednesday", "Thursday",  "Friday",  "Saturday", "Sunday"};
  const std::string name = boost::trim_copy_if(word, boost::is_punct());
  return std::ranges::any_of(
      kNames, [&](std::string_view each) { return name == each || name == each.substr(0, 3); });
}

std::string lasting_subject(const AcceptedMail& mail) {
  std::vector<std::string> words;
  if (mail.fields.contains("subject")) boost::split(words, mail.fields.at("subject"), boost::is_space());
  for (std::string& word : words) {
    if (std::ranges::any_of(word, boost::is_digit()) || is_calendar_word(word)) word = "*";
  }
  return boost::join(words, " ");
}

// A subject that differs between the payments of the first run would differ in the next trial too.
std::multiset<std::string> mail_places(const History& history, const Job& job) {
  std::multiset<std::string> places;
  for (const AcceptedMail& mail : job.accepted_mails) {
    const std::string subject = lasting_subject(mail);
    const auto has_it = [&](const Job& usual) {
      return std::ranges::count(usual.accepted_mails, subject, lasting_subject) > 0;
    };
    const bool is_lasting = !subject.empty() && std::ranges::all_of(history.fault_free().jobs, has_it);
    places.insert(is_lasting ? "mail[subject=" + subject + "]" : "mail");
  }
  return places;
}

// Of several usual mails with one subject, the second has the place "mail[subject=Receipt] #2".
void add_mail_places(const History& history, const Job& job, Harm harm, std::set<DamagedPlace>& places) {
  const std::vector<Job>& usual_jobs = history.runs[history.runs[job.run].reference].jobs;
  const std::multiset<std::string> usual = mail_places(
                                       history,
                                       usual_jobs.at(std::min<std::size_t>(job.number, usual_jobs.size()) -
                                                     1)),
                                   sent = mail_places(history, job);
  const auto add = [&](Harm each, bool takes_all) {
    bool has_added = false;
    for (const std::string& place : std::set(usual.begin(), usual.end())) {
      const std::size_t right = usual.count(place), actual = sent.count(place);
      const std::size_t excess = actual - std::min(actual, right), lack = right - std::min(actual, right);
      const std::size_t count = takes_all                    ? right
                                : each == Harm::missing_mail ? lack
                                                             : std::min(excess, right);
      for (std::size_t number = 1; number <= count; ++number)
        places.insert(
            {Stake::mail, number == 1 ? place : place + " #" + std::to_string(number), kind_of_harm(each)});
      has_added = has_added || count > 0;
    }
    return has_added;
  };
  // A missing mail may have come after the wait for it had ended.
  if (!add(harm, false) && !add(harm, true)) places.insert({Stake::mail, "mail", kind_of_harm(harm)});
}

std::size_t effects_sent_to(const History& history, const Job& job, const std::string& place) {
  std::size_t count =
      count_of(job.charges, place) + count_of(job.counts, place) + mail_places(history, job).count(place);
  if (place.starts_with(kMessagePrefix)) count += count_of(job.messages, place.substr(kMessagePrefix.size()));
  return count;
}

// Counts the rows that a payment has added. Each of many rows can have a difference, so one pass over the
// rows serves all selectors of a column.
class AddedRows {
 public:
  explicit AddedRows(const Run& run) : run_(run) {}

  std::size_t count(const Job& job, const Difference& difference) {
    const std::size_t equals = difference.selector.find('=');
    const bool selects = equals != std::string::npos;
    const std::string column = selects ? difference.selector.substr(0, equals) : "";
    const auto [counts, is_new] = counts_.try_emplace({difference.place, column});
    if (is_new) {
      for (const RowChange& row : run_.stores.rows) {
        if (row.place == difference.place && row.before.empty() && (!selects || row.after.contains(column)))
          ++counts->second[{row.owner, selects ? row.after.at(column) : ""}];
      }
    }
    return counts->second[{job.id, selects ? difference.selector.substr(equals + 1) : ""}];
  }

 private:
  using ByOwnerAndValue = std::map<std::pair<JobId, std::string>, std::size_t>;

  const Run& run_;
  std::map<std::pair<StorePlace, std::string>, ByOwnerAndValue> counts_;  // by table and column
};

// A relay may repeat a message even without faults, so the payment with the fewest effects counts.
std::uint32_t usual_effects(const History& history, const std::function<std::size_t(const Job&)>& count) {
  std::set<std::size_t> counts;
  for (const Job& job : history.fault_free().jobs) counts.insert(count(job));
  return counts.empty() ? 1 : std::max(1U, static_cast<std::uint32_t>(*counts.begin()));
}

}  // namespace

std::string kind_of_doubt(Doubt doubt) {
  constexpr std::array kKinds{"not injected",     "put off",    "still waiting", "ignored",
                              "may have expired", "slow start", "drift"};
  return kKinds.at(static_cast<std::size_t>(doubt));
}

std::set<DamagedPlace> damaged_places(const History& history, const Run& run, const Damages& damages,
                                      const Differences& differences) {
  std::set<DamagedPlace> places;
  for (const Damage& each : damages) {
    if (each.harm == Harm::missing_mail || each.harm == Harm::duplicate_mail) {
      for (const std::uint32_t job : each.jobs)
        add_mail_places(history, run.jobs.at(job - 1), each.harm, places);
    } else if (!each.is_in_store) {
      const std::string place = each.place.empty() ? each.verb : each.place;
      places.insert({stake_of_damage(each.harm, place), place + (each.field.empty() ? "" : "." + each.field),
                     kind_of_harm(each.harm)});
    }
  }
  for (const Difference& each : differences) {
    const Harm harm = harm_of(each, run);
    const Stake stake = each.is_money && harm == Harm::duplicate_effect ? Stake::overcharge
                        : each.is_money || harm == Harm::unpaid_effect  ? Stake::money
                                                                        : Stake::effect;
    places.insert(
        {stake, each.name() + (each.selector.empty() ? "" : "[" + each.selector + "]"), kind_of_harm(harm)});
  }
  return places;
}

std::map<DamagedPlace, Extent> extents_of(const History& history, const Run& run, const Damages& damages,
                                          const Differences& differences) {
  std::map<DamagedPlace, Extent> extents;
  std::map<DamagedPlace, std::set<JobId>> payments;
  const auto add = [&](const DamagedPlace& place, std::uint32_t effects, std::uint32_t times) {
    Extent& extent = extents[place];
    extent.effects = effects;
    extent.has_several_payments = payments[place].size() > 1;
    extent.has_several_repeats = extent.has_several_repeats || times > 2;
  };
  for (const Damage& each : damages) {
    for (const DamagedPlace& place : damaged_places(history, run, {each}, {})) {
      for (const std::uint32_t job : each.jobs) payments[place].insert(job);
      const auto count = [&](const Job& job) {
        return effects_sent_to(history, job, each.field.empty() ? place.place : each.place);
      };
      add(place, usual_effects(history, count), each.count);
    }
  }
  AddedRows usual_rows(history.fault_free());
  for (const Difference& each : differences) {
    for (const DamagedPlace& place : damaged_places(history, run, {}, {each})) {
      for (const Job& job : run.jobs) {
        if (each.owners == Owners{job.id}) payments[place].insert(job.number);
      }
      const auto count = [&](const Job& job) { return usual_rows.count(job, each); };
      add(place, usual_effects(history, count), each.times);
    }
  }
  return extents;
}

void leave_out_damage(const History& history, const Run& run, const std::set<DamagedPlace>& places,
                      Damages& damages, Differences& differences) {
  const auto is_left_out = [&](const std::set<DamagedPlace>& its_places) {
    return !its_places.empty() && std::ranges::includes(places, its_places);
  };
  std::erase_if(differences, [&](const Difference& each) {
    return is_left_out(damaged_places(history, run, {}, {each}));
  });
  // The summary names only a few tables, and may have passed over those that are left.
  std::erase_if(damages, [&](const Damage& each) {
    return each.is_in_store || is_left_out(damaged_places(history, run, {each}, {}));
  });
  add_store_damage(damages, differences, run);
}

void complete_damage(const Run& run, const SourceKind& source, TrialRow& row) {
  if (row.outcome == Outcome::holds) return row.damage.clear();
  for (const Harm harm : {Harm::never_accepted, Harm::no_recovery}) {
    if (row.harms.contains(harm)) row.damage.insert({Stake::effect, "delivery", kind_of_harm(harm)});
  }
  if (!is_break(row.outcome)) {
    const bool has_missed_point = row.doubt == Doubt::not_hit && row.miss != Miss::not_testable &&
                                  run.is_serial() && !run.faults.empty() &&
                                  !is_extra(run.faults.front().action);
    const std::string place =
        has_missed_point ? "fault " + std::string(point_of(run.faults.front().moment.kind, source).name)
                         : "result";
    row.open_places.insert({Stake::effect, place, kind_of_doubt(row.doubt)});
  }
  if (is_break(row.outcome) && row.damage.empty()) row.damage.insert({Stake::effect, "result", "wrong"});
}

}  // namespace ackboard::trial
