// The requests that the proxy offers to a client, and the errors for those that it refuses.
#pragma once

#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {

// The response to ApiVersions. `is_understood` is false if the client asked in a newer version.
Fields offered_versions(bool is_understood);
std::string unknown_request_error(int key, int version);

}  // namespace ackboard::trial::kafka
