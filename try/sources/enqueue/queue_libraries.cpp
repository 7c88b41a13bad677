#include "try/sources/enqueue/queue_libraries.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>

#include "try/services/postgres/postgres.hpp"
#include "try/services/proxy/temporary_redis.hpp"

namespace ackboard::trial {
namespace {

// Each queue has a counter with the key "PREFIX:QUEUE:id".
constexpr const char* kListBullMq = R"(
local jobs = {}
for _, counter in ipairs(redis.call("KEYS", "*:id")) do
  local queue = counter:sub(1, -3)
  for _, state in ipairs({"wait", "paused", "active", "delayed", "prioritized", "waiting-children"}) do
    local read = ({list = "LRANGE", zset = "ZRANGE"})[redis.call("TYPE", queue .. state).ok]
    for _, id in ipairs(read and redis.call(read, queue .. state, 0, -1) or {}) do
      local data = redis.call("HGET", queue .. id, "data")
      if data then table.insert(jobs, queue .. "\t" .. id .. " " .. data) end
    end
  end
end
return jobs)";

// A new worker checks for stalled jobs at once. It recovers those that an earlier check has marked, and that
// have no lock.
constexpr const char* kExpireBullMq = R"(
local queue = ARGV[1]
for _, id in ipairs(redis.call("LRANGE", queue .. "active", 0, -1)) do
  redis.call("DEL", queue .. id .. ":lock")
  redis.call("SADD", queue .. "stalled", id)
end
return redis.call("DEL", queue .. "stalled-check"))";

constexpr const char* kListBullMqInPostgres =
    R"(select queue || E'\t' || id || ' ' || data::text from bullmq.job where state not in ('completed', 'failed'))";
constexpr const char* kExpireBullMqInPostgres = R"(
update bullmq.job set locked_until_ms = 0, stalled_marked = true where queue = :'queue'
  and id in (select id from bullmq.job where queue = :'queue' and state = 'active' for update skip locked);
delete from bullmq.meta where queue = :'queue' and field = 'stalled-check')";

// A worker may recover jobs from the dead-letter queue, so they count for their first queue. One that nobody
// has taken within 10 s does not.
constexpr const char* kListPgBoss = R"(
select coalesce(origin.name, job.name) || E'\t' || id || ' ' || coalesce(data::text, '') from pgboss.job
  left join pgboss.queue origin on origin.dead_letter = job.name and origin.name = :'queue'
  where state < 'completed' and (origin.name is null or state > 'created' or job.created_on > now() - interval '10 s'))";
// A paused worker may hold the lock on its job's row.
constexpr const char* kExpirePgBoss = R"(
with expired as (update pgboss.job
  set state = (case when retry_count < retry_limit then 'retry' else 'failed' end)::pgboss.job_state
  where id in (select id from pgboss.job where state = 'active'
    and name in (:'queue', (select dead_letter from pgboss.queue where name = :'queue')) for update skip locked)
  returning state, dead_letter, data)
insert into pgboss.job (name, data, retry_limit)
  select queue.name, data, coalesce(queue.retry_limit, 2) from expired
  join pgboss.queue on queue.name = expired.dead_letter where state = 'failed')";

QueueLibrary bullmq_at(const std::string& url) {
  const std::string eval = shell_word(redis_program("cli")) + " -u " + shell_word(url) + " eval ";
  return {"BullMQ", eval + shell_word(kListBullMq) + " 0", eval + shell_word(kExpireBullMq) + " 0 \"$QUEUE\"",
          true};
}

// psql substitutes variables only in its input.
QueueLibrary in_postgres(const DatabaseAddress& database, const QueueLibrary& sql) {
  const std::string psql = " | " + kPostgres.client_command(database) + " -v queue=\"$QUEUE\"";
  return {sql.name, "printf %s " + shell_word(sql.list) + psql, "printf %s " + shell_word(sql.expire) + psql,
          sql.renews_locks};
}

}  // namespace

std::vector<QueueLibrary> possible_libraries(const TrialOptions& options) {
  std::vector<QueueLibrary> libraries;
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (address.starts_with("redis://")) libraries.push_back(bullmq_at(address));
    if (address.find("://") == std::string::npos && boost::icontains(name, "redis"))
      libraries.push_back(bullmq_at("redis://" + address));
  }
  if (const DatabaseAddress database = database_of(options); database_kind_of(database) == &kPostgres) {
    libraries.push_back(in_postgres(database, {"pg-boss", kListPgBoss, kExpirePgBoss}));
    libraries.push_back(
        in_postgres(database, {"BullMQ", kListBullMqInPostgres, kExpireBullMqInPostgres, true}));
  }
  return libraries;
}

std::string shell_word(const std::string& text) {
  return "'" + boost::replace_all_copy(text, "'", "'\\''") + "'";
}

}  // namespace ackboard::trial
