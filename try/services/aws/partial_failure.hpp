// Fails the last item of a batch, which AWS reports in a response with status 200. This does no I/O.
//
// Sources: the API references of BatchWriteItem, BatchGetItem, PutEvents, PublishBatch and SendMessageBatch.
#pragma once

#include "try/services/aws/aws_call.hpp"

namespace ackboard::trial {

// DynamoDB processes at least one item or else returns an error, so its batch needs two.
bool can_fail_partly(const AwsCall& call);

// These need a call that can fail partly. The new body is empty if no item remains.
std::string without_last_item(const AwsCall& call);
// Adds the failure to the response for the remaining items, which is empty if there were none.
std::string with_last_item_failed(const AwsCall& call, const std::string& response);

}  // namespace ackboard::trial
