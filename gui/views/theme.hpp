// Colours: calm ones and one accent. What matters is told by words and shapes too, never by a colour alone.
#pragma once

#include <imgui.h>

#include <string_view>

namespace ackboard {

struct Theme {
  ImU32 background;  // behind the boards
  ImU32 panel;       // behind lists and tables
  ImU32 card;        // parts, steps, fields
  ImU32 card_hovered;
  ImU32 border;
  ImU32 ink;  // under text: what is written down for good
  ImU32 text;
  ImU32 faint;   // of second rank
  ImU32 accent;  // a message, and the one main action
  ImU32 on_accent;
  ImU32 good;     // a right result
  ImU32 bad;      // damage
  ImU32 warning;  // a redelivery or a fault, as text or a line
  ImU32 gold;     // the fill of a redelivery or a star
  ImU32 pencil;   // stored or uncommitted data, and a side trip
  ImU32 shade;    // over what is behind a dialogue
  ImU32 outline;  // around a panel or card; transparent where its fill sets it off
  float border_width;
};

// Text on gold is dark in every theme.
inline constexpr ImU32 kOnGold = IM_COL32(0x0F, 0x14, 0x20, 0xFF);

Theme theme_of(std::string_view name);
// The colours and sizes of ImGui's own widgets; `scale` of the whole interface.
void apply_theme(const Theme& theme, float scale, bool is_for_fingers);
ImU32 faded(ImU32 colour, float alpha);

}  // namespace ackboard
