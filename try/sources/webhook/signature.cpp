#include "try/sources/webhook/signature.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <ctime>
#include <stdexcept>

#include "try/services/provider/events.hpp"
#include "try/services/provider/fields.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/payload_format.hpp"
#include "try/sources/webhook/senders.hpp"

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

// The first "{word}" in the text, or an empty string.
std::string placeholder_in(const std::string& text) {
  for (std::size_t open = text.find('{'); open != text.npos; open = text.find('{', open + 1)) {
    const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_", open + 1);
    if (end != text.npos && end > open + 1 && text[end] == '}') return text.substr(open, end - open + 1);
  }
  return "";
}

std::string message_id_of(const EventHeaders::Event& event) {
  const char mark = event_mark(event.form, event.index);
  return "msg_" + (mark == event_mark(Form::usual, 0) ? "" : std::string{mark, '_'}) + id_text(event.job);
}

EventHeaders::List usual_signatures(const std::string& secret, const EventHeaders::Event& event) {
  EventHeaders::List headers{{"Stripe-Signature", stripe_signature(secret, event.unix_seconds, event.body)}};
  const std::string signatures =
      standard_signatures(secret, message_id_of(event), event.unix_seconds, event.body);
  for (const std::string prefix : {"webhook-", "svix-"}) {
    headers.emplace_back(prefix + "id", message_id_of(event));
    headers.emplace_back(prefix + "timestamp", std::to_string(event.unix_seconds));
    headers.emplace_back(prefix + "signature", signatures);
  }
  return headers;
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

std::string iso_time(std::int64_t unix_seconds) {
  const std::time_t time = unix_seconds;
  std::tm parts{};
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%FT%T.000Z", gmtime_r(&time, &parts))};
}

EventHeaders::EventHeaders(const TrialOptions& options)
    : secret_(options.setting("secret")),
      signed_text_(options.setting("signed")),
      content_type_(has_binary_payload(options) ? default_content_type(options)
                                                : "application/json; charset=utf-8"),
      has_named_sender_(sender_of(options) != nullptr) {
  if (signed_text_.empty()) signed_text_ = "{body}";
  if (const NamedSender* const sender = sender_of(options)) add_templates(headers_of(*sender, options));
  if (const std::string type = http_content_type(options.setting("payload")); !type.empty()) {
    content_type_ = type;
    std::erase_if(templates_, [](const auto& header) { return header.first == "Content-Type"; });
  }
  add_templates(options.setting("headers"));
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

void EventHeaders::add_templates(const std::string& json) {
  const Fields headers = json.empty() ? Fields::object() : Fields::parse(json, nullptr, false);
  if (!headers.is_object() || !std::ranges::all_of(headers, &Fields::is_string)) {
    error_ = R"(--headers must be a JSON object of strings, such as {"X-Signature": "sha256={sha256_hex}"})";
    return;
  }
  for (const auto& [name, value] : headers.items()) templates_.emplace_back(name, plain_text(value));
}

std::string EventHeaders::filled(const std::string& text, const Event& event) const {
  std::string result = fill_template(text, event.job), uuid = fill_template("{uuid}", event.job);
  uuid.replace(0, 2, std::string{'e', event_mark(event.form, event.index)});
  boost::replace_all(result, "{message_uuid}", uuid);
  boost::replace_all(result, "{created_at}", iso_time(event.created_at));
  boost::replace_all(result, "{message_id}", message_id_of(event));
  boost::replace_all(result, "{time}", std::to_string(event.unix_seconds));
  boost::replace_all(result, "{secret}", secret_);
  return result;
}

EventHeaders::List EventHeaders::defaults() const {
  return {{"Host", "127.0.0.1"}, {"User-Agent", "Ackboard"}, {"Content-Type", content_type_}};
}

EventHeaders::List EventHeaders::of(const Event& event) const {
  List headers = defaults();
  std::ranges::copy(signed_for(event), std::back_inserter(headers));
  return headers;
}

EventHeaders::List EventHeaders::signed_for(const Event& event) const {
  List headers = has_named_sender_ ? List() : usual_signatures(secret_, event);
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
