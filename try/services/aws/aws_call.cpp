#include "try/services/aws/aws_call.hpp"

#include <boost/algorithm/string.hpp>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

// The name at the end of an ARN or a URL.
std::string aws_resource_name(const std::string& text) {
  constexpr std::size_t kLongestName = 256;
  return text.substr(text.find_last_of(":/") + 1, kLongestName);
}

bool is_reading_action(const std::string& action) {
  return std::ranges::any_of(
      std::array{"GET", "HEAD", "Get", "BatchGet", "TransactGet", "List", "Describe", "Query", "Scan"},
      [&](const char* verb) { return action.starts_with(verb); });
}

// The request itself, or each step of its transaction or its batch of statements.
std::vector<const Fields*> dynamo_steps(const Fields& parameters) {
  std::vector<const Fields*> steps{&parameters};
  for (const Fields& item : field_at(parameters, "TransactItems")) {
    for (const Fields& step : item) steps.push_back(&step);
  }
  for (const char* const list : {"Statements", "TransactStatements"}) {
    for (const Fields& step : field_at(parameters, list)) steps.push_back(&step);
  }
  return steps;
}

// The table of a PartiQL statement, whose name is case-sensitive.
std::string partiql_table(std::string_view text) {
  for (bool is_next = false; !text.empty();) {
    const std::string token(text.substr(0, sql_token_size(text)));
    text.remove_prefix(token.size());
    if (boost::all(token, boost::is_space())) continue;
    if (is_next) return boost::erase_all_copy(token, "\"");
    is_next = is_among(boost::to_lower_copy(token), " update into from ");
  }
  return "";
}

void add_dynamo_tables(AwsCall& call) {
  bool selects = false, changes = false;
  for (const Fields* const step : dynamo_steps(call.parameters)) {
    const std::string statement = text_at(*step, "Statement");
    call.tables.insert(
        aws_resource_name(statement.empty() ? text_at(*step, "TableName") : partiql_table(statement)));
    if (!statement.empty()) (read_query(statement).reads ? selects : changes) = true;
  }
  for (const auto& table : field_at(call.parameters, "RequestItems").items())
    call.tables.insert(aws_resource_name(table.key()));
  call.tables.erase("");
  call.is_read = call.is_read || (selects && !changes);
}

void add_sns_messages(AwsCall& call) {
  const auto& fields = call.parameters.get_ref<const Fields::object_t&>();
  const std::string topic =
      aws_resource_name(text_at(call.parameters, fields.contains("TopicArn") ? "TopicArn" : "TargetArn"));
  const auto add = [&](const std::string& prefix) {
    if (topic.empty() || !fields.contains(prefix + "Message")) return false;
    std::string whole;
    for (auto each = fields.lower_bound(prefix); each != fields.end() && each->first.starts_with(prefix);
         ++each)
      whole += plain_text(each->second) + "\n";
    call.messages.push_back({"the topic " + topic, text_at(call.parameters, prefix + "Id"),
                             text_at(call.parameters, prefix + "Message"), whole,
                             text_at(call.parameters, prefix + "MessageDeduplicationId")});
    return true;
  };
  add("");
  for (std::size_t number = 1; add("PublishBatchRequestEntries.member." + std::to_string(number) + ".");)
    ++number;
}

// Rules select events by their type, so each type is a destination.
void add_bus_events(AwsCall& call) {
  for (const Fields& entry : field_at(call.parameters, "Entries")) {
    const std::string bus = aws_resource_name(text_at(entry, "EventBusName"));
    call.messages.push_back(
        {"the bus " + (bus.empty() ? "default" : bus) + "/" + text_at(entry, "DetailType").substr(0, 128), "",
         text_at(entry, "Detail"), json_text(entry)});
  }
}

void add_queue_messages(AwsCall& call) {
  const std::string queue = "the queue " + aws_resource_name(text_at(call.parameters, "QueueUrl"));
  const auto add = [&](const Fields& entry) {
    if (entry.contains("MessageBody"))
      call.messages.push_back({queue, text_at(entry, "Id"), text_at(entry, "MessageBody"), json_text(entry),
                               text_at(entry, "MessageDeduplicationId")});
  };
  add(call.parameters);
  for (const Fields& entry : field_at(call.parameters, "Entries")) add(entry);
}

Fields dynamo_number(const Fields& text) {
  const std::string digits = plain_text(text);
  const Fields number =
      digits.find_first_of("[{") == digits.npos ? Fields::parse(digits, nullptr, false) : Fields();
  return number.is_number() ? number : text;
}

}  // namespace

AwsCall::AwsCall(const HttpRequest& request) : service("AWS"), parameters(Fields::object()) {
  // A signature has "Credential=KEY/DATE/REGION/SERVICE/aws4_request".
  const std::string signature = request.field("Authorization"), target = request.field("X-Amz-Target");
  std::vector<std::string> scope;
  boost::split(scope, signature.substr(0, signature.find("/aws4_request")), boost::is_any_of("/"));
  if (boost::contains(signature, "/aws4_request")) service = scope.back();
  if (scope.size() > 1) region = scope.at(scope.size() - 2);
  if (target.starts_with("DynamoDB_")) service = "dynamodb";
  if (target.starts_with("AmazonSQS.")) service = "sqs";
  if (!target.empty() || boost::contains(request.field("Content-Type"), "x-www-form-urlencoded"))
    parameters = request_fields(request.body);
  action =
      (target.empty() ? text_at(parameters, "Action") : target.substr(target.find('.') + 1)).substr(0, 64);
  if (action.empty()) action = request.method;
  is_read = is_reading_action(action);
  if (service == "dynamodb") add_dynamo_tables(*this);
  if (service == "sns" && action.starts_with("Publish")) add_sns_messages(*this);
  if (service == "events" && action == "PutEvents") add_bus_events(*this);
  if (service == "sqs" && action.starts_with("SendMessage")) add_queue_messages(*this);
}

std::string AwsCall::targets() const {
  std::set<std::string> names = tables;
  for (const AwsMessage& each : messages)
    names.insert(each.destination.substr(each.destination.find(' ', 4) + 1));
  return boost::join(names, " ");
}

std::string AwsCall::expressions() const {
  std::string text;
  for (const Fields* const step : dynamo_steps(parameters)) {
    if (step->contains("UpdateExpression")) text += " " + text_at(*step, "UpdateExpression");
    if (step->contains("ConditionExpression")) text += " if " + text_at(*step, "ConditionExpression");
  }
  return text;
}

std::vector<AwsMessage> AwsCall::accepted_messages(const std::string& response) const {
  const Fields result = service == "sns" || messages.empty() ? Fields() : request_fields(response);
  const std::size_t start = std::min(response.find("<Failed>"), response.size());
  std::string failed =
      service == "sns" ? response.substr(start, response.find("</Failed>", start) - start) : "";
  for (const Fields& entry : field_at(result, "Failed")) failed += "<Id>" + text_at(entry, "Id") + "</Id>";
  const Fields& events = field_at(result, "Entries");
  std::vector<AwsMessage> accepted;
  for (std::size_t index = 0; index < messages.size(); ++index) {
    const bool has_error =
        events.is_array() && index < events.size() && !text_at(events[index], "ErrorCode").empty();
    if (!has_error && !boost::contains(failed, "<Id>" + messages[index].id + "</Id>"))
      accepted.push_back(messages[index]);
  }
  return accepted;
}

Fields dynamo_value(const Fields& attribute) {
  if (!attribute.is_object() || attribute.size() != 1 || attribute.contains("NULL")) return nullptr;
  const std::string type = attribute.begin().key();
  Fields value = attribute.front();
  if (type == "N") return dynamo_number(value);
  if (!value.is_structured()) return value;
  for (Fields& each : value) {
    if (type == "M" || type == "L") each = dynamo_value(each);
    if (type == "NS") each = dynamo_number(each);
  }
  if (type != "L" && value.is_array()) std::sort(value.begin(), value.end());  // a set has no order
  return value;
}

}  // namespace ackboard::trial
