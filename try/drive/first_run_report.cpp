#include "try/drive/first_run_report.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>

#include "try/core/judge/checker.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/drive/transcript_view.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/sql/script_variables.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {

std::string FirstRunReport::response_sentence(const Run& run) const {
  constexpr std::size_t kMostBytes = 300;
  std::string response = without_secrets(options, run.response);
  // Of a framework's error page, only the title says what went wrong.
  const std::string_view opening = "<title>";
  const std::size_t title = response.find(opening), end = response.find("</title>", title);
  if (end != std::string::npos) response = response.substr(0, end).substr(title + opening.size());
  std::ranges::replace_if(
      response, [](char each) { return each == '\n' || each == '\r'; }, ' ');
  if (response.empty()) return "";
  return " Its response was: " + response.substr(0, kMostBytes) +
         (response.size() > kMostBytes ? "..." : ".");
}

std::string FirstRunReport::hints_for(const Run& run, bool is_start_overdue) {
  std::string hints = source_.hint();
  for (const auto& service : services_) hints += service->hint();
  if (!hints.empty() && !hints.starts_with(' ')) hints.insert(0, " ");
  const bool has_job = run.jobs.front().seen.contains(MomentKind::delivered);
  if (!has_job && supervisor.has_exited_cleanly)
    return " It ended with status 0 before any payment, so the command starts no server or worker. For a "
           "Lambda handler, use --lambda, and for a scheduled job, --cron.";
  if (run.end == RunEnd::start_deadline) {
    if (is_start_overdue) last_advice_ = std::string(" ") + kMoreStartTime;
    if (!has_job && options.setting("ready").empty())
      last_advice_ += " If it reads its port or an address from another variable, set that with --env.";
    return response_sentence(run);
  }
  if (has_job && options.setting("provider").empty() &&
      boost::icontains(run.response + supervisor.last_output(), "stripe"))
    last_advice_ =
        " Its error mentions Stripe. To send the requests of Stripe's SDK to the mock, add --provider "
        "stripe.";
  if (source_has(options, SourceProperty::responds_to_sender) && run.jobs.front().first_rejected_at &&
      recorder.mentions() == 0 && options.setting("ready").empty())
    last_advice_ += " If your consumer responds like this while it starts, add --ready.";
  return (run.exits > 0 && run.jobs.front().is_settled ? "" : response_sentence(run)) + hints;
}

// Whether the consumer accepted the first payment without an effect. Its response often says why.
bool FirstRunReport::has_ignored_payment() const {
  if (history.runs.empty() || !history.fault_free().trouble.empty()) return false;
  const Job& first = history.fault_free().jobs.front();
  return first.is_settled && first.charges.empty() && first.messages.empty() && first.mails == 0 &&
         !history.baseline.counts_rows && supervisor.commands().empty();
}

// What the services saw comes before the general advice.
void FirstRunReport::add_obstacles(std::string& error) const {
  std::string obstacles = has_ignored_payment() ? response_sentence(history.fault_free()) : "";
  for (const auto& service : services_) obstacles += service->obstacles();
  if (const Service* const own = source_.service()) obstacles += own->obstacles();
  obstacles += test_key_advice(options, error + loop.ending().output);
  obstacles += replaced_variables_advice(options);
  if (!traits.lost_clock.empty() && !history.runs.empty() && error.starts_with(nothing_to_compare(history)))
    obstacles += " " + real_time_note(traits.lost_clock) + " For a slow relay, raise --watch.";
  if (!obstacles.empty() && !error.ends_with('.')) error += '.';
  error += obstacles + (options.setting("exercise").empty() ? last_advice_ : "");
}

// The rest of the error stays, because its advice may name a test key.
void FirstRunReport::hide_tokens_of_response(std::string& error) const {
  if (error.empty() || history.runs.empty()) return;
  const std::string sentence =
      Secrets(options).mask(response_sentence(history.fault_free()), Secrets::Text::quoted);
  boost::replace_all(error, sentence, without_own_tokens(sentence));
}

// A probe of a consumer that never got its message ends with the usual error.
void FirstRunReport::add_transcript(TrialAnswer& answer) const {
  const bool has_failed =
      answer.end == TrialEnd::guest_failed && history.runs.size() <= history.fault_free_runs;
  if (history.runs.empty() || !(has_failed || (options.probes && answer.end == TrialEnd::tried))) return;
  std::vector<TranscriptLine> lines;
  lines.reserve(recorder.transcript.size());
  for (const auto& line : recorder.transcript) lines.push_back(*line);
  const Run& run = history.fault_free();
  if (options.probes && (!has_failed || std::ranges::count(lines, 1U, &TranscriptLine::payment) > 0)) {
    answer.transcript = whole_view(lines);
    conclude_probe(answer);
  } else if (history.runs.size() == 1 || !history.runs.back().is_stuck) {
    const Job* const failed = run.unsettled();
    answer.transcript = decisive_view(lines, failed == nullptr || failed->seen.empty() ? 1 : failed->number);
  }
  make_readable(answer.transcript, options, run);
}

}  // namespace ackboard::trial
