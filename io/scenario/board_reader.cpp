#include "io/scenario/board_reader.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <string>

#include "io/document/error_limit.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/open_values.hpp"
#include "io/scenario/outcome_reader.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/problem_origins.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/text/nearest.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_text.hpp"
#include "sim/param.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {
namespace {

const ParamSpec* find_spec(std::span<const ParamSpec> specs, std::string_view name) {
  const auto found =
      std::find_if(specs.begin(), specs.end(), [name](const ParamSpec& spec) { return spec.name == name; });
  return found == specs.end() ? nullptr : &*found;
}

std::vector<std::string_view> right_names(std::span<const ParamSpec> specs, std::string_view other) {
  std::vector<std::string_view> names;
  if (!other.empty()) names.push_back(other);
  for (const ParamSpec& spec : specs) names.push_back(spec.name);
  return names;
}

// The places that have a parameter of this name, or one that a product calls so: "the worker", "a link".
std::vector<std::string> owners_of_param(const std::string& name) {
  const auto has_it = [&name](std::span<const ParamSpec> specs) {
    return find_spec(specs, current_name(name, NameScope::part)) != nullptr ||
           std::any_of(their_words().begin(), their_words().end(), [&](const TheirWord& word) {
             return word.theirs == name && find_spec(specs, word.ours) != nullptr;
           });
  };
  std::vector<std::string> owners;
  for (const PartKind* kind : part_kinds()) {
    // A provider has the worker's parameters only because it can host a handler.
    if (kind->can_be_called && has_it(find_part_kind("worker")->params())) continue;
    if (has_it(kind->params())) owners.push_back("the " + std::string(kind->name));
  }
  if (has_it(link_params())) owners.emplace_back("a link");
  return owners;
}

void complain_unknown_param(const Spot& object, const Member& member,
                            std::span<const std::string_view> right) {
  const std::vector<std::string> owners = owners_of_param(member.name);
  if (owners.empty() || object.path.starts_with("faults") || !nearest_name(member.name, right).empty())
    return object.complain_unknown(member, right);
  object.complain_name(member, "The name " + in_quotes(member.name) + " is unknown here; it belongs to " +
                                   alternatives(owners) + '.');
}

}  // namespace

std::optional<Value> KnownLists::read(const ParamSpec& spec, const Spot& spot) {
  const SharedList<Node>& items = spot.node.items;
  if (items.empty()) return read_value(spec, spot);
  const auto [at, is_new] = known_.try_emplace({&spec, items.begin()});
  Known& known = at->second;
  if (is_new) {
    known.items = items;
    known.value = read_value(spec, Spot{spot.node, spot.path, known.problems});
  }
  spot.problems.insert(spot.problems.end(), known.problems.begin(), known.problems.end());
  return known.value;
}

void read_params(const Spot& object, std::span<const ParamSpec> specs, std::any& params,
                 std::string_view other, KnownLists* known) {
  const auto read_those = [&](bool products) {
    for (const Member& member : object.node.members) {
      const ParamSpec* spec = find_spec(specs, member.name);
      if (spec == nullptr || spec->products.empty() == products) continue;
      const auto value =
          known != nullptr ? known->read(*spec, object.at(member)) : read_value(*spec, object.at(member));
      if (value) spec->set(params, *value);
    }
  };
  for (const Member& member : object.node.members) {
    if (has_too_many_errors(object.problems)) break;
    if (find_spec(specs, member.name) == nullptr && member.name != other)
      complain_unknown_param(object, member, right_names(specs, other));
  }
  read_those(true);
  read_those(false);
  for (const ParamSpec& spec : specs) {
    if (!spec.required || object.node.find(spec.name) != nullptr) continue;
    // A misspelled name has its error already.
    const Member* typo = object.misspelled(spec.name);
    if (typo != nullptr && find_spec(specs, typo->name) == nullptr && typo->name != other) continue;
    object.complain('"' + std::string(spec.name) + "\" is missing; expected " + form_text(spec) + '.');
  }
}

namespace {

// So long that no network is slower, and so short that many of them in a row are still a time.
constexpr Duration kLongestRoundTrip = 1h;

std::span<const std::string_view> protocol_names() {
  static const std::vector<std::string_view> names = names_of(protocol_kinds());
  return names;
}

void set_protocol(std::any& link, const Value& value) {
  const auto at = static_cast<std::size_t>(std::get<std::int64_t>(value));
  std::any_cast<LinkDraft&>(link).protocol = protocol_kinds()[at];
}

Value get_protocol(const std::any& link) {
  const auto kinds = protocol_kinds();
  const auto found = std::find(kinds.begin(), kinds.end(), std::any_cast<const LinkDraft&>(link).protocol);
  return found == kinds.end() ? Value{} : Value{static_cast<std::int64_t>(found - kinds.begin())};
}

void set_round_trip(std::any& draft, const Value& value) {
  auto& link = std::any_cast<LinkDraft&>(draft);
  const auto& delay = std::get<Delay>(value);
  link.round_trip = delay.mean;
  link.spread = delay.is_fixed() ? std::nullopt : std::optional(delay);
}

Value get_round_trip(const std::any& draft) {
  const auto& link = std::any_cast<const LinkDraft&>(draft);
  return link.spread.value_or(fixed_delay(link.round_trip));
}

bool crosses_no_network(const ProtocolKind& protocol) {
  return protocol.request_round_trips == 0 && protocol.acknowledgment_round_trips == 0;
}

Sentence only_for_reconnecting(const Board& board, std::size_t link) {
  const Link& row = board.links[link];
  if (!crosses_no_network(*row.protocol) || row.round_trip == Duration::zero()) return {};
  return {"does not delay messages, because {1} does not cross a network; it applies only to reconnecting",
          {std::string(row.protocol->name)}};
}

Sentence is_never_silent(const Board& board, std::size_t link) {
  const auto* consumer = std::any_cast<ConsumerParams>(&board.parts[index(board.links[link].client)].params);
  if (consumer != nullptr && consumer->blocks_connection) return {};
  const bool any = std::any_of(board.faults.begin(), board.faults.end(), [](const Fault& fault) {
    return fault.kind->at_moment == Signal::disconnect && fault.how == kSilently;
  });
  return any ? "" : "has no effect: no fault disconnects a link silently";
}

std::vector<ParamSpec> declared_params() {
  return {param<LinkDraft, &LinkDraft::from>({.name = "from",
                                              .type = ParamType::part,
                                              .meaning = "The part that sends the publishes, deliveries or "
                                                         "requests. A list stands for a link from each.",
                                              .may_be_list = true,
                                              .required = true}),
          param<LinkDraft, &LinkDraft::to>(
              {.name = "to",
               .type = ParamType::part,
               .meaning = "The part that receives them. A list stands for a link to each.",
               .may_be_list = true,
               .required = true}),
          {.name = "protocol",
           .type = ParamType::choice,
           .meaning = "The protocol. It sets the cost of an acknowledgment, and whether a lost publish also "
                      "drops the connection.",
           .choices = protocol_names(),
           .required = true,
           .set = set_protocol,
           .get = get_protocol},

          {.name = "rtt",
           .type = ParamType::delay,
           .standard = fixed_delay(LinkDraft{}.round_trip),
           .least = Duration::zero(),
           .most = kLongestRoundTrip,
           .meaning = "The round-trip time. Use 0 s if the link crosses no network.",
           .source = "two machines in one region",
           .in_vain = only_for_reconnecting,
           .set = set_round_trip,
           .get = get_round_trip},
          param<LinkDraft, &LinkDraft::queue>(
              {.name = "queue",
               .type = ParamType::name,
               .meaning = "The queue (subscription, consumer group) that the consumer reads. Each queue gets "
                          "a copy of every message; consumers of one queue compete.",
               .unset = "the worker's name if it has `handlers`, otherwise one queue for all consumers"}),
          param<LinkDraft, &LinkDraft::heartbeat>(
              {.name = "heartbeat",
               .type = ParamType::duration,
               .standard = LinkDraft{}.heartbeat,
               .least = Duration{1s},
               .most = Duration{1h},
               .meaning = "The heartbeat interval. A connection is closed after two missed heartbeats.",
               .source = "RabbitMQ: 60 s",
               .in_vain = is_never_silent})};
}

}  // namespace

std::span<const ParamSpec> link_params() {
  static const std::vector<ParamSpec> specs = declared_params();
  return specs;
}

namespace {

// Nothing if the link does not say what it joins and how, so that a board cannot be judged.
std::optional<LinkDraft> read_link(const Spot& spot) {
  if (!spot.expect(Node::Kind::object, "an object that describes a link")) return std::nullopt;
  std::any params = LinkDraft{};
  read_params(spot, link_params(), params);
  LinkDraft link = std::any_cast<LinkDraft>(std::move(params));
  const bool complete = spot.node.find("from") && spot.node.find("to") && link.protocol != nullptr;
  if (!complete) return std::nullopt;
  if (crosses_no_network(*link.protocol) && spot.node.find("rtt") == nullptr) link.round_trip = {};
  return link;
}

constexpr std::size_t kLongestPartName = 200;
const ParamSpec kUntil{.name = "until", .type = ParamType::duration, .least = Duration{1}};

// Reads a draft, and remembers whether it is one that can be judged.
class DraftReader {
 public:
  DraftReader(const Spot& document, KnownLists* known) : document_(document), known_(known) {}

  // Nothing if a part, link or fault is too wrong to stand in a draft.
  std::optional<BoardDraft> read() {
    read_parts();
    read_list("links", "a list of links", &DraftReader::read_link_at);
    read_list("faults", "a list of faults", &DraftReader::read_fault_at);
    read_until();
    if (const std::optional<Spot> outcomes = document_.find("outcomes"))
      draft_.outcomes = read_outcomes(*outcomes);
    return complete_ && !has_too_many_errors(document_.problems) ? std::optional(std::move(draft_))
                                                                 : std::nullopt;
  }

 private:
  void read_parts() {
    const std::optional<Spot> board = document_.find("board");
    if (!board) document_.complain("\"board\" is missing; expected an object of parts.");
    if (!board || !board->expect(Node::Kind::object, "an object of parts")) {
      complete_ = false;
      return;
    }
    for (const Member& member : board->node.members) {
      if (has_too_many_errors(document_.problems)) break;
      check_name(*board, member);
      read_part(member.name, board->at(member));
    }
  }

  // A dot would hide the part from --set, an arrow would confuse it with a link, and a name of a megabyte
  // would be repeated by every sentence about the part.
  void check_name(const Spot& board, const Member& member) {
    const bool usable = !member.name.empty() && member.name.find('.') == std::string::npos &&
                        member.name.find("->") == std::string::npos;
    if (!usable)
      board.complain_name(member, "The name of a part cannot be empty or contain \".\" or \"->\".");
    const bool is_long = member.name.size() > kLongestPartName;
    if (is_long)
      board.complain_name(member, "The name of this part is too long; expected at most 200 bytes.");
    complete_ = complete_ && usable && !is_long;
  }

  void read_part(const std::string& name, const Spot& spot) {
    // A --set or a variant that states no kind meant another part more often than a new one.
    if (spot.node.kind == Node::Kind::object && spot.node.find(kKindMember) == nullptr &&
        spot.misspelled(kKindMember) == nullptr) {
      const std::string meant = nearest_part(name);
      if (spot.node.place.line == 0 || !meant.empty()) {
        complete_ = false;
        return spot.complain(
            "There is no part named " + in_quotes(name) + ", and a new one needs a \"kind\".", meant);
      }
    }
    const PartKind* kind = read_kind(spot, "part", part_kinds());
    if (kind == nullptr) {
      complete_ = false;
      return;
    }
    PartDraft part{name, kind, kind->defaults()};
    const Node stated = without_open_values(spot.node, *kind);
    read_params({stated, spot.path, spot.problems}, kind->params(), part.params, kKindMember, known_);
    if (auto* consumer = std::any_cast<ConsumerParams>(&part.params); consumer != nullptr) {
      if (consumer->states_handler)
        consumer->handler = with_preset_call(document_.node, name, std::move(consumer->handler));
      for (NamedHandler& named : consumer->handlers)
        named.handler = with_preset_call(document_.node, name, std::move(named.handler));
    }
    draft_.parts.push_back(std::move(part));
  }

  std::string nearest_part(const std::string& name) const {
    std::vector<std::string_view> others;
    for (const Member& member : document_.node.find("board")->members) {
      if (member.value.find(kKindMember) != nullptr) others.emplace_back(member.name);
    }
    return nearest_name(name, others);
  }

  void read_list(std::string_view name, std::string_view expected,
                 void (DraftReader::*read_item)(const Spot&)) {
    const std::optional<Spot> list = document_.find(name);
    if (!list) return;
    if (!list->expect(Node::Kind::array, expected)) {
      complete_ = false;
      return;
    }
    for (std::size_t item = 0; item < list->node.items.size() && !has_too_many_errors(document_.problems);
         ++item)
      (this->*read_item)(list->at(item));
  }

  // Returns false after a complaint if `from` or `to` is a list of anything but names.
  static bool has_listed_parts(const Spot& link, std::string_view end) {
    const std::optional<Spot> list = link.find(end);
    if (!list || list->node.kind != Node::Kind::array) return true;
    const auto is_name = [](const Node& item) { return item.kind == Node::Kind::string; };
    if (!list->node.items.empty() && std::ranges::all_of(list->node.items, is_name)) return true;
    list->complain_expected("the name of a part of the board, or a list of such names");
    return false;
  }

  void read_link_at(const Spot& spot) {
    const std::size_t at = links_read_++;
    std::optional<LinkDraft> link;
    const std::vector<std::string> sources = ends_of_link(spot.node, "from"),
                                   targets = ends_of_link(spot.node, "to");
    if (has_listed_parts(spot, "from") && has_listed_parts(spot, "to"))
      link = read_link({link_of_pair(spot.node, sources.front(), targets.front()), spot.path, spot.problems});
    complete_ = complete_ && link.has_value();
    if (!link) return;
    link->stated_at = at;
    const bool is_listed = node_at(spot.node, "from").kind == Node::Kind::array ||
                           node_at(spot.node, "to").kind == Node::Kind::array;
    if (!is_listed) return draft_.links.push_back(std::move(*link));
    // One pair more than a board allows is enough for its error.
    for (std::size_t pair = 0; pair < sources.size() * targets.size() && draft_.links.size() <= kMostLinks;
         ++pair) {
      link->from = sources[pair / targets.size()];
      link->to = targets[pair % targets.size()];
      draft_.links.push_back(*link);
    }
  }

  void read_fault_at(const Spot& spot) {
    const FaultKind* kind = read_kind(spot, "fault", fault_kinds());
    if (kind == nullptr) {
      complete_ = false;
      return;
    }
    FaultDraft fault{kind, kind->defaults()};
    read_params(spot, kind->params(), fault.params, kKindMember, known_);
    draft_.faults.push_back(std::move(fault));
  }

  void read_until() {
    const std::optional<Spot> until = document_.find(kUntil.name);
    const std::optional<Value> value = until ? read_value(kUntil, *until) : std::nullopt;
    if (value) draft_.until = std::get<Duration>(*value);
  }

  const Spot& document_;
  KnownLists* known_;
  BoardDraft draft_;
  std::size_t links_read_ = 0;
  bool complete_ = true;
};

// A default stands in for a value that cannot be read, such as a handler with a misspelled step. Only errors
// in the links and in the names of parts are certain not to come from that default.
bool depends_on_parameters(std::string_view path) {
  if (path.starts_with("faults.")) return !path.ends_with(".part") && !path.ends_with(".link");
  return path.starts_with("outcomes") || (path.starts_with("board.") && element_of(path) != path);
}

}  // namespace

std::optional<BoardDraft> read_board_draft(const Spot& document) {
  return DraftReader(document, nullptr).read();
}

std::optional<Board> read_board(const Spot& document, KnownLists* known) {
  const std::size_t before = document.problems.size();
  const std::optional<BoardDraft> draft = DraftReader(document, known).read();
  if (!draft) return std::nullopt;
  auto board = make_board(*draft);
  std::set<std::string, std::less<>> wrong;  // elements that were complained about already
  for (std::size_t at = before; at < document.problems.size(); ++at) {
    wrong.emplace(element_of(document.problems[at].path));
  }
  const bool has_stand_in = std::any_of(
      wrong.begin(), wrong.end(), [](const std::string& element) { return element.starts_with("board."); });
  for (BoardProblem& problem : board.error_or({})) {
    const bool follows =
        wrong.contains(element_of(problem.path)) || (has_stand_in && depends_on_parameters(problem.path));
    if (!follows) document.problems.push_back(located(document.node, *draft, std::move(problem)));
  }
  if (!board || document.problems.size() != before) return std::nullopt;
  return std::move(*board);
}

}  // namespace ackboard
