// The protocols in which a proxy sees one request at a time: what the consumer sends until the server
// responds.
#pragma once

#include "try/services/mongodb/proxied_mongo.hpp"
#include "try/services/proxy/proxy_protocol.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {

// HTTP, or an unknown protocol.
class PlainProtocol : public ProxyProtocol {
 public:
  PlainProtocol(const ServiceContext& context, ConnectionPointer client, ProxiedServer& server,
                UnnamedWrites& unnamed, ServiceId service)
      : ProxyProtocol(context, std::move(client), server), unnamed_(unnamed), service_(service) {}

  [[nodiscard]] std::size_t message_size(std::string_view buffer) const override { return buffer.size(); }
  std::optional<ProxyRequest> read_request(std::string& bytes) override;
  Task<std::string> release_request(ProxyRequest request, std::string bytes,
                                    const ServiceError* error) override;
  Task<std::optional<ProxyResponse>> read_response(std::string bytes) override;

 protected:
  void await_response(ProxyRequest request);

 private:
  [[nodiscard]] std::string target_of(std::string_view request) const override;
  Job* queued_job_of(std::string_view request);

  UnnamedWrites& unnamed_;
  ServiceId service_;
  std::optional<ProxyRequest> unanswered_;
};

// Waits for whole messages, and shows them to ProxiedMongo.
class MongoProtocol : public PlainProtocol {
 public:
  MongoProtocol(const ServiceContext& context, ConnectionPointer client, ProxiedServer& server,
                UnnamedWrites& unnamed, ProxiedMongo& mongo)
      : PlainProtocol(context, std::move(client), server, unnamed, ServiceId::tcp), mongo_(mongo) {}

  [[nodiscard]] std::size_t message_size(std::string_view buffer) const override {
    return mongo_message_size(buffer);
  }
  std::optional<ProxyRequest> read_request(std::string& bytes) override;
  Task<std::string> release_request(ProxyRequest request, std::string bytes,
                                    const ServiceError* error) override;
  Task<std::optional<ProxyResponse>> read_response(std::string bytes) override;

 private:
  ProxiedMongo& mongo_;
  MongoMessage command_;  // the latest one
};

}  // namespace ackboard::trial
