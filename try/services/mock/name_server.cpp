// Follows RFC 1035, section 4.
#include "try/services/mock/name_server.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <cstring>
#include <fstream>

#include "try/process/preloads.hpp"

namespace ackboard::trial {
namespace {

using asio::ip::udp;
using ServedNames = std::function<bool(const std::string&)>;

// Returns an empty string for a packet that is no query with one question.
std::string dns_response(std::string_view query, const ServedNames& is_served) {
  using namespace std::string_view_literals;
  constexpr std::size_t kHeader = 12, kLongestLabel = 63;
  constexpr auto kIpv4 = "\0\1"sv, kIpv6 = "\0\x1c"sv;
  // The name of the question, the type A, the class IN, a lifetime of 60 s, and 127.0.0.1.
  constexpr auto kLoopbackRecord = "\xc0\x0c\0\1\0\1\0\0\0\x3c\0\4\x7f\0\0\1"sv;
  if (query.size() < kHeader || static_cast<unsigned char>(query[2]) > 1 || query.substr(4, 2) != "\0\1"sv)
    return "";
  std::string name;
  std::size_t end = kHeader;
  while (end < query.size() && query[end] != 0) {
    const std::size_t size = static_cast<unsigned char>(query[end]);
    if (size > kLongestLabel) return "";
    name.append(name.empty() ? "" : ".").append(query.substr(end + 1, size));
    end += size + 1;
  }
  if (end + 5 > query.size()) return "";
  const std::string_view type = query.substr(end + 1, 2);
  const bool exists = (type == kIpv4 || type == kIpv6) && is_served(boost::to_lower_copy(name));
  const bool has_record = exists && type == kIpv4;
  std::string response(query.substr(0, 2));
  response.append(exists ? "\x85\x80" : "\x85\x83").append("\0\1\0"sv).append(1, has_record ? '\1' : '\0');
  return response.append(4, '\0')
      .append(query.substr(kHeader, end + 5 - kHeader))
      .append(has_record ? kLoopbackRecord : "");
}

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

}  // namespace

void start_name_server(Loop& loop, Ports& ports, const std::string& folder, ServedNames is_served) {
  const udp::endpoint address(asio::ip::address_v4::loopback(), 53);
  udp::socket socket(loop.io());
  ErrorCode error = ports.open_inside(socket, address);
  if (!error) socket.bind(address, error);
  if (error) return loop.refuse("--isolate cannot start its DNS server: " + error.message());
  loop.spawn(answer_queries(std::move(socket), std::move(is_served)));
  const std::string files = folder + "/network/";
  const std::array<std::pair<std::string, std::string>, 3> covers{{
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
