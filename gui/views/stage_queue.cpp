// The broker on the stage: a queue with its leases and dead letters, a webhook sender, or a topic.
#include <algorithm>
#include <numbers>

#include "gui/logic/partitions.hpp"
#include "gui/views/run_painter.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/broker.hpp"

namespace ackboard {

void RunPainter::draw_queue() {
  Box box = d_.layout.queue;
  const bool is_stacked = d_.layout.is_stacked;
  signs_.panel(box.from, box.to, theme_.panel, theme_.outline);
  const std::string title = queue_.is_sender       ? say("Webhook sender")
                            : queue_.has_positions ? say("Topic")
                                                   : say("Queue");
  const Duration lease = lease_of(board_, 1);
  const std::string rule =
      queue_.has_positions  ? say("| committed offset")
      : lease == Duration{} ? ""
      : queue_.is_sender    ? say("response timeout {1}", {exact_text(Quantity::duration, lease.count())})
                            : say("visibility timeout {1}", {exact_text(Quantity::duration, lease.count())});
  ImVec2 at(box.from.x + d_.px(10), box.from.y + d_.px(13));
  if (is_stacked) {
    signs_.beside(at, 14, theme_.text, title, true);
    at.x += signs_.size_of(14, title, true).x + d_.px(10);
  } else {
    draw_title(d_, box, title);
  }
  signs_.beside(at, 13, queue_.has_positions ? theme_.good : theme_.faint, rule, false,
                box.to.x - at.x - d_.px(4));
  if (is_stacked || !rule.empty()) box.from.y += d_.px(22);
  if (queue_.has_positions) return draw_topic(box);
  if (board_.params<BrokerParams>(broker_).dead_letter_queue) {
    const ImVec2 corner =
        is_stacked ? ImVec2(box.to.x - d_.px(136), box.from.y) : ImVec2(box.from.x, box.to.y - d_.px(58));
    draw_dead_letters({corner, box.to});
    is_stacked ? box.to.x = corner.x : box.to.y = corner.y;
  }
  draw_messages(box);
}

std::string RunPainter::queue_note(const Kept& kept) const {
  if (!kept.is_out) return kept.deliveries > 0 ? say("requeued") : std::string();
  if (lease_of(board_, kept.deliveries) > Duration{})
    return say("{1} left", {rounded_text(lease_left(kept) / 100ms * Duration{100ms})});
  return kept.deliveries > 1 ? say("redelivered") : say("no ack yet");
}

void RunPainter::draw_messages(Box box) {
  const bool is_stacked = d_.layout.is_stacked;
  const float step = d_.px(is_stacked ? 34 : 42);
  const auto fits = static_cast<std::size_t>(((is_stacked ? box.width() : box.height()) - d_.px(8)) / step);
  const auto all = static_cast<std::size_t>(std::count_if(
      scene_.queue.begin(), scene_.queue.end(), [&](const Kept& kept) { return kept.broker == broker_; }));
  ImVec2 at(box.from.x + d_.px(is_stacked ? 22 : 28), box.from.y + d_.px(28));
  std::size_t shown = 0;
  for (const Kept& kept : scene_.queue) {
    if (kept.broker != broker_) continue;
    if (++shown == fits && all > fits)
      return signs_.centred(at, 13, theme_.faint, say("+{1}", {all - fits + 1}), true);
    draw_kept(kept, at, d_.px(is_stacked ? 12 : 15));
    if (!is_stacked)
      signs_.beside({at.x + d_.px(26), at.y}, 13, theme_.faint, queue_note(kept), false,
                    box.to.x - at.x - d_.px(30));
    (is_stacked ? at.x : at.y) += step;
  }
}

void RunPainter::draw_dead_letters(Box box) {
  signs_.line(box.from, d_.layout.is_stacked ? ImVec2(box.from.x, box.to.y) : ImVec2(box.to.x, box.from.y),
              theme_.border);
  signs_.beside({box.from.x + d_.px(8), box.from.y + d_.px(12)}, 12, theme_.faint,
                queue_.is_sender ? say("failed deliveries") : say("dead-letter queue"), false,
                box.width() - d_.px(10));
  const std::vector<JobId>& dead = scene_.set_aside;
  const auto fits = static_cast<std::size_t>((box.width() - d_.px(8)) / d_.px(26));
  for (std::size_t at = 0; at < std::min(dead.size(), fits); ++at) {
    const ImVec2 middle(box.from.x + d_.px(19 + 26 * static_cast<float>(at)), box.from.y + d_.px(37));
    if (at + 1 == fits && dead.size() > fits)
      return signs_.centred(middle, 12, theme_.faint, say("+{1}", {dead.size() - at}), true);
    signs_.ring(middle, d_.px(11), job_number(dead[at]), theme_.warning);
  }
}

// Each partition is a column, or on a phone a row. A message stays in it after its offset is committed.
void RunPainter::draw_topic(Box box) {
  const std::vector<TopicPartition> partitions =
      topic_partitions(run_, d_.stage.film().entries_at(d_.stage.now()));
  const bool is_row = d_.layout.is_stacked;
  const float wide = (is_row ? box.height() : box.width()) / static_cast<float>(partitions.size());
  const float head = d_.px(is_row ? 116 : 46);
  std::size_t longest = 6;
  for (const TopicPartition& partition : partitions) longest = std::max(longest, partition.log.size());
  const float step = std::min(
      d_.px(44), ((is_row ? box.width() : box.height()) - head - d_.px(8)) / static_cast<float>(longest));
  const float radius = std::min({d_.px(15), step * 0.3F, wide * 0.4F});
  for (std::size_t at = 0; at < partitions.size(); ++at) {
    const TopicPartition& partition = partitions[at];
    const auto point = [&](float along, float beside = 0) {
      const float across = wide * (static_cast<float>(at) + 0.5F) + beside;
      return ImVec2(box.from.x + (is_row ? along : across), box.from.y + (is_row ? across : along));
    };
    signs_.centred(point(d_.px(is_row ? 40 : 14)), 12, theme_.text, say("partition {1}", {at}));
    if (partition.reader != kNoPart)
      signs_.centred(point(d_.px(is_row ? 92 : 30)), 12, theme_.faint,
                     "→ #" + std::to_string(replica_index(board_, partition.reader) + 1));
    for (std::size_t offset = 0; offset < partition.log.size(); ++offset) {
      const ImVec2 middle = point(head + step * (static_cast<float>(offset) + (is_row ? 0.62F : 0.5F)));
      signs_.right({middle.x - radius - d_.px(is_row ? 3 : 6), middle.y}, 11, theme_.faint,
                   std::to_string(offset));
      const auto kept = std::find_if(scene_.queue.begin(), scene_.queue.end(),
                                     [&](const Kept& each) { return each.message == partition.log[offset]; });
      if (kept != scene_.queue.end()) {
        draw_kept(*kept, middle, radius);
      } else {
        d_.list.AddCircleFilled(middle, radius, theme_.ink, 24);
        signs_.ring(middle, radius,
                    job_number(run_.playback.last_state().messages[index(partition.log[offset])].job),
                    theme_.ink);
      }
    }
    const float committed = head + step * static_cast<float>(partition.committed);
    signs_.line(point(committed, -wide * 0.42F), point(committed, wide * 0.42F), theme_.good, 3);
  }
}

void RunPainter::draw_kept(const Kept& kept, ImVec2 at, float radius) {
  if (kept.is_out)
    return signs_.ring(at, radius, job_number(kept.job), theme_.border), draw_lease(kept, at, radius);
  signs_.payment(at, radius, job_number(kept.job));
  if (kept.deliveries > 0) d_.list.AddCircle(at, radius + d_.px(3), theme_.warning, 32, d_.px(2));
}

Duration RunPainter::lease_left(const Kept& kept) const {
  const Time last = d_.stage.simulated();
  const Duration passed{static_cast<std::int64_t>(static_cast<double>((entry_.at - last).count()) * share_)};
  return std::max(Duration{}, lease_of(board_, kept.deliveries) - (last - kept.leased) - passed);
}

void RunPainter::draw_lease(const Kept& kept, ImVec2 at, float radius) {
  const Duration lease = lease_of(board_, kept.deliveries);
  if (lease == Duration{}) return;
  const float left = static_cast<float>(lease_left(kept).count()) / static_cast<float>(lease.count());
  constexpr float kTop = -std::numbers::pi_v<float> / 2;
  d_.list.PathArcTo(at, radius, kTop, kTop * (1 - 4 * left), 32);
  d_.list.PathStroke(left < 0.25F ? theme_.bad : theme_.good, 0, d_.px(3.5F));
}

}  // namespace ackboard
