#include "try/services/scram.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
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

std::string ScramLogin::first_message() const {
  return "n,,n=" + boost::replace_all_copy(boost::replace_all_copy(user, "=", "=3D"), ",", "=2C") +
         ",r=" + own_nonce;
}

std::optional<std::string> ScramLogin::final_message(const std::string& challenge) const {
  constexpr int kKeyBytes = 32, kMostRounds = 1'000'000;
  const std::string nonce = attribute_in(challenge, ',', "r");
  const Octets coded = octets_of(attribute_in(challenge, ',', "s"));
  const auto rounds = std::strtol(attribute_in(challenge, ',', "i").c_str(), nullptr, 10);
  if (!nonce.starts_with(own_nonce) || coded.empty() || rounds < 1 || rounds > kMostRounds)
    return std::nullopt;
  Octets salt(coded.size()), salted(kKeyBytes);
  const int salt_size = EVP_DecodeBlock(salt.data(), coded.data(), static_cast<int>(coded.size())) -
                        static_cast<int>(std::ranges::count(coded, '='));
  if (salt_size <= 0) return std::nullopt;
  PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), salt.data(), salt_size,
                    static_cast<int>(rounds), EVP_sha256(), kKeyBytes, salted.data());
  const std::string reply = "c=biws,r=" + nonce;
  Octets proof = scram_hmac(salted, "Client Key"), text(2 * proof.size());
  const Octets signature =
      scram_hmac(digest_with(EVP_sha256(), proof), first_message().substr(3) + "," + challenge + "," + reply);
  std::ranges::transform(proof, signature, proof.begin(), std::bit_xor<unsigned char>());
  text.resize(static_cast<std::size_t>(EVP_EncodeBlock(text.data(), proof.data(), kKeyBytes)));
  return reply + ",p=" + std::string(text.begin(), text.end());
}

}  // namespace ackboard::trial
