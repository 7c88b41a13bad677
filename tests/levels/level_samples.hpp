// Levels to look at, to change and to spoil.
#pragma once

#include <string>
#include <string_view>

#include "levels/level/judge.hpp"
#include "levels/level/level.hpp"
#include "tests/support/catch.hpp"

namespace ackboard {

inline Level level_named(std::string_view name) {
  const std::optional<std::size_t> at = find_level(name);
  REQUIRE(at);
  return *read_level(level_files()[*at].text);
}

// The runs of a level's variants, by the name of the variant.
class LevelRuns {
 public:
  explicit LevelRuns(std::string_view name) : level_(level_named(name)) {}

  // In base units; -1 if the run has no such value.
  [[nodiscard]] std::int64_t count(std::string_view variant, std::string_view measure) const {
    const RunReport report = run(board_of(variant));
    for (const MeasureResult& each : report.measures) {
      if (each.measure->name == measure) return each.value.value_or(-1);
    }
    FAIL("no measure " << measure);
    return 0;
  }
  [[nodiscard]] bool met(std::string_view variant) const { return run(board_of(variant)).met; }
  // With the fault that the level says breaks this answer.
  [[nodiscard]] bool met_when_hit(std::string_view variant) const {
    Board board = board_of(variant);
    for (const TriedAnswer& told : level_.lesson.answers) {
      if (told.variant == variant && told.broken_by) board.faults.push_back(*told.broken_by);
    }
    REQUIRE(board.faults.size() > level_.untouched.board.faults.size());
    return run(board).met;
  }

 private:
  [[nodiscard]] RunReport run(const Board& board) const {
    return run_and_judge(board, level_.seed, level_.untouched.goals);
  }
  [[nodiscard]] const Board& board_of(std::string_view variant) const {
    if (variant == kUntouched) return level_.untouched.board;
    if (variant == kSolution) return level_.solution.board;
    for (const Variant& answer : level_.answers) {
      if (answer.name == variant) return answer.board;
    }
    FAIL("no variant " << variant);
    return level_.untouched.board;
  }

  Level level_;
};

inline constexpr std::int64_t kSecond = 1'000'000'000;
inline constexpr std::int64_t kHour = 3600 * kSecond;

// A level of which all claims hold. It is not built in, so that tests need not change with the levels.
inline constexpr std::string_view kSoundLevel = R"({
  "version": 1,
  "name": "sound",
  "board": {
    "users": {"kind": "users", "jobs": 8, "arrivals": "at once"},
    "broker": {"kind": "broker", "redelivery": "lease", "lease": "1 s", "tries": 5},
    "payments": {
      "kind": "payment_provider", "workers": 4, "prefetch": 8, "handling_time": "1.5 s",
      "handler": ["effect", "ack"]
    }
  },
  "links": [
    {"from": "users", "to": "broker", "protocol": "amqp", "rtt": "1 ms"},
    {"from": "broker", "to": "payments", "protocol": "http2", "rtt": "1 ms"}
  ],
  "faults": [{"kind": "lose", "what": "acknowledgment", "link": "broker->payments", "job": 2, "delivery": 1}],
  "goals": {"duplicates": "none", "lost_writes": "none", "redeliveries": "<= 10", "completion_time": "< 30 s"},
  "level": {
    "title": "Sound",
    "task": "Charge everybody once.",
    "story": "A charge takes 1.5 s, and one answer gets lost.",
    "idea": "Remember what you did, and wait for it.",
    "may_change": {
      "board.payments.handler": {"steps": ["begin", "check", "record", "effect", "commit", "ack"]},
      "board.payments.workers": {"one_of": [1, 2, 4, 8]},
      "board.broker.lease": {"one_of": ["1 s", "5 s", "30 s"]}
    },
    "fault_kinds": ["lose", "crash"],
    "hints": ["Who knows?", "There.", "That."],
    "prediction": {
      "question": "How many charges will be one too many?",
      "measure": "duplicates",
      "choices": [0, 32, 8],
      "because": "{deliveries} deliveries."
    },
    "debrief": {"why": "Because.", "where": "There.", "source": "A source"},
    "par": {"steps": 5, "goals": {"monthly_cost": "<= 12 USD", "drain_time": "< 10 s"}},
    "answers": {
      "lease-only": {"misses": ["duplicates"], "why": "Nothing remembers the second payment."},
      "record-first": {"loses": ["faults"], "why": "A crash behind the record loses a payment."},
      "long-lease": {"loses": ["par"], "why": "Who waits for a lease waits long."}
    }
  },
  "variants": {
    "untouched": {"expect": "miss"},
    "lease-only": {"expect": "miss", "board": {"broker": {"lease": "5 s"}}},
    "record-first": {"board": {"broker": {"lease": "5 s"}, "payments": {"handler": ["record", "effect", "ack"]}}},
    "long-lease": {"board": {"broker": {"lease": "30 s"}, "payments": {"handler": "id_check"}}},
    "solution": {"board": {"broker": {"lease": "5 s"}, "payments": {"handler": "id_check"}}}
  }
}
)";

// The same with one text in the place of another.
inline std::string sound_level_with(std::string_view from, std::string_view to,
                                    std::string text = std::string(kSoundLevel)) {
  const std::size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

inline Level sound_level() { return *read_level(kSoundLevel); }

// The board of a level with one text in the place of another.
inline ReadAnswer answer_with(const Level& level, std::string_view board) {
  return read_answer(level, "{\"board\": " + std::string(board) + "}");
}

// All problems, one a line: "line:column path: message".
inline std::string told(const std::vector<Problem>& problems) {
  std::string out;
  for (const Problem& problem : problems) {
    out += std::to_string(problem.place.line) + ':' + std::to_string(problem.place.column) + ' ' +
           problem.path + ": " + problem.message + (problem.nearest.empty() ? "" : " -> " + problem.nearest) +
           '\n';
  }
  return out;
}

}  // namespace ackboard
