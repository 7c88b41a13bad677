// The declarations of everything a scenario can name.
//
// Each kind of part, fault, protocol, step and measure is declared once, in one file of its folder, with its
// parameters: name, type, default, bounds, one sentence and where the default comes from. The reader of
// scenarios, the help, the generated reference and the player's inspector walk these declarations and name no
// kind themselves. Text meets values only at that edge; the engine sees typed structs.
#pragma once

#include <any>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/delay.hpp"
#include "sim/handler.hpp"
#include "sim/sentence.hpp"
#include "sim/shared_list.hpp"
#include "sim/time.hpp"

namespace ackboard {

// When users ask for their jobs. The first job is asked for at the start, but for `times`, which lists all
// moments. The gaps of `poisson` are exponential.
struct Arrivals {
  enum class Shape : std::uint8_t { at_once, every, poisson, times };
  Shape shape = Shape::at_once;
  Duration gap{};              // every: the gap; poisson: the mean gap
  SharedList<Duration> times;  // times: in order, since the start
  friend bool operator==(const Arrivals&, const Arrivals&) = default;
};

// What a parameter is, which decides how its text is read, shown and edited.
enum class ParamType : std::uint8_t {
  boolean,      // bool
  count,        // std::int64_t
  duration,     // Duration
  durations,    // SharedList<Duration>; at least one, unless the default is the empty list
  delay,        // Delay
  memory,       // std::int64_t bytes
  processors,   // std::int64_t thousandths of a virtual processor
  money,        // std::int64_t millionths of a USD
  probability,  // std::int64_t billionths
  choice,       // std::int64_t: an index into ParamSpec::choices
  arrivals,     // Arrivals
  handler,      // Handler
  part,         // std::string: the name of a part of the board
  link,         // std::string: the name of a link, "from->to"
  name,         // std::string: a name that the file gives, such as that of a queue
  rate,         // std::int64_t millionths per second
  steps,        // Handler: a list that may be empty, and never a preset
  integer,      // std::int64_t, which may be negative
  topic,        // std::string: `name` or `name/type`; empty: none
  cases,        // std::vector<std::string>: names that differ
  handlers,     // std::vector<NamedHandler>
};

// A value on its way between text and a typed struct. monostate: not set, the rule of ParamSpec::unset
// applies.
using Value =
    std::variant<std::monostate, bool, std::int64_t, Duration, Delay, std::string_view, Arrivals, Handler,
                 SharedList<Duration>, std::vector<std::string>, std::vector<NamedHandler>>;

class Board;

// Something that people buy or install. A part that names it takes its values.
struct ProductFacts {
  std::string_view name;     // as in a scenario: sqs-standard
  std::string_view meaning;  // what it is, and what its own words for our parameters are
  std::string_view source;
};

struct ParamSpec {
  std::string_view name{};
  ParamType type{};
  Value standard{};                // the default; monostate where `unset` or `required` says more
  Value least{}, most{};           // bounds, both allowed; monostate: none beyond the type's
  std::string_view meaning{};      // one sentence
  std::string_view source{};       // where the default comes from
  std::string_view unset{};        // what holds when it is not set and there is no fixed default
  std::string_view endless{};      // the word for "no limit" where one is allowed: unlimited, never
  bool may_name_producer = false;  // a count that can be the name of a producer instead, as a string_view
  bool may_be_list = false;        // a name that can also be a list of names
  std::span<const std::string_view> choices{};  // of a choice
  bool required = false;
  bool makes_bigger = false;  // more of it is a bigger part, which is what money buys: sizes, workers
  // What a board has to serve: boards that differ in it are not compared on equal terms.
  bool is_traffic = false;
  // Not empty: a choice of one of these. It sets other parameters too, to what that product has; so it is
  // read first, and what the file says besides wins.
  std::span<const ProductFacts> products{};
  // Why a value that somebody states makes no difference on this board, as a sentence about it without its
  // point; empty: it does. `element` is the index of the part, link or fault that it belongs to.
  Sentence (*in_vain)(const Board&, std::size_t element) = nullptr;
  void (*set)(std::any& params, const Value&) = nullptr;  // a value of the right type; made by param()
  Value (*get)(const std::any& params) = nullptr;
};

}  // namespace ackboard
