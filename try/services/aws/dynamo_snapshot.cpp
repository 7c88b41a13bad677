#include "try/services/aws/dynamo_snapshot.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <expected>

#include "try/services/aws/aws_errors.hpp"

namespace ackboard::trial {
namespace {

std::string packed_dynamo_item(const Fields& item) {
  std::string row;
  for (const auto& attribute : item.items()) {
    // A number can have more digits than a double.
    const Fields value =
        attribute.value().contains("N") ? attribute.value().at("N") : dynamo_value(attribute.value());
    if (!value.is_null()) pack_column(row, attribute.key(), plain_text(value));
  }
  return row;
}

}  // namespace

Task<Fields> DynamoReader::call(const KnownTable& table, const char* action, Fields parameters) {
  HttpRequest request = table.model;
  parameters["TableName"] = table.name;
  request.body = json_text(parameters);
  request.fields.emplace_back("X-Amz-Target", std::string("DynamoDB_20120810.") + action);
  const AwsResponse response = co_await emulator_.forward_in_turn(request);
  if (!response) co_return Fields("the emulator does not respond");
  try {
    co_return response->status == 200 ? request_fields(response->body) : Fields(aws_error_name(*response));
  } catch (const LimitExceeded& excess) {
    co_return Fields(excess.what());
  }
}

Task<std::expected<void, std::string>> DynamoReader::scan(KnownTable& table, TableWriter& rows,
                                                          TableWriter& leases) {
  constexpr int kPageSize = 500;
  Fields parameters;
  if (table.info.key.empty()) {
    const Fields description = co_await call(table, "DescribeTable", parameters);
    for (const Fields& part : field_at(field_at(description, "Table"), "KeySchema"))
      table.info.unique.insert(table.info.key.emplace_back(text_at(part, "AttributeName")));
  }
  rows.info() = table.info;
  parameters["ConsistentRead"] = true;
  parameters["Limit"] = kPageSize;
  while (!rows.is_too_large()) {
    const Fields page = co_await call(table, "Scan", parameters);
    if (page.is_string() && !plain_text(page).empty()) co_return std::unexpected(plain_text(page));
    for (const Fields& item : field_at(page, "Items")) {
      if (!powertools_.take_record(table.name, item, leases)) rows.add(packed_dynamo_item(item));
    }
    const Fields& last = field_at(page, "LastEvaluatedKey");
    if (last.empty()) co_return std::expected<void, std::string>();
    if (std::exchange(parameters["ExclusiveStartKey"], last) == last)
      co_return std::unexpected("its scan does not advance");
  }
  co_return std::unexpected(kTooLarge);
}

// A table that does not exist yet is empty.
Task<> DynamoReader::read_table(KnownTable& table, Snapshot& snapshot, TableWriter& leases) {
  TableWriter rows(file_);
  const auto scanned = co_await scan(table, rows, leases);
  if (scanned || scanned.error() == "ResourceNotFoundException") {
    snapshot.add(table.place, rows);
  } else {
    snapshot.unread[table.place] = scanned.error();
  }
}

Task<> DynamoReader::discover(const AwsCall& call, const HttpRequest& request) {
  constexpr Limit kDynamoTables{200, "tables"};
  while (is_reading_) co_await loop_.sleep(Timeouts::kExitPoll);
  for (const std::string& name : call.tables) {
    const std::string full_name = call.region + "." + name;
    if (tables_.contains(full_name)) continue;
    check_limit("what your consumer writes to DynamoDB", tables_.size() + 1, kDynamoTables);
    const bool is_taken =
        std::ranges::any_of(tables_, [&](const auto& each) { return each.second.name == name; });
    KnownTable& table = tables_[full_name] = {{kDynamoStore, is_taken ? full_name : name}, name, request};
    std::erase_if(table.model.fields,
                  [](const auto& each) { return boost::iequals(each.first, "X-Amz-Target"); });
    TableWriter leases(file_);
    is_reading_ = true;
    co_await read_table(table, initial_, leases);
    is_reading_ = false;
  }
}

Task<> DynamoReader::read(Snapshot& snapshot) {
  while (is_reading_) co_await loop_.sleep(Timeouts::kExitPoll);
  is_reading_ = true;
  TableWriter leases(file_);
  for (auto& each : tables_) {
    if (!initial_.lacks(each.second.place)) co_await read_table(each.second, snapshot, leases);
  }
  if (leases.rows() > 0) snapshot.add({kDynamoStore, kPowertoolsLeases}, leases);
  snapshot.initial.insert(initial_.tables.begin(), initial_.tables.end());
  snapshot.unread.insert(initial_.unread.begin(), initial_.unread.end());
  is_reading_ = false;
}

}  // namespace ackboard::trial
