#include "io/text/older_names.hpp"

#include "io/text/spelling.hpp"

namespace ackboard {
namespace {

constexpr OlderName kOlderNames[] = {
    {"max_attempts", "tries"},
    {"counts_requeues", "counts_given_back"},
    {"max_in_flight", "unsettled_limit"},
    {"deduplication_window", "drops_repeats_for"},
    {"deduplicate_by", "known_by"},
    {"idempotent_producer", "drops_retries"},
    {"survives_crash", "outlives_crash"},
    {"partial_batch_response", "lists_failures"},
    {"concurrency", "workers", NameScope::worker},  // a payment provider has both keys, with two meanings
    {"partially_applied", "half_done", NameScope::measure},
    {"false_failures", "told_wrong", NameScope::measure},
    {"pass", "meet", NameScope::expect},
    {"fail", "miss", NameScope::expect},
    {"producer", "users", NameScope::word},
    {"response", "answer", NameScope::word},
    {"processing", "work", NameScope::word},
    {"reject", "refuse", NameScope::word},
};

std::string with_last_name(std::string_view path, NameScope scope, std::string_view OlderName::*from,
                           std::string_view OlderName::*to) {
  const std::size_t start = path.rfind('.') + 1;
  for (const OlderName& row : kOlderNames) {
    const bool applies = row.scope == scope || (row.scope == NameScope::part && scope == NameScope::worker);
    if (applies && path.substr(start) == row.*from) return std::string(path.substr(0, start)).append(row.*to);
  }
  return std::string(path);
}

}  // namespace

std::span<const OlderName> older_names() { return kOlderNames; }

std::string current_name(std::string_view path, NameScope scope) {
  return with_last_name(path, scope, &OlderName::older, &OlderName::name);
}

std::string report_name(std::string_view path, NameScope scope) {
  return with_last_name(path, scope, &OlderName::name, &OlderName::older);
}

std::string report_name(const MeasureKind& measure) { return report_name(measure.name, NameScope::measure); }

NameScope scope_of_part(std::string_view kind) {
  return is_spelling_of(kind, "worker") ? NameScope::worker : NameScope::part;
}

}  // namespace ackboard
