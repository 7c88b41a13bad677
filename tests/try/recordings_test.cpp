// Pins the status of each recorded trial, with a contract and without one. recordings/README.md describes the
// files.
#include "io/files/whole_file.hpp"
#include "tests/try/recording.hpp"
#include "try/division/shard_file.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::recordings_test {

std::string status_name(const TrialAnswer& answer) {
  const ExitStatus status = status_of(answer);
  if (status == ExitStatus::all_met) return "pass";
  if (status == ExitStatus::goal_missed) return "fail";
  return status == ExitStatus::inconclusive ? "inconclusive" : "error";
}

// A known mistake may stay, become inconclusive, or be corrected.
std::set<std::string> allowed_statuses(const nlohmann::json& family, const std::string& name,
                                       const std::string& mode) {
  const auto right = family.at("right").at(name).get<std::string>();
  if (!family.contains(mode) || !family.at(mode).contains(name)) return {right};
  return {right, "inconclusive", family.at(mode).at(name).get<std::string>()};
}

void check_statuses(const std::string& group) {
  const fs::path folder = fs::path(kFolder) / group;
  const auto families = nlohmann::json::parse(read_whole_file(folder.string() + ".json").value());
  CHECK(files_in(folder).size() == families.size());
  for (const auto& item : families.items()) {
    const nlohmann::json& family = item.value();
    const std::map<std::string, std::string> modes{{"wrong_without_contract", kNoContract},
                                                   {"wrong_with_contract", family.at("contract").dump()}};
    INFO(group << "/" << item.key());
    CHECK(files_in(folder / item.key()).size() == family.at("right").size());
    for (const auto& each : family.at("right").items()) {
      Recording trial(folder / item.key() / (each.key() + ".json.gz"));
      for (const auto& [mode, contract] : modes) {
        TrialAnswer answer = trial.judged(contract);
        // A correct consumer that stores more than its work passes once its questions are accepted.
        if (contract.empty() && each.value() == "pass" && !family.at("contract").empty() &&
            has_only_questions(answer))
          answer = trial.judged(Recording::accepting(answer));
        const std::string status = status_name(answer);
        INFO(each.key() << (contract.empty() ? " without a contract" : " with " + contract) << ": " << status
                        << ", and " << each.value() << " is right.\n"
                        << (answer.trouble.empty() ? verdict_line(answer) : answer.trouble));
        CHECK(allowed_statuses(family, each.key(), mode).contains(status));
      }
    }
  }
}

TEST_CASE("the recordings of known consumers keep their statuses", "[recordings]") {
  check_statuses("known");
}

TEST_CASE("the recordings of generated consumers keep their statuses", "[recordings][slow]") {
  check_statuses("generated");
}

// Prints the contract that a review of each new recording would propose.
TEST_CASE("convert new shards to recordings", "[.convert]") {
  const std::set<fs::path> paths{fs::recursive_directory_iterator(kFolder), {}};
  for (const fs::path& path : paths) {
    if (path.extension() != ".shard") continue;
    const std::string shard = read_whole_file(path).value(), title = shard.substr(0, shard.find('\n'));
    auto read = read_shard_file(shard, title.substr(title.rfind(' ') + 1));
    REQUIRE(read.has_value());
    ShardFile& file = *read;
    for (const fs::path each : std::exchange(file.result.history.traits.sqlite_files, {}))
      file.result.history.traits.sqlite_files.insert(each.filename());
    const fs::path target = fs::path(path).replace_extension(".json.gz");
    Recording whole(file.options, file.result.history);
    whole.save(target);
    Recording saved(target);
    INFO(path << ": history_json.hpp lacks a member that the judge reads");
    for (const char* const contract : {kNoContract, "{}"}) {
      const TrialAnswer kept = saved.judged(contract), right = whole.judged(contract);
      CHECK(results_of(kept) == results_of(right));
      CHECK(kept.recovery == right.recovery);
      CHECK(cause_ids_of(kept) == cause_ids_of(right));
    }
    std::cout << target.lexically_relative(kFolder).string() << ' ' << saved.reviewed() << '\n';
    fs::remove(path);
  }
}

}  // namespace ackboard::trial::recordings_test
