#include "io/scenario/outcome_reader.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kLongestOutcomeName = 200;

std::optional<AllowedOutcome> read_outcome(const Spot& outcomes, const Member& member) {
  const std::size_t before = outcomes.problems.size();
  // A dot would hide the outcome from --set.
  if (member.name.empty() || member.name.size() > kLongestOutcomeName ||
      member.name.find('.') != std::string::npos)
    outcomes.complain_name(member, R"(The name of an outcome has 1 to 200 bytes, and cannot contain ".".)");
  const Spot list = outcomes.at(member);
  if (!list.expect(Node::Kind::array, R"(a list of effects, such as ["order", "charge"])"))
    return std::nullopt;
  if (list.node.items.size() > kMostEffectsOfJob) {
    list.complain("An outcome can list at most " + std::to_string(kMostEffectsOfJob) + " effects.");
    return std::nullopt;
  }
  AllowedOutcome outcome{member.name, {}};
  for (std::size_t at = 0; at < list.node.items.size(); ++at) {
    const Spot name = list.at(at);
    if (!name.expect(Node::Kind::string, "the name of an effect")) continue;
    if (std::find(outcome.effects.begin(), outcome.effects.end(), name.node.text) != outcome.effects.end())
      name.complain(in_quotes(name.node.text) + " is listed twice.");
    outcome.effects.push_back(name.node.text);
  }
  return outcomes.problems.size() == before ? std::optional(std::move(outcome)) : std::nullopt;
}

}  // namespace

std::vector<AllowedOutcome> read_outcomes(const Spot& outcomes) {
  const std::string example = R"(such as {"sold": ["order", "charge"], "cancelled": []})";
  if (!outcomes.expect(Node::Kind::object, "an object of outcomes, " + example)) return {};
  if (outcomes.node.members.size() > kMostOutcomes) {
    outcomes.complain("There can be at most " + std::to_string(kMostOutcomes) + " outcomes.");
    return {};
  }
  const std::size_t before = outcomes.problems.size();
  std::vector<AllowedOutcome> all;
  for (const Member& member : outcomes.node.members) {
    const std::optional<AllowedOutcome> read = read_outcome(outcomes, member);
    if (!read) continue;
    const std::vector<std::string>& effects = read->effects;
    const auto same = std::find_if(all.begin(), all.end(), [&effects](const AllowedOutcome& other) {
      return std::is_permutation(effects.begin(), effects.end(), other.effects.begin(), other.effects.end());
    });
    if (same != all.end())
      outcomes.complain_name(member, "This outcome has the same effects as " + in_quotes(same->name) + '.');
    all.push_back(*read);
  }
  const auto is_empty = [](const AllowedOutcome& each) { return each.effects.empty(); };
  if (outcomes.problems.size() == before && std::all_of(all.begin(), all.end(), is_empty))
    outcomes.complain("No outcome lists an effect, so nothing would be checked; expected outcomes " +
                      example + '.');
  return all;
}

}  // namespace ackboard
