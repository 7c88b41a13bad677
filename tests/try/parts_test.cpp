// The parts of a trial that need no process.
#include <fstream>
#include <nlohmann/json.hpp>

#include "io/document/document.hpp"
#include "io/scenario/scenario.hpp"
#include "tests/support/catch.hpp"
#include "tests/try/faults_at.hpp"
#include "try/core/job_ids.hpp"
#include "try/core/moment.hpp"
#include "try/core/net/loop.hpp"
#include "try/kinds.hpp"
#include "try/model/section.hpp"
#include "try/model/simulated.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/sources/webhook/signature.hpp"

using ackboard::parse_document;
using ackboard::ParsedDocument;
using ackboard::Problem;
using namespace ackboard::trial;

TEST_CASE("events are signed with HMAC-SHA-256 over time and body") {
  // The second test case of RFC 4231.
  CHECK(hmac_sha256("Jefe", "what do ya want for nothing?") ==
        "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
  CHECK(stripe_signature("whsec_test", 1700000000, "{}") ==
        "t=1700000000,v1=" + hmac_sha256("whsec_test", "1700000000.{}"));
}

TEST_CASE("a job's id is found again in whatever form it was sent") {
  const auto is_known = [](JobId id) { return id == 123456789; };
  for (const char* const form : {"{id}", "{number}", "{uuid}"}) {
    INFO(form);
    const std::string text =
        "{\"time\": 1700000000, \"order\": \"" + fill_template(form, 123456789) + "\", \"cents\": 999}";
    CHECK(find_id(text, is_known) == 123456789U);
  }
  CHECK_FALSE(find_id("try-123456780 and 12345678", is_known));
}

TEST_CASE(
    "the provider gives a repeat its first answer, and refuses a key that was used for another charge") {
  ProviderBook provider;
  const ProviderRequest charge{"POST", "/v1/charges", R"({"amount": 999})", "payment-1"};
  const ProviderAnswer first = provider.answer(charge);
  CHECK(first.is_new);
  const ProviderAnswer second = provider.answer(charge);
  CHECK_FALSE(second.is_new);
  CHECK(second.body == first.body);
  CHECK(provider.answer({"POST", "/v1/charges", R"({"amount": 5})", "payment-1"}).status == 422);
  CHECK(provider.answer({"POST", "/v1/charges", R"({"amount": 999})", ""}).is_new);
  CHECK(provider.answer({"POST", "/v1/charges", "amount=999&metadata[order]=7&metadata=x", ""}).is_new);
}

TEST_CASE("the provider can be asked what has become of a payment") {
  ProviderBook provider;
  provider.answer({"POST", "/v1/charges", "order=123456789", ""});
  provider.answer({"POST", "/v1/charges", "order=123456790", ""});
  const auto listed = [&](const std::string& path, const std::string& about) {
    return nlohmann::json::parse(
               provider.answer({"GET", path, "", "", about.empty() ? "" : "order_id=" + about}).body)
        .at("data")
        .size();
  };
  CHECK(listed("/v1/charges", "") == 2);
  CHECK(listed("/v1/charges", "123456789") == 1);
  CHECK(listed("/v1/charges", "123456791") == 0);
  CHECK(listed("/v1/refunds", "") == 0);
  CHECK(provider.answer({"GET", "/v1/charges/ch_9999", "", ""}).status == 404);
}

TEST_CASE("no two charges of a trial have one id") {
  const ProviderBook empty;
  const ProviderRequest charge{"POST", "/v1/charges", R"({"amount": 999})", "payment-1"};
  ProviderBook one = empty, other = empty;
  const ProviderAnswer first = one.answer(charge);
  CHECK(other.answer(charge).body != first.body);
}

TEST_CASE("the provider has the rules of the board's") {
  const ProviderRequest charge{"POST", "/v1/charges", R"({"amount": 999})", "payment-1"};
  const ProviderRequest other{"POST", "/v1/charges", R"({"amount": 5})", "payment-1"};
  const ProviderRequest without{"POST", "/v1/charges", R"({"amount": 999})", ""};
  ProviderBook knows_none({.knows_keys = false});
  CHECK(knows_none.answer(charge).is_new);
  CHECK(knows_none.answer(charge).is_new);
  ProviderBook compares_nothing({.compares_requests = false});
  CHECK(compares_nothing.answer(charge).is_new);
  CHECK(compares_nothing.answer(other).status == 200);
  CHECK_FALSE(compares_nothing.answer(other).is_new);
  CHECK(ProviderBook({.requires_key = true}).answer(without).status == 400);

  const auto read = ackboard::read_scenario(R"({"version": 1, "name": "shop",
    "board": {"shop": {"kind": "users", "jobs": 9}, "queue": {"kind": "broker"},
              "worker": {"kind": "worker", "handler": ["call", "ack"]},
              "bank": {"kind": "payment_provider", "idempotency_keys": false}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "bank", "protocol": "http1"}]})",
                                            {});
  REQUIRE(read.has_value());
  CHECK_FALSE(provider_rules_of(read->variants.front().board).knows_keys);
}

TEST_CASE("the provider replays an error only if the board's product does") {
  const auto retry_status = [](const std::string& product) {
    const auto read = ackboard::read_scenario(R"({"version": 1, "name": "shop",
      "board": {"shop": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker"},
                "bank": {"kind": "payment_provider", "product": ")" +
                                                  product + R"("}},
      "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "bank", "protocol": "amqp"}]})",
                                              {});
    REQUIRE(read.has_value());
    ProviderBook provider(provider_rules_of(read->variants.front().board));
    const ProviderRequest charge{"POST", "/v1/charges", R"({"amount": 999})", "payment-1"};
    CHECK(provider.fail(charge).status == 503);
    CHECK(provider.answer({"POST", "/v1/charges", R"({"amount": 999})", "payment-2"}).is_new);
    return provider.answer(charge).status;
  };
  CHECK(retry_status("stripe") == 503);
  CHECK(retry_status("paypal") == 200);
}

TEST_CASE("the provider can fail where it is asked, and there alone") {
  std::vector<std::string> names;
  for (const TrialFault& fault : faults_at({{MomentKind::requested, 2, 1}, {MomentKind::charged, 2, 1}}))
    names.push_back(fault_sentence({fault}, RabbitMq::kKind));
  CHECK(names.size() == 7);
  CHECK(names.at(2) == "Your consumer received an error when it requested the charge for payment 2");
}

TEST_CASE("a payment intent is a charge unless another request confirms it") {
  CHECK(is_preparation("/v1/payment_intents", {"/v1/payment_intents", "/v1/payment_intents/*/confirm"}));
  CHECK_FALSE(
      is_preparation("/v1/payment_intents", {"/v1/payment_intents", "/v1/payment_intents/*/capture"}));
}

TEST_CASE("a request's operation is its path without ids") {
  CHECK(operation_of("/v1/charges") == "/v1/charges");
  CHECK(operation_of("/v1/charges/ch_1001/capture") == "/v1/charges/*/capture");
}

TEST_CASE("each moment has its faults, with names to ask for them again") {
  const std::vector<TrialFault> faults = faults_at(
      {{MomentKind::delivered, 1, 1}, {MomentKind::charged, 1, 2}, {MomentKind::acknowledged, 1, 1}});
  std::vector<std::string> names;
  for (const TrialFault& fault : faults) names.push_back(fault_name({fault}, RabbitMq::kKind));
  CHECK(names == std::vector<std::string>{
                     "kill at the delivery of job 1", "cut at the delivery of job 1",
                     "kill after the 2nd charge of job 1", "cut after the 2nd charge of job 1",
                     "twin after the 2nd charge of job 1", "kill before the acknowledgment of job 1",
                     "cut before the acknowledgment of job 1"});
}

TEST_CASE("a scenario may say of a trial what the schema of scenarios names, and nothing else") {
  std::ifstream file(ACKBOARD_SOURCE_DIR "/docs/scenario.schema.json");
  const auto members = nlohmann::json::parse(file)["properties"]["try"]["properties"];
  const auto problems_with = [](const std::string& member) {
    const ParsedDocument scenario = parse_document(R"({"try": {")" + member + R"(": null}})");
    TrialOptions options;
    const std::vector<Problem> problems = read_section(*scenario.root, options);
    return problems.at(0).message;
  };
  CHECK(members.size() >= 11);
  for (const auto& [name, schema] : members.items()) CHECK(problems_with(name) != "there is no such member");
  CHECK(problems_with("webhooks") == "there is no such member");
}

TEST_CASE("only a local Supabase may lack the word test in its name") {
  const auto is_allowed = [](const std::string& place, const std::string& proxy) {
    TrialOptions options;
    options.settings = {{"database", "postgres://127.0.0.1:" + place}, {"proxy", proxy}};
    Loop loop;
    checked_database(options, loop);
    return loop.is_ok();
  };
  const std::string rest = "SUPABASE_URL=http://127.0.0.1:54321";
  CHECK(is_allowed("54322/postgres", rest));
  CHECK_FALSE(is_allowed("54322/postgres", ""));
  CHECK_FALSE(is_allowed("54322/shop", rest));
  CHECK_FALSE(is_allowed("5432/postgres", rest));
}
