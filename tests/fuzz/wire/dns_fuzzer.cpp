// Gives the DNS server of the private network one packet.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/mock/dns_message.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  const std::string response =
      dns_response(bytes, [](const std::string& name) { return name.size() % 2 == 0; });
  require_property(response.empty() || response.starts_with(bytes.substr(0, 2)),
                   "a response has its query's ID");
}

}  // namespace ackboard::trial
