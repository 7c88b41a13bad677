#include "io/values/value_parts.hpp"

#include <algorithm>
#include <limits>
#include <variant>

#include "io/document/error_limit.hpp"
#include "io/document/syntax.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_reading.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

// ---- amounts, durations and delays ----

constexpr std::int64_t kNoLimit = std::numeric_limits<std::int64_t>::max();
constexpr std::string_view kExponential = "exponential";

std::optional<std::int64_t> bound_of(const Value& value) {
  if (const auto* amount = std::get_if<std::int64_t>(&value)) return *amount;
  if (const auto* duration = std::get_if<Duration>(&value)) return duration->count();
  if (const auto* delay = std::get_if<Delay>(&value)) return delay->mean.count();
  return std::nullopt;
}

bool is_duration(Quantity quantity) { return quantity == Quantity::duration; }

std::int64_t least_of(const ParamSpec& spec) { return bound_of(spec.least).value_or(0); }

std::int64_t most_of(const ParamSpec& spec, Quantity quantity) {
  return bound_of(spec.most).value_or(is_duration(quantity) ? kLongestDuration.count() : kNoLimit);
}

std::string range_text(const ParamSpec& spec, Quantity quantity) {
  const std::int64_t least = least_of(spec), most = most_of(spec, quantity);
  if (most == kNoLimit) return say("at least {1}", {exact_text(quantity, least)});
  return say("{1} to {2}", {exact_text(quantity, least), exact_text(quantity, most)});
}

std::optional<std::int64_t> checked_amount(const ParamSpec& spec, Quantity quantity, std::string_view text,
                                           const Spot& spot) {
  const auto parsed = parse_amount(quantity, text, bound_of(spec.standard).value_or(0));
  if (!parsed && !parsed.error().out_of_range) {
    spot.complain(parsed.error().sentence);
    return std::nullopt;
  }
  const bool fits = parsed && *parsed >= least_of(spec) && *parsed <= most_of(spec, quantity);
  if (fits) return *parsed;
  std::string expected = range_text(spec, quantity);
  if (!spec.endless.empty()) expected = say("{1} or {2}", {expected, in_quotes(spec.endless)});
  spot.complain_expected(expected);
  return std::nullopt;
}

bool is_amount_form(Quantity quantity, const Node& node) {
  if (node.is_number()) return true;
  return node.kind == Node::Kind::string && quantity != Quantity::count &&
         looks_like_amount(quantity, node.text);
}

}  // namespace

std::optional<Quantity> quantity_of(ParamType type) {
  switch (type) {
    case ParamType::count:
      return Quantity::count;
    case ParamType::duration:
    case ParamType::delay:
      return Quantity::duration;
    case ParamType::memory:
      return Quantity::memory;
    case ParamType::processors:
      return Quantity::processors;
    case ParamType::money:
      return Quantity::money;
    case ParamType::probability:
      return Quantity::ratio;
    case ParamType::rate:
      return Quantity::rate;
    default:
      return std::nullopt;
  }
}

std::string bounds_text(const ParamSpec& spec) {
  if (spec.type == ParamType::integer)
    return say("{1} to {2}", {value_text(spec, spec.least), value_text(spec, spec.most)});
  const std::optional<Quantity> quantity = quantity_of(spec.type);
  const bool bounded = bound_of(spec.least) || bound_of(spec.most);
  return quantity && bounded ? range_text(spec, *quantity) : std::string();
}

std::optional<std::int64_t> read_amount(const ParamSpec& spec, Quantity quantity, const Spot& spot) {
  const Node& node = spot.node;
  const bool is_string = node.kind == Node::Kind::string;
  if (is_string && !spec.endless.empty() && is_spelling_of(node.text, spec.endless)) return kNoLimit;
  if (is_amount_form(quantity, node)) {
    return checked_amount(spec, quantity, node.is_number() ? plain_number(node) : node.text, spot);
  }
  const std::string_view words[] = {spec.endless};
  const bool is_quoted_number =
      is_string && !node.text.empty() && number_length(node.text) == node.text.size();
  spot.complain_expected(
      is_quoted_number ? say("{1}; write the number without quotes", {form_text(spec)}) : form_text(spec),
      is_string ? nearest_name(node.text, words) : std::string());
  return std::nullopt;
}

std::optional<Duration> read_duration(const ParamSpec& spec, std::string_view text, const Spot& spot) {
  const std::optional<std::int64_t> amount = checked_amount(spec, Quantity::duration, text, spot);
  return amount ? std::optional(Duration{*amount}) : std::nullopt;
}

namespace {

std::optional<Delay> read_percentiles(const ParamSpec& spec, const Spot& object) {
  const std::size_t problems = object.problems.size();
  std::vector<std::string_view> names;
  for (const Percentile& percentile : kPercentiles) names.push_back(percentile.name);
  object.refuse_others(names);
  Delay delay{Delay::Shape::percentiles};
  const ParamSpec one{
      .name = spec.name, .type = ParamType::duration, .least = Duration{1}, .most = spec.most};
  for (std::size_t at = 0, lower = 0; at < names.size(); ++at) {
    const std::optional<Spot> stated = object.find(names[at]);
    if (!stated) continue;
    const std::optional<std::int64_t> amount = read_amount(one, Quantity::duration, *stated);
    if (!amount) continue;
    delay.percentiles[at] = Duration{*amount};
    if (delay.percentiles[at] < delay.percentiles[lower])
      stated->complain(
          say("{1} cannot be less than {2}.", {std::string(names[at]), std::string(names[lower])}));
    lower = at;
  }
  if (object.problems.size() == problems && (object.node.members.size() < 2 || !object.find(names.front())))
    object.complain(say("A latency needs \"p50\" and at least one higher percentile, such as \"p99\"."));
  delay.mean = delay.percentiles.front();
  return object.problems.size() == problems ? std::optional(delay) : std::nullopt;
}

}  // namespace

std::optional<Delay> read_delay(const ParamSpec& spec, const Spot& spot) {
  if (spot.node.kind == Node::Kind::object) return read_percentiles(spec, spot);
  const std::optional<std::string> text = after_word(spot.node.text, kExponential);
  if (!text) {
    const std::optional<std::int64_t> amount = read_amount(spec, Quantity::duration, spot);
    return amount ? std::optional(Delay{Delay::Shape::fixed, Duration{*amount}}) : std::nullopt;
  }
  const std::optional<Duration> mean = read_duration(spec, *text, spot);
  return mean ? std::optional(Delay{Delay::Shape::exponential, *mean}) : std::nullopt;
}

std::string delay_text(const Delay& delay) {
  if (delay.shape == Delay::Shape::percentiles) {
    std::string text;
    for (std::size_t at = 0; at < kPercentiles.size(); ++at) {
      if (delay.percentiles[at] == Duration::zero()) continue;
      text += (text.empty() ? "{" : ", ") + in_quotes(kPercentiles[at].name) + ": " +
              in_quotes(exact_text(delay.percentiles[at]));
    }
    return text + '}';
  }
  const bool exponential = delay.shape == Delay::Shape::exponential;
  return (exponential ? std::string(kExponential) + ' ' : std::string()) + exact_text(delay.mean);
}

namespace {

// ---- arrivals ----

constexpr std::string_view kAtOnce = "at once";
constexpr std::string_view kEvery = "every";
constexpr std::string_view kPoisson = "poisson";
constexpr std::int64_t kNanosecondsTimesRate =
    1'000'000'000'000'000;  // of one a second: 10^9 ns x 10^6 millionths

// The mean gap of a rate in millionths a second, and the other way round; half rounded up.
std::int64_t reciprocal(std::int64_t value) { return (kNanosecondsTimesRate + value / 2) / value; }

std::optional<Arrivals> read_every(const ParamSpec& spec, std::string_view text, const Spot& spot) {
  if (parse_duration(text) == Duration{}) {
    spot.complain(say("The interval between arrivals is zero; write \"at once\"."));
    return std::nullopt;
  }
  const ParamSpec between{
      .name = spec.name, .type = ParamType::duration, .standard = Duration{50ms}, .least = Duration{1}};
  const std::optional<Duration> gap = read_duration(between, text, spot);
  return gap ? std::optional(Arrivals{Arrivals::Shape::every, *gap, {}}) : std::nullopt;
}

std::optional<Arrivals> read_poisson(std::string_view text, const Spot& spot) {
  const auto rate = parse_amount(Quantity::rate, text);
  if (!rate && !rate.error().out_of_range) {
    spot.complain(rate.error().sentence);
    return std::nullopt;
  }
  if (!rate || *rate == 0 || reciprocal(*rate) == 0) {
    spot.complain_expected(say("a rate above 0/s and up to 1000000000/s"));
    return std::nullopt;
  }
  return Arrivals{Arrivals::Shape::poisson, Duration{reciprocal(*rate)}, {}};
}

std::optional<Duration> read_moment(const ParamSpec& spec, const Spot& spot) {
  const ParamSpec moment{.name = spec.name, .type = ParamType::duration};
  const std::optional<std::int64_t> amount = read_amount(moment, Quantity::duration, spot);
  return amount ? std::optional(Duration{*amount}) : std::nullopt;
}

std::optional<Arrivals> read_times(const ParamSpec& spec, const Spot& list) {
  const std::size_t problems = list.problems.size();
  Arrivals arrivals{Arrivals::Shape::times, {}, {}};
  for (std::size_t item = 0; item < list.node.items.size() && !has_too_many_errors(list.problems); ++item) {
    const Spot spot = list.at(item);
    const std::optional<Duration> moment = read_moment(spec, spot);
    if (!moment) continue;
    if (!arrivals.times.empty() && *moment < arrivals.times.back()) {
      spot.complain_expected("times in ascending order, so at least " + exact_text(arrivals.times.back()));
    }
    arrivals.times.push_back(*moment);
  }
  return list.problems.size() == problems ? std::optional(std::move(arrivals)) : std::nullopt;
}

// The rate of a gap with the fewest digits that is read as this gap: 300/s and not 300.00003/s.
std::int64_t rate_of(Duration gap) {
  const std::int64_t exact = std::max<std::int64_t>(reciprocal(gap.count()), 1);
  for (std::int64_t unit = kNanosecondsTimesRate; unit > 1; unit /= 10) {
    const std::int64_t rate = (exact + unit / 2) / unit * unit;
    if (rate > 0 && reciprocal(rate) == gap.count()) return rate;
  }
  return exact;
}

}  // namespace

bool may_be_empty(const ParamSpec& spec) {
  return std::holds_alternative<SharedList<Duration>>(spec.standard);
}

std::string durations_text(const SharedList<Duration>& list) {
  std::string text;
  for (const Duration each : list) text += (text.empty() ? "\"" : ", \"") + exact_text(each) + '"';
  return '[' + text + ']';
}

std::optional<SharedList<Duration>> read_durations(const ParamSpec& spec, const Spot& spot) {
  if (spot.node.kind != Node::Kind::array || (spot.node.items.empty() && !may_be_empty(spec))) {
    spot.complain_expected(form_text(spec));
    return std::nullopt;
  }
  const std::size_t problems = spot.problems.size();
  SharedList<Duration> list;
  for (std::size_t item = 0; item < spot.node.items.size() && !has_too_many_errors(spot.problems); ++item) {
    const std::optional<std::int64_t> amount = read_amount(spec, Quantity::duration, spot.at(item));
    if (amount) list.push_back(Duration{*amount});
  }
  return spot.problems.size() == problems ? std::optional(std::move(list)) : std::nullopt;
}

std::optional<Arrivals> read_arrivals(const ParamSpec& spec, const Spot& spot) {
  if (spot.node.kind == Node::Kind::array) return read_times(spec, spot);
  const bool is_string = spot.node.kind == Node::Kind::string;
  const std::string_view text = is_string ? std::string_view(spot.node.text) : std::string_view();
  if (is_spelling_of(text, kAtOnce)) return Arrivals{};
  if (const auto gap = after_word(text, kEvery)) return read_every(spec, *gap, spot);
  if (const auto rate = after_word(text, kPoisson)) return read_poisson(*rate, spot);
  const std::string_view words[] = {kAtOnce};
  spot.complain_expected(say(kArrivalsForm), nearest_name(text, words));
  return std::nullopt;
}

std::string arrivals_text(const Arrivals& arrivals) {
  switch (arrivals.shape) {
    case Arrivals::Shape::every:
      return std::string(kEvery) + ' ' + exact_text(arrivals.gap);
    case Arrivals::Shape::poisson:
      return std::string(kPoisson) + ' ' + exact_text(Quantity::rate, rate_of(arrivals.gap));
    case Arrivals::Shape::times:
      return durations_text(arrivals.times);
    case Arrivals::Shape::at_once:
      break;
  }
  return std::string(kAtOnce);
}

}  // namespace ackboard
