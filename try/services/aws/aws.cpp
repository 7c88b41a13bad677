#include "try/services/aws/aws.hpp"

#include "try/services/aws/aws_proxy.hpp"

namespace ackboard::trial {
namespace {

bool can_be_throttled(const std::string& operation, const std::vector<std::string>& /*all*/) {
  return operation.ends_with(" dynamodb") || operation.ends_with(" sns") || operation.ends_with(" events");
}

constexpr std::array kAwsErrors{
    ServiceError{.trace = "The service denies access, which SDKs do not retry.", .can_last = true},
    ServiceError{.trace = "The service returns its throttling error, which has status 400.",
                 .kind = ErrorKind::rate_limited,
                 .can_last = true,
                 .fits = can_be_throttled}};
constexpr std::array kAwsItemErrors{ServiceError{
    .trace =
        "The last item fails. A batch still gets status 200, and a transaction is canceled for a conflict."}};

constexpr InjectionPoint kAwsRequestPoint{MomentKind::aws_requested,
                                          PointFaults::none,
                                          "at the AWS request",
                                          "when it called an AWS service for {}",
                                          "Your consumer calls an AWS service for {}",
                                          "call for {}",
                                          false,
                                          kAwsErrors};

constexpr std::array kAwsPoints{
    kAwsRequestPoint, kAwsRequestPoint.unnamed(MomentKind::unnamed_aws),
    InjectionPoint{MomentKind::aws_item, PointFaults::none, "at the AWS item",
                   "for one item of a batch or transaction for {}", "The call has a list of items for {}",
                   "items for {}", false, kAwsItemErrors}};

std::unique_ptr<Service> make_aws_proxy(const ServiceContext& context) {
  if (context.options.setting("emulator").empty() ||
      source_has(context.options, SourceProperty::uses_aws_api))
    return nullptr;
  return std::make_unique<AwsProxy>(context);
}

}  // namespace

const ServiceKind Aws::kKind{{"AWS", "the AWS service", kAwsPoints}, make_aws_proxy};

}  // namespace ackboard::trial
