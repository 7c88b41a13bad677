// Scenarios that the bytes of a fuzzer choose, by walking the declarations: a kind, a parameter, a step or a
// measure that is added later is dealt without a line here.
//
// What fits together is not known here. Each change is kept if no more is wrong with the board than before,
// so that most boards are right ones, and what is wrong with the others is little.
#pragma once

#include <fuzzer/FuzzedDataProvider.h>

#include <optional>
#include <string>
#include <utility>

#include "io/document/document.hpp"
#include "sim/board.hpp"
#include "sim/catalog.hpp"
#include "sim/random.hpp"
#include "tests/support/dice.hpp"

namespace ackboard {

class Dealer {
 public:
  Dealer(const std::uint8_t* data, std::size_t size)
      : bytes_(data, size), dice_(hash_name({reinterpret_cast<const char*>(data), size})) {}

  // A small board of every kind of part, with faults.
  BoardDraft board();
  // The same with other values. What was changed last, as `--set` takes it: a path and a value.
  std::pair<std::string, std::string> change(BoardDraft& draft);
  // A value that its declaration allows. Names are those of the draft.
  Value value(const ParamSpec& spec, const BoardDraft& draft);
  Node goals(const BoardDraft& draft);

  // Up to one less than `sides`.
  std::size_t below(std::size_t sides) {
    return static_cast<std::size_t>(between(0, static_cast<std::int64_t>(sides) - 1));
  }
  bool one_in(std::size_t chances) { return below(chances) + 1 == chances; }
  // By chance alone: the fuzzer, which looks for new ways through the program, would make wrong boards only.
  bool rarely(std::uint64_t chances) { return dice_.one_in(chances); }
  // What no declaration would say.
  std::string junk() { return bytes_.ConsumeRandomLengthString(40); }

 private:
  // Parts, links and faults are all elements: objects of parameters, counted through in this order.
  struct Element {
    std::string path;
    std::span<const ParamSpec> specs;
    std::any params;
  };
  static std::size_t elements(const BoardDraft& draft);
  static Element element(const BoardDraft& draft, std::size_t at);

  void add_part(BoardDraft& draft, const PartKind& kind);
  void add_fault(BoardDraft& draft, const FaultKind& kind);
  void join(BoardDraft& draft);
  void mend(BoardDraft& draft, std::size_t at);
  std::int64_t between(std::int64_t least, std::int64_t most) {
    return bytes_.remaining_bytes() > 0 ? bytes_.ConsumeIntegralInRange(least, most)
                                        : dice_.between(least, most);
  }
  std::int64_t amount(std::int64_t least, std::int64_t most);
  Duration moment(Duration least, Duration most);
  Delay delay(Duration least, Duration most);
  HandlerStep step(const BoardDraft& draft);
  Handler handler(const BoardDraft& draft);

  FuzzedDataProvider bytes_;
  Dice dice_;              // goes on where the bytes end, so that a short input is a whole board too
  std::string link_name_;  // that the last value names
};

// A scenario file with this board, without variants.
Node document_of(const BoardDraft& draft);
// The merge patch that makes the one of the other.
Node patch_between(const Node& from, const Node& to);

}  // namespace ackboard
