#include "io/scenario/stated_links.hpp"

#include <utility>

#include "io/document/node_edit.hpp"

namespace ackboard {

std::vector<std::string> ends_of_link(const Node& link, std::string_view end) {
  const Node& stated = node_at(link, end);
  if (stated.kind != Node::Kind::array) return {stated.text};
  std::vector<std::string> names;
  for (const Node& item : stated.items) names.push_back(item.text);
  return names;
}

std::vector<StatedLink> stated_links(const Node& document) {
  constexpr std::size_t kMostPairs = 2'000;  // a board refuses fewer
  std::vector<StatedLink> pairs;
  const SharedList<Node>& links = node_at(document, "links").items;
  for (std::size_t at = 0; at < links.size(); ++at) {
    const std::vector<std::string> targets = ends_of_link(links[at], "to");
    for (const std::string& from : ends_of_link(links[at], "from")) {
      for (const std::string& to : targets) {
        if (pairs.size() == kMostPairs) return pairs;
        pairs.push_back({from, to, at});
      }
    }
  }
  return pairs;
}

Node link_of_pair(Node link, const std::string& from, const std::string& to) {
  if (node_at(link, "from").kind == Node::Kind::array) set_member(link, "from", string_node(from));
  if (node_at(link, "to").kind == Node::Kind::array) set_member(link, "to", string_node(to));
  return link;
}

void split_link(Node& document, std::size_t at) {
  std::vector<Node> pairs;
  for (const StatedLink& pair : stated_links(document)) {
    if (pair.at == at)
      pairs.push_back(link_of_pair(node_at(document, "links").items[at], pair.from, pair.to));
  }
  if (pairs.empty()) return;
  std::vector<Node>& links = document.find("links")->items.own();
  const auto next = links.erase(links.begin() + static_cast<std::ptrdiff_t>(at));
  links.insert(next, pairs.begin(), pairs.end());
}

}  // namespace ackboard
