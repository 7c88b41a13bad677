// Stars: won ones are full, the others empty.
#pragma once

#include <string>

#include "gui/views/ui.hpp"
#include "levels/level/judge.hpp"

namespace ackboard {

void draw_small_stars(const Ui& ui, ImVec2 middle, const Stars& stars);

inline std::string stars_text(const Stars& stars) {
  std::string text;
  for (const bool won : stars.won) text += won ? "★" : "☆";
  return text;
}

}  // namespace ackboard
