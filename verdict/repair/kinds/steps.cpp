#include "verdict/repair/kinds/steps.hpp"

#include <algorithm>

namespace ackboard {

bool has_step(const Handler& handler, StepRole role) {
  return std::any_of(handler.steps.begin(), handler.steps.end(),
                     [role](const HandlerStep& step) { return step.kind->role == role; });
}

bool is_entity_lock(const HandlerStep& step) {
  return step.kind->name == "claim" && step.key == KeyOf::entity;
}

bool has_job_claim(const Handler& handler) {
  return has_step(handler, StepRole::custom) &&
         std::none_of(handler.steps.begin(), handler.steps.end(), is_entity_lock);
}

void set_option(Handler& handler, std::string_view step_name, std::string_view option, Duration duration,
                std::string_view choice) {
  for (HandlerStep& step : handler.steps) {
    const std::span<const ParamSpec> specs = step.kind->options();
    for (std::size_t at = 0; at < specs.size() && step.kind->name == step_name; ++at) {
      if (specs[at].name != option) continue;
      const auto& choices = specs[at].choices;
      const std::int64_t number = choice.empty()
                                      ? duration.count()
                                      : std::find(choices.begin(), choices.end(), choice) - choices.begin();
      if (step.options[at].value_or(option_number(specs[at].standard)) != number) step.options[at] = number;
    }
  }
}

HandlerStep extract_step(Handler& handler, std::string_view name) {
  const StepKind* kind = find_step_kind(name);
  const auto is_it = [kind](const HandlerStep& step) { return step.kind == kind; };
  const auto first = std::find_if(handler.steps.begin(), handler.steps.end(), is_it);
  HandlerStep step = first != handler.steps.end() ? *first : HandlerStep{kind, std::nullopt};
  std::erase_if(handler.steps, is_it);
  return step;
}

void move_to_end(Handler& handler, std::string_view name) {
  handler.steps.push_back(extract_step(handler, name));
}

void deduplicate_in_transaction(Handler& handler, const std::string& database) {
  HandlerStep begin = extract_step(handler, "begin"), record = extract_step(handler, "record");
  HandlerStep commit = extract_step(handler, "commit");
  if (!database.empty()) begin.to = commit.to = database;
  if (record.key != KeyOf::business_id) record.key.reset();
  record.to = begin.to;  // a record in a cache would be outside the transaction
  for (HandlerStep& step : handler.steps) {
    if (step.kind->role != StepRole::saves && step.kind->role != StepRole::looks_up) continue;
    step.key = record.key;
    step.to = record.to;
  }
  // A check before the transaction only saves work, so it may stay.
  const bool checks_first = !handler.steps.empty() && handler.steps.front().kind->role == StepRole::looks_up;
  if (!checks_first) extract_step(handler, "check");
  handler.steps.insert(handler.steps.begin() + (checks_first ? 1 : 0), {begin, record});
  std::stable_partition(handler.steps.begin(), handler.steps.end(), is_entity_lock);
  handler.steps.push_back(commit);
  move_to_end(handler, "ack");
}

bool is_recovery_list(const Proposals& proposals, bool is_giving_up) {
  return is_giving_up || proposals.board().subscriber_of(proposals.laid_out()).is_for_recovery;
}

std::string database_to_name(const Proposals& proposals) {
  const Part& part = proposals.part();
  const auto is_database = [&](LinkId link) {
    return link != kNoLink && proposals.server_of(link).kind->is_transactional;
  };
  if (std::count_if(part.links.begin(), part.links.end(), is_database) < 2) return {};
  for (const BoardStep& step : proposals.laid_out().steps) {
    if (step.role == StepRole::applies && is_database(step.link))
      return proposals.server_of(step.link).drafted;
  }
  return proposals.server_of(*std::find_if(part.links.begin(), part.links.end(), is_database)).drafted;
}

}  // namespace ackboard
