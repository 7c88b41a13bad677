#include "explain/time/job_log.hpp"

#include <array>

#include "explain/diagram/sequence.hpp"

namespace ackboard {
namespace {

// A long run has millions of entries, so is_fault_event() is asked once for each kind.
std::array<bool, 256> table_of_fault_events() {
  static_assert(sizeof(What) == 1);
  std::array<bool, 256> table{};
  for (std::size_t what = 0; what < table.size(); ++what)
    table[what] = is_fault_event(static_cast<What>(what));
  return table;
}

}  // namespace

void JobLog::follow(const RunPass& pass) {
  static const std::array<bool, 256> is_fault = table_of_fault_events();
  const Simulation& run = pass.simulation();
  for (const Entry& entry : pass.entries()) {
    if (entry.job == job) entries.push_back({entry, pass.id_of(entry)});
    if (!is_fault[index(entry.what)] || entry.at == end) continue;
    hit_counts.resize(run.board().faults.size());
    for (std::size_t fault = 0; fault < hit_counts.size(); ++fault) {
      if (run.hits_of(fault) == hit_counts[fault]) continue;
      hit_counts[fault] = run.hits_of(fault);
      if (hits[fault].job != job) hits[fault] = {pass.id_of(entry), entry.job, entry.part};
    }
  }
}

}  // namespace ackboard
