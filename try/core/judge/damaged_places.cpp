#include "try/core/judge/damaged_places.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/compare/mails.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/operations.hpp"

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
  // Without a contract, only the number of mails is judged, so one harm can hide the other.
  if (history.has_contract) return;
  if (harm == Harm::duplicate_mail && history.runs[job.run].owes(job)) add(Harm::missing_mail, false);
  if (harm == Harm::missing_mail && repeats_mail_avoidably(history, job)) add(Harm::duplicate_mail, false);
}

}  // namespace

std::string kind_of_doubt(Doubt doubt) {
  constexpr std::array kKinds{"not injected",       "put off",    "still waiting",
                              "unexpected request", "ignored",    "unclear",
                              "may have expired",   "slow start", "drift"};
  return kKinds.at(static_cast<std::size_t>(doubt));
}

std::set<DamagedPlace> damaged_places(const History& history, const Run& run, const Damages& damages,
                                      const Differences& differences) {
  std::set<DamagedPlace> places;
  for (const Damage& each : damages) {
    for (const std::string& place : each.late_places)
      places.insert({Stake::effect, place, kind_of_harm(Harm::missing_effect)});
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
    if (!each.is_clear) continue;
    const Harm harm = harm_of(each, run);
    places.insert({harm == Harm::unpaid_effect ? Stake::money : Stake::effect,
                   each.name() + (each.selector.empty() ? "" : "[" + each.selector + "]"),
                   kind_of_harm(harm)});
  }
  return places;
}

void complete_damage(TrialRow& row) {
  if (row.outcome == Outcome::holds) return row.damage.clear();
  for (const Harm harm : {Harm::never_accepted, Harm::no_recovery}) {
    if (row.harms.contains(harm)) row.damage.insert({Stake::effect, "delivery", kind_of_harm(harm)});
  }
  if (!is_break(row.outcome)) row.open_places.insert({Stake::effect, "result", kind_of_doubt(row.doubt)});
  if (is_break(row.outcome) && row.damage.empty()) row.damage.insert({Stake::effect, "result", "wrong"});
}

}  // namespace ackboard::trial
