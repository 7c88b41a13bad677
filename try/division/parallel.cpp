#include "try/division/parallel.hpp"

#include <expected>
#include <thread>

#include "try/core/judge/checker.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/division/copies.hpp"
#include "try/division/merge.hpp"
#include "try/division/store_copies.hpp"
#include "try/drive/given_texts.hpp"
#include "try/drive/occupied_stores.hpp"
#include "try/protection/trial_protection.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/sql/prepared_database.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

// Runs the schedules that it is given, whatever the planner would ask for.
class Rerun : public Shard {
 public:
  explicit Rerun(const MergedTrial& merged) : merged_(merged) {}

  void add(const StagedSchedule& wanted) {
    if (!keys_.insert(key_of(wanted.schedule)).second) return;
    for (const Run& run : finished_runs(merged_.history)) {
      if (run.is_reference() && family_of(run) == family_of(wanted.schedule)) add(run);
    }
    plans_[wanted.stage].schedules.push_back(wanted.schedule);
  }
  void add(const Run& run) { add({merged_.stage_of_run.at(run.index), run}); }
  [[nodiscard]] bool is_empty() const { return keys_.empty(); }

  void begin(const TrialOptions& options, History& history) override {
    Shard::begin(options, history);
    teach(history.traits, lessons_of(merged_.history.traits));
  }
  Plan plan(Stage stage, const TrialOptions& options, const History& history) override {
    Shard::plan(stage, options, history);
    return plans_[stage];
  }

 private:
  bool owns(const Family& /*family*/, bool /*is_common*/) override { return true; }

  const MergedTrial& merged_;
  std::set<ScheduleKey> keys_;
  std::map<Stage, Plan> plans_;
};

TrialAnswer run_serially(const TrialOptions& options, const std::string& obstacle) {
  options.say("note: the trial runs serially, because " + without_secrets(options, obstacle) +
              (obstacle.ends_with('.') ? "" : "."));
  return run_trial(options);
}

std::vector<SourceFile> current_sources(const TrialOptions& options) {
  if (!options.setting("unprotected").empty()) return {};  // the consumer itself may change them
  const Project project(options);
  return source_files_of(project, ignored_by_git(project.root, ProcessGuard()), options.command);
}

class ParallelTrial {
 public:
  explicit ParallelTrial(TrialOptions options) : options_(std::move(options)) {}

  TrialAnswer run() {
    const std::vector<SourceFile> sources = current_sources(options_);
    CopyResults copies = run_copies(options_);
    std::expected<void, std::string> completed = std::unexpected(copies.obstacle);
    if (copies.obstacle.empty()) {
      shards_ = std::move(copies.shards);
      completed = complete();
    }
    const Ending end = options_.interrupted() ? Ending{TrialEnd::interrupted, "", "", ""} : ending();
    if (!completed && !options_.interrupted()) {
      TrialAnswer answer = run_serially(with_time_left(options_, start_), completed.error());
      if (first_failure(answer) == nullptr) answer.doubts.merge(doubts_);
      return answer;
    }
    // Each rerun has a new view.
    for (const SourceFile& each : sources) {
      if (shards_.size() > options_.copies && each.differs_from(each.path))
        return answer_of(options_, {}, {TrialEnd::bad_input, error_for_edit(each), "", ""});
    }
    set_aside_unconfirmed(end);
    TrialAnswer answer = answer_of(options_, merged_, end);
    answer.time.emplace();
    for (const ShardResult& shard : shards_) answer.time->add(shard.time);
    return answer;
  }

 private:
  using Runs = std::vector<const Run*>;

  // Runs alone what is missing or needs confirmation. Fails if the copies cannot be trusted.
  std::expected<void, std::string> complete() {
    constexpr int kMostReruns = 4;
    merged_ = merge_shards(options_, shards_, options_.copies);
    for (int reruns = 0; ending().end == TrialEnd::tried && !options_.interrupted(); ++reruns) {
      const bool has_failed = has_counted_failure(options_, merged_.history);
      const bool stops = options_.fails_fast && has_failed;
      const std::vector<Runs> failures = unconfirmed_failures();
      if (stops && failures.size() < failures_by_cause().size()) break;
      Rerun rerun(merged_);
      for (const Runs& runs : failures) {
        if (!stops || rerun.is_empty()) rerun.add(*runs.front());
      }
      if (!(has_failed && options_.stops_early())) add_open_runs(rerun);
      if (rerun.is_empty()) return check_doubts_of_copies();
      if (reruns == kMostReruns) return std::unexpected("your consumer behaves differently in each copy");
      shards_.push_back(rerun.run(with_time_left(options_, start_)));
      const std::string refuted = refuted_failure(shards_.back());
      merged_ = merge_shards(options_, shards_, options_.copies);
      if (!refuted.empty())
        return std::unexpected('"' + refuted + "\" failed beside other copies, but not alone");
    }
    return {};
  }

  // A busy machine can make a fault miss, or stop a run. Of the other doubts, one run each is enough.
  void add_open_runs(Rerun& rerun) const {
    for (const MissingRun& each : merged_.missing) rerun.add(each.planned);
    std::set<Doubt> doubts;
    for (const Run& run : finished_runs(merged_.history)) {
      const std::optional<TrialRow> row = row_of(options_, merged_.history, run);
      if (!row && run.is_stuck && !ran_alone(run)) rerun.add(run);
      if (!row || !is_new_doubt(*row)) continue;
      if ((doubts.insert(row->doubt).second || row->doubt == Doubt::not_hit) && !ran_alone(run))
        rerun.add(run);
    }
  }

  [[nodiscard]] bool ran_alone(const Run& run) const {
    return merged_.shard_of_run.at(run.index) >= options_.copies;
  }

  // The run that the report explains comes first in its list.
  [[nodiscard]] std::map<std::string, Runs> failures_by_cause() const {
    const TrialAnswer answer = check_history(options_, merged_.history);
    std::set<std::string> explained;
    for (const Cause& cause : causes_of(answer)) explained.insert(cause.runs.front()->name);
    std::map<std::string, Runs> failures;
    for (const Run& run : finished_runs(merged_.history)) {
      const std::optional<TrialRow> row = row_of(options_, merged_.history, run);
      if (!row || !is_new_failure(*row)) continue;
      Runs& runs = failures[cause_of_failure(answer, *row).text];
      runs.insert(explained.contains(row->name) ? runs.begin() : runs.end(), &run);
    }
    return failures;
  }

  [[nodiscard]] std::vector<Runs> unconfirmed_failures() const {
    std::vector<Runs> open;
    for (const auto& [cause, runs] : failures_by_cause()) {
      if (std::ranges::none_of(runs, [this](const Run* run) { return ran_alone(*run); }))
        open.push_back(runs);
    }
    return open;
  }

  // Returns its name. A busy machine does not excuse a duplicate charge, so that leaves a doubt.
  std::string refuted_failure(const ShardResult& alone) {
    if (alone.ending.end != TrialEnd::tried) return "";
    std::set<ScheduleKey> passed;
    for (std::size_t position = 0; const Run& run : finished_runs(alone.history)) {
      if (!is_break(alone.outcomes.at(position++).value_or(Outcome::holds)) ||
          row_of(options_, alone.history, run).value_or(TrialRow()).is_known)
        passed.insert(key_of(run));
    }
    std::string name;
    for (const Runs& runs : unconfirmed_failures()) {
      const Run& run = *runs.front();
      if (!passed.contains(key_of(run))) continue;
      const TrialRow row = row_of(options_, merged_.history, run).value();
      name = run.is_serial() ? row.name : kCrowdName;
      if (row.harms.contains(Harm::duplicate_charge))
        doubts_['"' + name + "\" failed in a copy (" + without_secrets(options_, row.found) +
                ") and passed alone"] = "Look for a race, or for a timeout that expires on a busy machine.";
    }
    return name;
  }

  // Fails on a doubt that arose only beside other copies. It belongs to no run, so no rerun can confirm it.
  [[nodiscard]] std::expected<void, std::string> check_doubts_of_copies() const {
    const Traits& traits = merged_.history.traits;
    if (has_counted_failure(options_, merged_.history)) return {};
    if (traits.replica_fails)
      return std::unexpected("a second process of your consumer did not start beside the other copies");
    for (const auto& [doubt, advice] : traits.doubts) {
      if (!shards_.front().traits_before.at(0).doubts.contains(doubt))
        return std::unexpected("beside other copies, " + doubt);
    }
    return {};
  }

  void set_aside_unconfirmed(const Ending& end) {
    for (const Runs& runs : unconfirmed_failures()) {
      if (end.end != TrialEnd::tried)
        options_.say("note: a copy failed, but the trial ended before that was confirmed: " +
                     row_of(options_, merged_.history, *runs.front())->name + ".");
      for (const Run* const run : runs) {
        merged_.missing.push_back({{merged_.stage_of_run.at(run->index), *run},
                                   "failed in a copy, and was not confirmed",
                                   "Remove --parallel."});
        std::erase(merged_.history.finished, run->index);
      }
    }
  }

  [[nodiscard]] Ending ending() const {
    for (const ShardResult& shard : shards_) {
      if (shard.ending.end != TrialEnd::tried) return shard.ending;
    }
    return {};
  }

  TrialOptions options_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::vector<ShardResult> shards_;  // the copies, then the reruns
  MergedTrial merged_;
  std::map<std::string, std::string> doubts_;  // for the serial trial
};

}  // namespace

// A failure is confirmed alone, so a failing trial would gain little.
std::string parallel_suggestion(const TrialOptions& options, const TrialAnswer& answer,
                                std::chrono::nanoseconds time, unsigned cores) {
  constexpr unsigned kMostSuggested = 4;
  if (time < std::chrono::minutes(1) || cores < 2 || answer.end != TrialEnd::tried || !answer.has_runs() ||
      first_failure(answer) != nullptr || !answer.other_servers.empty() || !copies_start_servers(options) ||
      !check_options_for_copies(options))
    return "";
  return "note: this trial took " + recovery_text(std::chrono::floor<Millis>(time)) + ". --parallel " +
         std::to_string(std::min(cores, kMostSuggested)) +
         " divides it between copies of your consumer, each with its own servers and clock.";
}

TrialAnswer run_parallel_trial(const TrialOptions& options) {
  if (!options.fault.empty() || !check_no_live_key(options)) return run_trial(options);
  if (options.copies == 1) {
    const auto start = std::chrono::steady_clock::now();
    TrialAnswer answer = run_trial(options);
    const std::string note = parallel_suggestion(options, answer, std::chrono::steady_clock::now() - start,
                                                 std::thread::hardware_concurrency());
    if (!note.empty()) options.say(note);
    return answer;
  }
  if (const auto checked = check_options_for_copies(options); !checked)
    return run_serially(options, checked.error());
  try {
    if (auto refusal = refusal_of_occupied_store(options)) return std::move(*refusal);
    allow_given_texts(options);
    if (copies_start_servers(options)) {
      const TemporaryFolderChoice outside{Project(options)};
      return ParallelTrial(options).run();
    }
    // Each copy's view starts from this one, which has what --migrate wrote.
    TrialProtection protection(options);
    if (!protection.error().empty()) return run_trial(options);
    TrialOptions given = options;
    given.protection = &protection;
    const PreparedDatabase database(given);
    if (const std::string folder = protection.missing_folder(); !folder.empty())
      return run_serially(options, "the --migrate command writes to " + folder);
    if (database.ending().end != TrialEnd::tried) return database.failed_answer();
    TrialOptions prepared = database.options();
    prepared.settings["migrate"].clear();
    const TrialAnswer answer = ParallelTrial(std::move(prepared)).run();
    return database.has_lost_server() ? database.failed_answer() : answer;
  } catch (const std::exception& error) {
    if (is_lack_of_room(error)) return run_serially(options, "the disk has no room for its copies");
    return answer_of(options, {},
                     {TrialEnd::harness_fault, std::string("internal error: ") + error.what(), "", ""});
  }
}

}  // namespace ackboard::trial
