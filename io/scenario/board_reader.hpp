// The board of a scenario: objects whose members are declared by a list of parameters, parts, links and
// faults.
#pragma once

#include <any>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "io/document/spot.hpp"
#include "sim/board.hpp"
#include "sim/catalog.hpp"
#include "sim/shared_list.hpp"

namespace ackboard {

// The values that are lists, as they were read before: variants share what they do not change, so a list of
// ten thousand moments is read once and not for each variant.
class KnownLists {
 public:
  // As read_value().
  std::optional<Value> read(const ParamSpec& spec, const Spot& spot);

 private:
  struct Known {
    SharedList<Node> items;  // kept, so that no other list is ever found at its address
    std::optional<Value> value;
    std::vector<Problem> problems;
  };
  std::map<std::pair<const ParamSpec*, const Node*>, Known> known_;
};

// Puts the members of an object into `params`, of the type that `specs` belong to; `other` is the name of a
// member that is read elsewhere. Complains about members that are not declared, wrong values, and required
// ones that are missing.
void read_params(const Spot& object, std::span<const ParamSpec> specs, std::any& params,
                 std::string_view other = {}, KnownLists* known = nullptr);

inline constexpr std::string_view kKindMember = "kind";

// The kind that an object names in its member "kind"; null after a complaint. `noun` is "part" or "fault".
template <class Kind>
const Kind* read_kind(const Spot& object, std::string_view noun, std::span<const Kind* const> kinds) {
  const std::vector<std::string_view> names = names_of(kinds);
  if (!object.expect(Node::Kind::object, "an object that describes a " + std::string(noun))) return nullptr;
  const std::optional<Spot> kind = object.find(kKindMember);
  if (const Member* typo = object.misspelled(kKindMember)) {
    object.complain_name(*typo, "The name \"" + typo->name + "\" is unknown here.", std::string(kKindMember));
    return nullptr;
  }
  if (!kind) {
    object.complain("\"kind\" is missing; expected " + choice_text(names) + '.');
    return nullptr;
  }
  if (kind->node.kind != Node::Kind::string) {
    kind->complain_expected(choice_text(names));
    return nullptr;
  }
  for (const Kind* candidate : kinds) {
    if (candidate->name == kind->node.text) return candidate;
  }
  kind->complain_no_such("kind of " + std::string(noun), names);
  return nullptr;
}

// What a link may state; declared like the parameters of a kind, and set on a LinkDraft.
std::span<const ParamSpec> link_params();

// The draft of which read_board() makes the board, to make others of it. Complains only about what no draft
// can have.
std::optional<BoardDraft> read_board_draft(const Spot& document);

// The board of a scenario: its members "board", "links", "faults" and "until". Complains about all that is
// wrong, also about what only the parts together show, and gives a board if that is nothing. What follows
// from another fault is left out: whether a board fits together is asked only if each part, link and fault
// could be read well enough, and a part that was complained about is not judged a second time. Lists that are
// `known` are not read again.
std::optional<Board> read_board(const Spot& document, KnownLists* known = nullptr);

}  // namespace ackboard
