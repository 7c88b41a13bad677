// Finds the payment of a mail, a message or an API call that names none.
#pragma once

#include <functional>

#include "try/core/history.hpp"

namespace ackboard::trial {

// Equal for two texts that differ only in numbers, times and generated IDs.
std::uint32_t form_of_text(std::string_view text);

// The payment in progress gets the send, unless it has its share and another one that has begun does not. So
// the order in which concurrent payments send cannot look like a loss. Returns null before the first
// delivery.
Job* owner_of_send(Run& run, const std::function<bool(const Job&)>& lacks_it);

inline bool is_unnamed_message(MomentKind kind) {
  return kind == MomentKind::unnamed_publish || kind == MomentKind::unnamed_entry;
}
// Removes the steps of these messages from the run. The other messages get new numbers, and each index into
// Run::moments keeps its place among the remaining steps.
void drop_unnamed_messages(Run& run, const std::function<bool(const Sight&)>& is_dropped);

}  // namespace ackboard::trial
