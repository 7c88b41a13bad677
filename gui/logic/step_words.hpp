// The steps of a worker as a player reads them: the name, and what it does in a few words.
#pragma once

#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {

struct StepLine {
  std::string name;   // "record"
  std::string does;   // "write the number down"
  std::string tag;    // what tells it from another of that name: "payment’s number"; else as `does`
  std::string means;  // the same in a sentence: "Write the number down. If it is there already, stop."
  StepRole role{};
};

// "dead letter queue" for dead_letter_queue, in the player's language.
std::string with_words(std::string_view name);

// Of a step as a document has it: its name, or an object.
StepLine step_line(const Node& step);

// The handler of a part as a document has it, and its steps.
Node handler_in(const Node& document, std::string_view part);
std::vector<StepLine> lines_in(const Node& document, std::string_view part);

}  // namespace ackboard
