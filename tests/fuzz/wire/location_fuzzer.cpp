// Reads the log of code locations that a consumer's preload writes, at once and in two pieces. The first line
// is a request to look up.
#include <algorithm>

#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/locations/location_log.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  const std::string_view request = take_until(bytes, '\n');
  LocationLog whole("/app"), pieces("/app");
  whole.add(bytes);
  pieces.add(bytes.substr(0, bytes.size() / 2));
  pieces.add(bytes.substr(bytes.size() / 2));
  for (auto lines = std::ranges::count(bytes, '\n'); lines >= 0; --lines) {
    for (const SocketPorts& ports : {SocketPorts(), SocketPorts(1, 2)})
      require_property(whole.take(ports, request) == pieces.take(ports, request),
                       "the size of a read changes no location");
  }
}

}  // namespace ackboard::trial
