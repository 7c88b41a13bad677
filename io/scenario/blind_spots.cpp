#include "io/scenario/blind_spots.hpp"

#include <algorithm>
#include <variant>

#include "io/document/error_limit.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/variants.hpp"
#include "io/text/layout.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/effect_layout.hpp"
#include "sim/parts/effect_notes.hpp"
#include "sim/search/search.hpp"

namespace ackboard {
namespace {

// A refund does not stand for the charge.
bool is_ever_called(const Board& board, const Part& called) {
  return std::any_of(called.links.begin(), called.links.end(), [&](LinkId link) {
    const Part& worker = board.parts[index(board.links[index(link)].client)];
    return std::ranges::any_of(board.steps_of(worker), [link](const BoardStep& step) {
      return step.link == link && asks_service(step.role) && !step.undoes;
    });
  });
}

void add_doubts_of_part(const Board& board, const Part& part, std::vector<std::string>& doubts) {
  if (part.role == Role::called && !is_ever_called(board, part)) {
    doubts.push_back("board." + part.drafted +
                     R"( is never called, so the result says nothing about it; add a "call" step to the )"
                     "handler, or remove the part");
  }
  for (const BoardHandler& handler : board.handlers_of(part)) {
    for (const BoardStep& step : handler.steps) {
      if (const Sentence doubt = doubt_about_second_subscription(board, handler, step); !doubt.empty())
        add_once(doubts, "board." + part.drafted + " " + said(doubt));
      if (asks_service(step.role) && stated_step(handler, step).step.takes)
        add_once(doubts,
                 "board." + part.drafted +
                     R"( has "takes" on a request, and that time is not simulated; set "handling_time" )"
                     "on the called part instead");
    }
  }
}

void add_doubts_of_omissions(const Variant& variant, std::vector<std::string>& doubts) {
  for (const Node& entry : node_at(variant.document, kNotModeledMember).items) {
    std::vector<std::string> goals;
    for (const Goal& goal : variant.goals) {
      if (!goal.is_implied && !goal.is_any() &&
          (text_at(entry, "affects") == "all" || is_on_time(*goal.measure)))
        goals.push_back(in_quotes(goal.measure->name));
    }
    if (goals.empty() && text_at(entry, "affects") != "all") continue;
    std::string what = text_at(entry, "what");
    if (what.ends_with('.')) what.pop_back();
    doubts.push_back((goals.empty() ? "the result" : listed(goals)) + " may depend on what is not modeled (" +
                     what + "); if that does not matter, delete the entry from \"not_modeled\"");
  }
}

// Whether the variant states the setting, and the file has a note on that value.
bool is_noted(const Variant& variant, const std::vector<Problem>& notes, const std::string& part,
              std::string_view setting) {
  const Node* const stated = node_at(node_at(variant.document, "board"), part).find(setting);
  const std::string path = "board." + part + "." + std::string(setting);
  return stated != nullptr && std::any_of(notes.begin(), notes.end(), [&](const Problem& note) {
           return note.path == path && note.place == stated->place;
         });
}

struct IgnorableLimit {
  std::string_view setting;
  IgnoredLimit::On on;
};
constexpr IgnorableLimit kIgnorableLimits[] = {
    {"max_attempts", IgnoredLimit::On::attempts},
    {"gives_up_after", IgnoredLimit::On::attempts},
    {"lease", IgnoredLimit::On::time_unacknowledged},
    {"ack_timeout", IgnoredLimit::On::time_unacknowledged},
    {"response_timeout", IgnoredLimit::On::time_unacknowledged},
    {"poll_timeout", IgnoredLimit::On::time_unacknowledged},
    {"max_in_flight", IgnoredLimit::On::messages_in_flight},
    {"length_limit", IgnoredLimit::On::queue_length},
};

}  // namespace

void check_not_modeled(const Spot& list) {
  static constexpr std::string_view kMembers[] = {"affects", "what"};
  if (!list.expect(Node::Kind::array, "a list of what the scenario leaves out")) return;
  for (std::size_t at = 0; at < list.node.items.size() && !has_too_many_errors(list.problems); ++at) {
    const Spot entry = list.at(at);
    if (!entry.expect(Node::Kind::object, R"(an object with "affects" and "what")")) continue;
    entry.refuse_others(kMembers);
    const std::optional<Spot> affects = entry.find("affects"), what = entry.find("what");
    if (!affects || !what) {
      entry.complain(R"(An entry needs both "affects" and "what".)");
    } else if (what->expect(Node::Kind::string, "a sentence") &&
               affects->expect(Node::Kind::string, choice_text(kAffectedGoals)) &&
               !is_one_of(kAffectedGoals, affects->node.text)) {
      affects->complain_expected(choice_text(kAffectedGoals),
                                 nearest_name(affects->node.text, kAffectedGoals));
    }
  }
}

std::vector<std::string> blind_spots_of(const Variant& variant) {
  std::vector<std::string> doubts;
  const Board& board = variant.board;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].first_replica == at) add_doubts_of_part(board, board.parts[at], doubts);
  }
  add_doubts_of_omissions(variant, doubts);
  return doubts;
}

std::vector<std::string> doubts_about_unspent_times(const Variant& variant,
                                                    const std::vector<Problem>& notes) {
  std::vector<std::string> doubts;
  for (const Part& part : variant.board.parts) {
    if (part.role != Role::consumer || !is_noted(variant, notes, part.drafted, "handling_time")) continue;
    const Value time = find_param_value(part, "handling_time");
    const auto spends = [](const BoardStep& step) { return step.handling; };
    if (std::get<Delay>(time).mean == 0ns || std::ranges::any_of(variant.board.steps_of(part), spends))
      continue;
    add_once(doubts,
             "board." + part.drafted +
                 ".handling_time is not simulated, because no step of the handler uses it; remove it, or "
                 "state that time on the called part");
  }
  return doubts;
}

std::vector<IgnoredLimit> ignored_limits_of(const Variant& variant, const std::vector<Problem>& notes) {
  std::vector<IgnoredLimit> limits;
  const Board& board = variant.board;
  for (std::size_t at = 0; at < board.draft->parts.size() && !notes.empty(); ++at) {
    const PartDraft& part = board.draft->parts[at];
    for (const ParamSpec& spec : part.kind->params()) {
      const auto* const kind =
          std::find_if(std::begin(kIgnorableLimits), std::end(kIgnorableLimits),
                       [&spec](const IgnorableLimit& each) { return each.setting == spec.name; });
      if (kind == std::end(kIgnorableLimits) || !is_noted(variant, notes, part.name, spec.name)) continue;
      const std::string path = "board." + part.name + "." + std::string(spec.name);
      const Sentence why = spec.in_vain(board, at);
      const Value value = spec.get(part.params);
      if (why.empty() || value == Value{} || option_number(value) == INT64_MAX) continue;
      limits.push_back({kind->on, PartId{static_cast<std::uint16_t>(at)}, option_number(value),
                        path + " of " + value_text(spec, value), said(why)});
    }
  }
  return limits;
}

}  // namespace ackboard
