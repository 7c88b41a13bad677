#include "try/core/base64.hpp"

#include <openssl/evp.h>

#include <vector>

namespace ackboard::trial {
namespace {

const unsigned char* as_unsigned(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

}  // namespace

std::string base64_of(std::string_view bytes) {
  std::vector<unsigned char> text(bytes.size() / 3 * 4 + 5);
  const int size = EVP_EncodeBlock(text.data(), as_unsigned(bytes), static_cast<int>(bytes.size()));
  return {text.begin(), text.begin() + size};
}

std::string bytes_of_base64(std::string_view text) {
  std::string padded(text.substr(0, text.find('=')));
  const std::size_t size = padded.size() * 3 / 4;
  padded.append((4 - padded.size() % 4) % 4, 'A');
  std::vector<unsigned char> bytes(padded.size());
  if (EVP_DecodeBlock(bytes.data(), as_unsigned(padded), static_cast<int>(padded.size())) < 0) return "";
  return {bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(size)};
}

}  // namespace ackboard::trial
