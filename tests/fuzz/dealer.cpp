#include "tests/fuzz/dealer.hpp"

#include <algorithm>

#include "io/document/document.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/lesson.hpp"
#include "sim/measure_kind.hpp"
#include "sim/parts/users.hpp"
#include "sim/step_kind.hpp"
#include "tests/fuzz/harness.hpp"

namespace ackboard {
namespace {

// How much is wrong. A wrong link hides what else is, so it is never worth it.
std::size_t problems_of(const BoardDraft& draft) {
  const auto result = make_board(draft);
  if (result) return is_small(*result) ? 0 : 1;
  const bool has_wrong_link = std::ranges::any_of(
      result.error(), [](const BoardProblem& problem) { return problem.path.starts_with("links."); });
  return result.error().size() + (has_wrong_link ? 1000 : 0);
}

// Takes over what was changed, unless more is wrong with it.
bool keep_if_good(BoardDraft& draft, BoardDraft changed) {
  const std::size_t problems = problems_of(changed);
  if (problems > 0 && problems > problems_of(draft)) return false;
  draft = std::move(changed);
  return true;
}

void put(BoardDraft& draft, std::size_t at, std::any params) {
  if (at < draft.parts.size()) {
    draft.parts[at].params = std::move(params);
    return;
  }
  at -= draft.parts.size();
  if (at < draft.links.size()) {
    draft.links[at] = std::any_cast<LinkDraft>(std::move(params));
  } else {
    draft.faults[at - draft.links.size()].params = std::move(params);
  }
}

Node object_of(std::string_view kind, std::span<const ParamSpec> specs, const std::any& params,
               const std::any& defaults) {
  Node node = value_from_text("{}");
  if (!kind.empty()) node.members.push_back({std::string(kKindMember), {}, string_node(kind)});
  for (const ParamSpec& spec : specs) {
    const Value value = spec.get(params);
    const bool says_nothing = std::holds_alternative<std::monostate>(value) || value == spec.get(defaults);
    if (spec.required || !says_nothing)
      node.members.push_back({std::string(spec.name), {}, value_node(spec, value)});
  }
  return node;
}

}  // namespace

std::size_t Dealer::elements(const BoardDraft& draft) {
  return draft.parts.size() + draft.links.size() + draft.faults.size();
}

Dealer::Element Dealer::element(const BoardDraft& draft, std::size_t at) {
  if (at < draft.parts.size()) {
    const PartDraft& part = draft.parts[at];
    return {"board." + part.name, part.kind->params(), part.params};
  }
  at -= draft.parts.size();
  if (at < draft.links.size()) return {"links." + std::to_string(at), link_params(), draft.links[at]};
  at -= draft.links.size();
  return {"faults." + std::to_string(at), draft.faults[at].kind->params(), draft.faults[at].params};
}

BoardDraft Dealer::board() {
  BoardDraft draft;
  for (const PartKind* kind : part_kinds()) {
    // A scheduler is added later, and only to some boards, because fewer measures of those have a second
    // count.
    if (kind->role != Role::scheduler)
      draft.parts.push_back({std::string(kind->name), kind, kind->defaults()});
  }
  join(draft);
  for (std::size_t at = 0; at < draft.parts.size(); ++at) mend(draft, at);
  if (one_in(6)) {  // totals need several parameters at once
    BoardDraft totals = draft;
    auto& users = std::any_cast<UsersParams&>(totals.parts.front().params);
    users.entities = between(1, 2);
    users.amount = -1;
    users.minimum = between(-3, 0);
    keep_if_good(draft, std::move(totals));
  }
  for (std::size_t more = below(4); more > 0; --more)
    add_part(draft, *part_kinds()[below(part_kinds().size())]);
  for (std::size_t changes = below(12); changes > 0; --changes) change(draft);
  for (std::size_t faults = below(5); faults > 0; --faults)
    add_fault(draft, *fault_kinds()[below(fault_kinds().size())]);
  if (one_in(6)) draft.until = moment(1ns, 2s);
  return draft;
}

// Links parts wherever a link makes less wrong.
void Dealer::join(BoardDraft& draft) {
  for (const PartDraft& from : draft.parts) {
    for (const PartDraft& to : draft.parts) {
      BoardDraft joined = draft;
      joined.links.push_back({from.name, to.name, protocol_kinds()[below(protocol_kinds().size())], 1ms});
      if (problems_of(joined) < problems_of(draft)) draft.links = std::move(joined.links);
    }
  }
}

// Sets what a new element cannot do without.
void Dealer::mend(BoardDraft& draft, std::size_t at) {
  const std::span<const ParamSpec> specs = element(draft, at).specs;
  for (std::size_t turn = 0; turn < 3 * specs.size() && problems_of(draft) > 0; ++turn) {
    const ParamSpec& spec = specs[turn % specs.size()];
    BoardDraft changed = draft;
    std::any params = element(draft, at).params;
    spec.set(params, value(spec, draft));
    put(changed, at, std::move(params));
    // A fault may need several values before it has fewer problems. A part would only trade one for another.
    if (at >= draft.parts.size() || problems_of(changed) < problems_of(draft))
      keep_if_good(draft, std::move(changed));
  }
}

void Dealer::add_part(BoardDraft& draft, const PartKind& kind) {
  BoardDraft more = draft;
  more.parts.push_back({std::string(kind.name) + std::to_string(draft.parts.size()), &kind, kind.defaults()});
  join(more);
  mend(more, more.parts.size() - 1);
  keep_if_good(draft, std::move(more));
}

void Dealer::add_fault(BoardDraft& draft, const FaultKind& kind) {
  BoardDraft more = draft;
  more.faults.push_back({&kind, kind.defaults()});
  mend(more, elements(more) - 1);
  if (!keep_if_good(draft, std::move(more))) return;
  for (std::size_t changes = below(4); changes > 0; --changes) change(draft);
}

std::pair<std::string, std::string> Dealer::change(BoardDraft& draft) {
  const std::size_t at = below(elements(draft));
  Element chosen = element(draft, at);
  const ParamSpec& spec = chosen.specs[below(chosen.specs.size())];
  const Value dealt = value(spec, draft);
  const std::pair setting(chosen.path + '.' + std::string(spec.name), value_text(spec, dealt));
  spec.set(chosen.params, dealt);
  BoardDraft changed = draft;
  put(changed, at, std::move(chosen.params));
  if (rarely(50)) {
    draft = std::move(changed);  // whatever becomes of it
  } else if (!keep_if_good(draft, std::move(changed))) {
    return {};
  }
  return setting;
}

// Mostly small, so that things happen at the same time and are used up.
std::int64_t Dealer::amount(std::int64_t least, std::int64_t most) {
  if (one_in(4)) return between(least, most);
  return std::min(most, least + between(0, 8));
}

// Mostly round, so that things happen at the same instant.
Duration Dealer::moment(Duration least, Duration most) {
  constexpr Duration kRound[] = {0ms, 1ms, 5ms, 10ms, 150ms, 1s, 30s};
  const Duration chosen =
      one_in(4) ? Duration{amount(least.count(), most.count())} : kRound[below(std::size(kRound))];
  return std::clamp(chosen, least, most);
}

Delay Dealer::delay(Duration least, Duration most) {
  const auto shape = static_cast<Delay::Shape>(below(3));
  if (shape != Delay::Shape::percentiles) return {shape, moment(least, most)};
  Duration last = moment(std::max<Duration>(least, 1ns), most);
  Delay dealt{shape, last, {last}};
  const std::size_t always = 1 + below(kPercentiles.size() - 1);
  for (std::size_t at = 1; at < kPercentiles.size(); ++at) {
    if (at == always || one_in(4)) dealt.percentiles[at] = last = moment(last, most);
  }
  return dealt;
}

HandlerStep Dealer::step(const BoardDraft& draft) {
  HandlerStep dealt{written_step_kinds()[below(written_step_kinds().size())], std::nullopt};
  const StepRole role = dealt.kind->role;
  if (one_in(3)) dealt.takes = delay(0s, 50ms);
  if (one_in(8)) dealt.to = draft.parts[below(draft.parts.size())].name;
  if (dealt.kind->sets_status) {
    dealt.name = one_in(2) ? "paid" : "closed";
    if (!one_in(3)) dealt.from = {std::string(kFirstStatus)};
    return dealt;
  }
  if (role == StepRole::applies && one_in(2)) {
    dealt.name = "value";
    dealt.sets = true;
    dealt.only_if_newer = one_in(3);
  }
  if (role != StepRole::acknowledges && one_in(8)) {
    dealt.required = one_in(2) ? "value" : "charge";
    if (one_in(2)) dealt.if_missing = static_cast<IfMissing>(below(if_missing_names().size()));
  }
  constexpr std::string_view kConditions[] = {"effect", "charge", "value", kRedelivered, kEnough};
  if (has_effect(role) && one_in(6))
    (one_in(2) ? dealt.if_true : dealt.unless) = kConditions[below(std::size(kConditions))];
  if (has_effect(role) && one_in(6)) dealt.undoes = kConditions[below(3)];
  dealt.adds_to_read = role == StepRole::applies && !dealt.sets && one_in(6);
  dealt.locks = role == StepRole::reads && one_in(2);
  const std::span<const ParamSpec> options = dealt.kind->options();
  for (std::size_t at = 0; at < options.size(); ++at) {
    if (one_in(2)) dealt.options.at(at) = option_number(value(options[at], draft));
  }
  return dealt;
}

// The second count of the measures does not follow a job through `publish`, so no handler has that step.
Handler Dealer::handler(const BoardDraft& draft) {
  const auto publishes = [](const HandlerStep& each) { return each.kind->role == StepRole::publishes; };
  Handler dealt = *handler_preset(handler_presets()[below(handler_presets().size())].name);
  if (std::erase_if(dealt.steps, publishes) > 0) dealt.preset = {};
  for (std::size_t steps = below(4); steps > 0; --steps) {
    Handler longer{{}, dealt.steps};
    const auto place = static_cast<std::ptrdiff_t>(below(longer.steps.size() + 1));
    const auto added = longer.steps.insert(longer.steps.begin() + place, step(draft));
    if (!publishes(*added) && check_handler(longer).empty()) dealt = std::move(longer);
  }
  return dealt;
}

Value Dealer::value(const ParamSpec& spec, const BoardDraft& draft) {
  const std::int64_t least = amount_of(spec.least).value_or(0),
                     most = amount_of(spec.most).value_or(1'000'000'000'000);
  const auto time = [&] { return moment(Duration{least}, Duration{most}); };
  const bool endless = !spec.endless.empty() && one_in(6);
  switch (spec.type) {
    case ParamType::boolean:
      return one_in(2);
    case ParamType::choice:
      return static_cast<std::int64_t>(below(spec.choices.size()));
    case ParamType::count:
    case ParamType::memory:
    case ParamType::processors:
    case ParamType::money:
    case ParamType::rate:
      return endless ? INT64_MAX : amount(least, most);
    case ParamType::probability:
      return between(least, most);
    case ParamType::duration:
      return endless ? kEndless : time();
    case ParamType::delay:
      return delay(Duration{least}, Duration{most});
    case ParamType::durations:
      return may_be_empty(spec) && one_in(3) ? SharedList<Duration>{} : SharedList<Duration>{time(), time()};
    case ParamType::arrivals: {
      Arrivals arrivals{static_cast<Arrivals::Shape>(below(4)), {}, {}};
      if (arrivals.shape == Arrivals::Shape::every || arrivals.shape == Arrivals::Shape::poisson)
        arrivals.gap = time() + 1us;
      if (arrivals.shape != Arrivals::Shape::times) return arrivals;
      std::vector<Duration>& times = arrivals.times.own();
      for (std::size_t jobs = 1 + below(10); jobs > 0; --jobs) times.push_back(time());
      std::sort(times.begin(), times.end());
      return arrivals;
    }
    case ParamType::handler:
      return handler(draft);
    case ParamType::steps: {
      const Handler list{{}, {step(draft)}};
      return check_handler(list).empty() && list.steps[0].kind->role != StepRole::publishes ? list
                                                                                            : Handler{};
    }
    case ParamType::integer:
      return one_in(8) ? between(least, most) : between(-3, 3);
    case ParamType::name:
      if (spec.name != "queue") return std::string_view(one_in(2) ? "effect" : "charge");
      return std::string_view(one_in(2) ? "second" : "");
    case ParamType::part:
      return std::string_view(draft.parts[below(draft.parts.size())].name);
    case ParamType::link:
      break;
  }
  if (draft.links.empty()) return std::string_view();
  const LinkDraft& link = draft.links[below(draft.links.size())];
  link_name_ = link.from + "->" + link.to;
  return std::string_view(link_name_);
}

Node Dealer::goals(const BoardDraft& draft) {
  constexpr std::string_view kComparisons[] = {"", "< ", "<= ", "> ", ">= "};
  Node goals = value_from_text("{}");
  const auto made = make_board(draft);
  const bool has_entities = made && made->has_entities;
  for (const MeasureKind* measure : measure_kinds()) {
    if (!one_in(4) || (measure->told_by == ToldBy::stale && !has_entities)) continue;
    if (measure->told_by == ToldBy::wrong_total && !(made && made->total_rows > 0)) continue;
    if (measure->told_by == ToldBy::wrong_outcome && !(made && made->judges_outcomes)) continue;
    if (measure->told_by == ToldBy::below_minimum && !(made && made->has_minimum)) continue;
    const bool truth = measure->unit == Unit::truth;
    const std::string amount_text = exact_text(measure->unit, amount(0, range_of(measure->unit).most));
    const std::string text = std::string(kComparisons[below(std::size(kComparisons))]) + amount_text;
    goals.members.push_back(
        {std::string(measure->name), {}, truth ? value_from_text("true") : string_node(text)});
  }
  return goals;
}

Node document_of(const BoardDraft& draft) {
  Node document =
      value_from_text(R"({"version": 1, "name": "dealt", "board": {}, "links": [], "faults": []})");
  for (const PartDraft& part : draft.parts) {
    document.find("board")->members.push_back(
        {part.name, {}, object_of(part.kind->name, part.kind->params(), part.params, part.kind->defaults())});
  }
  for (const LinkDraft& link : draft.links) {
    // Stated always: where no network is crossed, another one holds if it is not.
    LinkDraft other;
    other.round_trip = link.round_trip + 1ns;
    document.find("links")->items.push_back(object_of({}, link_params(), link, other));
  }
  for (const FaultDraft& fault : draft.faults) {
    document.find("faults")->items.push_back(
        object_of(fault.kind->name, fault.kind->params(), fault.params, fault.kind->defaults()));
  }
  if (draft.until != kEndless)
    document.members.push_back({"until", {}, string_node(exact_text(draft.until))});
  return document;
}

Node patch_between(const Node& from, const Node& to) {
  if (from.kind != Node::Kind::object || to.kind != Node::Kind::object) return to;
  Node patch = value_from_text("{}");
  for (const Member& member : from.members) {
    if (to.find(member.name) == nullptr) patch.members.push_back({member.name, {}, {}});
  }
  for (const Member& member : to.members) {
    const Node* before = from.find(member.name);
    if (before != nullptr && document_text(*before) == document_text(member.value)) continue;
    patch.members.push_back(
        {member.name, {}, before != nullptr ? patch_between(*before, member.value) : member.value});
  }
  return patch;
}

}  // namespace ackboard
