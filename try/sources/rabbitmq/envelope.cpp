#include "try/sources/rabbitmq/envelope.hpp"

#include <bit>
#include <boost/algorithm/string.hpp>
#include <charconv>
#include <expected>
#include <format>

#include "try/sources/message/body.hpp"
#include "try/sources/message/properties.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kLongestShortText = 255;

struct BasicProperty {
  std::string_view name;
  unsigned flag;
  std::size_t number_bytes = 0;  // 0 for a short string
};

// The properties of the class "basic", in wire order. The headers follow the encoding. An expiration is left
// out, because the trial's pauses would let messages expire.
constexpr unsigned kHeadersFlag = 1U << 13U;
constexpr std::array kBasicProperties{BasicProperty{"content_type", 1U << 15U},
                                      BasicProperty{"content_encoding", 1U << 14U},
                                      BasicProperty{"delivery_mode", 1U << 12U, 1},
                                      BasicProperty{"priority", 1U << 11U, 1},
                                      BasicProperty{"correlation_id", 1U << 10U},
                                      BasicProperty{"reply_to", 1U << 9U},
                                      BasicProperty{"message_id", 1U << 7U},
                                      BasicProperty{"timestamp", 1U << 6U, 8},
                                      BasicProperty{"type", 1U << 5U},
                                      BasicProperty{"user_id", 1U << 4U},
                                      BasicProperty{"app_id", 1U << 3U}};

std::optional<std::uint64_t> number_of(const std::string& text, std::size_t bytes) {
  std::uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc() || stop != end || (bytes == 1 && number > 255)) return std::nullopt;
  return number;
}

std::string table_bytes(const Fields& container);

void write_table_value(FieldWriter& fields, const Fields& value) {
  if (value.is_structured()) {
    fields.number(value.is_object() ? 'F' : 'A', 1).long_text(table_bytes(value));
  } else if (value.is_boolean()) {
    fields.number('t', 1).number(value.get<bool>() ? 1 : 0, 1);
  } else if (value.is_number_integer()) {
    // Publishers use 32 bits where those suffice, and some clients read the longer type as unsigned.
    const bool is_short = std::in_range<std::int32_t>(value.get<std::int64_t>());
    fields.number(is_short ? 'I' : 'l', 1).number(value.get<std::uint64_t>(), is_short ? 4 : 8);
  } else if (value.is_number()) {
    fields.number('d', 1).number(std::bit_cast<std::uint64_t>(value.get<double>()), 8);
  } else if (value.is_null()) {
    fields.number('V', 1);
  } else {
    fields.number('S', 1).long_text(plain_text(value));
  }
}

std::string table_bytes(const Fields& container) {
  FieldWriter fields;
  for (const auto& each : container.items()) {
    if (container.is_object()) fields.short_text(each.key().substr(0, kLongestShortText));
    write_table_value(fields, each.value());
  }
  return fields.take();
}

// An empty value leaves the property out.
std::string property_value(const TrialOptions& options, std::string_view name, JobId job, Form form) {
  const std::string usual = name == "content_type"    ? default_content_type(options)
                            : name == "delivery_mode" ? "2"
                            : name == "message_id"    ? std::string(kMessageId)
                            : name == "routing_key"   ? options.setting("queue")
                                                      : "";
  const std::string value = fill_template(message_property(options, name).value_or(usual), job);
  return name == "message_id" && !value.empty() ? message_id_prefix(form) + value : value;
}

}  // namespace

std::expected<void, std::string> check_envelope_options(const TrialOptions& options) {
  constexpr JobId kSample = 987'654'321;
  std::vector<std::string_view> names{"exchange", "routing_key"};
  for (const BasicProperty& property : kBasicProperties) {
    names.push_back(property.name);
    const std::string value = property_value(options, property.name, kSample, Form::usual);
    if (property.number_bytes > 0 && !value.empty() && !number_of(value, property.number_bytes))
      return std::unexpected(std::format("--message {} must be a number{}", property.name,
                                         property.number_bytes == 1 ? " from 0 to 255" : ""));
  }
  if (auto checked = check_message_option(options, names); !checked) return checked;
  for (const std::string_view name : names) {
    if (property_value(options, name, kSample, Form::older).size() > kLongestShortText)
      return std::unexpected("--message " + std::string(name) + " is longer than AMQP's limit of 255 bytes");
  }
  const OutgoingMessage message = message_for(options, kSample, Form::usual, "");
  if (message.exchange.empty() && message.routing_key != options.setting("queue"))
    return std::unexpected("--message routing_key needs an exchange: add --message exchange=NAME");
  return check_headers_option(options);
}

OutgoingMessage message_for(const TrialOptions& options, JobId job, Form form, std::string body) {
  const Fields headers = headers_for(options_for(options, form), job);
  unsigned flags = 0;
  FieldWriter values;
  for (const BasicProperty& property : kBasicProperties) {
    if (property.flag == kHeadersFlag >> 1U && headers.is_object() && !headers.empty()) {
      flags |= kHeadersFlag;
      values.long_text(table_bytes(headers));
    }
    const std::string value = property_value(options, property.name, job, form);
    if (value.empty()) continue;
    flags |= property.flag;
    if (property.number_bytes == 0) values.short_text(value);
    if (property.number_bytes > 0)
      values.number(number_of(value, property.number_bytes).value_or(0), property.number_bytes);
  }
  return {property_value(options, "exchange", job, form), property_value(options, "routing_key", job, form),
          FieldWriter().number(flags, 2).take() + values.take(), std::move(body)};
}

std::string binding_key_of(const TrialOptions& options) {
  const std::string key = message_property(options, "routing_key").value_or(options.setting("queue"));
  std::vector<std::string> words;
  boost::split(words, key, boost::is_any_of("."));
  std::ranges::replace_if(words, has_id_placeholder, "*");
  return boost::join(words, ".");
}

}  // namespace ackboard::trial
