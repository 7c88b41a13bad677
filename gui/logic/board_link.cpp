#include "gui/logic/board_link.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <cstdint>
#include <expected>
#include <span>
#include <vector>

#include "gui/logic/deflate.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "levels/level/board_code.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kLinkNumberBytes = 4;

void append_big_endian(std::vector<std::uint8_t>& bytes, std::uint32_t number) {
  for (std::uint32_t shift = 32; shift > 0; shift -= 8)
    bytes.push_back(static_cast<std::uint8_t>(number >> (shift - 8)));
}

std::uint32_t big_endian(std::span<const std::uint8_t> bytes) {
  std::uint32_t number = 0;
  for (const std::uint8_t byte : bytes) number = (number << 8U) | byte;
  return number;
}

std::uint32_t link_checksum(std::span<const std::uint8_t> bytes) {
  return XXH32(bytes.data(), bytes.size(), 0);
}

std::unexpected<std::string> damaged_link() {
  return std::unexpected(say("The link is damaged or cut off. Copy all of it, or ask for the file."));
}

std::unexpected<std::string> oversized_link() {
  return std::unexpected(say("The board in this link is too large. Ask for the file."));
}

std::string_view level_in_query(std::string_view address) {
  for (const std::string_view key : {"?level=", "&level="}) {
    const std::size_t at = address.find(key);
    if (at == std::string_view::npos) continue;
    address.remove_prefix(at + key.size());
    return address.substr(0, address.find('&'));
  }
  return {};
}

}  // namespace

std::optional<std::string> scenario_code(const SharedScenario& shared) {
  const std::string payload = shared.variant + '\0' + shared.text;
  if (payload.size() > kLargestSharedScenario) return std::nullopt;
  std::vector<std::uint8_t> bytes;
  append_big_endian(bytes, static_cast<std::uint32_t>(payload.size()));
  const std::vector<std::uint8_t> compressed = deflated(payload);
  bytes.insert(bytes.end(), compressed.begin(), compressed.end());
  append_big_endian(bytes, link_checksum(bytes));
  std::string code = std::string(kScenarioCodeStart) + base64url(bytes);
  if (code.size() > kLongestScenarioCode) return std::nullopt;
  return code;
}

bool looks_like_scenario_code(std::string_view text) {
  // Without its third letter, it starts like the code of a solution.
  if (text.size() < 3 || (text[2] != 'S' && text[2] != 's')) return false;
  return looks_like_code(std::string(text.substr(0, 16)).erase(2, 1));
}

std::expected<SharedScenario, std::string> decode_scenario(std::string_view code) {
  if (!code.starts_with(kScenarioCodeStart)) {
    if (!code.starts_with("ABS") || !looks_like_scenario_code(code)) return damaged_link();
    return std::unexpected(say("This is a code of another version; this one reads codes that begin with {1}.",
                               {in_quotes(kScenarioCodeStart)}));
  }
  if (code.size() > kLongestScenarioCode) return oversized_link();
  const auto bytes = bytes_of_base64url(code.substr(kScenarioCodeStart.size()));
  if (!bytes || bytes->size() <= 2 * kLinkNumberBytes) return damaged_link();
  const std::span<const std::uint8_t> all(*bytes);
  const std::span<const std::uint8_t> checked = all.first(all.size() - kLinkNumberBytes);
  if (link_checksum(checked) != big_endian(all.last(kLinkNumberBytes))) return damaged_link();
  const std::uint32_t size = big_endian(checked.first(kLinkNumberBytes));
  if (size > kLargestSharedScenario) return oversized_link();
  const std::optional<std::string> payload = inflated(checked.subspan(kLinkNumberBytes), size);
  const std::size_t end = payload ? payload->find('\0') : std::string::npos;
  if (!payload || end == std::string::npos) return damaged_link();
  return SharedScenario{payload->substr(0, end), payload->substr(end + 1)};
}

LinkParts link_parts(std::string_view text) {
  std::string joined(text);
  std::erase_if(joined,
                [](char each) { return each == ' ' || each == '\t' || each == '\r' || each == '\n'; });
  constexpr std::string_view kAround = "<>()[]\"'`.,;!";
  std::string_view link = joined;
  link.remove_prefix(std::min(link.find_first_not_of(kAround), link.size()));
  link = link.substr(0, link.find_last_not_of(kAround) + 1);
  const std::size_t hash = link.find('#');
  const std::string_view level = level_in_query(link.substr(0, hash));
  if (hash != std::string_view::npos) return {std::string(level), std::string(link.substr(hash + 1))};
  return {std::string(level), std::string(level.empty() ? link : std::string_view())};
}

bool looks_like_link(std::string_view text) {
  const LinkParts parts = link_parts(text);
  return text.starts_with('#') || !parts.level.empty() || looks_like_code(parts.code) ||
         looks_like_scenario_code(parts.code);
}

}  // namespace ackboard
