// Finds the HTTP servers that stand in front of a store, as PostgREST does. In the first run it reads the
// stores before and after each request, and credits the request with the changes that no other write
// explains.
#pragma once

#include "try/live/store_watch.hpp"

namespace ackboard::trial {

class HttpWrites : private TrialContext {
 public:
  HttpWrites(const TrialContext& context, StoreWatch& stores) : TrialContext(context), stores_(stores) {}

  // Call this for each event of the first run. Returns whether the consumer must stay paused for at().
  bool needs_snapshot(const Sight& sight);
  // `request` has the form "POST /rest/v1/orders to SERVER".
  Task<> at(MomentKind point, std::string request);

 private:
  StoreWatch& stores_;
  Snapshot before_;
  std::set<std::string> operations_;  // of HTTP requests
  // By server and by route, whether a request there has changed a store.
  std::map<std::string, std::map<std::string, bool>> routes_;
  int open_requests_ = 0;
  bool has_commit_ = false;  // since `before_`
};

}  // namespace ackboard::trial
