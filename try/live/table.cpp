#include "try/live/table.hpp"

#include <algorithm>
#include <cstring>
#include <functional>
#include <unordered_map>
#include <utility>

#include "try/live/pickle.hpp"

namespace ackboard::trial {
namespace {

using RowSize = std::uint32_t;  // precedes each row of a block
using SortedBlocks = std::vector<const RowFile::Block*>;

SortedBlocks sorted_blocks(const Table& table) {
  SortedBlocks blocks;
  for (const auto& part : table.parts) {
    for (const RowFile::BlockPointer& block : part.second.blocks) blocks.push_back(block.get());
  }
  std::ranges::sort(blocks);
  return blocks;
}

void visit_unshared_rows(const SortedBlocks& blocks, const SortedBlocks& others,
                         const std::function<void(std::string_view)>& visit) {
  SortedBlocks own;
  std::ranges::set_difference(blocks, others, std::back_inserter(own));
  for (const RowFile::Block* const block : own) {
    const std::string bytes = block->bytes();
    for (std::size_t at = 0; at < bytes.size();) {
      RowSize size = 0;
      std::memcpy(&size, &bytes[at], sizeof size);
      visit(std::string_view(bytes).substr(at + sizeof size, size));
      at += sizeof size + size;
    }
  }
}

}  // namespace

void pack_column(std::string& row, std::string_view name, std::string_view value) {
  const std::optional<std::string> decoded = unpickled(value);
  for (const std::string_view text : {name, decoded ? std::string_view(*decoded) : value}) {
    const std::size_t start = row.size();
    row += text;
    for (std::size_t at = start; (at = row.find('\0', at)) != std::string::npos;) row[at] = ' ';
    row += '\0';
  }
}

std::vector<std::pair<std::string_view, std::string_view>> packed_cells(std::string_view row) {
  const auto take = [&row] {
    const std::string_view text = row.substr(0, row.find('\0'));
    row.remove_prefix(text.size() + 1);
    return text;
  };
  std::vector<std::pair<std::string_view, std::string_view>> cells;
  while (!row.empty()) {
    const std::string_view name = take();
    cells.emplace_back(name, take());
  }
  return cells;
}

bool TableWriter::keep_part(std::int64_t part, std::string_view checksum, const Table* earlier) {
  Table::Part& kept = table_.parts[part];
  kept.checksum = checksum;
  if (earlier == nullptr || !earlier->parts.contains(part) || earlier->parts.at(part).checksum != checksum)
    return false;
  kept = earlier->parts.at(part);
  table_.rows += kept.rows;
  table_.bytes += kept.bytes;
  return true;
}

// A row's own bytes decide whether it ends its block, so a new row does not shift the blocks after it.
void TableWriter::add(std::string_view packed_row, std::int64_t part) {
  constexpr std::size_t kUsualBlockBytes = 32U << 10U, kMostOpenBytes = 4U << 20U;
  const auto size = static_cast<RowSize>(packed_row.size());
  Table::Part& counts = table_.parts[part];
  ++counts.rows;
  ++table_.rows;
  counts.bytes += size;
  table_.bytes += size;
  std::string& block = open_blocks_[part];
  block.append(reinterpret_cast<const char*>(&size), sizeof size).append(packed_row);
  open_bytes_ += sizeof size + size;
  if (std::hash<std::string_view>()(packed_row) % kUsualBlockBytes < size) {
    write_block(part, block);
    open_blocks_.erase(part);
  }
  if (open_bytes_ > kMostOpenBytes) flush();
}

void TableWriter::write_block(std::int64_t part, const std::string& bytes) {
  open_bytes_ -= bytes.size();
  if (!table_.parts[part].blocks.emplace_back(file_->store(bytes))) has_failed_ = true;
}

void TableWriter::flush() {
  for (const auto& [part, bytes] : std::exchange(open_blocks_, {})) write_block(part, bytes);
}

std::shared_ptr<const Table> TableWriter::finish() {
  flush();
  return has_failed_ ? nullptr : std::make_shared<const Table>(std::move(table_));
}

void visit_rows(const Table& table, const std::function<void(std::string_view)>& visit) {
  visit_unshared_rows(sorted_blocks(table), {}, visit);
}

std::optional<std::vector<std::string>> rows_only_in(const Table& table, const Table& other) {
  const SortedBlocks here = sorted_blocks(table), there = sorted_blocks(other);
  const std::hash<std::string_view> hash;
  std::unordered_map<std::size_t, std::size_t> unmatched;  // the number of rows, by hash
  visit_unshared_rows(there, here, [&](std::string_view row) { ++unmatched[hash(row)]; });
  std::vector<std::string> rows;
  std::size_t bytes = 0;
  const auto is_over_limit = [&] { return rows.size() > kMostChangedRows || bytes > kMostChangedBytes; };
  visit_unshared_rows(here, there, [&](std::string_view row) {
    if (const auto same = unmatched.find(hash(row)); same != unmatched.end() && same->second > 0) {
      --same->second;
    } else if (!is_over_limit()) {
      bytes += rows.emplace_back(row).size();
    }
  });
  if (is_over_limit()) return std::nullopt;
  std::ranges::sort(rows);
  return rows;
}

}  // namespace ackboard::trial
