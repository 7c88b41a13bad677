#include "try/services/aws/aws_errors.hpp"

#include "try/services/aws/aws_call.hpp"

namespace ackboard::trial {
namespace {

HttpAnswer json_aws_error(const HttpRequest& request, int status, const std::string& name, Fields body = {}) {
  body["__type"] = name;
  body.emplace("message", "Injected by Ackboard.");
  return {
      status, json_text(body), {{"Content-Type", request.field("Content-Type")}, {"x-amzn-ErrorType", name}}};
}

HttpAnswer xml_aws_error(const HttpRequest& request, int status, const std::string& name) {
  const std::string error =
      "<Error><Code>" + name + "</Code><Message>Injected by Ackboard.</Message></Error>";
  return {status,
          AwsCall(request).service == "s3" ? error : "<ErrorResponse>" + error + "</ErrorResponse>",
          {{"Content-Type", "text/xml"}}};
}

}  // namespace

// The services with AWS's JSON protocol use the status 400 for it. SQS has kept that of its older protocol.
HttpAnswer access_denied(const HttpRequest& request) {
  const bool is_json_protocol = !request.field("X-Amz-Target").empty() && AwsCall(request).service != "sqs";
  return request.field("Content-Type").find("json") != std::string::npos
             ? json_aws_error(request, is_json_protocol ? 400 : 403, "AccessDeniedException")
             : xml_aws_error(request, 403, "AccessDenied");
}

HttpAnswer aws_throttled(const HttpRequest& request) {
  const std::string service = AwsCall(request).service;
  if (service == "sns") return xml_aws_error(request, 400, "Throttling");
  return json_aws_error(
      request, 400, service == "dynamodb" ? "ProvisionedThroughputExceededException" : "ThrottlingException");
}

HttpAnswer transaction_canceled(const HttpRequest& request) {
  const AwsCall call(request);
  const std::size_t items = field_at(call.parameters, "TransactItems").size() +
                            field_at(call.parameters, "TransactStatements").size();
  Fields body;
  std::string codes;
  for (std::size_t item = 1; item < items; ++item) {
    body["CancellationReasons"].emplace_back()["Code"] = "None";
    codes += "None, ";
  }
  body["CancellationReasons"].push_back(
      {{"Code", "TransactionConflict"}, {"Message", "Transaction is ongoing for the item."}});
  body["Message"] = body["message"] =
      "Transaction cancelled, please refer cancellation reasons for specific reasons [" + codes +
      "TransactionConflict]";
  return json_aws_error(request, 400, "TransactionCanceledException", body);
}

HttpAnswer token_mismatch(const HttpRequest& request) {
  return json_aws_error(
      request, 400, "IdempotentParameterMismatchException",
      {{"message", "An earlier request had this ClientRequestToken and other parameters."}});
}

std::string aws_error_name(const HttpAnswer& response) {
  constexpr std::size_t kLongestName = 100;
  const std::string_view opening = "<Code>";
  std::string name = text_at(request_fields(response.body), "__type");
  if (const std::size_t at = response.body.find(opening); name.empty() && at != std::string::npos)
    name = response.body.substr(at + opening.size(), kLongestName);
  name = name.substr(0, name.find('<'));
  return name.empty() ? "status " + std::to_string(response.status)
                      : name.substr(name.find('#') + 1, kLongestName);
}

}  // namespace ackboard::trial
