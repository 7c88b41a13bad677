// Posts events to the consumer, and hides its start from the sender. An application may open its port before
// it is ready, and then keep a request waiting or reject it. Neither counts as a delivery.
#pragma once

#include "try/core/net/http.hpp"
#include "try/live/consumer_port.hpp"
#include "try/live/source.hpp"

namespace ackboard::trial {

class Endpoint : private SourceContext {
 public:
  using RequestMaker = std::function<HttpRequest()>;

  explicit Endpoint(const SourceContext& context) : SourceContext(context) {}

  // Returns null if the process ends, or its start is overdue.
  Task<ConnectionPointer> connect(ConsumerPointer consumer);
  // Waits without sending anything: until the port is open, and then for as long as an earlier process needed
  // from there.
  Task<> until_loaded(ConsumerPointer consumer);
  // Returns nothing if there is no response in time. It posts again for as long as the process is starting.
  Task<std::optional<HttpAnswer>> post(const RequestMaker& request, Job& job, ConnectionPointer connection);

  // Whether the consumer opens its port before it is ready.
  [[nodiscard]] bool listens_early() const { return load_time_ > Millis(0); }

 private:
  struct Exchange;
  using ExchangePointer = std::shared_ptr<Exchange>;

  Task<std::optional<HttpAnswer>> post_once(const HttpRequest& request, ExchangePointer exchange);
  Task<> limit_time(ExchangePointer exchange);
  [[nodiscard]] bool has_taken(const Exchange& exchange) const;
  [[nodiscard]] bool has_acted(const Exchange& exchange) const;
  void doubt_dropped_operations();
  void end_start(const Exchange& exchange);

  ConsumerPort port_{*this, ports};
  Millis load_time_{0};  // from the open port to the first work, in the latest run without faults
  Millis slowest_first_response_{0};
  bool rejects_at_start_ = false;
  std::set<std::string> dropped_operations_;  // taken for a part of a start, although a request was in flight
};

}  // namespace ackboard::trial
