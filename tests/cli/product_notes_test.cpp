// What `check` and `catalog` say about the limits of real products.
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::product_notes_test {
namespace {

// The messages of `check` on a board whose broker limits the delivery attempts and also has these members.
std::string notes_with(const std::string& members, int status = 0) {
  const std::string scenario = patched(finding("engine/sqs-tries-without-dead-letters"),
                                       R"({"variants": null, "board": {"b": {)" + members + "}}}");
  const Answer answer = ackboard_says({"check", "-"}, scenario);
  CHECK(answer.status == status);
  return answer.error;
}

}  // namespace

TEST_CASE("check says what a product cannot do, and nothing else") {
  for (const std::string product : {"sqs-standard", "sqs-fifo", "pubsub"})
    CHECK(says(notes_with(R"("product": ")" + product + '"', 2), "needs a dead-letter queue on " + product));
  CHECK(notes_with(R"("dead_letter_queue": true)").empty());
  CHECK(notes_with(R"("tries": "unlimited")").empty());
  CHECK(notes_with(R"("product": "redis-streams", "drops_repeats_for": "1 min")").empty());
}

TEST_CASE("the catalog says which client Kafka's defaults assume") {
  CHECK(says(ackboard_says({"catalog", "kafka"}).out, "Assumes the Java client"));
}

TEST_CASE("the catalog does not credit the IETF draft with running a failed request again") {
  const std::string text = ackboard_says({"catalog", "payment_provider"}).out;
  CHECK_FALSE(says(text, "the IETF draft's rules"));
  CHECK(says(text, "Stripe and the IETF Idempotency-Key draft replay the error"));
}

}  // namespace ackboard::testing::product_notes_test
