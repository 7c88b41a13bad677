// Reads a request to AWS. The lines of the input are its service, its target, its body and the response.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/aws/partial_failure.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  const std::string service(take_until(bytes, '\n')), target(take_until(bytes, '\n')),
      body(take_until(bytes, '\n'));
  const AwsCall call({"POST",
                      "/",
                      body,
                      {{"Authorization", "k/d/r/" + service + "/aws4_request"},
                       {"X-Amz-Target", target},
                       {"Content-Type", "x-www-form-urlencoded"}}});
  require_property(call.targets().size() + call.expressions().size() >= call.tables.size(),
                   "each table has a name");
  dynamo_value(request_fields(std::string(bytes)));
  if (!can_fail_partly(call)) return;
  without_last_item(call);
  const std::string response = with_last_item_failed(call, std::string(bytes));
  require_property(call.accepted_messages(response).size() <= call.messages.size(),
                   "a response adds no message");
}

}  // namespace ackboard::trial
