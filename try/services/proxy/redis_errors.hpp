// The states in which Redis refuses commands. The lists follow the flags that COMMAND INFO shows in
// Redis 8.8.
#pragma once

#include "try/core/kind.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {

// An operation is "SET to redis". A script counts as Sight::acts_as, or else as a write that needs no memory.
inline bool is_redis_command_in(std::string_view names, const std::string& operation) {
  return names.find(" " + operation.substr(0, operation.find(' ')) + " ") != names.npos;
}

inline bool needs_redis_memory(const std::string& operation, const std::vector<std::string>& /*all*/) {
  return is_redis_command_in(
      " APPEND BITFIELD BITOP BLMOVE BRPOPLPUSH COPY DECR DECRBY GEOADD GEORADIUS GEORADIUSBYMEMBER "
      "GEOSEARCHSTORE GETSET HINCRBY HINCRBYFLOAT HMSET HSET HSETNX INCR INCRBY INCRBYFLOAT LINSERT LMOVE "
      "LPUSH LPUSHX LSET MSET MSETNX PFADD PFMERGE PSETEX RESTORE RPOPLPUSH RPUSH RPUSHX SADD SDIFFSTORE "
      "SET SETBIT SETEX SETNX SETRANGE SINTERSTORE SORT SUNIONSTORE XADD XSETID ZADD ZDIFFSTORE ZINCRBY "
      "ZINTERSTORE ZRANGESTORE ZUNIONSTORE ARINSERT ARMSET ARRING ARSET HSETEX INCREX MSETEX VADD "
      "XIDMPRECORD ",
      operation);
}

inline bool needs_redis_master(const std::string& operation, const std::vector<std::string>& /*all*/) {
  return !is_resp_read(operation.substr(0, operation.find(' ')));
}

inline bool needs_redis_data(const std::string& operation, const std::vector<std::string>& /*all*/) {
  return !is_redis_command_in(" DISCARD ECHO PUBLISH PUBSUB SPUBLISH TIME UNWATCH WATCH ", operation);
}

inline constexpr std::array kRedisErrors{
    ServiceError{.trace = "Redis is out of memory, and refuses the command (OOM).",
                 .message = "OOM command not allowed when used memory > 'maxmemory'.",
                 .fits = needs_redis_memory,
                 .state_of = ServiceId::redis},
    ServiceError{.trace = "Redis has become a replica, and refuses the write (READONLY).",
                 .can_last = true,
                 .message = "READONLY You can't write against a read only replica.",
                 .fits = needs_redis_master,
                 .state_of = ServiceId::redis},
    ServiceError{.trace = "Redis is loading its data, and refuses the command (LOADING).",
                 .can_last = true,
                 .message = "LOADING Redis is loading the dataset in memory",
                 .fits = needs_redis_data,
                 .state_of = ServiceId::redis}};

}  // namespace ackboard::trial
