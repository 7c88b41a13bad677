// Reads the text of the last frame from ImGui's vertices, so that it finds text whichever function drew it.
// Screen readers get this text in a browser, and the tests check it.
#pragma once

#include <imgui.h>

#include <string>
#include <vector>

namespace ackboard {

// Returns the lines in the order of drawing, as UTF-8. A line is a run of adjacent words at one height.
std::vector<std::string> lines_on_screen();

// Returns only the text that starts between two corners.
std::vector<std::string> lines_on_screen(ImVec2 from, ImVec2 to);

}  // namespace ackboard
