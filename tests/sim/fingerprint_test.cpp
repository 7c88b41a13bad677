// What the engine does is pinned: the same fingerprints and last draws from every compiler, at every level.
//
// tests/data/fingerprints.txt pins every variant of every scenario and level. To pin a new variant, or to
// drop the pin of one that is gone:
//
//   ACKBOARD_APPROVE=1 build/release/ackboard_sim_tests "every variant of every scenario and level is pinned"
//
// That never changes an existing pin. To accept a new fingerprint, delete its line first.
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/report.hpp"
#include "sim/simulation.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"
#include "tests/support/random_boards.hpp"

namespace ackboard::fingerprint_test {
namespace {

constexpr const char* kWhy =
    "The engine does something else than before. If that is meant, pin the new values and say in "
    "CHANGELOG.md which "
    "behaviour changed and why: saved results of others move with them. If it is not meant, or if only one "
    "compiler, "
    "level or sanitizer says so, it is a fault of the engine.";

struct Pinned {
  std::uint64_t fingerprint, unseed;
};

void check_run(const Board& board, const RunOptions& options, const Pinned& pinned) {
  Simulation simulation(board);
  simulation.run(options);
  INFO(kWhy);
  CHECK(simulation.fingerprint() == pinned.fingerprint);
  CHECK(simulation.unseed() == pinned.unseed);
}

void check_scenario(const std::string& file, const std::vector<Pinned>& pinned) {
  const auto result = read_scenario(text_of_file("scenarios/" + file), {});
  REQUIRE(result.has_value());
  REQUIRE(result->variants.size() == pinned.size());
  for (std::size_t at = 0; at < pinned.size(); ++at) {
    INFO(file << ", " << result->variants[at].name);
    check_run(result->variants[at].board, {.seed = result->seed, .keep = Keep::fingerprint}, pinned[at]);
  }
}

// By the number of the board, which is its seed too.
const std::vector<Pinned>& random_boards() {
  static const std::vector<Pinned> all{
      {0x27cecad25f458e92U, 0x9f8d258470e0e6ffU}, {0x3a333f8482f197d2U, 0xcdf6b00367850919U},
      {0x72457b83e6b82ceaU, 0x00851006c83b6247U}, {0x4d88efefc5755096U, 0x2755cb8e1b3e92e0U},
      {0x823b6dc4653de02eU, 0xe3657d8ad92e47a8U}, {0x68518e0637209ba1U, 0xbf3af513ee388e33U},
      {0x9cf3c11a32ecc099U, 0x41768336d7617477U}, {0x21ffe2cf9ada698dU, 0x67930a896b24e6b8U},
      {0x78d2055300aec01eU, 0xe6c5b21a72402566U}, {0x72abbd315b83b6faU, 0x34504acf28d19c8cU},
      {0x34b1c1b0faac19b6U, 0x4d27e20392f34f2cU}, {0xfc537bf715d51e06U, 0x74a4f4779ee94555U},
      {0x65ad5c5f9df92795U, 0xa8dd5c0c7cd9f64bU}, {0x841615e3b838f31dU, 0xba6a55a4c215cc8cU},
      {0x616d18bad479d113U, 0x14c5e2db56f45a26U}, {0xe6134c6fc50ca94aU, 0xe6ea8f1b875110e2U},
      {0x659cfff94638990fU, 0x0bd6275296af7e9fU}, {0xb8bcd67d38055e60U, 0xc2602803fffd812aU},
      {0x0a236b5e7c32191fU, 0x5380edce27c1ef32U}, {0x5195505417ccef37U, 0x8e46e0d98fccc735U},
      {0x166d3ba3ff5e3903U, 0xd7108857f057584bU}, {0xcfcae56388ef44deU, 0x48e2d1f2f8f3c8e3U},
      {0xf9f81402552a0210U, 0x9b0421bffbc1e44aU}, {0x2d07aa582f65a938U, 0xe7bf8a366607f73aU},
  };
  return all;
}

constexpr const char* kPinFile = "tests/data/fingerprints.txt";

// "FINGERPRINT UNSEED" by "FILE VARIANT".
using Pins = std::map<std::string, std::string>;

// A line is "FILE VARIANT FINGERPRINT UNSEED".
Pins recorded_pins() {
  Pins pins;
  std::istringstream lines(text_of_file(kPinFile));
  for (std::string line; std::getline(lines, line);) {
    const std::size_t gap = line.rfind(' ', line.rfind(' ') - 1);
    INFO(line);
    REQUIRE(gap != std::string::npos);
    REQUIRE(pins.emplace(line.substr(0, gap), line.substr(gap + 1)).second);
  }
  return pins;
}

void add_pins_of(const std::string& file, Pins& pins) {
  INFO(file);
  const auto read = read_scenario(text_of_file(file), {});
  REQUIRE(read.has_value());
  for (const Variant& variant : read->variants) {
    const RunReport report = run_and_judge(variant.board, read->seed, variant.goals);
    std::ostringstream pin;
    pin << std::hex << std::setfill('0') << std::setw(16) << report.fingerprint << ' ' << std::setw(16)
        << report.unseed;
    pins[file + ' ' + variant.name] = pin.str();
  }
}

Pins current_pins() {
  const std::filesystem::path root = ACKBOARD_SOURCE_DIR;
  Pins pins;
  for (const char* folder : {"scenarios", "levels"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root / folder)) {
      const std::filesystem::path& path = entry.path();
      const bool is_json = path.extension() == ".json" || path.extension() == ".jsonc";
      if (is_json && path.filename() != "census.json")
        add_pins_of(path.lexically_relative(root).generic_string(), pins);
    }
  }
  return pins;
}

// Adds missing pins and drops stale ones.
void record_pins(const Pins& current) {
  const Pins recorded = recorded_pins();
  std::ofstream file(std::filesystem::path(ACKBOARD_SOURCE_DIR) / kPinFile);
  for (const auto& [variant, pin] : current)
    file << variant << ' ' << (recorded.contains(variant) ? recorded.at(variant) : pin) << '\n';
}

}  // namespace

TEST_CASE("every variant of every scenario and level is pinned", "[determinism]") {
  const Pins current = current_pins();
  REQUIRE(current.contains("scenarios/mini-board.json id-check"));
  if (std::getenv("ACKBOARD_APPROVE") != nullptr) record_pins(current);
  Pins recorded = recorded_pins();
  for (const auto& [variant, pin] : current) {
    const auto pinned = recorded.extract(variant);
    if (pinned.empty()) {
      FAIL_CHECK(variant << " has no pin. Run this test with ACKBOARD_APPROVE=1 to record it.");
    } else {
      INFO(variant << ": " << kWhy << " To accept it, delete its line in " << kPinFile
                   << " and run this test with ACKBOARD_APPROVE=1.");
      CHECK(pin == pinned.mapped());
    }
  }
  for (const auto& stale : recorded)
    FAIL_CHECK(stale.first << " is pinned but gone. Run this test with ACKBOARD_APPROVE=1 to drop the pin.");
}

TEST_CASE("the fingerprints of the mini board are pinned", "[determinism]") {
  check_scenario("mini-board.json", {{0xc807793a67564459U, 0xa780511011b59239U},    // every-delivery
                                     {0x28dcd3d95cad5208U, 0xcc04a06fdde76bcbU}});  // id-check
}

TEST_CASE("the fingerprints of the big board are pinned", "[determinism]") {
  check_scenario("idempotent-consumer.json", {{0x37ddfe61c750f00aU, 0x6576052c4b9ae99eU},    // every-delivery
                                              {0x6e2b80d339af4669U, 0x68796e7754f060c3U}});  // id-check
}

TEST_CASE("the fingerprints of random boards are pinned", "[determinism]") {
  for (std::size_t number = 0; number < random_boards().size(); ++number) {
    INFO("random board " << number);
    const Board board = must_make(random_draft(number));
    check_run(board, {.seed = number, .keep = Keep::fingerprint, .event_limit = kRandomBoardEvents},
              random_boards()[number]);
  }
}

}  // namespace ackboard::fingerprint_test
