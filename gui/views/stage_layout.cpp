#include "gui/views/stage_layout.hpp"

namespace ackboard {
namespace {

constexpr float kStation = 84;  // the height of a row of `downstream`

StageLayout in_columns(const Ui& ui, Box body, bool has_relay) {
  StageLayout layout;
  const float top = body.from.y + ui.px(34), below = has_relay ? ui.px(kStation + 12) : 0;
  body.to.y = std::max(body.to.y, top + ui.px(340) + below);
  const auto column = [&](float from, float to) {
    return Box{{body.from.x + body.width() * from, top},
               {body.from.x + body.width() * to, body.to.y - below}};
  };
  layout.queue = column(0, 0.17F);
  layout.palette = column(0, 0.29F);
  layout.worker = column(0.31F, 0.67F);
  layout.customers = column(0.72F, 1);
  if (has_relay) layout.downstream = {{body.from.x, body.to.y - ui.px(kStation)}, body.to};
  layout.body = body;
  return layout;
}

StageLayout stacked(const Ui& ui, Box body, bool is_running, bool has_relay) {
  StageLayout layout;
  layout.is_stacked = true;
  float y = body.from.y;
  const auto row = [&](float above, float height) {
    y += ui.px(above + height);
    return Box{{body.from.x, y - ui.px(height)}, {body.to.x, y}};
  };
  if (is_running) layout.queue = row(0, 78);
  layout.worker = row(is_running ? 72 : 30, 0);
  if (is_running && has_relay) layout.downstream = row(12, 2 * kStation + 8);
  layout.palette = layout.customers = row(34, 0);
  layout.body = body;
  return layout;
}

}  // namespace

void StageLayout::give_worker(float height) {
  const float more = std::max(0.0F, height - worker.height());
  for (Box* box : {&worker, &customers, &palette, &downstream}) box->to.y += more;
  downstream.from.y += more;
  if (is_stacked) {
    customers.from.y = palette.from.y += more;
  } else {
    queue.to.y += more;
    body.to.y += more;
  }
}

StageLayout lay_out_stage(const Ui& ui, Box body, Act act, bool has_relay) {
  StageLayout layout = ui.is_narrow ? stacked(ui, body, act == Act::run || act == Act::arrival, has_relay)
                                    : in_columns(ui, body, has_relay);
  layout.titles = body.from.y;
  return layout;
}

}  // namespace ackboard
