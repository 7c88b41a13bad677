// Things that stand somewhere for a while, move and vanish, as elements of an SVG whose places are animations
// of CSS. The page sets one number, the time, and the browser draws that moment: there is no other drawing
// code, and without JavaScript the picture is the moment that the page was written with.
//
// An animation is paused and begins `--u` seconds before now, so a frame depends on that number alone.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "explain/layout/board_layout.hpp"

namespace ackboard {

// It is seen from one time to another, and moves downwards from `y0` to `y1`.
struct Appearance {
  double from = 0, to = 0;
  double y0 = 0, y1 = 0;
  bool grows = false;              // from no width to its own: work in progress
  std::vector<LayoutPoint> way{};  // the offsets that it passes between `y0` and `y1`, at an even pace
  double x1 = 0;                   // its offset from its column at the end
};

class Sprites {
 public:
  // `prefix`: of the names of its animations, which all pictures of a page share.
  Sprites(std::string prefix, double length) : prefix_(std::move(prefix)), length_(length) {}

  // What looks the same and is not there at the same time becomes one element. What is on a higher layer is
  // drawn over what is below. `markup` is that of a group; `classes` are its classes.
  void add(int layer, const std::string& classes, const std::string& markup, const Appearance& appearance);

  // After the last: the elements in the order of the layers, and the rules of their animations.
  [[nodiscard]] std::string elements() const;
  [[nodiscard]] std::string rules() const;

 private:
  struct Sprite {
    int layer;
    std::string classes, markup;
    std::vector<Appearance> appearances;  // in the order of time
  };
  [[nodiscard]] std::string frames(const Sprite& sprite) const;

  std::string prefix_;
  double length_;
  std::vector<Sprite> sprites_;
};

}  // namespace ackboard
