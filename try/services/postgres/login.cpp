#include "try/services/postgres/login.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <cstdlib>
#include <vector>

namespace ackboard::trial {
namespace {

using Octets = std::vector<unsigned char>;

Octets octets_of(std::string_view text) { return {text.begin(), text.end()}; }

Octets digest_with(const EVP_MD* method, const Octets& input) {
  Octets digest(static_cast<std::size_t>(EVP_MD_size(method)));
  EVP_Digest(input.data(), input.size(), digest.data(), nullptr, method, nullptr);
  return digest;
}

std::string md5_text(const std::string& text) {
  std::string digits;
  boost::algorithm::hex_lower(digest_with(EVP_md5(), octets_of(text)), std::back_inserter(digits));
  return digits;
}

Octets scram_hmac(const Octets& key, std::string_view text) {
  Octets digest(key.size());
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), octets_of(text).data(), text.size(),
       digest.data(), nullptr);
  return digest;
}

// The value after "NAME=" in a list with this separator.
std::string attribute_in(const std::string& list, char separator, const std::string& name) {
  const std::size_t at = (separator + list).find(separator + name + "=");
  if (at == std::string::npos) return "";
  const std::size_t start = at + name.size() + 1;
  return list.substr(start, list.find(separator, start) - start);
}

}  // namespace

std::string int32_bytes(std::size_t value) {
  return {static_cast<char>(value >> 24U), static_cast<char>(value >> 16U), static_cast<char>(value >> 8U),
          static_cast<char>(value)};
}

PostgresLogin::PostgresLogin(const Url& url, std::string nonce)
    : user_(url.user()),
      password_(url.password()),
      database_(percent_decoded(url.rest.substr(0, url.rest.find('?')).erase(0, 1))),
      nonce_(std::move(nonce)) {}

std::string PostgresLogin::startup_message(PostgresSettings settings) const {
  constexpr std::size_t kProtocol3 = 196'608;
  std::string body = int32_bytes(kProtocol3);
  settings.insert({{"user", user_},
                   {"database", database_},
                   {"application_name", "ackboard"},
                   {"client_encoding", "UTF8"}});
  for (const auto& [name, value] : settings) {
    for (const char* const text : {name.c_str(), value.c_str()}) body.append(text) += '\0';
  }
  body += '\0';
  return int32_bytes(body.size() + 4) + body;
}

std::optional<std::string> PostgresLogin::reply_to(std::string_view request) const {
  constexpr char kOk = 0, kCleartext = 3, kMd5 = 5, kSasl = 10, kSaslContinue = 11, kSaslFinal = 12;
  if (request.size() < 4) return std::nullopt;
  const std::string data(request.substr(4)), first = "n,,n=,r=" + nonce_;
  switch (request[3]) {
    case kOk:
    case kSaslFinal:
      return "";
    case kCleartext:
      return password_ + '\0';
    case kMd5:
      return "md5" + md5_text(md5_text(password_ + user_) + data) + '\0';
    case kSasl:
      return std::string("SCRAM-SHA-256") + '\0' + int32_bytes(first.size()) + first;
    case kSaslContinue:
      return scram_proof(data);
    default:
      return std::nullopt;
  }
}

std::optional<std::string> PostgresLogin::scram_proof(const std::string& challenge) const {
  constexpr int kKeyBytes = 32, kMostRounds = 1'000'000;
  const std::string nonce = attribute_in(challenge, ',', "r");
  const Octets coded = octets_of(attribute_in(challenge, ',', "s"));
  const auto rounds = std::strtol(attribute_in(challenge, ',', "i").c_str(), nullptr, 10);
  if (!nonce.starts_with(nonce_) || coded.empty() || rounds < 1 || rounds > kMostRounds) return std::nullopt;
  Octets salt(coded.size()), salted(kKeyBytes);
  const int salt_size = EVP_DecodeBlock(salt.data(), coded.data(), static_cast<int>(coded.size())) -
                        static_cast<int>(std::ranges::count(coded, '='));
  if (salt_size <= 0) return std::nullopt;
  PKCS5_PBKDF2_HMAC(password_.data(), static_cast<int>(password_.size()), salt.data(), salt_size,
                    static_cast<int>(rounds), EVP_sha256(), kKeyBytes, salted.data());
  const std::string reply = "c=biws,r=" + nonce;
  Octets proof = scram_hmac(salted, "Client Key"), text(2 * proof.size());
  const Octets signature =
      scram_hmac(digest_with(EVP_sha256(), proof), "n=,r=" + nonce_ + "," + challenge + "," + reply);
  std::ranges::transform(proof, signature, proof.begin(), std::bit_xor<unsigned char>());
  text.resize(static_cast<std::size_t>(EVP_EncodeBlock(text.data(), proof.data(), kKeyBytes)));
  return reply + ",p=" + std::string(text.begin(), text.end());
}

}  // namespace ackboard::trial
