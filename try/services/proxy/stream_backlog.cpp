#include "try/services/proxy/stream_backlog.hpp"

#include <algorithm>
#include <cstdlib>

#include "try/core/facts.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {
namespace {

std::string text_of_bulk_string(std::string_view value) {
  const std::vector<std::string> words = resp_words("*1\r\n" + std::string(value));
  return words.empty() ? "" : words.front();
}

}  // namespace

std::vector<StreamGroup> stream_groups_in(std::string_view reply) {
  std::vector<StreamGroup> groups;
  for (const std::string_view each : resp_elements(reply)) {
    const std::vector<std::string_view> fields = resp_elements(each);
    StreamGroup& group = groups.emplace_back();
    for (std::size_t i = 0; i + 1 < fields.size(); i += 2) {
      const std::string name = text_of_bulk_string(fields[i]);
      if (name == "name") group.name = text_of_bulk_string(fields[i + 1]);
      if (name == "last-delivered-id") group.last_delivered = text_of_bulk_string(fields[i + 1]);
    }
  }
  return groups;
}

StreamBacklog::Position StreamBacklog::position_of(const std::string& id) {
  return {std::strtoull(id.c_str(), nullptr, 10),
          std::strtoull(id.c_str() + (id.find('-') + 1), nullptr, 10)};
}

void StreamBacklog::add(const StreamGroup& group, std::string_view pending) {
  const Position last = position_of(group.last_delivered);
  delivered_ = std::min(delivered_.value_or(last), last);
  for (const std::string_view entry : resp_elements(pending)) {
    if (const std::vector<std::string> words = resp_words(entry); !words.empty())
      pending_.insert(words.front());
  }
}

std::string StreamBacklog::state_of(const std::string& id) const {
  if (pending_.contains(id)) return kClaimedEntry;
  return delivered_ && position_of(id) <= *delivered_ ? "" : "waiting";
}

}  // namespace ackboard::trial
