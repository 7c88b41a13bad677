// The list of all kinds of parts. To add one: its file in this folder, and its name here.
#include "sim/find_kind.hpp"
#include "sim/stores/store_kind.hpp"

namespace ackboard {

extern const PartKind users_part, broker_part, worker_part, relay_part, scheduler_part;

std::span<const PartKind* const> part_kinds() {
  static const std::vector<const PartKind*> kinds = [] {
    std::vector<const PartKind*> all{&users_part, &broker_part, &worker_part};
    for (const StoreKind* store : store_kinds()) all.push_back(&store->part);
    all.push_back(&relay_part);
    all.push_back(&scheduler_part);
    return all;
  }();
  return kinds;
}

const PartKind* find_part_kind(std::string_view name) { return find_kind(part_kinds(), name); }

}  // namespace ackboard
