// What the forwarder of --proxy needs to know about the protocol of one connection.
#pragma once

#include "try/core/url.hpp"
#include "try/live/service.hpp"
#include "try/live/transcript.hpp"

namespace ackboard::trial {

struct ProxiedServer {
  std::string name;
  Url url;                          // its scheme is empty if the user gave HOST:PORT
  bool has_known_protocol = false;  // otherwise, the first bytes of each connection decide
  bool is_used = false;
  std::set<std::string> routine{};  // the forms of requests that the consumer sends while it has no job
};

// An injection point that replaces the usual one before a request.
struct SpecialPoint {
  Job* job = nullptr;
  Sight sight{};
};

struct ProxyRequest {
  Job* job = nullptr;         // nullptr if the request is no injection point
  Job* queued_job = nullptr;  // stands in for `job` in a queue worker's request that names no payment
  std::optional<SpecialPoint> special{};  // set only if both jobs are nullptr
  Sight sight{MomentKind::called};
  std::string shown{};  // in a trace: "SET lock:{id} to redis"
  TranscriptEntry transcribed{};
};

struct ProxyResponse {
  ProxyRequest request;  // has no job if the message answers no request
  std::string bytes;
};

bool is_http_request(std::string_view bytes);
// The words of a request without its numbers and binary fields, which is the same for each poll.
std::string request_form(std::string_view bytes);
// A signal is a ping or a goodbye. It belongs to no job, because it can overtake the acknowledgment.
bool has_size_of_signal(std::string_view request);

class ProxyProtocol : protected ServiceContext {
 public:
  ProxyProtocol(const ServiceContext& context, ConnectionPointer client, ProxiedServer& server)
      : ServiceContext(context), client_(std::move(client)), server_(server) {}
  virtual ~ProxyProtocol() = default;

  // Returns 0 until the buffer has a whole message.
  [[nodiscard]] virtual std::size_t message_size(std::string_view buffer) const = 0;
  // Describes a message of the consumer, and may change it. Returns nothing if it must be forwarded at once.
  virtual std::optional<ProxyRequest> read_request(std::string& bytes) = 0;
  // Returns the bytes for the server, after the request has passed its injection points. `error` is null
  // unless one of them has injected it.
  virtual Task<std::string> release_request(ProxyRequest request, std::string bytes,
                                            const ServiceError* error) = 0;
  // Finds the request that a message of the server answers. Returns nothing if the consumer must not get it.
  virtual Task<std::optional<ProxyResponse>> read_response(std::string bytes) = 0;

 protected:
  // In these steps of read_request(), `name` is a word such as "SET" or "POST".
  [[nodiscard]] ProxyRequest new_request(const std::string& name, ServiceId service) const;
  // `command` is empty in an unknown protocol. The request must be no signal.
  Job* job_of(std::string_view bytes, const std::string& command, bool commits);
  // Sets `shown`. Returns false if the request has no injection point.
  bool show(ProxyRequest& request, const std::string& name, std::string_view bytes) const;
  void pass_over(const std::string& name, std::string_view bytes, bool is_routine);
  TranscriptEntry transcribe_request(const ProxyRequest& request, const std::string& name,
                                     std::string_view bytes, bool is_signal);

  ConnectionPointer client_;
  ProxiedServer& server_;

 private:
  // The key, path or collection that a request addresses. It may be empty.
  [[nodiscard]] virtual std::string target_of(std::string_view request) const = 0;
  [[nodiscard]] std::string shown_target(std::string_view request, JobId id) const;

  Job* uncommitted_ = nullptr;  // named on this connection since its last commit
};

}  // namespace ackboard::trial
