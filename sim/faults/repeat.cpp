// A user asks for a job once more: clicks twice, or sends the form again. It stays one job.
#include <algorithm>
#include <vector>

#include "sim/assumptions.hpp"
#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct RepeatParams : Selector {
  Duration after = 1s;
  bool new_id = false, new_amount = false;
};

std::span<const ParamSpec> repeat_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<RepeatParams, &RepeatParams::after>(
            {.name = "after",
             .type = ParamType::duration,
             .standard = Duration{1s},
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning = "The delay between the original request and the repeat.",
             .source = "Ackboard's choice: a second click"}),
        param<RepeatParams, &RepeatParams::new_id>(
            {.name = "new_id",
             .type = ParamType::boolean,
             .standard = false,
             .meaning = "If true, the repeat has a new business ID, as when a form generates one per click.",
             .source = "a business ID identifies the job"}),
        param<RepeatParams, &RepeatParams::new_amount>(
            {.name = "new_amount",
             .type = ParamType::boolean,
             .standard = false,
             .meaning = "If true, the repeat has a different amount, which a provider may reject under a "
                        "known idempotency key.",
             .source = "a retry sends the same request"}),
    };
    add_selector_params<RepeatParams>(all);
    return all;
  }();
  return specs;
}

void compile_repeat(const Board&, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const RepeatParams&>(fault.params);
  fault.question = Question::asking_again;
  fault.select = params;
  fault.amount = params.after;
  fault.how = static_cast<std::uint8_t>((params.new_id ? kNewId : 0) | (params.new_amount ? kNewAmount : 0));
  if (!params.selects())
    complaints.push_back({"", "needs a selector: job, every, nth, from, to or probability"});
  if (params.delivery)
    complaints.push_back({"delivery", "does not apply: a user repeats a job, not a delivery"});
}

// A second click, and a retry just after the brokers' deduplication window if users retry that late.
std::vector<Duration> searched_pauses(const Board& board, const Assumptions& assumed) {
  const Duration latest = assumed.retry_within.value_or(kLongestDuration);
  std::vector<Duration> pauses{std::min<Duration>(1s, latest)};
  if (board.longest_memory > Duration::zero() && board.longest_memory <= latest && latest > 1s)
    pauses.push_back(std::min(sum_of(board.longest_memory, 1s), latest));
  return pauses;
}

std::any repeat_exactly(const Board&, const Injection& injection, std::uint32_t nth) {
  RepeatParams params;
  params.after = injection.amount;
  params.job = job_number(injection.point.job);
  if (nth > 0) params.nth = nth;
  return params;
}

}  // namespace

extern const FaultKind repeat_fault;
const FaultKind repeat_fault{
    .name = "repeat",
    .meaning =
        "A user submits the same job again (a client retry or a second click), so it is published as a "
        "second message.",
    .params = repeat_params,
    .defaults = [] { return std::any(RepeatParams{}); },
    .compile = compile_repeat,
    .can_hit = [](const Board&, const FaultPoint& point) { return point.question == Question::asking_again; },
    .telling = [](const FaultPoint&) { return std::uint8_t{4}; },
    .exactly = repeat_exactly,
    .questions = only(Question::asking_again),
    .searched_amounts = searched_pauses,
};

}  // namespace ackboard
