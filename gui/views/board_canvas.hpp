// The one drawing of a board: cards and links, placed by lay_out_board() and seen through a camera.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "explain/layout/board_layout.hpp"
#include "gui/views/signs.hpp"
#include "sim/ids.hpp"

namespace ackboard {

// How far the user has zoomed in and moved a board, from where it fits.
struct Camera {
  float zoom = 1;
  ImVec2 moved{0, 0};  // in pixels

  // Keeps that point in its place. It is relative to the middle of the board's room.
  void zoom_by(float factor, ImVec2 around = {});
};

// A message that a part holds.
struct Chip {
  JobId job;
  bool is_filled;  // otherwise it waits, or is only a copy
  bool is_repeat;
};

struct StepFace {
  std::string title;
  bool is_running = false, is_repeat = false;
};

struct HandlerFace {
  std::string name;  // empty for a plain `handler`, which has no row of its own
  std::vector<StepFace> steps{};
  bool is_running = false;
};

// What a card shows. Its size follows from its texts, so none of them is cut.
struct CardFace {
  std::string name;
  const PartKind* kind = nullptr;
  Role role{};
  std::string title, subtitle;
  std::vector<HandlerFace> handlers{};
  std::size_t open_handler = 0;  // only its steps are shown, but the card has room for those of any
  std::string status{};
  ImU32 status_colour = 0, border = 0;  // 0: the usual color
  bool has_replicas = false, has_chips = false, is_damaged = false;
  float least_width = 136;
  std::vector<Chip> chips{};
  std::size_t all_chips = 0;

  void add_chip(const Chip& chip);
};

struct LinkFace {
  std::size_t from = 0, to = 0;
  std::string label;
  bool is_down = false;
};

// The way of a message over a link, in pixels, as evenly spaced points.
struct LinkPath {
  std::array<ImVec2, 25> points;

  [[nodiscard]] ImVec2 at(double share) const;
};

class BoardCanvas {
 public:
  // `width` is that of the room, which short links grow to fill.
  BoardCanvas(Ui& ui, std::vector<CardFace> cards, std::vector<LinkFace> links, float width);

  [[nodiscard]] const std::vector<CardFace>& cards() const { return cards_; }

  // The zoom at which the whole board fits into a room of that size.
  [[nodiscard]] float fit_in(ImVec2 room) const;
  // The height of the board if only the width is limited.
  [[nodiscard]] float natural_height() const;

  // Call this before the functions below. It keeps the camera near the board.
  void place(Box room, Camera& camera);

  [[nodiscard]] Box box_of(std::size_t card) const;
  [[nodiscard]] Signs signs() const { return Signs(ui_, zoom_); }
  // Responses travel beside the link, in the other direction.
  [[nodiscard]] LinkPath path(std::size_t link, bool forwards) const;

  void draw_links() const;
  void draw_card(std::size_t card, bool is_hovered = false) const;
  // A message is a disc with its job's number, and a response is a triangle.
  void draw_message(const LinkPath& path, double share, std::uint32_t number, bool forwards,
                    bool is_repeat) const;

 private:
  [[nodiscard]] ImVec2 on_screen(LayoutPoint point) const;
  [[nodiscard]] float least_zoom() const;
  void draw_handlers(const CardFace& face, ImVec2 corner) const;
  void draw_chips(const CardFace& face, ImVec2 left, float right) const;

  Ui& ui_;
  std::vector<CardFace> cards_;
  std::vector<LinkFace> links_;
  // Two opposite links share an arrow.
  struct ArrowOfLink {
    std::size_t arrow = 0;
    bool is_reversed = false;
  };
  std::vector<ArrowOfLink> arrows_;  // by link
  float width_;
  BoardLayout layout_;
  float zoom_ = 1;
  ImVec2 origin_{};
};

}  // namespace ackboard
