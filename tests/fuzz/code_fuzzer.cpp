// Codes of boards: what a code says is allowed on its level, and is the board that its code is made from.
#define XXH_INLINE_ALL
#include <xxhash.h>

#include <nlohmann/json.hpp>

#include "io/document/document.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/level.hpp"
#include "tests/fuzz/dealer.hpp"
#include "tests/fuzz/harness.hpp"

using namespace ackboard;

namespace {

const std::vector<Level>& levels() {
  static const std::vector<Level> all = [] {
    std::vector<Level> read;
    for (const LevelFile& file : level_files()) read.push_back(*read_level(file.text));
    return read;
  }();
  return all;
}

// The dealer takes the names in a value, such as the target of a step, from a draft.
BoardDraft parts_of(const Level& level) {
  std::vector<Problem> problems;
  const Variant start = variant_with(level, {}, problems).value();
  BoardDraft draft;
  for (const Part& part : start.board.parts) draft.parts.push_back({part.drafted, part.kind, part.params});
  return draft;
}

// Values that the rules allow, mostly.
Changes some_changes(Dealer& dealer, const Level& level, const BoardDraft& draft) {
  Changes changes;
  for (std::size_t rule = 0; rule < level.lesson.may_change.size(); ++rule) {
    const ChangeRule& allowed = level.lesson.may_change[rule];
    for (int tries = 0; tries < 8; ++tries) {
      Value value = allowed.one_of.empty() ? dealer.value(*allowed.spec, draft)
                                           : allowed.one_of[dealer.below(allowed.one_of.size())];
      if (!check_allowed(allowed, value) && !dealer.rarely(50)) continue;
      changes.push_back({rule, canonical(std::move(value))});
      break;
    }
  }
  return changes;
}

// With the checksum made right again, or no wrong payload would ever be looked at.
std::string spoiled(Dealer& dealer, const std::string& code) {
  std::vector<std::uint8_t> bytes = *bytes_of_base64url(std::string_view(code).substr(kCodeStart.size()));
  bytes.resize(bytes.size() - 4);
  for (const char byte : dealer.junk()) bytes[dealer.below(bytes.size())] = static_cast<std::uint8_t>(byte);
  const std::uint32_t sum = XXH32(bytes.data(), bytes.size(), 0);
  for (std::uint32_t shift = 32; shift > 0; shift -= 8)
    bytes.push_back(static_cast<std::uint8_t>(sum >> (shift - 8)));
  return std::string(kCodeStart) + base64url(bytes);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Dealer dealer(data, size);
  const Level& level = levels()[dealer.below(levels().size())];
  const BoardDraft draft = parts_of(level);
  Changes changes = some_changes(dealer, level, draft);
  std::vector<Problem> problems;
  const std::optional<Variant> board = variant_with(level, changes, problems);
  if (board) changes = changes_between(level, board->board);
  std::string code = board_code(level, changes);
  const bool is_spoiled = dealer.rarely(8);
  if (is_spoiled) code = spoiled(dealer, code);
  note_input(level.name + ": " + code);

  const auto decoded = decode_board(code);
  if (!decoded && decoded.error().empty()) fail("neither a board nor an error");
  count_input(decoded.has_value());
  if (!decoded) return 0;
  if (board_code(decoded->level, decoded->changes) != code) fail("a board with two codes");
  if (!is_spoiled && !(decoded->changes == changes)) fail("another board comes back");
  problems.clear();
  const std::optional<Variant> again = variant_with(decoded->level, decoded->changes, problems);
  if (again.has_value() != problems.empty()) fail("a board with problems, or neither");
  const bool is_its_own = !again || changes_between(decoded->level, again->board) == decoded->changes;
  if (!is_its_own) fail("the code of another board makes this one too");
  return 0;
}
