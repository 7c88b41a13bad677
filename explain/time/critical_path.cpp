#include "explain/time/critical_path.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "explain/diagram/job_tracks.hpp"
#include "explain/diagram/sequence.hpp"
#include "explain/story/claims.hpp"
#include "sim/job_end.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

// Whether one of the job's effects was first applied, or last undone, at that time.
bool changes_at(const Simulation& run, JobId job, Time time) {
  const State& state = run.state();
  for (std::size_t effect = 0; effect < run.board().most_effects; ++effect) {
    const std::size_t at = run.effect_place(job, effect);
    if (state.effects[at].effects > 0 && state.effects[at].first == time) return true;
    if (!state.undos.empty() && state.undos[at].last == time) return true;
  }
  return false;
}

bool counts_in(const MeasureKind& measure, const Board& board, JobId job) {
  return measure.producer.empty() ||
         &board.users_of(job) == &board.parts[index(*board.find_part(measure.producer))];
}

JobId job_ending_at(const Simulation& run, const MeasureKind& measure, Time time) {
  for (std::uint32_t job = run.board().jobs; job-- > 0;) {
    if (changes_at(run, JobId{job}, time) && counts_in(measure, run.board(), JobId{job})) return JobId{job};
  }
  JobId job = kNoJob;
  run.for_each_dead_letter([&](const MessageRow& message) {
    if (job == kNoJob && message.since == time && counts_in(measure, run.board(), message.job))
      job = message.job;
  });
  return job;
}

JobId job_with_latency(const Simulation& run, const Tally& tally, const MeasureKind& measure,
                       Duration latency) {
  for (std::size_t at = 0; at < run.board().parts.size(); ++at) {
    const Part& producer = run.board().parts[at];
    if (producer.jobs == 0 || !counts_in(measure, run.board(), producer.first_job)) continue;
    const ProducerSum& sum = tally.producers[at];
    std::size_t next = 0;
    for (std::uint32_t own = 0; own < producer.jobs && next < sum.latencies; ++own) {
      const JobId job{static_cast<std::uint32_t>(producer.first_job) + own};
      const bool is_applied = sum.latencies == producer.jobs || end_of(run, job).is_applied;
      if (is_applied && tally.latencies[sum.first_latency + next++] == latency) return job;
    }
  }
  return kNoJob;
}

// Reads the events of one message. It follows the broker until that sends the delivery of `end`, and then
// follows that delivery.
class MessageWalk {
 public:
  MessageWalk(PartId broker, const Entry& end)
      : broker_(broker),
        end_(end),
        decisive_(end.part == broker && end.what != What::settled ? 0 : end.delivery) {}

  void read(const NumberedEntry& entry) {
    const bool is_of_broker = entry.part == broker_ && entry.what != What::delivery_lost;
    if (is_of_broker ? out_ != 0 && out_ == decisive_ : entry.delivery != out_) return;
    is_of_broker ? read_at_broker(entry) : read_at_consumer(entry);
    if (is_any_event(entry.what, {What::lease_ended, What::send_failed, What::dead_lettered, What::redriven,
                                  What::waiting_for_key, What::waiting_for_row, What::throttled, What::queued,
                                  What::delay_ended, claim_events().busy}))
      events_.push_back(entry.id);
  }

  // Appends the legs in reverse order.
  void add_to(CriticalPath& path) const {
    path.legs.insert(path.legs.end(), legs_.rbegin(), legs_.rend());
    path.events.insert(path.events.end(), events_.begin(), events_.end());
    if (sent_ != kNoEntry) path.events.push_back(sent_);
  }

 private:
  using In = PathLeg::In;

  // Replaces any legs since that time: if a timer ran out, nothing that happened meanwhile mattered.
  void begin_leg(Time from, In in, TimeUse use = {}) {
    while (!legs_.empty() && legs_.back().from >= from) legs_.pop_back();
    legs_.push_back({from, in, use, end_.message, out_});
  }

  // A wait that follows a 429 belongs to the rate limit, whichever timer ends it.
  [[nodiscard]] std::optional<TimeUse> after_throttling() const {
    if (throttled_by_ == kNoPart) return std::nullopt;
    return TimeUse{Spent::rate_limit, throttled_by_};
  }

  void read_at_broker(const NumberedEntry& entry) {
    const What what = entry.what;
    if (what == What::sent || what == What::renewed) timer_start_ = entry.at;
    if (what == What::sent) {
      out_ = entry.delivery;
      sent_ = entry.id;
      throttled_by_ = kNoPart;
      return begin_leg(entry.at, In::known_use, {Spent::network});
    }
    if (what == What::lease_ended && entry.detail == 0)
      begin_leg(timer_start_, In::known_use, after_throttling().value_or(TimeUse{Spent::lease, broker_}));
    if (what == What::send_failed) {
      if (SendFailure{entry.detail} == SendFailure::timeout)
        begin_leg(timer_start_, In::known_use, {Spent::response_timeout, broker_});
      begin_leg(entry.at, In::unsettled);
    } else if (what == What::delayed) {
      begin_leg(entry.at, In::known_use, {Spent::delay, broker_});
    } else if (what == What::dead_lettered) {
      begin_leg(entry.at, In::known_use, {Spent::redrive, broker_});
    } else if (is_any_event(what, {What::stored, What::delay_ended, What::returned, What::lease_ended,
                                   What::redriven, What::reopened})) {
      begin_leg(entry.at, In::queue);
    } else {
      return;
    }
    out_ = 0;
  }

  void read_at_consumer(const Entry& entry) {
    const What what = entry.what;
    if (what == What::received) begin_leg(entry.at, In::buffer, {Spent::worker, entry.part});
    if (what == What::attempt_started) begin_leg(entry.at, In::handler, {Spent::handler, entry.part});
    if (what == What::queued && out_ == decisive_ && entry.part == end_.part) is_queued_ = true;
    if (what == What::throttled) throttled_by_ = entry.part;
    if (what == What::called) throttled_by_ = kNoPart;
    if (what == claim_events().busy) read_busy_claim(entry);
    if (!is_any_event(what,
                      {What::attempt_ended, What::attempt_stopped, What::discarded, What::delivery_lost}))
      return;
    if (out_ == decisive_ && end_.part != broker_) {
      // A request can outlive its handler, and still apply the effect.
      begin_leg(entry.at, In::known_use, {is_queued_ ? Spent::concurrency : Spent::dependency, end_.part});
    } else if (const std::optional<TimeUse> throttled = after_throttling()) {
      begin_leg(entry.at, In::known_use, *throttled);
    } else {
      begin_leg(entry.at, In::unsettled);
    }
  }

  // Between two deliveries that met the same claim, a faster retry would have met it too.
  void read_busy_claim(const Entry& entry) {
    const Entry before = std::exchange(last_busy_, entry);
    if (before.delivery == 0 || before.delivery == entry.delivery || before.kept_by != entry.kept_by) return;
    const PathLeg current = legs_.back();
    begin_leg(before.at, In::known_use, {Spent::claim, entry.part});
    begin_leg(entry.at, current.in, current.use);
  }

  PartId broker_;
  const Entry& end_;
  std::uint32_t decisive_;  // 0 if the broker itself ends the message
  std::uint32_t out_ = 0;   // the delivery that the broker waits for
  EntryId sent_ = kNoEntry;
  Time timer_start_{};
  Entry last_busy_;
  bool is_queued_ = false;
  PartId throttled_by_ = kNoPart;  // has answered the last request of this delivery with 429
  std::vector<PathLeg> legs_;
  std::vector<EntryId> events_;
};

// Walks back from the job's last event, one message at a time.
class PathFinder {
 public:
  PathFinder(const Board& board, const LateJob& late, JobLog log)
      : board_(board), late_(late), log_(std::move(log)) {
    for (const NumberedEntry& entry : log_.entries) by_message_[entry.message].push_back(&entry);
  }

  CriticalPath find() && {
    const NumberedEntry* end = last_event();
    if (end == nullptr) return {};
    path_.end = end->id;
    while (end != nullptr) {
      add_message(*end);
      end = add_origin(*by_message_[end->message].front());
    }
    std::reverse(path_.legs.begin(), path_.legs.end());
    path_.faults = std::move(log_.hits);
    path_.events.push_back(path_.end);
    std::sort(path_.events.begin(), path_.events.end());
    path_.events.erase(std::unique(path_.events.begin(), path_.events.end()), path_.events.end());
    return std::move(path_);
  }

 private:
  using In = PathLeg::In;

  template <class Test>
  [[nodiscard]] const NumberedEntry* last_that(Test test) const {
    const auto found = std::find_if(log_.entries.rbegin(), log_.entries.rend(), test);
    return found == log_.entries.rend() ? nullptr : &*found;
  }

  [[nodiscard]] const NumberedEntry* last_event() const {
    const auto last = [this](bool (*is_wanted)(What)) {
      return last_that([&](const Entry& each) {
        return each.at == late_.to && each.message != kNoMessage && is_wanted(each.what);
      });
    };
    if (late_.ends_at_broker) return last(removes_message);
    const NumberedEntry* found = last([](What what) { return what == What::applied; });
    if (found == nullptr)
      found = last([](What what) { return is_write_event(what) || what == What::declined; });
    return found != nullptr ? found : last(removes_message);
  }

  // Null if the cause is not an event of this job.
  [[nodiscard]] const NumberedEntry* own_cause(const Entry& entry) const {
    const auto found = std::lower_bound(log_.entries.begin(), log_.entries.end(), entry.cause,
                                        [](const NumberedEntry& each, EntryId id) { return each.id < id; });
    return found != log_.entries.end() && found->id == entry.cause ? &*found : nullptr;
  }

  void add_message(const NumberedEntry& end) {
    const std::vector<const NumberedEntry*>& entries = by_message_[end.message];
    MessageWalk walk(entries.front()->part, end);
    for (const NumberedEntry* entry : entries) {
      if (entry->id <= end.id) walk.read(*entry);
    }
    walk.add_to(path_);
  }

  // Adds the time before a message was stored. Returns the event of the earlier message that led to it.
  const NumberedEntry* add_origin(const NumberedEntry& stored) {
    const NumberedEntry* published = &stored;
    while (published != nullptr && published->what != What::published) published = own_cause(*published);
    if (published == nullptr) return add_arrival();
    path_.legs.push_back({published->at, In::known_use, {Spent::network}});
    path_.events.push_back(published->id);
    const Role role = board_.parts[index(published->part)].role;
    if (role == Role::publisher) return add_arrival(published->part);
    const NumberedEntry* source = published;
    // The entry before a handler's second publish is the `stored` of its first.
    while (source != nullptr &&
           (source->message == kNoMessage || (board_.has_services && source->delivery == 0)))
      source = own_cause(*source);
    if (source == nullptr) {
      source = last_that([&](const NumberedEntry& each) {
        const bool fits = role == Role::relay       ? each.what == What::put_in_outbox
                          : role == Role::scheduler ? each.what == What::stored
                                                    : each.part == published->part;
        return fits && each.id < published->id && each.message != kNoMessage;
      });
    }
    if (role == Role::relay || role == Role::scheduler) {
      path_.legs.push_back({(source != nullptr ? *source : log_.entries.front()).at,
                            In::known_use,
                            {role == Role::relay ? Spent::relay : Spent::scan, published->part}});
    }
    return source != nullptr ? source : add_arrival();
  }

  const NumberedEntry* add_arrival(PartId sender = kNoPart) {
    const PartId producer{board_.users_of(late_.job).first_replica};
    const Time last = std::max(late_.from, path_.legs.back().from);
    const Time due = std::clamp(log_.arrival, late_.from, last);
    if (sender != kNoPart && board_.parts[index(sender)].follows != kNoPart) {
      const Time sent = std::clamp(later(log_.arrival, board_.params<UsersParams>(sender).delay), due, last);
      path_.legs.push_back({sent, In::producer, {Spent::republish, sender}});
      path_.legs.push_back({due, In::known_use, {Spent::delay, sender}});
    } else {
      path_.legs.push_back({due, In::producer, {Spent::republish, producer}});
    }
    path_.legs.push_back(leg_before_arrival(board_, late_));
    return nullptr;
  }

  const Board& board_;
  const LateJob& late_;
  JobLog log_;
  std::map<MessageId, std::vector<const NumberedEntry*>> by_message_;
  CriticalPath path_;  // its legs are in reverse order until the walk ends
};

}  // namespace

std::optional<std::int64_t> value_or_last_job(const MeasureKind& measure, const Tally& tally,
                                              const Board& board) {
  const std::optional<std::int64_t> value = measure.value(tally, board);
  if (value || measure.name != "completion_time" || tally.ending != Ending::drained || tally.applied == 0)
    return value;
  return (tally.last_applied_at - kStart).count();
}

std::optional<LateJob> find_late_job(const RunRecipe& recipe, const MeasureKind& measure) {
  LateJob late{.ends_at_broker = measure.told_by == ToldBy::drained};
  RunPass pass(recipe, late.ends_at_broker ? Keep::entries : Keep::tally);
  while (late.ends_at_broker && pass.step()) {
    for (const Entry& entry : pass.entries()) {
      if (removes_message(entry.what)) late.job = entry.job;
    }
  }
  const Tally& tally = pass.finish();
  const Simulation& run = pass.simulation();
  const std::optional<std::int64_t> value = value_or_last_job(measure, tally, *recipe.board);
  if (!value) return std::nullopt;
  if (!measure.value(tally, *recipe.board)) late.unfinished = tally.jobs - tally.applied;
  Duration span{*value};
  if (measure.told_by == ToldBy::slowest) {
    late.job = job_with_latency(run, tally, measure, span);
    if (late.job != kNoJob) late.from = run.state().jobs[index(late.job)].first_published;
  } else if (measure.unit == Unit::rate) {
    late.from = tally.first_published;
    span = tally.last_applied_at - late.from;
  }
  late.to = late.from + span;
  if (measure.told_by == ToldBy::last_applied) late.job = job_ending_at(run, measure, late.to);
  late.value = *value;
  late.last_activity = std::max(late.to, tally.last_applied_at);
  late.events = tally.counters.events;
  late.completed = tally.applied + tally.withdrawn;
  late.is_cut_short = tally.ending == Ending::event_limit;
  for (std::size_t fault = 0; fault < recipe.board->faults.size(); ++fault)
    late.fault_hits.push_back(run.hits_of(fault));
  return late.job == kNoJob ? std::nullopt : std::optional(late);
}

PathLeg leg_before_arrival(const Board& board, const LateJob& late) {
  return {
      late.from, PathLeg::In::known_use, {Spent::arrival, PartId{board.users_of(late.job).first_replica}}};
}

CriticalPath critical_path_of(const Board& board, const LateJob& late, JobLog log) {
  return PathFinder(board, late, std::move(log)).find();
}

}  // namespace ackboard
