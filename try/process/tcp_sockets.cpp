// The messages are those of sock_diag(7), and the tables those of proc(5).
#include "try/process/tcp_sockets.hpp"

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
#include <array>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string_view>

namespace ackboard::trial {

#ifdef __linux__

namespace {

std::string name_of_socket(const std::string& inode) { return inode == "0" ? "" : "socket:[" + inode + "]"; }

template <class T>
T netlink_struct(std::string_view bytes) {
  T value{};
  bytes.copy(reinterpret_cast<char*>(&value), sizeof value);
  return value;
}

void skip_netlink_item(std::string_view& bytes, std::size_t size) {
  bytes.remove_prefix(std::min(bytes.size(), std::max<std::size_t>((size + 3) / 4 * 4, 4)));
}

TcpSocket socket_in_message(std::string_view message) {
  const auto head = netlink_struct<inet_diag_msg>(message);
  TcpSocket found{name_of_socket(std::to_string(head.idiag_inode)), ntohs(head.id.idiag_dport),
                  head.idiag_rqueue};
  for (skip_netlink_item(message, sizeof head); message.size() > sizeof(nlattr);) {
    const auto attribute = netlink_struct<nlattr>(message);
    const auto info = netlink_struct<tcp_info>(message.substr(sizeof attribute));
    if (attribute.nla_type == INET_DIAG_INFO)
      found.traffic = {head.idiag_state == TCP_SYN_SENT, Millis(info.tcpi_last_data_sent),
                       Millis(info.tcpi_last_data_recv)};
    skip_netlink_item(message, attribute.nla_len);
  }
  return found;
}

bool receive_sockets(int channel, std::vector<TcpSocket>& sockets) {
  for (std::string buffer(std::size_t{32} * 1024, '\0');;) {
    const ssize_t size = recv(channel, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size <= 0) return false;
    for (std::string_view left(buffer.data(), static_cast<std::size_t>(size));
         left.size() >= sizeof(nlmsghdr);) {
      const auto header = netlink_struct<nlmsghdr>(left);
      const std::string_view body = left.substr(sizeof header, header.nlmsg_len - sizeof header);
      if (header.nlmsg_type != SOCK_DIAG_BY_FAMILY)
        return header.nlmsg_type == NLMSG_DONE && netlink_struct<int>(body) == 0;
      sockets.push_back(socket_in_message(body));
      if ((header.nlmsg_flags & NLM_F_MULTI) == 0) return true;
      skip_netlink_item(left, header.nlmsg_len);
    }
  }
}

// With NLM_F_DUMP, `id` is a filter, and otherwise it names one socket. Returns false after an error.
bool query_sockets(std::uint8_t family, const inet_diag_sockid& id, std::uint16_t flags,
                   std::vector<TcpSocket>& sockets) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 filter;
  } request{};
  request.header = {sizeof request, SOCK_DIAG_BY_FAMILY, flags, 0, 0};
  request.filter.sdiag_family = family;
  request.filter.sdiag_protocol = IPPROTO_TCP;
  request.filter.idiag_ext = 1U << (INET_DIAG_INFO - 1U);
  request.filter.idiag_states = 1U << TCP_ESTABLISHED | 1U << TCP_SYN_SENT;
  request.filter.id = id;
  const int channel = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (channel < 0) return false;
  const bool is_known = send(channel, &request, sizeof request, 0) >= 0 && receive_sockets(channel, sockets);
  close(channel);
  return is_known;
}

std::optional<TcpSocket> loopback_connection(std::uint16_t port, std::uint16_t peer_port) {
  inet_diag_sockid id{};
  id.idiag_sport = htons(port);
  id.idiag_dport = htons(peer_port);
  id.idiag_src[0] = id.idiag_dst[0] = htonl(INADDR_LOOPBACK);
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
  std::vector<TcpSocket> found;
  query_sockets(AF_INET, id, NLM_F_REQUEST, found);
  // Without such a connection, Linux returns the socket that listens at the port.
  if (found.empty() || found.front().peer_port != peer_port) return std::nullopt;
  return found.front();
}

std::uint64_t hex_after_colon(const std::string& text) {
  return std::strtoull(text.c_str() + text.find(':') + 1, nullptr, 16);
}

// A line has "NUMBER: ADDRESS:PORT ADDRESS:PORT STATE UNSENT:UNREAD", and the inode in its tenth column.
// Without a peer port, any UDP socket at the port counts.
std::vector<TcpSocket> sockets_in_tables(std::uint16_t port, std::uint16_t peer_port,
                                         const std::string& path) {
  const bool is_udp = path.ends_with("udp");
  std::vector<TcpSocket> found;
  for (const char* const version : {"", "6"}) {
    std::ifstream file(path + version);
    for (std::string line; std::getline(file, line);) {
      std::istringstream words(line);
      std::array<std::string, 10> columns;
      for (std::string& column : columns) words >> column;
      const std::uint64_t peer = is_udp ? 0 : hex_after_colon(columns[2]);
      if (peer_port == 0 && peer != 0) break;  // the listening sockets come first
      if (hex_after_colon(columns[1]) != port || peer != peer_port) continue;
      found.push_back({name_of_socket(columns[9]), peer_port, hex_after_colon(columns[4])});
      if (peer_port != 0 && !found.back().name.empty()) return found;
    }
  }
  return found;
}

}  // namespace

// A table takes milliseconds to read, because it lists every socket, also those that closed in the last
// minute.
std::optional<TcpSocket> find_socket(std::uint16_t port, std::uint16_t peer_port, pid_t process) {
  if (port == 0) return std::nullopt;
  const std::string own = "/proc/thread-self";
  std::string folder = "/proc/" + std::to_string(process);
  if (access((folder + "/net/tcp").c_str(), R_OK) != 0) folder = own;  // a group can outlive its leader
  std::error_code hidden;
  if (peer_port != 0 && std::filesystem::equivalent(folder + "/ns/net", own + "/ns/net", hidden)) {
    if (std::optional<TcpSocket> found = loopback_connection(port, peer_port)) return found;
  }
  const std::vector<TcpSocket> found = sockets_in_tables(port, peer_port, folder + "/net/tcp");
  if (found.empty()) return std::nullopt;
  return peer_port == 0 ? found.front() : found.back();
}

std::vector<std::string> sockets_bound_to(std::uint16_t port, bool is_datagram, pid_t thread) {
  std::vector<std::string> names;
  for (TcpSocket& each : sockets_in_tables(
           port, 0, "/proc/" + std::to_string(thread) + (is_datagram ? "/net/udp" : "/net/tcp")))
    names.push_back(std::move(each.name));
  return names;
}

std::optional<std::vector<TcpSocket>> connections_to(std::uint16_t port) {
  inet_diag_sockid filter{};
  filter.idiag_dport = htons(port);
  std::vector<TcpSocket> sockets;
  if (!query_sockets(AF_INET, filter, NLM_F_REQUEST | NLM_F_DUMP, sockets)) return std::nullopt;
  query_sockets(AF_INET6, filter, NLM_F_REQUEST | NLM_F_DUMP, sockets);  // a system may have no IPv6
  return sockets;
}

#else

std::optional<TcpSocket> find_socket(std::uint16_t /*port*/, std::uint16_t /*peer_port*/, pid_t /*process*/) {
  return std::nullopt;
}

std::vector<std::string> sockets_bound_to(std::uint16_t /*port*/, bool /*is_datagram*/, pid_t /*thread*/) {
  return {};
}

std::optional<std::vector<TcpSocket>> connections_to(std::uint16_t /*port*/) { return std::nullopt; }

#endif

}  // namespace ackboard::trial
