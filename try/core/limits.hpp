// Limits on what a consumer sends. docs/limits.md states them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>

namespace ackboard::trial {

struct Limit {
  std::uint64_t most = 0;
  std::string_view unit;  // empty for bytes
};

namespace limits {
inline constexpr Limit kJsonOption{1U << 20U, ""}, kHttpHeader{1U << 20U, ""}, kHttpBody{8U << 20U, ""},
    kMessage{16U << 20U, ""}, kCommandOutput{16U << 20U, ""}, kMemoryGrowth{112U << 20U, ""};
inline constexpr Limit kNesting{64, "levels of nesting"}, kValues{100'000, "values"},
    kSqlTokens{500'000, "tokens"}, kKeyForms{50'000, "patterns"};
inline constexpr Limit kCopiedBytes{1U << 30U, ""}, kCopiedFiles{100'000, "files"};
}  // namespace limits

// Any task of the event loop may throw this. It ends the trial with status 2.
class LimitExceeded : public std::runtime_error {
 public:
  // `subject` starts the message: "a Redis command".
  LimitExceeded(std::string_view subject, const Limit& limit);
};

inline void check_limit(std::string_view subject, std::uint64_t amount, const Limit& limit) {
  if (amount > limit.most) throw LimitExceeded(subject, limit);
}

// Checks the nesting and the number of values without building the document. Other text than JSON passes.
void check_json_limits(std::string_view subject, std::string_view text);

}  // namespace ackboard::trial
