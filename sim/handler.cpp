#include "sim/handler.hpp"

#include <algorithm>
#include <cctype>
#include <expected>

#include "sim/stores/store_kind.hpp"

namespace ackboard {
namespace {

std::vector<HandlerPreset> built_in_presets() {
  return {
      {"every_delivery_runs_the_effect",
       "No deduplication: every delivery applies the effect.",
       {"effect", "ack"}},
      {"id_check",
       "Inbox pattern: commits the deduplication key and the effect in one transaction, so a duplicate is "
       "skipped.",
       {"begin", "record", "effect", "commit", "ack"}},
      {"check_then_act",
       "Checks the key first and records it last, without a transaction; concurrent copies, or a crash "
       "before the record, cause a duplicate.",
       {"check", "effect", "record", "ack"}},
      {"record_first",
       "Records the key before the effect, without a transaction; a crash between the two loses the effect.",
       {"record", "effect", "ack"}},
      {"ack_first",
       "Acknowledges before the effect (at-most-once); a crash between the two loses the effect.",
       {"ack", "effect"}},
      {"provider_key",
       "Inbox pattern plus a call that sends the business ID as its idempotency key, so the provider "
       "recognizes a retry.",
       {"begin", "record", "call", "save_result", "commit", "ack"},
       KeyOf::business_id},
      {"outbox",
       "Transactional outbox: commits the key, the effect and an outgoing message in one transaction; a "
       "relay publishes the message.",
       {"begin", "record", "effect", "publish", "commit", "ack"}},
  };
}

const std::vector<HandlerPreset>& presets() {
  static const std::vector<HandlerPreset> kAll = [] {
    std::vector<HandlerPreset> all = built_in_presets();
    for (const StoreKind* store : store_kinds()) {
      if (store->presets == nullptr) continue;
      for (HandlerPreset& preset : store->presets()) all.push_back(std::move(preset));
    }
    return all;
  }();
  return kAll;
}

bool differs_from_leader(const std::vector<HandlerStep>& steps, const HandlerStep& step) {
  return std::any_of(steps.begin(), steps.end(), [&step](const HandlerStep& leader) {
    if (leader.kind->name != step.kind->follows) return false;
    return (step.key && step.key != leader.key.value_or(KeyOf::business_id)) ||
           (!step.to.empty() && step.to != leader.to);
  });
}

// Fails if the step's options for conditions, undos and totals do not fit together.
std::expected<void, const char*> check_step_options(std::span<const HandlerStep> earlier,
                                                    const HandlerStep& step, bool is_in_transaction) {
  const bool has_read = std::any_of(earlier.begin(), earlier.end(), [](const HandlerStep& each) {
    return each.kind->role == StepRole::reads;
  });
  if (step.kind->sets_status && step.name.empty())
    return std::unexpected(R"({1} needs "becomes", the status that it writes)");
  if (step.if_true.size() + step.unless.size() > kMostConditions)
    return std::unexpected("{1} has more than 7 conditions");
  if (std::ranges::find_first_of(step.if_true, step.unless) != step.if_true.end())
    return std::unexpected(R"({1} has the same "if" and "unless", so it never runs)");
  if (!step.undoes.empty() && !step.name.empty())
    return std::unexpected(
        R"({1} has both "undoes" and "name"; an undo applies no effect of its own, so remove "name")");
  if (!step.undoes.empty() && step.only_if_newer)
    return std::unexpected(R"({1} has both "undoes" and "only_if"; an undo writes no version)");
  if (!step.undoes.empty() && step.runs_unless(step.undoes))
    return std::unexpected("{1} runs only when there is nothing to undo; use \"if\"");
  if (step.adds_to_read && step.kind->role == StepRole::calls)
    return std::unexpected("{1} has `add_to_read`, but only an `effect` has a total");
  if (!has_read && (step.runs_if(kEnough) || step.runs_unless(kEnough)))
    return std::unexpected("{1} tests `enough`, which needs a `read` step before it");
  if (!is_in_transaction && (step.locks || step.kind->role == StepRole::stores_offset))
    return std::unexpected(
        "{1} locks a row, which only a transaction can hold; put it between `begin` and `commit`");
  return {};
}

}  // namespace

std::span<const std::string_view> key_names() {
  static constexpr std::string_view kNames[] = {"none",  "business_id", "message_id", "delivery_tag",
                                                "fresh", "per_call",    "entity"};
  return kNames;
}

std::span<const std::string_view> after_answer_names() {
  static constexpr std::string_view kNames[] = {"retry", "requeue", "reject", "ack", "continue"};
  return kNames;
}

std::span<const std::string_view> if_missing_names() {
  static constexpr std::string_view kNames[] = {"ack", "requeue", "reject"};
  return kNames;
}

bool is_effect_name(std::string_view name) {
  constexpr std::string_view kEnds = "abcdefghijklmnopqrstuvwxyz0123456789";
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789_";
  return !name.empty() && name.size() <= 40 && name.find_first_not_of(kAllowed) == std::string_view::npos &&
         kEnds.find(name.front()) != std::string_view::npos &&
         kEnds.find(name.back()) != std::string_view::npos;
}

bool is_topic(std::string_view text) {
  const auto is_allowed = [](unsigned char each) {
    return std::isalnum(each) != 0 || std::string_view("_-.:/").contains(static_cast<char>(each));
  };
  return !text.empty() && text.size() <= 200 && text.front() != '/' && text.back() != '/' &&
         std::ranges::all_of(text, is_allowed);
}

std::string NamedHandler::path(bool is_giving_up) const {
  const std::string key = is_giving_up ? "on_giving_up" : "handler";
  if (name.empty()) return key;
  return is_object || is_giving_up ? "handlers." + name + '.' + key : "handlers." + name;
}

// `shop/OrderPaid` becomes `shop_orderpaid`. A long name keeps its end, which has the type.
std::string NamedHandler::effect_name() const {
  std::string effect;
  for (const char each :
       std::string_view(name).substr(name.size() - std::min<std::size_t>(name.size(), 40))) {
    const auto byte = static_cast<unsigned char>(each);
    if (std::isalnum(byte) != 0) effect += static_cast<char>(std::tolower(byte));
    if (std::isalnum(byte) == 0 && !effect.empty() && effect.back() != '_') effect += '_';
  }
  if (effect.ends_with('_')) effect.pop_back();
  return effect;
}

std::span<const HandlerPreset> handler_presets() { return presets(); }

std::optional<Handler> handler_preset(std::string_view name) {
  for (const HandlerPreset& preset : presets()) {
    if (preset.name != name) continue;
    Handler handler{preset.name, {}};
    for (const std::string_view name_of_step : preset.steps) {
      HandlerStep step{find_step_kind(name_of_step), std::nullopt};
      if (step.kind->role == StepRole::calls) step.key = preset.call_key;
      handler.steps.push_back(std::move(step));
    }
    if (preset.configure != nullptr) preset.configure(handler);
    return handler;
  }
  return std::nullopt;
}

std::vector<HandlerFault> check_handler(const Handler& handler) {
  const std::vector<HandlerStep>& steps = handler.steps;
  std::vector<HandlerFault> faults;
  std::optional<std::size_t> begun_at;
  for (std::size_t at = 0; at < steps.size(); ++at) {
    const StepKind& kind = *steps[at].kind;
    const auto comes_after = [&](std::string_view name) {
      return std::any_of(steps.data(), &steps[at],
                         [name](const auto& step) { return step.kind->name == name; });
    };
    if (kind.if_repeated != nullptr && comes_after(kind.name)) faults.push_back({at, kind.if_repeated});
    if (kind.if_first != nullptr && !comes_after(kind.follows)) faults.push_back({at, kind.if_first});
    if (kind.role == StepRole::custom && differs_from_leader(steps, steps[at]))
      faults.push_back(
          {at,
           "{1} uses the key and the store of the step that it follows; remove its own \"key\" and \"to\""});
    if (steps[at].only_if_newer && !steps[at].sets)
      faults.push_back({at, "{1} has \"only_if\", which needs \"does\": \"set\""});
    if (steps[at].if_missing && steps[at].required.empty())
      faults.push_back({at, "{1} has \"if_missing\", but no \"requires\" names an effect"});
    if (const auto checked = check_step_options(std::span(steps).first(at), steps[at], begun_at.has_value());
        !checked)
      faults.push_back({at, checked.error()});
    if (kind.role == StepRole::opens) {
      if (begun_at) faults.push_back({at, "{1} begins a transaction inside a transaction"});
      begun_at = at;
    } else if (kind.role == StepRole::closes) {
      if (!begun_at) faults.push_back({at, "{1} commits, but no transaction is open"});
      begun_at.reset();
    }
  }
  if (steps.empty())
    faults.push_back({0, "{1} has no steps; the shortest useful handler is [\"effect\", \"ack\"]"});
  if (steps.size() > kMostSteps) faults.push_back({kMostSteps, "{1} is one step too many; 32 are allowed"});
  if (begun_at) faults.push_back({*begun_at, "{1} begins a transaction that no `commit` ends"});
  return faults;
}

std::int64_t option_number(const Value& value) {
  if (const auto* duration = std::get_if<Duration>(&value)) return duration->count();
  return std::holds_alternative<bool>(value) ? std::int64_t{std::get<bool>(value)}
                                             : std::get<std::int64_t>(value);
}

}  // namespace ackboard
