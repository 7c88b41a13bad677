#include "try/sources/rabbitmq/celery_task.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "try/services/provider/fields.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kTaskIdPlaceholder = "{celery_task_id}";

}  // namespace

// Version 1 of Celery's message protocol needs no headers, and current workers still accept it.
std::string celery_task(const std::string& name, const std::string& arguments, bool are_positional) {
  return R"({"task": )" + json_text(name) + R"(, "id": ")" + kTaskIdPlaceholder +
         (are_positional ? R"(", "kwargs": {}, "args": )" : R"(", "args": [], "kwargs": )") + arguments + '}';
}

std::string in_celery_envelope(const std::string& task, const std::string& queue) {
  return R"({"content-type": "application/json", "content-encoding": "utf-8", "headers": {}, )"
         R"("properties": {"delivery_info": {"exchange": "", "routing_key": )" +
         json_text(queue) + R"(}}, "body": )" + json_text(task) + '}';
}

bool is_celery_task(const std::string& payload) {
  return payload.find(kTaskIdPlaceholder) != std::string::npos;
}

std::string with_task_id(const std::string& payload, JobId job, std::uint32_t message) {
  constexpr std::uint32_t kEightDigits = 10'000'000;
  const std::string first_group = std::to_string(kEightDigits + (message % kEightDigits));
  return boost::replace_first_copy(payload, kTaskIdPlaceholder,
                                   fill_template("{uuid}", job).replace(0, first_group.size(), first_group));
}

}  // namespace ackboard::trial
