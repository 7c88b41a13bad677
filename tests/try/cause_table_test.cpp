// Checks the cause of every recorded failure against the bug that its consumer is known to have.
#include "io/files/whole_file.hpp"
#include "tests/try/recording.hpp"
#include "try/core/cause_ids.hpp"

namespace ackboard::trial::recordings_test {

nlohmann::json table(const std::string& name) {
  return nlohmann::json::parse(read_whole_file(fs::path(kFolder) / name).value());
}

// A generated trial needs the contract of its family. Some other failures show only under a contract.
TrialAnswer failing_answer(const fs::path& name) {
  Recording trial(fs::path(kFolder) / (name.string() + ".json.gz"));
  if (name.parent_path().parent_path() == "generated")
    return trial.judged(table("generated.json").at(name.parent_path().filename()).at("contract").dump());
  TrialAnswer answer = trial.judged(kNoContract);
  if (is_failure(answer) || *name.begin() != "known") return answer;
  return trial.judged(table("known.json").at(name.parent_path().filename()).at("contract").dump());
}

TEST_CASE("each cause is true for two recorded bugs, and is given for no other", "[recordings][slow]") {
  std::map<std::string, std::set<std::string>> true_causes;
  const nlohmann::json bugs = table("bugs.json");
  for (const auto& bug : bugs) {
    const auto causes = bug.at("causes").get<std::set<std::string>>();
    for (const std::string& id : causes) CHECK(std::ranges::count(kCauseIds, id) == 1);
    for (const auto& name : bug.value("recordings", std::vector<std::string>()))
      true_causes[name].insert(causes.begin(), causes.end());
  }
  std::map<std::string, std::size_t> true_cases;
  for (const auto& file : fs::recursive_directory_iterator(kFolder)) {
    if (file.path().extension() != ".gz") continue;
    const fs::path name = file.path().lexically_relative(kFolder).replace_extension().replace_extension();
    const auto known = true_causes.extract(name);
    const TrialAnswer answer = failing_answer(name);
    INFO(name);
    CHECK(is_failure(answer) == !known.empty());
    for (const auto& [id, run] : cause_ids_of(answer)) {
      INFO(run << " gets the cause " << id);
      CHECK((known && known.mapped().contains(id)));
      ++true_cases[id];
    }
  }
  CHECK(true_causes.empty());  // they have no file
  for (const std::string_view id : kCauseIds) {
    INFO(id);
    CHECK(true_cases[std::string(id)] >= 2);
  }
}

}  // namespace ackboard::trial::recordings_test
