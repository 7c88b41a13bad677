#include "try/live/row_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <bit>
#include <cstdlib>
#include <filesystem>
#include <utility>

namespace ackboard::trial {

static_assert(sizeof(std::size_t) >= 8, "a hash stands for its bytes, so it needs 64 bits");

std::string RowFile::Block::bytes() const {
  std::string text(size, '\0');
  if (std::cmp_not_equal(pread(file->descriptor_, text.data(), size, static_cast<off_t>(offset)), size))
    throw std::runtime_error("cannot read the temporary file of a snapshot");
  return text;
}

RowFile::~RowFile() {
  if (descriptor_ >= 0) close(descriptor_);
}

std::size_t RowFile::allocate(std::size_t size) {
  std::vector<std::size_t>& offsets = free_offsets_[std::bit_ceil(size)];
  if (offsets.empty()) return std::exchange(end_, end_ + std::bit_ceil(size));
  const std::size_t offset = offsets.back();
  offsets.pop_back();
  return offset;
}

void RowFile::release(const Block& block) {
  blocks_.erase(block.hash);
  free_offsets_[std::bit_ceil(block.size)].push_back(block.offset);
}

RowFile::BlockPointer RowFile::store(std::string_view bytes) {
  const std::size_t hash = std::hash<std::string_view>()(bytes);
  if (const auto known = blocks_.find(hash); known != blocks_.end()) return known->second.lock();
  if (descriptor_ < 0) {
    std::string path = std::filesystem::temp_directory_path() / "ackboard-rows-XXXXXX";
    descriptor_ = mkostemp(path.data(), O_CLOEXEC);
    if (descriptor_ < 0) return nullptr;
    unlink(path.c_str());
  }
  const BlockPointer block(new Block{shared_from_this(), hash, allocate(bytes.size()), bytes.size()},
                           [](const Block* unused) {
                             unused->file->release(*unused);
                             delete unused;
                           });
  blocks_[hash] = block;
  const ssize_t written = pwrite(descriptor_, bytes.data(), bytes.size(), static_cast<off_t>(block->offset));
  return std::cmp_equal(written, bytes.size()) ? block : nullptr;
}

}  // namespace ackboard::trial
