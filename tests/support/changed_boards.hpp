// Valid boards with random changes of their limits and with random faults, for the tests of causes and
// advice.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "io/counterexample/counterexample.hpp"
#include "io/document/patch.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::testing {

// Dotted paths and values, as --set takes them.
using Settings = std::vector<std::pair<std::string, std::string>>;

// Reads the changed document as a file. Nothing if it is no valid scenario.
inline std::optional<Variant> with_settings(Variant variant, const Settings& settings) {
  Node patch = empty_node(Node::Kind::object);
  for (const auto& [path, value] : settings) {
    if (!set_text(patch, path, value)) return std::nullopt;
  }
  variant.document = merge_patch(variant.document, patch);
  return reread(std::move(variant));
}

// Changes the traffic or a limit of a random part.
inline Settings random_limit(const Board& board, Dice& dice, std::uint64_t most_jobs) {
  const Part& part = board.parts[dice.below(board.parts.size())];
  const std::string path = "board." + part.drafted + ".", few = std::to_string(dice.between(1, 6));
  if (part.role == Role::publisher)
    return {{path + "jobs", std::to_string(dice.between(1, 3) * static_cast<std::int64_t>(most_jobs) / 3)},
            {path + "arrivals", dice.one_of({"at once", "every 10 ms", "poisson 40/s"})}};
  if (part.role == Role::consumer)
    return {{path + dice.one_of({part.kind->name == "worker" ? "concurrency" : "workers", "replicas",
                                 "prefetch", "batch"}),
             few}};
  if (part.role == Role::broker)
    return {{path + dice.one_of({"partitions", "message_groups", "max_in_flight"}), few}};
  return dice.one_in(2) ? Settings{{path + "rate_limit", few + "/s"}} : Settings{{path + "concurrency", few}};
}

// One or two outages, crashes, freezes or delays of random parts, in the place of the board's own faults.
inline Settings random_faults(const Board& board, Dice& dice) {
  std::vector<std::string> faults;
  for (int count = dice.one_in(3) ? 2 : 1; count > 0; --count) {
    const std::string part = R"({"part": )" + in_quotes(board.parts[dice.below(board.parts.size())].drafted);
    const std::string length = in_quotes(std::to_string(dice.between(1, 40)) + " s");
    const std::string period = length + (R"(, "at": ")" + std::to_string(dice.between(1, 300)) + " ms\"");
    const std::vector<std::string> kinds{
        R"(, "kind": "crash", "restart_after": )" + period, R"(, "kind": "crash", "before": "ack", "job": 1)",
        R"(, "kind": "freeze", "for": )" + period, R"(, "kind": "slow", "job": 1, "by": )" + length};
    faults.push_back(part + kinds[dice.below(kinds.size())] + "}");
  }
  return {{"faults", "[" + joined(faults, ", ") + "]"}};
}

}  // namespace ackboard::testing
