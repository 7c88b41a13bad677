// The messages are those of sock_diag(7).
#include "try/process/pending_responses.hpp"

#ifdef __linux__
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <cstring>
#include <set>
#include <string_view>

#include "try/process/processes.hpp"

namespace ackboard::trial {

bool may_get_response(const TcpTraffic& traffic) {
  constexpr Millis kLongestResponse{2'000};
  // Equal times leave the order open: a request often follows a handshake or another response at once.
  return traffic.is_connecting ||
         (traffic.since_sent <= traffic.since_received && traffic.since_sent < kLongestResponse);
}

#ifdef __linux__

namespace {

template <class T>
T netlink_struct(std::string_view bytes) {
  T value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

void skip_netlink_item(std::string_view& bytes, std::size_t size) {
  bytes.remove_prefix(std::min(bytes.size(), std::max<std::size_t>((size + 3) / 4 * 4, 4)));
}

void add_if_waiting(std::string_view message, std::set<std::string>& sockets) {
  const auto connection = netlink_struct<inet_diag_msg>(message);
  for (skip_netlink_item(message, sizeof connection); message.size() > sizeof(nlattr);) {
    const auto attribute = netlink_struct<nlattr>(message);
    const auto info = netlink_struct<tcp_info>(message.substr(sizeof attribute));
    if (attribute.nla_type == INET_DIAG_INFO &&
        may_get_response({connection.idiag_state == TCP_SYN_SENT, Millis(info.tcpi_last_data_sent),
                          Millis(info.tcpi_last_data_recv)}))
      sockets.insert("socket:[" + std::to_string(connection.idiag_inode) + "]");
    skip_netlink_item(message, attribute.nla_len);
  }
}

// Adds the sockets under the names that open_files() gives them. Returns false after an error.
bool find_waiting_sockets(int channel, std::uint8_t family, std::uint16_t port,
                          std::set<std::string>& sockets) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 filter;
  } request{};
  request.header = {sizeof request, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST | NLM_F_DUMP, 0, 0};
  request.filter.sdiag_family = family;
  request.filter.sdiag_protocol = IPPROTO_TCP;
  request.filter.idiag_ext = 1U << (INET_DIAG_INFO - 1U);
  request.filter.idiag_states = 1U << TCP_ESTABLISHED | 1U << TCP_SYN_SENT;
  request.filter.id.idiag_dport = htons(port);
  if (send(channel, &request, sizeof request, 0) < 0) return false;
  for (std::string buffer(std::size_t{32} * 1024, '\0');;) {
    const ssize_t size = recv(channel, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size <= 0) return false;
    for (std::string_view left(buffer.data(), static_cast<std::size_t>(size));
         left.size() >= sizeof(nlmsghdr);) {
      const auto header = netlink_struct<nlmsghdr>(left);
      const std::string_view body = left.substr(sizeof header, header.nlmsg_len - sizeof header);
      if (header.nlmsg_type != SOCK_DIAG_BY_FAMILY)
        return header.nlmsg_type == NLMSG_DONE && netlink_struct<int>(body) == 0;
      add_if_waiting(body, sockets);
      skip_netlink_item(left, header.nlmsg_len);
    }
  }
}

}  // namespace

std::optional<bool> awaits_response(std::uint16_t port, const std::vector<pid_t>& groups) {
  std::set<std::string> sockets;
  const int channel = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (channel < 0) return std::nullopt;
  const bool is_known = find_waiting_sockets(channel, AF_INET, port, sockets);
  find_waiting_sockets(channel, AF_INET6, port, sockets);  // a system may have no IPv6
  close(channel);
  if (!is_known) return std::nullopt;
  if (sockets.empty()) return false;
  for (const pid_t group : groups) {
    for (const pid_t process : processes_of(group)) {
      for (const auto& [descriptor, name] : open_files(process)) {
        if (sockets.contains(name)) return true;
      }
    }
  }
  return false;
}

#else

std::optional<bool> awaits_response(std::uint16_t /*port*/, const std::vector<pid_t>& /*groups*/) {
  return std::nullopt;
}

#endif

}  // namespace ackboard::trial
