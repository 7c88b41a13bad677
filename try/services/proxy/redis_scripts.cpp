#include "try/services/proxy/redis_scripts.hpp"

#include <openssl/sha.h>

#include <array>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>

namespace ackboard::trial {
namespace {

// The script stands between these two. The server itself refuses its first write, and a message is no write.
constexpr const char* kBeforeDryRun = R"(local ackboard = {redis = redis}
function ackboard.call(name, ...)
  if not ackboard.write and string.find(string.upper(name), "PUBLISH") then return 0 end
  local reply = not ackboard.write and ackboard.redis.pcall(name, ...)
  if type(reply) == "table" and string.find(reply.err or "", "Write commands") then ackboard.write = name end
  if ackboard.write then error("stopped") end
  return reply
end
local redis = setmetatable({call = ackboard.call, pcall = ackboard.call}, {__index = redis})
local server = redis
pcall(function()
)";
constexpr const char* kAfterDryRun = R"(
end)
return {ok = "first write " .. (ackboard.write or "GET")})";

}  // namespace

std::string script_digest(const std::string& script) {
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  SHA1(reinterpret_cast<const unsigned char*>(script.data()), script.size(), digest.data());
  return boost::algorithm::hex_lower(std::string(digest.begin(), digest.end()));
}

void RedisScripts::note_text(const std::string& command, const Words& words) {
  constexpr std::size_t kMostScripts = 500;
  if (words.size() < 3 || texts_.size() == kMostScripts) return;
  if (command == "EVAL") texts_.try_emplace(script_digest(words[1]), words[1]);
  if (command == "SCRIPT") texts_.try_emplace(script_digest(words[2]), words[2]);
}

RedisScripts::Words RedisScripts::dry_run_of(const std::string& command, Words words) const {
  const auto known = texts_.find(command == "EVAL" ? script_digest(words.at(1)) : words.at(1));
  words[0] = command + "_RO";
  if (known == texts_.end()) return words;
  const std::string& text = known->second;
  // Redis judges a script with a shebang by its flags, before it runs.
  const std::string flags = text.starts_with("#!") ? text.substr(0, text.find('\n')) : "";
  if (!flags.empty() && !boost::contains(flags, "allow-oom")) return words;
  words[0] = "EVAL_RO";
  words[1] = kBeforeDryRun + text.substr(flags.size()) + kAfterDryRun;
  return words;
}

// If the script's text is unknown, the error shows only that it writes. DEL stands for that write.
std::optional<std::string> RedisScripts::first_write_in(std::string_view reply) {
  constexpr std::string_view kStart = "+first write ";
  if (reply.starts_with(kStart))
    return boost::to_upper_copy(std::string(reply.substr(kStart.size(), reply.find('\r') - kStart.size())));
  if (!reply.starts_with('-')) return "GET";
  if (boost::contains(reply, "with write flag")) return "SET";
  if (boost::contains(reply, "Write commands")) return "DEL";
  return std::nullopt;
}

}  // namespace ackboard::trial
