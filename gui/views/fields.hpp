// The input widgets of panels and dialogs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/views/ui.hpp"
#include "io/document/document.hpp"
#include "sim/catalog.hpp"

namespace ackboard {

class Player;

// Calls `apply` with a changed text when the user presses Enter, or leaves the field in any way but by
// Escape. That may be in a later frame, so `apply` must not refer to local variables.
using TextSetter = std::function<void(const std::string&)>;
void text_field(Ui& ui, const std::string& name, const std::string& shown, float width,
                const TextSetter& apply, const std::string& hint = {});

// A switch with its translated label beside it. Returns whether it was pressed.
bool switch_field(Ui& ui, const std::string& label, const std::string& name, bool is_on, ImU32 colour = 0,
                  float width = 0);

struct FieldChoice {
  std::string name, label;  // of the widget, and as translated
};
// A drop-down list as wide as the room that is left. Returns the index of the choice that was clicked.
std::optional<std::size_t> choice_field(Ui& ui, const std::string& name, const std::string& shown,
                                        const std::vector<FieldChoice>& choices);

// The title of a panel or dialog. Returns whether its ✗ was pressed.
bool title_row(Ui& ui, std::string_view title, std::string_view close_name);

struct ParamField {
  const ParamSpec& spec;
  std::string name;                  // of the widget
  Node written;                      // null if the document does not state the parameter
  Value usual;                       // what holds then
  std::vector<std::string> parts{};  // the choices of a parameter that names a part
};

// Begins the table that draw_param() fills. If it returns true, end it with ImGui::EndTable().
bool begin_params();
// Draws the row in which a part or a handler is renamed.
void name_row(Ui& ui, const std::string& widget, const std::string& name, const TextSetter& rename);
// Draws one row. `set` gets a new, valid value, as in text_field(); a null node restores the default.
void draw_param(Player& player, const ParamField& field, const std::function<void(Node)>& set);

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
