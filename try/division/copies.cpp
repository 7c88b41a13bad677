#include "try/division/copies.hpp"

#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <atomic>
#include <csignal>
#include <expected>
#include <filesystem>
#include <fstream>
#include <thread>

#include "io/files/whole_file.hpp"
#include "io/fork_lock.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/promising.hpp"
#include "try/division/shard_file.hpp"
#include "try/division/store_copies.hpp"

namespace ackboard::trial {
namespace {

// All copies and their parent share this memory.
struct CopySignals {
  std::atomic<bool> must_stop{false};
  // A failure has made this many of the last stages needless.
  std::atomic<std::size_t> needless_stages{0};
  std::atomic<std::size_t> done{0}, planned{0};  // by the copy that is furthest ahead
  std::atomic<std::size_t> lease_ms{0};
  std::atomic<bool> has_relay{false};
};
static_assert(std::atomic<std::size_t>::is_always_lock_free);

std::shared_ptr<CopySignals> shared_signals() {
  void* const memory =
      mmap(nullptr, sizeof(CopySignals), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) throw std::bad_alloc();
  return {new (memory) CopySignals, [](CopySignals* signals) { munmap(signals, sizeof(CopySignals)); }};
}

void raise_to(std::atomic<std::size_t>& value, std::size_t least) {
  for (std::size_t seen = value; seen < least && !value.compare_exchange_weak(seen, least);) {
  }
}

class ClaimingShard : public Shard {
 public:
  ClaimingShard(std::string claims_folder, CopySignals& signals)
      : folder_(std::move(claims_folder)), signals_(signals) {}

  Plan plan(Stage stage, const TrialOptions& options, const History& history) override {
    stages_left_ = static_cast<std::size_t>(kStages.end() - std::ranges::find(kStages, stage));
    if (options.most_faults == 1 && !options.keeps_going && has_counted_failure(options, history))
      raise_to(signals_.needless_stages, stages_left_);
    Plan planned = Shard::plan(stage, options, history);
    if (!options.fails_fast && !planned.schedules.empty() && stage < Stage::pairs)
      promising_ = promising_faults(Choices(options, history));
    return planned;
  }

  bool takes(const FaultSchedule& schedule) override {
    exchange_lessons();
    return (stages_left_ > signals_.needless_stages || is_one_of(schedule, promising_)) &&
           Shard::takes(schedule);
  }

 private:
  void exchange_lessons() {
    const Lessons own = lessons_of(live_traits());
    raise_to(signals_.lease_ms, static_cast<std::size_t>(own.lease.count()));
    if (own.has_relay) signals_.has_relay = true;
    teach(live_traits(), {Millis(signals_.lease_ms.load()), signals_.has_relay});
  }

  // Only one process can create a folder.
  bool owns(const Family& family, bool /*is_common*/) override {
    const auto& [pace, fault] = family;
    std::string claim = folder_ + "/claim";
    for (const std::uint32_t part :
         {static_cast<std::uint32_t>(pace), static_cast<std::uint32_t>(fault.action),
          static_cast<std::uint32_t>(fault.moment.kind), fault.moment.job, fault.moment.count})
      claim += "-" + std::to_string(part);
    if (std::filesystem::create_directory(claim)) own_.insert(family);
    return own_.contains(family);
  }

  std::string folder_;
  CopySignals& signals_;
  std::size_t stages_left_ = kStages.size();
  std::set<Family> own_;
  std::set<TrialFault> promising_;  // these run also after a failure
};

std::string result_path(const TrialOptions& copy) { return copy.copy->folder + ".shard"; }
std::string older_texts_path(const TrialOptions& copy) { return copy.copy->folder + ".older"; }

// The parent's callbacks belong to its terminal and its threads, so all of them are replaced.
bool run_copy(TrialOptions options, const std::string& claims_folder, CopySignals& signals) {
  setenv("TMPDIR", options.copy->folder.c_str(), 1);
  const TrialFolderParent parent(options.copy->folder);
  options.locates = false;
  options.interrupted = [&] { return signals.must_stop.load(); };
  options.on_failure = [&](const std::string& /*failure*/) {
    if (options.stops_early()) signals.needless_stages = kStages.size();
  };
  options.progress = [&](std::size_t done, std::size_t all) {
    raise_to(signals.planned, all);
    raise_to(signals.done, done);
  };
  ShardFile file;
  file.result = ClaimingShard(claims_folder, signals).run(options);
  if (!(std::ofstream(older_texts_path(options)) << options.before->texts.bytes() << std::flush))
    return false;
  return !(std::ofstream(result_path(options)) << shard_file_text(std::move(file), "", nullptr) << std::flush)
              .fail();
}

// The copy dies with its parent, and its own guard then removes what it has started.
pid_t start_copy_process(const TrialOptions& options, const ProcessGuard& guard, CopySignals& signals) {
  const pid_t parent = getpid(), child = fork_while_others_sleep();
  if (child != 0) return child;
  setsid();
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGALRM}) std::signal(signal, SIG_DFL);
#ifdef __linux__
  prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
  try {
    _exit(getppid() == parent && run_copy(options, guard.folder(), signals) ? 0 : 1);
  } catch (...) {
    _exit(1);
  }
}

// Fails with the reason why the trial must run serially.
std::expected<ShardResult, std::string> read_copy_result(const TrialOptions& copy) {
  std::ifstream stream(result_path(copy));
  auto file = read_shard_file(std::string(std::istreambuf_iterator<char>(stream), {}), "");
  if (!file) return std::unexpected("a copy ended without a result");
  copy.before->texts.merge(read_whole_file(older_texts_path(copy)).value());
  const Ending& ending = file->result.ending;
  // The serial trial reports the details, unless the copies were the cause.
  if (ending.end == TrialEnd::guest_failed) return std::unexpected("your consumer does not work as a copy");
  if (!ending.trouble.empty()) return std::unexpected(ending.trouble);
  return std::move(file->result);
}

CopyResults await_copies(const TrialOptions& options, const std::vector<TrialOptions>& copies,
                         const ProcessGuard& guard) {
  const std::shared_ptr<CopySignals> signals = shared_signals();
  std::map<std::size_t, pid_t> running;
  for (std::size_t index = 0; index < copies.size(); ++index)
    running[index] = start_copy_process(copies[index], guard, *signals);
  CopyResults results{std::vector<ShardResult>(copies.size())};
  const auto has_ended = [&](const auto& each) {
    if (each.second > 0 && waitpid(each.second, nullptr, WNOHANG) == 0) return false;
    if (!results.obstacle.empty()) return true;
    if (auto result = read_copy_result(copies[each.first])) {
      results.shards[each.first] = std::move(*result);
    } else {
      results.obstacle = result.error();
    }
    return true;
  };
  while (!running.empty()) {
    std::this_thread::sleep_for(Timeouts::kFastPoll);
    std::erase_if(running, has_ended);
    signals->must_stop = options.interrupted() || !results.obstacle.empty();
    options.progress(signals->done, signals->planned);
  }
  return results;
}

}  // namespace

CopyResults run_copies(const TrialOptions& options) {
  const ProcessGuard guard;
  const bool starts_servers = copies_start_servers(options);
  // Under root, a temporary server runs as another user, in the folder of its copy.
  if (starts_servers && geteuid() == 0) chmod(guard.folder().c_str(), 0711);
  std::vector<TrialOptions> copies(options.copies, options);
  for (int number = 0; TrialOptions & copy : copies) {
    copy.copy = {std::filesystem::canonical(guard.folder()) / std::to_string(++number), "", starts_servers};
    std::filesystem::create_directory(copy.copy->folder);
  }
  if (starts_servers) return await_copies(options, copies, guard);
  for (const auto copy_store : {copy_postgres, copy_redis}) {
    if (const auto copied = copy_store(copies, guard); !copied) return {{}, copied.error()};
  }
  return await_copies(options, copies, guard);
}

}  // namespace ackboard::trial
