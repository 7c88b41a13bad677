#include "cli/try_accept.hpp"

#include <filesystem>
#include <fstream>

#include "cli/input.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/quoted_text.hpp"
#include "report/trial/try_questions.hpp"
#include "report/trial/try_report.hpp"
#include "try/division/shard_file.hpp"
#include "try/verdict.hpp"

namespace ackboard {
namespace {

namespace fs = std::filesystem;

// Each working directory, printed command and version of the consumer's script has its own.
fs::path file_of_questions(const trial::TrialOptions& options) {
  const char *const cache = std::getenv("XDG_CACHE_HOME"), *const home = std::getenv("HOME");
  const bool has_cache = cache != nullptr && *cache == '/';
  if (!has_cache && home == nullptr) return {};
  const auto [words, command] = replay_command(options, ShownVariables::harmless);
  const std::string trial = fs::current_path().string() + '\n' + words + command +
                            trial::identity_of(options)["the consumer's code"];
  return (has_cache ? fs::path(cache) : fs::path(home) / ".cache") / "ackboard" /
         ("questions-" + std::to_string(std::hash<std::string>()(trial)) + ".json");
}

}  // namespace

bool keep_questions(const trial::TrialOptions& options, const trial::TrialAnswer& answer) {
  const fs::path path = file_of_questions(options);
  std::error_code failed;
  fs::remove(path, failed);
  if (path.empty() || answer.is_exercise || answer.comparison || !trial::has_only_questions(answer))
    return false;
  trial::TrialAnswer accepted = answer;
  accepted.doubts.clear();
  Json entries = Json::object();
  for (const trial::Question& question : answer.questions) {
    entries.update(entries_json(question));
    if (question.kinds.contains(trial::Allowance::missing)) accepted.accepted_losses.insert(question.place);
  }
  fs::create_directories(path.parent_path(), failed);
  fs::permissions(path.parent_path(), fs::perms::owner_all, failed);
  return !failed &&
         (std::ofstream(path) << json_line({{"accept", entries}, {"verdict", trial::verdict_line(accepted)}})
                              << std::flush)
             .good();
}

ExitStatus accept_questions(const trial::TrialOptions& options, ReviewSaver& saver, Console& console) {
  const fs::path path = file_of_questions(options);
  const Json kept = parsed_json(read_whole_file(path).value_or(""));
  // The key has only the consumer's script, so an old result may be about other code.
  std::error_code missing;
  const auto age = fs::file_time_type::clock::now() - fs::last_write_time(path, missing);
  if (missing || age > std::chrono::hours(24) || !kept.contains("accept"))
    return report_bad_input(
        "no trial of this consumer with these options has left questions here, or its code has changed "
        "since. Run the trial first, or "
        "replace --accept with --review",
        "", Format::text, console);
  const std::string given = options.setting("contract");
  Json contract = json_of(parse_document(given.empty() ? "{}" : given).root.value());
  for (const auto& entry : kept.at("accept").items()) {
    Json& kinds = contract["accept"][entry.key()];
    for (const Json& kind : entry.value()) kinds.push_back(kind);
  }
  saver.save(json_line(contract));
  if (!saver.report()) return ExitStatus::internal_fault;
  fs::remove(path);
  console.out << paragraph(
      "", printable(kept.value("verdict", "")) + " This is the result of the last trial; no new one has run.",
      console.out_style.columns);
  return ExitStatus::all_met;
}

}  // namespace ackboard
