// What the parts of the stage's drawing share.
#pragma once

#include <imgui.h>

#include <string>
#include <vector>

#include "gui/logic/step_words.hpp"
#include "gui/views/player.hpp"
#include "gui/views/signs.hpp"
#include "gui/views/stage_layout.hpp"

namespace ackboard {

struct StageDrawing {
  Player& player;
  Ui& ui;
  const Theme& theme;
  Stage& stage;
  const StageLayout& layout;
  ImDrawList& list;
  Signs signs;

  [[nodiscard]] float px(float size) const { return ui.px(size); }
};

// Text is measured by drawing it at this height, far below any window.
inline constexpr float kOffScreen = 40000;

// On a wide screen, a result enlarges its text by up to this factor.
inline constexpr float kProjectorZoom = 1.4F;

// An area that can be pressed, by pointer, finger or keyboard; it shows when it has the focus.
struct Touched {
  bool pressed = false, hovered = false, held = false;
};
Touched touch(const StageDrawing& drawing, const std::string& name, Box box, const char* hint = nullptr);

// The title of a column, above it.
void draw_title(const StageDrawing& drawing, const Box& column, const std::string& words);

// The customers: as they stand now, or as they stood at the end of the last run.
enum class Customers { now, last_time, verdict };
// `only`: nobody but this one.
void draw_customers(const StageDrawing& drawing, const Box& box, const Scene& scene, Customers when,
                    JobId only = kNoJob);
// The outbox, its relay, the second queue and its consumer. Without a scene they are empty.
void draw_downstream(const StageDrawing& drawing, const Board& board, const Scene* scene);

// The title of a step with its term and, beneath them, its gloss: centered in the height of `area`.
void draw_step_words(const StageDrawing& drawing, const StepLine& line, Box area, ImU32 colour, ImU32 faint);
// "Worker", with the number of its replicas and threads if there are several.
std::string worker_title(const Board& board);
// The term, its meaning and its snippet, from the top of the box or, on a phone, from its bottom. Returns the
// box that they take.
Box draw_concept(const StageDrawing& drawing, Box room);

void draw_top_bar(const StageDrawing& drawing);
void draw_menu(const StageDrawing& drawing);
void draw_bottom_bar(const StageDrawing& drawing);

void draw_run(const StageDrawing& drawing);               // queue, ways, worker, customers
void draw_build(const StageDrawing& drawing);             // steps to take, settings, worker
float palette_height(const Player& player, float width);  // of these steps and settings on a phone
void draw_verdict(const StageDrawing& drawing);           // stars

// Where the steps of a worker stand in its column.
struct Rows {
  float first = 0;          // the middle of the first one
  float between = 0;        // from one to the next
  float dot = 0, name = 0;  // the first lane, and the words
  float lane = 0;           // from one lane to the next
  std::size_t lanes = 1;
  [[nodiscard]] float x(std::size_t at) const { return dot + lane * static_cast<float>(at); }
  [[nodiscard]] float y(int step) const { return first + between * static_cast<float>(step); }
};
Rows rows_of(const StageDrawing& drawing, std::size_t steps, float reserved_below, std::size_t lanes = 1);
// The line of each lane, and the bracket of a transaction.
void draw_steps_frame(const StageDrawing& drawing, const Rows& rows, const std::vector<StepLine>& steps);

}  // namespace ackboard
