// Draws a run on the stage: the queue, what is on its way, the worker with its steps, the way of the money.
#pragma once

#include <optional>
#include <vector>

#include "gui/views/stage_drawing.hpp"

namespace ackboard {

inline constexpr float kDisc = 17;  // the radius of a payment, before the scale

class RunPainter {
 public:
  explicit RunPainter(const StageDrawing& drawing);
  void draw();

  // What was pressed; it changes the run, so it waits until all is drawn.
  std::optional<Travel> lost;
  std::optional<int> crashes_after;

 private:
  // Only the message that is to be lost, and whose money it is about.
  void light_up(const Travel& wanted);
  static float share_of(const StageDrawing& drawing);
  [[nodiscard]] std::vector<StepLine> lines() const;

  // ---- the queue ----
  [[nodiscard]] std::string queue_note(const Kept& kept) const;
  void draw_queue();
  void draw_messages(Box box);
  void draw_dead_letters(Box box);
  void draw_topic(Box box);
  void draw_kept(const Kept& kept, ImVec2 at, float radius);
  // The time until its lease ends. The clock moves on while an entry is shown.
  [[nodiscard]] Duration lease_left(const Kept& kept) const;
  // A ring around a message that shrinks as its lease runs out.
  void draw_lease(const Kept& kept, ImVec2 at, float radius);

  // ---- the ways between queue and worker ----
  // The answer leaves at the step `ack`, so that an early one is seen to leave early.
  [[nodiscard]] Track way(bool back) const;
  void draw_ways();
  // What a worker has taken and not begun stands at its door.
  void draw_buffer();
  void draw_travel(const Travel& travel);
  void draw_broken(ImVec2 at, const Travel& travel, std::uint32_t number, bool is_answer);
  // On pause, and where the first level asks for it, a message can be lost by a click.
  void offer_loss(const Travel& travel, const Flight& flight, ImVec2 at, float radius, bool is_answer);
  // Questions to somebody else's system and its answers cross the wall beside the customers.
  void draw_request(const Travel& travel, const Lane& lane, const Flight& flight);

  // ---- the worker ----
  [[nodiscard]] float notes_height() const;
  [[nodiscard]] bool has_notes() const;
  [[nodiscard]] const Broken* dead_worker() const;
  // Each thread of each replica has a lane. If there are too many, the threads of a replica share one.
  [[nodiscard]] std::size_t lanes_of_replica() const;
  [[nodiscard]] std::size_t first_lane(PartId replica) const;
  [[nodiscard]] float disc() const;
  void draw_lane_names();
  void draw_worker();
  void draw_step(int step, const Broken* dead);
  // How far the step is on which an attempt works: it is over when its entry has been shown.
  [[nodiscard]] float work_share(const Held& held) const;
  // An attempt and the row at which its payment is: between two while it goes on.
  struct Standing {
    Held held;
    float row = 0;
    std::size_t lane = 0;
    [[nodiscard]] int step() const { return static_cast<int>(row + 0.5F); }
  };
  [[nodiscard]] std::vector<Standing> attempts() const;
  void draw_attempts();
  void draw_attempt(const Standing& standing);
  // The open transaction grows with the payment; after a crash it runs back up.
  void draw_open(const Standing& standing);
  // Its number was there: past all that lies between, to the end.
  void draw_skip(const Held& held);
  void draw_crash(const Broken& dead);

  // ---- what is written down ----
  void draw_notes();
  void draw_versions(float y);
  void draw_notes_of(PartId keeper, bool is_one_of_several, float y, float side);
  void draw_note(const Note& note, Box box);

  // ---- the way of the money ----
  // From the step that takes it to the customer.
  [[nodiscard]] Track money_way(JobId job) const;
  void draw_money();
  [[nodiscard]] bool has_erased_money(const Entry& entry) const;

  // ---- on pause: between any two steps that are still to come, the worker can be made to crash ----
  void draw_gaps();

  const StageDrawing& d_;
  const Theme& theme_;
  const Scene& scene_;
  const BoardRun& run_;
  const Board& board_;
  Beat beat_;
  Entry entry_;
  float share_;
  Signs signs_;
  PartId worker_, broker_;
  const QueueKind& queue_;
  std::vector<StepLine> steps_;
  Rows rows_;
  std::vector<Standing> attempts_;
  bool said_again_ = false;  // once is enough
};

}  // namespace ackboard
