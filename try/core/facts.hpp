// What a run leaves in the stores, and the requests that led to it. This is plain data.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "try/core/job_ids.hpp"
#include "try/core/row_values.hpp"

namespace ackboard::trial {

// The term with the IDs in a request's path, and the column that marks a Redis key with a lifetime.
inline constexpr const char *kPathTerm = "path", *kExpiryColumn = "(ttl)";
// The column that says why an entry of a Redis stream is unfinished, and its value after a delivery.
inline constexpr const char *kStreamStateColumn = "(state)", *kClaimedEntry = "claimed";
// Why a proxied server has no snapshot.
inline constexpr const char* kUnknownProtocol =
    "Ackboard cannot read this kind of server; count its effects with --effect";

// The store whose places are the files that the consumer changes.
inline constexpr const char* kFileStore = "its files";

// A table, or the Redis keys of one form.
struct StorePlace {
  std::string store, name;  // "PostgreSQL" and "orders"; "redis" and "lock:*"

  friend auto operator<=>(const StorePlace&, const StorePlace&) = default;
};

struct PlaceInfo {
  std::vector<std::string> key{};  // the columns that identify a row; empty if there are none
  std::set<std::string> unique{};  // the columns of all unique indexes
  bool is_key_value = false;       // it holds keys, which can expire, instead of rows
  bool is_stream = false;          // its rows are messages
  bool is_drained = false;         // the consumer has deleted rows of earlier runs
  std::int64_t lifetime_s = 0;     // the longest one of its keys; 0 if none expires
};

using Owners = std::set<JobId>;  // 0 stands for the shared rows

// A new row has nothing before, and a deleted one has nothing after.
struct RowChange {
  StorePlace place;
  RowValues before, after;
  JobId owner = 0;  // the payment or account that the row names; 0 for a shared row
};

struct StoreChanges {
  std::vector<RowChange> rows;
  std::int64_t unix_time_s = 0;     // when they were read; 0 if the stores were not read for this run
  std::uint32_t late_payments = 0;  // unfinished ones of earlier runs, whose rows changed during this run
  std::int64_t utc_offset_s = 0;    // of the consumer's time zone; positive in the east
};

// Stands for the first delivery among the operations of StoreCatalog::after.
inline constexpr const char* kFirstDelivery = " delivery";
// Stands there for the requests to a proxied service.
inline constexpr const char* kProxiedRequest = " request";

// What changed in the fault-free run after a request to the provider.
struct LaterChanges {
  std::map<StorePlace, std::set<std::string>> columns;
  std::set<std::string> effects;  // the names of --effect and --state; that of --effects is empty
};

// A library of known_queues.jsonc in one store.
struct FoundQueue {
  std::size_t library = 0;
  std::string store, variable;  // the latter is the text for {} in its names

  friend auto operator<=>(const FoundQueue&, const FoundQueue&) = default;
};

// What its queue's rows say about a job at the end of a run.
enum class QueueFate : std::uint8_t { none, waiting, taken, given_up };
struct PlaceInQueue {
  QueueFate fate = QueueFate::none;
  std::string place{};
  bool is_unlisted = false;  // the job waits under its own key, but a pop has taken its ID out of the list
};

// What the snapshots of all runs have shown.
struct StoreCatalog {
  std::map<StorePlace, PlaceInfo> places;
  std::map<StorePlace, std::string> unread;   // with the reason; the name is empty for a whole store
  std::map<std::string, LaterChanges> after;  // by provider operation
  std::set<StorePlace> periodic;              // time alone changes their shared rows, and no payment does
  std::set<FoundQueue> queue_libraries;
  std::set<StorePlace> job_places;     // their names could be the application's, but they have had a job
  std::string queue_library;           // the name of the one that has the jobs
  std::set<std::string> queue_places;  // their changes were left out of the runs
  std::set<std::string> job_lookups;   // the queries that returned a job which they did not name

  // A proxied request writes the place, and no commit is visible. An empty name stands for the whole store.
  void note_request_write(const StorePlace& place) { after[kProxiedRequest].columns[place]; }
  [[nodiscard]] bool is_written_by_request(const StorePlace& place) const {
    const auto found = after.find(kProxiedRequest);
    return found != after.end() &&
           (found->second.columns.contains(place) || found->second.columns.contains({place.store, ""}));
  }
};

// A request that the consumer sent for a payment.
struct Request {
  enum class Kind : std::uint8_t { read, write, commit, provider };
  Kind kind = Kind::read;
  std::string text;   // SQL, a Redis command, or the provider's operation
  std::string key{};  // the idempotency key
  Values terms{};     // amounts, currencies and recipients
  std::uint32_t delivery = 1;
  std::size_t faults_before = 0;
  bool is_in_transaction = false;
  bool took_effect = false;  // the provider executed it
  std::string error{};       // in its response
};

}  // namespace ackboard::trial
