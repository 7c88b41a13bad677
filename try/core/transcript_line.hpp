// One exchange of a trial's first run, for --probe and for errors. This is plain data, and no verdict depends
// on it.
#pragma once

#include <cstdint>
#include <string>

namespace ackboard::trial {

struct TranscriptLine {
  enum class Kind : std::uint8_t { message, request, response, omission };
  enum class Mark : std::uint8_t {
    none,
    found,  // the request returned or changed something
    empty,
    error,
  };
  std::string peer, request, result{};  // "database", "select ..." and "2 rows"
  Mark mark = Mark::none;
  std::string advice{};  // what to do if this empty result or error has stopped the consumer
  Kind kind = Kind::request;
  bool is_routine = false;                  // a driver or a queue library sent the request for itself
  std::uint32_t payment = 0, delivery = 0;  // 0 before the first message
  std::uint32_t count = 1;                  // of equal exchanges that this line stands for

  [[nodiscard]] bool is_marked() const { return mark == Mark::empty || mark == Mark::error; }
};

}  // namespace ackboard::trial
