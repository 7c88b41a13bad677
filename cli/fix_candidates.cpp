#include "cli/fix_candidates.hpp"

#include <algorithm>
#include <any>
#include <map>
#include <string_view>
#include <utility>
#include <variant>

#include "cli/product_terms.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/users.hpp"
#include "sim/queues/products.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

const ParamSpec* spec_named(const Part& part, std::string_view name) {
  for (const ParamSpec& spec : part.kind->params()) {
    if (spec.name == name) return &spec;
  }
  return nullptr;
}

FixSetting part_setting(const Part& part, std::string_view name, std::string value) {
  return {"board." + part.drafted + "." + std::string(name), std::move(value)};
}

bool handler_has(const Handler& handler, StepRole role) {
  return std::any_of(handler.steps.begin(), handler.steps.end(),
                     [role](const HandlerStep& step) { return step.kind->role == role; });
}

// Removes every step of that name. Returns the first one, or a new one if there was none.
HandlerStep extract_step(Handler& handler, std::string_view name) {
  const StepKind* kind = find_step_kind(name);
  const auto is_it = [kind](const HandlerStep& step) { return step.kind == kind; };
  const auto first = std::find_if(handler.steps.begin(), handler.steps.end(), is_it);
  HandlerStep step = first != handler.steps.end() ? *first : HandlerStep{kind, std::nullopt};
  std::erase_if(handler.steps, is_it);
  return step;
}

void key_every_call(Handler& handler) {
  for (HandlerStep& step : handler.steps) {
    if (step.kind->role == StepRole::calls) step.key = KeyOf::business_id;
  }
}

void acknowledge_last(Handler& handler) { handler.steps.push_back(extract_step(handler, "ack")); }

void deduplicate_in_transaction(Handler& handler) {
  if (handler_has(handler, StepRole::custom)) return;  // a claim does not belong in a transaction
  if (!handler_has(handler, StepRole::applies) && !handler_has(handler, StepRole::records)) return;
  extract_step(handler, "check");
  const HandlerStep begin = extract_step(handler, "begin");
  HandlerStep record = extract_step(handler, "record");
  if (record.key != KeyOf::business_id) record.key.reset();
  record.to = begin.to;  // a record in a cache would be outside the transaction
  for (HandlerStep& step : handler.steps) {
    if (step.kind->role != StepRole::saves) continue;
    step.key = record.key;
    step.to = record.to;
  }
  handler.steps.insert(handler.steps.begin(), {begin, record});
  handler.steps.push_back(extract_step(handler, "commit"));
  acknowledge_last(handler);
}

void separate_subscribers(Handler& handler) {
  for (HandlerStep& step : handler.steps) step.is_shared = false;
}

void replace_claim(Handler& handler) {
  if (!handler_has(handler, StepRole::applies) || handler_has(handler, StepRole::calls)) return;
  const std::size_t before = handler.steps.size();
  extract_step(handler, "claim");
  extract_step(handler, "complete");
  if (handler.steps.size() != before) deduplicate_in_transaction(handler);
}

// `value` is a duration, or the name of a choice.
void set_step_option(HandlerStep& step, std::string_view name,
                     std::variant<Duration, std::string_view> value) {
  const std::span<const ParamSpec> specs = step.kind->options();
  for (std::size_t at = 0; at < specs.size(); ++at) {
    if (specs[at].name != name) continue;
    const auto& choices = specs[at].choices;
    step.options[at] = value.index() == 0
                           ? std::get<0>(value).count()
                           : std::find(choices.begin(), choices.end(), std::get<1>(value)) - choices.begin();
  }
}

void claim_as_lock(Handler& handler) {
  const auto claim = std::find_if(handler.steps.begin(), handler.steps.end(),
                                  [](const HandlerStep& step) { return step.kind->name == "claim"; });
  if (claim == handler.steps.end()) return;
  set_step_option(*claim, "ttl", Duration{2min});
  set_step_option(*claim, "on_busy", "requeue");
  set_step_option(*claim, "release", "on_failure_if_owner");
  handler.steps.push_back(extract_step(handler, "complete"));
  acknowledge_last(handler);
}

void write_only_if_newer(Handler& handler) {
  for (HandlerStep& step : handler.steps) step.only_if_newer = step.sets;
}

void retry_if_missing(Handler& handler) {
  for (HandlerStep& step : handler.steps) {
    if (!step.required.empty()) step.if_missing = IfMissing::requeue;
  }
}

class CandidateList {
 public:
  explicit CandidateList(const Board& board) : board_(board), terms_(terms_of(board)) {}

  std::vector<FixCandidate> collect() {
    for_each_part(Role::consumer, &CandidateList::add_for_full_batch);
    for_each_part(Role::consumer, &CandidateList::add_for_order);
    for_each_part(Role::consumer, &CandidateList::add_for_handler);
    for_each_part(Role::consumer, &CandidateList::add_for_limits);
    for_each_part(Role::store, &CandidateList::add_for_cache);
    for_each_part(Role::consumer, &CandidateList::add_for_table);
    for_each_part(Role::publisher, &CandidateList::add_for_producer);
    for_each_part(Role::consumer, &CandidateList::add_for_client);
    for_each_part(Role::broker, &CandidateList::add_for_broker);
    return std::move(candidates_);
  }

 private:
  // Replicas share their settings, so the first stands for all.
  void for_each_part(Role role, void (CandidateList::*add_for)(std::size_t)) {
    for (std::size_t at = 0; at < board_.parts.size(); ++at) {
      if (board_.parts[at].role == role && board_.parts[at].first_replica == at) (this->*add_for)(at);
    }
  }

  [[nodiscard]] std::string advice(const Part& part, std::string_view text) const {
    const bool is_endpoint = is_webhook_part(board_, PartId{part.first_replica});
    return "In " + in_quotes(part.drafted) + ", " + in_terms(text, is_endpoint ? webhook_terms() : terms_);
  }

  void add(const Part& part, std::string_view text, std::vector<FixSetting> settings) {
    std::string sentence = advice(part, text);
    const bool is_known = std::any_of(candidates_.begin(), candidates_.end(),
                                      [&](const FixCandidate& each) { return each.advice == sentence; });
    if (!is_known) candidates_.push_back({std::move(sentence), std::move(settings)});
  }

  void add_handler_change(std::size_t at, void (*change)(Handler&), std::string_view text) {
    const Part& part = board_.parts[at];
    const Handler& handler = std::any_cast<const ConsumerParams&>(part.params).handler;
    Handler changed = handler;
    change(changed);
    if (changed != handler) candidates_.push_back({advice(part, text), {}, change, at});
  }

  void add_for_handler(std::size_t at) {
    add_handler_change(
        at, replace_claim,
        "replace the claim with a deduplication table that is written in the same transaction as "
        "the effect. A claim and its effect cannot commit together.");
    add_handler_change(at, key_every_call,
                       "send an idempotency key derived from the job's business ID with every call. Your own "
                       "database cannot stop another service from repeating its work.");
    add_handler_change(at, acknowledge_last, "send the <ack> last, after all of the handler's work is done.");
    add_handler_change(
        at, deduplicate_in_transaction,
        "insert the job's business ID into a deduplication table in the same transaction as the "
        "effect, and send the <ack> after the commit. This protects only writes to that database.");
    add_handler_change(at, separate_subscribers, "include the subscriber in the deduplication key.");
    add_handler_change(
        at, claim_as_lock,
        "use the claim as a lock: let it expire after 2 min, fail a copy that finds it, release it "
        "on failure, and mark the key as completed after the work.");
  }

  void add_for_order(std::size_t at) {
    if (board_.has_entities) {
      add_handler_change(at, write_only_if_newer,
                         "store each event's version with the value, and write only if the event is newer. "
                         "Compare and write in one statement.");
    }
    add_handler_change(
        at, retry_if_missing,
        "fail the delivery while the record that it requires is missing, so that it is retried.");
  }

  void add_for_cache(std::size_t at) {
    const Part& part = board_.parts[at];
    const ParamSpec* survives = spec_named(part, "outlives_crash");
    if (survives != nullptr && survives->get(part.params) != survives->standard) {
      add(part, "turn on persistence (`appendonly yes` in Redis), so that a crash does not erase the keys.",
          {part_setting(part, survives->name, "\"everything\"")});
    }
  }

  // No change to the handler helps a batch that cannot finish, so these candidates come first.
  void add_for_full_batch(std::size_t at) {
    const Part& part = board_.parts[at];
    const auto& params = std::any_cast<const ConsumerParams&>(part.params);
    Duration each{};
    for (const BoardStep& step : part.steps) {
      each = sum_of(each, step.takes.mean);
      if (step.role != StepRole::calls) continue;
      const Part& called = board_.parts[index(board_.links[index(step.link)].server)];
      each = sum_of(each, std::get<Delay>(spec_named(called, "handling_time")->get(called.params)).mean);
    }
    if (!params.timeout || each < *params.timeout / params.batch || each == Duration::zero()) return;
    if (const std::int64_t batch = *params.timeout / each / 2; batch > 0) add_smaller_batch(part, batch);
    if (each > 1h) return;
    const std::string timeout = exact_text(each * params.batch * 2);
    add(part, "raise the timeout to " + timeout + ", so that a full batch finishes within it.",
        {part_setting(part, "timeout", in_quotes(timeout))});
  }

  void add_smaller_batch(const Part& part, std::int64_t batch) {
    add(part, "reduce the batch to " + std::to_string(batch) + ", so that it finishes within the timeout.",
        {part_setting(part, "batch", std::to_string(batch))});
  }

  void add_for_limits(std::size_t at) {
    const Part& part = board_.parts[at];
    const auto& params = std::any_cast<const ConsumerParams&>(part.params);
    for (const std::int64_t batch : {params.batch / 2, std::int64_t{1}}) {
      if (!params.timeout || params.batch == 1) break;
      add_smaller_batch(part, batch);
    }
    if (params.renew_every && params.max_renewal.value_or(kEndless) != kEndless) {
      add(part, "renew the <lease> for as long as the handler runs.",
          {part_setting(part, "max_renewal",
                        in_quotes(value_text(*spec_named(part, "max_renewal"), kEndless)))});
    }
    const bool has_offsets = board_.links[index(part.links.front())].has_positions;
    if (has_offsets && part.workers > 1 && params.commits != Commits::lowest_open) {
      add(part, "never commit an offset past a message that is still in progress.",
          {part_setting(part, "commits", "\"lowest_open\"")});
    }
  }

  void add_for_table(std::size_t at) {
    const Part& keeper = board_.record_keeper(board_.parts[at]);
    const ParamSpec* unique = spec_named(keeper, "unique_record");
    if (unique != nullptr && !std::get<bool>(unique->get(keeper.params))) {
      add(keeper, "put a unique constraint on the key of the deduplication table.",
          {part_setting(keeper, unique->name, "true")});
    }
    const ParamSpec* kept = spec_named(keeper, "record_kept_for");
    if (kept != nullptr && std::get<Duration>(kept->get(keeper.params)) != kEndless) {
      add(keeper, "keep each deduplication key for as long as a duplicate can arrive.",
          {part_setting(keeper, kept->name, in_quotes(value_text(*kept, kEndless)))});
    }
  }

  void add_for_producer(std::size_t at) {
    const Part& part = board_.parts[at];
    const auto* params = std::any_cast<UsersParams>(&part.params);
    if (params == nullptr) return;
    if (!params->confirms) {
      add(part, "wait for <confirms>, and publish again when one does not arrive.",
          {part_setting(part, "confirms", "true")});
    }
    if (!params->persistent)
      add(part, "publish messages as persistent.", {part_setting(part, "persistent", "true")});
  }

  void add_for_client(std::size_t at) {
    const Part& part = board_.parts[at];
    const auto& params = std::any_cast<const ConsumerParams&>(part.params);
    const Part& broker = board_.parts[index(board_.links[index(part.links.front())].server)];
    const auto& queue = std::any_cast<const BrokerParams&>(broker.params);
    const OnFailure on_failure = params.states_on_failure || !queue.product
                                     ? params.on_failure
                                     : usual_on_failure(*queue.product).value_or(params.on_failure);
    if (params.auto_ack) {
      add(part, "let the handler send the <ack>, instead of the client library on receipt.",
          {part_setting(part, "auto_ack", "false")});
    }
    if (broker.queue_kind->is_sender) {
      if (on_failure == OnFailure::ack)
        add(part, "answer 5xx when the handler fails.", {part_setting(part, "on_failure", "\"requeue\"")});
      return;
    }
    if (on_failure == OnFailure::ack || on_failure == OnFailure::refuse) {
      add(part, "let a message be redelivered when its handler fails.",
          {part_setting(part, "on_failure", "\"requeue\"")});
    }
    if (params.requeue_after == Duration::zero()) {
      add(part,
          "wait before retrying a failed message, so that a short outage does not use up every <attempt>.",
          {part_setting(part, "requeue_after", "\"2 s\"")});
    }
    if (broker.queue_kind->is_timed() && !params.renew_every) {
      add(part, "extend the <lease> with <renewal> while the handler runs.",
          {part_setting(part, "renew_every", in_quotes(exact_text(queue.lease / 2)))});
    }
  }

  void add_for_broker(std::size_t at) {
    const Part& part = board_.parts[at];
    const auto& params = std::any_cast<const BrokerParams&>(part.params);
    if (part.queue_kind->has_positions) return;
    const FixSetting dead_letters = part_setting(part, "dead_letter_queue", "true");
    if (part.queue_kind->is_sender) {
      if (params.redrive_every) return;
      add(part, "request the redelivery of failed events from a scheduled job of your own.",
          {dead_letters, part_setting(part, "redrive_every", "\"5 min\"")});
    } else if (params.tries == INT64_MAX) {
      add(part, "limit redeliveries, and move a message to a <dead letters> after its last <attempt>.",
          {part_setting(part, "tries", "5"), dead_letters});
    } else if (!params.dead_letter_queue) {
      add(part, "add a <dead letters>, so that a message is kept after its last <attempt>.", {dead_letters});
    }
  }

  const Board& board_;
  const ProductTerms& terms_;
  std::vector<FixCandidate> candidates_;
};

}  // namespace

std::vector<FixCandidate> fix_candidates(const Board& board) { return CandidateList(board).collect(); }

std::vector<FixSetting> settings_of_candidates(const Board& board, const std::vector<FixCandidate>& chosen) {
  std::map<std::size_t, Handler> handlers;
  for (const FixCandidate& candidate : chosen) {
    if (candidate.change_handler == nullptr) continue;
    const auto& params = std::any_cast<const ConsumerParams&>(board.parts[candidate.consumer].params);
    candidate.change_handler(handlers.try_emplace(candidate.consumer, params.handler).first->second);
  }
  std::vector<FixSetting> settings;
  for (auto& [consumer, handler] : handlers) {
    handler.preset = {};
    const Part& part = board.parts[consumer];
    settings.push_back(part_setting(part, "handler", value_text(*spec_named(part, "handler"), handler)));
  }
  for (const FixCandidate& candidate : chosen)
    settings.insert(settings.end(), candidate.settings.begin(), candidate.settings.end());
  return settings;
}

}  // namespace ackboard
