// Sources: "File Locking And Concurrency In SQLite Version 3" and "WAL-mode File Format" at sqlite.org.
#include "try/services/sqlite/sqlite.hpp"

#include <boost/algorithm/string/join.hpp>
#include <filesystem>
#include <fstream>

#include "try/core/judge/scheduled_work.hpp"
#include "try/live/service.hpp"
#include "try/live/transcript.hpp"
#include "try/process/system_calls.hpp"
#include "try/process/view/view.hpp"
#include "try/services/access_watch.hpp"
#include "try/services/request_log.hpp"
#include "try/services/sqlite/busy_lock.hpp"
#include "try/services/sqlite/sqlite_snapshot.hpp"
#include "try/services/sqlite/statement_log.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kSqliteErrors{
    ServiceError{"The database stays locked until the busy timeout of your consumer ends (SQLITE_BUSY)."}};

constexpr InjectionPoint kWritingPoint{MomentKind::writing,
                                       PointFaults::kill_child,
                                       "before the SQLite write",
                                       "before it wrote to SQLite for {}",
                                       "Your consumer starts to write to SQLite for {}",
                                       "write {}",
                                       false,
                                       kSqliteErrors,
                                       "when it began to write to SQLite for {}",
                                       false};
constexpr std::array kSqlitePoints{
    kWritingPoint,
    InjectionPoint{MomentKind::written, PointFaults::kill, "after the SQLite commit",
                   "right after SQLite committed {}", "SQLite commits {}", "committed {}", true},
    kWritingPoint.unnamed(MomentKind::unnamed_writing)};

// With a rollback journal, a writer locks the reserved byte first, and the shared bytes to commit. With a
// write-ahead log, it locks one byte of the log's index.
constexpr std::int64_t kReservedByte = 0x40000001, kSharedBytes = 0x40000002, kLogWriterByte = 120,
                       kLastLogReaderByte = 127;

// Only --unprotected lets a trial come here.
void go_without_watch(const ServiceContext& context) {
  if (context.options.copy)
    context.loop.refuse("Ackboard cannot watch which files and servers your consumer uses");
  context.traits.is_watch_refused = context.traits.is_watch_refused || !check_call_watch();
}

// The header of a database, or of its log's index, counts the commits that changed something. The result is
// empty if the header cannot be read.
std::string commit_counter(const SystemCall& call, bool is_log) {
  constexpr std::streamoff kLogCounterOffset = 8, kFileCounterOffset = 24;
  std::string counter(4, '\0');
  std::ifstream file(call.handle(), std::ios::binary);
  file.seekg(is_log ? kLogCounterOffset : kFileCounterOffset).read(counter.data(), std::ssize(counter));
  return file ? counter : "";
}

// SQLite also takes the writer's lock to rebuild an empty index when it opens the database.
bool has_log_index(const SystemCall& call) {
  return std::ifstream(call.handle(), std::ios::binary).get() > 0;
}

constexpr const char* kNoChange = "no change";

// Whether the row names a payment, and none that is due in the present run of a scheduled job.
bool is_of_earlier_payment(const RowChange& row, Recorder& recorder) {
  bool names_one = false;
  for (const auto& cell : row.after.empty() ? row.before : row.after) {
    const Job* const job = recorder.job_or_account_in(cell.second);
    if (job != nullptr && job->is_out && !recorder.is_closed(job->id)) return false;
    names_one = names_one || job != nullptr;
  }
  return names_one;
}

// "insert into ledger, update orders". The text is empty if the file could not be read.
std::string commit_text(const Snapshot& before, const Snapshot& after, const TrialContext& context) {
  std::set<StorePlace> skipped;
  std::set<std::string> writes;
  const std::vector<RowChange> rows = changes_between(before, after, {}, &skipped);
  for (const RowChange& row : rows)
    writes.insert((row.before.empty()  ? "insert into "
                   : row.after.empty() ? "delete from "
                                       : "update ") +
                  row.place.name);
  if (!before.unread.empty() || !after.unread.empty() || !skipped.empty()) return "";
  if (rows.empty()) return kNoChange;
  const auto is_earlier = [&](const RowChange& row) { return is_of_earlier_payment(row, context.recorder); };
  const bool is_other_work =
      source_has(context.options, SourceProperty::finds_due_work) && std::ranges::all_of(rows, is_earlier);
  return boost::join(writes, ", ") + (is_other_work ? kOfEarlierPayment : "");
}

struct SqliteWrite {
  std::string counter;  // before the write
  bool is_committing = false;
};

class SqliteWatcher : public Service, private ServiceContext {
 public:
  explicit SqliteWatcher(const ServiceContext& context) : ServiceContext(context) {}

  void attach(const ConsumerPointer& consumer) override {
    const auto watch = std::make_shared<SystemCallWatch>(loop.io());
    WatchedCalls calls = access_.calls_to_watch(*consumer);
    calls.locks = true;
    calls.sleeps = consumer->can_be_locked_out = consumer->run->locks_sqlite();
    consumer->before_exec = watch->prepare(calls);
    if (!consumer->before_exec) return go_without_watch(*this);
    statements_.attach(*consumer);
    loop.spawn(serve(watch, consumer));
  }

  void inspect(const Consumer& consumer) override {
    traits.watches_files = has_watched_ && !consumer.is_external();
    access_.note_open_files(consumer);
  }

  Task<> read_store(Snapshot& snapshot) override {
    statements_.read();
    reader_.read(snapshot);
    access_.read_files(snapshot);
    co_return;
  }

 private:
  using WatchPointer = std::shared_ptr<SystemCallWatch>;
  using Writes = std::map<std::pair<pid_t, std::string>, SqliteWrite>;  // by process and file

  Task<> serve(WatchPointer watch, ConsumerPointer consumer) {
    co_await loop.sleep(Millis(0));  // the process starts after attach()
    if (!watch->start()) co_return;  // the process did not start
    has_watched_ = true;
    const auto writes = std::make_shared<Writes>();
    for (;;) {
      const std::optional<SystemCall> call = co_await watch->next();
      statements_.read();
      if (!call) co_return;
      traits.watches_sqlite = true;
      if (!access_.permits(*watch, *call, *consumer)) continue;
      if (call->kind == SystemCall::Kind::exec && gains_privileges(call->program, call->thread))
        give_up(call->program);
      if (call->kind == SystemCall::Kind::hidden) go_without_watch(*this);
      if (call->start == kSharedBytes || (call->start >= kLogWriterByte && call->start <= kLastLogReaderByte))
        traits.last_query_at = loop.now();
      if (const int error = error_for(*call, *consumer->run); error != 0) {
        watch->resume(*call, error);
        continue;
      }
      if (continues_pause(*call)) continue;
      std::optional<MomentKind> point = point_at(*call, *writes, consumer->run->current());
      if (point == MomentKind::writing) record_file(call->path(), *consumer->run);
      const std::string change = point == MomentKind::written ? describe_commit(*call, *consumer->run) : "";
      Job* const job = point ? job_of(*point, *consumer->run) : nullptr;
      if (job != nullptr && point == MomentKind::writing && !job->is_in_progress() &&
          !unnamed_.has_stored_queue())
        point = MomentKind::unnamed_writing;
      if (job != nullptr && is_sqlite_write(*point) && yields_lock(*call, *point, *job)) {
        yielding_ = call->thread;
        writes->erase({call->process(), call->path()});
        watch->resume(*call, EAGAIN);
      }
      if (job == nullptr) watch->resume(*call);
      if (job != nullptr) loop.spawn(pause(watch, writes, *call, *point, job, consumer, change));
    }
  }

  // A race freezes and thaws a queue worker. The kernel then repeats its paused call, which must stay paused.
  bool continues_pause(const SystemCall& call) {
    if (call.thread == yielding_ || !paused_.contains(call.thread)) return false;
    paused_[call.thread] = call;
    return true;
  }

  // The errno for a thread that must find the database locked, or 0.
  int error_for(const SystemCall& call, Run& run) {
    const bool takes_lock = call.kind == SystemCall::Kind::write_lock &&
                            (call.start == kReservedByte || call.start == kLogWriterByte);
    if (takes_lock && call.thread == yielding_) return EAGAIN;
    if (!busy_ || !busy_->applies_to(call.thread)) return 0;
    if (call.kind == SystemCall::Kind::sleep && busy_->skips_sleep(call.duration)) return EINTR;
    if (!takes_lock) return 0;
    if (busy_->refuses_lock()) return EAGAIN;
    if (busy_->is_outlasted()) run.gap = "a locked SQLite database (your busy timeout is longer than 60 s)";
    busy_.reset();
    return 0;
  }

  static std::string database_path(const std::string& locked) {
    return locked.ends_with("-shm") ? locked.substr(0, locked.size() - 4) : locked;
  }

  // Reading the file at each commit would slow down a burst, a migration or a trial on a large file.
  [[nodiscard]] bool describes_commits(const std::string& path, const Run& run) const {
    constexpr std::uintmax_t kLargestFile = 1U << 20U;
    std::error_code missing;
    return run.is_serial() && !run.moments.empty() &&
           (options.probes || std::filesystem::file_size(path_in_view(path), missing) <= kLargestFile);
  }

  std::string describe_commit(const SystemCall& call, const Run& run) {
    using Mark = TranscriptLine::Mark;
    const std::string path = database_path(call.path());
    std::string change;
    if (const auto before = last_commits_.extract(path);
        before && before.mapped().first == run.index && describes_commits(path, run)) {
      last_commits_[path] = {run.index, reader_.contents_of(path)};
      change = commit_text(before.mapped().second, last_commits_[path].second, *this);
    }
    transcribe(*this, {"SQLite", "commit", change, change == kNoChange ? Mark::empty : Mark::found,
                       options.setting("exercise").empty()
                           ? "If your consumer needs a row in SQLite, create it with --setup."
                           : ""});
    return change;
  }

  void record_file(const std::string& locked, const Run& run) {
    std::string path = database_path(locked);
    reader_.add_file(path);
    // The --setup of a scheduled job writes between the commits of one run.
    if (describes_commits(path, run) &&
        (!last_commits_.contains(path) || last_commits_[path].first != run.index ||
         source_has(options, SourceProperty::finds_due_work)))
      last_commits_[path] = {run.index, reader_.contents_of(path)};
    traits.gaps.emplace("errors of SQLite at a read, at a commit or after the acknowledgment");
    traits.sqlite_files.insert(std::move(path));
  }

  // The runner starts the trial again, without this service.
  void give_up(const std::string& program) {
    if (!loop.is_ok()) return;
    traits.privileged_program = std::filesystem::path(program).filename();
    loop.refuse(program + " needs privileges");
  }

  Task<> pause(WatchPointer watch, std::shared_ptr<Writes> writes, SystemCall call, MomentKind point,
               Job* job, ConsumerPointer consumer, std::string change) {
    const std::string detail = change.empty() ? "" : ": " + change;
    const auto owner = std::make_shared<Connection>(loop, consumer);
    owner->file_writer = call.process();
    if (point == MomentKind::written)
      log_request(recorder.run_of(*job), *job, {Request::Kind::commit, "a SQLite commit"});
    if (recorder.run_of(*job).has_race()) paused_[call.thread] = call;
    const bool may_pass = co_await injector.at(point, job, owner, nullptr, detail);
    if (const auto latest = paused_.extract(call.thread)) call = latest.mapped();
    if (call.thread == yielding_) {
      yielding_ = 0;
    } else if (may_pass && owner->error != nullptr) {
      writes->erase({call.process(), call.path()});
      busy_.emplace(call.thread, *job);
      watch->resume(call, EAGAIN);
    } else if (may_pass) {
      watch->resume(call);
    }
  }

  // SQLite holds a mutex during the call, so a pause would stop the other threads too. The lock is reported
  // as busy instead, as if the other payment had taken it first. With a rollback journal, the read lock of a
  // paused run would likewise keep an overlapping run from its commit.
  [[nodiscard]] bool yields_lock(const SystemCall& call, MomentKind point, const Job& job) const {
    const Run& run = history.runs[job.run];
    const bool has_threads = (run.has_race() || run.makes(Move::send_rival)) && !run.has_two_processes &&
                             call.thread != call.process();
    const bool has_two_runs = traits.further.runs_again && run.hits < run.faults.size() &&
                              makes_copy(run.faults[run.hits].action) && !run.is_duplicating;
    return (has_threads || has_two_runs) && run.hits_at({point, job.number, count_of(job.seen, point) + 1});
  }

  static std::optional<MomentKind> point_at(const SystemCall& call, Writes& writes, const Job* job) {
    const bool locks = call.kind == SystemCall::Kind::write_lock;
    const bool is_log = call.start == kLogWriterByte, is_whole_file = call.start == 0 && !locks;
    if (!locks && call.kind != SystemCall::Kind::read_lock && call.kind != SystemCall::Kind::unlock)
      return std::nullopt;
    if (!is_log && !is_whole_file && call.start != kReservedByte && call.start != kSharedBytes)
      return std::nullopt;
    if (!locks && writes.empty()) return std::nullopt;
    const Writes::key_type key{call.process(), call.path()};
    if (is_log != key.second.ends_with("-shm")) return std::nullopt;
    if (locks && call.start != kSharedBytes) {
      if (is_log && !has_log_index(call)) return std::nullopt;
      // A lock that is busy is requested again.
      const bool is_new = writes.insert_or_assign(key, SqliteWrite{commit_counter(call, is_log)}).second;
      return is_new ? std::optional(MomentKind::writing) : std::nullopt;
    }
    const auto write = writes.find(key);
    if (write == writes.end()) return std::nullopt;
    write->second.is_committing = write->second.is_committing || locks;
    if (locks) return std::nullopt;
    const std::string counter = commit_counter(call, is_log);
    const bool has_changed = counter.empty() || counter != write->second.counter;
    // With a rollback journal, a transaction that changed nothing also takes the locks of a commit.
    const bool is_delivering = job != nullptr && job->is_in_progress();
    const bool has_committed =
        is_log ? has_changed : write->second.is_committing && (has_changed || is_delivering);
    writes.erase(write);
    return has_committed ? std::optional(MomentKind::written) : std::nullopt;
  }

  // A lock names no job. A relay that polls with a write would create injection points that never recur, so
  // outside a delivery only a commit that changed something counts, and the lock of a --worker that has no
  // such poll.
  Job* job_of(MomentKind point, Run& run) {
    if (unnamed_.has_stored_queue()) return job_of_worker(point, run);
    if (unnamed_.has_worker() && point == MomentKind::writing) {
      const UnnamedWrites::Write lock{.form = "lock", .may_be_setup = true};
      if (Job* const queued = unnamed_.job_of(run, lock, loop.now())) return queued;
    }
    Job* const job = run.current();
    if (!run.is_serial() || job == nullptr || !job->seen.contains(MomentKind::delivered)) return nullptr;
    return point == MomentKind::written || job->is_in_progress() ? job : nullptr;
  }

  // A worker may write after it has deleted its job, unless that cannot be told from its heartbeat.
  Job* job_of_worker(MomentKind point, Run& run) {
    const bool commits = point == MomentKind::written;
    if (commits && run.is_baseline() && run.current() == nullptr) {
      if (!first_commit_at_) first_commit_at_ = loop.now();
      has_heartbeat_ = loop.since(*first_commit_at_) > Timeouts::kBlockedInBaseline / 2;
    }
    Job* const job = run.is_serial() ? run.current() : nullptr;
    if (job == nullptr || (job->is_settled && (!commits || has_heartbeat_))) return nullptr;
    // A worker that has not fetched the payment may still be starting. An unknown protocol hides the fetch.
    const bool sees_fetch = traits.uses_redis || traits.sees_commits;
    return sees_fetch && job->attempts == 1 && job->seen.empty() ? nullptr : job;
  }

  AccessWatch access_{*this};
  SqliteReader reader_{folder};
  StatementLog statements_{*this};
  std::map<std::string, std::pair<std::size_t, Snapshot>> last_commits_;  // by path, the run and the contents
  UnnamedWrites unnamed_{options, traits};
  std::optional<Elapsed> first_commit_at_;
  bool has_heartbeat_ = false;          // the worker kept committing before its first job
  std::map<pid_t, SystemCall> paused_;  // by thread
  pid_t yielding_ = 0;                  // the thread that waits during a race
  std::optional<BusyLock> busy_;
  bool has_watched_ = false;
};

std::unique_ptr<Service> make_sqlite(const ServiceContext& context) {
  const std::vector<std::string>& command = context.options.command;
  std::string& privileged = context.traits.privileged_program;
  if (!command.empty() && gains_privileges(program_path(command.front()), getpid()))
    privileged = std::filesystem::path(command.front()).filename();
  if (!privileged.empty()) go_without_watch(context);
  return context.options.watches_sqlite && privileged.empty() ? std::make_unique<SqliteWatcher>(context)
                                                              : nullptr;
}

}  // namespace

const ServiceKind Sqlite::kKind{{"SQLite", "SQLite", kSqlitePoints}, make_sqlite};

}  // namespace ackboard::trial
