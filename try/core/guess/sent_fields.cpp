#include "try/core/guess/sent_fields.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <boost/crc.hpp>

#include "try/core/guess/names.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/core/values.hpp"
#include "try/secrets/credentials.hpp"

namespace ackboard::trial {

std::string field_digest(const std::string& value) {
  constexpr unsigned kLetters = 26;
  boost::crc_32_type sum;
  sum.process_bytes(value.data(), value.size());
  return {'#', static_cast<char>('a' + sum.checksum() % kLetters),
          static_cast<char>('a' + sum.checksum() / kLetters % kLetters)};
}

void add_sent_fields(Values& fields, const nlohmann::json& body, const Normalizer& normalized,
                     const std::string& name) {
  constexpr std::size_t kMostFields = 100, kLongestName = 120, kLongestField = 300;
  // A body in another format, such as XML, gives names that are no names.
  if (fields.size() >= kMostFields || name.size() > kLongestName ||
      name.find_first_of("<\r\n") != name.npos || body.is_null())
    return;
  if (body.is_structured()) {
    for (const auto& member : body.items())
      add_sent_fields(
          fields, member.value(), normalized,
          name + (name.empty() ? "" : ".") + normalized(member.key()) + (member.key().empty() ? "_" : ""));
    return;
  }

  std::string text = normalized(body.is_string() ? body.get<std::string>() : body.dump());
  // An ID of the trial may be that of either event for the payment.
  const bool has_id = text.find("{id}") != text.npos || text.find("{number}") != text.npos;
  if (hides_values({"", "api"}, name) || has_word(name, " appid pass cvc cvv otp sig card "))
    text = has_id ? "#{id}" : field_digest(text);
  if (text.size() > kLongestField) {
    const std::size_t space = text.rfind(' ', kLongestField);  // half of a secret would not be masked
    text = text.substr(0, space == text.npos ? 0 : space) + " ...";
  }
  for (const Credential& token : random_words_in(text)) {
    if (token.value.find("4b0a2d") == std::string::npos && !has_shape(token.value, kDateShape))
      boost::replace_all(text, token.value, field_digest(token.value));
  }
  fields[name] = std::move(text);
}

}  // namespace ackboard::trial
