#include "sim/parts/effect_layout.hpp"

#include <algorithm>

#include "sim/parts/consumer.hpp"
#include "sim/parts/entity_layout.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/parts/status_layout.hpp"
#include "sim/parts/step_links.hpp"

namespace ackboard {
namespace {

bool has_users_with(const Board& board, GroupId group, bool (*test)(const Part&)) {
  return std::ranges::any_of(board.groups[index(group)].producers,
                             [&](PartId users) { return test(board.parts[index(users)]); });
}

bool has_amounts(const Board& board, GroupId group) {
  return has_users_with(board, group, [](const Part& users) { return users.amount != 0; });
}

// A recovery applies the job's effect of the same name, and adds an optional effect only if there is none.
void add_effects_of(Board& board, const BoardHandler& consumer, bool are_required) {
  std::vector<Effect>& effects = board.groups[index(consumer.group)].effects;
  for (const StatedStep& each : stated_steps(consumer)) {
    const bool is_required = !each.is_recovery() && !board.subscriber_of(consumer).is_for_recovery;
    if (!has_effect(each.step.kind->role) || !each.step.undoes.empty() || is_required != are_required)
      continue;
    Effect effect = effect_of_step(board, consumer, each.step);
    effect.is_required = is_required;
    effect.has_total = is_required && each.step.kind->role == StepRole::applies && !each.step.sets &&
                       !effect.is_status && has_amounts(board, consumer.group);
    const auto is_this = [&](const Effect& known) {
      return known.is_status == effect.is_status &&
             (is_required ? known.is_same(effect) : known.name == effect.name);
    };
    if (std::none_of(effects.begin(), effects.end(), is_this)) effects.push_back(std::move(effect));
  }
  board.most_effects = std::max(board.most_effects, static_cast<std::uint32_t>(effects.size()));
}

class NameResolver {
 public:
  NameResolver(Board& board, Part& part, GroupId group, std::vector<BoardProblem>& problems)
      : board_(board),
        part_(part),
        group_(group),
        effects_(board.groups[index(group)].effects),
        problems_(problems) {}

  void resolve_steps(BoardHandler& handler) {
    handler_ = &handler;
    for (BoardStep& step : handler.steps) {
      const StatedStep stated = stated_step(handler, step);
      where_ = stated.list() + '.' + std::to_string(stated.place);
      if (has_effect(step.role) || step.role == StepRole::reads) resolve_own_effect(step, stated.step);
      if (step.role == StepRole::tests) resolve_condition(step, stated.step);
    }
  }

  void resolve_scheduler() {
    auto& params = std::any_cast<SchedulerParams&>(part_.params);
    where_ = "if";
    if (!params.if_true.empty()) find(params.if_true, params.needed);
    where_ = "unless";
    if (!params.unless.empty()) find(params.unless, params.excluded);
  }

  void lay_out_totals() {
    if (!has_amounts(board_, group_)) return;
    where_ = "amount";
    if (part_.amount == 0)
      return complain("is missing, although other producers of the same broker have one");
    const auto totals =
        std::count_if(effects_.begin(), effects_.end(), [](const Effect& each) { return each.has_total; });
    if (totals == 0)
      complain(R"(is stated, but no step changes a total; add an `effect` without "does": "set")");
    // Of several totals, one that nothing reads may be a table of inserted rows, which lock nothing.
    for (Effect& effect : effects_) effect.is_row = effect.is_row || (effect.has_total && totals == 1);
  }

 private:
  void complain(Sentence message, std::string unknown = {}, std::vector<std::string> known = {}) {
    if (&board_.parts[part_.first_replica] == &part_)
      problems_.push_back({"board." + part_.drafted + '.' + where_, std::move(message), std::move(unknown),
                           std::move(known)});
  }

  bool find(const std::string& name, std::uint8_t& place, bool may_be_case = false) {
    std::vector<std::string> names;
    names.reserve(effects_.size());
    for (const Effect& effect : effects_) names.push_back(effect.name);
    const auto count = std::count(names.begin(), names.end(), name);
    if (count == 1)
      place = static_cast<std::uint8_t>(std::find(names.begin(), names.end(), name) - names.begin());
    if (may_be_case) names.insert(names.end(), board_.cases.begin(), board_.cases.end());
    if (count == 0) complain(no_such_effect(board_, name), name, names);
    if (count > 1)
      complain(
          {"names `{1}`, which several queues apply separately; give their effects different names", {name}});
    return count == 1;
  }

  void resolve_own_effect(BoardStep& step, const HandlerStep& stated) {
    const Effect own = effect_of_step(board_, *handler_, stated);
    const auto same = std::find_if(effects_.begin(), effects_.end(),
                                   [&own](const Effect& each) { return each.is_same(own); });
    if (same != effects_.end() && !step.undoes) {
      step.effect = static_cast<std::uint8_t>(same - effects_.begin());
    } else if (!find(own.name, step.effect)) {
      return;
    }
    Effect& effect = effects_[step.effect];
    if (has_effect(step.role))
      (step.undoes ? effect.undoers : effect.appliers).set(index(handler_->subscriber));
    if (step.kind->sets_status) return ask_holder(step);
    if (step.role != StepRole::reads && !step.adds_to_read) return;
    if (!has_amounts(board_, group_))
      return complain(R"(uses a total, but the producers have none; set "entities" and "amount" on them)");
    if (!effect.has_total)
      return complain({"uses the total of `{1}`, but only an `effect` that adds has a total", {own.name}});
    if (step.adds_to_read && last_read(step, own.name) == nullptr)
      complain({"has `add_to_read`, which needs a `read` of `{1}` before it", {own.name}});
    if (step.role != StepRole::reads) return;
    effect.is_row = true;
    ask_holder(step);
    if (step.locks && !step.is_inside)
      complain({"locks `{1}`, which is not in this worker's database", {own.name}});
  }

  void resolve_condition(BoardStep& step, const HandlerStep& guarded) {
    const std::string& name = tested_name(*handler_, step);
    if (step.condition.on == Condition::On::effect)
      return find(name, step.effect, true) ? ask_holder(step) : void();
    if (std::any_of(effects_.begin(), effects_.end(),
                    [&name](const Effect& each) { return each.name == name; }))
      complain({"tests `{1}`, which is both a condition and an effect; rename the effect", {name}});
    if (name != kEnough) return;
    const BoardStep* const own = last_read(step, effect_of_step(board_, *handler_, guarded).name);
    if (const BoardStep* read = own != nullptr ? own : last_read(step, "")) step.effect = read->effect;
    if (!has_users_with(board_, group_, [](const Part& users) { return users.minimum.has_value(); }))
      complain(R"(tests `enough`, but the producers have no "minimum")");
  }

  // The last `read` before the step in the same list. An empty name matches every total.
  [[nodiscard]] const BoardStep* last_read(const BoardStep& step, const std::string& name) const {
    const BoardStep* found = nullptr;
    const std::size_t first = stated_step(*handler_, step).is_giving_up ? handler_->handler_steps : 0;
    for (const BoardStep* each = &handler_->steps[first]; each != &step; ++each) {
      if (each->role == StepRole::reads &&
          (name.empty() ||
           effect_of_step(board_, *handler_, stated_step(*handler_, *each).step).name == name))
        found = each;
    }
    return found;
  }

  // Sends the step to the part that holds its effect.
  void ask_holder(BoardStep& step) {
    const Effect& effect = effects_[step.effect];
    const Part& holder = board_.parts[index(effect.holder)];
    const auto link = std::find_if(part_.links.begin(), part_.links.end(), [&](LinkId each) {
      return board_.links[index(each)].server == effect.holder;
    });
    step.link = link == part_.links.end() ? kNoLink : *link;
    step.is_inside = step.is_inside && (step.link == kNoLink || holder.kind->is_transactional);
    if (holder.role == Role::consumer &&
        (&holder != &part_ || board_.subscriber_of(*handler_).handlers.size() > 1))
      complain({"looks up `{1}`, which `{2}` keeps in a table of its own; link the workers to a database",
                {effect.name, holder.drafted}});
    if (holder.role != Role::consumer && step.link == kNoLink)
      complain({"looks up `{1}` at `{2}`, but has no link to it; add a link from `{3}` to `{2}`",
                {effect.name, holder.drafted, part_.drafted}});
  }

  Board& board_;
  Part& part_;
  GroupId group_;
  const BoardHandler* handler_ = nullptr;  // whose steps it resolves
  std::vector<Effect>& effects_;
  std::vector<BoardProblem>& problems_;
  std::string where_;  // the parameter that a complaint is about
};

void mark_step(Board& board, const BoardHandler& consumer, BoardStep& step) {
  const bool looks_up = step.role == StepRole::tests && step.condition.on == Condition::On::effect;
  step.uses_rows = looks_up || step.role == StepRole::reads || step.role == StepRole::stores_offset ||
                   (step.role == StepRole::applies && board.has_rows);
  if (!has_effect(step.role)) return;
  Effect& effect = board.groups[index(consumer.group)].effects[step.effect];
  step.locks = (effect.is_row || effect.is_status) && step.role == StepRole::applies;
  step.only_counts = !step.sets && effect.is_required && !effect.has_total && !board.has_undos &&
                     board.schedulers.empty() && !board.has_statuses;
  effect.sets = effect.sets || (step.sets && !step.undoes && effect.is_required && !effect.has_total);
  board.has_versions = board.has_versions || (effect.sets && board.has_entities);
}

}  // namespace

std::vector<StatedStep> stated_steps(const BoardHandler& handler) {
  std::vector<StatedStep> steps;
  for (const bool is_giving_up : {false, true}) {
    const std::vector<HandlerStep>& list = handler.stated->list(is_giving_up).steps;
    for (std::size_t at = 0; at < list.size(); ++at)
      steps.push_back({list[at], at, is_giving_up, *handler.stated});
  }
  return steps;
}

StatedStep stated_step(const BoardHandler& handler, const BoardStep& step) {
  const bool is_giving_up = &step - handler.steps.data() >= handler.handler_steps;
  return {handler.stated->list(is_giving_up).steps[step.stated], step.stated, is_giving_up, *handler.stated};
}

const std::string& tested_name(const BoardHandler& handler, const BoardStep& test) {
  const HandlerStep& guarded = stated_step(handler, test).step;
  return (test.condition.wants ? guarded.if_true : guarded.unless)[test.condition.member];
}

std::string path_of_step(const Board& board, const BoardHandler& handler, const BoardStep& step) {
  const StatedStep stated = stated_step(handler, step);
  return board.path_of(handler, stated.is_giving_up) + '.' + std::to_string(stated.place);
}

// Without a name, it has that of its handler, or what the part that does the work calls its effect.
Effect effect_of_step(const Board& board, const BoardHandler& handler, const HandlerStep& step) {
  const Part& part = board.part_of(handler);
  const LinkId link = link_of_step(board, handler, step);
  const Part& holder = link == kNoLink ? part : server_of(board, link);
  const bool is_call = step.kind->role == StepRole::calls;
  const PartKind* kind = is_call ? holder.kind : part.kind;
  std::string name = step.undoes.empty() ? step.name : step.undoes;
  if (name.empty() && !is_call) name = handler.stated->effect_name();
  const bool is_own = name.empty() || name == kind->effect.noun;
  return {.name = is_own ? std::string(kind->effect.noun) : name,
          .done = is_own ? kind->effect.done : EffectWords{}.done,
          .subscriber = handler.subscriber,
          .service = board.subscriber_of(handler).service,
          .holder = PartId{holder.first_replica},
          .is_status = step.kind->sets_status,
          .is_shared =
              board.has_statuses && !is_own && std::ranges::any_of(board.handlers_of(part), writes_status)};
}

Sentence no_such_effect(const Board& board, const std::string& name) {
  if (board.has_statuses)
    return {"names `{1}`, but no step writes an effect or a status of that name", {name}};
  return {"names `{1}`, but no step applies an effect of that name", {name}};
}

void lay_out_effects(Board& board) {
  board.has_statuses = std::ranges::any_of(board.handlers, writes_status);
  for (const bool are_required : {true, false}) {
    for (const BoardHandler& handler : board.handlers) add_effects_of(board, handler, are_required);
  }
  if (board.has_statuses) add_first_statuses(board);
}

void resolve_effect_names(Board& board, std::vector<BoardProblem>& problems) {
  if (board.has_statuses) resolve_guards(board, problems);
  if (!problems.empty()) return;
  for (Part& part : board.parts) {
    for (BoardHandler& handler : std::span(board.handlers).subspan(part.first_handler, part.handlers))
      NameResolver(board, part, handler.group, problems).resolve_steps(handler);
    if (part.role == Role::scheduler) NameResolver(board, part, part.group, problems).resolve_scheduler();
    if (part.jobs > 0) NameResolver(board, part, part.group, problems).lay_out_totals();
  }
  if (!problems.empty()) return;
  lay_out_cells(board);
  board.has_rows = board.total_rows > 0 || board.has_conditions || board.stores_offsets || board.has_statuses;
  for (BoardHandler& handler : board.handlers) {
    for (BoardStep& step : handler.steps) mark_step(board, handler, step);
  }
}

}  // namespace ackboard
