// Where the rows of a board's picture are: which parts it has from top to bottom, and what each shows of
// jobs.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "explain/film/board_film.hpp"

namespace ackboard {

// What a row of a part shows.
enum class Shelf : std::uint8_t { told_failed, queue, set_aside, work, record, effect, declined, selected };

struct RowKey {
  std::string part;  // as the draft names it
  Shelf shelf{};
  std::uint8_t which = 0;  // of several queues, replicas or effects
  friend bool operator==(const RowKey&, const RowKey&) = default;
  friend bool operator<(const RowKey& one, const RowKey& other) {
    if (one.part != other.part) return one.part < other.part;
    return one.shelf != other.shelf ? one.shelf < other.shelf : one.which < other.which;
  }
};

// In units of the picture.
inline constexpr double kColumnsFrom = 75, kColumnsTo = 305.5;

struct Band {
  PartId part = kNoPart;  // the first of its replicas
  double top = 0, bottom = 0;
  std::string protocol;   // of the link by which it is reached
  double gap = 0;         // above it
  bool is_wired = false;  // that link comes from the part above it
};

class BoardRows {
 public:
  // `used`: how many things of one job stand side by side in each row, over all pictures.
  BoardRows(const Board& board, const std::map<RowKey, std::uint8_t>& used);

  static RowKey key_of(const Board& board, const Stay& stay);

  [[nodiscard]] const std::vector<Band>& bands() const { return bands_; }
  [[nodiscard]] const Band& band_of(PartId part) const;
  [[nodiscard]] const std::map<RowKey, double>& rows() const { return rows_; }
  // The middle of a row; of one that is not there the middle of its part.
  [[nodiscard]] double y_of(const RowKey& key, PartId part) const;
  [[nodiscard]] double bottom() const { return bands_.back().bottom; }

 private:
  const Board& board_;
  std::vector<Band> bands_;
  std::map<RowKey, double> rows_;
};

}  // namespace ackboard
