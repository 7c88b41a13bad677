#include "try/core/judge/sequence_state.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/sequence.hpp"

namespace ackboard::trial {
namespace {

std::string printed_for(const Effect& effect, const Run& run) {
  const Job& job = run.jobs.front();
  if (effect.kind == Effect::Kind::total)
    return number_text(run.totals.contains(effect.name) ? run.totals.at(effect.name) : 0);
  if (effect.kind == Effect::Kind::state)
    return job.states.contains(effect.name) ? job.states.at(effect.name) : "nothing";
  if (effect.kind == Effect::Kind::line) return std::to_string(count_of(job.lines, effect.name));
  return std::to_string(times_of(effect, {}, run, job));
}

// The numbers of the messages that caused no step in any order. A retry hides whose step it is.
std::string idle_messages(const History& history, std::string numbers) {
  std::erase(numbers, '-');
  for (const Run& run : finished_runs(history)) {
    if (!run.has_sequence() || !is_extra(run.faults.front().action)) continue;
    if (count_of(run.jobs.front().seen, MomentKind::delivered) != run.waves.size()) return "";
    std::size_t sent = 0;
    for (const Moment& each : run.moments) {
      if (each.kind == MomentKind::delivered) ++sent;
      if (sent > 0 && party_at(each.kind) != Party::source)
        std::erase(numbers, run.faults.front().order.at(2 * (sent - 1)));
    }
  }
  return numbers;
}

}  // namespace

bool judge_commands_in_sequence(const History& history, const Run& run, Damages& damages) {
  const Run* const model = model_of_sequence(history, run);
  const std::size_t known = damages.size();
  for (const Effect& effect : history.baseline.effects) {
    if (model == nullptr || effect.kind == Effect::Kind::mail) continue;
    const std::string right = printed_for(effect, *model);
    std::string actual = printed_for(effect, run);
    const bool is_total =
        effect.kind == Effect::Kind::total || (effect.kind == Effect::Kind::state && number_in(right));
    if (actual == right || (history.traits.further.sums_sequence && !is_total)) continue;
    add_damage(damages,
               Damage{Harm::wrong_state,
                      "left with the wrong " + (effect.name.empty() ? "count" : effect.name),
                      0,
                      {},
                      actual.append(" instead of ").append(right)}
                   .at(effect.title()),
               &run.jobs.front());
  }
  return damages.size() > known;
}

void add_sequence_notes(const TrialOptions& options, const History& history, TrialAnswer& answer) {
  if (history.traits.rejects_usual_alone) {
    answer.notes.emplace_back(
        "Your consumer rejected the usual message when it came alone, so the first message of the sequence "
        "took its place.");
    answer.not_tested.emplace_back(
        "second events and races between payments for the rejected message (give it a trial of its own, with "
        "--setup)");
  }
  for (const Run& run : finished_runs(history)) {
    if (!run.starts_with(FaultAction::sequence)) continue;
    if (const std::string first = options_for(options, Form::listed_1).setting("shopify");
        first != options.setting("shopify"))
      answer.notes.push_back("In the sequence, message 1 is " + first + ", and message 2 is " +
                             options.setting("shopify") + ".");
    if (history.traits.further.sums_sequence)
      answer.notes.emplace_back(
          "In the sequence, message 1 refunds 30% of the charge, and message 2 another 40%.");
    if (!answer.is_one_fault)
      answer.add_standing_limit(
          "within the sequence: faults other than a kill, a reset or an error, those in another order, and "
          "those in a long loop or a queue library's own requests");
    for (const char number : answer.is_one_fault ? "" : idle_messages(history, run.faults.front().order))
      answer.not_tested.push_back(std::string("the work of message ") + number +
                                  " of the sequence (it caused no request or write in any order)");
    if (answer.counts_rows || has_sequence_effect(history, run)) continue;
    if (history.traits.further.sums_sequence) {
      answer.doubts["no total depends on the amount of a partial refund"] =
          "If your consumer rightly ignores that amount, remove --sequence.";
    } else {
      answer.doubts["the sequence changed nothing in its listed order"] =
          "Check the body, headers and path of each message in --sequence.";
    }
  }
}

}  // namespace ackboard::trial
