// Which effects of a job stand, according to a trace.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "sim/entry.hpp"
#include "sim/job_end.hpp"

namespace ackboard {

class Standing {
 public:
  Standing() = default;
  Standing(const Board& board, JobId job);  // keeps a reference
  // Takes the job's entries in the order of time.
  void read(EntryId id, const Entry& entry);

  [[nodiscard]] const EffectSet& effects() const { return effects_.standing; }
  [[nodiscard]] bool stands(std::size_t effect) const { return effect < rows_.size() && effects()[effect]; }
  // Whether any required effect stands.
  [[nodiscard]] bool has_some() const { return rules_ != nullptr && (effects() & rules_->required).any(); }
  // Whether the total of that effect should include the job's amount.
  [[nodiscard]] bool counts_in_total(std::size_t effect) const {
    return stands(effect) && (end_.outcome || end_.is_applied || (rules_->required & ~effects()).none());
  }
  // How the job would be judged if the run ended here.
  [[nodiscard]] const JobEnd& end() const { return end_; }
  // The entry with which the job became applied; kNoEntry if it is not.
  [[nodiscard]] EntryId completed() const { return completed_; }
  [[nodiscard]] bool is_undone() const { return end_.is_undone; }
  [[nodiscard]] bool is_declined() const { return end_.is_declined; }
  [[nodiscard]] bool is_withdrawn() const { return end_.is_withdrawn; }

 private:
  struct Row {
    bool is_declined = false;
    std::uint32_t count = 0;
    std::optional<SubscriberId> changed_by;  // as in UndoRow
  };
  // A trace names the status that a delivery wrote, but not the step. It is the first that is still to come.
  struct Progress {
    const BoardHandler* handler = nullptr;
    std::uint64_t passed = 0;  // bit i: step i was skipped or given up, or has written its status
  };
  void follow_handler(const Entry& entry);
  void change(const Entry& entry, bool is_undo);
  void change_status(const Entry& entry);
  void judge(EntryId id);

  const Board* board_ = nullptr;
  const EndRules* rules_ = nullptr;
  std::vector<Row> rows_;

  std::map<std::pair<MessageId, std::uint32_t>, Progress> progress_;  // by delivery; only with statuses
  JobEffects effects_;
  JobEnd end_;
  EntryId completed_ = kNoEntry;
};

}  // namespace ackboard
