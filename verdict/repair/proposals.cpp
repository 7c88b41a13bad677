#include "verdict/repair/proposals.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "explain/product_terms.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/consumer.hpp"
#include "verdict/repair/kinds/all.hpp"

namespace ackboard {
namespace {

struct Declaration {
  Role role;
  void (*propose)(Proposals&);
};

constexpr Declaration kDeclarations[] = {
    {Role::called, propose_for_called_part},    {Role::consumer, propose_for_full_batch},
    {Role::broker, propose_for_idle_consumers}, {Role::consumer, propose_for_statuses},
    {Role::consumer, propose_for_totals},       {Role::consumer, propose_for_undos},
    {Role::consumer, propose_missing_undos},    {Role::consumer, propose_conditions},
    {Role::consumer, propose_for_event_order},  {Role::consumer, propose_claim_replacement},
    {Role::consumer, propose_for_handler},      {Role::consumer, propose_for_claim},
    {Role::consumer, propose_for_entities},     {Role::store, propose_for_store},
    {Role::consumer, propose_for_store},        {Role::publisher, propose_for_users},
    {Role::consumer, propose_for_consumer},     {Role::broker, propose_for_broker},
    {Role::consumer, propose_for_calls},        {Role::consumer, propose_new_parts},
    {Role::relay, propose_for_relay},           {Role::scheduler, propose_for_scheduler},
};

// Three values above or below the current one, within the parameter's bounds.
std::vector<std::string> neighbouring_values(const ParamSpec& spec, const Value& now, bool is_higher) {
  std::vector<std::string> texts;
  if (!std::holds_alternative<Duration>(now) && !std::holds_alternative<std::int64_t>(now)) return texts;
  const bool is_duration = spec.type == ParamType::duration;
  const std::int64_t amount = option_number(now);
  const std::int64_t least = spec.least.index() == 0 ? 0 : option_number(spec.least);
  const std::int64_t most = spec.most.index() == 0 ? INT64_MAX / 4 : option_number(spec.most);
  if (amount > most || amount == 0) return texts;  // no limit, or switched off
  for (const std::int64_t factor : {2, is_duration ? 8 : 4, is_duration ? 64 : 16}) {
    std::int64_t next = !is_higher ? amount / factor : amount > most / factor ? most : amount * factor;
    if (is_duration) next = round_duration(Duration{is_higher ? next : next / 2}).count();
    next = std::clamp(next, least, most);
    const std::string text = value_text(spec, is_duration ? Value{Duration{next}} : Value{next});
    if ((is_higher ? next > amount : next < amount) && (texts.empty() || texts.back() != text))
      texts.push_back(text);
  }
  return texts;
}

}  // namespace

const Handler& Proposals::handler() const {
  return std::any_cast<const ConsumerParams&>(part_.params).handler;
}

Remedy& Proposals::add(std::string_view topic, Symptoms helps, const char* reason, const std::string& value) {
  const bool is_webhook = is_webhook_part(board_, PartId{part_.first_replica});
  const std::string advice = say_in(is_webhook ? webhook_terms() : terms_of(board_), reason, {value});
  changes_.push_back(
      {part_.drafted, std::string(topic), say("In {1}, {2}", {in_quotes(part_.drafted), advice}), helps});
  return changes_.back();
}

void Proposals::set(std::string_view param, const std::string& value, Symptoms helps, const char* reason) {
  const std::string now = param_text(part_, param);
  if (find_param(part_, param) == nullptr || now == (value == "null" ? "" : value)) return;
  add(param, helps, reason, value).settings = {{std::string(param), value}};
}

void Proposals::tune(std::span<const Tuning> tunings) {
  for (const Tuning& tuning : tunings) {
    const ParamSpec* spec = find_param(part_, tuning.param);
    if (spec == nullptr || (!tuning.only_from.empty() && param_text(part_, tuning.param) != tuning.only_from))
      continue;
    const std::vector<std::string> values =
        tuning.to == kHigher || tuning.to == kLower
            ? neighbouring_values(*spec, spec->get(part_.params), tuning.to == kHigher)
            : std::vector{std::string(tuning.to)};
    for (const std::string& value : values) set(tuning.param, value, tuning.helps, tuning.reason);
  }
}

Remedy* Proposals::change_handler(std::string_view topic, Symptoms helps,
                                  std::function<void(Handler&)> change, const char* reason,
                                  const std::string& value) {
  return change_list("handler", std::string(topic), helps, std::move(change), reason, value);
}

const Handler& Proposals::steps_in(std::string_view list) const {
  return list == "handler" ? handler() : std::any_cast<const ConsumerParams&>(part_.params).on_giving_up;
}

Remedy* Proposals::change_list(std::string_view list, const std::string& topic, Symptoms helps,
                               std::function<void(Handler&)> change, const char* reason,
                               const std::string& value) {
  Handler changed = steps_in(list);
  change(changed);
  if (changed == steps_in(list)) return nullptr;
  Remedy& remedy = add(list == "handler" ? topic : topic + " on giving up", helps, reason, value);
  remedy.change_handler = std::move(change);
  remedy.list = list;
  return &remedy;
}

void Proposals::change_each_list(const std::string& topic, Symptoms helps,
                                 const std::function<void(Handler&)>& change, const char* reason,
                                 const std::string& value) {
  for (const std::string_view list : kStepLists) change_list(list, topic, helps, change, reason, value);
}

std::string param_text(const Part& part, std::string_view param) {
  const ParamSpec* spec = find_param(part, param);
  return spec == nullptr ? "" : value_text(*spec, spec->get(part.params));
}

Duration round_duration(Duration least) {
  static constexpr Duration kRound[] = {10ms, 50ms, 100ms, 250ms, 500ms, 1s, 2s, 5s, 10s, 15s, 30s, 1min,
                                        2min, 5min, 10min, 15min, 30min, 1h, 2h, 4h, 6h,  12h, 24h};
  const auto* found = std::lower_bound(std::begin(kRound), std::end(kRound), least);
  return found != std::end(kRound) ? *found : ((least - 1ns) / 24h + 1) * 24h;
}

std::vector<Remedy> candidate_changes(const Board& board) {
  std::vector<Remedy> changes;
  for (const Declaration& declaration : kDeclarations) {
    for (std::size_t at = 0; at < board.parts.size(); ++at) {
      const Part& part = board.parts[at];
      if (part.role != declaration.role || part.first_replica != at) continue;
      Proposals proposals(board, part, changes);
      declaration.propose(proposals);
    }
  }
  return changes;
}

}  // namespace ackboard
