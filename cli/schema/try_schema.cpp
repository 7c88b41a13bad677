// The member "try"; try/section.cpp reads it, docs/try.md says more.
#include "cli/schema/scenario_schema.hpp"
#include "cli/schema/value_schema.hpp"

namespace ackboard {

Json try_schema() {
  const Json payload = {{"description", "What each job is sent as, with {id}, {number} or {uuid}."},
                        {"type", {"object", "string"}}};
  const Json jobs = {{"description", "How many jobs each run has."},
                     {"type", "integer"},
                     {"minimum", 1},
                     {"maximum", 100},
                     {"default", 3}};
  const Json replicas = {
      {"description", "Processes of an endpoint that run at once; 2 with a database, else 1."},
      {"type", "integer"},
      {"minimum", 1},
      {"maximum", 2}};
  const Json environment = {
      {"description", "More variables for it; {provider}, {port} and {queue_port} are filled in."},
      {"type", "object"},
      {"additionalProperties", {{"type", "string"}}}};
  return {
      {"description", "How `ackboard try` puts a consumer of yours in the place of a part of this board."},
      {"type", "object"},
      {"properties",
       {{"part", words_schema("The part of the board that it stands for.")},
        {"webhook", words_schema("Where it takes events: /webhook, or a whole address.")},
        {"queue", words_schema("Or: the queue that it reads from.")},
        {"broker", words_schema("A RabbitMQ on this machine; one is started if this is not given.")},
        {"database", words_schema("A PostgreSQL on this machine, whose commits are watched.")},
        {"secret", words_schema("Signs the events, as Stripe does.")},
        {"payload", payload},
        {"effects", words_schema("A command that prints how often each job had its effect: `id count`.")},
        {"jobs", jobs},
        {"replicas", replicas},
        {"environment", environment}}},
      {"additionalProperties", false}};
}

}  // namespace ackboard
