// MongoDB's messages, without a server. other_stores.py has the trials.
#include "tests/support/catch.hpp"
#include "try/core/database_address.hpp"
#include "try/core/limits.hpp"
#include "try/services/mongodb/mongo_statement.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial::mongodb_test {
namespace {

std::string bson(const std::string& json) { return bson_of(Fields::parse(json)); }

std::string statement(const std::string& command, const std::string& parameters) {
  const std::string start = bson(R"({")" + command + R"(": "orders"})");
  return mongo_statement(MongoMessage(mongo_message(bson_joined(start, bson(parameters)))), "",
                         1'800'000'000);
}

}  // namespace

TEST_CASE("BSON values get the texts that a comparison knows") {
  const Fields fields = bson_fields(bson(R"({"id": {"$oid": "ac4b0a2d0000000123456789"}, "n": 5.0,
      "at": {"$date": "2027-01-02T03:04:05.060Z"}, "sum": {"$numberDecimal": "9.90"}})"));
  const std::string expected =
      R"({"at":"2027-01-02T03:04:05.060Z","id":"ac4b0a2d0000000123456789","n":5,"sum":"9.90"})";
  CHECK(json_text(fields) == expected);
}

TEST_CASE("a MongoDB command is described as SQL") {
  CHECK(statement("update", R"({"updates": [{"q": {"_id": "a'b"}, "u": {"$inc": {"n": 2}}}]})") ==
        "update orders set n = n + 2 where _id = 'a''b'");
  CHECK(statement("findAndModify", R"({"query": {"a": 1}, "remove": true})") ==
        "delete from orders where a = 1 returning *");
  CHECK(read_query(statement("aggregate", R"({"pipeline": [{"$merge": {"into": "sums"}}]})")).writes);
  CHECK(statement("createIndexes", "{}").empty());
  const std::string poll =
      statement("find", R"({"filter": {"due": {"$lte": 1800000000}, "claimed": {"$lt": 1799999700}}})");
  CHECK(poll == "select * from orders where claimed < now() - interval '300 seconds' and due <= now()");
}

TEST_CASE("a document sequence of MongoDB counts as a member of its command") {
  const std::string section = std::string("documents") + '\0' + bson(R"({"a": 1})") + bson(R"({"a": 2})");
  const std::string header{1, static_cast<char>(section.size() + 4), 0, 0, 0};
  const MongoMessage message(mongo_message(bson(R"({"insert": "orders"})") + header + section));
  CHECK(message.fields.at("documents").size() == 2);
  CHECK(mongo_statement(message, "", 0) == "insert into orders (a) values (1)");
}

TEST_CASE("a MongoDB replica set has the proxy as its only member") {
  const std::string reply = mongo_message(
      bson(R"({"hosts": ["a:1", "b:2"], "passives": ["c:3"], "compression": ["zlib"], "setName": "rs0"})"));
  const std::string expected = R"({"hosts":["p:9"],"me":"p:9","primary":"p:9","setName":"rs0"})";
  CHECK(json_text(MongoMessage(hello_at_proxy(reply, "p:9")).fields) == expected);
  CHECK(DatabaseAddress("mongodb://u:p,w@a:1,b:2/test?replicaSet=rs0").text() ==
        "mongodb://u:p,w@a:1/test?replicaSet=rs0");
}

TEST_CASE("a MongoDB message is limited in size and depth") {
  CHECK_THROWS_AS(mongo_message_size("\x01\x01\x01\x01"), LimitExceeded);
  CHECK_THROWS_AS(bson_fields(bson(R"({"a":)" + std::string(64, '[') + std::string(64, ']') + "}")),
                  LimitExceeded);
}

}  // namespace ackboard::trial::mongodb_test
