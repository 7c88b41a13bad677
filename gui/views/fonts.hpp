// The fonts, in the sizes that are used.
#pragma once

#include <imgui.h>

#include <vector>

#include "gui/views/imgui_compat.hpp"

namespace ackboard {

// The player's text sizes, in CSS pixels before the scale.
inline constexpr float kSmallText = 13, kBodyText = 15, kLargeText = 18, kTitleText = 24, kHeroText = 34;

// ImGui measures a font by its line's height. This returns that height in pixels for the nearest of the sizes
// above, so no caller can introduce another size.
float line_height(float size, float scale);

struct Fonts {
  ImFont* body = nullptr;
  ImFont* small = nullptr;
  ImFont* bold = nullptr;
  ImFont* title = nullptr;  // large
  ImFont* code = nullptr;   // monospaced

  // For text of any height, as on a board that is zoomed: the smallest that need not be drawn larger than it
  // is, which would blur it.
  [[nodiscard]] ImFont* regular_for(float height) const;
  [[nodiscard]] ImFont* bold_for(float height) const;

  std::vector<ImFont*> regulars, bolds;  // by size
};

// Loads Inter into ImGui's atlas, anew for each scale; ImGui's own font where it is not installed.
// Whoever draws has to make the texture of the atlas afterwards.
Fonts load_fonts(float scale);

}  // namespace ackboard
