// The steps of a worker as a player reads them: the name, and what it does in a few words.
#pragma once

#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "sim/queues/queue_kind.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {

struct StepLine {
  std::string name;   // as in a file: "call"
  std::string title;  // the name, and what tells it from other steps of that name: "call + payment ID"
  std::string term;   // as engineers say it: "idempotency key"
  std::string does;   // the plain gloss: "charge; the bank ignores a key that it knows"
  StepRole role{};
};

// "dead letter queue" for dead_letter_queue, in the player's language.
std::string with_words(std::string_view name);

// Of a step as a document has it: its name, or an object. `queue` decides what an acknowledgment is called.
StepLine step_line(const Node& step, const QueueKind* queue = nullptr);

// The handler of a part as a document has it, and its steps.
Node handler_in(const Node& document, std::string_view part);
std::vector<StepLine> lines_in(const Node& document, std::string_view part, const QueueKind* queue = nullptr);

}  // namespace ackboard
