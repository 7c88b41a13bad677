#include "try/services/aws/partial_failure.hpp"

#include <algorithm>

namespace ackboard::trial {
namespace {

constexpr const char* kInjectedText = "Injected by Ackboard.";

// Removes the last write or key from RequestItems, and returns it in the same form.
Fields take_last_item(Fields& tables) {
  const auto last = std::prev(tables.end());
  Fields taken = Fields::object({{last.key(), last.value()}});
  const auto list_of = [](Fields& table) -> Fields& { return table.is_array() ? table : table["Keys"]; };
  Fields& items = list_of(last.value());
  list_of(taken.front()) = Fields::array({items.back()});
  items.erase(items.size() - 1);
  if (items.empty()) tables.erase(last);
  return taken;
}

// One message for a destination would hide the loss of another, so the last ones for a destination fail
// together.
std::size_t surviving_messages(const AwsCall& call) {
  std::size_t count = call.messages.size();
  while (count > 0 && call.messages[count - 1].destination == call.messages.back().destination) --count;
  return count;
}

void append_result(Fields& list, Fields entry) {
  if (!list.is_array()) list = Fields::array();
  list.push_back(std::move(entry));
}

std::string failed_sns_batch(const AwsCall& call) {
  std::string response = "<PublishBatchResponse><PublishBatchResult><Successful/><Failed>";
  for (const AwsMessage& each : call.messages)
    response += "<member><Id>" + each.id + "</Id><Code>InternalError</Code><Message>" + kInjectedText +
                "</Message><SenderFault>false</SenderFault></member>";
  return response + "</Failed></PublishBatchResult></PublishBatchResponse>";
}

}  // namespace

bool can_fail_partly(const AwsCall& call) {
  if (!call.messages.empty()) {
    const Fields& entries = field_at(call.parameters, "Entries");
    return call.service == "sns" ? call.action == "PublishBatch" : entries.is_array() && !entries.empty();
  }
  const Fields& tables = field_at(call.parameters, "RequestItems");
  std::size_t count = 0;
  for (const Fields& table : tables) {
    const Fields& items = table.is_array() ? table : field_at(table, "Keys");
    if (!items.is_array() || items.empty()) return false;
    count += items.size();
  }
  return call.service == "dynamodb" && tables.is_object() && count > 1;
}

std::string without_last_item(const AwsCall& call) {
  if (!call.messages.empty() && surviving_messages(call) == 0) return "";
  Fields rest = call.parameters;
  if (call.messages.empty()) {
    take_last_item(rest["RequestItems"]);
  } else {
    rest["Entries"].get_ref<Fields::array_t&>().resize(surviving_messages(call));
  }
  return json_text(rest);
}

std::string with_last_item_failed(const AwsCall& call, const std::string& response) {
  if (call.service == "sns") return failed_sns_batch(call);
  Fields result = request_fields(response);
  if (call.service == "events") {
    for (std::size_t index = surviving_messages(call); index < call.messages.size(); ++index)
      append_result(result["Entries"], {{"ErrorCode", "InternalFailure"}, {"ErrorMessage", kInjectedText}});
    result["FailedEntryCount"] =
        std::count_if(result["Entries"].begin(), result["Entries"].end(),
                      [](const Fields& each) { return !text_at(each, "ErrorCode").empty(); });
  } else if (call.service == "sqs") {
    result.emplace("Successful", Fields::array());
    for (const AwsMessage& each : call.messages)
      append_result(
          result["Failed"],
          {{"Id", each.id}, {"SenderFault", false}, {"Code", "InternalError"}, {"Message", kInjectedText}});
  } else {
    Fields tables = field_at(call.parameters, "RequestItems");
    const Fields failed = take_last_item(tables);
    result[call.is_read ? "UnprocessedKeys" : "UnprocessedItems"] = failed;
    if (call.is_read && result["Responses"].is_object())
      result["Responses"].emplace(failed.begin().key(), Fields::array());
  }
  return json_text(result);
}

}  // namespace ackboard::trial
