#include "try/sources/lambda/trigger.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string.hpp>
#include <charconv>
#include <expected>
#include <format>
#include <random>

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/properties.hpp"
#include "try/sources/webhook/senders.hpp"
#include "try/sources/webhook/signature.hpp"

namespace ackboard::trial {
namespace {

std::string md5_hex(const std::string& text) {
  std::array<unsigned char, 16> digest{};
  EVP_Digest(text.data(), text.size(), digest.data(), nullptr, EVP_md5(), nullptr);
  return boost::algorithm::hex_lower(std::string(digest.begin(), digest.end()));
}

std::int64_t sent_seconds(const LambdaMessage& message) { return message.sent_at / std::chrono::seconds(1); }

void fill_sqs(Fields& record, const LambdaMessage& message, const EventContext& context) {
  const std::string sent_at = std::to_string(message.sent_at.count());
  merge_fields(record, {{"messageId", message.id},
                        {"receiptHandle", random_uuid()},
                        {"body", message.body},
                        {"md5OfBody", md5_hex(message.body)},
                        {"attributes",
                         {{"ApproximateReceiveCount", std::to_string(message.receives)},
                          {"SentTimestamp", sent_at},
                          {"ApproximateFirstReceiveTimestamp", sent_at}}}});
  const Fields headers = headers_for(context.options, message.job->id);
  for (const auto& header : headers.items())
    merge_fields(record["messageAttributes"],
                 {{header.key(),
                   {{"stringValue", plain_text(header.value())},
                    {"dataType", header.value().is_number() ? "Number" : "String"},
                    {"stringListValues", Fields::array()},
                    {"binaryListValues", Fields::array()}}}});
}

void fill_sns(Fields& record, const LambdaMessage& message, const EventContext& context) {
  Fields& notification = record["Sns"];
  merge_fields(
      notification,
      {{"MessageId", message.id}, {"Message", message.body}, {"Timestamp", iso_time(sent_seconds(message))}});
  const Fields headers = headers_for(context.options, message.job->id);
  for (const auto& header : headers.items())
    merge_fields(notification["MessageAttributes"],
                 {{header.key(), {{"Type", "String"}, {"Value", plain_text(header.value())}}}});
}

void fill_eventbridge(Fields& record, const LambdaMessage& message, const EventContext& /*context*/) {
  record["id"] = message.id;
  record["time"] = boost::erase_first_copy(iso_time(sent_seconds(message)), ".000");
  record["detail"] = Fields::parse(message.body, nullptr, false);
}

// Each attempt is signed again. The signatures replace those of a captured request.
void fill_request(Fields& record, const LambdaMessage& message, const EventContext& context,
                  bool lowers_names) {
  const EventHeaders signer(context.options);
  const Fields captured = record["headers"];
  Fields headers = Fields::object();
  const auto set = [&](const std::string& name, const Fields& value) {
    for (auto each = headers.begin(); each != headers.end();)
      each = boost::iequals(each.key(), name) ? headers.erase(each) : std::next(each);
    headers[lowers_names ? boost::to_lower_copy(name) : name] = plain_text(value);
  };
  for (const auto& [name, value] : signer.defaults()) set(name, value);
  for (const auto& header : captured.items()) set(header.key(), header.value());
  const EventHeaders::Event event{message.job->id,       message.body, context.unix_seconds,
                                  sent_seconds(message), message.form, message.index};
  for (const auto& [name, value] : signer.signed_for(event)) set(name, value);
  set("Content-Length", message.body.size());
  record["headers"] = headers;
  record["isBase64Encoded"] = is_binary(message.body) || field_at(record, "isBase64Encoded") == true;
  record["body"] = record["isBase64Encoded"] == true ? base64_of(message.body) : message.body;
  merge_fields(record["requestContext"], {{"requestId", random_uuid()}});
}

void fill_rest_api(Fields& record, const LambdaMessage& message, const EventContext& context) {
  fill_request(record, message, context, false);
  const std::string path = text_at(record, "path");
  if (!record.contains("resource")) record["resource"] = path;
  Fields lists = Fields::object();
  for (const auto& header : record["headers"].items()) lists[header.key()] = Fields::array({header.value()});
  record["multiValueHeaders"] = lists;
  merge_fields(record["requestContext"], {{"httpMethod", text_at(record, "httpMethod")},
                                          {"resourcePath", text_at(record, "resource")},
                                          {"path", "/" + text_at(record["requestContext"], "stage") + path},
                                          {"requestTimeEpoch", context.unix_seconds * 1000}});
}

void fill_http_api(Fields& record, const LambdaMessage& message, const EventContext& context) {
  fill_request(record, message, context, true);
  if (const std::string header = text_at(record["headers"], "cookie"); !header.empty()) {
    std::vector<std::string> cookies;
    record["cookies"] = boost::iter_split(cookies, header, boost::first_finder("; "));
    record["headers"].erase("cookie");
  }
  const std::string path = text_at(record, "rawPath");
  if (!record.contains("routeKey"))
    record["routeKey"] = text_at(field_at(record["requestContext"], "http"), "method") + " " + path;
  merge_fields(record["requestContext"], {{"routeKey", text_at(record, "routeKey")},
                                          {"http", {{"path", path}}},
                                          {"timeEpoch", context.unix_seconds * 1000}});
}

constexpr std::array kSqsFields{EventField{"queue_arn", "/eventSourceARN"}};
constexpr std::array kSnsFields{EventField{"subject", "/Sns/Subject"},
                                EventField{"topic_arn", "/Sns/TopicArn"}};
constexpr std::array kEventBridgeFields{EventField{"source", "/source"},
                                        EventField{"detail_type", "/detail-type"}};
constexpr std::array kRestApiFields{EventField{"path", "/path"}, EventField{"method", "/httpMethod"}};
constexpr std::array kHttpApiFields{EventField{"path", "/rawPath"},
                                    EventField{"method", "/requestContext/http/method"}};

constexpr std::array kTriggers{
    Trigger{"sqs", Retrier::queue, true, "/receiptHandle", "/body",
            R"({"attributes": {"SenderId": "123456789012"}, "messageAttributes": {}, "eventSource": "aws:sqs",
  "eventSourceARN": "arn:aws:sqs:{region}:123456789012:payments", "awsRegion": "{region}"})",
            kSqsFields, fill_sqs},
    Trigger{"sns", Retrier::lambda, true, "/Sns/MessageId", "/Sns/Message",
            R"({"EventSource": "aws:sns", "EventVersion": "1.0",
  "EventSubscriptionArn": "arn:aws:sns:{region}:123456789012:payments:00000000-0000-4000-8000-000000000000",
  "Sns": {"Type": "Notification", "TopicArn": "arn:aws:sns:{region}:123456789012:payments", "Subject": null,
  "SignatureVersion": "1", "Signature": "AAAA", "SigningCertUrl": "https://sns.invalid/certificate.pem",
  "UnsubscribeUrl": "https://sns.invalid/unsubscribe", "MessageAttributes": {}}})",
            kSnsFields, fill_sns},
    Trigger{"eventbridge", Retrier::lambda, false, "/detail-type", "/detail",
            R"({"version": "0", "detail-type": "Payment", "source": "ackboard", "account": "123456789012",
  "region": "{region}", "resources": []})",
            kEventBridgeFields, fill_eventbridge},
    Trigger{"rest-api", Retrier::caller, false, "/httpMethod", "/body",
            R"({"path": "/webhook", "httpMethod": "POST", "queryStringParameters": null,
  "multiValueQueryStringParameters": null, "pathParameters": null, "stageVariables": null,
  "requestContext": {"accountId": "123456789012", "apiId": "ackboard", "stage": "test", "protocol": "HTTP/1.1",
  "resourceId": "ackboard", "requestTime": "01/Jan/2025:00:00:00 +0000", "identity": {"sourceIp": "127.0.0.1"}}})",
            kRestApiFields, fill_rest_api},
    Trigger{"http-api", Retrier::caller, false, "/rawPath", "/body",
            R"({"version": "2.0", "rawPath": "/webhook", "rawQueryString": "",
  "requestContext": {"accountId": "123456789012", "apiId": "ackboard", "stage": "$default",
  "domainName": "ackboard.invalid", "domainPrefix": "ackboard", "time": "01/Jan/2025:00:00:00 +0000",
  "http": {"method": "POST", "protocol": "HTTP/1.1", "sourceIp": "127.0.0.1", "userAgent": "Ackboard"}}})",
            kHttpApiFields, fill_http_api}};

Fields given_record(const TrialOptions& options, JobId id) {
  return Fields::parse(fill_template(message_property(options, "event").value_or("{}"), id), nullptr, false);
}

// "/Sns/Subject" and a value become {"Sns": {"Subject": value}}.
Fields record_with(const EventField& field, const std::string& value) {
  Fields record;
  record[Fields::json_pointer(std::string(field.pointer))] = value;
  return record;
}

// Source: LocalStack's test_aws_proxy_response_payload_format_validation, which is validated against AWS.
bool is_proxy_response(const Fields& response) {
  const std::set<std::string> members{"statusCode", "headers", "multiValueHeaders", "body",
                                      "isBase64Encoded"};
  if (!response.is_object() || field_at(response, "body").is_structured()) return false;
  for (const auto& member : response.items()) {
    if (!members.contains(member.key())) return false;
  }
  return std::ranges::all_of(field_at(response, "multiValueHeaders"), &Fields::is_array);
}

}  // namespace

std::span<const Trigger> triggers() { return kTriggers; }

const Trigger& trigger_of(const TrialOptions& options) {
  for (const Trigger& trigger : kTriggers) {
    if (trigger.name == options.setting("trigger")) return trigger;
  }
  return kTriggers.front();
}

std::expected<void, std::string> check_trigger_options(const TrialOptions& options) {
  const Trigger& trigger = trigger_of(options);
  std::vector<std::string_view> names;
  if (const std::string name = options.setting("trigger"); !name.empty() && name != trigger.name) {
    for (const Trigger& each : kTriggers) names.push_back(each.name);
    return std::unexpected(std::format("there is no trigger {}. The triggers are {}", in_quotes(name),
                                       listed({names.begin(), names.end()})));
  }
  for (const EventField& field : trigger.fields) names.push_back(field.name);
  names.emplace_back("event");
  if (auto checked = check_message_option(options, names); !checked) return checked;
  if (!given_record(options, 1).is_object()) return std::unexpected("--message event must be a JSON object");
  if (trigger.retrier == Retrier::caller) {
    if (const EventHeaders headers(options); !headers.error().empty())
      return std::unexpected(headers.error());
    return {};
  }
  if (has_binary_payload(options))
    return std::unexpected("the payload is binary, but only API Gateway's events can carry that");
  if (trigger.fill != fill_eventbridge) return check_headers_option(options);
  if (!options.setting("headers").empty()) return std::unexpected("an EventBridge event has no --headers");
  for (const std::string& body : {payload_of(options, 1), fill_template(options.setting("older"), 1)}) {
    if (!body.empty() && !Fields::parse(body, nullptr, false).is_object())
      return std::unexpected("the detail of an EventBridge event must be a JSON object");
  }
  return {};
}

Fields event_for(const LambdaBatch& batch, const EventContext& context) {
  const Trigger& trigger = trigger_of(context.options);
  Fields event;
  for (const LambdaMessage* const message : batch) {
    const TrialOptions options = options_for(context.options, message->form);
    Fields record =
        Fields::parse(boost::replace_all_copy(std::string(trigger.defaults), "{region}", context.region));
    merge_fields(record, given_record(context.options, message->job->id));
    for (const EventField& field : trigger.fields) {
      if (const std::optional<std::string> value = message_property(options, field.name))
        merge_fields(record, record_with(field, fill_template(*value, message->job->id)));
    }
    trigger.fill(record, *message, {options, context.region, context.unix_seconds});
    if (!trigger.has_records) return record;
    event["Records"].push_back(record);
  }
  return event;
}

// An HTTP API takes any JSON without a statusCode as the body of a 200. A REST API needs a proxy response.
int gateway_status(const Trigger& trigger, const std::optional<std::string>& result) {
  const bool is_rest = trigger.fill == fill_rest_api;
  const int failure = is_rest ? 502 : 500;
  const Fields response = Fields::parse(result.value_or(""), nullptr, false);
  if (response.is_discarded()) return failure;
  if (is_rest && (response.empty() || !is_proxy_response(response))) return failure;
  if (!response.contains("statusCode")) return 200;
  const std::string text = text_at(response, "statusCode");
  int status = 0;
  std::from_chars(text.data(), text.data() + text.size(), status);
  return status >= 100 && status <= 599 ? status : failure;
}

bool is_retried_by_caller(int status, const TrialOptions& options) {
  constexpr std::array kTryLater{408, 409, 423, 425, 429};
  const bool is_webhook_sender =
      sender_of(options) != nullptr ||
      text_at(Fields::parse(payload_of(options, 1), nullptr, false), "object") == "event";
  return is_webhook_sender ? status / 100 != 2 : status >= 500 || std::ranges::count(kTryLater, status) > 0;
}

std::string random_uuid() {
  constexpr std::string_view kHexDigits = "0123456789abcdef";
  std::random_device random;
  std::string uuid = "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx";
  for (char& digit : uuid) {
    if (digit == 'x') digit = kHexDigits[random() % kHexDigits.size()];
  }
  return uuid;
}

}  // namespace ackboard::trial
