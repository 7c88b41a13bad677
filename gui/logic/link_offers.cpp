#include "gui/logic/link_offers.hpp"

#include <algorithm>
#include <expected>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/step_words.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

bool has_problem(const std::vector<BoardProblem>& problems, const BoardProblem& wanted) {
  return std::any_of(problems.begin(), problems.end(), [&](const BoardProblem& each) {
    return each.path == wanted.path && each.message.english == wanted.message.english &&
           each.message.values == wanted.message.values;
  });
}

// True if the problem goes away when `part` loses one of its older links. The last link then competes with
// that one, as a second database does with the first. Other new problems only show that the board is
// unfinished.
bool comes_from_older_link(const BoardDraft& draft, const std::string& part, const BoardProblem& problem) {
  for (std::size_t at = 0; at + 1 < draft.links.size(); ++at) {
    if (draft.links[at].from != part && draft.links[at].to != part) continue;
    BoardDraft without = draft;
    without.links.erase(without.links.begin() + static_cast<std::ptrdiff_t>(at));
    if (!has_problem(make_board(without).error_or({}), problem)) return true;
  }
  return false;
}

std::expected<void, std::string> check_new_link(BoardDraft draft, const std::vector<BoardProblem>& before,
                                                const LinkDraft& link) {
  const std::string &from = link.from, &to = link.to;
  const std::string path = "links." + std::to_string(draft.links.size());
  draft.links.push_back(link);
  for (const BoardProblem& problem : make_board(draft).error_or({})) {
    if (problem.path == path) return std::unexpected(say("The link {1}.", {said(problem.message)}));
    for (const std::string* end : {&from, &to}) {
      if (problem.path == "board." + *end && !has_problem(before, problem) &&
          comes_from_older_link(draft, *end, problem))
        return std::unexpected(say("With that link, {1} {2}.", {*end, said(problem.message)}));
    }
  }
  return {};
}

}  // namespace

std::vector<LinkOffer> link_offers(const Node& scenario, const std::string& part) {
  std::vector<Problem> ignored;
  BoardDraft draft = read_board_draft(Spot{scenario, {}, ignored}).value_or(BoardDraft{});
  draft.faults.clear();
  const std::vector<BoardProblem> before = make_board(draft).error_or({});
  const auto has_link = [&](const std::string& from, const std::string& to) {
    return std::ranges::any_of(draft.links,
                               [&](const LinkDraft& link) { return link.from == from && link.to == to; });
  };
  const auto check = [&](const std::string& from, const std::string& to) {
    const ProtocolKind* const usual = find_protocol_kind(usual_protocol(scenario, from, to));
    auto checked =
        check_new_link(draft, before, {from, to, usual != nullptr ? usual : protocol_kinds().front()});
    // The reader accepts a link from a provider that runs no handler, but nothing would use it.
    if (checked && is_called(scenario, from))
      checked = std::unexpected(say("{1} runs no handler, so it cannot use {2}.", {from, to}));
    return checked;
  };
  std::vector<LinkOffer> offers;
  for (const Member& member : node_at(scenario, "board").members) {
    const std::string& other = member.name;
    const bool leaves = has_link(part, other), arrives = has_link(other, part);
    LinkOffer offer = leaves ? LinkOffer{other, part, {}} : LinkOffer{part, other, {}};
    if (leaves || arrives || other == part) {
      const bool may_return = has_named_handlers(scenario, part) || has_named_handlers(scenario, other);
      if (leaves == arrives || !may_return || !check(offer.from, offer.to))
        offer = {part, other, say("{1} and {2} are already linked.", {part, other})};
    } else if (auto checked = check(part, other); !checked) {
      offer.refusal = std::move(checked.error());
      if (check(other, part)) offer = {other, part, {}};
    }
    offers.push_back(std::move(offer));
  }
  return offers;
}

}  // namespace ackboard
