#include "try/services/mysql/mysql_login.hpp"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <array>
#include <memory>

namespace ackboard::trial::mysql {
namespace {

constexpr std::string_view kNativePlugin = "mysql_native_password", kSha2Plugin = "caching_sha2_password";

std::string digest_of(const EVP_MD* algorithm, const std::string& bytes) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned int size = 0;
  EVP_Digest(bytes.data(), bytes.size(), digest.data(), &size, algorithm, nullptr);
  return {digest.begin(), digest.begin() + size};
}

std::string masked_with(std::string bytes, const std::string& mask) {
  for (std::size_t i = 0; i < bytes.size() && !mask.empty(); ++i)
    bytes[i] = static_cast<char>(bytes[i] ^ mask[i % mask.size()]);
  return bytes;
}

}  // namespace

Login::Login(const Url& url, std::string database)
    : user_(url.user()), password_(url.password()), database_(std::move(database)) {}

std::string Login::proof() const {
  if (password_.empty()) return "";
  const EVP_MD* const algorithm = plugin_ == kSha2Plugin ? EVP_sha256() : EVP_sha1();
  const std::string once = digest_of(algorithm, password_), twice = digest_of(algorithm, once);
  return masked_with(once, digest_of(algorithm, plugin_ == kSha2Plugin ? twice + nonce_ : nonce_ + twice));
}

std::string Login::encrypted_password(std::string_view public_key) const {
  const std::unique_ptr<BIO, decltype(&BIO_free)> pem(
      BIO_new_mem_buf(public_key.data(), static_cast<int>(public_key.size())), BIO_free);
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
      PEM_read_bio_PUBKEY(pem.get(), nullptr, nullptr, nullptr), EVP_PKEY_free);
  if (!key) return "";
  const std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)> context(
      EVP_PKEY_CTX_new(key.get(), nullptr), EVP_PKEY_CTX_free);
  const std::string masked = masked_with(password_ + '\0', nonce_);
  const std::vector<unsigned char> plain(masked.begin(), masked.end());
  std::array<unsigned char, 2'048> encrypted{};
  std::size_t size = encrypted.size();
  if (EVP_PKEY_encrypt_init(context.get()) <= 0 ||
      EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_OAEP_PADDING) <= 0 ||
      EVP_PKEY_encrypt(context.get(), encrypted.data(), &size, plain.data(), plain.size()) <= 0)
    return "";
  return {encrypted.begin(), encrypted.begin() + size};
}

std::optional<std::string> Login::reply_to(std::string_view payload) {
  constexpr std::size_t kNonceSize = 20;
  constexpr char kUtf8mb4 = 45;
  if (plugin_.empty()) {
    const Greeting greeting = read_greeting(payload);
    plugin_ = greeting.plugin == kSha2Plugin ? kSha2Plugin : kNativePlugin;
    nonce_ = greeting.nonce.substr(0, kNonceSize);
    return little_endian(kCapabilities, 4) + little_endian(1U << 24U, 4) + kUtf8mb4 + std::string(23, '\0') +
           user_ + '\0' + static_cast<char>(proof().size()) + proof() + database_ + '\0' + plugin_ + '\0';
  }
  Reader reader(payload);
  if (reader.bytes(1) == "\xFE") {  // the user has another plugin
    plugin_ = reader.zero_terminated();
    nonce_ = reader.bytes(kNonceSize);
    if (plugin_ != kNativePlugin && plugin_ != kSha2Plugin)
      error_ = "the server asks for the authentication plugin " + plugin_;
    return proof();
  }
  if (reader.rest() == "\x03") return std::nullopt;  // the server had the password in its cache
  if (reader.rest() == "\x04") return "\x02";        // it has not, so the client asks for its public key
  return encrypted_password(reader.rest());
}

}  // namespace ackboard::trial::mysql
