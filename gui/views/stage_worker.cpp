// The worker on the stage: its steps light up as payments walk through them, and what it writes down.
#include <algorithm>
#include <optional>

#include "gui/logic/texts.hpp"
#include "gui/views/run_painter.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
// ---- the worker ----

float RunPainter::notes_height() const {
  const float notes = d_.layout.is_stacked ? 38 : 56;
  return d_.px((has_notes() ? notes : 6) + (board_.has_entities ? 28 : 0));
}

std::size_t RunPainter::lanes_of_replica() const {
  constexpr std::int64_t kMostLanes = 6;
  const auto& worker = board_.params<ConsumerParams>(worker_);
  return worker.replicas * worker.workers <= kMostLanes ? static_cast<std::size_t>(worker.workers) : 1;
}

std::size_t RunPainter::first_lane(PartId replica) const {
  return replica_index(board_, replica) * lanes_of_replica();
}

float RunPainter::disc() const { return std::min({d_.px(kDisc), rows_.lane * 0.42F, rows_.between * 0.48F}); }

void RunPainter::draw_lane_names() {
  const std::size_t threads = lanes_of_replica();
  for (std::size_t lane = 0; lane < rows_.lanes && rows_.lanes > 1; ++lane) {
    const bool is_down = std::any_of(scene_.broken.begin(), scene_.broken.end(), [&](const Broken& each) {
      return is_on_stage(board_, each.part) && first_lane(each.part) == lane - lane % threads;
    });
    std::string name = threads < rows_.lanes ? "#" + std::to_string(lane / threads + 1) : "";
    if (threads > 1) name += static_cast<char>('A' + lane % threads);
    const ImVec2 at(rows_.x(lane), d_.layout.worker.from.y + d_.px(12));
    is_down ? signs_.cross(at, d_.px(5), theme_.bad) : signs_.centred(at, 12, theme_.faint, name);
  }
}

bool RunPainter::has_notes() const {
  return std::any_of(steps_.begin(), steps_.end(),
                     [](const StepLine& step) { return deduplicates(step.role); });
}

const Broken* RunPainter::dead_worker() const {
  for (const Broken& each : scene_.broken) {
    if (is_on_stage(board_, each.part)) return &each;
  }
  return nullptr;
}

void RunPainter::draw_worker() {
  Box box = d_.layout.worker;
  if (!has_notes() && !board_.has_entities)
    box.to.y = std::min(box.to.y, rows_.y(static_cast<int>(steps_.size()) - 1) + rows_.between * 0.8F);
  const Broken* dead = dead_worker();
  draw_title(d_, box, worker_title(board_));
  signs_.panel(box.from, box.to, theme_.panel, dead != nullptr ? theme_.bad : theme_.outline, 12,
               dead != nullptr ? 2 : 1);
  // Where others go on, one that is down is marked above its lane once its crash was seen.
  const bool others_work = dead != nullptr && entry_.what != What::crashed &&
                           entry_.what != What::rolled_back && !attempts_.empty();
  if (dead != nullptr && !d_.layout.is_stacked && rows_.lanes == 1)
    signs_.right({box.to.x, d_.layout.titles + d_.px(10)}, 14, theme_.bad, say("down"));
  if (others_work) dead = nullptr;
  draw_steps_frame(d_, rows_, steps_);
  draw_lane_names();
  for (std::size_t at = 0; at < steps_.size(); ++at) draw_step(static_cast<int>(at), dead);
  draw_attempts();
  if (dead != nullptr) draw_crash(*dead);
  if (has_notes()) draw_notes();
  const float y = box.to.y - notes_height() + d_.px(14);
  if (const std::optional<std::int64_t> balance = scene_.balance()) {
    const bool is_harmed = entry_.what == What::update_lost || entry_.what == What::overdrawn;
    signs_.beside({box.from.x + d_.px(18), y}, 16, is_harmed ? theme_.bad : theme_.text,
                  say("Balance: {1}", {dollars(*balance)}), true);
  } else if (board_.has_versions) {
    draw_versions(y);
  }
}

void RunPainter::draw_step(int step, const Broken* dead) {
  const bool is_dim = dead != nullptr && dead->job != kNoJob && step > dead->after;
  const bool was_done = std::any_of(attempts_.begin(), attempts_.end(),
                                    [&](const Standing& each) { return each.held.done >= step; });
  const bool is_now = std::any_of(attempts_.begin(), attempts_.end(),
                                  [&](const Standing& each) { return each.step() == step; });
  const float y = rows_.y(step), half = std::min(rows_.between * 0.46F, d_.px(30));
  const Box& box = d_.layout.worker;
  if (is_now && dead == nullptr)
    d_.list.AddRectFilled({rows_.dot - d_.px(22), y - half}, {box.to.x - d_.px(8), y + half},
                          theme_.card_hovered, d_.px(4));
  const ImU32 colour = is_dim                                    ? faded(theme_.faint, 0.5F)
                       : was_done || is_now || attempts_.empty() ? theme_.text
                                                                 : theme_.faint;
  for (std::size_t lane = 0; lane < rows_.lanes; ++lane) {
    const bool is_past = std::any_of(attempts_.begin(), attempts_.end(), [&](const Standing& each) {
      return each.lane == lane && each.held.done >= step;
    });
    d_.list.AddCircleFilled({rows_.x(lane), y}, d_.px(5), is_past ? theme_.faint : theme_.panel, 20);
    d_.list.AddCircle({rows_.x(lane), y}, d_.px(5), theme_.faint, 20, d_.px(2));
  }
  draw_step_words(d_, steps_[static_cast<std::size_t>(step)],
                  {{rows_.name, y - rows_.between / 2}, {box.to.x - d_.px(10), y + rows_.between / 2}},
                  colour, is_dim ? colour : theme_.faint);
}

float RunPainter::work_share(const Held& held) const {
  const bool is_its = entry_.message == held.key.message && entry_.delivery == held.key.delivery;
  const bool ends_work =
      entry_.what == What::effect_done || entry_.what == What::applied || entry_.what == What::applied_again;
  return is_its && ends_work ? share_ : 0.04F;
}

// While an entry is shown, its payment goes to the step that the entry is about.
std::vector<RunPainter::Standing> RunPainter::attempts() const {
  constexpr float kOnTheWay = 0.3F;  // of the time of the entry
  std::vector<Standing> all;
  std::optional<Scene> after;
  for (const Held& held : scene_.held) {
    if (!held.runs || scene_.is_down(held.part) || !is_on_stage(board_, held.part)) continue;
    const int last = static_cast<int>(steps_.size()) - 1;
    Standing standing{held, static_cast<float>(std::clamp(scene_.standing(held), 0, last)),
                      first_lane(held.part) + std::min(held.seat, lanes_of_replica() - 1)};
    if (entry_.message == held.key.message && entry_.delivery == held.key.delivery && share_ < 1) {
      after = scene_;
      after->take(entry_);
      const Held* next = after->attempt(held.key);
      if (next != nullptr && next->done > held.done) {
        const float gone = d_.ui.reduced_motion ? 1 : std::min(1.0F, share_ / kOnTheWay);
        standing.row += (static_cast<float>(std::min(next->done, last)) - standing.row) * gone;
      }
      if (next != nullptr && share_ >= kOnTheWay) standing.held.is_known = next->is_known;
      if (standing.held.is_known && next != nullptr) standing.held.done = next->done;
    }
    all.push_back(standing);
  }
  return all;
}

void RunPainter::draw_attempts() {
  for (const Standing& standing : attempts_) {
    const auto is_beside = [&](const Standing& each) {
      return each.lane == standing.lane && each.step() == standing.step();
    };
    if (&*std::find_if(attempts_.begin(), attempts_.end(), is_beside) != &standing) continue;
    draw_attempt(standing);
    // Threads that share a lane.
    if (const auto count = std::count_if(attempts_.begin(), attempts_.end(), is_beside); count > 1)
      signs_.centred({rows_.x(standing.lane), rows_.y(standing.step()) + disc() + d_.px(9)}, 12,
                     theme_.accent, say("+{1}", {count - 1}), true);
  }
}

void RunPainter::draw_attempt(const Standing& standing) {
  const Held& held = standing.held;
  const float x = rows_.x(standing.lane);
  const float y = rows_.first + rows_.between * standing.row;
  if (held.opened >= 0) draw_open(standing);
  const bool is_long =
      standing.step() > held.done && has_effect(steps_[static_cast<std::size_t>(standing.step())].role);
  if (is_long && rows_.lanes == 1) {
    const float half = std::min(rows_.between * 0.46F, d_.px(30)), from = rows_.dot - d_.px(22);
    const float to = from + (d_.layout.worker.to.x - d_.px(8) - from) * work_share(held);
    signs_.line({from, y + half - d_.px(1)}, {to, y + half - d_.px(1)}, theme_.accent, 3);
  }
  if (held.is_known) draw_skip(held);
  signs_.payment({x, y}, disc(), job_number(held.job), held.key.delivery > 1);
  for (const Kept& kept : scene_.queue) {
    if (kept.message == held.key.message && kept.is_out && kept.deliveries == held.key.delivery)
      draw_lease(kept, {x, y}, disc() + d_.px(1));
  }
  if (held.is_late) d_.list.AddCircle({x, y}, disc() + d_.px(1), theme_.bad, 32, d_.px(3.5F));
  if (held.failed) signs_.cross({x, y}, d_.px(10), theme_.bad);
  if (held.read && !held.waits && !held.is_late)
    signs_.centred({x, y + disc() + d_.px(10)}, 13, theme_.text, dollars(*held.read), true);
  if (held.waits || (held.is_late && rows_.lane > d_.px(36)))
    signs_.centred({x, y + disc() + d_.px(12)}, 12, held.waits ? theme_.warning : theme_.bad,
                   held.waits ? say("waits") : say("late"), true);
}

void RunPainter::draw_open(const Standing& standing) {
  const Held& held = standing.held;
  const float x = rows_.lanes > 1 ? rows_.x(standing.lane) : rows_.dot - d_.px(34);
  const float from = rows_.y(held.opened), to = rows_.first + rows_.between * standing.row;
  signs_.line({x, from - d_.px(2)}, {x, to}, theme_.pencil, 4);
  signs_.line({x, from}, {x + d_.px(12), from}, theme_.pencil, 4);
}

void RunPainter::draw_skip(const Held& held) {
  const int ack = step_with(steps_, StepRole::acknowledges);
  if (ack <= held.done || held.done < 0) return;
  const float x = d_.layout.worker.to.x - d_.px(16);
  const float from = rows_.y(held.done), to = rows_.y(ack);
  signs_.line({x - d_.px(12), from}, {x, from}, theme_.good, 3);
  signs_.line({x, from}, {x, to}, theme_.good, 3);
  signs_.arrow({x, to}, {x - d_.px(16), to}, theme_.good);
}

void RunPainter::draw_crash(const Broken& dead) {
  const Box& box = d_.layout.worker;
  const float y =
      dead.job == kNoJob ? rows_.y(0) - rows_.between / 2 : rows_.y(dead.after) + rows_.between / 2;
  const bool is_crash = entry_.what == What::crashed;
  const float share = is_crash && !d_.ui.reduced_motion ? share_ : 1;
  if (dead.opened >= 0) {
    const float x = rows_.lanes > 1 ? rows_.x(first_lane(dead.part)) : rows_.dot - d_.px(34),
                from = rows_.y(dead.opened);
    signs_.dashed({x, y - d_.px(6)}, {x, from + d_.px(8)}, theme_.pencil, 4);
    d_.list.AddTriangleFilled({x, from - d_.px(6)}, {x - d_.px(8), from + d_.px(8)},
                              {x + d_.px(8), from + d_.px(8)}, theme_.pencil);
  }
  signs_.zigzag({box.from.x - d_.px(12), y}, {box.to.x + d_.px(12), y}, share, theme_.bad);
  if (dead.job != kNoJob && dead.after >= 0) {
    const ImVec2 at(rows_.x(first_lane(dead.part)), rows_.y(dead.after));
    d_.list.AddCircleFilled(at, disc(), theme_.panel, 32);
    d_.list.AddCircle(at, disc(), theme_.bad, 32, d_.px(2));
    signs_.cross(at, d_.px(7), theme_.bad);
  }
  const ImVec2 room = signs_.size_of(15, say("CRASH"), true);
  const ImVec2 middle(box.to.x - d_.px(30) - room.x / 2, y);
  d_.list.AddRectFilled({middle.x - room.x / 2 - d_.px(14), y - d_.px(15)},
                        {middle.x + room.x / 2 + d_.px(14), y + d_.px(15)}, theme_.bad, d_.px(5));
  signs_.centred(middle, 15, theme_.on_accent, say("CRASH"), true);
}

// ---- what is written down ----

void RunPainter::draw_notes() {
  const Box& box = d_.layout.worker;
  std::vector<PartId> keepers;
  for (const Note& note : scene_.notes) {
    if (board_.parts[index(note.keeper)].role == Role::consumer && !is_on_stage(board_, note.keeper))
      continue;
    if (std::find(keepers.begin(), keepers.end(), note.keeper) == keepers.end())
      keepers.push_back(note.keeper);
  }
  std::sort(keepers.begin(), keepers.end());
  if (keepers.empty()) keepers.push_back(kNoPart);
  const float all = d_.px(d_.layout.is_stacked ? 38 : 56), top = box.to.y - all;
  signs_.line({box.from.x + d_.px(16), top}, {box.to.x - d_.px(16), top}, theme_.border, 1.5F);
  const float height = (all - d_.px(4)) / static_cast<float>(keepers.size());
  for (std::size_t at = 0; at < keepers.size(); ++at)
    draw_notes_of(keepers[at], keepers.size() > 1, top + d_.px(2) + height * (static_cast<float>(at) + 0.5F),
                  std::min(height - d_.px(2), d_.px(28)));
}

// A value is named after the event that wrote it.
void RunPainter::draw_versions(float y) {
  std::string events;
  for (const JobId job : scene_.versions)
    events.append(events.empty() ? "" : ", ") += job == kNoJob ? "–" : std::to_string(job_number(job));
  const bool is_stale = std::any_of(scene_.versions.begin(), scene_.versions.end(), [&](JobId job) {
    return job != kNoJob && scene_.customers[index(job)].overwrote;
  });
  signs_.beside({d_.layout.worker.from.x + d_.px(18), y}, 14, is_stale ? theme_.bad : theme_.text,
                say("Stored version: event {1}", {events}), true, d_.layout.worker.width() - d_.px(30));
}

void RunPainter::draw_notes_of(PartId keeper, bool is_one_of_several, float y, float side) {
  const Box& box = d_.layout.worker;
  const std::string label = is_one_of_several                          ? board_.parts[index(keeper)].name
                            : step_with(steps_, StepRole::custom) >= 0 ? say("Cache keys")
                                                                       : say("Dedup table");
  signs_.beside({box.from.x + d_.px(18), y}, is_one_of_several ? 12 : 14, theme_.text, label, true,
                d_.px(100));
  const float from = box.from.x + d_.px(122);
  std::vector<const Note*> notes;
  for (const Note& note : scene_.notes) {
    if (note.keeper == keeper) notes.push_back(&note);
  }
  const float step = side + d_.px(6);
  const auto fits = static_cast<std::size_t>(std::max(1.0F, (box.to.x - d_.px(12) - from) / step));
  std::size_t first = notes.size() > fits ? notes.size() - fits + 1 : 0;
  float x = from;
  if (first > 0) signs_.centred({x + side / 2, y}, 13, theme_.faint, "…", true), x += step;
  for (; first < notes.size(); ++first, x += step)
    draw_note(*notes[first], {{x, y - side / 2}, {x + side, y + side / 2}});
}

void RunPainter::draw_note(const Note& note, Box box) {
  const std::string number = std::to_string(job_number(note.job));
  const float size = number.size() > 2 ? 10 : 13;
  // The number that stopped a repeat flashes.
  const bool flashes = finds_key(entry_.what) && entry_.job == note.job;
  if (note.is_claim) {
    d_.list.AddRect(box.from, box.to, theme_.warning, d_.px(3), 0, d_.px(2));
    return signs_.centred(box.middle(), size, theme_.warning, number, true);
  }
  if (note.ink == Writing::ink) {
    d_.list.AddRectFilled(box.from, box.to, flashes ? theme_.text : theme_.ink, d_.px(3));
    return signs_.centred(box.middle(), size, flashes ? theme_.background : theme_.text, number, true);
  }
  const bool is_erased = note.ink == Writing::erased;
  signs_.dashed_box(box.from, box.to, is_erased ? faded(theme_.pencil, 0.6F) : theme_.pencil);
  signs_.centred(box.middle(), size, is_erased ? faded(theme_.pencil, 0.6F) : theme_.pencil, number,
                 !is_erased);
  if (is_erased) signs_.line({box.from.x, box.middle().y}, {box.to.x, box.middle().y}, theme_.pencil, 2);
}

// ---- on pause: between any two steps that are still to come, the worker can be made to crash ----

void RunPainter::draw_gaps() {
  const Held* held = scene_.latest();
  const float x = d_.layout.worker.to.x - d_.px(24);
  for (int step = held != nullptr ? std::max(0, held->done + 1) : 1 << 20;
       step < static_cast<int>(steps_.size()); ++step) {
    const float y = rows_.y(step) + rows_.between / 2;
    const float radius = std::min(d_.px(13), rows_.between * 0.42F), wide = d_.px(22);
    const Touched touched =
        touch(d_.ui, "crash after " + std::to_string(step + 1), {{x - wide, y - wide}, {x + wide, y + wide}},
              later("The worker dies here"));
    signs_.dashed({rows_.dot + d_.px(12), y}, {x - radius - d_.px(4), y},
                  faded(theme_.bad, touched.hovered ? 1.0F : 0.45F));
    d_.list.AddCircleFilled({x, y}, radius, theme_.panel, 28);
    d_.list.AddCircle({x, y}, radius, theme_.bad, 28, d_.px(touched.hovered ? 3 : 1.8F));
    signs_.cross({x, y}, radius * 0.42F, theme_.bad, 2.5F);
    if (touched.pressed) crashes_after = step;
  }
}

}  // namespace ackboard
