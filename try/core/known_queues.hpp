// The queue libraries of known_queues.jsonc, which explains their members.
#pragma once

#include <optional>

#include "try/core/facts.hpp"

namespace ackboard::trial {

struct KnownQueue {
  using Names = std::vector<std::string>;

  std::string name;
  std::vector<Names> signs;
  Names places, always, jobs, job, queue, due, schedules, failures, heartbeat;
  std::vector<Values> given_up, done;
  Values advice;
  bool leases_by_worker = false, recovers_by_chance = false;
  std::string source;
  Names parts;
  Names arguments{};
  bool pops_for_good = false;

  [[nodiscard]] bool is_job(const RowValues& row) const;
};

// Adds the libraries whose signs are among these places to StoreCatalog::queue_libraries.
void recognize_queues(const std::vector<StorePlace>& places, StoreCatalog& stores);
// Adds the row's place to StoreCatalog::job_places if only the row shows that it is a library's.
void recognize_job_place(const RowChange& row, StoreCatalog& stores);

struct LibraryPlace {
  const KnownQueue* library;
  bool has_jobs, is_schedule;
};
// The recognized library to which the place belongs.
std::optional<LibraryPlace> library_of(const StoreCatalog& stores, const StorePlace& place);
const KnownQueue* library_of_row(const StoreCatalog& stores, const RowChange& row);

// The library that has the trial's jobs. It is null if their queue is inferred.
const KnownQueue* library_with_jobs(const StoreCatalog& stores);

// The names under which the recognized libraries store a job's arguments.
std::set<std::string> argument_names(const StoreCatalog& stores);

// The only client library of this source that a program has among its parts, or an empty string.
std::string client_library_in(const std::string& parts, std::string_view source);

// Whether a name shows by itself that it belongs to a library.
bool is_default_queue_name(const std::string& name);

// The library's wording for one kind of advice. It is empty if there is none.
std::string queue_advice(const std::string& library, const std::string& kind);

}  // namespace ackboard::trial
