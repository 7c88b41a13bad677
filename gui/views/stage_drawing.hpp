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
  StageLayout& layout;  // it grows with what is drawn
  ImDrawList& list;
  Signs signs;

  [[nodiscard]] float px(float size) const { return ui.px(size); }
};

// The title of a column, above it.
void draw_title(const StageDrawing& drawing, const Box& column, const std::string& words);

// The customers: as they stand now, or as they stood at the end of the last run.
enum class Customers { now, last_time };
// `only`: nobody but this one.
void draw_customers(const StageDrawing& drawing, const Box& box, const Scene& scene, Customers when,
                    JobId only = kNoJob);
// The outbox, its relay, the second queue and its consumer. Without a scene they are empty.
void draw_downstream(const StageDrawing& drawing, const Board& board, const Scene* scene);

// The title of a step with its term and, beneath them, its gloss: centered in the height of `area`.
void draw_step_words(const StageDrawing& drawing, const StepLine& line, Box area, ImU32 colour, ImU32 faint);
float height_of_step_words(const StageDrawing& drawing, const StepLine& line, float width);

// "Worker", with the number of its replicas and threads if there are several.
std::string worker_title(const Board& board);
void draw_level_top_bar(Player& player);
void draw_bottom_bar(const StageDrawing& drawing);

// One of these fills the stage below its headline.
void draw_run(const StageDrawing& drawing);
void draw_build(const StageDrawing& drawing);
void draw_win(const StageDrawing& drawing);
void draw_failure(const StageDrawing& drawing);

// Draws the cards and settings that a level offers. Returns the room that they leave for the customers.
Box draw_palette(const StageDrawing& drawing);

// Replaces the handler of the level's worker once the frame is drawn, and selects that step.
void change_handler(Player& player, Node handler, std::string name, std::optional<std::size_t> selects);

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

// Makes the worker high enough for these steps. `reserved` is the room at their right and below them.
Rows rows_of(const StageDrawing& drawing, const std::vector<StepLine>& steps, ImVec2 reserved,
             std::size_t lanes = 1);
// The line of each lane, and the bracket of a transaction.
void draw_steps_frame(const StageDrawing& drawing, const Rows& rows, const std::vector<StepLine>& steps);

}  // namespace ackboard
