#include "io/counterexample/counterexample.hpp"

#include <algorithm>

#include "io/document/patch.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/values/value_text.hpp"
#include "sim/search/run_judge.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kFaults = "faults";

// The member of that name; if there is none, an empty one before the member `next`, or at the end.
Node& found_or_added(Node& object, std::string_view name, Node::Kind kind, std::string_view next) {
  if (Node* found = object.find(name)) return *found;
  std::vector<Member>& members = object.members.own();
  const auto at = std::find_if(members.begin(), members.end(),
                               [next](const Member& member) { return member.name == next; });
  return members.insert(at, {std::string(name), {}, empty_node(kind)})->value;
}

Node fault_node(const FaultKind& kind, const std::any& params) {
  Node node = empty_node(Node::Kind::object);
  node.members.push_back({std::string(kKindMember), {}, string_node(kind.name)});
  const std::any defaults = kind.defaults();
  for (const ParamSpec& spec : kind.params()) {
    const Value value = spec.get(params);
    if (!spec.required && value == spec.get(defaults)) continue;
    node.members.push_back({std::string(spec.name), {}, value_node(spec, value)});
  }
  return node;
}

bool is_at_place(const Board& board, const Fault& fault, const FaultPoint& point) {
  if (!is_of_link(point.question)) return point.place == fault.place;
  const Link& link = board.links[point.place];
  return point.question == Question::membership ? link.client == board.links[fault.place].client
                                                : index(link.connection) == fault.place;
}

// Which of the points that the fault selects in that run is its own, from 1. 0 if it selects no other.
std::uint32_t place_among_selected(const Board& board, const Fault& fault, std::uint64_t seed,
                                   const std::vector<Injection>& schedule, const FaultPoint& own) {
  Simulation simulation(board);
  std::vector<FaultPoint> points;
  simulation.reset({.seed = seed});
  simulation.inject(schedule);
  simulation.watch(&points, only(fault.question));
  std::uint32_t others = 0;
  bool is_hit = false;
  for (; simulation.step(); points.clear()) {
    for (const FaultPoint& point : points) {
      if (point == own && !is_hit) {
        if (others > 0) return others + 1;
        is_hit = true;
        simulation.set_event_limit(simulation.state().counters.events + 10 * usual_run_length(board));
      }
      if (point == own || point.what != fault.what || point.after != fault.after ||
          !is_at_place(board, fault, point) || !fault.select.matches(point, simulation.now()) ||
          !fault.has_names_of(board, point))
        continue;
      if (is_hit) return 1;
      ++others;
    }
  }
  return 0;
}

}  // namespace

Node exact_fault(const Board& board, const SearchOptions& options, const std::vector<Injection>& schedule,
                 std::size_t which) {
  const Injection& injection = schedule[which];
  const FaultKind& kind = kind_of(board, injection.point);
  // A delivery that is held back is the only one with its names.
  if (injection.at != kNever || injection.point.question == Question::travelling)
    return fault_node(kind, kind.exactly(board, injection, 0));
  Fault fault;
  fault.kind = &kind;
  fault.params = kind.exactly(board, injection, 0);
  std::vector<FaultKind::Complaint> complaints;
  kind.compile(board, fault, complaints);
  resolve_selector(board, fault, complaints);
  fault.select.nth.reset();
  const std::uint32_t nth = place_among_selected(board, fault, options.seed, schedule, injection.point);
  return fault_node(kind, kind.exactly(board, injection, nth));
}

void remove_faults(Variant& variant) {
  variant.board.faults.clear();
  if (Node* faults = variant.document.find(kFaults)) *faults = empty_node(Node::Kind::array);
}

Node variant_file(const Variant& variant, const std::string& name, const std::string& summary,
                  std::uint64_t seed) {
  Node file = empty_node(Node::Kind::object);
  file.members.push_back({"version", {}, value_from_text("1")});
  file.members.push_back({"name", {}, string_node(name)});
  file.members.push_back({"summary", {}, string_node(summary)});
  file.members.push_back({"seed", {}, value_from_text(std::to_string(seed))});
  for (const Member& member : variant.document.members) file.members.push_back(member);
  return file;
}

std::optional<Variant> reread(Variant variant) {
  const auto read = read_scenario(document_text(variant_file(variant, variant.name, "", 1)), {});
  if (!read) return std::nullopt;
  // The default goal on applied jobs depends on how many there are.
  variant.board = read->variants.front().board;
  variant.goals = read->variants.front().goals;
  return variant;
}

void add_schedule(Node& file, const Variant& variant, const SearchOptions& options,
                  const std::vector<Injection>& schedule) {
  Node& faults = found_or_added(file, kFaults, Node::Kind::array, "goals");
  for (std::size_t at = 0; at < schedule.size(); ++at) {
    faults.items.push_back(exact_fault(variant.board, options, schedule, at));
  }
}

}  // namespace ackboard
