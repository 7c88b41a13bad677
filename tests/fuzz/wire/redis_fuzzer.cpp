// Splits a stream into Redis commands or replies, as the proxy does.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  databases_selected_in(std::string(bytes));
  is_resp_command(bytes);
  while (const std::size_t size = resp_size(bytes)) {
    require_property(size <= bytes.size(), "a value lies within the stream");
    const std::string_view value = bytes.substr(0, size);
    require_property(resp_size(value) == size, "later bytes do not change a value");
    require_property(resp_size(value.substr(0, size - 1)) == 0, "a part of a value is incomplete");
    is_resp_housekeeping(resp_command(value));
    resp_words(value);
    resp_elements(value);
    bytes.remove_prefix(size);
  }
}

}  // namespace ackboard::trial
