#include "sim/parts/scheduler.hpp"

#include <algorithm>

#include "sim/courses.hpp"
#include "sim/param.hpp"
#include "sim/search/timers.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

// After this many scans that change nothing, only those after the expiry of a key are simulated. A fault of
// the file may spare a later scan, so such a board gets more.
constexpr std::uint32_t kFutileScans = 8, kFutileScansWithFaults = 2'000;
constexpr std::uint32_t kJobsInBlock = 512;

// Only a scan that can select a job is an event, so a run ends although the scheduler never does.
struct SchedulerState {
  Time next_scan, last_scan, last_change;
  std::uint32_t timer;
  std::uint32_t candidates;
  std::uint32_t idle_scans;  // since `last_change`, that found the board idle
  bool is_futile;

  void hash(StateHasher& to) const {
    to.add(is_futile, last_scan == to.now());
    if (candidates > 0) to.add_exact(to.history(idle_scans), to.history(last_change - kStart));
  }
};
static_assert(sizeof(SchedulerState) == 40);

class Scheduler {
 public:
  Scheduler(Simulation& simulation, PartId part)
      : simulation_(simulation),
        state_(simulation.state()),
        board_(simulation.board()),
        id_(part),
        part_(board_.parts[index(part)]),
        params_(simulation.params<SchedulerParams>(part)),
        own_(simulation.part_state<SchedulerState>(part)) {}

  void start() {
    own_ = {};
    own_.timer = kNone;
  }

  void on_change(JobId job) {
    const auto number = static_cast<std::uint32_t>(job);
    ScanRow& row = row_of(number);
    const bool is_accepted = state_.jobs[number].accepted;
    if (is_accepted && row.old_enough == kNever) row.old_enough = later(state_.now, params_.older_than);
    const auto is = [&](std::uint8_t effect, bool stands) {
      return effect == BoardStep::kNoRequirement || simulation_.stands(job, effect) == stands;
    };
    std::uint16_t& in_block = row_of(number - number % kJobsInBlock).in_block;
    if (row.is_candidate) {
      --own_.candidates;
      --in_block;
    }
    row.is_candidate = is_accepted && is(params_.needed, true) && is(params_.excluded, false);
    own_.last_change = state_.now;

    if (row.is_candidate) {
      simulation_.reach().parts[index(id_)].had_candidate = true;
      ++own_.candidates;
      ++in_block;
      scan_by(row.old_enough);
    }
    own_.is_futile = false;
    if (std::exchange(own_.idle_scans, 0) > 0) scan_by(state_.now);
    if (own_.candidates == 0) cancel();
  }

  void on_event(const Event& event) {
    if (event.signal != Signal::scan_due) return;  // a returned message waits for the next scan
    own_.timer = kNone;
    const Time useful = next_useful_scan();
    own_.last_scan = state_.now;
    own_.is_futile = useful == kNever;
    Time next = kNever;
    for (std::uint32_t job = 0; job < board_.jobs; ++job) {
      const ScanRow row = row_of(job);
      if (job % kJobsInBlock == 0 && row.in_block == 0) job += kJobsInBlock - 1;
      if (!row.is_candidate) continue;
      next = std::min(next, row.old_enough);
      if (own_.is_futile) simulation_.note(What::scans_futile, id_, JobId{job}, kNoMessage, 0, kNoEntry);
      if (!own_.is_futile && row.old_enough <= state_.now) publish(JobId{job});
    }
    if (!own_.is_futile) scan_by(std::max(next, useful));
  }

  void on_crash(EntryId /*cause*/) { cancel(); }
  void on_restart(EntryId /*cause*/) { scan_by(state_.now); }

 private:
  ScanRow& row_of(std::uint32_t job) { return state_.scans[part_.rows_at + job]; }

  void cancel() {
    if (own_.timer != kNone) state_.queue.cancel(std::exchange(own_.timer, kNone));
  }

  // Schedules the first scan at or after that time, unless an earlier one is pending.
  void scan_by(Time at) {
    if (own_.candidates == 0 || !state_.parts[index(id_)].up) return;
    at = params_.scan_from(std::max({at, state_.now, own_.last_scan + 1ns}));
    if (own_.timer != kNone && own_.next_scan <= at) return;
    cancel();
    own_.next_scan = at;
    own_.timer = state_.queue.push(at, {.part = id_, .signal = Signal::scan_due});
  }

  // A scan can still succeed once a key has expired or a fault has ended, so this waits for both.
  Time next_useful_scan() {
    bool is_idle = true;
    state_.queue.for_each([&is_idle](Time, std::uint64_t, const Event& event) {
      is_idle = is_idle && (event.signal == Signal::scan_due || event.signal == Signal::message_expires);
    });
    Time calm = own_.last_change;
    for (const Fault& fault : board_.faults)
      calm = std::max(calm, later(kStart, std::max(fault.select.from, fault.select.to).value_or(0s)));
    for (const Injection& fault : simulation_.injections()) {
      if (fault.is_lasting() && fault.at != kForGood) calm = std::max(calm, fault.at);
    }
    calm = later(calm, params_.older_than);
    if (!is_idle || state_.now <= calm ||
        ++own_.idle_scans <= (board_.faults.empty() ? kFutileScans : kFutileScansWithFaults))
      return state_.now;
    // Each scan may write a key anew.
    return own_.last_scan > later(later(calm, params_.longest_memory), params_.longest_memory)
               ? kNever
               : next_expiry(simulation_, own_.last_scan);
  }

  // The scheduler waits for no confirm: the next scan finds a job whose message was lost.
  void publish(JobId job) {
    const LinkId link = part_.links.front();
    if (!state_.links[index(link)].client_up) return;
    SubmissionRow row{.job = job, .state = SubmissionState::accepted, .destination = part_.destination};
    const bool is_entry = board_.route_of(row.destination).is_entry();
    state_.counters.publishes += std::uint64_t{is_entry};
    const Passage whose = simulation_.passage_of(
        row, is_entry ? ++state_.jobs[index(job)].publishes : simulation_.count_publish(row));
    simulation_.reach().parts[index(id_)].has_selected = true;
    note_recovery(simulation_, job);
    EntryId entry = simulation_.note(What::selected, id_, job, kNoMessage, 0, kNoEntry);
    row.entry = entry =
        simulation_.note_publish(What::published, id_, row, whose.copy, entry, link_detail(link));
    const Event event{.signal = Signal::publish_arrives,
                      .link = link,
                      .session = state_.links[index(link)].client_session,
                      .subject = static_cast<std::uint32_t>(state_.submissions.size()),
                      .number = whose.copy};
    state_.submissions.push_back(row);
    simulation_.send(Crossing::publish, event, entry, [&whose] { return whose; });
  }

  Simulation& simulation_;
  State& state_;
  const Board& board_;
  PartId id_;
  const Part& part_;
  const SchedulerParams& params_;
  SchedulerState& own_;
};

std::span<const ParamSpec> scheduler_params() {
  static const std::vector<ParamSpec> specs{
      param<SchedulerParams, &SchedulerParams::every>(
          {.name = "every",
           .type = ParamType::duration,
           .standard = Duration{1min},
           .least = Duration{1ms},
           .most = kLongestDuration,
           .meaning = "The scheduler scans at each multiple of this interval.",
           .source = "the shortest interval of cron"}),
      param<SchedulerParams, &SchedulerParams::older_than>(
          {.name = "older_than",
           .type = ParamType::duration,
           .standard = Duration{0s},
           .least = Duration::zero(),
           .most = kLongestDuration,
           .meaning = "A scan selects only jobs that were accepted at least this long ago.",
           .source = "a query without a grace period"}),
      param<SchedulerParams, &SchedulerParams::if_true>(
          {.name = "if",
           .type = ParamType::name,
           .meaning = "A scan selects only jobs for which this effect stands.",
           .unset = "none"}),
      param<SchedulerParams, &SchedulerParams::unless>(
          {.name = "unless",
           .type = ParamType::name,
           .meaning = "A scan leaves out the jobs for which this effect stands.",
           .unset = "none"}),
      param<SchedulerParams, &SchedulerParams::replicas>(
          {.name = "replicas",
           .type = ParamType::count,
           .standard = std::int64_t{1},
           .least = std::int64_t{1},
           .most = std::int64_t{100},
           .meaning = "Number of processes. Each scans by itself, so each publishes every selected job.",
           .source = "the simplest deployment"}),
      param<SchedulerParams, &SchedulerParams::topic>(
          topic_spec("The topic of the messages that a scan publishes.")),
  };
  return specs;
}

void check_scheduler(const Board& board, PartId id, std::vector<PartKind::Complaint>& complaints) {
  const auto& params = board.params<SchedulerParams>(id);
  if (const std::size_t links = board.parts[index(id)].links.size(); links != 1)
    complaints.push_back({"", {"needs exactly one link to a broker; it has {1}", {std::to_string(links)}}});
  if (params.if_true != params.unless) return;
  complaints.push_back(
      {"unless", params.unless.empty()
                     ? "is missing, so every scan would select every job; name the effect that finishes a job"
                     : R"(is the same as "if", so no scan selects a job)"});
}

void lay_out_scheduler(Board& board, PartId id) {
  constexpr int kRoundTripsToReconnect = 6;
  Part& part = board.parts[index(id)];
  part.rows_at = board.schedulers.size() * board.jobs;
  board.schedulers.push_back(id);
  Link& link = board.links[index(part.links.front())];
  link.reconnect = link.round_trip * kRoundTripsToReconnect;
  Duration& longest = std::any_cast<SchedulerParams&>(part.params).longest_memory;
  const auto add = [&longest](Duration memory) {
    longest = std::max(longest, memory == kEndless ? 0s : memory);
  };
  add(board.longest_memory);
  for (const BoardStep& step : board.all_steps()) {
    if (step.key != KeyOf::none)
      add(board.parts[index(board.key_spaces[step.key_space].keeper)].key_lifetime);
    add(marker_lifetime(board, step));
  }
}

}  // namespace

[[gnu::noinline]] void tell_schedulers(Simulation& simulation, JobId job) {
  const Board& board = simulation.board();
  if (board.schedulers.empty()) return;
  const GroupId group = board.users_of(job).group;
  for (const PartId part : board.schedulers) {
    if (board.parts[index(part)].group == group) Scheduler(simulation, part).on_change(job);
  }
}

// A scheduler that is down when nothing is left to happen never restarts.
bool awaits_scan(const Simulation& simulation, JobId job) {
  const Board& board = simulation.board();
  const State& state = simulation.state();
  return std::any_of(board.schedulers.begin(), board.schedulers.end(), [&](PartId id) {
    return state.scans[board.parts[index(id)].rows_at + index(job)].is_candidate &&
           (state.parts[index(id)].up || !state.queue.empty());
  });
}

bool scans_without_end(const Simulation& simulation) {
  const std::vector<PartId>& all = simulation.board().schedulers;
  return std::any_of(all.begin(), all.end(),
                     [&](PartId id) { return simulation.part_state<SchedulerState>(id).is_futile; });
}

extern const PartKind scheduler_part;
const PartKind scheduler_part = part_kind<SchedulerParams, SchedulerState>({
    .name = "scheduler",
    .meaning = "A periodic job, such as a sweeper or a reconciler: it publishes the jobs again that are old "
               "enough and meet its conditions.",
    .role = Role::scheduler,
    .params = scheduler_params,
    .defaults = [] { return std::any(SchedulerParams{}); },
    .check = check_scheduler,
    .lay_out = lay_out_scheduler,
    .start = call_method<Scheduler, &Scheduler::start>,
    .on_event = call_method<Scheduler, &Scheduler::on_event>,
    .on_crash = call_method<Scheduler, &Scheduler::on_crash>,
    .on_restart = call_method<Scheduler, &Scheduler::on_restart>,
    .replicas = [](const std::any& params) { return std::any_cast<const SchedulerParams&>(params).replicas; },
});

}  // namespace ackboard
