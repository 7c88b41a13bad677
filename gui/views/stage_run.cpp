// A run on the stage: the queue, what is on its way to the worker and back, and the way of the money.
#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/logic/texts.hpp"
#include "gui/views/run_painter.hpp"
#include "gui/views/stage_actions.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
RunPainter::RunPainter(const StageDrawing& drawing)
    : d_(drawing),
      theme_(drawing.theme),
      scene_(drawing.stage.scene()),
      run_(drawing.stage.run()),
      board_(run_.playback.board()),
      beat_(drawing.stage.film().beat_at(drawing.stage.now())),
      entry_(run_.playback.entry(beat_.entry)),
      share_(share_of(drawing)),
      signs_(drawing.signs),
      worker_(worker_of(board_)),
      broker_(broker_of(board_)),
      queue_(*board_.parts[index(broker_)].queue_kind),
      steps_(lines()),
      rows_(rows_of(
          drawing, steps_, {drawing.px(10), notes_height()},
          lanes_of_replica() * static_cast<std::size_t>(board_.params<ConsumerParams>(worker_).replicas))),
      attempts_(attempts()) {}

void RunPainter::draw() {
  draw_queue();
  draw_worker();
  draw_ways();
  draw_money();
  draw_downstream(d_, board_, &scene_);
  draw_customers(d_, d_.layout.customers, scene_, Customers::now);
  if (const Travel* wanted = d_.stage.to_lose()) light_up(*wanted);
  if (!d_.stage.is_playing() && d_.stage.act() == Act::run) draw_gaps();
}

void RunPainter::light_up(const Travel& wanted) {
  const ImVec2 room = ImGui::GetIO().DisplaySize;
  d_.list.AddRectFilled({0, d_.layout.is_stacked ? d_.layout.queue.from.y : d_.layout.titles},
                        {room.x, d_.layout.is_stacked ? d_.layout.worker.to.y : d_.layout.body.to.y},
                        faded(theme_.background, 0.55F));
  draw_travel(wanted);
  if (d_.layout.is_stacked) return;
  draw_customers(d_, d_.layout.customers, scene_, Customers::now,
                 run_.flights.lanes()[wanted.lane].flights[wanted.flight].job);
}

float RunPainter::share_of(const StageDrawing& drawing) {
  const Beat& beat = drawing.stage.film().beat_at(drawing.stage.now());
  if (beat.lasts <= Duration{}) return 1;
  const double gone = static_cast<double>((drawing.stage.now() - beat.from).count()) /
                      static_cast<double>(beat.lasts.count());
  return static_cast<float>(std::clamp(gone, 0.0, 1.0));
}

std::vector<StepLine> RunPainter::lines() const {
  std::vector<StepLine> lines =
      stage_lines(run_.playback.variant().document, board_.parts[index(worker_)].drafted, &queue_);
  // A narrow screen needs the room for the customers.
  for (StepLine& line : lines) {
    if (d_.layout.is_stacked) line.term = line.does = "";
  }
  return lines;
}

// ---- the ways between queue and worker ----

Track RunPainter::way(bool back) const {
  const Box &queue = d_.layout.queue, &worker = d_.layout.worker;
  if (d_.layout.is_stacked) {
    const float x = back ? queue.from.x + queue.width() * 0.8F : queue.from.x + queue.width() * 0.2F;
    const ImVec2 above(x, queue.to.y + d_.px(4)), below(x, worker.from.y - d_.px(back ? 6 : 24));
    return back ? Track{below, above} : Track{above, below};
  }
  const int ack = step_with(steps_, StepRole::acknowledges);
  float y = back ? rows_.y(ack >= 0 ? ack : static_cast<int>(steps_.size()) - 1) : rows_.y(0);
  if (back && ack == 0) y += rows_.between * 0.45F;
  const ImVec2 left(queue.to.x + d_.px(8), y), right(worker.from.x - d_.px(8), y);
  return back ? Track{right, left} : Track{left, right};
}

void RunPainter::draw_ways() {
  const bool waits = d_.stage.to_lose() != nullptr;
  const ImU32 colour = waits ? faded(theme_.faint, 0.5F) : faded(theme_.faint, 0.7F);
  for (const bool back : {false, true}) signs_.arrow(way(back).from, way(back).to, colour);
  draw_buffer();
  for (const Travel* travel : d_.stage.film().under_way(d_.stage.now())) {
    if (!waits || travel->lane != d_.stage.to_lose()->lane || travel->flight != d_.stage.to_lose()->flight)
      draw_travel(*travel);
  }
}

void RunPainter::draw_buffer() {
  const Track in = way(false);
  float along = d_.px(18);
  std::size_t more = 0;
  for (const Held& held : scene_.held) {
    if (held.runs || !is_on_stage(board_, held.part)) continue;
    const bool fits = along < (d_.layout.is_stacked ? d_.px(110) : std::abs(in.to.x - in.from.x) - d_.px(20));
    if (!fits) {
      ++more;
      continue;
    }
    const ImVec2 at = d_.layout.is_stacked ? ImVec2(in.to.x + d_.px(14) + along, in.to.y - d_.px(12))
                                           : ImVec2(in.to.x - along, in.to.y - d_.px(24));
    signs_.payment(at, d_.px(11), job_number(held.job), held.key.delivery > 1);
    if (held.is_late) d_.list.AddCircle(at, d_.px(13), theme_.bad, 24, d_.px(2.5F));
    along += d_.px(27);
  }
  if (more > 0)
    signs_.centred({in.from.x + d_.px(14), in.to.y + d_.px(d_.layout.is_stacked ? -34 : 16)}, 13,
                   theme_.faint, say("+{1}", {more}), true);
}

void RunPainter::draw_travel(const Travel& travel) {
  const Lane& lane = run_.flights.lanes()[travel.lane];
  const Flight& flight = lane.flights[travel.flight];
  const bool is_answer = lane.kind == Crossing::acknowledgment;
  if (!is_on_stage(board_, board_.links[index(lane.link)].client)) return;
  if (lane.kind == Crossing::request || lane.kind == Crossing::answer)
    return draw_request(travel, lane, flight);
  if (!is_answer && lane.kind != Crossing::delivery) return;
  const Duration now = d_.stage.now();
  const ImVec2 at = way(is_answer).at(travel.place(now));
  const std::uint32_t number = job_number(flight.job);
  const float radius = d_.px(is_answer ? 19 : kDisc);
  if (travel.most < 1 && now > travel.to) return draw_broken(at, travel, number, is_answer);
  const bool again = flight.number > 1 && !is_answer;
  if (is_answer) {
    signs_.answer(at, radius, number, d_.layout.is_stacked);
  } else {
    signs_.payment(at, radius, number, again);
  }
  // Beside the disc on a phone, where the queue is right above.
  const ImVec2 above(at.x, at.y - d_.px(36)), beside(at.x - d_.px(52), at.y);
  const bool is_first = !std::exchange(said_again_, again || said_again_);
  if (again && is_first)
    signs_.centred(d_.layout.is_stacked ? beside : above, 15, theme_.warning, say("again"), true);
  offer_loss(travel, flight, at, radius, is_answer);
}

void RunPainter::draw_broken(ImVec2 at, const Travel& travel, std::uint32_t number, bool is_answer) {
  const auto fallen = static_cast<float>(static_cast<double>((d_.stage.now() - travel.to).count()) /
                                         static_cast<double>(kBreakTime.count()));
  if (is_answer) return signs_.broken_answer(at, d_.px(19), fallen);
  signs_.payment({at.x, at.y + (d_.ui.reduced_motion ? 0 : d_.px(24) * fallen)}, d_.px(kDisc), number, false,
                 1 - fallen);
  signs_.cross(at, d_.px(7), theme_.bad);
}

void RunPainter::offer_loss(const Travel& travel, const Flight& flight, ImVec2 at, float radius,
                            bool is_answer) {
  const Travel* wanted = d_.stage.to_lose();
  const bool is_wanted = wanted != nullptr && wanted->lane == travel.lane && wanted->flight == travel.flight;
  const bool can_break =
      !d_.stage.is_playing() && d_.stage.act() == Act::run && travel.most == 1 && d_.stage.now() < travel.to;
  if (!is_wanted && !can_break) return;
  const float wide = std::max(radius * 1.5F, d_.px(22));
  const std::string name =
      std::string(is_answer ? "lose answer " : "lose payment ") + std::to_string(job_number(flight.job));
  const Touched touched =
      touch(d_.ui, name, Box{at, at}.grown(wide), is_wanted ? nullptr : later("This gets lost"));
  const auto beat = static_cast<float>(0.5 + 0.5 * std::sin(d_.ui.seconds * 4));
  const float pulse = d_.ui.reduced_motion ? 0 : d_.px(6) * beat;
  d_.list.AddCircle(at, radius * 1.6F, touched.hovered ? theme_.text : theme_.faint, 40, d_.px(2));
  if (is_wanted) {
    d_.list.AddCircle(at, radius * 1.9F + pulse, faded(theme_.text, 0.6F), 40, d_.px(1.5F));
    signs_.centred({at.x, at.y + radius * 1.9F + d_.px(d_.layout.is_stacked ? 18 : 30)}, kBodyText,
                   theme_.good, say("“{1} is done”", {job_number(flight.job)}), true);
  }
  if (touched.pressed) lost = travel;
}

void RunPainter::draw_request(const Travel& travel, const Lane& lane, const Flight& flight) {
  if (board_.parts[index(board_.links[index(lane.link)].server)].role != Role::called || d_.layout.is_stacked)
    return;
  const bool back = lane.kind == Crossing::answer;
  const Track over = money_way(flight.job);
  const ImVec2 at = back ? over.at(1 - travel.place(d_.stage.now())) : over.at(travel.place(d_.stage.now()));
  if (travel.most < 1 && d_.stage.now() > travel.to) return signs_.cross(at, d_.px(7), theme_.bad);
  if (back) {
    signs_.answer(at, d_.px(13), job_number(flight.job));
  } else {
    signs_.payment(at, d_.px(12), job_number(flight.job), flight.request > 1);
  }
  offer_loss(travel, flight, at, d_.px(13), back);
}

// ---- the way of the money ----

Track RunPainter::money_way(JobId job) const {
  const Box &worker = d_.layout.worker, &customers = d_.layout.customers;
  const auto all = static_cast<float>(scene_.customers.size());
  const float step = std::min(customers.height() / all, d_.px(51));
  const bool has_rows = scene_.customers.size() <= 12;
  const float y = has_rows ? customers.from.y + step * (static_cast<float>(index(job)) + 0.45F)
                           : customers.from.y + d_.px(120);
  int at = step_with(steps_, is_elsewhere(board_) ? StepRole::calls : StepRole::applies);
  at = std::max(at, 0);
  // A refund leaves from its own step.
  for (const Standing& each : attempts_) {
    if (each.held.job == job && steps_[static_cast<std::size_t>(each.step())].compensates) at = each.step();
  }
  return {{worker.to.x + d_.px(4), rows_.y(at)}, {customers.from.x - d_.px(4), y}};
}

void RunPainter::draw_money() {
  if (d_.layout.is_stacked) return;
  const bool elsewhere = is_elsewhere(board_);
  if (elsewhere) {  // a wall: beyond it are somebody else's books
    const float x = (d_.layout.worker.to.x + d_.layout.customers.from.x) / 2;
    for (const float side : {-4.5F, 4.5F})
      signs_.line({x + d_.px(side), d_.layout.titles + d_.px(4)}, {x + d_.px(side), d_.layout.customers.to.y},
                  theme_.faint, 4);
  }
  const bool is_effect =
      entry_.what == What::effect_done || entry_.what == What::applied || entry_.what == What::applied_again;
  const bool is_back = entry_.what == What::rolled_back;
  if (entry_.job == kNoJob || beat_.lasts <= Duration{} || share_ >= 1 || !(is_effect || is_back)) return;
  if (is_effect && entry_.detail != money_of(board_)) return;
  const Track over = money_way(entry_.job);
  if (elsewhere) {
    if (is_effect) signs_.arrow(over.from, over.to, theme_.text);
    return;
  }
  if (is_back && !has_erased_money(entry_)) return;
  const bool in_pencil = entry_.what == What::effect_done || is_back;
  const ImU32 colour = in_pencil ? theme_.pencil : theme_.text;
  signs_.arrow(is_back ? over.from : over.to, is_back ? over.to : over.from, faded(colour, 0.7F), in_pencil);
  const float eased = 1 - (1 - share_) * (1 - share_);
  const ImVec2 at = over.at(is_back ? eased : 1 - eased);
  d_.list.AddCircleFilled(at, d_.px(18), theme_.background, 32);
  if (in_pencil) {
    signs_.dashed_circle(at, d_.px(18), colour, 2);
  } else {
    d_.list.AddCircle(at, d_.px(18), colour, 32, d_.px(2));
  }
  signs_.centred(at, 12, colour, "$20", true);
}

bool RunPainter::has_erased_money(const Entry& entry) const {
  const std::vector<Taken>& taken = scene_.customers[index(entry.job)].taken;
  return std::any_of(taken.begin(), taken.end(), [&](const Taken& each) {
    return each.by == AttemptKey{entry.message, entry.delivery} && each.effect == money_of(board_) &&
           each.ink != Writing::ink;
  });
}
void draw_run(const StageDrawing& drawing) {
  RunPainter painter(drawing);
  painter.draw();
  if (painter.lost) return lose_on_stage(drawing.player, *painter.lost);
  if (painter.crashes_after) crash_on_stage(drawing.player, *painter.crashes_after);
}

}  // namespace ackboard
