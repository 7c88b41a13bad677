// CDK ends each logical ID with a hash. Imports once kept it in the names of files and parts, and scripts may
// still use those names.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace ackboard {

// "Orders" for "Orders1A2B3C4D". Any other name is returned as it is.
std::string without_cdk_hash(const std::string& name);

// Removes the hash from each name in the text that is a part only without it.
std::string with_short_cdk_names(std::string_view text,
                                 const std::function<bool(const std::string&)>& is_part);

// "out/Orders.json" for a missing "out/Orders1A2B3C4D.json", if it was imported from that queue. Otherwise
// `file`.
std::string renamed_cdk_file(const std::string& file);

}  // namespace ackboard
