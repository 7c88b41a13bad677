// Tells which host a process means by an address.
#pragma once

#include <fstream>

#include "try/core/net/address.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {

class HostNames {
 public:
  explicit HostNames(const std::string& folder);

  // Makes a process log its lookups. Go's own resolver and static programs log none.
  void prepare(Launch& launch) const;
  // The last name that a process has resolved to this address, or an empty string.
  std::string looked_up(const asio::ip::address& address);
  // Looks the host up, unless it is known to have the address.
  bool has_address(const std::string& host, const asio::ip::address& address);
  // The names that /etc/hosts gives the address.
  static std::vector<std::string> listed_for(const asio::ip::address& address);

 private:
  std::string log_path_, library_;
  std::ifstream log_;
  std::map<asio::ip::address, std::string> latest_;
  std::map<std::string, std::set<asio::ip::address>> resolved_;
};

}  // namespace ackboard::trial
