#include "try/verdict.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/told_moment.hpp"
#include "try/core/judge/recovery.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kNoRestart = "your consumer does not start again after it was killed";

bool is_crowd_run(const TrialAnswer& answer, const TrialRow& row) {
  return answer.crowd && &row == &*answer.crowd;
}

// Whether the consumer's requests to the provider need not all be charges.
bool has_other_operations(const TrialAnswer& answer) {
  std::set<std::string> operations;
  for (const Sight& sight : answer.sights) {
    if (sight.kind == MomentKind::requested) operations.insert(sight.operation);
  }
  return operations.size() > 1 || std::ranges::any_of(operations, is_account_operation) ||
         !std::ranges::all_of(operations, is_payment_operation);
}

std::string operation_noun(const TrialAnswer& answer) {
  if (answer.source->calls_api) return "API call";
  return has_other_operations(answer) ? "operation at the provider" : "charge";
}

// A job that its queue still holds has not had its final state yet.
std::set<Harm> harms_to_tell(const TrialAnswer& answer, const TrialRow& row) {
  std::set<Harm> harms = row.harms;
  if (source_has(*answer.source, SourceProperty::hides_deliveries) && !row.was_redelivered &&
      harms.contains(Harm::no_recovery) && harms.erase(Harm::wrong_state) > 0)
    harms.insert(Harm::never_accepted);
  return harms;
}

// "a duplicate charge or a lost message", for all failed runs in `rows`.
std::string harm_text(const TrialAnswer& answer, const std::vector<TrialRow>& rows) {
  const std::string noun = operation_noun(answer);
  const auto comes_again = [&](const TrialRow& row) {
    return row.harms.contains(Harm::never_accepted) &&
           (row.was_redelivered || !source_has(*answer.source, SourceProperty::hides_deliveries));
  };
  const std::array<std::pair<Harm, std::string>, 12> phrases{{
      {Harm::duplicate_charge, "a duplicate " + noun},
      {Harm::duplicate_effect, "a duplicate effect"},
      {Harm::missing_charge, "a missing " + noun},
      {Harm::missing_effect, "a missing effect"},
      {Harm::missing_message, "a lost message"},
      {Harm::reversed_charge, answer.source->calls_api ? "a reversed API call" : "a reversed charge"},
      {Harm::never_accepted, std::ranges::any_of(rows, comes_again) ? "endless redelivery" : "a stuck job"},
      {Harm::wrong_state, "a wrong final state"},
      {Harm::duplicate_mail, "a duplicate mail"},
      {Harm::missing_mail, "a lost mail"},
      {Harm::wrong_charge, "a wrong " + noun},
      {Harm::unpaid_effect, "an effect of a declined payment"},
  }};
  std::vector<std::string> words;
  for (const auto& entry : phrases) {
    const auto has_it = [&](const TrialRow& row) {
      return is_new_failure(row) && harms_to_tell(answer, row).contains(entry.first);
    };
    if (std::any_of(rows.begin(), rows.end(), has_it)) words.emplace_back(entry.second);
  }
  return alternatives(words);
}

// "6 of 12 single faults cause a duplicate charge".
std::string failure_count(const TrialAnswer& answer, const std::vector<TrialRow>& rows,
                          std::string_view noun) {
  const auto failed = std::count_if(rows.begin(), rows.end(), is_new_failure);
  return std::to_string(failed) + " of " + counted(rows.size(), noun) +
         (failed == 1 ? " causes " : " cause ") + harm_text(answer, rows);
}

std::string failure_summary(const TrialAnswer& answer, const TrialRow& first) {
  if (first.never_started) return kNoRestart;
  const char* const alone =
      std::ranges::any_of(answer.rows, is_new_failure) || answer.is_one_fault || answer.comparison
          ? ""
          : ", although no single fault did";
  if (is_crowd_run(answer, first)) return "many payments at once cause " + harm_text(answer, {first}) + alone;
  const bool is_pair = first.faults.size() > 1;
  if (answer.is_one_fault)
    return (is_pair ? "this pair of faults causes " : "this fault causes ") + harm_text(answer, {first});
  if (is_pair) return failure_count(answer, answer.pairs, "fault pair") + alone;
  return failure_count(answer, answer.rows, "single fault");
}

std::string horizon_sentence(const TrialRow& row) {
  if (row.horizon == Millis(0)) return "";
  return " The work had not recovered after " + recovery_text(row.horizon) + " (--horizon).";
}

// "7 of 23 single faults and 4 of 6 pairs".
std::string share_with(const TrialAnswer& answer, Doubt doubt) {
  const auto has_it = [&](const TrialRow& row) { return is_new_doubt(row) && row.doubt == doubt; };
  std::vector<std::string> shares;
  const auto add = [&](const std::vector<TrialRow>& rows, std::string_view noun) {
    if (const auto count = std::ranges::count_if(rows, has_it); count > 0)
      shares.push_back(std::to_string(count) + " of " + counted(rows.size(), noun));
  };
  add(answer.rows, answer.pairs.empty() ? "fault" : "single fault");
  add(answer.pairs, "pair");
  if (answer.crowd && has_it(*answer.crowd)) shares.emplace_back("a burst of payments");
  return listed(shares);
}

bool is_asked(const TrialAnswer& answer, const std::string& doubt) {
  return std::ranges::any_of(answer.questions,
                             [&](const Question& each) { return each.doubts.contains(doubt); });
}

// Why a trial without a failure is not a pass, apart from its questions.
std::string doubt_summary(const TrialAnswer& answer) {
  if (const TrialRow* const row = decisive_run(answer)) {
    if (row->never_started) return kNoRestart;
    const std::string share = share_with(answer, row->doubt);
    switch (row->doubt) {
      case Doubt::put_off:
        if (row->harms.contains(Harm::never_accepted))
          return "after " + share + ", the payment is done once, but your consumer never accepts the retry";
        if (row->harms.contains(Harm::no_recovery) && row->horizon.count() == 0 &&
            !source_has(*answer.source, SourceProperty::exits_after_work))
          return "after " + share + ", your consumer still rejects a payment";
        return "after " + share + ", a payment may still be waiting for a lease or a retry";
      case Doubt::still_waits:
        return "after " + share + ", a payment is still waiting for its retry";
      case Doubt::ignored:
        return "your consumer ignored the second payment of a customer";
      case Doubt::may_have_expired:
        return "on the next day, a payment lacks a change that may have expired";
      case Doubt::drift:
        return "your consumer's result depends on earlier payments or on the time";
      case Doubt::slow_start:
        return "a new process of your consumer was not ready in time";
      case Doubt::not_hit:
        return share + " could not be injected";
    }
  }
  for (const auto& doubt : answer.doubts) {
    if (!is_asked(answer, doubt.first)) return doubt.first;
  }
  if (answer.shares_transactions) return "no fault caused a failure, but two handlers shared one transaction";
  if (!answer.unseen_effects.empty() && why_incomplete(answer).empty())
    return "no fault caused a failure, but " + why_unseen(answer);
  return why_incomplete(answer);
}

bool is_weakened(const TrialAnswer& answer) {
  return answer.comparison && answer.comparison->accepts_known && !answer.comparison->weakenings.empty();
}

// "3 known failures and 1 known inconclusive result". Empty if no baseline has excused any.
std::string known_count(const TrialAnswer& answer) {
  if (!answer.comparison || !answer.comparison->accepts_known) return "";
  const std::set<KnownFailure>& known = answer.comparison->known;
  const auto open = static_cast<std::size_t>(std::ranges::count_if(known, &KnownFailure::is_inconclusive));
  std::vector<std::string> counts;
  if (known.size() > open) counts.push_back(counted(known.size() - open, "known failure"));
  if (open > 0) counts.push_back(counted(open, "known inconclusive result"));
  return listed(counts);
}

std::string known_sentence(const TrialAnswer& answer) {
  const std::string count = known_count(answer);
  return count.empty() ? "" : " The baseline accepts " + count + ".";
}

std::string gone_sentence(const TrialAnswer& answer) {
  if (!answer.comparison || !answer.comparison->accepts_known || answer.comparison->gone.empty()) return "";
  return " Gone since the baseline: " + known_failures_text(answer.comparison->gone) + ".";
}

// Adds the proxied request that the last fault hit, or what its SQLite commit changed.
std::string with_request(std::string sentence, const TrialRow& row) {
  std::string request = row.request;
  for (const StoryLine& line : row.story) {
    if (!row.faults.empty() && line.moment == row.faults.back().moment &&
        row.faults.back().moment.kind == MomentKind::written && request.empty())
      request = line.request;
  }
  if (request.empty()) return sentence;
  if (!sentence.ends_with(')')) return sentence + " (" + request + ")";
  return sentence.insert(sentence.size() - 1, ": " + request);
}

}  // namespace

Gravity gravity_of(const TrialAnswer& answer, const TrialRow& row) {
  // A row of money, such as an invoice, can be corrected. A charge has left the system.
  const bool overcharges_card =
      stake_of(row) == Stake::overcharge &&
      (row.harms.contains(Harm::duplicate_charge) || row.harms.contains(Harm::wrong_charge));
  return {is_senders_duplicate(row), row.looks_harmless,        stake_of(row),
          !overcharges_card,         is_crowd_run(answer, row), row.faults.size() != 1};
}

std::vector<const TrialRow*> failures_of(const TrialAnswer& answer) {
  std::vector<const TrialRow*> failures = runs_of(answer);
  std::erase_if(failures, [](const TrialRow* row) { return !is_new_failure(*row); });
  std::ranges::stable_sort(failures, {}, [&](const TrialRow* row) {
    const bool is_single = row->faults.size() == 1 && !is_crowd_run(answer, *row);
    return std::pair(gravity_of(answer, *row), !is_single || makes_copy(row->faults.front().action));
  });
  return failures;
}

const TrialRow* decisive_run(const TrialAnswer& answer) {
  if (const TrialRow* const row = first_failure(answer)) return row;
  for (const Doubt doubt : {Doubt::slow_start, Doubt::put_off, Doubt::still_waits, Doubt::drift,
                            Doubt::ignored, Doubt::may_have_expired, Doubt::not_hit}) {
    for (const TrialRow* const row : runs_of(answer)) {
      if (is_new_doubt(*row) && row->doubt == doubt) return row;
    }
  }
  return nullptr;
}

bool is_failure(const TrialAnswer& answer) {
  return !answer.wrong_effects.empty() || is_weakened(answer) ||
         std::ranges::any_of(runs_of(answer), [](const TrialRow* row) { return is_new_failure(*row); });
}

bool has_only_questions(const TrialAnswer& answer) {
  return !answer.doubts.empty() && answer.end == TrialEnd::tried && !is_failure(answer) &&
         doubt_summary(answer).empty();
}

std::string verdict_line(const TrialAnswer& answer) {
  std::vector<std::string> wrong;
  wrong.reserve(answer.wrong_effects.size());
  for (const auto& each : answer.wrong_effects) {
    // A wrong number of rows explains the sums of their columns.
    const auto is_its_table = [&](const auto& other) { return each.first.starts_with(other.first + "."); };
    if (std::ranges::none_of(answer.wrong_effects, is_its_table)) wrong.push_back(each.second);
  }
  if (!wrong.empty()) return "FAIL: even without a fault, " + listed(wrong) + ".";
  if (const TrialRow* const row = first_failure(answer))
    return "FAIL: " + failure_summary(answer, *row) + "." + horizon_sentence(*row) + known_sentence(answer);
  if (is_weakened(answer))
    return "FAIL: the trial demands less than its baseline: " + listed(answer.comparison->weakenings) + ".";
  if (const std::string doubt = doubt_summary(answer); !doubt.empty())
    return "INCONCLUSIVE: " + doubt + "." + known_sentence(answer) + gone_sentence(answer);
  std::string tried = counted(answer.rows.size(), "single fault") +
                      (answer.pairs.empty() ? "" : " and " + counted(answer.pairs.size(), "pair"));
  if (answer.is_one_fault) tried = answer.pairs.empty() ? "this fault" : "this pair of faults";
  if (answer.is_quick) tried.insert(0, "in a quick trial, ");
  if (!answer.doubts.empty())
    return "INCONCLUSIVE: " + tried + " left " + counted(answer.questions.size(), "question") +
           " that only you can answer. Nothing else went wrong." + known_sentence(answer) +
           gone_sentence(answer);
  std::vector<std::string> counted_effects;
  const bool may_all_repeat =
      !answer.repeatable_operations.empty() && std::ranges::all_of(answer.sights, [&](const Sight& each) {
        return each.kind != MomentKind::requested || answer.repeatable_operations.contains(each.operation);
      });
  if (answer.counts_charges && !may_all_repeat) counted_effects.push_back(operation_noun(answer));
  if (answer.counts_rows) counted_effects.emplace_back("counted effect");
  if (answer.compares_stores && !answer.counts_rows) counted_effects.emplace_back("change in a store");
  std::string harms =
      counted_effects.empty() ? "" : "no duplicate or missing " + alternatives(counted_effects);
  const bool mails =
      std::ranges::count(answer.sights, MomentKind::mailed, &Sight::kind) > 0 || answer.repeats_mails;
  if (mails && !answer.accepted_losses.contains("mail"))
    harms += harms.empty() ? "no lost mail" : ", and no lost mail";
  if (may_all_repeat) harms += (harms.empty() ? "no lost " : ", and no lost ") + operation_noun(answer);
  if (!may_all_repeat && !answer.repeatable_operations.empty())
    harms += ", apart from the repeats that you allow";
  if (harms.empty()) harms = "no duplicate or loss";
  if (const std::string known = known_count(answer); !known.empty()) harms = "no new failure, but " + known;
  if (const std::set<std::string>& lost = answer.accepted_losses; !lost.empty())
    harms += ", apart from the losses that the contract accepts (" + listed({lost.begin(), lost.end()}) + ")";
  return "PASS: " + tried + " caused " + harms +
         (answer.reruns_at_once ? ", if a failed run is repeated at once" : "") + "." +
         gone_sentence(answer) + (answer.recovery.empty() ? "" : " " + answer.recovery);
}

std::vector<std::string> known_failure_phrases(const std::set<KnownFailure>& failures) {
  std::multimap<std::pair<bool, Stake>, std::string> phrases;
  for (auto first = failures.begin(), next = first; first != failures.end(); first = next) {
    std::string families;
    for (; next != failures.end() && std::tie(next->is_inconclusive, next->place, next->kind) ==
                                         std::tie(first->is_inconclusive, first->place, first->kind);
         ++next)
      families.append(families.empty() ? "" : "; ").append(next->family);
    std::string text = (first->is_inconclusive ? "inconclusive: " : "") + first->place;
    if (!families.empty()) text.append(" ").append(first->kind).append(" (").append(families).append(")");
    phrases.emplace(std::pair(first->is_inconclusive, first->stake), std::move(text));
  }
  std::vector<std::string> texts;
  for (auto& each : phrases) texts.push_back(std::move(each.second));
  return texts;
}

std::string known_failures_text(const std::set<KnownFailure>& failures, std::size_t most) {
  std::vector<std::string> phrases = known_failure_phrases(failures);
  const std::size_t further = phrases.size() - std::min(most, phrases.size());
  phrases.resize(phrases.size() - further);
  return boost::join(phrases, ", ") + (further > 0 ? ", and " + std::to_string(further) + " more" : "");
}

std::string run_name(const TrialAnswer& answer, const TrialRow& row) {
  return is_crowd_run(answer, row) && !row.exhausts_pool ? kCrowdName : row.name;
}

std::string cause_of(const TrialAnswer& answer, const TrialRow& row) {
  if (row.never_started)
    return "Your consumer never met this fault. Ackboard killed it after an earlier run, and it did not "
           "start again.";
  if (row.outcome == Outcome::inconclusive &&
      ((row.doubt == Doubt::not_hit && (row.harms.empty() || row.miss != Miss::not_testable)) ||
       row.miss == Miss::point_not_reached))
    return "Ackboard could not inject this fault.";
  if (row.exhausts_pool)
    return "Your consumer was killed while a slow database kept many payments waiting for a connection.";
  if (!is_crowd_run(answer, row))
    return with_request(fault_sentence(row.faults, *answer.source, told_moments(row)), row) + ".";
  if (row.was_overtaken) return "Your consumer was killed while one payment was slow and others overtook it.";
  if (source_has(*answer.source, SourceProperty::responds_to_sender))
    return "Your consumer received several events at once, some of them more than once.";
  if (row.faults.empty()) return "Your consumer received many payments at once.";
  const bool is_kill = row.faults.front().action == FaultAction::kill;
  return std::string(is_kill ? "Your consumer was killed" : "Your consumer lost a connection") +
         " while it processed many payments at once.";
}

std::string why_unseen(const TrialAnswer& answer) {
  if (answer.unseen_effects.empty()) return "";
  if (!answer.unchanged_states.empty())
    return "your consumer did not change the output of " + listed(answer.unchanged_states) +
           " in the run without faults";
  return "the output of " + listed(answer.unseen_effects) +
         " changed without a write that Ackboard could observe";
}

std::string why_incomplete(const TrialAnswer& answer) {
  const std::size_t tried = answer.rows.size() + answer.pairs.size();
  if (answer.end == TrialEnd::tried && tried >= answer.faults) return "";
  const std::string why = answer.end == TrialEnd::budget_ended  ? "the time budget ran out"
                          : answer.end == TrialEnd::interrupted ? "the trial was interrupted"
                                                                : "the trial stopped";
  if (tried == 0) return why + " before the first fault was tested";
  if (tried >= answer.faults) return why + " before the last run finished";
  return why + " after " + std::to_string(tried) + " of " + counted(answer.faults, "fault");
}

}  // namespace ackboard::trial
