#include "tests/gui/driver.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <stdexcept>
#include <thread>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/knobs.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/imgui_compat.hpp"
#include "gui/views/screen_text.hpp"
#include "io/document/patch.hpp"
#include "io/values/value_parts.hpp"
#include "levels/level/changes.hpp"
#include "tests/support/catch.hpp"

namespace ackboard {

ImGuiWithoutWindow::ImGuiWithoutWindow(float width, float height) {
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = {width, height};
  set_up_imgui();
}

ImGuiWithoutWindow::~ImGuiWithoutWindow() { ImGui::DestroyContext(); }

Driver::Driver(float width, float height) : imgui_(width, height) { player.ui.records = true; }

void Driver::open_bench() {
  player.open_text(R"({
    "version": 1, "name": "bench",
    "board": {
      "users": {"kind": "users", "jobs": 10}, "broker": {"kind": "broker"},
      "payments": {"kind": "payment_provider", "prefetch": 3, "handler": "every_delivery_runs_the_effect"}
    },
    "links": [
      {"from": "users", "to": "broker", "protocol": "amqp"}, {"from": "broker", "to": "payments", "protocol": "amqp"}
    ],
    "faults": [{"kind": "lose", "what": "acknowledgment", "job": 4}],
    "goals": {"duplicates": "none"}
  })",
                   {});
  if (player.overlay == Overlay::unsaved) player.leave_unsaved();
}

void Driver::frame(Duration passed) {
  ImGuiIO& io = ImGui::GetIO();
  io.DeltaTime = std::max(1e-4F, static_cast<float>(passed.count()) / 1e9F);
  player.fit_into(io.DisplaySize);
  if (player.fonts_are_old) {
    player.ui.fonts = load_fonts(player.ui.scale);
    unsigned char* pixels = nullptr;
    int width = 0;
    int height = 0;
    // ImGui 1.92 keeps this format for later pictures, and its OpenGL backend reads only RGBA.
    io.Fonts->GetTexDataAsRGBA32(&pixels, &width, &height);
    player.fonts_are_old = false;
  }
  ImGui::NewFrame();
  player.frame(passed);
  ImGui::Render();
  if (imgui_errors() != 0) FAIL("ImGui reports a misuse of its API in this frame");
}

void Driver::frames(int count) {
  for (int at = 0; at < count; ++at) frame();
}

bool Driver::sees(std::string_view name) {
  const auto& all = player.ui.widgets;
  return std::any_of(all.begin(), all.end(), [&](const Widget& each) { return each.name == name; });
}

const Widget& Driver::widget(std::string_view name) {
  for (const Widget& each : player.ui.widgets) {
    if (each.name == name) return each;
  }
  std::string seen;
  for (const Widget& each : player.ui.widgets) seen += "\n  " + each.name;
  FAIL("there is no widget named \"" << name << "\"; there are:" << seen);
  throw std::logic_error("not reached");
}

void Driver::scroll_to(std::string_view name) {
  const Widget found = widget(name);
  ImGuiWindow* window = ImGui::FindWindowByID(found.window);
  const float middle = (found.from.y + found.to.y) / 2;
  if (middle > window->InnerRect.Min.y + 8 && middle < window->InnerRect.Max.y - 8) return;
  ImGui::SetScrollY(window, window->Scroll.y + middle - window->InnerRect.GetCenter().y);
  frames(2);
}

void Driver::choose(std::string_view name) {
  if (!sees(name)) click("Menu");
  click(name);
}

std::string Driver::text() {
  const auto page = [] {
    std::string all;
    for (const std::string& line : lines_on_screen()) all.append(line) += ' ';
    return all;
  };
  std::string all = page();
  for (int at = 0; at < ImGui::GetCurrentContext()->Windows.Size; ++at) {
    ImGuiWindow* window = ImGui::GetCurrentContext()->Windows[at];
    if (!window->Active || window->ScrollMax.y <= 0 ||
        (window->Flags & ImGuiWindowFlags_NoScrollWithMouse) != 0)
      continue;
    const float before = window->Scroll.y, step = window->Size.y / 2;
    for (int pages = 0; step * static_cast<float>(pages - 1) < window->ScrollMax.y && pages < 20; ++pages) {
      ImGui::SetScrollY(window, step * static_cast<float>(pages));
      frame(0ms);
      all += page();
    }
    ImGui::SetScrollY(window, before);
    frame(0ms);
  }
  return all;
}

void Driver::click(std::string_view name) {
  scroll_to(name);
  ImGui::GetIO().MouseClickedTime[0] = -FLT_MAX;  // two clicks of a test are no double click
  const Widget& found = widget(name);
  click_at({(found.from.x + found.to.x) / 2, (found.from.y + found.to.y) / 2});
}

void Driver::drag(std::string_view from, std::string_view to) {
  for (const std::string_view name : {from, to}) {
    const Widget found = widget(name);
    feed_pointer({(found.from.x + found.to.x) / 2, (found.from.y + found.to.y) / 2});
    frame();
    feed_button(0, name == from);
    frames(2);
  }
}

void Driver::click_at(ImVec2 point) {
  feed_pointer(point);
  frame();
  feed_button(0, true);
  frame();
  feed_button(0, false);
  frames(2);
}

void Driver::type_into(std::string_view name, const std::string& text) {
  click(name);
  key(static_cast<Key>('A'), true);
  type(text);
  key(Key::enter);
  frames(2);
}

void Driver::type(const std::string& text) {
  ImGui::GetIO().AddInputCharactersUTF8(text.c_str());
  frames(2);
}

void Driver::hold(Key key, bool down) { feed_key(key, down); }

void Driver::key(Key key, bool control, bool shift) {
  feed_modifiers(control, shift, false);
  player.press({key, control, shift, false});
  hold(key, true);
  frame();
  hold(key, false);
  feed_modifiers(false, false, false);
  frames(2);
}

std::string Driver::focused() const {
  for (const Widget& each : player.ui.widgets) {
    if (each.focused) return each.name;
  }
  return {};
}

void Driver::press_by_keyboard(std::string_view name) {
  for (int tries = 0; tries < 80 && focused() != name; ++tries) {
    const Widget target = widget(name);
    const auto at = std::find_if(player.ui.widgets.begin(), player.ui.widgets.end(),
                                 [](const Widget& each) { return each.focused; });
    Key direction = Key::down;
    if (at != player.ui.widgets.end()) {
      const float x = (target.from.x + target.to.x - at->from.x - at->to.x) / 2;
      const float y = (target.from.y + target.to.y - at->from.y - at->to.y) / 2;
      const bool beside = std::abs(y) < 8;
      direction = beside ? (x > 0 ? Key::right : Key::left) : (y > 0 ? Key::down : Key::up);
    }
    key(direction);
  }
  INFO("wanted: " << name);
  REQUIRE(focused() == name);
  key(Key::enter);
}

void Driver::pass(Duration time) {
  for (Duration passed{}; passed < time; passed += 50ms) frame(50ms);
}

void Driver::open_to_build(const std::string& level) {
  player.open(level);
  frames(3);
  if (player.stage.act() == Act::arrival) {
    pass(30s);
    click("lose answer 4");
    pass(30s);
    click("next");
  }
  if (player.stage.is_challenge()) {
    key(Key::end);
    click("Change the steps");
  }
  if (player.stage.act() == Act::guess) {
    click("No idea");
    key(Key::end);
    click("next");
  }
  REQUIRE(player.stage.act() == Act::build);
}

namespace {

void build_steps(Driver& driver, const std::vector<HandlerStep>& steps) {
  const std::string part = driver.player.session.consumer();
  while (true) {
    const std::vector<StepLine> now = lines_in(driver.player.session.seen(), part);
    if (now.empty()) break;
    driver.click("step 1 " + now.front().name);
    driver.click("remove 1");
  }
  for (const HandlerStep& step : steps)
    driver.click("add " + step_words(value_from_text(handler_step_text(step))));
}

void turn_to(Driver& driver, const Level& level, const Change& change) {
  const ChangeRule& rule = level.lesson.may_change[change.rule];
  for (int clicks = 0; clicks < 20; ++clicks) {
    const std::vector<Knob> knobs = knobs_of(level, driver.player.session);
    const auto knob =
        std::find_if(knobs.begin(), knobs.end(), [&](const Knob& each) { return each.rule == &rule; });
    REQUIRE(knob != knobs.end());
    const auto wanted = std::find_if(knob->values.begin(), knob->values.end(),
                                     [&](const Value& value) { return canonical(value) == change.value; });
    REQUIRE(wanted != knob->values.end());
    const auto to = static_cast<std::size_t>(wanted - knob->values.begin());
    if (to == knob->now) return;
    const std::string button = rule.spec->type == ParamType::boolean ? "switch"
                               : tiles_of(rule) > 1                  ? std::to_string(to + 1)
                               : to > knob->now                      ? "more"
                                                                     : "less";
    driver.click(rule.part + " " + std::string(rule.spec->name) + " " + button);
  }
  FAIL("the setting does not turn: " << rule.path);
}

}  // namespace

void Driver::build_solution() {
  const Level& level = *player.levels.level();
  for (const Change& change : changes_between(level, level.solution.board)) {
    const ChangeRule& rule = level.lesson.may_change[change.rule];
    if (rule.steps.empty()) {
      turn_to(*this, level, change);
    } else {
      build_steps(*this, std::get<Handler>(change.value).steps);
    }
  }
}

void Driver::run_to_verdict() {
  click("next");
  REQUIRE(player.stage.act() == Act::run);
  key(Key::end);
  wait_for_search();
  REQUIRE(player.stage.act() == Act::verdict);
}

// However long it takes on a busy machine: a search that hangs is ended by the time limit of the test.
void Driver::wait_for_search() {
  // Longer and longer pauses leave the processors to the search.
  for (auto pause = 1ms;
       player.levels.is_searching() || player.levels.is_seeking_flaw() || player.search.is_running();
       pause = std::min(2 * pause, 100ms)) {
    std::this_thread::sleep_for(pause);
    frame();
  }
  frames(2);
}

}  // namespace ackboard
