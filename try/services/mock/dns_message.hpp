// The answer to a DNS query in the private network.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace ackboard::trial {

using ServedNames = std::function<bool(const std::string&)>;

// A served name has the address 127.0.0.1, and no other name exists. Returns an empty string for a packet
// that is not a query with one question.
std::string dns_response(std::string_view query, const ServedNames& is_served);

}  // namespace ackboard::trial
