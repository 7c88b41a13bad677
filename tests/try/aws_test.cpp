// Requests to AWS, without an emulator. other_stores.py has the trials.
#include "tests/support/catch.hpp"
#include "try/services/aws/partial_failure.hpp"

namespace ackboard::trial::aws_test {
namespace {

AwsCall call_of(const std::string& service, const std::string& action, const std::string& body) {
  return AwsCall({"POST",
                  "/",
                  body,
                  {{"Authorization", "Credential=k/20270101/eu-west-1/" + service + "/aws4_request, x"},
                   {"X-Amz-Target", "Service." + action}}});
}

}  // namespace

TEST_CASE("each form of a DynamoDB request names its tables") {
  const AwsCall transaction =
      call_of("dynamodb", "TransactWriteItems", R"({"TransactItems": [{"Put": {"TableName": "a"}},
      {"Update": {"TableName": "arn:aws:dynamodb:eu-west-1:1:table/b"}}]})");
  CHECK(transaction.targets() == "a b");
  CHECK(transaction.region == "eu-west-1");
  const AwsCall update =
      call_of("dynamodb", "ExecuteStatement", R"({"Statement": "UPDATE \"My-Orders\" SET a = 1"})");
  CHECK(update.targets() == "My-Orders");
  CHECK_FALSE(update.is_read);
  CHECK(call_of("dynamodb", "ExecuteStatement", R"({"Statement": "SELECT * FROM a"})").is_read);
}

TEST_CASE("a DynamoDB set has no order, and a list has one") {
  const Fields value =
      dynamo_value(Fields::parse(R"({"L": [{"NS": ["10", "9"]}, {"N": "1"}, {"NULL": true}]})"));
  CHECK(json_text(value) == "[[9,10],1,null]");
}

TEST_CASE("a DynamoDB batch leaves its last item unprocessed, but never its only one") {
  CHECK_FALSE(can_fail_partly(call_of("dynamodb", "BatchWriteItem", R"({"RequestItems": {"a": [1]}})")));
  const AwsCall call = call_of("dynamodb", "BatchGetItem", R"({"RequestItems": {"a": {"Keys": [1, 2]}}})");
  REQUIRE(can_fail_partly(call));
  CHECK(without_last_item(call) == R"({"RequestItems":{"a":{"Keys":[1]}}})");
  CHECK(with_last_item_failed(call, R"({"Responses": {"a": [1]}})") ==
        R"({"Responses":{"a":[1]},"UnprocessedKeys":{"a":{"Keys":[2]}}})");
}

TEST_CASE("a failed entry of EventBridge or SQS is no message") {
  const AwsCall events =
      call_of("events", "PutEvents", R"({"Entries": [{"DetailType": "a"}, {"DetailType": "b"}]})");
  const auto accepted =
      events.accepted_messages(with_last_item_failed(events, R"({"Entries": [{"EventId": "1"}]})"));
  REQUIRE(accepted.size() == 1);
  CHECK(accepted.front().destination == "the bus default/a");
  const AwsCall batch =
      call_of("sqs", "SendMessageBatch", R"({"Entries": [{"Id": "a", "MessageBody": "x"}]})");
  CHECK(batch.accepted_messages("{}").size() == 1);
  CHECK(batch.accepted_messages(with_last_item_failed(batch, "")).empty());
}

}  // namespace ackboard::trial::aws_test
