#include "gui/views/stage_layout.hpp"

#include <algorithm>
#include <cmath>

namespace ackboard {
namespace {

const ImVec2 kColumnsRoom{1024, 720};  // for which the columns are made, and stacked boxes, at scale 1
const ImVec2 kStackedRoom{390, 844};

float lerp(float from, float to, float share) { return from + (to - from) * share; }

StageLayout in_columns(float width, float height, float voice, bool has_relay) {
  StageLayout layout;
  // From 1024 to 1280 the queue and the ways grow; beyond, the margins do.
  const float share = std::clamp((width - 1024) / 256, 0.0F, 1.0F);
  const float beside = std::max(0.0F, (width - 1480) / 2);
  const float wider = std::max(0.0F, std::min(width, 1480.0F) - 1280);
  const float bottom = height - 72;
  const float titles = std::max(146.0F, 68 + voice + 8);
  const auto column = [&](float from, float to) {
    return Box{{beside + from, titles + 30}, {beside + to, bottom - (has_relay ? 104 : 16)}};
  };
  layout.margin = beside + lerp(20, 24, share);
  layout.top = {{0, 0}, {width, 48}};
  layout.headline = {layout.margin, 68};
  layout.queue = column(lerp(20, 24, share), lerp(170, 200, share));
  layout.worker = column(lerp(280, 400, share) + wider * 0.4F, lerp(668, 836, share) + wider * 0.6F);
  layout.customers = column(lerp(720, 904, share) + wider * 0.7F, lerp(1004, 1256, share) + wider);
  layout.palette = column(lerp(20, 24, share), lerp(264, 376, share) + wider * 0.3F);
  layout.bottom = {{0, bottom}, {width, height}};
  if (has_relay) layout.downstream = {{layout.margin, bottom - 92}, {layout.customers.to.x, bottom - 12}};
  layout.titles = titles;
  return layout;
}

StageLayout stacked(float width, float height, Act act, float voice, float palette_height, bool has_relay) {
  StageLayout layout;
  layout.is_stacked = true;
  layout.margin = 18;
  const float left = 18, right = width - 18, bottom = height - 72;
  layout.top = {{0, 0}, {width, 48}};
  layout.headline = {left, 62};
  layout.queue = {{left, 164}, {right, 240}};
  const bool has_queue = act == Act::run || act == Act::arrival;
  const bool has_row = has_relay && has_queue;
  const float customers = bottom - (has_row ? 72 : 128);
  const float below_voice = std::max(act == Act::verdict ? 110.0F : 156.0F, 62 + voice + 12);
  const float worker = has_queue ? 320 : below_voice + (act == Act::verdict ? 0.0F : 22.0F);
  const float palette = std::max(worker + 150, bottom - palette_height - 8);
  layout.worker = {{left, worker},
                   {right, palette_height > 0 ? palette - 30 : customers - (has_row ? 100 : 30)}};
  if (has_row) layout.downstream = {{left, customers - 92}, {right, customers - 28}};
  layout.palette = {{left, palette}, {right, bottom - 8}};
  layout.customers = {{left, customers}, {right, bottom - 14}};
  layout.bottom = {{0, bottom}, {width, height}};
  layout.titles = 0;
  return layout;
}

void scale(Box& box, float by) {
  for (ImVec2* corner : {&box.from, &box.to})
    *corner = {std::round(corner->x * by), std::round(corner->y * by)};
}

}  // namespace

bool is_stacked(ImVec2 room, float scale) { return room.x / scale < kLeastColumns && room.y > room.x; }

float stage_scale(ImVec2 room, float wanted, float monitor) {
  const bool is_for_the_hand = room.x < room.y && room.x / monitor < kLeastColumns;
  const ImVec2 made_for = is_for_the_hand ? kStackedRoom : kColumnsRoom;
  const float fits = std::min(room.x / made_for.x, room.y / made_for.y);
  return std::clamp(wanted > 0 ? std::min(wanted, fits) : fits, 0.6F, 4.0F);
}

StageLayout lay_out_stage(const Ui& ui, ImVec2 room, Act act, float voice, float palette, bool has_relay) {
  const float width = room.x / ui.scale, height = room.y / ui.scale;
  StageLayout layout =
      is_stacked(room, ui.scale)
          ? stacked(width, height, act, voice / ui.scale, palette / ui.scale, has_relay)
          : in_columns(width, height, act == Act::run || act == Act::arrival ? 0 : voice / ui.scale,
                       has_relay && act != Act::verdict);
  for (Box* box : {&layout.top, &layout.queue, &layout.worker, &layout.customers, &layout.palette,
                   &layout.downstream, &layout.bottom})
    scale(*box, ui.scale);
  layout.headline = {layout.headline.x * ui.scale, layout.headline.y * ui.scale};
  layout.margin *= ui.scale;
  layout.titles *= ui.scale;
  return layout;
}

PaletteSize palette_size(const Ui& ui, bool is_stacked, ImVec2 room, std::size_t steps, std::size_t knobs) {
  PaletteSize size;
  size.gap = ui.px(6);
  size.columns = is_stacked ? 2 : 1;
  size.is_split = steps > 0 && knobs > 0 && steps + knobs > (is_stacked ? 7 : 6);
  const auto rows = [&](std::size_t count) {
    const std::size_t needed = (count + size.columns - 1) / size.columns;
    return static_cast<float>(needed);
  };
  const bool is_wide =
      is_stacked ? room.x >= ui.px(2 * kWideKnob + 6) : size.is_split || room.x >= ui.px(kWideKnob);
  size.knob = ui.px(is_wide ? 54 : 72);
  const float for_knobs = rows(knobs) * (size.knob + size.gap);
  const float for_steps = room.y + size.gap - (size.is_split ? 0 : for_knobs);
  size.tile =
      is_stacked ? ui.px(54) : std::min(ui.px(64), for_steps / std::max(1.0F, rows(steps)) - size.gap);
  size.height = rows(steps) * (size.tile + size.gap);
  size.height = size.is_split ? std::max(size.height, for_knobs) + ui.px(18) : size.height + for_knobs;
  return size;
}

}  // namespace ackboard
