// Something that crosses a link does not arrive. The sender does not learn, unless the loss is an open loss
// of its connection.
#include <algorithm>
#include <array>
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct LoseParams : Selector {
  Crossing what = Crossing::acknowledgment;
  std::string link;  // empty: every link that carries it
};

bool acknowledges(const Board& board, const Part& consumer) {
  return std::ranges::any_of(board.steps_of(consumer),
                             [](const BoardStep& step) { return step.role == StepRole::acknowledges; });
}

// Whether the fault looks at this link.
bool looks_at(const Board& board, std::size_t link, const Fault& fault) {
  const bool here = fault.place == Fault::kAnyPlace || fault.place == link;
  return here && carries(board.links[link], Crossing{fault.what});
}

Sentence is_never_sent(const Board& board, std::size_t fault) {
  const Fault& row = board.faults[fault];
  const auto what = Crossing{row.what};
  if (what != Crossing::confirm && what != Crossing::acknowledgment) return {};
  for (std::size_t at = 0; at < board.links.size(); ++at) {
    if (!looks_at(board, at, row)) continue;
    const Link& link = board.links[at];
    const bool sent =
        what == Crossing::confirm ? link.confirms : acknowledges(board, board.parts[index(link.client)]);
    if (sent) return {};
  }
  if (what == Crossing::confirm) return "is never sent: confirms are off";
  return "is never sent: the handler has no step \"ack\"";
}

std::span<const ParamSpec> lose_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<LoseParams, &LoseParams::what>({.name = "what",
                                              .type = ParamType::choice,
                                              .meaning = "What is lost.",
                                              .choices = crossing_names(),
                                              .required = true,
                                              .in_vain = is_never_sent}),
        param<LoseParams, &LoseParams::link>({.name = "link",
                                              .type = ParamType::link,
                                              .meaning = "The link that loses it.",
                                              .unset = "every link that carries it"}),
    };
    add_selector_params<LoseParams>(all);
    return all;
  }();
  return specs;
}

void compile_lose(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const LoseParams&>(fault.params);
  fault.question = Question::crossing;
  fault.what = static_cast<std::uint8_t>(params.what);
  fault.select = params;
  if (!params.selects()) {
    complaints.push_back({"", "needs a selector: job, every, nth, from, to or probability"});
  }
  const bool publishing = params.what == Crossing::publish || params.what == Crossing::confirm;
  if (publishing && params.delivery) {
    complaints.push_back({"delivery",
                          {"does not apply to a {1}; use message to select one publish of a job",
                           {std::string(crossing_names()[static_cast<std::size_t>(params.what)])}}});
  }
  if (params.link.empty()) return;
  if (!board.place_at_link(fault, params.link))
    return complaints.push_back({"link", {"is not a link of this board: `{1}`", {params.link}}});
  fault.what = static_cast<std::uint8_t>(crossing_of(board.links[fault.place], params.what));
  if (carries(board.links[fault.place], Crossing{fault.what})) return;
  complaints.push_back(
      {"link",
       {params.what == Crossing::acknowledgment
            ? "never carries an {1}: links to a broker carry publishes and confirms, links from a broker "
              "carry deliveries and acknowledgments, and the others carry requests and responses"
            : "never carries a {1}: links to a broker carry publishes and confirms, links from a broker "
              "carry deliveries and acknowledgments, and the others carry requests and responses",
        {std::string(crossing_names()[static_cast<std::size_t>(params.what)])}}});
}

bool can_lose(const Board&, const FaultPoint& point) { return point.question == Question::crossing; }

// By what is lost. A crash stands between the acknowledgment and the delivery.
std::uint8_t lose_telling(const FaultPoint& point) {
  switch (Crossing{point.what}) {
    case Crossing::acknowledgment:
    case Crossing::answer:
      return 0;
    case Crossing::delivery:
      return 2;
    case Crossing::confirm:
    case Crossing::request:
      return 3;
    case Crossing::publish:
      break;
  }
  return 4;
}

std::any lose_exactly(const Board& board, const Injection& injection, std::uint32_t nth) {
  LoseParams params;
  params.what = stated_crossing(board.links[injection.point.place], Crossing{injection.point.what});
  params.link = board.links[injection.point.place].name;
  params.name_exactly(board, injection.point);
  if (nth > 0) params.nth = nth;  // a handler may ask one part in several of its steps
  return params;
}

}  // namespace

extern const FaultKind lose_fault;
const FaultKind lose_fault{
    .name = "lose",
    .meaning =
        "The network loses a publish, confirm, delivery, acknowledgment, request or response; depending on "
        "the protocol and the broker, the connection drops with it.",
    .params = lose_params,
    .defaults = [] { return std::any(LoseParams{}); },
    .compile = compile_lose,
    .can_hit = can_lose,
    .telling = lose_telling,
    .exactly = lose_exactly,
    .questions = only(Question::crossing),
};

}  // namespace ackboard
