// A shard is a trial of its own that runs only some of the fault schedules. It has its own fault-free runs,
// and plans from its own history, so shards need not wait for each other.
//
// Schedules are divided by family: a fault, the pairs that begin with it and, for a reference run, all faults
// that are compared with it.
//
// Each shard repeats the crashes and errors of the first payment, which reveal leases and background tasks.
// Copies share these discoveries, and a run that lacked one is repeated on the original stores. A pair that
// the undivided trial leaves out is reported only if it fails.
// In a shard file, numbered labels replace secret and unchanged values. Times, statuses, flags and evenly
// changing numbers stay, because the verdict depends on them. Statements lose their values unless quoted.
#pragma once

#include "try/drive/share.hpp"

namespace ackboard::trial {

// Identifies a schedule in all shards.
using ScheduleKey = std::pair<Pace, std::vector<TrialFault>>;
inline ScheduleKey key_of(const FaultSchedule& schedule) { return {schedule.pace, schedule.faults}; }

using Family = std::pair<Pace, TrialFault>;
Family family_of(const FaultSchedule& schedule);

struct StagedSchedule {
  Stage stage = Stage::singles;
  FaultSchedule schedule;
};

// What earlier faults have taught about waiting. A run without that knowledge can miss a failure.
struct Lessons {
  Millis lease{0};
  bool has_relay = false;
};
inline Lessons lessons_of(const Traits& traits) { return {traits.longest_lease, traits.has_relay}; }
void teach(Traits& traits, const Lessons& lessons);

struct TakenSchedule {
  Stage stage = Stage::singles;
  Lessons known;         // when its run began
  bool is_owned = true;  // otherwise the shard ran it only to learn from it, and ran none of its pairs
};

struct ShardResult {
  Ending ending;
  History history;
  std::map<ScheduleKey, StagedSchedule> opening;  // what its fault-free runs alone plan for the whole trial
  std::map<ScheduleKey, TakenSchedule> taken;
  bool learns_alone = false;  // it ran all faults that teach Lessons, in the order of the undivided trial
  std::vector<Traits> traits_before;             // each of kStages that it reached
  std::vector<std::optional<Outcome>> outcomes;  // of History::finished, as the shard judged them
  std::vector<LocatedRun> located_runs;
  TimeSpent time;
};

class Shard : public Share {
 public:
  ShardResult run(TrialOptions options);
  // Completes the result, after a trial that had this share in its options.
  ShardResult finish(const TrialOptions& options, History history, Ending ending);

  void begin(const TrialOptions& options, History& history) override;
  Plan plan(Stage stage, const TrialOptions& options, const History& history) override;
  bool takes(const FaultSchedule& schedule) override;

 protected:
  // `is_common` is false for a family that only this shard's runs have revealed.
  virtual bool owns(const Family& family, bool is_common) = 0;
  [[nodiscard]] virtual bool learns_alone() const { return false; }
  Traits& live_traits() { return *traits_; }

 private:
  Traits* traits_ = nullptr;
  ShardResult result_;
  std::set<Family> common_;
  Stage stage_ = kStages.front();
};

// --shard K/N. A family's shard depends on that family alone, so one that only some shards plan moves no
// other.
class NumberedShard : public Shard {
 public:
  NumberedShard(std::uint32_t number, std::uint32_t count) : number_(number), count_(count) {}

 private:
  bool owns(const Family& family, bool is_common) override;
  [[nodiscard]] bool learns_alone() const override { return true; }

  std::uint32_t number_, count_;  // the first shard has the number 1
};

// Returns nothing for a run without a row.
std::optional<Outcome> outcome_of_run(const TrialOptions& options, const History& history, const Run& run);

}  // namespace ackboard::trial
