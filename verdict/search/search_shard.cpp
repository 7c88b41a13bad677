#include "verdict/search/search_shard.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <charconv>
#include <expected>

#include "io/json/json.hpp"
#include "sim/report.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kEnd = "end ";
constexpr std::size_t kHashDigits = 32;

std::string hash_of_text(std::string_view text) { return hexadecimal(XXH3_64bits(text.data(), text.size())); }

Json names_json(const FaultKinds& kinds) {
  Json names = Json::array();
  for (const FaultKind* kind : kinds) names.push_back(kind->name);
  return names;
}

FaultKinds kinds_of_json(const Json& names) {
  FaultKinds kinds;
  for (const Json& name : names) kinds.push_back(find_fault_kind(name.get<std::string>()));
  return kinds;
}

Json arguments_json(const SearchRequest& request) {
  const SearchPolicy& command = request.settings;
  Json arguments = {{"file", request.file},
                    {"text", request.text},
                    {"set", request.read.set},
                    {"seed", request.read.seed ? Json(*request.read.seed) : Json()},
                    {"variants", request.read.variants},
                    {"faults", command.most_faults},
                    {"kinds", names_json(command.kinds)},
                    {"kinds_together", names_json(command.kinds_together)},
                    {"max_schedules", command.most_schedules ? Json(*command.most_schedules) : Json()},
                    {"restart_after_ns", command.restart_after.value_or(kUsualRestart).count()},
                    {"with_faults", command.keeps_faults}};
  if (command.restart_after) arguments["overrides_outage"] = true;
  if (command.tries_all_timings) arguments["all_timings"] = true;
  if (!request.read.switches.is_empty()) arguments["switches"] = request.read.switches.choices;
  return arguments;
}

// Two engines of one version may still run differently, while somebody works on them.
std::string fingerprint_of(const VariantSearch& variant, const SearchOptions& options) {
  return hexadecimal(run_and_judge(variant.variant->board, options.seed, {}).fingerprint);
}

Json reach_json(const Reach& reach) {
  Json handlers = Json::array(), parts = Json::array();
  for (const Reach::OfHandler& each : reach.handlers) handlers.push_back({each.begun, each.diverted});
  for (const Reach::OfScheduler& each : reach.parts) parts.push_back({each.had_candidate, each.has_selected});
  return {{"handlers", std::move(handlers)},
          {"parts", std::move(parts)},
          {"outcomes", reach.outcomes},
          {"cut_off_job", reach.has_cut_off_job}};
}

void add_reach(const Json& json, std::unique_ptr<ReachLog>& log) {
  Reach reach{{}, {}, json.at("outcomes").get<std::uint64_t>(), json.at("cut_off_job").get<bool>()};
  for (const Json& each : json.at("handlers"))
    reach.handlers.push_back({each.at(0).get<std::uint32_t>(), each.at(1).get<std::uint32_t>()});
  for (const Json& each : json.at("parts"))
    reach.parts.push_back({each.at(0).get<bool>(), each.at(1).get<bool>()});
  if (log == nullptr) log = std::make_unique<ReachLog>();
  log->add(reach);
}

std::string_view take_line(std::string_view& text) {
  const std::size_t end = std::min(text.find('\n'), text.size());
  const std::string_view line = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return line;
}

std::optional<std::uint64_t> number_of(std::string_view digits) {
  std::uint64_t number = 0;
  const auto [end, fault] = std::from_chars(digits.data(), digits.data() + digits.size(), number, 16);
  const bool is_number = fault == std::errc{} && end == digits.data() + digits.size();
  return is_number ? std::optional(number) : std::nullopt;
}

std::optional<KnownState> state_of(std::string_view line) {
  if (line.size() <= kHashDigits) return std::nullopt;
  const auto high = number_of(line.substr(0, kHashDigits / 2));
  const auto low = number_of(line.substr(kHashDigits / 2, kHashDigits / 2));
  const auto missed = number_of(line.substr(kHashDigits + 1));
  if (!high || !low || !missed) return std::nullopt;
  return KnownState{{.low = *low, .high = *high}, *missed};
}

}  // namespace

std::string part_text(const SearchRequest& request, const ScenarioSearch& search) {
  const SearchParts& parts = *request.settings.parts;
  Json variants = Json::array();
  std::string states;
  for (std::size_t at = 0; at < search.variants.size(); ++at) {
    const std::vector<KnownState>& learned = parts.learned[at];
    variants.push_back({{"name", search.variants[at].variant->name},
                        {"fingerprint", fingerprint_of(search.variants[at], search.options)},
                        {"states", learned.size()},
                        {"reached", reach_json(parts.reached[at]->sum())}});
    for (const KnownState& state : learned)
      states +=
          hexadecimal(state.hash.high) + hexadecimal(state.hash.low) + " " + hexadecimal(state.missed) + "\n";
  }
  const Json head = {{"ackboard_search_part", kEngine},
                     {"part", parts.part + 1},
                     {"parts", parts.parts},
                     {"search", arguments_json(request)},
                     {"variants", std::move(variants)}};
  const std::string all = json_line(head, true) + "\n" + states;
  return all + std::string(kEnd) + hash_of_text(all) + "\n";
}

std::expected<void, std::string> read_part_file(std::string_view text, PartFile& parts) {
  const std::size_t end = text.rfind(kEnd);
  const bool is_whole = end != std::string_view::npos && text.ends_with('\n') &&
                        text.substr(end + kEnd.size()) == hash_of_text(text.substr(0, end)) + "\n";
  Json head = parsed_json(text.substr(0, std::min(text.find('\n'), text.size())));
  if (!head.is_object() || !head.contains("ackboard_search_part")) {
    return std::unexpected(
        "is not a shard file; to write one, run ackboard search, sweep or try with --shard");
  }
  if (!is_whole) {
    return std::unexpected("is truncated or damaged; run that shard again");
  }
  if (head["ackboard_search_part"] != kEngine) {
    return std::unexpected("was written by another version, " +
                           head["ackboard_search_part"].get<std::string>());
  }
  if (!parts.head.is_null() &&
      (head["search"] != parts.head["search"] || head["parts"] != parts.head["parts"])) {
    return std::unexpected("belongs to a different search than the first shard");
  }
  text = text.substr(0, end);
  take_line(text);
  std::expected<void, std::string> result;
  for (std::size_t at = 0; at < head["variants"].size(); ++at) {
    if (parts.states.given.size() <= at) parts.states.given.push_back(std::make_unique<StateTable>());
    const Json& variant = head["variants"][at];
    if (!parts.head.is_null() && variant["fingerprint"] != parts.head["variants"][at]["fingerprint"])
      result = std::unexpected("comes from a build that simulates differently than that of the first shard");
    if (parts.states.fingerprints.size() <= at)
      parts.states.fingerprints.push_back(number_of(variant["fingerprint"].get<std::string>()).value_or(0));
    parts.states.reached.resize(parts.states.given.size());
    add_reach(variant.at("reached"), parts.states.reached[at]);
    for (std::size_t left = variant["states"].get<std::size_t>(); left > 0 && result; --left) {
      const std::optional<KnownState> state = state_of(take_line(text));
      if (state) parts.states.given[at]->insert(state->hash, state->missed);
      if (!state) result = std::unexpected("has an invalid line");
    }
  }
  parts.there.insert(head["part"].get<std::uint32_t>());
  parts.wanted = head["parts"].get<std::uint32_t>();
  if (parts.head.is_null()) parts.head = std::move(head);
  return result;
}

SearchRequest request_of_parts(const PartFile& parts) {
  const Json& search = parts.head["search"];
  SearchRequest request{search["file"].get<std::string>(), search["text"].get<std::string>(), {}, {}};
  SearchPolicy& command = request.settings;
  request.read.set = search["set"].get<std::vector<std::pair<std::string, std::string>>>();
  if (!search["seed"].is_null()) request.read.seed = search["seed"].get<std::uint64_t>();
  request.read.variants = search["variants"].get<std::vector<std::string>>();
  if (search.contains("switches")) search["switches"].get_to(request.read.switches.choices);
  command.most_faults = search["faults"].get<std::uint32_t>();
  command.kinds = kinds_of_json(search["kinds"]);
  command.kinds_together = kinds_of_json(search["kinds_together"]);
  if (!search["max_schedules"].is_null())
    command.most_schedules = search["max_schedules"].get<std::uint64_t>();
  if (search.contains("overrides_outage"))
    command.restart_after = Duration{search["restart_after_ns"].get<std::int64_t>()};
  command.tries_all_timings = search.contains("all_timings");
  command.keeps_faults = search["with_faults"].get<bool>();
  return request;
}

}  // namespace ackboard
