#include "try/sources/enqueue/queue_libraries.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "io/text/shell_words.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/temporary_redis.hpp"

namespace ackboard::trial {
namespace {

// A new worker checks for stalled jobs at once. It recovers those that an earlier check has marked, and that
// have no lock.
constexpr const char* kExpireBullMq = R"(
local queue = ARGV[1]
for _, id in ipairs(redis.call("LRANGE", queue .. "active", 0, -1)) do
  redis.call("DEL", queue .. id .. ":lock")
  redis.call("SADD", queue .. "stalled", id)
end
return redis.call("DEL", queue .. "stalled-check"))";

constexpr const char* kExpireBullMqInPostgres = R"(
update bullmq.job set locked_until_ms = 0, stalled_marked = true where queue = :'queue'
  and id in (select id from bullmq.job where queue = :'queue' and state = 'active' for update skip locked);
delete from bullmq.meta where queue = :'queue' and field = 'stalled-check')";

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

}  // namespace

QueueLibrary library_for(const QueueEntry& entry, const QueueWatch& watch, const TrialOptions& options) {
  if (entry.library == nullptr) return {};
  const std::string& name = entry.library->name;
  if (name != "BullMQ" && name != "pg-boss") return {name};
  const RowValues& row = entry.row.after;
  for (const auto& [store, address] : options.pairs("proxy")) {
    if (store != entry.row.place.store) continue;
    const Url url = proxied_url(address);
    const std::string server = "redis://" + url.credentials + url.host + ":" +
                               std::to_string(url.port.value_or(0)) + "/" +
                               watch.database_of(entry.row.place);
    const std::string& key = row.at("key");
    return {name, shell_word(redis_program("cli")) + " -u " + shell_word(server) + " eval " +
                      shell_word(kExpireBullMq) + " 0 " + shell_word(key.substr(0, key.rfind(':') + 1))};
  }
  // psql substitutes variables only in its input.
  const bool is_bullmq = name == "BullMQ";
  return {name,
          "printf %s " + shell_word(is_bullmq ? kExpireBullMqInPostgres : kExpirePgBoss) + " | " +
              kPostgres.client_command(database_of(options)) +
              " -v queue=" + shell_word(row.at(entry.library->queue.front())),
          is_bullmq};
}

}  // namespace ackboard::trial
