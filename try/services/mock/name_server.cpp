#include "try/services/mock/name_server.hpp"

#include <cstring>
#include <fstream>

#include "try/core/net/address.hpp"
#include "try/process/preloads.hpp"

namespace ackboard::trial {
namespace {

using asio::ip::udp;

Task<> answer_queries(udp::socket socket, ServedNames is_served) {
  std::string packet(1500, '\0');
  for (udp::endpoint client;;) {
    ErrorCode error;
    const std::size_t size =
        co_await socket.async_receive_from(asio::buffer(packet), client, asio::redirect_error(kAwait, error));
    if (error) co_return;
    const std::string response = dns_response(std::string_view(packet).substr(0, size), is_served);
    if (!response.empty()) socket.send_to(asio::buffer(response), client, 0, error);
  }
}

// Other sources of host names, such as systemd-resolved, are reached through Unix sockets and would ask
// outside.
std::string name_service_settings() {
  std::ifstream file("/etc/nsswitch.conf");
  std::string settings = "hosts: files dns\n";
  for (std::string line; std::getline(file, line);) {
    if (!line.starts_with("hosts:")) settings += line + "\n";
  }
  return settings;
}

// Any other address is unreachable, and its name may be that of a mocked host.
std::string loopback_hosts() {
  std::ifstream file("/etc/hosts");
  std::string hosts;
  for (std::string line; std::getline(file, line);) {
    if (is_loopback(line.substr(0, line.find_first_of(" \t")))) hosts += line + "\n";
  }
  return hosts;
}

}  // namespace

void start_name_server(Loop& loop, Ports& ports, const std::string& folder, ServedNames is_served) {
  const udp::endpoint address(asio::ip::address_v4::loopback(), 53);
  udp::socket socket(loop.io());
  ErrorCode error = ports.open_inside(socket, address);
  if (!error) socket.bind(address, error);
  if (error) return loop.refuse("--isolate cannot start its DNS server: " + error.message());
  loop.spawn(answer_queries(std::move(socket), std::move(is_served)));
  const std::string files = folder + "/network/";
  const std::array<std::pair<std::string, std::string>, 4> covers{{
      {"/etc/hosts", write_trial_file(files + "hosts", loopback_hosts())},
      {"/etc/resolv.conf", write_trial_file(files + "resolv.conf", "nameserver 127.0.0.1\nsearch .\n")},
      {"/etc/nsswitch.conf", write_trial_file(files + "nsswitch.conf", name_service_settings())},
      {"/var/run/nscd", files},
  }};
  for (const auto& [path, replacement] : covers) {
    if (const int failure = ports.network()->cover(path, replacement))
      loop.refuse("--isolate cannot replace " + path + " for your consumer: " + std::strerror(failure));
  }
}

}  // namespace ackboard::trial
