// Candidate undos for the effects that a compensation or a reconciler leaves standing.
#include <algorithm>

#include "io/document/node_edit.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/text/say.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

// The undo is safe to repeat, and does nothing if the effect never happened.
HandlerStep undo_step_for(const Proposals& proposals, const Effect& effect) {
  const Part& holder = proposals.board().parts[index(effect.holder)];
  const bool is_call = holder.role == Role::called;
  HandlerStep step{find_step_kind(is_call ? "call" : "effect"), std::nullopt};
  step.undoes = effect.name;
  step.sets = !is_call;
  if (!is_call) return step;
  step.to = holder.drafted;
  step.if_true = {effect.name};
  if (param_text(holder, "idempotency_keys") == "true") step.key = KeyOf::business_id;
  return step;
}

// The undo follows the other undos, and spares the jobs that the list already spares.
void insert_undo(Handler& handler, HandlerStep undo) {
  std::vector<HandlerStep>& steps = handler.steps;
  auto place =
      !steps.empty() && steps.back().kind->role == StepRole::acknowledges ? steps.end() - 1 : steps.end();
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    if (step->undoes == undo.undoes || step->runs_unless(undo.undoes)) return;
    if (undo.unless.empty())
      std::ranges::copy_if(step->unless, std::back_inserter(undo.unless), [&step](const std::string& name) {
        return names_effect(name) && name != step->name;
      });
    if (!step->undoes.empty()) place = step + 1;
  }
  steps.insert(place, std::move(undo));
}

// Copies another worker's link to `server`, unless `worker` has one.
void link_like_others(Node& document, const std::string& worker, const std::string& server) {
  std::optional<Node> model;
  for (const StatedLink& link : stated_links(document)) {
    if (link.to != server) continue;
    if (link.from == worker) return;
    model = link_of_pair(node_at(document, "links").items[link.at], link.from, link.to);
  }
  if (!model) return;
  set_member(*model, "from", string_node(worker));
  document.find("links")->items.push_back(std::move(*model));
}

}  // namespace

void propose_missing_undos(Proposals& proposals) {
  const Board& board = proposals.board();
  const Part& part = proposals.part();
  const bool reconciles = is_recovery_list(proposals, false);
  const bool has_list = reconciles || proposals.laid_out().compensates();
  for (const Effect& effect : proposals.effects()) {
    if (!effect.is_required || effect.is_status || effect.holder == kNoPart) continue;
    Remedy* remedy = proposals.change_list(
        !reconciles, "undo " + effect.name, has_list || !board.outcomes.empty() ? kUnapplied : kPartial,
        [undo = undo_step_for(proposals, effect)](Handler& handler) { insert_undo(handler, undo); },
        reconciles ? later("add the missing undo of `{1}`, so that a cancelled job does not keep it.")
                   : later("add the missing undo of `{1}` after the last attempt, so that a failed job does "
                           "not keep it."),
        effect.name);
    if (remedy == nullptr) continue;
    remedy->may_lose = !has_list;
    const Part& holder = board.parts[index(effect.holder)];
    const auto leads_there = [&](LinkId link) { return &proposals.server_of(link) == &holder; };
    if (holder.role == Role::consumer || std::any_of(part.links.begin(), part.links.end(), leads_there))
      continue;
    remedy->change_structure = [worker = part.drafted, server = holder.drafted](Node& document) {
      link_like_others(document, worker, server);
    };
  }
}

}  // namespace ackboard
