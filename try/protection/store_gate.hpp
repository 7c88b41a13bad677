// A command gets the real address of a store, whose server may also have the developer's own data. Its
// connection is therefore replaced with one through Ackboard, which checks each request on the way.
#pragma once

#include "try/process/system_calls.hpp"
#include "try/services/request_check.hpp"

namespace ackboard::trial {

class StoreGate {
 public:
  // `folder` takes a certificate for clients that insist on TLS.
  StoreGate(std::string folder, std::function<void(std::string)> deny)
      : folder_(std::move(folder)), deny_(std::move(deny)) {}

  // Completes a TCP connect(). A denied request ends its connection, and never reaches the server.
  void divert(SystemCallWatch& watch, const SystemCall& call, RequestCheck check) const;

 private:
  std::string folder_;
  std::function<void(std::string)> deny_;
};

}  // namespace ackboard::trial
