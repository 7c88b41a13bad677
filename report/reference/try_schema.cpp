// The member "try"; try/model/section.cpp reads it, docs/try.md says more.
#include "report/reference/scenario_schema.hpp"
#include "report/reference/value_schema.hpp"
#include "try/core/allowance.hpp"
#include "try/core/workload.hpp"
#include "try/kinds.hpp"

namespace ackboard {

Json try_schema() {
  Json members = {{"part", words_schema("The component of the board that your consumer implements.")}};
  for (const trial::OptionSpec& option : trial::text_options()) {
    const Json object_or_text = {{"description", option.schema_description}, {"type", {"object", "string"}}};
    members[option.name] =
        option.value_name == "JSON" ? object_or_text : words_schema(option.schema_description);
    if (option.form == trial::OptionSpec::Form::flag)
      members[option.name] = {{"description", option.schema_description}, {"type", "boolean"}};
    if (option.form == trial::OptionSpec::Form::hosts)
      members[option.name] = {{"description", option.schema_description},
                              {"type", {"object", "array", "string"}},
                              {"items", {{"type", "string"}}},
                              {"additionalProperties", {{"type", {"boolean", "string", "object"}}}}};
    if (option.form == trial::OptionSpec::Form::pairs)
      members[option.name] = {{"description", option.schema_description},
                              {"type", "object"},
                              {"additionalProperties", {{"type", {"string", "integer", "boolean"}}}}};
  }
  const Json message = {
      {"body",
       {{"description", "JSON, a text or @FILE. The default is the usual message."},
        {"type", {"object", "array", "string"}}}},
      {"event", words_schema("The type of a built-in Stripe event, instead of a body.")},
      {"headers", {{"description", "Headers beside the usual ones."}, {"type", "object"}}},
      {"optional", {{"description", "Whether the message may never come."}, {"type", "boolean"}}},
      {"path", words_schema("The path of the request, instead of the usual one.")},
      {"method", words_schema("The method of the request. The default is POST.")}};
  members["strict"] = {
      {"description",
       "It has no effect, because every trial fails if an unreadable message holds up good ones."},
      {"type", "boolean"},
      {"deprecated", true}};
  members["payload"]["type"].push_back("array");  // the arguments of a task
  members["sequence"].update(
      {{"type", {"array", "string"}},
       {"minItems", 2},
       {"maxItems", trial::kLongestSequence},
       {"items", {{"type", "object"}, {"properties", message}, {"additionalProperties", false}}}});
  members["contract"]["additionalProperties"] = false;
  Json& contract = members["contract"]["properties"];
  contract["effects"] = {
      {"description",
       "By place, a number of requests or new rows, the change of a number, or a final value."},
      {"type", "object"},
      {"additionalProperties", {{"type", {"number", "string", "boolean", "object"}}}}};
  contract["accept"] = {
      {"description", "By place, the differences that a fault may cause."},
      {"type", "object"},
      {"additionalProperties", {{"type", "array"}, {"items", {{"enum", trial::kAllowanceNames}}}}}};
  const auto words = [](const char* description) {
    return Json{{"description", description}, {"type", "array"}, {"items", {{"type", "string"}}}};
  };
  members["command"] = words("The command that starts your consumer, one word in each item.");
  members["required"] = words(
      "What the command line must add, such as `--env API_TOKEN`. --save and --review list the options with "
      "secrets "
      "here.");
  members["allow_hosts"] =
      words("The servers that a trial may reach: a host, a host and its port, or a Unix socket.");
  members["faults"] = {{"description", "The number of faults in one run. With 2, pairs are tested too."},
                       {"type", "integer"},
                       {"minimum", 1},
                       {"maximum", 2}};
  members["parallel"] = {
      {"description",
       "The number of copies of your consumer that share the faults. Each has its own stores."},
      {"type", "integer"},
      {"minimum", 1},
      {"maximum", trial::kMostCopies},
      {"default", 1}};
  members["wait"] =
      words_schema("How long to delay a provider response and to wait for retries, such as \"10 s\".");
  members["watch"] =
      words_schema("How long to watch for late work after the fault-free run, such as \"10 s\".");
  members["budget"] = words_schema("The time after which the trial stops, such as \"10 min\".");
  members["jobs"] = {{"description", "The number of payments in each run."},
                     {"type", "integer"},
                     {"minimum", 1},
                     {"maximum", 100},
                     {"default", 3}};
  members["replicas"] = {{"description",
                          "The number of endpoint processes that run at once. The default is 2 with a "
                          "database, a proxy or an emulator, otherwise 1."},
                         {"type", "integer"},
                         {"minimum", 1},
                         {"maximum", 2}};
  members["environment"] = {{"description",
                             "Extra environment variables for your consumer. Ackboard substitutes "
                             "placeholders such as {provider}, {port} and {queue_port}."},
                            {"type", "object"},
                            {"additionalProperties", {{"type", "string"}}}};
  return {{"description",
           "Options for `ackboard try`, which tests your real consumer and compares it with this board."},
          {"type", "object"},
          {"properties", members},
          {"additionalProperties", false}};
}

}  // namespace ackboard
