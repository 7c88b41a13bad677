#include "try/services/proxy/resp.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <charconv>
#include <vector>

#include "try/core/limits.hpp"
#include "try/core/script_calls.hpp"

namespace ackboard::trial {

bool is_resp_command(std::string_view bytes) {
  const std::size_t end = bytes.find_first_not_of("0123456789", 1);
  return bytes.starts_with('*') && end != bytes.npos && end > 1 && bytes.substr(end).starts_with("\r\n$");
}

std::size_t resp_size(std::string_view bytes) {
  constexpr std::string_view kSubject = "a Redis command or reply";
  std::size_t size = 0;
  for (std::uint64_t values = 1, read = 0; values > 0; --values) {
    check_limit(kSubject, read++, limits::kValues);
    const std::size_t end = bytes.find('\n', size);
    check_limit(kSubject, std::min(end, bytes.size()), limits::kMessage);
    if (end == bytes.npos) return 0;
    const char type = bytes[size];
    std::uint32_t count = 0;  // a null has the count -1, and no content
    const bool has_count =
        end > size && std::from_chars(&bytes[size + 1], &bytes[end], count).ec == std::errc();
    size = end + 1;
    if (!has_count) continue;
    if (type == '$' || type == '=' || type == '!') size += std::size_t{count} + 2;
    if (type == '*' || type == '~' || type == '>') values += count;
    if (type == '%' || type == '|') values += 2ULL * count + (type == '|' ? 1 : 0);
  }
  check_limit(kSubject, size, limits::kMessage);
  return size <= bytes.size() ? size : 0;
}

std::string resp_command(std::string_view command) {
  constexpr std::size_t kLongestName = 32;
  for (int lines = command.starts_with('*') ? 2 : 0; lines > 0; --lines)
    command.remove_prefix(command.find('\n') + 1);
  return boost::to_upper_copy(
      std::string(command.substr(0, std::min(kLongestName, command.find_first_of(" \r\n")))));
}

bool is_resp_housekeeping(const std::string& name) {
  constexpr std::string_view kNames = " AUTH CLIENT COMMAND CONFIG HELLO INFO MULTI PING QUIT SCRIPT SELECT ";
  return kNames.find(" " + name + " ") != kNames.npos;
}

bool is_resp_read(const std::string& name) {
  constexpr std::string_view kNames =
      " BITCOUNT BITFIELD_RO BITPOS DBSIZE DISCARD DUMP ECHO EVALSHA_RO EVAL_RO EXISTS EXPIRETIME "
      "FCALL_RO GEODIST GEOHASH GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE "
      "HEXISTS HGET HGETALL HKEYS HLEN HMGET HRANDFIELD HSCAN HSTRLEN HVALS JSON.GET KEYS LCS LINDEX LLEN "
      "LOLWUT LPOS LRANGE MGET PEXPIRETIME PFCOUNT PTTL PUBLISH RANDOMKEY SCAN SCARD SDIFF SINTER "
      "SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO SPUBLISH SRANDMEMBER SSCAN STRLEN SUBSTR SUNION "
      "TIME TOUCH TTL TYPE UNWATCH WAIT WATCH XINFO XLEN XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT "
      "ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK "
      "ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION "
      "ARCOUNT ARGET ARGETRANGE ARGREP ARINFO ARLASTITEMS ARLEN ARMGET ARNEXT AROP ARSCAN DIGEST HEXPIRETIME "
      "HPEXPIRETIME HPTTL HTTL MEMORY OBJECT PUBSUB VCARD VDIM VEMB VGETATTR VINFO VISMEMBER VLINKS "
      "VRANDMEMBER VRANGE VSIM ";
  return kNames.find(" " + name + " ") != kNames.npos;
}

std::vector<std::string> databases_selected_in(const std::string& script) {
  constexpr std::string_view kCall = "('select',";
  constexpr std::size_t kLongestArgument = 8;
  std::string text = boost::to_lower_copy(script);
  std::erase_if(text, [](char each) { return static_cast<unsigned char>(each) <= ' '; });
  std::ranges::replace(text, '"', '\'');
  std::vector<std::string> databases;
  for (std::size_t at = text.find(kCall); at != text.npos; at = text.find(kCall, at + 1)) {
    std::string argument = text.substr(at + kCall.size(), kLongestArgument);
    std::erase(argument, '\'');
    const std::size_t end = argument.find_first_not_of("0123456789");
    databases.push_back(end != argument.npos && argument[end] == ')' ? argument.substr(0, end) : "?");
  }
  return databases;
}

std::vector<std::string> resp_words(std::string_view command) {
  std::vector<std::string> words;
  if (!command.starts_with('*')) {
    boost::split(words, command, boost::is_space());
    std::erase(words, "");
    return words;
  }
  for (command.remove_prefix(command.find('\n') + 1); command.starts_with('$') && resp_size(command) > 0;
       command.remove_prefix(resp_size(command))) {
    const std::size_t start = command.find('\n') + 1;
    words.emplace_back(command.substr(start, resp_size(command) - start - 2));
  }
  return words;
}

std::string resp_key(const std::vector<std::string>& words, const std::string& command) {
  const std::size_t key = is_script_call(command) ? 3 : 1;
  return key < words.size() && (key == 1 || words[2] != "0") ? words[key] : "";
}

std::vector<std::string_view> resp_elements(std::string_view array) {
  std::vector<std::string_view> elements;
  if (!array.starts_with('*')) return elements;
  array.remove_prefix(array.find('\n') + 1);
  while (const std::size_t size = resp_size(array)) {
    elements.push_back(array.substr(0, size));
    array.remove_prefix(size);
  }
  return elements;
}

std::string resp_encoded(const std::vector<std::string>& command) {
  std::string bytes = "*" + std::to_string(command.size()) + "\r\n";
  for (const std::string& word : command)
    bytes.append("$").append(std::to_string(word.size())).append("\r\n").append(word) += "\r\n";
  return bytes;
}

}  // namespace ackboard::trial
