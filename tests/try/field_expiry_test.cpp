// The lifetimes of hash fields in a real Redis.
#include "tests/try/local_server.hpp"
#include "try/services/proxy/redis_snapshot.hpp"

namespace ackboard::trial::field_expiry_test {

Task<> read_fields(RedisReader& reader, JobId id, std::map<std::string, Millis>& fields, Snapshot& later) {
  Snapshot first;
  co_await reader.read(first);
  fields = co_await reader.expiring_fields(id);
  co_await reader.read(later);
}

TEST_CASE("a hash field that expires is found, and an older Redis stays readable", "[real]") {
  NEEDS("redis-server --version");
  const OwnRedis redis;
  const JobId id = JobIds().take();
  const std::string client = "redis-cli -p " + redis.port + " -n 2 ";
  REQUIRE(works(client + fill_template("hset seen {id} 1 kept-{id} 1 other 1", id)));
  const bool can_expire =
      works(client + fill_template("hexpire seen 600 fields 2 {id} other | grep -x 1", id));
  Loop loop;
  RedisReader reader(loop, "redis", Url("redis://127.0.0.1:" + redis.port + "/2"));
  std::map<std::string, Millis> fields;
  Snapshot later;
  loop.spawn(read_fields(reader, id, fields, later));
  loop.io().run();
  CHECK(later.unread.empty());
  REQUIRE(fields.size() == (can_expire ? 1U : 0U));
  if (can_expire)
    CHECK(
        std::chrono::ceil<std::chrono::minutes>(fields.at(fill_template("seen (field {id})", id))).count() ==
        10);
}

}  // namespace ackboard::trial::field_expiry_test
