// What `ackboard levels check` proves, on a level that is spoilt so that each claim fails.
#include <algorithm>
#include <string>

#include "levels/level/easy_boards.hpp"
#include "levels/level/proof.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::level_proof_test {
namespace {

// The claims that fail, one a line.
std::string failed(const std::string& text, const ProofOptions& options = {}) {
  const auto read = read_level(text);
  INFO(told(read.error_or({})));
  REQUIRE(read);
  const Proof proof = prove(*read, options);
  std::string out;
  for (const Claim& claim : proof.claims) {
    if (!claim.holds) out += claim.words + ": " + claim.objection + '\n';
  }
  CHECK(proof.holds() == out.empty());
  return out;
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

constexpr std::string_view kFoundHandler = "\"handler\": [\"effect\", \"ack\"]";
constexpr std::string_view kFoundLease = "\"lease\": \"1 s\", \"tries\"";
constexpr std::string_view kLongerLease = "\"lease\": \"5 s\", \"tries\"";

}  // namespace

TEST_CASE("all that is claimed of a sound level holds") { CHECK(failed(std::string(kSoundLevel)).empty()); }

TEST_CASE("a level that is won as it is found is no level") {
  const std::string text = sound_level_with(kFoundHandler, "\"handler\": \"id_check\"",
                                            sound_level_with(kFoundLease, kLongerLease));
  CHECK(has(failed(text), "the untouched board misses a goal: It meets all goals."));
  const std::string declared =
      sound_level_with(R"("untouched": {"expect": "miss"})", R"("untouched": {"expect": "pass"})", text);
  CHECK(has(failed(declared),
            "the untouched board meets the goals, and one more fault breaks it: No single fault breaks it."));
}

TEST_CASE("a value that cannot be chosen again is found") {
  CHECK(failed(sound_level_with("[1, 2, 4, 8]", "[1, 2, 8]")) ==
        "the starting values are among the allowed values: board.payments.workers: This level allows 1, 2 or "
        "8.\n");
}

TEST_CASE("a prediction that nobody can get right is found") {
  CHECK(failed(sound_level_with("[0, 32, 8]", "[0, 31, 8]")) ==
        "the question offers the right answer: The right answer, 32, is not among the choices.\n");
}

TEST_CASE("a solution above par wins two stars only") {
  CHECK(has(failed(sound_level_with("\"steps\": 5", "\"steps\": 4")),
            "the solution wins three stars: It is above par.\n"));
  CHECK(has(failed(sound_level_with("\"drain_time\": \"< 10 s\"", "\"drain_time\": \"< 1 s\"")),
            "the solution wins three stars: It is above par.\n"));
}

TEST_CASE("a solution that changes what is not to be changed is found") {
  CHECK(has(failed(sound_level_with("[\"1 s\", \"5 s\", \"30 s\"]", "[\"1 s\", \"5 s\"]")),
            "\"long-lease\" changes board.broker.lease: This level allows 1 s or 5 s."));
}

TEST_CASE("a change that the solution does not need is found") {
  CHECK(failed(
            sound_level_with("\"solution\": {\"board\": {",
                             "\"solution\": {\"board\": {\"payments\": {\"workers\": 8, \"handler\": "
                             "\"id_check\"}, \"broker\": {\"lease\": \"5 s\"}}}, \"other\": {\"board\": {",
                             sound_level_with("\"record-first\": {\"loses\"",
                                              "\"other\": {\"loses\": [\"par\"], \"why\": \"It does not.\"}, "
                                              "\"record-first\": {\"loses\""))) ==
        "\"other\" loses the star for par: It wins that star.\n"
        "without \"board.payments.workers\" the solution loses a star: It still wins all three.\n");
}

TEST_CASE("an answer that misses for another reason is found") {
  CHECK(failed(sound_level_with("\"misses\": [\"duplicates\"]", "\"misses\": [\"lost_writes\"]")) ==
        "\"lease-only\" misses lost_writes: It misses duplicates.\n");
}

TEST_CASE("an answer that holds after all is found") {
  CHECK(failed(sound_level_with("[\"record\", \"effect\", \"ack\"]",
                                "[\"begin\", \"check\", \"effect\", \"record\", \"commit\", \"ack\"]")) ==
        "\"record-first\" loses the star for faults: It wins that star.\n");
}

TEST_CASE("a level whose stars are all won at once is found") {
  std::string text = sound_level_with("\"loses\": [\"faults\"]", "\"misses\": [\"redeliveries\"]");
  text = sound_level_with("\"loses\": [\"par\"]", "\"misses\": [\"redeliveries\"]", text);
  text = sound_level_with("\"record-first\": {\"board\"",
                          "\"record-first\": {\"expect\": \"miss\", \"board\"", text);
  text = sound_level_with("\"long-lease\": {\"board\"", "\"long-lease\": {\"expect\": \"miss\", \"board\"",
                          text);
  CHECK(has(failed(text),
            "an answer wins the star for goals and loses another: No answer loses the star for faults or for "
            "par.\n"));
}

TEST_CASE("a level that one setting solves is found, with the setting") {
  CHECK(
      has(failed(sound_level_with("\"duplicates\": \"none\", ", "")),
          "no single setting meets the goals: These do: board.broker.lease 5 s; board.broker.lease 30 s.\n"));
}

TEST_CASE("a level that money solves is found") {
  std::string text = sound_level_with(kFoundHandler, "\"handler\": \"id_check\"");
  text = sound_level_with("< 30 s", "< 2 s", sound_level_with(kFoundLease, kLongerLease, text));
  CHECK(has(failed(text), "bigger parts alone do not meet the goals: These do: board.payments.workers 8.\n"));
}

TEST_CASE("a level that one step solves is found, unless it is the first of all") {
  const std::string text =
      sound_level_with(kFoundLease, kLongerLease, sound_level_with("[\"lose\", \"crash\"]", "[\"lose\"]"));
  constexpr const char* kObjection =
      "no single step wins three stars: These do: board.payments.handler [\"record\", \"effect\", "
      "\"ack\"].\n";
  CHECK(has(failed(text), kObjection));
  ProofOptions first;
  first.is_first = true;
  CHECK_FALSE(has(failed(text, first), kObjection));
}

TEST_CASE("a level that falls to the solution of its neighbour is found") {
  ProofOptions options;
  // The same thought on a board with other names, times and values to choose from.
  std::string other(kSoundLevel);
  for (std::size_t at = 0; (at = other.find("payments", at)) != std::string::npos;)
    other.replace(at, 8, "bank");
  other = sound_level_with("\"name\": \"sound\"", "\"name\": \"before\"", other);
  other = sound_level_with("{\"lease\": \"5 s\"}, \"bank\": {\"handler\": \"id_check\"}",
                           "{\"lease\": \"6 s\"}, \"bank\": {\"handler\": \"id_check\"}", other);
  options.neighbours.push_back(*read_level(other));
  CHECK(failed(std::string(kSoundLevel), options) ==
        "the solution of \"before\" loses a star here: It wins all three.\n");
}

TEST_CASE("a solution is run on a hundred seeds if its run draws at random") {
  const Level level =
      *read_level(sound_level_with("\"arrivals\": \"at once\"", "\"arrivals\": \"poisson 5/s\""));
  const Proof proof = prove(level, {});
  const bool on_seeds = std::any_of(proof.claims.begin(), proof.claims.end(), [](const Claim& claim) {
    return claim.words == "the solution meets the goals on 100 seeds";
  });
  CHECK(on_seeds);
}

TEST_CASE("a proof that is stopped claims nothing more") {
  const Level level = sound_level();
  int asked = 0;
  ProofOptions options;
  options.judge.stop = [&asked] { return ++asked > 3; };
  const Proof proof = prove(level, options);
  CHECK(proof.stopped);
  CHECK_FALSE(proof.holds());
  CHECK(proof.claims.size() < prove(level, {}).claims.size());
}

}  // namespace ackboard::level_proof_test
