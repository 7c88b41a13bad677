#include "try/services/aws/partial_failure.hpp"

#include <boost/algorithm/string.hpp>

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

void append_result(Fields& list, Fields entry) {
  if (!list.is_array()) list = Fields::array();
  list.push_back(std::move(entry));
}

std::string with_failed_sns_entry(std::string response, const std::string& id) {
  if (response.empty())
    response =
        "<PublishBatchResponse><PublishBatchResult><Successful/></PublishBatchResult></PublishBatchResponse>";
  for (const char* const empty : {"<Failed/>", "<Failed />"}) boost::erase_first(response, empty);
  if (!boost::contains(response, "</Failed>"))
    boost::replace_first(response, "</PublishBatchResult>", "<Failed></Failed></PublishBatchResult>");
  return boost::replace_first_copy(response, "</Failed>",
                                   "<member><Id>" + id + "</Id><Code>InternalError</Code><Message>" +
                                       kInjectedText +
                                       "</Message><SenderFault>false</SenderFault></member></Failed>");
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

std::string without_last_item(const AwsCall& call, const std::string& body) {
  if (call.messages.size() == 1) return "";
  if (call.service == "sns") {
    std::vector<std::string> pairs;
    boost::split(pairs, body, boost::is_any_of("&"));
    std::erase_if(pairs, [&](const std::string& each) {
      return each.starts_with(sns_entry_prefix(call.messages.size()));
    });
    return boost::join(pairs, "&");
  }
  Fields rest = call.parameters;
  if (call.messages.empty()) {
    take_last_item(rest["RequestItems"]);
  } else {
    rest["Entries"].erase(rest["Entries"].size() - 1);
  }
  return json_text(rest);
}

std::string with_last_item_failed(const AwsCall& call, const std::string& response) {
  if (call.service == "sns") return with_failed_sns_entry(response, call.messages.back().id);
  Fields result = request_fields(response);
  if (call.service == "events") {
    append_result(result["Entries"], {{"ErrorCode", "InternalFailure"}, {"ErrorMessage", kInjectedText}});
    result["FailedEntryCount"] =
        std::count_if(result["Entries"].begin(), result["Entries"].end(),
                      [](const Fields& each) { return !text_at(each, "ErrorCode").empty(); });
  } else if (call.service == "sqs") {
    result.emplace("Successful", Fields::array());
    append_result(result["Failed"], {{"Id", call.messages.back().id},
                                     {"SenderFault", false},
                                     {"Code", "InternalError"},
                                     {"Message", kInjectedText}});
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
