#include "levels/level/board_code.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <expected>
#include <nlohmann/json.hpp>
#include <utility>

#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "levels/level/level.hpp"
#include "levels/level/retired.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

}  // namespace

std::string base64url(std::span<const std::uint8_t> bytes) {
  std::string text;
  std::uint32_t pending = 0, bits = 0;
  for (const std::uint8_t byte : bytes) {
    pending = (pending << 8U) | byte;
    for (bits += 8; bits >= 6; bits -= 6) text += kDigits[(pending >> (bits - 6)) & 63U];
  }
  if (bits > 0) text += kDigits[(pending << (6 - bits)) & 63U];
  return text;
}

std::optional<std::vector<std::uint8_t>> bytes_of_base64url(std::string_view text) {
  std::vector<std::uint8_t> bytes;
  std::uint32_t pending = 0, bits = 0;
  for (const char each : text) {
    const std::size_t digit = kDigits.find(each);
    if (digit == std::string_view::npos) return std::nullopt;
    pending = (pending << 6U) | static_cast<std::uint32_t>(digit);
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push_back(static_cast<std::uint8_t>(pending >> bits));
  }
  const bool rest_is_zero = (pending & ((1U << bits) - 1U)) == 0;
  return bits < 6 && rest_is_zero ? std::optional(std::move(bytes)) : std::nullopt;
}

namespace {

using Json = nlohmann::json;
using Bytes = std::vector<std::uint8_t>;

constexpr std::size_t kChecksumBytes = 4;
constexpr std::size_t kLongestCode = 4096;  // keeps a wrong text from nesting deep
constexpr std::string_view kDamaged =
    later("The code is damaged: a character is wrong, missing or too many.");

// Numbers in base units and names, never the texts that people read: those may get nicer one day.
// A step is its name, or its name and what it states.
Json json_of(const HandlerStep& step) {
  Json stated = Json::object();
  const auto add = [&](const char* name, const auto& value, std::span<const std::string_view> words) {
    if (value) stated[name] = report_name(words[static_cast<std::size_t>(*value)], NameScope::word);
  };
  if (!step.name.empty()) stated["name"] = step.name;
  if (!step.to.empty()) stated["to"] = step.to;
  if (!step.from.empty()) stated["from"] = step.from;
  if (step.takes) stated["takes"] = step.takes->mean.count();
  if (step.takes && !step.takes->is_fixed()) {
    Json& spread = stated["spread"] = Json::array();
    for (const Duration percentile : step.takes->percentiles) spread.push_back(percentile.count());
  }
  if (step.only_if_newer) stated["only_if"] = "newer";
  if (!step.required.empty()) stated["requires"] = step.required;
  add("if_missing", step.if_missing, if_missing_names());
  if (step.timeout) stated["timeout"] = step.timeout->count();
  if (step.requests) stated["requests"] = *step.requests;
  if (step.sets) stated["does"] = "set";
  if (step.adds_to_read) stated["does"] = "add_to_read";
  if (step.locks) stated["lock"] = true;
  if (!step.undoes.empty()) stated["undoes"] = step.undoes;
  const auto add_conditions = [&](const char* name, const std::vector<std::string>& words) {
    if (!words.empty()) stated[name] = words.size() == 1 ? Json(words.front()) : Json(words);
  };
  add_conditions("if", step.if_true);
  add_conditions("unless", step.unless);
  if (step.is_shared) stated["subscriber"] = false;
  add("key", step.key, key_names());
  add("on_409", step.on_409, after_answer_names());
  add("on_422", step.on_422, after_answer_names());
  add("on_error", step.on_error, after_answer_names());
  for (std::size_t at = 0; at < step.options.size(); ++at) {
    if (step.options[at]) stated[std::string(step.kind->options()[at].name)] = *step.options[at];
  }
  Json name = std::string(step.kind->name);
  return stated.empty() ? name : Json::array({std::move(name), std::move(stated)});
}

Json json_of(const ParamSpec& spec, const Value& value) {
  if (const auto* truth = std::get_if<bool>(&value)) return *truth;
  if (const auto* duration = std::get_if<Duration>(&value)) return duration->count();
  if (const auto* number = std::get_if<std::int64_t>(&value)) {
    if (spec.type != ParamType::choice) return *number;
    return report_name(spec.choices[static_cast<std::size_t>(*number)], NameScope::word);
  }
  const auto* handler = std::get_if<Handler>(&value);
  if (handler == nullptr) return nullptr;
  Json steps = Json::array();
  for (const HandlerStep& step : handler->steps) steps.push_back(json_of(step));
  return steps;
}

// The value of that form which the rule allows; nothing if there is none.
std::optional<Value> value_of(const ChangeRule& rule, const Json& json) {
  if (rule.is_range) {
    if (!json.is_number_unsigned() || json.get<std::uint64_t>() > INT64_MAX) return std::nullopt;
    const auto amount = json.get<std::int64_t>();
    const Value value = rule.spec->type == ParamType::duration ? Value{Duration{amount}} : Value{amount};
    return is_in_range(rule, value) ? std::optional(value) : std::nullopt;
  }
  for (const Value& value : rule.one_of) {
    if (json_of(*rule.spec, value) == json) return canonical(value);
  }
  if (rule.steps.empty() || !json.is_array()) return std::nullopt;
  Handler handler;
  for (const Json& each : json) {
    const auto step = std::find_if(rule.steps.begin(), rule.steps.end(),
                                   [&](const HandlerStep& allowed) { return json_of(allowed) == each; });
    if (step == rule.steps.end()) return std::nullopt;
    handler.steps.push_back(*step);
  }
  return handler;
}

std::uint32_t checksum(std::span<const std::uint8_t> bytes) { return XXH32(bytes.data(), bytes.size(), 0); }

// The payload of a code whose checksum is right: CBOR of [level, {path: value}].
std::optional<Json> payload_of(std::string_view code) {
  std::optional<Bytes> bytes = bytes_of_base64url(code.substr(kCodeStart.size()));
  if (!bytes || bytes->size() < kChecksumBytes) return std::nullopt;
  std::uint32_t wanted = 0;
  for (std::size_t at = bytes->size() - kChecksumBytes; at < bytes->size(); ++at)
    wanted = (wanted << 8U) | (*bytes)[at];
  bytes->resize(bytes->size() - kChecksumBytes);
  if (checksum(*bytes) != wanted) return std::nullopt;
  try {
    // nlohmann_json 3.11.2 would need std::char_traits for unsigned bytes, which libc++ lacks.
    Json json = Json::from_cbor(std::string(bytes->begin(), bytes->end()), true, false);
    const bool right_form = json.is_array() && json.size() == 2 && json[0].is_string() && json[1].is_object();
    return right_form ? std::optional(std::move(json)) : std::nullopt;
  } catch (const Json::exception&) {  // lengths that no memory holds
    return std::nullopt;
  }
}

// Nothing if a path or a value is not one of this level.
std::optional<Changes> changes_of(const Level& level, const Json& values) {
  Changes changes;
  std::size_t known = 0;
  for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
    const ChangeRule& rule = level.lesson.may_change[at];
    const auto found = values.find(report_path(level, rule));
    if (found == values.end()) continue;
    ++known;
    std::optional<Value> value = value_of(rule, *found);
    if (!value) return std::nullopt;
    changes.push_back({at, std::move(*value)});
  }
  return known == values.size() ? std::optional(std::move(changes)) : std::nullopt;
}

}  // namespace

bool looks_like_code(std::string_view text) {
  const auto is = [](char given, char upper) { return given == upper || given == upper - 'A' + 'a'; };
  if (text.size() < 2 || !is(text[0], 'A') || !is(text[1], 'B')) return false;
  const std::size_t end = text.find_first_not_of("0123456789", 2);
  return end != std::string_view::npos && end > 2 && text[end] == '_';
}

std::string board_code(const Level& level, const Changes& changes) {
  Json values = Json::object();
  for (const Change& change : changes) {
    const ChangeRule& rule = level.lesson.may_change[change.rule];
    values[report_path(level, rule)] = json_of(*rule.spec, change.value);
  }
  // Without changes, only the name can tell a retired level from the level that replaced it.
  const std::string& name = changes.empty() ? level.name : level.original_name;
  Bytes bytes = Json::to_cbor(Json::array({name, std::move(values)}));
  const std::uint32_t sum = checksum(bytes);
  for (std::uint32_t shift = 32; shift > 0; shift -= 8)
    bytes.push_back(static_cast<std::uint8_t>(sum >> (shift - 8)));
  return std::string(kCodeStart) + base64url(bytes);
}

std::expected<DecodedBoard, std::string> decode_board(std::string_view code) {
  if (!code.starts_with(kCodeStart)) {
    const bool other_version = looks_like_code(code) && code.starts_with("AB");
    return std::unexpected(say(
        other_version ? later("This is a code of another version; this one reads codes that begin with {1}.")
                      : later("This is not a code: a board's code begins with {1} in capitals."),
        {in_quotes(kCodeStart)}));
  }
  if (code.size() > kLongestCode) return std::unexpected(say("The code is longer than any board's."));
  const std::optional<Json> payload = payload_of(code);
  if (!payload) return std::unexpected(say(kDamaged));
  const auto& name = (*payload)[0].get_ref<const std::string&>();
  std::vector<Level> levels = levels_known_as(name);
  if (levels.empty()) return std::unexpected(say("There is no level named {1}.", {in_quotes(name)}));
  for (Level& level : levels) {
    std::optional<Changes> changes = changes_of(level, (*payload)[1]);
    if (!changes) continue;
    if (board_code(level, *changes) != code) return std::unexpected(say(kDamaged));
    return DecodedBoard{std::move(level), std::move(*changes)};
  }
  return std::unexpected(say("The code changes what cannot be changed on the level {1}.", {in_quotes(name)}));
}

}  // namespace ackboard
