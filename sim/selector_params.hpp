// The declarations of a fault's selector, to be put behind the fault's own parameters.
#pragma once

#include <vector>

#include "sim/fault.hpp"
#include "sim/param.hpp"

namespace ackboard {

// ParamSpec::in_vain of selectors.
Sentence no_such_job(const Board& board, std::size_t fault);
Sentence no_so_many_jobs(const Board& board, std::size_t fault);  // of every
Sentence no_such_delivery(const Board& board, std::size_t fault);
Sentence no_such_message(const Board& board, std::size_t fault);
Sentence begins_after_the_end(const Board& board, std::size_t fault);
Sentence is_never_drawn(const Board& board, std::size_t fault);

// The same of what several faults state besides: a moment, and a step of a handler.
Sentence comes_after_the_end(const Board& board, std::size_t fault);
Sentence has_no_such_step(const Board& board, std::size_t fault);

// Params is a fault's struct of parameters, which derives from Selector.
template <class Params>
void add_selector_params(std::vector<ParamSpec>& specs) {
  const auto number = [](std::string_view name, std::string_view meaning, std::string_view unset,
                         Sentence (*in_vain)(const Board&, std::size_t), std::string_view endless = {}) {
    return ParamSpec{.name = name,
                     .type = ParamType::count,
                     .least = std::int64_t{1},
                     .most = std::int64_t{1'000'000'000},
                     .meaning = meaning,
                     .unset = unset,
                     .endless = endless,
                     .in_vain = in_vain};
  };
  const auto moment = [](std::string_view name, std::string_view meaning, std::string_view unset,
                         Sentence (*in_vain)(const Board&, std::size_t)) {
    return ParamSpec{.name = name,
                     .type = ParamType::duration,
                     .least = Duration::zero(),
                     .most = kLongestDuration,
                     .meaning = meaning,
                     .unset = unset,
                     .in_vain = in_vain};
  };
  specs.push_back(param<Params, &Params::job>(
      number("job", "Selects this job, counted from 1.", "every job", no_such_job)));
  specs.push_back(param<Params, &Params::every>(
      number("every", "Selects every nth job: 10 selects jobs 10, 20, 30 and so on.", "every job",
             no_so_many_jobs)));
  specs.push_back(param<Params, &Params::delivery>(
      number("delivery", "Selects this delivery attempt of a message, counted from 1.",
             "1 if `job` or `every` is set, otherwise any", no_such_delivery, "any")));
  specs.push_back(param<Params, &Params::message>(number(
      "message",
      "Selects this message of a job that was published more than once, counted from 1. For a publish or "
      "confirm, it selects the publish attempt.",
      "1 if `job` or `every` is set and `delivery` is not \"any\", otherwise any", no_such_message, "any")));
  specs.push_back(param<Params, &Params::request>(
      number("request", "Selects this attempt of a call, or its response, counted from 1.",
             "1 if `job` or `every` is set, otherwise any", nullptr, "any")));
  specs.push_back(param<Params, &Params::nth>(number(
      "nth", "Selects only the nth match of the other selectors, in time order.", "all of them", nullptr)));
  specs.push_back(param<Params, &Params::from>(
      moment("from", "Selects matches at or after this time.", "from the start", begins_after_the_end)));
  specs.push_back(
      param<Params, &Params::to>(moment("to", "Selects matches before this time.", "to the end", nullptr)));
  specs.push_back(
      param<Params, &Params::probability>({.name = "probability",
                                           .type = ParamType::probability,
                                           .least = std::int64_t{0},
                                           .most = std::int64_t{1'000'000'000},
                                           .meaning = "The probability that the fault hits each match.",
                                           .unset = "1",
                                           .in_vain = is_never_drawn}));
  specs.push_back(param<Params, &Params::optional>(
      {.name = "optional",
       .type = ParamType::boolean,
       .standard = false,
       .meaning =
           "If true, the fault may hit nothing. If false, a variant that it never hits proves nothing.",
       .source = "a fault that never happens tests nothing"}));
  specs.push_back(param<Params, &Params::handler>(
      {.name = "handler",
       .type = ParamType::name,
       .meaning = "Selects the deliveries to this member of a worker's `handlers`, and their requests.",
       .unset = "every handler"}));
  specs.push_back(param<Params, &Params::topic>(
      {.name = "topic",
       .type = ParamType::topic,
       .meaning = "Selects the publishes and messages of this topic. `message` counts within one topic.",
       .unset = "every topic"}));
}

}  // namespace ackboard
