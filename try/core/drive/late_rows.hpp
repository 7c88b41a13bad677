// Finds and awaits the rows that a timer or a relay changes after the acknowledgment, where no event ties the
// change to its payment: a shared row such as the stock, or any row in SQLite.
#pragma once

#include "try/sources/source.hpp"

namespace ackboard::trial {

struct LateColumn {
  StorePlace place;
  std::string name;  // empty for the number of rows
  bool is_shared = false;

  friend auto operator<=>(const LateColumn&, const LateColumn&) = default;  // NOLINT(*-use-nullptr)
};

using LateColumns = std::set<LateColumn>;

class LateRows : private SourceContext {
 public:
  // With `known` columns, each payment gets the time for its late work before the next one is sent. The late
  // commits then count for that payment, and become injection points.
  LateRows(const SourceContext& context, LateColumns known);

  // Call this at the end of the first run.
  Task<> watch(Run& run);
  Task<> until_due(Run& run);
  // The late columns that a verdict depends on. Call this after the fault-free runs, which tell them from
  // those of a periodic task.
  [[nodiscard]] LateColumns relevant() const;

 private:
  Task<> look(Run& run);
  [[nodiscard]] Millis watch_time() const { return std::max(options.watch, options.wait); }

  LateColumns known_, changed_;
};

}  // namespace ackboard::trial
