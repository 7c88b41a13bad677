-- Prints the data of each unfinished job of a BullMQ queue, for `ackboard try --unfinished`:
--
--     redis-cli --eval bullmq_unfinished.lua , bull:QUEUE
local queue, jobs = ARGV[1] .. ":", {}

local function add_jobs(command, state)
  for _, id in ipairs(redis.call(command, queue .. state, 0, -1)) do
    table.insert(jobs, id .. " " .. (redis.call("HGET", queue .. id, "data") or ""))
  end
end

for _, state in ipairs({"wait", "paused", "active"}) do add_jobs("LRANGE", state) end
for _, state in ipairs({"delayed", "prioritized", "waiting-children"}) do add_jobs("ZRANGE", state) end
return jobs
