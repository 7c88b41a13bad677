#include "try/services/postgres/login.hpp"

#include <openssl/evp.h>

#include <array>
#include <boost/algorithm/hex.hpp>

#include "io/text/percent_coding.hpp"
#include "try/services/scram.hpp"

namespace ackboard::trial {
namespace {

std::string md5_text(const std::string& text) {
  std::array<unsigned char, 16> digest{};
  EVP_Digest(text.data(), text.size(), digest.data(), nullptr, EVP_md5(), nullptr);
  std::string digits;
  boost::algorithm::hex_lower(digest, std::back_inserter(digits));
  return digits;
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
  const ScramLogin scram{"", password_, nonce_};
  const std::string data(request.substr(4)), first = scram.first_message();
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
      return scram.final_message(data);
    default:
      return std::nullopt;
  }
}

}  // namespace ackboard::trial
