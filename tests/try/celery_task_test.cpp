#include "try/sources/rabbitmq/celery_task.hpp"

#include "tests/support/catch.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial::celery_task_test {

TEST_CASE("each Celery message for a payment has its own task ID") {
  constexpr JobId kJob = 123'456'789;
  const std::string task = fill_template(celery_task("shop.charge", R"(["{id}"])", true), kJob);
  CHECK(is_celery_task(task));
  CHECK(with_task_id(task, kJob, 1) ==
        R"({"task": "shop.charge", "id": "10000001-0000-4000-8000-000123456789", )"
        R"("kwargs": {}, "args": ["try-123456789"]})");
  CHECK(with_task_id(task, kJob, 2) != with_task_id(task, kJob, 1));
  CHECK(with_task_id(R"({"id": 7})", kJob, 1) == R"({"id": 7})");
}

TEST_CASE("a Celery task for SQS is the text in an envelope that names its queue") {
  const std::string task = celery_task("shop.charge", R"(["a \" b"])", true);
  const Fields envelope = Fields::parse(in_celery_envelope(task, "payments"));
  CHECK(text_at(envelope, "body") == task);
  CHECK(text_at(envelope, "content-type") == "application/json");
  CHECK(field_along(envelope, "properties.delivery_info.routing_key") == "payments");
}

}  // namespace ackboard::trial::celery_task_test
