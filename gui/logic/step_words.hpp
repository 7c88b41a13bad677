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

// The handler of a part as a document has it, and its steps. `handler` names a member of the part's
// `handlers`; the empty name is that of its plain `handler`.
Node handler_in(const Node& document, std::string_view part, std::string_view handler = {});
std::vector<StepLine> lines_in(const Node& document, std::string_view part, const QueueKind* queue = nullptr);

inline constexpr std::string_view kHandlerList = "handler", kGivingUpList = "on_giving_up";
inline constexpr std::string_view kHandlersMember = "handlers";

bool has_named_handlers(const Node& document, std::string_view part);
// A part without `handlers` has one handler, whose name is empty.
std::vector<std::string> handler_names(const Node& document, std::string_view part);
// A member of `handlers` as it is written: a list, a preset or an object.
const Node& stated_handler_in(const Node& document, std::string_view part, std::string_view handler);

// One of a handler's two lists as it is written, which may be a preset or null.
const Node& stated_steps(const Node& document, std::string_view part, std::string_view list,
                         std::string_view handler);
// That list with a preset written out.
Node steps_in(const Node& document, std::string_view part, std::string_view list,
              std::string_view handler = {});
// The path of that list, as errors and notes have it.
std::string steps_path(const Node& document, std::string_view part, std::string_view list,
                       std::string_view handler);
// The lines of the handler, followed by those of `on_giving_up`.
std::vector<StepLine> stage_lines(const Node& document, std::string_view part, const QueueKind* queue);

}  // namespace ackboard
