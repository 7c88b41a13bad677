// A film's captions for webhooks, claims, timeouts and event order.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

struct FilmWords {
  std::string title, text;  // without a title, the event gets no caption
  enum class Weight : std::uint8_t { usual, bad, saved } weight = Weight::usual;
};

// Returns nothing if the usual caption fits. `part` and `job` are how the film names those of the entry.
std::optional<FilmWords> design_words(const Board& board, const Entry& entry, const std::string& part,
                                      const std::string& job);

}  // namespace ackboard
