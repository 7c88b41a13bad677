#include "gui/logic/knobs.hpp"

#include <algorithm>

#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "io/document/node_edit.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/changes.hpp"

namespace ackboard {
namespace {

Value value_now(const ChangeRule& rule, const Session& session) {
  if (const Node* written = node_at(node_at(session.seen(), "board"), rule.part).find(rule.spec->name)) {
    if (const auto read = read_value(*rule.spec, *written)) return *read;
  }
  // The default may come from the part's product.
  const Board& run = session.board(0).playback.board();
  return rule.spec->get(run.parts[index(*run.find_part(rule.part))].params);
}

std::vector<Value> values_of(const ChangeRule& rule) {
  if (!rule.one_of.empty()) return rule.one_of;
  if (rule.spec->type == ParamType::boolean) return {Value{false}, Value{true}};
  std::vector<Value> values;
  for (std::size_t at = 0; at < rule.spec->choices.size(); ++at)
    values.emplace_back(static_cast<std::int64_t>(at));
  return values;
}

struct KnobWords {
  std::string_view parameter;
  const char *term, *gloss;
};

const KnobWords* knob_words(const ParamSpec& spec) {
  // The "concurrency" of a database or a service is a limit on requests, and not a number of threads.
  if (spec.name == "concurrency" && !spec.makes_bigger) return nullptr;
  static constexpr KnobWords kWords[] = {
      {"prefetch", later("prefetch"), later("messages a worker holds at once")},
      {"max_attempts", later("max attempts"), later("the queue gives up after so many")},
      {"dead_letter_queue", later("dead-letter queue"), later("keeps what the queue gives up on")},
      {"lease", later("visibility timeout"), later("without an ack, redeliver after")},
      {"replicas", later("replicas"), later("machines that run the worker")},
      {"concurrency", later("concurrency"), later("threads in each replica")},
      {"workers", later("workers"), later("threads in each replica")},
      {"batch", later("batch size"), later("messages handled together")},
      {"partial_batch_response", later("partial batch response"), later("report which message failed")},
      {"on_failure", later("error handling"), later("what the worker does on an error")},
      {"requeue_after", later("retry backoff"), later("pause before a requeue")},
      {"retry_pause", later("call backoff"), later("pause before calling again")},
      {"record_kept_for", later("dedup retention"), later("how long IDs are remembered")},
      {"confirm_timeout", later("publisher timeout"), later("the shop publishes again after")},
      {"renew_every", later("heartbeat interval"), later("ask for more time every")},
      {"ack_every", later("offset commit interval"), later("messages between two commits")},
      {"deduplication_window", later("deduplication window"), later("the queue drops a duplicate within")},
      {"unique_record", later("unique constraint"), later("no ID can be inserted twice")},
      {"timeout", later("function timeout"), later("a batch is killed after")},
      {"redrive_every", later("redrive interval"), later("resend failed deliveries every")},
      {"older_than", later("grace period"), later("the sweeper waits this long")},
      {"on_giving_up", later("compensation"), later("the step that runs after an error")},
      {"survives_crash", later("persistence"), later("what survives a restart")},
  };
  for (const KnobWords& words : kWords) {
    if (words.parameter == spec.name) return &words;
  }
  return nullptr;
}

}  // namespace

std::string Knob::name() const {
  const KnobWords* words = knob_words(*rule->spec);
  return words != nullptr ? say(words->term) : with_words(rule->spec->name);
}

std::string Knob::value() const {
  if (rule->spec->type == ParamType::steps) return say("{1} of {2}", {now + 1, values.size()});
  if (const auto* truth = std::get_if<bool>(&values[now])) return *truth ? say("yes") : say("no");
  return with_words(setting_text(*rule->spec, values[now]));
}

std::string Knob::means() const {
  const KnobWords* words = knob_words(*rule->spec);
  return say(words != nullptr ? std::string_view(words->gloss) : rule->spec->meaning);
}

std::vector<Knob> knobs_of(const Level& level, const Session& session) {
  std::vector<Knob> knobs;
  for (const ChangeRule& rule : level.lesson.may_change) {
    if (!rule.steps.empty()) continue;
    Knob knob{&rule, values_of(rule), 0};
    const Value now = canonical(value_now(rule, session));
    const auto found = std::find_if(knob.values.begin(), knob.values.end(),
                                    [&](const Value& value) { return canonical(value) == now; });
    // What the level begins with need not be one of those that it offers.
    if (found == knob.values.end()) {
      knob.values.insert(knob.values.begin(), now);
    } else {
      knob.now = static_cast<std::size_t>(found - knob.values.begin());
    }
    knobs.push_back(std::move(knob));
  }
  return knobs;
}

void turn(Session& session, const Knob& knob, std::size_t to) {
  Knob turned = knob;
  turned.now = to;
  const bool unsets = std::holds_alternative<std::monostate>(knob.values[to]);
  session.set_value({"board", knob.rule->part, std::string(knob.rule->spec->name)},
                    unsets ? Node{} : value_node(*knob.rule->spec, knob.values[to]),
                    turned.name() + " " + turned.value());
}

}  // namespace ackboard
