// What befell a job on its way: what was lost or crashed, why it was published again, and what it waited for.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "explain/story/chronicle.hpp"
#include "explain/story/draft.hpp"

namespace ackboard {

// "the confirm of job 3 was lost at 0.001 s"; of `own`: "its confirm was lost at 0.001 s"; "payments crashed
// at 0.9 s after step `ack` of job 3".
void say_crash_or_loss(StoryDraft& draft, const Chronicle& chronicle, EntryId id, JobId own);

// Whether that was not lost alone. The loss of a connection is noted right after what it was lost with.
bool took_its_connection(const Chronicle& chronicle, EntryId lost);

// Whether these users learn whether the broker has what they publish.
bool awaits_confirms(const Part& users);

// One clause: why a publish was not confirmed by `then`, an entry that followed from that.
void say_why_unconfirmed(StoryDraft& draft, const Chronicle& chronicle, const PublishTrack& publish,
                         EntryId then);

// The job's previous publish on the same route, as an index into JobTrack::publishes; `publish` itself if it
// is the first.
std::size_t publish_before(const Chronicle& chronicle, const JobTrack& track, std::size_t publish);

// Two clauses: why the publish before was not confirmed, and that the users published the job again.
// `publish`: an index into JobTrack::publishes, not the first. `before`: the one it repeats. `meanwhile`: a
// clause of what happened before that, told in the order of time unless it is told already.
void say_published_again(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                         std::size_t publish, std::size_t before);
void say_published_again(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track,
                         std::size_t publish, std::size_t before, const StoryDraft& meanwhile);

// What befell a job on its way to where it was at some moment, told in the order of time: clauses of a draft.
// What is added waits until a clause of something later is told.
class Road {
 public:
  // Keeps references to all.
  Road(StoryDraft& draft, const Chronicle& chronicle, const JobTrack& track)
      : draft_(draft), chronicle_(chronicle), track_(track) {}

  static constexpr std::uint32_t kAllDeliveries = UINT32_MAX;
  static constexpr EntryId kAtTheEnd{UINT32_MAX};

  // What comes later than that is not told.
  void end_at(EntryId end) { end_ = end; }
  [[nodiscard]] bool has_come(EntryId id) const { return id != kNoEntry && (end_ == kNoEntry || id <= end_); }

  // Adds the deliveries of a message, those before this number, that came back for good.
  void add_comebacks(const MessageTrack& message, std::uint32_t number = kAllDeliveries);
  // Of a job that came through itself: adds what of others it had to wait for before `limit`; kNoEntry: up to
  // the end.
  void add_losses(bool crashes_only, EntryId limit);
  [[nodiscard]] bool has_comebacks() const { return !back_.empty(); }

  // Why it was published again, each time up to that publish. Returns the last that had come.
  std::size_t say_publishes(std::size_t last);
  // One clause of its publish, if that has come. {1} is the time.
  void say_publish(EntryId id, const char* words);
  // What was added and came before that moment, so far as it is not told yet.
  void say_meanwhile(EntryId moment);
  // Whether some clause tells why it was published again, or not stored.
  [[nodiscard]] bool tells_publishing() const;

 private:
  void say_publish_after(std::size_t at);
  [[nodiscard]] bool could_hold_up(EntryId id, EntryId limit) const;

  StoryDraft& draft_;
  const Chronicle& chronicle_;
  const JobTrack& track_;
  std::vector<DeliveryTrack> back_;  // that came back, not told yet
  std::vector<EntryId> losses_;      // of others, not told yet
  EntryId end_ = kNoEntry;
};

}  // namespace ackboard
