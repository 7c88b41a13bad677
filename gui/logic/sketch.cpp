#include "gui/logic/sketch.hpp"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/document_edit.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/session.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/variant_edit.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

std::string summary_of(const Node& scenario, const PartDraft& part) {
  const Node& written = node_at(node_at(scenario, "board"), part.name);
  if (part.kind->role == Role::publisher && written.find("jobs") != nullptr)
    return say_count(static_cast<std::uint64_t>(node_at(written, "jobs").integer), "{1} job", "{1} jobs");
  if (part.kind->role == Role::scheduler)
    return say("every {1}", {exact_text(std::any_cast<const SchedulerParams&>(part.params).every)});
  if (part.kind->role != Role::consumer || is_called(scenario, part.name))
    return term_words(text_at(written, "product"));
  std::string steps;
  for (const Node& step : handler_steps(handler_in(scenario, part.name)))
    steps.append(steps.empty() ? "" : ", ").append(step_name(step));
  return steps;
}

// A part without links stands where its kind usually does.
std::size_t least_rank(const Node& scenario, const SketchPart& part) {
  switch (part.kind->role) {
    case Role::publisher:
    case Role::scheduler:
      return 0;
    case Role::broker:
      return 1;
    case Role::consumer:
      return is_called(scenario, part.name) ? 3 : 2;
    case Role::relay:
      return 4;
    default:
      return 3;
  }
}

void rank_parts(Sketch& sketch, const Node& scenario) {
  for (SketchPart& part : sketch.parts) part.rank = least_rank(scenario, part);
  // The number of passes is limited, because the links of an unfinished board can form a cycle.
  for (std::size_t pass = 0; pass < sketch.parts.size(); ++pass) {
    for (const SketchLink& link : sketch.links) {
      SketchPart *first = &sketch.parts[link.from], *next = &sketch.parts[link.to];
      if (first->kind->role == Role::relay && next->kind->role == Role::store) std::swap(first, next);
      next->rank = std::max(next->rank, first->rank + 1);
    }
  }
}

// The price of an unfinished board is an estimate, because some prices depend on the links.
void add_prices(Sketch& sketch, const Session& session, const BoardDraft& draft) {
  for (std::size_t at = 0; at < draft.parts.size(); ++at) {
    SketchPart& part = sketch.parts[at];
    const std::any& params = session.problems().empty() ? session.board(0).playback.board().parts[at].params
                                                        : draft.parts[at].params;
    if (part.kind->replicas != nullptr) part.replicas = part.kind->replicas(params);
    if (session.problems().empty() || !is_called(session.seen(), part.name))
      part.micro_usd = part.kind->price_micro_usd(params) * part.replicas;
    sketch.micro_usd += part.micro_usd;
  }
}

bool is_linked(const Sketch& sketch, std::size_t part) {
  return std::any_of(sketch.links.begin(), sketch.links.end(),
                     [part](const SketchLink& link) { return link.from == part || link.to == part; });
}

// Returns the first name of a dotted path, and removes it from the path.
std::string take_name(std::string& path) {
  const std::size_t dot = path.find('.');
  std::string name = path.substr(0, dot);
  path.erase(0, dot == std::string::npos ? dot : dot + 1);
  return name;
}

void add_problem(Sketch& sketch, const Node& scenario, const Problem& problem) {
  std::string path = problem.path;
  const std::string section = take_name(path), element = take_name(path), parameter = take_name(path);
  // A message either is a whole sentence or continues the name of what it is about.
  const bool is_sentence = std::isupper(static_cast<unsigned char>(problem.message.front())) != 0;
  std::string words = problem.message;
  if (!parameter.empty() && !is_sentence) words = term_words(parameter) + " " + words;
  std::size_t part = section == "board" ? sketch.index_of(element) : sketch.parts.size();
  const SharedList<Node>& links = node_at(scenario, "links").items;
  const auto number = static_cast<std::size_t>(std::strtoul(element.c_str(), nullptr, 10));
  if (section == "links" && !element.empty() && number < links.size()) {
    part = sketch.index_of(text_at(links[number], "from"));
    words = say("link to {1}: {2}", {text_at(links[number], "to"), words});
  }
  if (part < sketch.parts.size()) {
    // The reader takes a provider without links for a consumer, but most boards call it.
    if (section == "board" && parameter.empty() && is_called(scenario, element) && !is_linked(sketch, part))
      words = say("is not used: add a link from a worker to it");
    return sketch.parts[part].problems.push_back(words);
  }
  sketch.problems.push_back(section == "faults" ? say("Fault {1}: {2}. See Faults.", {number + 1, words})
                            : is_sentence       ? words
                                                : say("The board {1}.", {words}));
}

bool has_known_steps(const Member& part) {
  const auto is_known = [](const Node* list) {
    return list == nullptr || (list->kind == Node::Kind::array &&
                               std::all_of(list->items.begin(), list->items.end(), [](const Node& step) {
                                 return find_step_kind(step_name(step)) != nullptr;
                               }));
  };
  return (handler_preset(text_at(part.value, kHandlerList)) || is_known(part.value.find(kHandlerList))) &&
         is_known(part.value.find(kGivingUpList));
}

bool can_be_drawn(const Node& scenario) {
  const SharedList<Member>& parts = node_at(scenario, "board").members;
  if (!std::all_of(parts.begin(), parts.end(), has_known_steps)) return false;
  std::vector<Problem> problems;
  const std::optional<BoardDraft> draft = read_board_draft(Spot{scenario, {}, problems});
  // A handler in the making has its steps in a wrong order, or none.
  const auto is_of_order = [](const Problem& problem) {
    const std::size_t at = std::min(problem.path.find(".handler"), problem.path.find(".on_giving_up"));
    return at != std::string::npos &&
           std::count(problem.path.begin() + static_cast<std::ptrdiff_t>(at), problem.path.end(), '.') <= 2;
  };
  return draft && std::all_of(problems.begin(), problems.end(), is_of_order) &&
         std::all_of(draft->links.begin(), draft->links.end(), [&](const LinkDraft& link) {
           return kind_of_part(scenario, link.from) != nullptr && kind_of_part(scenario, link.to) != nullptr;
         });
}

}  // namespace

std::size_t Sketch::index_of(std::string_view part) const {
  std::size_t at = 0;
  while (at < parts.size() && parts[at].name != part) ++at;
  return at;
}

Sketch sketch_of(const Session& session) {
  Sketch sketch;
  const Node& scenario = session.seen();
  std::vector<Problem> ignored;
  const BoardDraft draft = read_board_draft(Spot{scenario, {}, ignored}).value_or(BoardDraft{});
  for (const PartDraft& part : draft.parts)
    sketch.parts.push_back({part.name, part.kind, summary_of(scenario, part)});
  for (const LinkDraft& link : draft.links) {
    const SketchLink ends{sketch.index_of(link.from), sketch.index_of(link.to)};
    if (std::max(ends.from, ends.to) < sketch.parts.size()) sketch.links.push_back(ends);
  }
  rank_parts(sketch, scenario);
  add_prices(sketch, session, draft);
  if (session.problems().empty()) return sketch;
  // The problems of other variants name their variant, and show once this one has none.
  Node alone = with_only_variant(session.edits().document(), session.variant());
  set_member(alone, kLevelMember, {});
  const std::vector<Problem> own = read_scenario(document_text(alone), {}).problems;
  for (const Problem& problem : own) add_problem(sketch, scenario, problem);
  if (own.empty()) {
    for (const Problem& problem : session.problems())
      sketch.problems.push_back(problem.path + ": " + problem.message);
  }
  return sketch;
}

bool is_only_unfinished(const Node& document, const std::vector<Problem>& problems) {
  const auto can_be_corrected = [](const Problem& problem) {
    const std::string& path = problem.path;
    if (path.starts_with("goals.")) return find_measure_kind(path.substr(path.find('.') + 1)) != nullptr;
    return path.starts_with("board") || path.starts_with("links.") || path.starts_with("faults.");
  };
  if (!std::all_of(problems.begin(), problems.end(), can_be_corrected)) return false;
  std::vector<std::string> variants = variant_names(document);
  if (variants.empty()) variants.emplace_back();
  return std::all_of(variants.begin(), variants.end(),
                     [&](const std::string& variant) { return can_be_drawn(seen_by(document, variant)); });
}

}  // namespace ackboard
