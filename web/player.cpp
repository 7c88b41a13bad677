// The player on a page: a canvas, WebGL 2, and what play.js hands on. gui/app is the same with a window.
//
// Sizes are in pixels of the screen; `scale` says how many there are to one of the page.
#include <emscripten.h>
#include <emscripten/html5.h>
#include <GLES3/gl3.h>
#include <imgui.h>
#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/logic/input_queue.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/imgui_compat.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_text.hpp"
#include "web/catalogs.hpp"
#include "gui/logic/board_link.hpp"
#include "gui/logic/written_text.hpp"

// NOLINTBEGIN: what these do is JavaScript
EM_JS(void, page_copy, (const char* text), { Module.page.copy(UTF8ToString(text)); });
EM_JS(void, page_paste, (), { Module.page.paste(); });
EM_JS(void, page_open_file, (), { Module.page.openFile(); });
EM_JS(void, page_cursor, (const char* name), { Module.page.cursor(UTF8ToString(name)); });
EM_JS(void, page_set_theme, (const char* name), { Module.page.setTheme(UTF8ToString(name)); });
EM_JS(void, page_leave, (), { Module.page.leave(); });
EM_JS(void, page_bring_catalog, (const char* code), { Module.page.bringCatalog(UTF8ToString(code)); });
EM_JS(void, page_set_address, (const char* address), { Module.page.setAddress(UTF8ToString(address)); });
EM_JS(void, page_describe, (const char* lines, const char* focus, const char* notice, const char* hint), {
  Module.page.describe(...[lines, focus, notice, hint].map(text => UTF8ToString(text)));
});
// NOLINTEND

namespace ackboard {
namespace {

constexpr Duration kLongestFrame = 100ms;  // longer pauses are not made up for: the boards would jump
constexpr Duration kIdleFrame = 250ms;     // while nothing moves and nobody does anything
constexpr Duration kDescribeEvery = 500ms;
constexpr int kFramesAfterInput = 6;

struct BrowserPage {
  Player player;
  InputQueue input;
  std::string clipboard;
  Duration last{}, drawn{};
  int frames_wanted = kFramesAfterInput;
  std::string seen;
  std::string_view catalog;  // that was sent for last
  std::uint32_t picture = 0;  // a hash of what the canvas shows
  std::uint32_t described_picture = 0;
  Duration described{};
  bool has_address = false;
  const Level* level_in_address = nullptr;
  std::optional<std::string> link_in_address;
};
BrowserPage* page = nullptr;  // as long as the browser's page

const char* cursor_name(ImGuiMouseCursor cursor) {
  switch (cursor) {
    case ImGuiMouseCursor_TextInput:
      return "text";
    case ImGuiMouseCursor_ResizeAll:
      return "move";
    case ImGuiMouseCursor_ResizeNS:
      return "ns-resize";
    case ImGuiMouseCursor_ResizeEW:
      return "ew-resize";
    case ImGuiMouseCursor_Hand:
      return "pointer";
    default:
      return "default";
  }
}

void add_input(const InputEvent& event) {
  page->frames_wanted = kFramesAfterInput;
  page->input.add(event);
}

void feed_imgui() {
  ImGuiIO& io = ImGui::GetIO();
  for (const InputEvent& event : page->input.next_frame()) {
    page->frames_wanted = kFramesAfterInput;
    switch (event.what) {
      case InputEvent::What::pointer:
        feed_pointer({static_cast<float>(event.code), static_cast<float>(event.scan_code)});
        break;
      case InputEvent::What::button:
        feed_button(event.code, event.down);
        break;
      case InputEvent::What::text:
        io.AddInputCharacter(static_cast<unsigned int>(event.code));
        break;
      case InputEvent::What::key: {
        const KeyPress press{static_cast<Key>(event.code), (event.modifiers & 1) != 0,
                             (event.modifiers & 2) != 0, (event.modifiers & 4) != 0};
        feed_modifiers(press.control, press.shift, press.alt);
        feed_key(press.key, event.down);
        if (event.down) page->player.press(press);
        break;
      }
    }
  }
}

void load_fonts_again(Player& player) {
  player.ui.fonts = load_fonts(player.ui.scale);
  upload_font_texture();
  player.fonts_are_old = false;
  page->picture = 0;
}

// The player's own dialogs list folders, and a page has none: the browser's take their place.
void replace_file_dialogs(Player& player) {
  if (player.overlay == Overlay::open_file) {
    player.overlay = Overlay::none;
    page_open_file();
  } else if (player.overlay == Overlay::save_file) {
    player.overlay = Overlay::none;
    const std::string file = player.session.name() + ".json";
    if (const auto saved = player.session.save(file); !saved) player.tell(saved.error(), true);
  }
}

void bring_language(const Player& player) {
  const std::string& language = player.settings.language;
  const std::string_view missing = catalog_to_bring(language == "system" ? player.system_language : language);
  if (!missing.empty() && missing != page->catalog) page_bring_catalog(std::string(missing).c_str());
  page->catalog = missing;
}

std::uint32_t hash_of(const ImDrawData& drawn) {
  std::uint32_t hash = XXH32(&drawn.DisplaySize, sizeof drawn.DisplaySize, 0);
  const auto add = [&hash](const auto& items) {
    hash = XXH32(items.Data, static_cast<std::size_t>(items.size_in_bytes()), hash);
  };
  for (int at = 0; at < drawn.CmdListsCount; ++at) {
    add(drawn.CmdLists[at]->CmdBuffer);
    add(drawn.CmdLists[at]->VtxBuffer);
  }
  return hash;
}

// The canvas keeps its picture, so an unchanged frame costs the graphics card nothing.
void paint_if_changed(int width, int height) {
  const std::uint32_t picture = hash_of(*ImGui::GetDrawData());
  if (std::exchange(page->picture, picture) == picture) return;
  glViewport(0, 0, width, height);
  glClearColor(0, 0, 0, 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
}

std::string joined_lines(const std::vector<std::string>& lines, char between) {
  std::string text;
  for (const std::string& line : lines) (text.empty() ? text : text += between) += line;
  return text;
}

// Gives the page the text of the canvas, for screen readers.
void describe_screen(const Player& player, Duration now) {
  if (page->picture == page->described_picture) return;
  if (page->frames_wanted != 1 && now - page->described < kDescribeEvery) return;
  page->described_picture = page->picture;
  page->described = now;
  std::string focus;
  for (const Widget& widget : player.ui.widgets) {
    if (!widget.focused) continue;
    focus = joined_lines(lines_on_screen(widget.from, widget.to), ' ');
    if (focus.empty()) focus = widget.name;
  }
  page_describe(joined_lines(lines_on_screen(), '\n').c_str(), focus.c_str(),
                player.notice ? player.notice->words.c_str() : "",
                say("Arrow keys move, Enter presses, F1 lists all keys").c_str());
}

// Keeps the address such that a reload returns to what is open. The address that opened the page stays until
// something changes. A level needs only its name, because the browser stores its board.
void update_address(const Player& player) {
  const Level* level = player.levels.level();
  const bool is_first = !std::exchange(page->has_address, true);
  if (!is_first && level == page->level_in_address && page->frames_wanted != 1) return;  // until input settles
  page->level_in_address = level;
  const std::optional<std::string> link = player.link();
  if (std::exchange(page->link_in_address, link) == link || is_first) return;
  page_set_address((level != nullptr ? "?level=" + level->name : link.value_or("")).c_str());
}

void run_frame(Player& player, Duration passed) {
  feed_imgui();
  ImGuiIO& io = ImGui::GetIO();
  io.DeltaTime = std::max(1e-4F, static_cast<float>(passed.count()) / 1e9F);
  ImGui_ImplOpenGL3_NewFrame();
  player.fit_into(io.DisplaySize);
  if (player.fonts_are_old) load_fonts_again(player);
  ImGui::NewFrame();
  replace_file_dialogs(player);
  player.frame(std::min(passed, kLongestFrame));
  ImGui::Render();
}

// Returns the player after it has handled all waiting input. ImGui needs a frame for each event, but only
// painting is slow. So input never lags on a slow device, and a paste or a reload cannot overtake it.
Player& current_player() {
  while (page->drawn != Duration{} && !page->input.empty()) run_frame(page->player, {});
  return page->player;
}

void set_up_clipboard() {
  ImGuiIO& io = ImGui::GetIO();
  io.SetClipboardTextFn = [](void*, const char* text) {
    page->clipboard = text;
    page_copy(text);
  };
  // A page may read the clipboard only later, once the browser or the person allows it: a field gets what was pasted last,
  // and the button that pastes a code gets nothing now, for ackboard_pasted() brings it.
  io.GetClipboardTextFn = [](void*) {
    if (ImGui::GetIO().WantTextInput) return page->clipboard.c_str();
    page_paste();
    return "";
  };
}

bool open_canvas(const char* canvas) {
  EmscriptenWebGLContextAttributes wanted;
  emscripten_webgl_init_context_attributes(&wanted);
  wanted.majorVersion = 2;
  wanted.alpha = EM_FALSE;
  wanted.antialias = EM_FALSE;
  const EMSCRIPTEN_WEBGL_CONTEXT_HANDLE context = emscripten_webgl_create_context(canvas, &wanted);
  return context > 0 && emscripten_webgl_make_context_current(context) == EMSCRIPTEN_RESULT_SUCCESS;
}

}  // namespace
}  // namespace ackboard

using namespace ackboard;

extern "C" {

// `words`: the options in the address, "name=value" on each line. 0: this browser has no WebGL 2, so nothing else may be called.
EMSCRIPTEN_KEEPALIVE int ackboard_start(const char* canvas, const char* words, const char* language, double scale,
                                        const char* player_url, int reduces_motion) {
  if (!open_canvas(canvas)) return 0;
  ImGui::CreateContext();
  page = new BrowserPage;
  set_up_imgui();
  set_up_clipboard();
  ImGui_ImplOpenGL3_Init("#version 300 es");
  Player& player = page->player;
  player.system_language = language;
  player.player_url = player_url;
  player.system_reduces_motion = reduces_motion != 0;
  player.ui.records = true;
  player.monitor_scale = static_cast<float>(scale);
  player.load("/settings", "/progress");
  OptionValues options;
  for (std::string_view rest = words; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    const std::size_t sign = line.find('=');
    options[std::string(line.substr(0, sign))] = line.substr(sign + 1);
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  const auto started = read_options(options).and_then([&](const CommandLine& line) { return player.start(line); });
  if (!player.session.is_open()) player.open("");
  if (!started) player.tell(started.error(), true);
  return 1;
}

// `now` in milliseconds, on any clock that goes on evenly. Returns whether anything was drawn.
EMSCRIPTEN_KEEPALIVE int ackboard_frame(int width, int height, double scale, double now_ms) {
  Player& player = page->player;
  const Duration now{static_cast<std::int64_t>(now_ms * 1e6)};
  const ImVec2 known = ImGui::GetIO().DisplaySize;
  if (const auto of_monitor = static_cast<float>(scale); of_monitor != player.monitor_scale) {
    player.monitor_scale = of_monitor;
    player.apply_settings();
    page->frames_wanted = kFramesAfterInput;
  }
  if (static_cast<float>(width) != known.x || static_cast<float>(height) != known.y)
    page->frames_wanted = kFramesAfterInput;
  Duration passed = page->last == Duration{} ? 16ms : now - page->last;
  const bool is_idle = page->frames_wanted <= 0 && page->input.empty() && !player.moves();
  page->last = now;
  if (is_idle && now - page->drawn < kIdleFrame) {
    player.slept(passed);
    return 0;
  }
  page->drawn = now;
  bring_language(player);
  ImGui::GetIO().DisplaySize = {static_cast<float>(width), static_cast<float>(height)};
  do run_frame(player, std::exchange(passed, {}));
  while (!page->input.empty());
  paint_if_changed(width, height);
  page_cursor(cursor_name(ImGui::GetMouseCursor()));
  page_set_theme(player.settings.theme.c_str());
  describe_screen(player, now);
  update_address(player);
  page->frames_wanted = std::max(0, page->frames_wanted - 1);
  if (player.wants_to_quit) {
    player.wants_to_quit = false;
    page_leave();
  }
  return 1;
}

EMSCRIPTEN_KEEPALIVE void ackboard_pointer(int x, int y) {
  add_input({InputEvent::What::pointer, x, y, false, false, 0});
}
EMSCRIPTEN_KEEPALIVE void ackboard_button(int button, int down) {
  add_input({InputEvent::What::button, button, 0, down != 0, false, 0});
}
// In notches.
EMSCRIPTEN_KEEPALIVE void ackboard_wheel(double x, double y) {
  page->frames_wanted = kFramesAfterInput;
  ImGui::GetIO().MouseWheelH += static_cast<float>(x);
  ImGui::GetIO().MouseWheel += static_cast<float>(y);
}
// `key`: as in keys.hpp. `modifiers`: 1 Ctrl or Cmd, 2 Shift, 4 Alt.
EMSCRIPTEN_KEEPALIVE void ackboard_key(int key, int down, int repeats, int modifiers) {
  add_input({InputEvent::What::key, key, 0, down != 0, repeats != 0, modifiers});
}
EMSCRIPTEN_KEEPALIVE void ackboard_character(int character) {
  add_input({InputEvent::What::text, character, 0, true, false, 0});
}
// Whether a person is writing: a phone shows its keyboard then.
EMSCRIPTEN_KEEPALIVE int ackboard_takes_text() { return ImGui::GetIO().WantTextInput ? 1 : 0; }

// Into the field that has the focus, by the Ctrl+V that follows; without one it is the code of a board.
EMSCRIPTEN_KEEPALIVE void ackboard_pasted(const char* text) {
  page->frames_wanted = kFramesAfterInput;
  page->clipboard = text;
  Player& player = current_player();
  if (!ImGui::GetIO().WantTextInput) player.open_code(text);
}
// Returns the open board as a code for the playground. It is empty if the board is too large.
EMSCRIPTEN_KEEPALIVE const char* ackboard_board_code() {
  static std::string code;
  current_player().ui.finish_typing();
  const Session& session = page->player.session;
  code = scenario_code({session.variant(), with_edits_written(session.source(), session.edits().document())}).value_or("");
  return code.c_str();
}
EMSCRIPTEN_KEEPALIVE void ackboard_open(const char* text, const char* name) {
  page->frames_wanted = kFramesAfterInput;
  current_player().open_text(text, name);
}
EMSCRIPTEN_KEEPALIVE void ackboard_language(const char* code, const char* bytes, int size) {
  keep_catalog(code, {bytes, static_cast<std::size_t>(size)});
  page->player.apply_settings();
  page->frames_wanted = kFramesAfterInput;
}
EMSCRIPTEN_KEEPALIVE void ackboard_tell(const char* words) { page->player.tell(words, true); }
EMSCRIPTEN_KEEPALIVE void ackboard_wake() { page->frames_wanted = kFramesAfterInput; }
// The page is left: a board that was changed just now is kept.
EMSCRIPTEN_KEEPALIVE void ackboard_leave() { current_player().keep_work(); }
EMSCRIPTEN_KEEPALIVE void ackboard_reduce_motion(int reduces) {
  page->player.system_reduces_motion = reduces != 0;
  page->player.apply_settings();
}

EMSCRIPTEN_KEEPALIVE void ackboard_share() {
  page->frames_wanted = kFramesAfterInput;
  current_player().share();
}
// The browser refused to copy a link, which the page has put into the address bar instead.
EMSCRIPTEN_KEEPALIVE void ackboard_link_not_copied() {
  page->player.tell(say("The browser did not allow copying. Copy the link from the address bar."), true);
}
EMSCRIPTEN_KEEPALIVE void ackboard_text_not_copied(const char* text) {
  page->player.tell(say("The browser did not allow copying: {1}", {text}), true);
}

// For tests: what is shown of which variant at which moment, what is told, and then what could be clicked in the last
// frame, "x y width height focused name" a line, in pixels of the screen.
EMSCRIPTEN_KEEPALIVE const char* ackboard_seen() {
  const Ui& ui = page->player.ui;
  page->frames_wanted = kFramesAfterInput;
  const Session& session = page->player.session;
  page->seen = session.name() + ", " + session.variant() + ", " +
                  std::to_string((session.cursor().now() - Time{}) / 1ms) + " ms\n" +
                  (page->player.notice ? page->player.notice->words : "") + "\n";
  for (const Widget& widget : ui.widgets) {
    for (const float number :
         {widget.from.x, widget.from.y, widget.to.x - widget.from.x, widget.to.y - widget.from.y})
      page->seen += std::to_string(static_cast<int>(number)) + " ";
    page->seen += (widget.focused ? "1 " : "0 ") + widget.name + "\n";
  }
  return page->seen.c_str();
}
}
