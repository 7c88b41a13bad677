// Messages for Celery workers.
#pragma once

#include <string>

#include "try/core/job_ids.hpp"

namespace ackboard::trial {

// Returns the payload template of a task. `arguments` is the template of a JSON array, or else of an object.
std::string celery_task(const std::string& name, const std::string& arguments, bool are_positional);

// SQS has no properties, so Celery's transport expects them in an envelope around the task.
std::string in_celery_envelope(const std::string& task, const std::string& queue);

bool is_celery_task(const std::string& payload);

// Each call of delay() makes a new task ID, so each `message` number gives another one. The ID ends with the
// job's, so that a key which contains it names the job. Any other payload is returned unchanged.
std::string with_task_id(const std::string& payload, JobId job, std::uint32_t message);

}  // namespace ackboard::trial
