// The port at which a consumer reaches the mocked hosts. It is an HTTP proxy, and it also accepts the
// connections that a preload or the private network's DNS has sent to it. It never connects to anything.
#pragma once

#include "try/core/net/http.hpp"
#include "try/core/net/local_tls.hpp"
#include "try/live/service.hpp"
#include "try/services/mock/outside_log.hpp"

namespace ackboard::trial {

class Gateway : private ServiceContext {
 public:
  // Returns nothing if a fault has ended the connection.
  using Respond = std::function<Task<std::optional<HttpAnswer>>(const MockedHost&, const HttpRequest&,
                                                                ConnectionPointer)>;

  Gateway(const ServiceContext& context, MockedHosts hosts, OutsideLog& log, Respond respond);
  void attach(const ConsumerPointer& consumer);

 private:
  struct Client;

  void join_private_network();
  const MockedHost* find_or_refuse(const std::string& host, const std::string& authority);
  Task<bool> start_tls(Client& client);
  Task<bool> answer(Client& client, HttpRequest request);
  Task<> serve(ConnectionPointer connection);

  MockedHosts hosts_;
  OutsideLog& log_;
  Respond respond_;
  std::string authority_file_ = folder + "/authority.pem";
  asio::ssl::context tls_ = make_local_tls(authority_file_);
};

}  // namespace ackboard::trial
