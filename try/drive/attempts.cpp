// Gives a trial its protection and its servers, and begins it again until it has learned nothing new.
#include <format>

#include "try/drive/given_texts.hpp"
#include "try/drive/occupied_stores.hpp"
#include "try/drive/runner.hpp"
#include "try/drive/share.hpp"
#include "try/kinds.hpp"
#include "try/live/skipper.hpp"
#include "try/process/clock/shared_clock.hpp"
#include "try/protection/trial_protection.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/sql/prepared_database.hpp"
#include "try/sources/message/sequence.hpp"

namespace ackboard::trial {
namespace {

TrialAnswer ended_answer(const TrialOptions& options, TrialEnd end, const std::string& error) {
  TrialAnswer answer;
  static_cast<Ending&>(answer) = {end, error, "", ""};
  answer.source = &source_of(options);
  return answer;
}

// The runs so far say nothing about the consumer, whose own writes may have failed.
TrialAnswer full_disk_answer(const TrialOptions& options) {
  return ended_answer(
      options, TrialEnd::harness_fault,
      std::format("the disk of the temporary folder {} is full, so the trial has no verdict. Make "
                  "room there, or set TMPDIR to a folder on another disk",
                  fs::temp_directory_path().string()));
}

// The connection is denied again. That run may also show the host's name.
std::string error_with_line(const Denial& first, const TrialOptions& options, const Foreknowledge& known) {
  const std::optional<CodeLine> line = line_of_connection(options, known, first.port);
  const Denial& again = options.protection->denial();
  std::string error = again.port == first.port ? again.error : first.error;
  if (line) error.insert(error.find(". "), ", at " + line->file + ":" + std::to_string(line->line));
  return without_secrets(options, error);
}

// Returns nothing if the trial must begin again, and then sets TrialOptions::why_real_time.
std::optional<TrialAnswer> run_with_servers(TrialOptions& options, TrialProtection& protection,
                                            History* record) {
  std::optional<SharedClock> clock;
  if (options.setting("real-time").empty() && options.why_real_time.empty()) {
    options.why_real_time = check_time_skipping(options).error_or("");
    options.means_to_skip = options.why_real_time.empty() && relies_on_clock(options);
    if (options.why_real_time.empty()) options.why_real_time = clock.emplace().error();
  }
  TrialOptions in_view = options;
  in_view.protection = &protection;
  in_view.interrupted = [&] { return options.interrupted() || protection.has_lacked_room(); };
  const Elapsed before_servers = time_sheet().mark();
  const PreparedDatabase database(std::move(in_view));
  time_sheet().book(TimeSink::command, before_servers);
  if (protection.has_lacked_room() || database.ending().output.contains("No space left on device"))
    return full_disk_answer(options);
  if (database.ending().end != TrialEnd::tried) return database.failed_answer();
  const auto start = std::chrono::steady_clock::now();
  for (Foreknowledge known;;) {
    TrialOptions next = with_time_left(database.options(), start);
    next.interrupted = [&] {
      return options.interrupted() || database.has_lost_server() || protection.has_lacked_room();
    };
    next.on_failure = [&](const std::string& failure) {
      if (!protection.has_lacked_room()) options.on_failure(failure);
    };
    next.separates_api_objects = known.separates_api_objects;
    next.has_timer_work = known.has_timer_work;
    if (known.rejects_usual_alone) make_first_message_usual(next);
    Attempt attempt = run_attempt(next, known, record);
    if (protection.has_lacked_room()) return full_disk_answer(options);
    if (database.has_lost_server()) return database.failed_answer();
    if (attempt.last_run) {
      if (const Denial denial = protection.denial();
          denial.port != 0 && !options.copy && !options.interrupted()) {
        protection.forget_denial();
        attempt.answer.trouble = error_with_line(denial, *attempt.last_run, known);
      }
      return std::move(attempt.answer);
    }
    if (!attempt.need_for_real_time.empty()) {
      options = with_time_left(options, start);
      options.why_real_time = attempt.need_for_real_time;
      return std::nullopt;
    }
    if (!attempt.has_learned) return std::move(attempt.answer);
    known = attempt.known;
  }
}

TrialAnswer run_attempts(TrialOptions options, History* record) {
  time_sheet() = {};
  std::optional<TrialAnswer> answer;
  while (!answer) {
    TrialProtection protection(options);
    if (!protection.error().empty()) return ended_answer(options, TrialEnd::bad_input, protection.error());
    try {
      answer = run_with_servers(options, protection, record);
    } catch (const std::exception&) {
      if (!protection.has_lacked_room()) throw;
      return full_disk_answer(options);
    }
    if (const std::string folder = protection.missing_folder();
        !folder.empty() && options.private_folders.insert(folder).second)
      answer.reset();
    if (!answer) continue;
    if (const auto checked = protection.check_sources(); !checked && !options.interrupted())
      return ended_answer(options, TrialEnd::bad_input, checked.error());
    if (const auto kept = protection.keep_files(); !kept)
      static_cast<Ending&>(*answer) = {TrialEnd::harness_fault, kept.error(), "", ""};
  }
  answer->time = time_sheet().spent();
  return std::move(*answer);
}

}  // namespace

TrialAnswer run_trial(const TrialOptions& given, History* record) {
  try {
    if (auto refusal = refusal_of_occupied_store(given)) return std::move(*refusal);
    allow_given_texts(given);
    return run_attempts(given, record);
  } catch (const std::exception& error) {
    if (is_lack_of_room(error)) return full_disk_answer(given);
    TrialAnswer answer;
    answer.end = TrialEnd::harness_fault;
    answer.trouble = std::string("internal error: ") + error.what();
    return answer;
  }
}

}  // namespace ackboard::trial
