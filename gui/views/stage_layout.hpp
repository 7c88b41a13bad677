// Where things stand on the stage of a level: in columns or, on a narrow screen, one above the other.
// Nothing shrinks. If the content needs more height than the window has, the stage grows and scrolls.
#pragma once

#include <algorithm>

#include "gui/logic/stage.hpp"
#include "gui/views/ui.hpp"

namespace ackboard {

struct StageLayout {
  bool is_stacked = false;
  Box body;  // below the headline; it ends where the content does
  Box queue;
  Box worker;
  Box customers;
  Box palette;       // what to build with, where the queue stood
  Box downstream;    // the outbox and what follows it; empty if it is not shown
  float titles = 0;  // where the titles of the columns begin

  // Makes the worker at least this high, and moves what stands below it.
  void give_worker(float height);
  void reach(float bottom) { body.to.y = std::max(body.to.y, bottom); }
};

// `has_relay`: the board has a relay or a scheduler, which needs a row of its own.
StageLayout lay_out_stage(const Ui& ui, Box body, Act act, bool has_relay);

}  // namespace ackboard
