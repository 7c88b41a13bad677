#include "try/services/aws/aws_variables.hpp"

#include "try/core/net/address.hpp"

namespace ackboard::trial {

std::string aws_region(const TrialOptions& options) {
  Variables given = given_variables(options);
  for (const char* const name : {"AWS_REGION", "AWS_DEFAULT_REGION"}) {
    if (!given[name].empty()) return given[name];
  }
  return "us-east-1";
}

void add_aws_variables(Variables& variables, const std::string& endpoint, const TrialOptions& options) {
  variables["AWS_ENDPOINT_URL"] = variables["AWS_ENDPOINT_URL_SQS"] = endpoint;
  // The endpoint of one service would win, and lead past the proxy.
  const Url emulator(options.setting("emulator"));
  for (const InheritedVariable& each : inherited_variables(options)) {
    if (!each.name.starts_with("AWS_ENDPOINT_URL_") || !is_exportable(each.name)) continue;
    const Url url(each.value);
    if (url.port == emulator.port &&
        (url.host == emulator.host || (is_loopback(url.host) && is_loopback(emulator.host))))
      variables[each.name] = endpoint;
  }
  variables["AWS_REGION"] = variables["AWS_DEFAULT_REGION"] = aws_region(options);
  variables["AWS_ACCESS_KEY_ID"] = variables["AWS_SECRET_ACCESS_KEY"] = variables["AWS_SESSION_TOKEN"] =
      "ackboard";
  variables["AWS_EC2_METADATA_DISABLED"] = "true";
  variables["AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"] = "false";
}

}  // namespace ackboard::trial
