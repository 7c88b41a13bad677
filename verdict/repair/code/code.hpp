// What a repair means in the user's own system: SQL statements, headers and the settings of its products.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

struct PartCode {
  std::string part;
  std::vector<std::string> lines;
  friend bool operator==(const PartCode&, const PartCode&) = default;
};

// One entry for each part that a repair has changed or added.
std::vector<PartCode> repair_code(const Board& before, const Board& after);

// How the part's product, or that of its broker, spells a parameter or a step. Empty if that is unknown.
// The result may have several lines.
std::string product_code(const Board& board, const Part& part, std::string_view name);
// The same for a client of the brokers behind these links, with one spelling for each product.
std::string client_code(const Board& board, const Part& part, std::span<const LinkId> links,
                        std::string_view name);

}  // namespace ackboard
