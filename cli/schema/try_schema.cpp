// The member "try"; try/model/section.cpp reads it, docs/try.md says more.
#include "cli/schema/scenario_schema.hpp"
#include "cli/schema/value_schema.hpp"

namespace ackboard {

Json try_schema() {
  const Json payload = {
      {"description", "The event or message body, with {id}, {number} or {uuid} for the payment ID."},
      {"type", {"object", "string"}}};
  const Json jobs = {{"description", "The number of payments in each run."},
                     {"type", "integer"},
                     {"minimum", 1},
                     {"maximum", 100},
                     {"default", 3}};
  const Json replicas = {
      {"description",
       "The number of endpoint processes that run at once. The default is 2 with a database, otherwise 1."},
      {"type", "integer"},
      {"minimum", 1},
      {"maximum", 2}};
  const Json environment = {{"description",
                             "Extra environment variables for your consumer. Ackboard substitutes "
                             "{provider}, {port} and {queue_port}."},
                            {"type", "object"},
                            {"additionalProperties", {{"type", "string"}}}};
  return {
      {"description",
       "Options for `ackboard try`, which tests your real consumer and compares it with this board."},
      {"type", "object"},
      {"properties",
       {{"part", words_schema("The component of the board that your consumer implements.")},
        {"webhook", words_schema("The path (/webhook) or local URL where your endpoint receives events.")},
        {"queue", words_schema("The RabbitMQ queue that your worker reads. Set either this or webhook.")},
        {"broker", words_schema("The URL of a test RabbitMQ. By default, Ackboard starts a temporary one.")},
        {"database",
         words_schema(
             "The URL of a PostgreSQL test database. Ackboard proxies it to inject faults at commits.")},
        {"secret", words_schema("The secret for the Stripe-Signature header of each event.")},
        {"payload", payload},
        {"effects",
         words_schema(
             "A shell command that prints each payment ID and how often it was processed: `id count`.")},
        {"jobs", jobs},
        {"replicas", replicas},
        {"environment", environment}}},
      {"additionalProperties", false}};
}

}  // namespace ackboard
