// Reads the text of the last frame from ImGui's vertices, so that it finds text whichever function drew it.
// Screen readers get this text in a browser, and the tests check it.
#pragma once

#include <imgui.h>

#include <string>
#include <vector>

namespace ackboard {

struct ScreenLine {
  std::string text;
  ImVec2 from, to;               // the box of the line, whose height tells the size of its text
  const char* window = nullptr;  // the name of ImGui's window
};
std::vector<ScreenLine> placed_lines_on_screen(ImVec2 from = {-FLT_MAX, -FLT_MAX},
                                               ImVec2 to = {FLT_MAX, FLT_MAX});

// Returns the lines in the order of drawing, as UTF-8. A line is a run of adjacent words at one height.
std::vector<std::string> lines_on_screen();

// Returns only the text that starts between two corners.
std::vector<std::string> lines_on_screen(ImVec2 from, ImVec2 to);

}  // namespace ackboard
