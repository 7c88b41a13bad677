// Input widgets that the workbench and the editor share.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/views/ui.hpp"
#include "io/document/document.hpp"
#include "sim/catalog.hpp"

namespace ackboard {

class Player;

// Returns the new text when the user presses Enter or leaves the field. Escape discards it.
std::optional<std::string> text_field(Ui& ui, const std::string& name, const std::string& shown, float width,
                                      const std::string& hint = {});

struct ParamField {
  const ParamSpec& spec;
  std::string name;                  // of the widget
  Node written;                      // null if the document does not state the parameter
  Value usual;                       // what holds then
  std::vector<std::string> parts{};  // the choices of a parameter that names a part
};

// Begins the table that draw_param() fills. If it returns true, end it with ImGui::EndTable().
bool begin_params();
// Draws one row. Returns a new, valid value; a null node restores the default.
std::optional<Node> draw_param(Player& player, const ParamField& field);

// Draws a button beside the previous one if it fits there, and on a new line otherwise. `label` is
// translated.
bool flowing_button(Ui& ui, const std::string& label, const std::string& name, bool is_first,
                    ButtonLook look = ButtonLook::plain, const char* hint = nullptr);
// Draws a small ✗ at the end of the line.
bool remove_button(Ui& ui, const std::string& name);
// The width that is left on a line that ends with remove_button().
float width_beside_remove_button(const Ui& ui);

// Lets one finger scroll the current window. Call it after the window's contents.
void scroll_by_dragging();

}  // namespace ackboard
