// What lies over everything, one at a time. Each draws into the window that draw_overlay() opened.
#pragma once

#include <imgui.h>

#include <string>
#include <string_view>

namespace ackboard {

class Player;

void draw_overlay(Player& player, ImVec2 room);

void draw_lesson(Player& player);  // of a won level
void draw_settings(Player& player);
void draw_key_help(Player& player);
void draw_open_file(Player& player);
void draw_save_file(Player& player);
void draw_unsaved(Player& player);
void draw_hint(Player& player);     // of the open level
void draw_ending(Player& player);   // after the last one
void draw_designs(Player& player);  // boards to begin one's own with
// Of a file there: "SQS workers" of sqs-workers.json. To be said.
std::string design_title(std::string_view file);

}  // namespace ackboard
