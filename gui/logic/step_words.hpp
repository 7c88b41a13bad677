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
  bool compensates = false;  // it is a step of `on_giving_up`
};

// "dead letter queue" for dead_letter_queue, in the player's language.
std::string with_words(std::string_view name);

// Of a step as a document has it: its name, or an object. `queue` decides what an acknowledgment is called.
StepLine step_line(const Node& step, const QueueKind* queue = nullptr);

// The handler of a part as a document has it, and its steps.
Node handler_in(const Node& document, std::string_view part);
std::vector<StepLine> lines_in(const Node& document, std::string_view part, const QueueKind* queue = nullptr);

inline constexpr std::string_view kHandlerList = "handler", kGivingUpList = "on_giving_up";
// One of those two lists of a part.
Node steps_in(const Node& document, std::string_view part, std::string_view list);
// The lines of the handler, followed by those of `on_giving_up`.
std::vector<StepLine> stage_lines(const Node& document, std::string_view part, const QueueKind* queue);

}  // namespace ackboard
