#include "tests/support/trace_jobs.hpp"

#include <algorithm>

namespace ackboard {
namespace {

class StoryReader {
 public:
  explicit StoryReader(const Board& board) : board_(board) {
    story_.jobs.resize(board.jobs);
    for (const char* counted : {"deliveries", "redeliveries", "dead_lettered", "suppressed", "effects",
                                "duplicates", "queue_peak"}) {
      story_.counts[counted] = 0;
    }
  }

  void read(std::size_t position, const Entry& entry) {
    switch (entry.what) {
      case What::published:
        return publish(position, entry);
      case What::slowed:  // a publish on its way: what follows from it follows from that
        if (entry.message == kNoMessage)
          slowed_[EntryId{static_cast<std::uint32_t>(position + 1)}] = entry.cause;
        return;
      case What::publish_lost:
      case What::refused:
      case What::ignored:
      case What::unrouted:
        job(entry).publishes_on_the_way.erase(publish_behind(entry));
        return;
      case What::stored:
        return store(entry);
      case What::confirmed:
        job(entry).confirmed = true;
        return;
      case What::told_failed:
        ++job(entry).told_failed;
        return;
      case What::sent:
        ++story_.counts["deliveries"];
        story_.counts["redeliveries"] += std::int64_t{entry.delivery > 1};
        return send(entry);
      case What::received:
        for (auto& from : travelling_) from.second.erase({entry.job, {entry.message, entry.delivery}});
        return;
      case What::connection_lost:
        if (board_.links[entry.detail].talk == Talk::consuming) lose_what_travels(entry.part);
        return;
      case What::subscribed:
        if (board_.links[entry.detail].talk == Talk::consuming) disconnected_.erase(client_of(entry));
        return;
      case What::delivery_lost:
      case What::discarded:
      case What::attempt_stopped:
      case What::attempt_ended:
        of_queue(entry).at_consumer.erase({entry.message, entry.delivery});
        return;
      case What::settled:
      case What::dropped:
      case What::lost_in_crash:
      case What::skipped:
        return let_go(entry);
      case What::reopened:
        return hold(entry);
      case What::dead_lettered:
        ++story_.counts["dead_lettered"];
        of_queue(entry).set_aside[entry.message] = entry.at;
        return let_go(entry);
      case What::redriven:
        --story_.counts["dead_lettered"];
        of_queue(entry).set_aside.erase(entry.message);
        return hold(entry);
      case What::suppressed:
        if (job(entry).with_effect.count({entry.message, entry.delivery}) == 0) ++story_.counts["suppressed"];
        return;
      case What::applied:
      case What::applied_again:
        return apply(position, entry);
      default:
        return;
    }
  }

  TraceStory take() { return std::move(story_); }

 private:
  JobStory& job(const Entry& entry) { return story_.jobs[index(entry.job)]; }

  void publish(std::size_t position, const Entry& entry) {
    if (board_.parts[index(entry.part)].role == Role::publisher) ++job(entry).publishes;
    job(entry).publishes_on_the_way.insert(EntryId{static_cast<std::uint32_t>(position + 1)});
    if (job(entry).first_published) return;
    job(entry).publish_position = position;
    job(entry).first_published = entry.at;
  }

  QueueStory& of_queue(const Entry& entry) { return job(entry).queues[queues_.at(entry.message)]; }

  [[nodiscard]] EntryId publish_behind(const Entry& entry) const {
    const auto slowed = slowed_.find(entry.cause);
    return slowed == slowed_.end() ? entry.cause : slowed->second;
  }

  // One message for each queue of the broker, in their order.
  void store(const Entry& entry) {
    const std::vector<QueueId>& queues = board_.parts[index(entry.part)].queues;
    queues_[entry.message] = queues[stored_[entry.cause]++];
    job(entry).publishes_on_the_way.erase(publish_behind(entry));
    hold(entry);
  }

  void hold(const Entry& entry) {
    of_queue(entry).at_broker.insert(entry.message);
    ++story_.held;
    story_.counts["queue_peak"] = std::max(story_.counts["queue_peak"], story_.held);
  }

  void let_go(const Entry& entry) {
    story_.last_let_go = entry.at;
    // With `auto_ack`, a consumer can still reject a message whose offset it has committed.
    if (of_queue(entry).at_broker.erase(entry.message) == 0) return;
    --story_.held;
  }

  [[nodiscard]] PartId client_of(const Entry& entry) const { return board_.links[entry.detail].client; }

  // What a broker sends before it knows that the connection is lost will be discarded.
  void send(const Entry& entry) {
    if (disconnected_.count(client_of(entry)) != 0) return;
    of_queue(entry).at_consumer.insert({entry.message, entry.delivery});
    travelling_[client_of(entry)].insert({entry.job, {entry.message, entry.delivery}});
  }

  // A client discards what arrives by a connection that it knows to be lost.
  void lose_what_travels(PartId client) {
    for (const auto& [job, delivery] : travelling_[client])
      story_.jobs[index(job)].queues[queues_.at(delivery.first)].at_consumer.erase(delivery);
    travelling_[client].clear();
    disconnected_.insert(client);
  }

  void apply(std::size_t position, const Entry& entry) {
    ++story_.counts["effects"];
    job(entry).with_effect.insert({entry.message, entry.delivery});
    if (++job(entry).effects[entry.detail] > 1) ++story_.counts["duplicates"];
    if (job(entry).effects[entry.detail] > 1) return;
    job(entry).with_new_effect.insert({entry.message, entry.delivery});
    if (job(entry).effects.size() < board_.effects_of(entry.job).size()) return;
    job(entry).applied = entry.at;
    job(entry).applied_position = position;
    if (job(entry).publish_position < latest_applied_) story_.order_kept = false;
    latest_applied_ = job(entry).publish_position;
  }

  TraceStory story_;
  const Board& board_;
  std::map<MessageId, QueueId> queues_;
  std::map<EntryId, EntryId> slowed_;      // by the entry that says so, the publish
  std::map<EntryId, std::size_t> stored_;  // messages of each publish, so far
  std::map<PartId, std::set<std::pair<JobId, DeliveryKey>>> travelling_;  // by client
  std::set<PartId> disconnected_;                                         // until the broker has them again
  std::size_t latest_applied_ = 0;  // the place of the publish of the job that was applied last
};

}  // namespace

TraceStory read_story(std::span<const Entry> trace, const Board& board) {
  StoryReader reader(board);
  for (std::size_t at = 0; at < trace.size(); ++at) reader.read(at, trace[at]);
  return reader.take();
}

}  // namespace ackboard
