// A design that passes its search must stop passing when it is broken in one place. The exceptions, each with
// its reason, are in tests/data/harmless-mutants.json.
//
// ACKBOARD_MUTANTS_OUT=FOLDER saves the mutants, so that `ackboard search` can show why one fails or passes.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <thread>

#include "io/files/embedded.hpp"
#include "io/json/json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/source_files.hpp"
#include "tests/verdict/mutants.hpp"

namespace ackboard::testing::mutation_test {
namespace {

std::vector<std::string> design_texts() {
  std::vector<std::string> texts{file_text(source_path("cli/starter.json"))};
  for (const EmbeddedFile& design : design_files())
    texts.push_back(file_text(source_path("scenarios/designs/" + std::string(design.name) + ".json")));
  // A search of the whole traffic starts with this job too, so it fails whatever fails here.
  texts.push_back(patched(finding("outcomes/checkout"),
                          R"({"variants": {"no-refund": null}, "board": {"shop": {"jobs": 1}}})"));
  return texts;
}

// Each change begins with its design: "wallet/for-update worker: delete record".
std::vector<Mutant> all_mutants() {
  std::vector<Mutant> all;
  for (const std::string& text : design_texts()) {
    const Scenario scenario = read_scenario(text, {}).value();
    for (const Variant& variant : scenario.variants) {
      if (variant.search_expects_miss) continue;
      for (Mutant& mutant : mutants_of(variant_to_search(variant, false))) {
        mutant.change.insert(0, scenario.name + '/' + variant.name + ' ');
        all.push_back(std::move(mutant));
      }
    }
  }
  return all;
}

struct Exception {
  std::string pattern;
  std::regex expression;
  Conclusion conclusion;

  [[nodiscard]] bool matches(const Mutant& mutant) const {
    return std::regex_match(mutant.change, expression);
  }
};

std::vector<Exception> exceptions() {
  std::vector<Exception> all;
  for (const Json& kind : parsed_json(file_text(source_path("tests/data/harmless-mutants.json")), true)) {
    CHECK_FALSE(kind.value("reason", "").empty());
    for (const std::string& pattern : kind.at("mutants").get<std::vector<std::string>>())
      all.push_back({pattern, std::regex(pattern),
                     kind.value("inconclusive", false) ? Conclusion::inconclusive : Conclusion::pass});
  }
  return all;
}

// Leaves out those that the reader refuses.
std::vector<Mutant> mutants_that_should(Conclusion conclusion) {
  const std::vector<Exception> all = exceptions();
  std::vector<Mutant> mutants = all_mutants();
  std::erase_if(mutants, [&](const Mutant& mutant) {
    const auto listed = std::find_if(all.begin(), all.end(),
                                     [&mutant](const Exception& each) { return each.matches(mutant); });
    return (listed == all.end() ? Conclusion::fail : listed->conclusion) != conclusion ||
           !read_scenario(mutant.scenario, {});
  });
  return mutants;
}

// Most mutants fail under a single fault, which is much quicker to search.
void check_conclusion(const Mutant& mutant, Conclusion expected) {
  INFO(mutant.change << '\n' << mutant.scenario);
  Conclusion found = Conclusion::pass;
  for (std::uint32_t faults = 1; faults <= 2 && found == Conclusion::pass; ++faults) {
    SearchOptions options = usual_search(faults);
    options.ends_at_violation = true;
    options.threads = std::max(std::thread::hardware_concurrency(), 1U);
    found = conclusion_of(judge_search(searched(mutant.scenario), options));
  }
  CHECK(found == expected);
}

void save(const std::vector<Mutant>& mutants, const std::filesystem::path& folder) {
  for (std::size_t at = 0; at < mutants.size(); ++at)
    std::ofstream(folder / (std::to_string(at) + ".json")) << "// " << mutants[at].change << '\n'
                                                           << mutants[at].scenario << '\n';
}

}  // namespace

TEST_CASE("each pattern of harmless mutants matches one", "[mutation]") {
  const std::vector<Mutant> mutants = all_mutants();
  if (const char* folder = std::getenv("ACKBOARD_MUTANTS_OUT")) save(mutants, folder);
  for (const Exception& listed : exceptions()) {
    INFO(listed.pattern);
    CHECK(std::any_of(mutants.begin(), mutants.end(),
                      [&](const Mutant& each) { return listed.matches(each); }));
  }
}

TEST_CASE("no mutant of a seeded sample passes its search", "[mutation][large]") {
  constexpr std::size_t kSample = 20;
  std::vector<Mutant> mutants = mutants_that_should(Conclusion::fail);
  REQUIRE(mutants.size() > 5 * kSample);
  Dice dice(1);
  for (std::size_t at = 0; at < kSample; ++at) {
    std::swap(mutants[at], mutants[at + dice.below(mutants.size() - at)]);
    check_conclusion(mutants[at], Conclusion::fail);
  }
}

TEST_CASE("the renewal fails without either guard, and with a narrower one", "[mutation][large]") {
  std::vector<Mutant> mutants =
      mutants_of(searched(file_text(source_path("scenarios/designs/renewal.json")), "guarded"));
  std::erase_if(mutants,
                [](const Mutant& mutant) { return mutant.change.find(" from ") == std::string::npos; });
  REQUIRE(mutants.size() == 4);
  for (const Mutant& mutant : mutants) check_conclusion(mutant, Conclusion::fail);
}

TEST_CASE("no mutant passes its search, unless it is listed as harmless", "[mutation][long]") {
  for (const Conclusion expected : {Conclusion::fail, Conclusion::inconclusive}) {
    for (const Mutant& mutant : mutants_that_should(expected)) check_conclusion(mutant, expected);
  }
}

TEST_CASE("every mutant that is listed as harmless passes its search", "[mutation][long]") {
  for (const Mutant& mutant : mutants_that_should(Conclusion::pass))
    check_conclusion(mutant, Conclusion::pass);
}

}  // namespace ackboard::testing::mutation_test
