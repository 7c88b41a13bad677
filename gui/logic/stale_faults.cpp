#include "gui/logic/stale_faults.hpp"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "gui/logic/board_edit.hpp"
#include "io/document/node_edit.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {
namespace {

// Returns the paths of the errors and notes that the reader has for this fault on the scenario's board.
std::set<std::string> objections_to(const Node& fault, Node scenario) {
  Node faults = empty_node(Node::Kind::array);
  faults.items.push_back(fault);
  set_member(scenario, "faults", std::move(faults));
  set_member(scenario, "more_faults", {});
  const auto read = read_scenario(document_text(scenario), {});
  std::set<std::string> paths;
  for (const Problem& problem : read ? read->notes : read.error()) {
    if (problem.path.starts_with("faults.0")) paths.insert(problem.path);
  }
  return paths;
}

bool is_stale_fault(const Node& fault, const Node& before, const Node& edited) {
  const std::set<std::string> now = objections_to(fault, edited);
  if (now.empty()) return false;
  const std::set<std::string> earlier = objections_to(fault, before);
  return !std::includes(earlier.begin(), earlier.end(), now.begin(), now.end());
}

}  // namespace

std::size_t remove_stale_faults(const Node& before, Node& edited) {
  const Node scenario = edited;
  std::size_t removed = 0;
  for (const char* list : {"faults", "more_faults"}) {
    std::vector<Node> kept;
    for (const Node& fault : node_at(scenario, list).items) {
      if (!is_stale_fault(fault, before, scenario)) {
        kept.push_back(fault);
      } else if (Node moved = fault_without_first_replica(fault, scenario);
                 objections_to(moved, scenario).empty()) {
        kept.push_back(std::move(moved));
      } else {
        ++removed;
      }
    }
    if (node_at(scenario, list).items.empty()) continue;
    edited.find(list)->items.own() = std::move(kept);
    if (node_at(edited, list).items.empty()) set_member(edited, list, {});
  }
  return removed;
}

}  // namespace ackboard
