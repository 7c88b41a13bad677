#include "try/live/queue_watch.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/elements.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/script_calls.hpp"
#include "try/live/time_zone.hpp"

namespace ackboard::trial {
namespace {

bool is_response(MomentKind kind) {
  return named_form_of(kind) == MomentKind::called || kind == MomentKind::committed ||
         kind == MomentKind::written;
}

// Marks the response that showed a move of the job, and the last request of each kind that led to it.
void mark_move(std::vector<Sight>& sights, std::size_t response) {
  std::set<MomentKind> marked;
  for (std::size_t index = response + 1; index-- > 0;) {
    Sight& sight = sights[index];
    if (!sight.queue.is_of_library) break;
    const MomentKind kind = sight.kind == MomentKind::unnamed_calling ? MomentKind::calling : sight.kind;
    if (index != response && is_response(kind) && !sight.queue.is_deferred) break;
    if (index == response || (!is_response(kind) && marked.insert(kind).second)) sight.queue.moves_job = true;
  }
}

// Only the stores show whether a library's script adds a job.
bool is_possible_addition(const Sight& step) { return step.queue.adds_job && is_script_call(step.operation); }

// The summary of a long value's rest depends on the row's owner, which only one of the two may have.
bool is_same_stored_row(const RowChange& one, const RowChange& other) {
  return one.place == other.place &&
         std::ranges::equal(one.after, other.after, [](const auto& left, const auto& right) {
           return left.first == right.first &&
                  (left.second == right.second || left.first.ends_with(kRestOfValue));
         });
}

}  // namespace

QueueWatch::QueueWatch(const TrialContext& context, StoreWatch& stores)
    : TrialContext(context), stores_(stores) {
  read_contract(options.setting("contract"), contract_);
}

void QueueWatch::recognize(const Snapshot& snapshot) {
  if (!exists_) return;
  std::vector<StorePlace> places;
  places.reserve(snapshot.tables.size());
  // A library's tables have a prefix or a schema. One that is called "queues" is the application's.
  for (const auto& [place, table] : snapshot.tables) {
    if (table->info.is_key_value || place.name.find_first_of("_.") != std::string::npos)
      places.push_back(place);
    if (table->info.is_key_value) continue;
    for (const std::string& column : table->info.unique)
      places.push_back({place.store, place.name + "(" + column + ")"});
  }
  recognize_queues(places, history.stores);
  recorder.row_numbers.set_argument_names(argument_names(history.stores));
}

void QueueWatch::use(Snapshot snapshot, Snapshot before) {
  before.unread.clear();
  last_ = std::move(snapshot);
  // A stream keeps its finished jobs, so only its backlog counts.
  for (Snapshot* const each : {&before, &last_}) {
    for (const auto& [place, backlog] : each->backlogs) each->tables[place] = backlog;
  }
  for (const auto& [place, table] : last_.tables) history.stores.places.try_emplace(place, table->info);
  rows_ = changes_between(before, last_, stores_.known_ids(), nullptr, IdSearch::also_encoded);
  state_.follow_links(rows_);
  for (const RowChange& row : rows_) {
    recognize_job_place(row, history.stores);
    const std::optional<LibraryPlace> place =
        history.runs.size() == 1 ? library_of(history.stores, row.place) : std::nullopt;
    if (place && place->has_jobs && row.before.empty() && place->library->is_job(row.after))
      library_jobs_.insert(cell_or_empty(row.after, "key") + " " + cell_or_empty(row.after, "member"));
  }
  recorder.row_numbers.follow(history, rows_);
}

Task<bool> QueueWatch::read() {
  Snapshot snapshot = co_await stores_.read_all();
  use(std::move(snapshot), stores_.at_start());
  co_return std::ranges::none_of(last_.unread, [this](const auto& each) {
    const StorePlace& place = each.first;
    return place.name.empty() ? std::ranges::count(history.stores.places, place.store,
                                                   [](const auto& known) { return known.first.store; }) > 0
                              : state_.is_served(place.name) || library_of(history.stores, place).has_value();
  });
}

RunClock QueueWatch::clock_during(const Run& run) const {
  const std::int64_t now = trial_unix_time();
  return {now - (loop.since(run.start) + run.skipped) / std::chrono::seconds(1), now,
          consumer_utc_offset(options)};
}

std::string QueueWatch::due_later(const Job& job) const {
  const RunClock clock = clock_during(history.runs.at(job.run));
  const std::optional<std::int64_t> due = state_.due_at(job.id, rows_, history, clock);
  return due ? "its queue will run it " + recovery_text(std::chrono::seconds(*due - clock.now_s)) +
                   " after that"
             : "";
}

QueueEntries QueueWatch::entries_of_nobody() const {
  RowChanges rows = changes_between({}, last_, stores_.known_ids(), nullptr, IdSearch::also_encoded);
  recorder.row_numbers.follow(history, rows);
  QueueEntries entries = state_.entries_of(0, rows);
  std::erase_if(entries, [](const QueueEntry& each) { return each.library == nullptr || !each.is_open(); });
  return entries;
}

std::string QueueWatch::database_of(const StorePlace& place) const {
  return last_.databases.contains(place) ? last_.databases.at(place) : "0";
}

void QueueWatch::count_enqueue(const Job& job) {
  ++enqueues_[job.id];
  recorder.follows_row_numbers = true;
  recorder.row_numbers.awaits_rows = recorder.row_numbers.is_needed(history);
}

Task<> QueueWatch::after_enqueue() {
  if (!recorder.row_numbers.awaits_rows) co_return;
  Snapshot snapshot = co_await stores_.read_all();
  recorder.row_numbers.awaits_rows = false;
  use(std::move(snapshot), stores_.at_start());
  loop.notify();
}

Task<> QueueWatch::before_first_enqueue() { before_enqueue_ = co_await stores_.read_all(); }

Task<> QueueWatch::after_first_enqueue(const Job& job) {
  Snapshot snapshot = co_await stores_.read_all();
  use(std::move(snapshot), std::exchange(before_enqueue_, {}));
  state_.learn_enqueued(job.id, rows_);
  state_.follow_links(rows_);
  summaries_[job.id] = summary_of(job);
}

std::multiset<std::string> QueueWatch::summary_of(const Job& job) const {
  std::multiset<std::string> summary;
  for (const QueueEntry& entry : entries_of(job))
    summary.insert(entry.queue + (!entry.is_open() ? " closed" : state_.is_taken(entry) ? " taken" : ""));
  return summary;
}

// Of a library's steps, only a response can follow a change. The others have the state of the step before.
Task<> QueueWatch::at_step(Job& job) {
  const std::size_t index = job.sights.size() - 1;
  const Sight sight = job.sights[index];
  const bool may_have_changed = is_response(sight.kind) && !sight.queue.is_deferred;
  if (index > 0) job.sights[index].queue.holds_job = job.sights[index - 1].queue.holds_job;
  if (is_possible_addition(sight) && !is_response(sight.kind)) {
    jobs_at_script_[sight.form] = library_jobs_.size();
    // Before the worker has the job, a new one comes from --enqueue.
    if (std::ranges::all_of(job.sights, is_unnamed_step, &Sight::kind))
      job.sights[index].queue.adds_job = false;
  }
  if (index > 0 && !may_have_changed && sight.queue.is_of_library) co_return;
  const Elapsed start = loop.now();
  bool is_read = false;
  if (spent_ < Timeouts::kProbes) is_read = co_await read();
  spent_ += loop.now() - start;
  // Without a reading, any step may have moved the job.
  bool has_moved = true;
  job.sights[index].queue.holds_job.reset();
  if (is_read) {
    state_.learn_step(job.id, rows_);
    state_.learn_times(job.id, rows_, clock_during(history.runs.at(job.run)));
    job.sights[index].queue.holds_job = std::ranges::any_of(
        entries_of(job), [this](const QueueEntry& each) { return each.is_open() && !is_unlisted(each); });
    has_moved = std::exchange(summaries_[job.id], summary_of(job)) != summary_of(job);
  }
  if (is_possible_addition(sight) && is_response(sight.kind)) check_addition(job, index, is_read);
  if (may_have_changed && (has_moved || index == 0)) mark_move(job.sights, index);
}

// The new job need not name the payment. Without a reading, the earlier calls of the script decide.
void QueueWatch::check_addition(Job& job, std::size_t response, bool is_read) {
  const std::uint32_t form = job.sights[response].form;
  job.sights[response].queue.adds_job = false;
  for (std::size_t index = response; index-- > 0;) {
    Sight& request = job.sights[index];
    if (request.form != form) continue;
    if (is_response(request.kind) || !is_possible_addition(request)) return;
    if (is_read) {
      request.queue.adds_job = library_jobs_.size() > jobs_at_script_[form];
      adding_scripts_[form] = adding_scripts_[form] || request.queue.adds_job;
    } else if (adding_scripts_.contains(form)) {
      request.queue.adds_job = adding_scripts_.at(form);
    }
    return;
  }
}

bool QueueWatch::is_named_by_user(const StorePlace& place) const {
  const auto names_place = [&](const std::string& name) {
    return boost::iequals(name, place.name) || boost::istarts_with(name, place.name + ".");
  };
  return rule_.says(place.name).value_or(false) ||
         std::ranges::any_of(
             rule_.entries(),
             [&](const auto& each) { return each.is_compared && names_place(each.pattern); }) ||
         std::ranges::any_of(contract_.effects,
                             [&](const ContractEffect& each) { return names_place(each.place.name); });
}

// A library such as RQ keeps each job under a key of its own, and only the job's ID in a list.
bool QueueWatch::is_unlisted(const QueueEntry& entry) const {
  const RowValues& job = entry.row.after;
  if (entry.library == nullptr || !entry.is_open() || state_.is_taken(entry) || !job.contains("key") ||
      !entry.row.place.name.ends_with(":*") || !uses_destructive_pop(history))
    return false;
  const std::string id = job.at("key").substr(job.at("key").rfind(':') + 1);
  return std::ranges::none_of(rows_, [&](const RowChange& row) {
    const char* const column = row.after.contains("member") ? "member" : "value";
    return row.after.contains(column) && row.after.at(column) == id;
  });
}

void QueueWatch::remove_enqueued(Run& run) {
  const RowChanges all = run.stores.rows;
  state_.remove_enqueued(run.stores.rows, enqueues_,
                         [this](const StorePlace& place) { return is_named_by_user(place); });
  for (Job& job : run.jobs) {
    for (const QueueEntry& entry : entries_of(job)) {
      const auto is_beside = [&](const RowChange& row) {
        return row.owner == job.id && row.place == entry.row.place;
      };
      const auto rows = std::ranges::count_if(all, is_beside);
      if (entry.library == nullptr && rows > 1 && std::ranges::count_if(run.stores.rows, is_beside) < rows)
        job.enqueued_in = entry.row.place.name;
    }
  }
}

void QueueWatch::record_fate(Job& job) {
  job.in_queue = {};
  bool is_own_row = false;
  for (const QueueEntry& entry : entries_of(job)) {
    if (entry.library != nullptr) history.stores.queue_library = entry.library->name;
    const bool is_left = entry.library == nullptr && entry.is_open() && job.is_settled &&
                         recorder.run_of(job).outage.errors > 0;
    const QueueFate fate = entry.status == QueueEntry::Status::given_up || is_left ? QueueFate::given_up
                           : entry.is_open() && state_.is_taken(entry)             ? QueueFate::taken
                           : entry.is_open()                                       ? QueueFate::waiting
                                                                                   : QueueFate::none;
    // Of equal entries, the library's job says more than the application's row for it.
    if (fate < job.in_queue.fate || (fate == job.in_queue.fate && !is_own_row)) continue;
    job.in_queue = {fate, entry.row.place.name, is_unlisted(entry)};
    is_own_row = entry.library == nullptr;
  }
  Run& run = recorder.run_of(job);
  if (run.end != RunEnd::horizon) return;
  if (job.in_queue.is_unlisted) run.trouble = "the job of " + job.name() + " is in no list of its queue";
  if (!is_own_row || job.in_queue.fate != QueueFate::waiting || history.stores.queue_libraries.empty())
    return;
  // A task that names no payment may still be the one that the row waits for.
  if (const QueueEntries tasks = entries_of_nobody(); !tasks.empty()) {
    job.in_queue.place = tasks.front().row.place.name;
  } else {
    run.trouble = "the row of " + job.name() + " in " + job.in_queue.place + " still waits";
  }
}

void QueueWatch::separate(Run& run, const Snapshot& snapshot) {
  if (run.is_baseline()) schemas_.learn(run.stores.rows, history.stores);
  if (!exists_) return remove_queue_state(run.stores.rows);
  if (!rule_.ignores_everything()) use(snapshot, stores_.at_start());
  // The end of the first run is the best evidence, because a slow job can look finished earlier.
  if (run.is_baseline() && run.end == RunEnd::finished) state_.forget_finished();
  for (Job& job : run.jobs) {
    if (run.is_baseline()) state_.learn_step(job.id, rows_);
    if (run.is_baseline() && run.end == RunEnd::finished) learn_finished(job);
    if (!run.is_baseline()) state_.learn_after_fault(job.id, rows_);
    record_fate(job);
  }
  const auto places_of = [](const RowChanges& rows) {
    std::set<StorePlace> places;
    for (const RowChange& row : rows) places.insert(row.place);
    return places;
  };
  const std::set<StorePlace> changed = places_of(run.stores.rows);
  remove_enqueued(run);
  remove_queue_state(run.stores.rows);
  if (!rule_.ignores_everything()) compare_follow_ups(run);
  const std::set<StorePlace> left = places_of(run.stores.rows);
  for (const StorePlace& place : changed) {
    if (left.contains(place) || run.end == RunEnd::undecided) continue;
    const std::optional<LibraryPlace> known = library_of(history.stores, place);
    history.stores.queue_places.insert(known ? known->library->name + " in " + place.store : place.name);
  }
}

// The comparison finds no payment in an encoded payload, so such rows get their owners here. The jobs that
// the consumer adds are then compared as they would be in plain text.
void QueueWatch::compare_follow_ups(Run& run) {
  for (const Job& job : run.jobs) {
    const std::size_t times = enqueues_.contains(job.id) ? enqueues_.at(job.id) : 0;
    for (const auto& [place, found] : state_.encoded_rows_of(job.id, rows_, times)) {
      if (!rule_.says(place.name).value_or(true)) continue;
      for (const RowChanges* const kind : {&found.jobs, &found.follow_ups}) {
        for (const RowChange& row : *kind)
          std::erase_if(run.stores.rows,
                        [&](const RowChange& each) { return is_same_stored_row(each, row); });
      }
      // A later run may finish and delete a follow-up job, as a relay does with the rows of an outbox.
      for (const RowChange& row : rows_) {
        if (row.place == place && row.owner != 0 && row.after.empty())
          history.stores.places[place].is_drained = true;
      }
      const bool is_named = is_named_by_user(place);
      // One row stands for all that --enqueue added. The consumer has added any further one.
      for (std::size_t index = 0; is_named && index < found.jobs.size(); ++index) {
        if (index == 0 || index >= times) run.stores.rows.push_back(found.jobs[index]);
      }
      run.stores.rows.insert(run.stores.rows.end(), found.follow_ups.begin(), found.follow_ups.end());
    }
  }
}

// A contract allows only the guesses that it confirms.
void QueueWatch::remove_queue_state(RowChanges& rows) {
  const auto may_guess = [this](const StorePlace& place) {
    const auto confirms = [&](const Acceptance& each) {
      return each.kinds.contains(Allowance::assumed) && each.place.text() == "queue:" + place.name;
    };
    return (!history.has_contract || std::ranges::any_of(contract_.accepted, confirms)) &&
           !rule_.says(place.name) && !is_named_by_user(place);
  };
  std::erase_if(rows, [&](const RowChange& row) {
    if (!exists_ || is_named_by_user(row.place)) return false;
    if (const KnownQueue* const library = library_of_row(history.stores, row)) {
      if (history.stores.queue_library.empty()) history.stores.queue_library = library->name;
      return true;
    }
    if (!may_guess(row.place) || !state_.is_side_row(row, recorder.popped_ids)) return false;
    state_guess(row.place.name);
    return true;
  });
  const auto is_reduced = [&](const RowChange& row) {
    return schemas_.has(row.place) && may_guess(row.place);
  };
  for (RowChange& row : rows) {
    if (!is_reduced(row)) continue;
    schemas_.reduce(row);
    state_guess(row.place.name);
  }
  std::erase_if(rows, [&](const RowChange& row) { return is_reduced(row) && row.before == row.after; });
}

void QueueWatch::state_guess(const std::string& place) {
  traits.assumptions["queue:" + place] = {place + " is the state of your queue",
                                          "If it holds an effect, add --compare \"" + place + "\"."};
}

}  // namespace ackboard::trial
