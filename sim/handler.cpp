#include "sim/handler.hpp"

#include <algorithm>

#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

const std::vector<HandlerPreset>& presets() {
  static const std::vector<HandlerPreset> all{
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
  return all;
}

// Walks a list of steps once, and says what cannot run.
class HandlerCheck {
 public:
  void visit(std::size_t at, StepRole step) {
    at_ = at;
    switch (step) {
      case StepRole::opens:
        return begin();
      case StepRole::closes:
        return commit();
      case StepRole::records:
        return only_once(recorded_, "{1} appears twice; a handler records one key per delivery");
      case StepRole::saves:
        if (!recorded_) faults_.push_back({at_, "{1} needs a `record` step before it"});
        return;
      case StepRole::acknowledges:
        return only_once(acknowledged_,
                         "{1} appears twice; a broker closes the channel on a second acknowledgment");
      case StepRole::applies:
      case StepRole::looks_up:
      case StepRole::calls:
      case StepRole::publishes:
        return;
    }
  }

  std::vector<HandlerFault> finish(std::size_t steps) {
    if (steps == 0)
      faults_.push_back({0, "{1} has no steps; the shortest useful handler is [\"effect\", \"ack\"]"});
    if (steps > kMostSteps) faults_.push_back({kMostSteps, "{1} is one step too many; 32 are allowed"});
    if (open_) faults_.push_back({begun_at_, "{1} begins a transaction that no `commit` ends"});
    return std::move(faults_);
  }

 private:
  static constexpr std::size_t kMostSteps = 32;  // bits of AttemptRow::pending_effects

  void begin() {
    if (open_) faults_.push_back({at_, "{1} begins a transaction inside a transaction"});
    open_ = true;
    begun_at_ = at_;
  }
  void commit() {
    if (!open_) faults_.push_back({at_, "{1} commits, but no transaction is open"});
    open_ = false;
  }
  void only_once(bool& seen, const char* fault) {
    if (seen) faults_.push_back({at_, fault});
    seen = true;
  }

  std::vector<HandlerFault> faults_;
  std::size_t at_ = 0, begun_at_ = 0;
  bool open_ = false, recorded_ = false, acknowledged_ = false;
};

}  // namespace

std::span<const std::string_view> key_names() {
  static constexpr std::string_view kNames[] = {"none",         "business_id", "message_id",
                                                "delivery_tag", "fresh",       "per_call"};
  return kNames;
}

std::span<const std::string_view> after_answer_names() {
  static constexpr std::string_view kNames[] = {"retry", "requeue", "refuse", "ack"};
  return kNames;
}

bool is_effect_name(std::string_view name) {
  constexpr std::string_view kEnds = "abcdefghijklmnopqrstuvwxyz0123456789";
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyz0123456789_";
  return !name.empty() && name.size() <= 40 && name.find_first_not_of(kAllowed) == std::string_view::npos &&
         kEnds.find(name.front()) != std::string_view::npos &&
         kEnds.find(name.back()) != std::string_view::npos;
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
    return handler;
  }
  return std::nullopt;
}

std::vector<HandlerFault> check_handler(const Handler& handler) {
  HandlerCheck check;
  for (std::size_t at = 0; at < handler.steps.size(); ++at) check.visit(at, handler.steps[at].kind->role);
  return check.finish(handler.steps.size());
}

}  // namespace ackboard
