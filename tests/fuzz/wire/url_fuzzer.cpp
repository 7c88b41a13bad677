// Reads a URL, such as the target of a request to the HTTP proxy.
#include "io/text/percent_coding.hpp"
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/core/url.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  const Url url(bytes);
  require_property(bytes.ends_with(url.rest), "the path and the query are unchanged");
  require_property(url.user().size() + url.password().size() <= url.credentials.size(),
                   "the user and the password lie within the login");
  require_property(percent_decoded(bytes).size() <= bytes.size(), "decoding adds no byte");
  without_passwords(std::string(bytes));
}

}  // namespace ackboard::trial
