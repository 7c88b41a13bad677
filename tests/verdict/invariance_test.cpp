// A search's verdict on duplicates, losses and outcomes depends on the design alone: not on the time of day
// at which its jobs arrive, on the names of its parts, or on the order of the members in its file.
#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "io/counterexample/counterexample.hpp"
#include "io/json/json.hpp"
#include "io/text/unit_text.hpp"
#include "sim/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/searches.hpp"
#include "verdict/search/phases.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard::testing::invariance_test {
namespace {

// The file of the variant, with its arrivals as a list of times. They and `until` are later by `shift`.
Json shifted(const Variant& variant, Duration shift) {
  Json file = Json::parse(document_text(variant_file(variant, variant.name, "", 1)));
  const Board& board = variant.board;
  Simulation simulation(board);
  simulation.run({.seed = 1, .event_limit = 100'000});
  for (const Part& part : board.parts) {
    if (part.role != Role::publisher) continue;
    Json times = Json::array();
    Duration last{};
    for (std::size_t job = 0; job < part.jobs; ++job) {
      last = std::max(last, simulation.state().jobs[index(part.first_job) + job].first_published - kStart);
      times.push_back(exact_text(last + shift));
    }
    file["board"][part.drafted]["arrivals"] = times;
  }
  if (board.until != kEndless) file["until"] = exact_text(board.until + shift);
  return file;
}

// Half of the shifts end within a second before a tick, where a verdict is most likely to change.
Duration random_shift(const Board& board, Dice& dice) {
  const Duration period = longest_period(board) > 0s ? longest_period(board) : 1min;
  if (dice.one_in(2))
    return std::max<Duration>(period * dice.between(1, 6) - dice.one_of({2ms, 5ms, 100ms, 900ms}), 1ms);
  return 1ms * dice.between(1, 6 * period / 1ms);
}

void rename_references(Json& value, const std::map<std::string, std::string>& names) {
  if (!value.is_structured()) return;
  for (const char* key : {"from", "to", "notifies", "entities"}) {
    if (value.contains(key) && value[key].is_string() && names.contains(value[key]))
      value[key] = names.at(value[key]);
  }
  for (Json& inner : value) rename_references(inner, names);
}

Json renamed(Json file, Dice& dice) {
  std::map<std::string, std::string> names;
  Json board = Json::object();
  for (const auto& [name, part] : file["board"].items()) {
    const std::string fresh = "p" + std::to_string(dice.below(1000)) + "_" + std::to_string(names.size());
    names[name] = fresh;
    board[fresh] = part;
  }
  file["board"] = board;
  rename_references(file, names);
  return file;
}

Json reordered(Json value, Dice& dice) {
  if (!value.is_structured()) return value;
  for (Json& inner : value) inner = reordered(inner, dice);
  if (value.is_array()) return value;
  std::map<std::uint64_t, std::string> order;
  for (const auto& member : value.items()) order[dice.bits()] = member.key();
  Json shuffled = Json::object();
  for (const auto& [rank, key] : order) shuffled[key] = value[key];
  return shuffled;
}

void check_invariance(const Variant& stated, std::uint32_t faults, int shifts, Dice& dice) {
  // This scope also drops the goals on time and counts.
  const std::optional<Variant> variant = variant_in(stated, {Scope::Traffic::first_jobs, 2});
  if (!variant) return;
  const auto verdict_of = [faults](const Json& file) {
    SearchOptions options = usual_search(faults);
    options.ends_at_violation = true;
    return conclusion_of(judge_search(searched(file.dump()), options));
  };
  const Json file = shifted(*variant, 0s);
  const Conclusion expected = verdict_of(file);
  CHECK(expected != Conclusion::error);
  std::vector<Json> others{reordered(renamed(file, dice), dice)};
  for (int at = 0; at < shifts; ++at) others.push_back(shifted(*variant, random_shift(variant->board, dice)));
  for (const Json& other : others) {
    INFO("--faults " << faults << ' ' << other.dump());
    CHECK(verdict_of(other) == expected);
  }
}

// Checks each variant in the folders with a chance of one in `one_in`.
void check_folders(std::initializer_list<const char*> folders, std::uint64_t one_in, std::uint32_t faults,
                   int shifts) {
  std::vector<std::filesystem::path> paths;
  for (const char* folder : folders) {
    for (const auto& entry : std::filesystem::directory_iterator(source_path(folder)))
      paths.push_back(entry.path());
  }
  std::sort(paths.begin(), paths.end());
  for (const std::filesystem::path& path : paths) {
    const Scenario scenario = read_scenario(file_text(path.string()), {}).value();
    for (const Variant& variant : scenario.variants) {
      CAPTURE(path, variant.name);
      Dice dice(hash_name(scenario.name + variant.name) + faults);
      if (dice.one_in(one_in)) check_invariance(variant_to_search(variant, false), faults, shifts, dice);
    }
  }
}

// An order with a reconciler, whose timers are about as long as the faults that it assumes.
std::string random_reconciler(Dice& dice) {
  Json patch = {{"variants", nullptr}};
  Json& board = patch["board"];
  board["scan"]["every"] = dice.one_of({"1 min", "7 min", "10 min", "1 h"});
  board["scan"]["older_than"] = dice.one_of({"0 s", "50 s", "5 min", "30 min"});
  board["queue"]["redrive_every"] = dice.one_of<Json>({nullptr, "5 min", "1 h", "36 h"});
  board["queue"]["max_attempts"] = dice.one_of({3, 10});
  board["worker"]["replicas"] = dice.between(1, 2);
  if (dice.one_in(3)) board["db"]["isolation"] = "serializable";
  for (const char* assumption : {"pause", "outage", "redrive_within"}) {
    if (!dice.one_in(3)) patch["search"]["assume"][assumption] = dice.one_of({"5 s", "55 s", "6 min"});
  }
  return patched(finding("timers/scan-race-needs-a-lucky-phase"), patch.dump());
}

void check_random_reconcilers(std::uint64_t count, std::uint32_t faults, int shifts) {
  for (std::uint64_t seed = 0; seed < count; ++seed) {
    CAPTURE(seed);
    Dice dice(seed);
    check_invariance(searched(random_reconciler(dice)), faults, shifts, dice);
  }
}

}  // namespace

TEST_CASE("shifts, names and member order change no verdict in a sample of designs", "[invariance][large]") {
  check_folders({"scenarios/designs", "tests/data/findings/designs"}, 5, 1, 1);
  check_random_reconcilers(8, 1, 2);
}

TEST_CASE("shifts, names and member order change no verdict on the renewal", "[invariance][large]") {
  const std::string renewal = file_text(source_path("scenarios/designs/renewal.json"));
  const std::string unguarded =
      patched(renewal, R"({"search": {"assume": {"pause": "5 min"}}, "board": {"closer": {"handler": [
    {"step": "status", "becomes": "suspended"}, {"step": "call", "undoes": "charge", "key": "business_id", "if": "charge"}, "ack"]}}})");
  Dice dice(1);
  for (const Variant& variant :
       {searched(renewal, "guarded"), searched(renewal, "check-then-write"), searched(unguarded, "guarded")})
    check_invariance(variant, 1, 2, dice);
}

TEST_CASE("shifts, names and member order change no verdict on single faults", "[invariance][long]") {
  check_folders({"scenarios/designs", "scenarios/incidents", "tests/data/findings/designs"}, 1, 1, 3);
}

TEST_CASE("shifts, names and member order change no verdict on reported designs", "[invariance][long]") {
  check_folders({"tests/data/findings/outcomes", "tests/data/findings/repair", "tests/data/findings/timers"},
                1, 1, 1);
}

TEST_CASE("shifts, names and member order change no verdict on pairs of faults", "[invariance][long]") {
  check_folders({"scenarios/designs", "scenarios/incidents", "tests/data/findings/designs"}, 1, 2, 1);
  check_random_reconcilers(20, 2, 1);
}

TEST_CASE("shifts, names and member order change no verdict on random reconcilers", "[invariance][long]") {
  check_random_reconcilers(100, 1, 3);
}

}  // namespace ackboard::testing::invariance_test
