// How a handler is written: the name of a preset, or a list of steps and what each of them states.
#include <algorithm>
#include <type_traits>
#include <vector>

#include "io/document/error_limit.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/named_handlers.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "sim/end_rules.hpp"
#include "sim/find_kind.hpp"
#include "sim/handler.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kStepForm =
    "a step, such as \"check\", {\"step\": \"check\", \"takes\": \"1 ms\"} or {\"step\": \"effect\", "
    "\"name\": \"ledger\"}";
std::vector<std::string_view> preset_names() {
  std::vector<std::string_view> names;
  for (const HandlerPreset& preset : handler_presets()) names.push_back(preset.name);
  return names;
}

const StepKind* read_step_kind(const Spot& spot) {
  if (!spot.expect(Node::Kind::string, kStepForm)) return nullptr;
  const StepKind* kind = find_kind(written_step_kinds(), spot.node.text);
  if (kind == nullptr) spot.complain_no_such("step", names_of(written_step_kinds()));
  return kind;
}

// ---- what a step can state, besides its name

bool is_any(const StepKind&) { return true; }
bool may_require(const StepKind& kind) { return kind.role != StepRole::acknowledges; }
bool reads_total(const StepKind& kind) { return kind.role == StepRole::reads; }
bool writes_status(const StepKind& kind) { return kind.sets_status; }
bool writes_effect(const StepKind& kind) { return has_effect(kind.role) && !kind.sets_status; }
bool has_effect_name(const StepKind& kind) { return writes_effect(kind) || reads_total(kind); }
bool may_be_skipped(const StepKind& kind) {
  return has_effect(kind.role) || kind.role == StepRole::publishes;
}
bool calls(const StepKind& kind) { return kind.role == StepRole::calls; }
bool publishes(const StepKind& kind) { return kind.role == StepRole::publishes; }
bool takes_key(const StepKind& kind) { return has_key(kind.role); }
bool awaits_response(const StepKind& kind) { return asks_service(kind.role); }
bool looks_at_record(const StepKind& kind) {
  return kind.role == StepRole::looks_up || kind.role == StepRole::records;
}

struct StepMember {
  ParamSpec spec;
  bool (*fits)(const StepKind&);
  std::string_view fits_only;  // a sentence for a step that it does not fit
  void (*read)(const ParamSpec&, const Spot&, HandlerStep&);
  // As it stands in a file; empty: not stated.
  std::string (*text)(const HandlerStep&);
};

template <class Number, std::optional<Number> HandlerStep::*Field>
void read_number(const ParamSpec& spec, const Spot& spot, HandlerStep& step) {
  const Quantity quantity = spec.type == ParamType::duration ? Quantity::duration : Quantity::count;
  if (const auto amount = read_amount(spec, quantity, spot)) step.*Field = Number{*amount};
}

// One of a list of words, as the enumerator at its place.
template <auto Field>
void read_word(const ParamSpec& spec, const Spot& spot, HandlerStep& step) {
  using Word = typename std::remove_reference_t<decltype(step.*Field)>::value_type;
  if (!spot.expect(Node::Kind::string, choice_text(spec.choices))) return;
  const auto at = std::find(spec.choices.begin(), spec.choices.end(), spot.node.text);
  if (at == spec.choices.end()) return spot.complain_no_such("value", spec.choices);
  step.*Field = static_cast<Word>(at - spec.choices.begin());
}

template <auto Field>
std::string word_text(std::span<const std::string_view> words, const HandlerStep& step) {
  return step.*Field ? in_quotes(words[static_cast<std::size_t>(*(step.*Field))]) : "";
}

template <std::string HandlerStep::*Field>
void read_effect_name(const ParamSpec&, const Spot& spot, HandlerStep& step) {
  if (!spot.expect(Node::Kind::string, "a string, the name of the effect")) return;
  if (!is_effect_name(spot.node.text))
    return spot.complain_expected(
        "a name of up to 40 lower-case letters and digits, with \"_\" between them, such as \"ledger_row\"");
  step.*Field = spot.node.text;
}

void read_guard(const ParamSpec&, const Spot& spot, HandlerStep& step) {
  constexpr std::string_view kForm = R"(a status or a list of statuses, such as "new" or ["new", "overdue"])";
  const auto add = [&](const Spot& name) {
    if (name.expect(Node::Kind::string, kForm)) step.from.push_back(name.node.text);
  };
  if (spot.node.kind != Node::Kind::array) return add(spot);
  if (spot.node.items.empty() || spot.node.items.size() > kMostEffectsOfJob)
    return spot.complain_expected(kForm);
  for (std::size_t at = 0; at < spot.node.items.size(); ++at) add(spot.at(at));
}

template <std::vector<std::string> HandlerStep::*Field>
void read_conditions(const ParamSpec& spec, const Spot& spot, HandlerStep& step) {
  const auto add = [&](const Spot& each) {
    HandlerStep named;
    read_effect_name<&HandlerStep::name>(spec, each, named);
    if (!named.name.empty()) (step.*Field).push_back(named.name);
  };
  if (spot.node.kind != Node::Kind::array) return add(spot);
  if (spot.node.items.empty() || spot.node.items.size() > kMostConditions)
    return spot.complain_expected("a condition, or a list of 1 to 7 conditions");
  for (std::size_t at = 0; at < spot.node.items.size(); ++at) add(spot.at(at));
}

template <std::vector<std::string> HandlerStep::*Field>
std::string list_text(const HandlerStep& step) {
  const std::vector<std::string>& names = step.*Field;
  return names.empty() ? "" : names.size() == 1 ? in_quotes(names.front()) : names_text(names);
}

constexpr std::string_view kWaysToDo[] = {"add", "set", "add_to_read"};

void read_does(const ParamSpec& spec, const Spot& spot, HandlerStep& step) {
  if (!spot.expect(Node::Kind::string, choice_text(spec.choices))) return;
  step.sets = spot.node.text == "set";
  step.adds_to_read = spot.node.text == "add_to_read";
  if (!step.sets && !step.adds_to_read && spot.node.text != "add")
    spot.complain_no_such("value", spec.choices);
}

template <std::string HandlerStep::*Field>
std::string name_text(const HandlerStep& step) {
  return (step.*Field).empty() ? "" : in_quotes(step.*Field);
}

constexpr std::string_view kOnlySkipped = "Only an effect, a status, a call or a publish has a condition";
constexpr std::string_view kOnlyCalls = "Only a call or a fetch waits for a response and retries";
constexpr std::string_view kOnlyKeyedCalls = "Only a call sends an idempotency key";
constexpr std::string_view kOnlyRecord =
    "Only a step that uses the deduplication table has a subscriber in its key";
constexpr std::string_view kConditions[] = {"newer"};
constexpr std::string_view kOnlyWork = "Only a step that does work can require an effect";
constexpr std::string_view kOnlyEffects = "Only a step that has an effect names it";

const StepMember kStepMembers[] = {
    {{.name = "name",
      .type = ParamType::name,
      .meaning = "The name of the effect. Steps with the same name apply the same effect, so the second is a "
                 "duplicate.",
      .unset = "the part's own effect, such as `charge`; for an `effect` in `handlers`, the handler's name"},
     has_effect_name,
     kOnlyEffects,
     read_effect_name<&HandlerStep::name>,
     [](const HandlerStep& step) {
       return step.kind->sets_status ? "" : name_text<&HandlerStep::name>(step);
     }},
    {{.name = "from",
      .type = ParamType::name,
      .meaning = "The guard: a status, or a list of statuses, that the job must have (UPDATE ... WHERE "
                 "status IN ...).",
      .unset = "the last write wins",
      .may_be_list = true},
     writes_status,
     "Only a status step has a guard",
     read_guard,
     list_text<&HandlerStep::from>},
    {{.name = "becomes",
      .type = ParamType::name,
      .meaning = "The status that the step writes. Conditions and outcomes can name it like an effect.",
      .required = true},
     writes_status,
     "Only a status step writes a status",
     read_effect_name<&HandlerStep::name>,
     [](const HandlerStep& step) {
       return step.kind->sets_status ? name_text<&HandlerStep::name>(step) : "";
     }},
    {{.name = "takes",
      .type = ParamType::delay,
      .meaning = "How long the step takes. Its work is done at the end.",
      .unset = "`handling_time` for an effect, otherwise 0 s"},
     is_any,
     {},
     [](const ParamSpec& spec, const Spot& spot, HandlerStep& step) { step.takes = read_delay(spec, spot); },
     [](const HandlerStep& step) {
       if (!step.takes) return std::string();
       return step.takes->shape == Delay::Shape::percentiles ? delay_text(*step.takes)
                                                             : in_quotes(delay_text(*step.takes));
     }},
    {{.name = "does",
      .type = ParamType::choice,
      .meaning = "add: each application counts. set: the write is idempotent, so repeating it is not a "
                 "duplicate. add_to_read: writes the total that a `read` step saw, plus the amount.",
      .unset = "add",
      .choices = kWaysToDo},
     writes_effect,
     "Only an effect or a call adds or sets",
     read_does,
     [](const HandlerStep& step) {
       return std::string(step.sets ? "\"set\"" : step.adds_to_read ? "\"add_to_read\"" : "");
     }},
    {{.name = "to",
      .type = ParamType::part,
      .meaning = "The database, cache, service, provider or broker that the step uses. A `publish` to a "
                 "broker that only the relay is linked to goes through the outbox.",
      .unset = "the only suitable linked part"},
     is_any,
     {},
     [](const ParamSpec&, const Spot& spot, HandlerStep& step) {
       if (spot.expect(Node::Kind::string, "the name of a part")) step.to = spot.node.text;
     },
     name_text<&HandlerStep::to>},
    {{.name = "key",
      .type = ParamType::choice,
      .meaning = "The deduplication key, or the idempotency key of a call. business_id: one per job. "
                 "message_id: one per message. delivery_tag: one per delivery. fresh: new for each request. "
                 "per_call: new for each call, and reused by its retries. entity: one for all jobs of an "
                 "entity, from every queue.",
      .unset = "none for a call, otherwise business_id",
      .choices = key_names()},
     takes_key,
     "Only a step that identifies a job has a key",
     read_word<&HandlerStep::key>,
     [](const HandlerStep& step) { return word_text<&HandlerStep::key>(key_names(), step); }},
    {{.name = "subscriber",
      .type = ParamType::boolean,
      .meaning = "If true, the deduplication key includes the handler. If false, two handlers that share a "
                 "table mistake each other's keys for their own.",
      .unset = "true"},
     looks_at_record,
     kOnlyRecord,
     [](const ParamSpec&, const Spot& spot, HandlerStep& step) {
       if (spot.expect(Node::Kind::boolean, "true or false")) step.is_shared = !spot.node.boolean;
     },
     [](const HandlerStep& step) { return std::string(step.is_shared ? "false" : ""); }},
    {{.name = "requests",
      .type = ParamType::count,
      .standard = kUsualRequests,
      .least = std::int64_t{1},
      .most = std::int64_t{100},
      .meaning = "Maximum attempts of the call before the handler fails.",
      .source = "Ackboard's choice: two retries"},
     awaits_response,
     kOnlyCalls,
     read_number<std::int64_t, &HandlerStep::requests>,
     [](const HandlerStep& step) { return step.requests ? std::to_string(*step.requests) : ""; }},
    {{.name = "timeout",
      .type = ParamType::duration,
      .standard = kUsualTimeout,
      .least = Duration{1ms},
      .meaning = "How long each attempt waits for a response.",
      .source = "Ackboard's choice; stripe-node waits for 80 s"},
     awaits_response,
     kOnlyCalls,
     read_number<Duration, &HandlerStep::timeout>,
     [](const HandlerStep& step) { return step.timeout ? in_quotes(exact_text(*step.timeout)) : ""; }},
    {{.name = "on_409",
      .type = ParamType::choice,
      .meaning = "What to do on 409: the first request with this key is still in progress.",
      .unset = "retry",
      .choices = after_answer_names()},
     calls,
     kOnlyKeyedCalls,
     read_word<&HandlerStep::on_409>,
     [](const HandlerStep& step) { return word_text<&HandlerStep::on_409>(after_answer_names(), step); }},
    {{.name = "on_422",
      .type = ParamType::choice,
      .meaning = "What to do on 422: this key was used with a different amount.",
      .unset = "reject",
      .choices = after_answer_names()},
     calls,
     kOnlyKeyedCalls,
     read_word<&HandlerStep::on_422>,
     [](const HandlerStep& step) { return word_text<&HandlerStep::on_422>(after_answer_names(), step); }},
    {{.name = "on_error",
      .type = ParamType::choice,
      .meaning = "What to do when the called part returns an error. continue: log it and run the next step, "
                 "also if the last attempt gets no response.",
      .unset = "retry",
      .choices = after_answer_names()},
     awaits_response,
     kOnlyCalls,
     read_word<&HandlerStep::on_error>,
     [](const HandlerStep& step) { return word_text<&HandlerStep::on_error>(after_answer_names(), step); }},
    {{.name = "only_if",
      .type = ParamType::choice,
      .meaning = "newer: a conditional write, which is skipped if the entity has a newer version. A skipped "
                 "write counts as applied.",
      .unset = "the last write wins",
      .choices = kConditions},
     writes_effect,
     "Only an effect or a call writes a version",
     [](const ParamSpec& spec, const Spot& spot, HandlerStep& step) {
       step.only_if_newer = read_value(spec, spot).has_value();
     },
     [](const HandlerStep& step) { return std::string(step.only_if_newer ? "\"newer\"" : ""); }},
    {{.name = "requires",
      .type = ParamType::name,
      .meaning = "Another effect of the same job that must be committed, or written by this transaction, "
                 "when this step starts, such as the "
                 "order that it updates.",
      .unset = "none"},
     may_require,
     kOnlyWork,
     read_effect_name<&HandlerStep::required>,
     name_text<&HandlerStep::required>},
    {{.name = "if_missing",
      .type = ParamType::choice,
      .meaning = "What happens to the delivery if the required effect is missing. The remaining steps "
                 "do not run.",
      .unset = "the handler fails",
      .choices = if_missing_names()},
     may_require,
     kOnlyWork,
     read_word<&HandlerStep::if_missing>,
     [](const HandlerStep& step) { return word_text<&HandlerStep::if_missing>(if_missing_names(), step); }},
    {{.name = "undoes",
      .type = ParamType::name,
      .meaning = "The effect of which this step cancels one application, as a refund does. With nothing to "
                 "cancel, the step is a duplicate.",
      .unset = "none"},
     writes_effect,
     "Only an effect or a call undoes something",
     read_effect_name<&HandlerStep::undoes>,
     name_text<&HandlerStep::undoes>},
    {{.name = "if",
      .type = ParamType::name,
      .meaning = "Runs the step only if this is true: the name of an effect that stands, the job's case, "
                 "`redelivered`, `enough`, or `newer` (no `only_if` write of this attempt was skipped). All "
                 "members of a list must be true. Looking up an effect is a request of its own.",
      .unset = "none",
      .may_be_list = true},
     may_be_skipped,
     kOnlySkipped,
     read_conditions<&HandlerStep::if_true>,
     list_text<&HandlerStep::if_true>},
    {{.name = "unless",
      .type = ParamType::name,
      .meaning =
          "Skips the step if this, or any member of a list, is true. It takes the same values as `if`.",
      .unset = "none",
      .may_be_list = true},
     may_be_skipped,
     kOnlySkipped,
     read_conditions<&HandlerStep::unless>,
     list_text<&HandlerStep::unless>},
    {{.name = "topic", .type = ParamType::topic, .meaning = "The topic of the message.", .unset = "none"},
     publishes,
     "Only a publish has a topic",
     [](const ParamSpec&, const Spot& spot, HandlerStep& step) {
       step.topic = read_topic(spot).value_or("");
     },
     name_text<&HandlerStep::topic>},
    {{.name = "delay",
      .type = ParamType::duration,
      .least = Duration::zero(),
      .most = kLongestDuration,
      .meaning = "How long the broker holds the stored message before it joins the end of its queue.",
      .unset = "the broker's `delay`"},
     publishes,
     "Only a publish has a delay",
     read_number<Duration, &HandlerStep::delay>,
     [](const HandlerStep& step) { return step.delay ? in_quotes(exact_text(*step.delay)) : ""; }},
    {{.name = "lock",
      .type = ParamType::boolean,
      .meaning = "If true, the read waits for other holders of the row, and keeps it until its transaction "
                 "ends (SELECT FOR UPDATE).",
      .unset = "false"},
     reads_total,
     "Only a read takes a lock",
     [](const ParamSpec&, const Spot& spot, HandlerStep& step) {
       if (spot.expect(Node::Kind::boolean, "true or false")) step.locks = spot.node.boolean;
     },
     [](const HandlerStep& step) { return std::string(step.locks ? "true" : ""); }},
};

// The inverse of option_number().
Value option_value(const ParamSpec& spec, std::int64_t number) {
  if (spec.type == ParamType::duration) return Duration{number};
  return spec.type == ParamType::boolean ? Value{number != 0} : Value{number};
}

void read_step_object(const Spot& spot, HandlerStep& step) {
  const std::optional<Spot> name = spot.find("step");
  const StepKind* const kind = name ? find_step_kind(name->node.text) : nullptr;
  const std::span<const ParamSpec> options = kind != nullptr ? kind->options() : std::span<const ParamSpec>();
  std::vector<std::string_view> names{"step"};
  for (const StepMember& member : kStepMembers) names.push_back(member.spec.name);
  for (const ParamSpec& option : options) names.push_back(option.name);
  spot.refuse_others(names);
  for (std::size_t at = 0; at < options.size(); ++at) {
    const std::optional<Spot> stated = spot.find(options[at].name);
    if (const auto value = stated ? read_value(options[at], *stated) : std::nullopt)
      step.options.at(at) = option_number(*value);
  }
  if (!name) spot.complain("\"step\" is missing; expected " + std::string(kStepForm) + ".");
  if (name) step.kind = read_step_kind(*name);
  for (const StepMember& member : kStepMembers) {
    const std::optional<Spot> value = spot.find(member.spec.name);
    if (!value) continue;
    if (step.kind != nullptr && !member.fits(*step.kind)) {
      value->complain(std::string(member.fits_only) + "; " + in_quotes(step.kind->name) + " does not.");
    } else {
      member.read(member.spec, *value, step);
    }
  }
}

// A list of steps that are right one by one may still not be able to run.
void complain_about_order(const Spot& spot, const Handler& handler) {
  for (const HandlerFault& fault : check_handler(handler)) {
    if (fault.step >= handler.steps.size()) {
      spot.complain(say(fault.message, {say("The handler")}) + '.');
      continue;
    }
    const std::string step =
        say("Step {1}, {2},", {fault.step + 1, in_quotes(handler.steps[fault.step].kind->name)});
    spot.at(fault.step).complain(say(fault.message, {step}) + '.');
  }
}

}  // namespace

std::vector<ParamSpec> step_params(const StepKind& kind) {
  std::vector<ParamSpec> params;
  for (const StepMember& member : kStepMembers) {
    if (member.fits(kind)) params.push_back(member.spec);
  }
  params.insert(params.end(), kind.options().begin(), kind.options().end());
  return params;
}

std::string handler_form() {
  const HandlerPreset& example = handler_presets().front();
  std::string steps;
  for (const std::string_view step : example.steps) {
    steps += (steps.empty() ? "\"" : ", \"") + std::string(step) + '"';
  }
  return "the name of a preset, such as \"" + std::string(example.name) +
         "\", or a list of steps, such as [" + steps + ']';
}

std::optional<HandlerStep> read_handler_step(const Spot& spot) {
  HandlerStep step;
  if (spot.node.kind == Node::Kind::object) {
    read_step_object(spot, step);
  } else {
    step.kind = read_step_kind(spot);
  }
  return step.kind != nullptr ? std::optional(step) : std::nullopt;
}

std::string handler_step_text(const HandlerStep& step) {
  const std::string name = in_quotes(step.kind->name);
  if (step == HandlerStep{step.kind, std::nullopt}) return name;
  std::string text = "{\"step\": " + name;
  for (const StepMember& member : kStepMembers) {
    if (const std::string value = member.text(step); !value.empty())
      text += ", " + in_quotes(member.spec.name) + ": " + value;
  }
  for (std::size_t at = 0; at < step.options.size(); ++at) {
    if (!step.options[at]) continue;
    const ParamSpec& spec = step.kind->options()[at];
    const Node value = value_node(spec, option_value(spec, *step.options[at]));
    const std::string written = value_text(spec, option_value(spec, *step.options[at]));
    text += ", " + in_quotes(spec.name) + ": " +
            (value.kind == Node::Kind::string ? in_quotes(written) : written);
  }
  return text + '}';
}

std::optional<Handler> read_handler(const Spot& spot) {
  if (spot.node.kind == Node::Kind::string) {
    std::optional<Handler> handler = handler_preset(spot.node.text);
    if (!handler) spot.complain_no_such("handler", preset_names());
    return handler;
  }
  if (!spot.expect(Node::Kind::array, handler_form())) return std::nullopt;
  const std::size_t problems = spot.problems.size();
  Handler handler;
  for (std::size_t item = 0; item < spot.node.items.size() && !has_too_many_errors(spot.problems); ++item) {
    if (const auto step = read_handler_step(spot.at(item))) handler.steps.push_back(*step);
  }
  if (has_too_many_errors(spot.problems)) return std::nullopt;
  if (spot.problems.size() == problems) complain_about_order(spot, handler);
  return spot.problems.size() == problems ? std::optional(std::move(handler)) : std::nullopt;
}

std::string handler_text(const Handler& handler) {
  if (!handler.preset.empty()) return std::string(handler.preset);
  std::string text;
  for (const HandlerStep& step : handler.steps) text += (text.empty() ? "" : ", ") + handler_step_text(step);
  return '[' + text + ']';
}

}  // namespace ackboard
