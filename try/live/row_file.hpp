// Keeps the rows of a store's snapshots in a temporary file that has no name, so no other user can open it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// Create it with std::make_shared.
class RowFile : public std::enable_shared_from_this<RowFile> {
 public:
  struct Block {
    std::shared_ptr<RowFile> file;
    std::size_t hash = 0, offset = 0, size = 0;

    [[nodiscard]] std::string bytes() const;
  };
  using BlockPointer = std::shared_ptr<const Block>;

  RowFile() = default;
  RowFile(const RowFile&) = delete;
  RowFile& operator=(const RowFile&) = delete;
  ~RowFile();

  // Equal bytes get the same block, whose space is used again after its last owner. Returns nullptr if the
  // file cannot be written.
  BlockPointer store(std::string_view bytes);

 private:
  std::size_t allocate(std::size_t size);
  void release(const Block& block);

  int descriptor_ = -1;
  std::size_t end_ = 0;
  std::map<std::size_t, std::weak_ptr<const Block>> blocks_;      // by hash
  std::map<std::size_t, std::vector<std::size_t>> free_offsets_;  // by size, which is a power of two
};

}  // namespace ackboard::trial
