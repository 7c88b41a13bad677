#include "try/live/http_writes.hpp"

namespace ackboard::trial {

bool HttpWrites::needs_snapshot(const Sight& sight) {
  if (options.setting("database").empty()) return false;
  has_commit_ = has_commit_ || sight.kind == MomentKind::committing || sight.kind == MomentKind::committed;
  if (sight.kind == MomentKind::http_requested && !sight.operation.starts_with("GET ") &&
      !sight.operation.starts_with("HEAD "))
    operations_.insert(sight.operation);
  return (sight.kind == MomentKind::calling || sight.kind == MomentKind::called) &&
         operations_.contains(sight.operation);
}

Task<> HttpWrites::at(MomentKind point, std::string request) {
  const bool is_first = point == MomentKind::calling && open_requests_++ == 0;
  if (is_first) has_commit_ = false;
  // A parallel request also waits for a snapshot, so that it cannot overtake the first one.
  Snapshot now = co_await stores_.read();
  if (is_first) std::swap(before_, now);
  if (point == MomentKind::calling || open_requests_ == 0) co_return;
  --open_requests_;
  const std::string server = request.substr(request.rfind(' ') + 1);
  // All of Supabase's /rest/v1 leads to the database, also a function that only reads.
  const bool is_rest = request.find(" /rest/v1/") != request.npos;
  bool& changes_store = routes_[server][is_rest ? "" : request];
  for (const RowChange& change : changes_between(before_, now, {})) {
    // The other stores have their own proxies, or are files.
    const auto table = now.tables.find(change.place);
    if (has_commit_ || table == now.tables.end() || table->second->info.is_key_value ||
        now.initial.contains(change.place))
      continue;
    history.stores.note_request_write(change.place);
    if (is_rest || open_requests_ == 0) changes_store = true;  // a parallel request may have made the change
  }
  before_ = std::move(now);
  // Another route of the same server may store a file or send a mail.
  stores_.set_covered(server,
                      std::ranges::all_of(routes_[server], [](const auto& each) { return each.second; }));
}

}  // namespace ackboard::trial
