// The settings of a level besides the steps of its worker: a few values each, so that nothing needs typing.
#pragma once

#include <string>
#include <vector>

#include "gui/logic/session.hpp"
#include "levels/level/level.hpp"

namespace ackboard {

struct Knob {
  const ChangeRule* rule = nullptr;
  std::vector<Value> values;               // from the least to the most
  std::size_t now = 0;                     // which of them the board has
  [[nodiscard]] std::string name() const;  // the term used at work: "visibility timeout"
  [[nodiscard]] std::string value() const;
  [[nodiscard]] std::string means() const;  // the plain gloss
};

// Of the board as it stands, in the order of the level.
std::vector<Knob> knobs_of(const Level& level, const Session& session);
void turn(Session& session, const Knob& knob, std::size_t to);

}  // namespace ackboard
