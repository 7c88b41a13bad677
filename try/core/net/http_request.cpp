#include "try/core/net/http_request.hpp"

#include <boost/beast/core/string.hpp>

namespace ackboard::trial {

std::string HttpRequest::field(std::string_view name) const {
  for (const auto& [each, value] : fields) {
    if (boost::beast::iequals({each.data(), each.size()}, {name.data(), name.size()})) return value;
  }
  return "";
}

}  // namespace ackboard::trial
