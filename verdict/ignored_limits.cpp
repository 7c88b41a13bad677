#include "verdict/ignored_limits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "explain/story/chronicle.hpp"
#include "explain/time/replay.hpp"

namespace ackboard {
namespace {

// Follows a run, and keeps the highest amount that one ignored limit would have had to allow.
class LimitWatch {
 public:
  LimitWatch(const IgnoredLimit& limit, const Simulation& run) : limit_(limit), run_(run) {}

  void read(const Entry& entry) {
    if (entry.message == kNoMessage) return;
    const Part& part = run_.board().parts[index(entry.part)];
    const bool is_here = part.first_replica == index(limit_.part);
    const bool begins = is_here && entry.what == (part.role == Role::broker ? What::sent : What::received);
    switch (limit_.on) {
      case IgnoredLimit::On::attempts:
        return begins ? reach(entry.delivery) : void();
      case IgnoredLimit::On::time_unacknowledged:
        return read_delivery(entry, begins);
      case IgnoredLimit::On::messages_in_flight:
        return is_here ? count(entry, begins, !is_in(entry, MessageState::unsettled)) : void();
      case IgnoredLimit::On::queue_length:
        return is_here ? count(entry, entry.what == What::stored, removes_message(entry.what)) : void();
    }
  }

  [[nodiscard]] bool is_exceeded() const { return highest_ > limit_.amount; }

 private:
  void reach(std::int64_t amount) { highest_ = std::max(highest_, amount); }

  void read_delivery(const Entry& entry, bool begins) {
    const std::pair delivery(entry.message, entry.delivery);
    if (begins) began_[delivery] = entry.at;
    const auto began = began_.find(delivery);
    if (began == began_.end()) return;
    reach((entry.at - began->second).count());
    if (entry.what == What::settled) began_.erase(began);
  }

  [[nodiscard]] const MessageRow& message_of(const Entry& entry) const {
    return run_.state().messages[index(entry.message)];
  }
  [[nodiscard]] bool is_in(const Entry& entry, MessageState state) const {
    return message_of(entry).state == state;
  }

  void count(const Entry& entry, bool enters, bool leaves) {
    std::set<MessageId>& counted = counted_[message_of(entry).queue];
    if (enters) counted.insert(entry.message);
    reach(std::ssize(counted));
    if (leaves) counted.erase(entry.message);
  }

  const IgnoredLimit& limit_;
  const Simulation& run_;
  std::int64_t highest_ = 0;
  std::map<std::pair<MessageId, std::uint32_t>, Time> began_;
  std::map<QueueId, std::set<MessageId>> counted_;
};

bool run_exceeds(const Board& board, std::uint64_t seed, const IgnoredLimit& limit) {
  const RunRecipe recipe{&board, seed};
  RunPass pass(recipe, Keep::entries);
  LimitWatch watch(limit, pass.simulation());
  while (!watch.is_exceeded() && pass.step()) {
    for (const Entry& entry : pass.entries()) watch.read(entry);
  }
  return watch.is_exceeded();
}

}  // namespace

std::vector<std::string> doubts_about_exceeded_limits(const Variant& variant, std::uint64_t seed) {
  std::vector<std::string> doubts;
  for (const IgnoredLimit& limit : variant.ignored_limits) {
    if (run_exceeds(variant.board, seed, limit))
      doubts.push_back("the run exceeded " + limit.words + ", which " + limit.why);
  }
  return doubts;
}

std::vector<std::string> doubts_about_unsearched_limits(const Variant& variant) {
  std::vector<std::string> doubts;
  doubts.reserve(variant.ignored_limits.size());
  for (const IgnoredLimit& limit : variant.ignored_limits)
    doubts.push_back("faults can exceed " + limit.words + ", which " + limit.why);
  return doubts;
}

}  // namespace ackboard
