#include "try/sources/webhook/signature.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <boost/algorithm/hex.hpp>
#include <stdexcept>

namespace ackboard::trial {

std::string hmac_sha256(std::string_view secret, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned int size = 0;
  const auto* bytes = reinterpret_cast<const unsigned char*>(text.data());
  if (HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), bytes, text.size(), digest.data(),
           &size) == nullptr)
    throw std::runtime_error("cannot sign an event");
  std::string hexadecimal;
  boost::algorithm::hex_lower(digest.begin(), digest.begin() + size, std::back_inserter(hexadecimal));
  return hexadecimal;
}

std::string stripe_signature(std::string_view secret, std::int64_t unix_seconds, std::string_view body) {
  const std::string time = std::to_string(unix_seconds);
  return "t=" + time + ",v1=" + hmac_sha256(secret, time + "." + std::string(body));
}

}  // namespace ackboard::trial
