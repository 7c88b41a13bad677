// What was written down where: rows and records at a database, charges at a provider; what a rollback undid,
// and what it could not undo, because somebody else has done it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "explain/playback/playback.hpp"

namespace ackboard {

struct PartBooks {
  std::uint32_t effects = 0;      // charges, rows; with the duplicates
  std::uint32_t duplicates = 0;   // of them
  std::uint32_t records = 0;      // keys that are remembered
  std::uint32_t undone = 0;       // transactions that had written something and were rolled back
  std::uint32_t claims = 0;       // jobs that are claimed and not completed
  std::uint32_t overwritten = 0;  // writes that replaced a newer version or total
  std::uint32_t undos = 0;        // compensations, with the duplicates
  std::uint32_t selected = 0;     // jobs that a scheduler has published again
};

// A job that a provider has charged, and no row or record of ours says so.
struct Unbooked {
  JobId job{};
  PartId provider{};
  std::size_t from = 0, to = SIZE_MAX;  // while so many entries are written, `to` not included
};

class Books {
 public:
  explicit Books(const Playback& playback);

  // When so many entries were written.
  [[nodiscard]] PartBooks of(PartId part, std::size_t entries) const;
  // The jobs that this provider has charged without our knowing, in the order in which that came about.
  [[nodiscard]] std::vector<JobId> unbooked(PartId provider, std::size_t entries) const;

 private:
  struct Change {
    std::size_t entries;  // written when it came about
    PartBooks now;
  };
  std::vector<std::vector<Change>> changes_;  // of each part
  std::vector<Unbooked> unbooked_;
};

}  // namespace ackboard
