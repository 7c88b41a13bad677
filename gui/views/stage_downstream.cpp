// What lies behind the worker: its outbox, the relay, the second queue and the consumer of that queue.
// On a board without a relay, a scheduler takes that row.
#include <span>

#include "gui/views/stage_drawing.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

struct Station {
  std::string term, gloss;
  PartId part = kNoPart;
  std::vector<JobId> jobs{};
  JobId uncommitted = kNoJob;
};

void draw_station(const StageDrawing& drawing, const Station& station, Box box, const Scene* scene) {
  const Theme& theme = drawing.theme;
  const Signs& signs = drawing.signs;
  signs.panel(box.from, box.to, theme.panel,
              scene != nullptr && scene->is_down(station.part) ? theme.bad : theme.outline);
  const float left = box.from.x + drawing.px(12), room = box.to.x - left - drawing.px(4),
              radius = drawing.px(12);
  signs.words({left, box.from.y + drawing.px(8)}, kBodyText, theme.text, station.term, true, room);
  signs.lines({left, box.from.y + drawing.px(28)}, kSmallText, theme.faint, station.gloss, room);
  ImVec2 at(left + radius, box.to.y - radius - drawing.px(6));
  for (const JobId job : station.jobs) {
    if (at.x + radius < box.to.x) signs.payment(at, radius, job_number(job));
    at.x += radius * 2.2F;
  }
  if (station.uncommitted == kNoJob || at.x + radius >= box.to.x) return;
  signs.dashed_circle(at, radius, theme.pencil, 2);
  signs.centred(at, 13, theme.pencil, std::to_string(job_number(station.uncommitted)), true);
}

void draw_stations(const StageDrawing& drawing, std::span<const Station> stations, const Scene* scene) {
  const Box& row = drawing.layout.downstream;
  const std::size_t columns = drawing.layout.is_stacked ? 2 : stations.size();
  const float gap = drawing.px(drawing.layout.is_stacked ? 18 : 44), height = drawing.px(84);
  const float width = (row.width() + gap) / static_cast<float>(columns) - gap;
  for (std::size_t at = 0; at < stations.size(); ++at) {
    const Station& station = stations[at];
    const float x = row.from.x + (width + gap) * static_cast<float>(at % columns),
                y = at < columns ? row.from.y : row.to.y - height;
    draw_station(drawing, station, {{x, y}, {x + width, y + height}}, scene);
    if (at % columns > 0)
      drawing.signs.arrow({x - gap * 0.9F, y + height / 2}, {x - gap * 0.1F, y + height / 2},
                          drawing.theme.faint);
  }
}

// A deadline has a queue and a consumer of its own.
void draw_deadline(const StageDrawing& drawing, const Board& board, const Part& queue, const Scene* scene) {
  const PartId id = board.schedulers.front();
  const Link& link = board.links[index(board.queues[index(queue.queues.front())].consumers.front())];
  Station stations[] = {
      {say("Deadline"), say("after {1}", {exact_text(board.params<SchedulerParams>(id).older_than)}), id},
      {say("Queue"), queue.drafted, link.server},
      {say("Consumer"), board.parts[index(link.client)].drafted, link.client}};
  if (scene != nullptr) stations[0].jobs = scene->selected;
  draw_stations(drawing, stations, scene);
}

void draw_sweeper(const StageDrawing& drawing, const Board& board, const Scene* scene) {
  const PartId id = board.schedulers.front();
  const auto& params = board.params<SchedulerParams>(id);
  Station station{say("Sweeper: scans every {1}", {exact_text(params.every)}),
                  say("republishes unfinished payments after {1}", {exact_text(params.older_than)}), id};
  const PartId queue = board.links[index(board.parts[index(id)].links.front())].server;
  if (queue != broker_of(board)) return draw_deadline(drawing, board, board.parts[index(queue)], scene);
  if (scene != nullptr) station.jobs = scene->selected;
  const StageLayout& layout = drawing.layout;
  draw_station(drawing, station, {layout.downstream.from, {layout.worker.to.x, layout.downstream.to.y}},
               scene);
  const float x = layout.queue.middle().x;
  if (scene != nullptr && !layout.is_stacked)
    drawing.signs.arrow({x, layout.downstream.from.y}, {x, layout.queue.to.y - drawing.px(16)},
                        drawing.theme.faint);
}

}  // namespace

void draw_downstream(const StageDrawing& drawing, const Board& board, const Scene* scene) {
  const Box& row = drawing.layout.downstream;
  if (row.width() <= 0) return;
  const PartId relay = relay_of(board);
  if (relay == kNoPart && !board.schedulers.empty()) return draw_sweeper(drawing, board, scene);
  PartId broker = kNoPart, consumer = kNoPart;
  for (const Link& link : board.links) {
    if (link.client == relay && link.talk == Talk::publishing) broker = link.server;
  }
  for (const Link& link : board.links) {
    if (link.server == broker && link.talk == Talk::consuming) consumer = link.client;
  }
  if (consumer == kNoPart) return;
  Station stations[] = {{say("Outbox"), say("a table")},
                        {say("Relay"), say("publishes it"), relay},
                        {say("Queue"), board.parts[index(broker)].drafted, broker},
                        {say("Consumer"), board.parts[index(consumer)].drafted, consumer}};
  if (scene != nullptr) {
    stations[0].jobs = scene->outbox;
    stations[1].jobs = scene->relayed;
    for (const Kept& kept : scene->queue) {
      const bool has_arrived = scene->attempt({kept.message, kept.deliveries}) != nullptr;
      if (kept.broker == broker) stations[has_arrived ? 3 : 2].jobs.push_back(kept.job);
    }
    // The trace has no event for a row until it is committed.
    const Held* writer = scene->latest();
    if (writer != nullptr && writer->opened >= 0) {
      const int step = step_with(scene->steps_of(writer->part), StepRole::publishes);
      if (step > writer->opened && scene->standing(*writer) >= step && !writer->is_known)
        stations[0].uncommitted = writer->job;
    }
  }
  draw_stations(drawing, stations, scene);
}

}  // namespace ackboard
