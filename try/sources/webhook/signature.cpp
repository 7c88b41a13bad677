#include "try/sources/webhook/signature.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <stdexcept>

#include "try/services/provider/fields.hpp"

namespace ackboard::trial {
namespace {

const unsigned char* unsigned_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

std::string hmac_bytes(const EVP_MD* hash, std::string_view secret, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned int size = 0;
  if (HMAC(hash, secret.data(), static_cast<int>(secret.size()), unsigned_bytes(text), text.size(),
           digest.data(), &size) == nullptr)
    throw std::runtime_error("cannot sign an event");
  return {digest.begin(), digest.begin() + size};
}

std::string base64_of(std::string_view bytes) {
  std::vector<unsigned char> text(bytes.size() / 3 * 4 + 5);
  const int size = EVP_EncodeBlock(text.data(), unsigned_bytes(bytes), static_cast<int>(bytes.size()));
  return {text.begin(), text.begin() + size};
}

// Returns an empty string if the text is no Base64. The padding is optional.
std::string bytes_of_base64(std::string_view text) {
  std::string padded(text.substr(0, text.find('=')));
  const std::size_t size = padded.size() * 3 / 4;
  padded.append((4 - padded.size() % 4) % 4, 'A');
  std::vector<unsigned char> bytes(padded.size());
  if (EVP_DecodeBlock(bytes.data(), unsigned_bytes(padded), static_cast<int>(padded.size())) < 0) return "";
  return {bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(size)};
}

// The first "{word}" in the text, or an empty string.
std::string placeholder_in(const std::string& text) {
  for (std::size_t open = text.find('{'); open != text.npos; open = text.find('{', open + 1)) {
    const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_", open + 1);
    if (end != text.npos && end > open + 1 && text[end] == '}') return text.substr(open, end - open + 1);
  }
  return "";
}

}  // namespace

std::string hmac_sha256(std::string_view secret, std::string_view text) {
  return boost::algorithm::hex_lower(hmac_bytes(EVP_sha256(), secret, text));
}

std::string stripe_signature(std::string_view secret, std::int64_t unix_seconds, std::string_view body) {
  const std::string time = std::to_string(unix_seconds);
  return "t=" + time + ",v1=" + hmac_sha256(secret, time + "." + std::string(body));
}

// The standard's key is the Base64 after "whsec_". Some senders use the whole secret as the key instead.
std::string standard_signatures(std::string_view secret, std::string_view message_id,
                                std::int64_t unix_seconds, std::string_view body) {
  const std::string text =
      std::string(message_id) + "." + std::to_string(unix_seconds) + "." + std::string(body);
  const auto signature = [&](std::string_view key) {
    return "v1," + base64_of(hmac_bytes(EVP_sha256(), key, text));
  };
  const std::string key =
      bytes_of_base64(secret.substr(secret.starts_with("whsec_") ? secret.find('_') + 1 : 0));
  return (key.empty() ? "" : signature(key) + " ") + signature(secret);
}

EventHeaders::EventHeaders(const TrialOptions& options)
    : secret_(options.setting("secret")), signed_text_(options.setting("signed")) {
  if (signed_text_.empty()) signed_text_ = "{body}";
  const std::string text = options.setting("headers");
  const Fields headers = text.empty() ? Fields::object() : Fields::parse(text, nullptr, false);
  if (!headers.is_object() || !std::ranges::all_of(headers, &Fields::is_string)) {
    error_ = R"(--headers must be a JSON object of strings, such as {"X-Signature": "sha256={sha256_hex}"})";
    return;
  }
  for (const auto& [name, value] : headers.items()) templates_.emplace_back(name, plain_text(value));
  for (const auto& [name, value] : of({})) {
    if (name.empty() || name.find_first_of(": \t\r\n") != name.npos ||
        value.find_first_of("\r\n") != value.npos)
      error_ = "--headers has an invalid header: \"" + name + "\"";
    if (const std::string unknown = placeholder_in(value);
        !unknown.empty() && secret_.find(unknown) == secret_.npos)
      error_ =
          "--headers has the unknown placeholder " + unknown +
          ". Use {id}, {number}, {uuid}, {message_id}, {time}, {secret}, or an HMAC such as {sha256_hex}";
  }
  const std::string unknown = placeholder_in(boost::replace_all_copy(filled(signed_text_, {}), "{body}", ""));
  if (!unknown.empty()) error_ = "--signed has the unknown placeholder " + unknown;
}

std::string EventHeaders::filled(const std::string& text, const Event& event) const {
  std::string result = fill_template(text, event.job);
  boost::replace_all(result, "{message_id}", event.message_id);
  boost::replace_all(result, "{time}", std::to_string(event.unix_seconds));
  boost::replace_all(result, "{secret}", secret_);
  return result;
}

EventHeaders::List EventHeaders::of(const Event& event) const {
  List headers{{"Host", "127.0.0.1"},
               {"User-Agent", "Ackboard"},
               {"Content-Type", "application/json; charset=utf-8"},
               {"Stripe-Signature", stripe_signature(secret_, event.unix_seconds, event.body)}};
  const std::string signatures =
      standard_signatures(secret_, event.message_id, event.unix_seconds, event.body);
  for (const std::string prefix : {"webhook-", "svix-"}) {
    headers.emplace_back(prefix + "id", event.message_id);
    headers.emplace_back(prefix + "timestamp", std::to_string(event.unix_seconds));
    headers.emplace_back(prefix + "signature", signatures);
  }
  for (const auto& [name, text] : templates_) {
    const std::string signed_text =
        boost::replace_all_copy(filled(signed_text_, event), "{body}", event.body);
    std::string& value = headers.emplace_back(name, filled(text, event)).second;
    for (const std::string hash : {"sha1", "sha256", "sha512"}) {
      const std::string digest = hmac_bytes(EVP_get_digestbyname(hash.c_str()), secret_, signed_text);
      boost::replace_all(value, "{" + hash + "_hex}", boost::algorithm::hex_lower(digest));
      boost::replace_all(value, "{" + hash + "_base64}", base64_of(digest));
    }
  }
  return headers;
}

}  // namespace ackboard::trial
