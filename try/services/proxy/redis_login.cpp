#include "try/services/proxy/redis_login.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "try/core/net/address.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {
namespace {

using RelaySocket = std::shared_ptr<tcp::socket>;

// A login comes before the first real command, so nothing after that is parsed.
Task<> relay_bytes(RelaySocket from, RelaySocket to, bool may_log_in) {
  std::string buffer;
  for (bool is_open = true; is_open;) {
    is_open = co_await read_more(*from, buffer);
    std::string bytes;
    while (const std::size_t size = may_log_in ? resp_size(buffer) : 0) {
      const std::string command = buffer.substr(0, size);
      buffer.erase(0, size);
      may_log_in = is_resp_housekeeping(resp_command(command));
      bytes += with_default_login(command);
    }
    if (!may_log_in) bytes += std::exchange(buffer, {});
    if (is_open) is_open = co_await write_bytes(*to, bytes);
  }
  ErrorCode closed;
  to->shutdown(tcp::socket::shutdown_send, closed);
}

Task<> relay_logins(Loop* loop, tcp::acceptor acceptor, std::uint16_t server_port) {
  const std::string host = "127.0.0.1";
  for (;;) {
    const auto client = std::make_shared<tcp::socket>(loop->io()),
               server = std::make_shared<tcp::socket>(loop->io());
    co_await acceptor.async_accept(*client, kAwait);
    ErrorCode error = co_await connect_to(*server, host, server_port);
    if (error) continue;
    client->set_option(tcp::no_delay(true), error);
    loop->spawn(relay_bytes(client, server, true));
    loop->spawn(relay_bytes(server, client, false));
  }
}

}  // namespace

std::string with_default_login(std::string command) {
  const std::string name = resp_command(command);
  if (name != "AUTH" && name != "HELLO") return command;
  std::vector<std::string> words = resp_words(command);
  const auto login =
      std::ranges::find_if(words, [](const std::string& each) { return boost::iequals(each, "AUTH"); });
  if (words.end() - login < 2) return command;
  if (name == "AUTH") return resp_encoded({name, "default", words.back()});
  login[1] = "default";
  return resp_encoded(words);
}

std::uint16_t open_login_relay(Loop& loop, std::uint16_t server_port) {
  tcp::acceptor acceptor(loop.io(), {asio::ip::address_v4::loopback(), 0});
  const std::uint16_t port = acceptor.local_endpoint().port();
  loop.spawn(relay_logins(&loop, std::move(acceptor), server_port));
  return port;
}

}  // namespace ackboard::trial
