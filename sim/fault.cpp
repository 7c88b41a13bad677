#include "sim/fault.hpp"

#include <array>

#include "sim/assumptions.hpp"
#include "sim/board.hpp"

namespace ackboard {
namespace {

// What a missing `delivery` or `message` means: the first, where a job is named, else any.
std::int64_t or_first(const std::optional<std::int64_t>& stated, bool names_jobs) {
  return stated.value_or(names_jobs ? 1 : Selector::kAny);
}

bool is(std::int64_t wanted, std::int64_t actual) { return wanted == Selector::kAny || wanted == actual; }

}  // namespace

std::span<const std::string_view> crossing_names() {
  static constexpr std::array<std::string_view, kCrossings> kNames{"publish",        "confirm", "delivery",
                                                                   "acknowledgment", "request", "response"};
  return kNames;
}

// Fault names such as "lose answer" are stored in baselines, and key the random numbers of a fault.
std::string_view name_of(Crossing crossing) {
  return crossing == Crossing::answer ? "answer" : crossing_names()[static_cast<std::size_t>(crossing)];
}

What loss_of(Crossing what) {
  static constexpr std::array kLosses{What::publish_lost,        What::confirm_lost, What::delivery_lost,
                                      What::acknowledgment_lost, What::request_lost, What::answer_lost};
  return kLosses[static_cast<std::size_t>(what)];
}

std::vector<Duration> searched_amounts(const Board& board, Question question, const Assumptions& assumed) {
  for (const FaultKind* kind : fault_kinds()) {
    const bool hits = (kind->questions & only(question)) != 0;
    if (!hits || kind->is_crash) continue;
    if (kind->searched_amounts == nullptr) return {Duration::zero()};
    return kind->searched_amounts(board, assumed);
  }
  return {assumed.outage.value_or(kUsualRestart)};
}

std::string_view name_of(Handled handled) {
  static constexpr std::array<std::string_view, kHandled> kNames{
      "publish",      "acknowledgment", "lease_end", "connection_loss",
      "subscription", "dispatch",       "delivery",  "reconnection",
      "request",      "work",           "confirm"};
  return kNames[static_cast<std::size_t>(handled)];
}

std::string_view effect_of_call(const Board& board, const FaultPoint& point) {
  const SubscriberId subscriber = board.subscriber_at(point);
  for (const HandlerId id : board.subscribers[index(subscriber)].handlers) {
    const BoardHandler& handler = board.handlers[index(id)];
    if (point.step >= handler.steps.size()) continue;
    const BoardStep& step = handler.steps[point.step];
    if (step.role == StepRole::calls && !step.undoes &&
        index(board.links[index(step.link)].server) == point.place)
      return board.effects_of(handler)[step.effect].name;
  }
  return {};
}

[[gnu::noinline]] bool Injection::lasts_to(const Board& board, const FaultPoint& here) const {
  if (here.job != point.job) return false;
  if (point.question == Question::answering && board.parts[point.place].role == Role::called)
    return here.place == point.place && here.after == point.after &&
           effect_of_call(board, here) == effect_of_call(board, point);
  FaultPoint asked = here;
  asked.number = std::min(asked.number, point.number);
  asked.place = point.place;  // whichever consumer has the delivery
  return asked == point;
}

bool Fault::has_names_of(const Board& board, const FaultPoint& point) const {
  if (!select.topic.empty() && (point.job == kNoJob || !routes[index(point.route)])) return false;
  return select.handler.empty() || (point.has_delivery() && subscribers[index(board.subscriber_at(point))]);
}

void Selector::name_exactly(const Board& board, const FaultPoint& point) {
  const BoardHandler* const taker = board.handler_at(point);
  if (taker != nullptr) handler = taker->name();
  if (taker == nullptr || handler.empty() || board.subscriber_of(*taker).routes.size() > 1)
    topic = board.routes[index(point.route)].topic;
  job = job_number(point.job);
  message = point.copy;
  if (point.number != 0) delivery = point.number;
  if (point.request != 0) request = point.request;
}

bool Selector::selects() const {
  return job || every || delivery || message || request || nth || from || to || probability ||
         !handler.empty() || !topic.empty();
}

bool Selector::matches(const FaultPoint& point, Time now) const {
  // What concerns a connection concerns no job; only a window, nth and a probability can select it.
  if (point.job == kNoJob && (job || every || delivery || message)) return false;
  const std::int64_t number = job_number(point.job);
  if (job && *job != number) return false;
  if (every && number % *every != 0) return false;
  if (from && now < kStart + *from) return false;
  if (to && now >= kStart + *to) return false;
  const bool names_jobs = job.has_value() || every.has_value();
  const bool any_delivery = delivery == kAny;
  if (point.request != 0 && !is(or_first(request, names_jobs), point.request)) return false;
  if (!is(or_first(message, names_jobs && !any_delivery), point.copy)) return false;
  return point.number == 0 || is(or_first(delivery, names_jobs), point.number);
}

std::string Selector::points() const {
  // By this binding no member that is added can be forgotten here.
  const auto& [a_job, each, of_message, of_job, of_call, n, begin, end, chance, is_optional, a_handler,
               a_topic] = *this;
  (void)is_optional;  // it selects nothing
  static_cast<void>(chance);
  std::string text;
  for (const auto* number : {&a_job, &each, &of_message, &of_job, &n}) {
    text += (*number ? std::to_string(**number) : "-") + ' ';
  }
  for (const auto* moment : {&begin, &end})
    text += (*moment ? std::to_string((*moment)->count()) : "-") + ' ';
  if (of_call) text += "request " + std::to_string(*of_call) + ' ';
  if (!a_handler.empty()) text += "handler " + a_handler + ' ';
  if (!a_topic.empty()) text += "topic " + a_topic + ' ';
  return text;
}

}  // namespace ackboard
