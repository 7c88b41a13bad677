// Faults: what goes wrong in a run, and exactly where.
//
// The engine asks questions as it runs ("does this crossing arrive?", "does the part live past this step?"),
// each at a FaultPoint; faults answer them and nothing else alters a run. A point names a moment by what it
// IS (what crosses which link for which job and delivery), never by a counter, so that it means the same in
// another run.
#pragma once

#include <algorithm>
#include <any>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/catalog.hpp"
#include "sim/entry.hpp"
#include "sim/event.hpp"
#include "sim/ids.hpp"
#include "sim/routes.hpp"
#include "sim/sentence.hpp"
#include "sim/time.hpp"

namespace ackboard {

class Board;
struct Assumptions;
struct FaultKind;

enum class Question : std::uint8_t {
  crossing,       // does what crosses this link arrive?
  connection,     // does the connection outlive what crosses it? Asked where one crossing can be lost alone
  membership,     // does its group still count on the consumer whose commit crosses this link?
  travelling,     // how long is it on its way? Asked only where a fault of the board looks
  step_boundary,  // does the part live past this moment between two steps?
  event_handled,  // does the part live past what it just handled?
  working,        // how long does this take?
  answering,      // does this step, or who is called, end in an error?
  asking_again,   // does the user ask for this job once more?
  moment,         // what happens at a moment that the scenario names: compiled, never asked in the loop
  routing,        // is there a queue for this publish? Asked only where a fault of the board looks
  pausing,        // does the handler pause before this step?
};
inline constexpr std::size_t kQuestions = static_cast<std::size_t>(Question::pausing) + 1;
// A set of questions has a bit for each.
using Questions = std::uint16_t;
constexpr Questions only(Question question) {
  return static_cast<Questions>(1U << static_cast<unsigned>(question));
}
inline constexpr Questions kAllQuestions = 0xFFFF;
// Marks a consumer whose steps have requirements, so that other consumers need no test of their own for that.
inline constexpr Questions kHasRequirements = 0x8000;
// Asked of what crosses a link, so FaultPoint::place is one; else it is a part.
constexpr bool is_of_link(Question question) { return question <= Question::travelling; }

// What crosses a link. Publishes and deliveries go with the job, confirms and acknowledgments come back.
enum class Crossing : std::uint8_t { publish, confirm, delivery, acknowledgment, request, answer };
inline constexpr std::size_t kCrossings = 6;
std::string_view name_of(Crossing crossing);
std::span<const std::string_view> crossing_names();
What loss_of(Crossing crossing);  // the entry that says that it was lost

// What a part can crash right after, besides a step of its handler.
enum class Handled : std::uint8_t {
  publish,          // broker: a publish arrived and was stored, or refused
  acknowledgment,   // broker: an acknowledgment arrived
  lease_end,        // broker: a lease ended
  connection_loss,  // broker: it learned that a connection was lost
  subscription,     // broker: a client subscribed again
  dispatch,         // broker: it handed out what was ready
  delivery,         // consumer: a delivery arrived
  reconnection,     // consumer: its connection is up again
  request,          // database, called part: a request arrived
  work,             // the same: it did what it was asked
  confirm,          // relay: it learned that the broker has what it published
};
inline constexpr std::size_t kHandled = 11;
std::string_view name_of(Handled handled);

struct FaultPoint {
  Question question;
  std::uint8_t what;     // a Crossing, a Handled, or the index of a StepKind in step_kinds()
  bool after;            // of a step or a call: after it instead of before; see also is_in_queue()
  std::uint8_t step;     // of a step, or of what it asks for: its place in the handler, from 0
  std::uint16_t place;   // a LinkId or a PartId
  std::uint8_t request;  // of a request and its answer: which of that step and delivery, from 1; else 0
  std::uint8_t queue;    // of a delivery: in which its message is
  JobId job;
  std::uint32_t copy;    // which message of the job, from 1; of a publish, which publish
  std::uint32_t number;  // which delivery of that message, from 1; 0 for publishes and confirms; of what
                         // concerns a connection, which session of it
  RouteId route{};       // of a message or a publish; `copy` counts within it
  [[nodiscard]] bool has_delivery() const { return job != kNoJob && number != 0; }
  // Whether a delivery is held in its queue, before it is sent and its lease begins.
  [[nodiscard]] bool is_in_queue() const { return question == Question::travelling && after; }
  friend bool operator==(const FaultPoint&, const FaultPoint&) = default;
};

inline constexpr Duration kUsualRestart = 1s;

// A fault at exactly one point, as the search tries it.
struct Injection {
  FaultPoint point;
  Duration amount = kUsualRestart;  // as in Fault
  // With Question::moment, the time of the fault; point.what is then its Signal, and point.after makes a
  // disconnect silent. With other questions, the fault hits this and every later delivery until this time;
  // if it spares the first delivery, `amount` is the time at which it begins.
  Time at = kNever;
  friend bool operator==(const Injection&, const Injection&) = default;

  // A fault at a moment covers all replicas of its place if point.copy is kAllReplicas.
  static constexpr std::uint32_t kAllReplicas = 1;
  [[nodiscard]] bool hits_all_replicas() const {
    return point.question == Question::moment && point.copy == kAllReplicas;
  }
  [[nodiscard]] bool is_lasting() const { return point.question != Question::moment && at != kNever; }
  [[nodiscard]] bool hits(const Board& board, const FaultPoint& here, Time now) const {
    return at == kNever ? here == point
                        : here.question == point.question && now < at && lasts_to(board, here);
  }
  // Whether a lasting fault covers that point. At a called part, it covers each call for the same job and
  // effect.
  [[nodiscard]] bool lasts_to(const Board& board, const FaultPoint& here) const;
};

// Injection::at of a lasting fault that never ends.
inline constexpr Time kForGood = kNever - 1ns;

// The effect that the request at this point of a called part applies. Empty for a lookup or an undo.
std::string_view effect_of_call(const Board& board, const FaultPoint& point);

// A fault of that signal at a component or a link, at a fixed time.
constexpr Injection fault_at_moment(Signal signal, std::size_t place, Time at, Duration amount) {
  FaultPoint point{};
  point.question = Question::moment;
  point.what = static_cast<std::uint8_t>(signal);
  point.place = static_cast<std::uint16_t>(place);
  point.job = kNoJob;
  return {point, amount, at};
}
constexpr bool is_moment_of(const FaultPoint& point, Signal signal) {
  return point.question == Question::moment && Signal{point.what} == signal;
}

// A fault that lasts longer than this can exceed a broker's acknowledgment timeout.
inline constexpr Duration kLongFault = 1min;

// Which of the points of its kind a fault hits. All that is stated must hold.
struct Selector {
  std::optional<std::int64_t> job;       // a job's number, from 1
  std::optional<std::int64_t> every;     // jobs every, 2 x every, ...
  std::optional<std::int64_t> delivery;  // kAny: every delivery. Not set: the first, if job or every is set
  std::optional<std::int64_t> message;   // which message of the job; of publishes and confirms: which publish
  std::optional<std::int64_t> request;  // which request of a call; not set: the first, if job or every is set
  std::optional<std::int64_t> nth;      // only the n-th point that all else selects, from 1
  std::optional<Duration> from, to;     // [from, to) since the start
  std::optional<std::int64_t> probability;  // in billionths, drawn for each point
  bool optional = false;                    // it may hit nothing; see idle_faults() in report.hpp
  std::string handler{}, topic{};           // see Fault::subscribers and Fault::routes

  static constexpr std::int64_t kAny = INT64_MAX;

  // Selects this point by its job, topic, handler, message and delivery.
  void name_exactly(const Board& board, const FaultPoint& point);
  // True if something is stated.
  [[nodiscard]] bool selects() const;
  // All but nth and probability, which need a state and a draw, and the names, which need a board.
  [[nodiscard]] bool matches(const FaultPoint& point, Time now) const;
  // All but the probability as a text, which keys its draws.
  [[nodiscard]] std::string points() const;
};

// One fault of a scenario, checked against its board.
struct Fault {
  const FaultKind* kind = nullptr;
  std::any params;  // as declared; for showing and for saving
  Question question{};
  std::uint8_t what = 0;            // as in FaultPoint
  bool after = false;               // as in FaultPoint
  std::uint16_t place = kAnyPlace;  // as in FaultPoint
  std::uint8_t position = 0;        // which of the steps of its kind, from 1; 0: all
  bool covers_replicas = false;     // `place` stands for all replicas of its part
  std::string effect;               // if not empty, it hits only the calls that apply this effect
  Selector select;
  SubscriberSet subscribers{};  // those that have a handler with the selector's name
  RouteSet routes{};            // those with the selector's topic
  Time at = kNever;             // of a moment
  // How long: until what crashed is up again; how much longer something takes; until the user asks again;
  // until a link is mended.
  Duration amount{};
  std::int64_t factor = 1;      // of a time, before `amount` is added
  std::uint8_t how = 0;         // which of its ways, as its kind has them
  std::uint64_t name_hash = 0;  // keys the draws of `probability`
  static constexpr std::uint16_t kAnyPlace = 0xFFFF;

  // Whether the point has the selector's `handler` and `topic`.
  [[nodiscard]] bool has_names_of(const Board& board, const FaultPoint& point) const;
};

// Fault::how.
inline constexpr std::uint8_t kSilently = 1;               // of a disconnect: neither end knows
inline constexpr std::uint8_t kNewId = 1, kNewAmount = 2;  // of a repeat, as bits

struct FaultKind {
  std::string_view name;
  std::string_view meaning;
  std::span<const ParamSpec> (*params)();
  std::any (*defaults)();
  struct Complaint {
    std::string_view where;  // the parameter at fault
    Sentence message;
    std::string unknown_name{};  // as in BoardProblem
    std::vector<std::string> known_names{};
  };
  // Fills `fault` from fault.params and appends what does not fit the board.
  void (*compile)(const Board&, Fault& fault, std::vector<Complaint>&);
  // Whether a search may hit this point with a fault of this kind; nullptr: it never tries one, and needs
  // nothing of what follows.
  bool (*can_hit)(const Board&, const FaultPoint&) = nullptr;
  // How early people think of this fault when something went wrong; the least first. Of breaks with equally
  // many faults a search reports the one that people think of first: a lost acknowledgment (0), a crash (1),
  // a lost delivery (2), confirm (3), publish (4). Only asked of points that it can hit; at most 255.
  std::uint8_t (*telling)(const FaultPoint&) = nullptr;
  // The parameters that hit exactly this point, which is the n-th that all else selects. `nth` is 0 if
  // they select no other.
  std::any (*exactly)(const Board&, const Injection&, std::uint32_t nth) = nullptr;
  Questions questions = 0;  // at whose points a search may try it; no two kinds share one
  // Fault::amount of what a search tries at each point, one after the other, but for crashes; nullptr: it has
  // none.
  std::vector<Duration> (*searched_amounts)(const Board&, const Assumptions&) = nullptr;
  bool is_crash = false;             // what it hits goes down, and comes up again after a while or never
  bool pairs_with_crash = false;     // a search that combines crashes also pairs them with this kind
  Signal at_moment = Signal::crash;  // what comes where it names a moment
  bool is_of_link = false;           // and that comes to a link; else to a part
};

// Fills Fault::subscribers and Fault::routes, after FaultKind::compile.
void resolve_selector(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints);

std::span<const FaultKind* const> fault_kinds();
std::span<const FaultKind* const> searched_fault_kinds();
const FaultKind* find_fault_kind(std::string_view name);
// Precondition: a search can inject a fault at this point.
const FaultKind& kind_of(const Board& board, const FaultPoint& point);

// Fault::amount of what a search tries at points of that question: each of them alone. `assumed` has its
// defaults.
std::vector<Duration> searched_amounts(const Board&, Question question, const Assumptions& assumed);

}  // namespace ackboard
