// Ids of the jobs of a trial: new ones for every schedule, so that nothing need be cleaned up between two,
// and of a shape that is found again in whatever the guest sends or stores.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace ackboard::trial {

// Nine digits that fit into 32 bits: an order's number may be a column of integers.
using JobId = std::uint32_t;

class JobIds {
 public:
  JobIds();  // begins anywhere, so that two trials on one database do not meet

  JobId take() { return next_++; }

 private:
  JobId next_;
};

// "try-123456789".
std::string id_text(JobId id);

// The template with {id}, {number}, {uuid} and {objectid} filled in. {0x0a} stands for the byte 0x0a.
std::string fill_template(std::string_view text, JobId id);

// The other way round, for names that differ from job to job in its id alone.
std::string with_ids_named(std::string text, JobId id);

// The first id in the text, in any of these forms, that `is_known` says yes to.
std::optional<JobId> find_id(std::string_view text, const std::function<bool(JobId)>& is_known);

// The property message_id of a job in a queue.
inline constexpr std::string_view kMessageId = "amqp-message-{id}";

}  // namespace ackboard::trial
