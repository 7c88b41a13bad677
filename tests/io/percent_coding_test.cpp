#include "io/text/percent_coding.hpp"

#include <string>

#include "tests/support/catch.hpp"

namespace ackboard::percent_coding_test {

TEST_CASE("percent coding keeps every byte, and leaves a broken escape alone") {
  std::string bytes;
  for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
  CHECK(percent_decoded(percent_encoded(bytes)) == bytes);
  CHECK(percent_encoded("aZ9-._~ /%\xC3\xA9") == "aZ9-._~%20%2F%25%C3%A9");
  CHECK(percent_encoded("a/b.c", "/") == "a/b%2Ec");
  CHECK(percent_decoded("%2f+%zz%4 %-1%4") == "/+%zz%4 %-1%4");
}

}  // namespace ackboard::percent_coding_test
