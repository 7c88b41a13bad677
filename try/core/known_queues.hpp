// The queue libraries of known_queues.jsonc, which explains their members.
#pragma once

#include <optional>

#include "try/core/facts.hpp"

namespace ackboard::trial {

struct KnownQueue {
  using Names = std::vector<std::string>;

  std::string name;
  std::vector<Names> signs;
  Names places, always, jobs, job, queue, due, schedules;
  std::vector<Values> given_up, done;
  Values advice;
};

// Adds the libraries whose signs are among these places to StoreCatalog::queue_libraries.
void recognize_queues(const std::vector<StorePlace>& places, StoreCatalog& stores);

struct LibraryPlace {
  const KnownQueue* library;
  bool has_jobs;
};
// The recognized library to which the place belongs.
std::optional<LibraryPlace> library_of(const StoreCatalog& stores, const StorePlace& place);

// Whether a name shows by itself that it belongs to a library.
bool is_default_queue_name(const std::string& name);

// The library's wording for one kind of advice. It is empty if there is none.
std::string queue_advice(const std::string& library, const std::string& kind);

}  // namespace ackboard::trial
