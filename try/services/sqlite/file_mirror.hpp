// A private copy of a file that another process writes. An update writes only the blocks that differ.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ackboard::trial {

class FileMirror {
 public:
  static constexpr std::size_t kBlock = 4'096;
  struct Update {
    std::vector<std::size_t> blocks{};  // that were changed, added or removed
    std::string error{};
  };

  FileMirror(std::string original, std::string copy)
      : original_(std::move(original)), copy_(std::move(copy)) {}

  // A missing file gets an empty copy. The copy is consistent only when a further update finds no change.
  Update update();
  // Call this if something else has written to the copy.
  void distrust_copy() { stamp_.reset(); }
  [[nodiscard]] const std::string& copy() const { return copy_; }

 private:
  std::string original_, copy_;
  std::optional<std::array<std::int64_t, 3>>
      stamp_;  // the original's inode, size and time, if a write must change them
};

}  // namespace ackboard::trial
