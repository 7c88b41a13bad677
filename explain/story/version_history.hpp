// Which version each `set` write of a run stored; see sim/versions.hpp.
#pragma once

#include <map>
#include <set>
#include <tuple>

#include "explain/story/chronicle.hpp"

namespace ackboard {

class VersionHistory {
 public:
  struct Write {
    std::uint32_t version = 0;
    EntryId fetched = kNoEntry;  // kNoEntry: it is the version of the job
    EntryId entry = kNoEntry;
  };

  explicit VersionHistory(const Chronicle& chronicle);  // keeps a reference

  // 0 if the job has not arrived.
  [[nodiscard]] std::uint32_t version_of(JobId job) const;
  // The version that the event fetched or wrote; 0 for other events.
  [[nodiscard]] std::uint32_t version_at(EntryId id) const {
    const auto found = versions_at_.find(id);
    return found == versions_at_.end() ? 0 : found->second;
  }
  [[nodiscard]] bool is_waived(JobId job, std::uint8_t effect) const {
    return waived_.contains({job, effect});
  }
  // In the order of time, without the skipped ones.
  [[nodiscard]] std::span<const Write> writes_to(std::size_t cell) const;

 private:
  void read(EntryId id);
  void read_write(EntryId id);
  [[nodiscard]] const std::vector<BoardStep>& steps_behind(EntryId id) const;

  const Chronicle& chronicle_;
  std::vector<std::uint32_t> versions_;  // by job
  std::vector<std::uint32_t> newest_;    // by entity
  std::map<std::tuple<MessageId, std::uint32_t, std::uint8_t>, Write>
      fetches_;                                       // by delivery and read column
  std::map<std::size_t, std::vector<Write>> writes_;  // by cell
  std::set<std::pair<JobId, std::uint8_t>> waived_;
  std::map<EntryId, std::uint32_t> versions_at_;
};

}  // namespace ackboard
