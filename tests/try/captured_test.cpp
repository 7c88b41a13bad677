// Captured messages as templates, placeholders in the command, and compressed Kafka batches.
#include "try/sources/message/captured.hpp"

#include "tests/try/sdk.hpp"
#include "try/core/limits.hpp"
#include "try/process/command_line.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/provider/events.hpp"
#include "try/sources/kafka/compression.hpp"
#include "try/sources/kafka/kafka_wire.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/webhook/signature.hpp"

using namespace ackboard::trial;

namespace {

TrialOptions expanded(const Settings& settings) {
  TrialOptions options;
  options.settings = settings;
  REQUIRE(expand_captured_ids(options).has_value());
  return options;
}

std::string template_for(const std::string& payload, const std::string& id) {
  return expanded({{"payload", payload}, {"id", id}}).setting("payload");
}

}  // namespace

TEST_CASE("a captured ID keeps its form, and its copies change with it") {
  CHECK(template_for(R"({"a": "pi_3MtwBwLkdIwHu7ix28a3tqPa", "b": "pi_3MtwBwLkdIwHu7ix28a3tqPa_secret"})",
                     "a") ==
        R"({"a": "pi_3MtwBwLkdIwHu7i{number}", "b": "pi_3MtwBwLkdIwHu7i{number}_secret"})");
  CHECK(template_for(R"({"a": "123E4567-e89b-12d3-a456-426614174000"})", "a") == R"({"a": "{uuid}"})");
  CHECK(template_for(R"({"a": ["507f1f77bcf86cd799439011"]})", "$.a[0]") == R"({"a": ["{objectid}"]})");
  CHECK(template_for(R"({"a": "ORD-1042"})", "ORD-1042") == R"({"a": "ORD-{number}"})");
  CHECK(template_for(R"({"a": 4507894, "b": "/4507894/", "c": 45078941})", "a") ==
        R"({"a": {number}, "b": "/{number}/", "c": 45078941})");
  CHECK(template_for("order=A12345678901&x=1", "A12345678901") == "order=A12{number}&x=1");
}

TEST_CASE("a short captured ID changes only in its own field") {
  CHECK(template_for(R"({"user": {"id": 1}, "order": {"n": 1.1,  "id": 1}})", "order.id") ==
        R"({"user": {"id": 1}, "order": {"n": 1.1,  "id": {number}}})");
  CHECK(template_for(R"({"n": 7, "body": "{\"n\": 7}"})", "body.n") ==
        R"({"n": 7, "body": "{\"n\": {number}}"})");
  CHECK(fill_template(template_for(R"({"a": 7, "route": "/{id}"})", "a"), 8) ==
        R"({"a": 8, "route": "/{id}"})");
}

TEST_CASE("the IDs around a captured ID change too, and stay different") {
  const TrialOptions options = expanded(
      {{"payload", R"({"id": "evt_1", "type": "paid", "data": {"order": "ord_100", "user": {"id": 5}}})"},
       {"older", R"({"id": "evt_2", "type": "new", "data": {"order": "ord_777"}})"},
       {"setup", "add ord_100 {id}"},
       {"id", "data.order"}});
  CHECK(options.setting("payload") ==
        R"({"id": "evt_{number}", "type": "paid", "data": {"order": "ord_{number}", "user": {"id": 5}}})");
  CHECK(options.setting("older") ==
        R"({"id": "evt_1{number}", "type": "new", "data": {"order": "ord_{number}"}})");
  CHECK(options.setting("setup") == "add ord_{number} ord_{number}");
  const TrialOptions uuids = expanded({{"id", "data.order"}, {"payload", R"({"type": "paid",
    "id": "00000000-0000-4000-8000-000000000001", "data": {"order": "00000000-0000-4000-8000-000000000002"}})"}});
  CHECK(mentions(events_of(uuids).second, R"("id":"2c4b0a2d-0000-4000-8000-000{number}")"));
}

TEST_CASE("the option --id names a field of a form or of XML") {
  CHECK(template_for(payload_of_file("txn_id=61E67681CH3238416&status=Completed\r\n"), "txn_id") ==
        "txn_id=61E67681{number}&status=Completed");
  CHECK(template_for("n=7&order%5Bid%5D=7", "order[id]") == "n=7&order%5Bid%5D={number}");
  CHECK(template_for("<o><buyer><id>7</id></buyer><id>8</id></o>", "id") ==
        "<o><buyer><id>7</id></buyer><id>{number}</id></o>");
  CHECK(template_for("order=A%2012", "order") == "order=A%20{number}");
  CHECK(template_for("<o n='7'><id> 7 </id><item><id>7</id></item></o>", "id") ==
        "<o n='7'><id> {number} </id><item><id>7</id></item></o>");
  CHECK(template_for(R"(<?xml version="1.0"?><o ref="R-1"><a><![CDATA[B-2]]></a></o>)", "ref,a") ==
        R"(<?xml version="1.0"?><o ref="R-{number}"><a><![CDATA[B-{number}]]></a></o>)");
}

TEST_CASE("an event gets the content type of its format, unless one is stated") {
  const auto type_of = [](const Settings& settings) {
    std::string type;
    for (const auto& [name, value] : EventHeaders(expanded(settings)).of({})) {
      if (name == "Content-Type") type = value;
    }
    return type;
  };
  CHECK(type_of({{"payload", "id={id}"}}) == "application/x-www-form-urlencoded");
  CHECK(type_of({{"payload", "<id>{id}</id>\n"}, {"shopify", "orders/paid"}}) == "application/xml");
  CHECK(type_of({{"payload", "id={id}"}, {"headers", R"({"Content-Type": "text/plain"})"}}) == "text/plain");
  CHECK(type_of({{"payload", R"(["a={id}"])"}}).starts_with("application/json"));
  CHECK(default_content_type(expanded({{"payload", "id={id}"}})) == "application/json");  // of a queue
}

TEST_CASE("broken JSON is reported with its place") {
  const std::string event = R"({"order_id": "A-1"})";
  for (const auto& [bytes, place] : Settings{{"Ready!\n" + event, "line 1, column 1"},
                                             {"\n\x1B[1m" + event, "line 2, column 1"},
                                             {(event + "\n").append(event), "line 2, column 1"},
                                             {R"({"order_id": 1,})", "line 1, column 16"}}) {
    TrialOptions options;
    options.settings = {{"payload", payload_of_file(bytes)}, {"id", "order_id"}};
    CHECK(mentions(check_payment_ids(options).error_or(""), "not valid JSON: " + place));
    CHECK(mentions(expand_captured_ids(options).error_or(""), "not valid JSON: " + place));
  }
}

TEST_CASE("a binary file survives as a template, and only a byte order mark changes a text") {
  std::string bytes;
  for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
  CHECK(fill_template(template_of_file(bytes), 1) == bytes);
  CHECK(template_of_file("\x81\xa2id\xa9") == "{0x81}{0xa2}id{0xa9}");
  CHECK(template_of_file("\xEF\xBB\xBF{}\r\n") == "{}\r\n");
  CHECK(template_of_file("{\"a\": \"\xE9\"}") == "{\"a\": \"{0xe9}\"}");
  CHECK(template_of_file(std::string("\xFF\xFE{\0}\0", 6)) == "{}");
  CHECK(template_of_file(std::string("{\0}\0", 4)) == "{{0x00}}{0x00}");
  CHECK(fill_template("{0x} {0xzz} {0x41", 1) == "{0x} {0xzz} {0x41");
}

TEST_CASE("placeholders are substituted in the command, but not in a program or a shell variable") {
  Consumer consumer;
  consumer.placeholders["{port}"] = "80";
  CHECK(command_line_of({"sh", "-c", "serve :{port} ${port}"}, consumer, {}).back() == "serve :80 ${port}");
  CHECK(command_line_of({"node", "-e", "const {port} = a", "{port}"}, consumer, {}) ==
        Names{"node", "-e", "const {port} = a", "80"});
}

TEST_CASE("a setting in --env stays readable, and a word that may be a password does not") {
  TrialOptions options;
  options.environment = {{"NODE_ENV", "production"},
                         {"AWS_REGION", "us-east-1"},
                         {"DB", "swordfishes"},
                         {"SECRET_MODE", "open-sesame"}};
  CHECK(without_secrets(options, "production us-east-1 swordfishes open-sesame") ==
        "production us-east-1 $DB $SECRET_MODE");
}

TEST_CASE("a compressed Kafka batch is bounded, and Java's Snappy framing is read") {
  const auto inflate = [](const std::string& text, int codec) {
    return kafka::decompressed(fill_template(text, 0), codec);
  };
  const std::string zeros = "{0x00}{0x00}{0x00}", block = zeros + "{0x04}{0x02}{0x04}ab";
  CHECK(inflate("{0x82}SNAPPY{0x00}" + zeros + "{0x01}" + zeros + "{0x01}" + block + block, 2) == "abab");
  CHECK_THROWS_AS(inflate("{0xff}{0xff}{0xff}{0x7f}", 2), LimitExceeded);
  // Each of these Zstandard blocks repeats one byte 131072 times.
  std::string frame = "{0x28}{0xb5}{0x2f}{0xfd}{0x00}{0x38}";
  for (int count = 0; count < 200; ++count) frame += "{0x02}{0x00}{0x10}a";
  CHECK_THROWS_AS(inflate(frame, 4), LimitExceeded);
  for (const int codec : {1, 2, 3, 4, 5}) {
    CHECK_THROWS_AS(inflate("", codec), kafka::Malformed);
    CHECK_THROWS_AS(inflate("not compressed at all", codec), kafka::Malformed);
  }
}
