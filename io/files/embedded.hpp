// Files that are part of the program: nothing is read from a file system.
#pragma once

#include <span>
#include <string_view>

namespace ackboard {

struct EmbeddedFile {
  std::string_view name;  // without the extension
  std::string_view text;
};

// scenarios/designs: boards to copy, by name.
std::span<const EmbeddedFile> design_files();
std::span<const EmbeddedFile> template_key_files();  // io/import/template_keys.json
// cli/starter.json alone: a scenario with comments, to begin with.
std::span<const EmbeddedFile> starter_files();
std::span<const EmbeddedFile> mini_board_files();  // scenarios/mini-board.json
// levels/data/census.json alone.
std::span<const EmbeddedFile> census_files();
// gui/texts: what the player says in other languages than English, by their codes, as GNU gettext compiles
// it.
std::span<const EmbeddedFile> catalog_files();
// web/page: what a page is made from: page.html, style.css and script.js.
std::span<const EmbeddedFile> page_files();

}  // namespace ackboard
