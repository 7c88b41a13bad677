// A recorded trial in tests/try/recordings. tests/try/record_trials.py records them.
//
// Unlike a shard, a recording stays readable when the history gains a member, which then has its default.
#pragma once

#include <zlib.h>

#include <filesystem>

#include "report/trial/try_questions.hpp"
#include "report/trial/try_report.hpp"
#include "tests/support/catch.hpp"
#include "tests/try/history_json.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial::recordings_test {

namespace fs = std::filesystem;

constexpr const char* kFolder = ACKBOARD_SOURCE_DIR "/tests/try/recordings";
constexpr const char* kNoContract = "";

class Recording {
 public:
  Recording(TrialOptions given, History recorded) : options(std::move(given)), history(std::move(recorded)) {}

  explicit Recording(const fs::path& path) {
    const Gzip file(gzopen(path.c_str(), "rb"), gzclose);
    REQUIRE(file);
    std::string text, block(1U << 16U, ' ');
    for (int size = 0; (size = gzread(file.get(), block.data(), 1U << 16U)) > 0;)
      text.append(block, 0, static_cast<std::size_t>(size));
    const auto json = nlohmann::json::parse(text);
    history = json.get<History>();
    for (const auto& line : json.value("timer_lines", nlohmann::json::array()))
      history.runs.at(line.at(0)).story.at(line.at(1)).text = line.at(2);
    options.settings = json.value("settings", options.settings);
    options.settings.try_emplace(json.at("source").get<std::string>(), "recorded");
    options.sequence = json.value("sequence", options.sequence);
    options.jobs = json.value("jobs", options.jobs);
    options.is_quick = json.value("quick", options.is_quick);
    options.wait = json.value("wait", options.wait);
    options.fault = json.value("fault", options.fault);
    if (json.contains("celery")) options.command = {"celery"};
  }

  void save(const fs::path& path) const {
    nlohmann::json json = history;
    json["settings"] = options.settings;
    json["settings"].erase("contract");
    json["source"] = source_of(options).selector.name;
    json["sequence"] = options.sequence;
    json["jobs"] = options.jobs;
    json["quick"] = options.is_quick;
    json["wait"] = options.wait;
    json["fault"] = options.fault;
    json["celery"] = std::ranges::any_of(
        options.command, [](const std::string& word) { return word.find("celery") != std::string::npos; });
    remove_defaults(json);
    // Only these texts of a trace decide a cause.
    for (const Run& run : history.runs) {
      for (std::size_t index = 0; index < run.story.size(); ++index) {
        const std::string& line = run.story[index].text;
        if (line == kOwnTimerLine || line == kSecondInstanceLine)
          json["timer_lines"].push_back({run.index, index, line});
      }
    }
    const std::string text = json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    const Gzip file(gzopen(path.c_str(), "wb9"), gzclose);
    REQUIRE(gzputs(file.get(), text.c_str()) > 0);
  }

  // Only the runs that were recorded are judged, so the planner has no part in the result.
  TrialAnswer judged(const std::string& contract) {
    options.settings["contract"] = contract;
    history.has_contract = !contract.empty();
    history.baseline = baseline_of(options, history);
    TrialAnswer answer = check_history(options, history);
    answer.trouble = check_baseline(history).error_or("");
    if (!answer.trouble.empty()) answer.end = TrialEnd::guest_failed;
    return answer;
  }

  // The contract of a user who accepts every question.
  std::string reviewed() { return accepting(judged("{}")); }

  static std::string accepting(const TrialAnswer& answer) {
    Json accepted = Json::object();
    for (const Question& question : answer.questions) accepted.update(entries_json(question));
    return json_line({{"accept", accepted}});
  }

  TrialOptions options;
  History history;

 private:
  using Gzip = std::unique_ptr<gzFile_s, int (*)(gzFile)>;
};

inline std::set<fs::path> files_in(const fs::path& folder) { return {fs::directory_iterator(folder), {}}; }

// The status, and each run that did not pass.
inline std::vector<std::string> results_of(const TrialAnswer& answer) {
  std::vector<std::string> results{std::to_string(static_cast<int>(status_of(answer)))};
  for (const TrialRow* const row : runs_of(answer)) {
    if (row->outcome != Outcome::holds)
      results.push_back(row->name + (is_break(row->outcome) ? " fails" : " is open"));
  }
  return results;
}

// Each known cause of the trial's failures, with a run that has it.
inline std::map<std::string, std::string> cause_ids_of(const TrialAnswer& answer) {
  std::map<std::string, std::string> ids;
  for (const Cause& cause : causes_of(answer)) {
    for (const std::string& id : cause.ids) ids.emplace(id, cause.runs.front()->name);
  }
  ids.erase("unknown");
  return ids;
}

}  // namespace ackboard::trial::recordings_test
