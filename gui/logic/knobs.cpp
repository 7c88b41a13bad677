#include "gui/logic/knobs.hpp"

#include <algorithm>
#include <array>

#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/changes.hpp"

namespace ackboard {
namespace {

Value value_now(const ChangeRule& rule, const Session& session, const Level& level) {
  const Node* board = session.seen().find("board");
  const Node* part = board != nullptr ? board->find(rule.part) : nullptr;
  const Node* written = part != nullptr ? part->find(rule.spec->name) : nullptr;
  if (written != nullptr) {
    if (const Parsed<Value> read = read_value(*rule.spec, *written)) return *read.value;
  }
  const Board& untouched = level.untouched.board;
  return rule.spec->get(untouched.parts[index(*untouched.find_part(rule.part))].kind->defaults());
}

std::vector<Value> values_of(const ChangeRule& rule) {
  if (!rule.one_of.empty()) return rule.one_of;
  if (rule.spec->type == ParamType::boolean) return {Value{false}, Value{true}};
  std::vector<Value> values;
  for (std::size_t at = 0; at < rule.spec->choices.size(); ++at)
    values.emplace_back(static_cast<std::int64_t>(at));
  return values;
}

}  // namespace

std::string Knob::name() const { return with_words(rule->spec->name); }

std::string Knob::value() const {
  if (const auto* truth = std::get_if<bool>(&values[now])) return *truth ? say("yes") : say("no");
  return with_words(setting_text(*rule->spec, values[now]));
}

std::string Knob::means() const {
  struct Meaning {
    std::string_view name;
    const char* words;
  };
  static constexpr std::array kMeanings{
      Meaning{"prefetch", later("payments that a worker takes along")},
      Meaning{"tries", later("how often it is sent, at most")},
      Meaning{"dead_letter_queue", later("keeps what the queue gives up on")},
      Meaning{"lease", later("with no answer, sent again after")},
      Meaning{"replicas", later("machines that work side by side")},
      Meaning{"workers", later("hands of each machine")},
      Meaning{"batch", later("payments that are answered together")},
      Meaning{"lists_failures", later("the answer says which one failed")},
      Meaning{"on_failure", later("what the worker does after an error")},
      Meaning{"requeue_after", later("pause before it is given back")},
      Meaning{"retry_pause", later("with no answer, asked again after")},
      Meaning{"record_kept_for", later("how long the notes are kept")},
      Meaning{"confirm_timeout", later("the shop sends again after")},
      Meaning{"renew_every", later("how often it asks for more time")},
      Meaning{"ack_every", later("says how far it is after so many")},
      Meaning{"drops_repeats_for", later("the queue knows a click again for")},
      Meaning{"unique_record", later("no number can be written down twice")},
  };
  const auto found = std::find_if(kMeanings.begin(), kMeanings.end(),
                                  [&](const Meaning& each) { return each.name == rule->spec->name; });
  return say(found != kMeanings.end() ? std::string_view(found->words) : rule->spec->meaning);
}

std::vector<Knob> knobs_of(const Level& level, const Session& session) {
  std::vector<Knob> knobs;
  for (const ChangeRule& rule : level.lesson.may_change) {
    if (!rule.steps.empty()) continue;
    Knob knob{&rule, values_of(rule), 0};
    const Value now = canonical(value_now(rule, session, level));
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
