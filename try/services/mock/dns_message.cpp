// Follows RFC 1035, section 4.
#include "try/services/mock/dns_message.hpp"

#include <boost/algorithm/string/case_conv.hpp>

namespace ackboard::trial {

std::string dns_response(std::string_view query, const ServedNames& is_served) {
  using namespace std::string_view_literals;
  constexpr std::size_t kHeader = 12, kLongestLabel = 63;
  constexpr auto kIpv4 = "\0\1"sv, kIpv6 = "\0\x1c"sv;
  // The name of the question, the type A, the class IN, a lifetime of 60 s, and 127.0.0.1.
  constexpr auto kLoopbackRecord = "\xc0\x0c\0\1\0\1\0\0\0\x3c\0\4\x7f\0\0\1"sv;
  if (query.size() < kHeader || static_cast<unsigned char>(query[2]) > 1 || query.substr(4, 2) != "\0\1"sv)
    return "";
  std::string name;
  std::size_t end = kHeader;
  while (end < query.size() && query[end] != 0) {
    const std::size_t size = static_cast<unsigned char>(query[end]);
    if (size > kLongestLabel) return "";
    name.append(name.empty() ? "" : ".").append(query.substr(end + 1, size));
    end += size + 1;
  }
  if (end + 5 > query.size()) return "";
  const std::string_view type = query.substr(end + 1, 2);
  const bool exists = (type == kIpv4 || type == kIpv6) && is_served(boost::to_lower_copy(name));
  const bool has_record = exists && type == kIpv4;
  std::string response(query.substr(0, 2));
  response.append(exists ? "\x85\x80" : "\x85\x83").append("\0\1\0"sv).append(1, has_record ? '\1' : '\0');
  return response.append(4, '\0')
      .append(query.substr(kHeader, end + 5 - kHeader))
      .append(has_record ? kLoopbackRecord : "");
}

}  // namespace ackboard::trial
