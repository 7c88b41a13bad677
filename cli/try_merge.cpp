#include "cli/try_merge.hpp"

#include <expected>
#include <format>

#include "cli/file_conflicts.hpp"
#include "cli/try_output.hpp"
#include "io/text/quoted_text.hpp"
#include "try/division/merge.hpp"
#include "try/division/shard_file.hpp"
#include "try/verdict.hpp"

namespace ackboard {
namespace {

using TrialShards = std::map<std::uint32_t, trial::ShardFile>;  // by number

std::string difference_between(const trial::ShardFile& one, const trial::ShardFile& other) {
  if (one.count != other.count) return "the number of shards";
  std::map<std::string, std::string> differing;
  std::ranges::set_symmetric_difference(one.identity, other.identity,
                                        std::inserter(differing, differing.end()));
  return differing.empty() ? "" : differing.begin()->first;
}

// Adds the shard in that file. An error is a phrase that follows the file's name.
std::expected<void, std::string> add_trial_shard(const std::string& path, TrialShards& shards) {
  const std::optional<std::string> text = read_whole_file(path);
  if (!text) return std::unexpected("cannot be read");
  auto file = trial::read_shard_file(*text, ACKBOARD_VERSION);
  if (!file) return std::unexpected(file.error());
  const std::string difference = shards.empty() ? "" : difference_between(shards.begin()->second, *file);
  if (!difference.empty()) return std::unexpected("belongs to another trial: " + difference + " differs");
  const std::uint32_t number = file->number;
  if (shards.emplace(number, std::move(*file)).second) return {};
  return std::unexpected("repeats shard " + std::to_string(number));
}

// A missing shard cannot run here, because its consumer and its secrets are elsewhere.
std::expected<TrialShards, std::string> read_trial_shards(const std::vector<std::string>& paths) {
  TrialShards shards;
  for (const std::string& path : paths) {
    if (const auto added = add_trial_shard(path, shards); !added)
      return std::unexpected(in_quotes(path) + " " + added.error());
  }
  const std::uint32_t count = shards.begin()->second.count;
  for (std::uint32_t number = 1; number <= count; ++number) {
    if (!shards.contains(number))
      return std::unexpected(
          std::format("shard {}/{} is missing; a trial needs all its shards", number, count));
  }
  return shards;
}

ExitStatus report_trial_shards(TrialShards& shards, const TryArguments& output, Console& plain) {
  std::vector<trial::ShardResult> results;
  results.reserve(shards.size());
  for (auto& [number, file] : shards) results.push_back(std::move(file.result));
  const trial::ShardFile& first = shards.begin()->second;
  trial::TrialAnswer answer =
      trial::answer_of(first.options, trial::merge_shards(first.options, results, results.size()));
  answer.review_command = first.replay.first + "--review trial.json" + first.replay.second;
  TrialBoard board;
  if (!first.scenario_text.empty())
    board.file = scenario_of_text(first.consumer_file, first.scenario_text, {});
  if (board.file && !board.file->scenario) board.file.reset();  // a secret was masked in it
  compare_with_board(answer, board, first.options);
  MaskedConsole masked(plain, {});
  if (answer.rows.empty()) masked.console().error << trial::verdict_line(answer) << '\n';
  return report_trial(output,
                      {answer, board, first.options, status_of(answer), first.consumer_file, first.replay},
                      masked, plain.out);
}

}  // namespace

std::optional<ExitStatus> merge_trial(const GateArguments& arguments, bool has_out, Console& plain) {
  const auto is_of_trial = [](const std::string& path) {
    return trial::is_shard_file(read_whole_file(path).value_or(""));
  };
  if (std::ranges::none_of(arguments.files, is_of_trial)) return std::nullopt;
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", arguments.format, plain);
  };
  if (has_out || arguments.quiet)
    return refuse("the shards of a trial take only --format, --report, --verbose, --baseline and --fail-on");
  TryArguments output;
  output.reports = arguments.reports;
  output.format = arguments.format;
  output.is_verbose = arguments.is_verbose;
  output.baseline = arguments.baseline;
  output.fails_on_regression = arguments.fails_on_regression;
  output.add_report_of_format();
  if (const auto checked = check_report_files(output.reports, arguments.files); !checked)
    return refuse(checked.error());
  if (const std::vector<std::string> errors = why_reports_are_unwritable(output.reports); !errors.empty())
    return worse(refuse(errors.front()), status_of_unwritable(output.reports));
  auto shards = read_trial_shards(arguments.files);
  if (!shards) return refuse(shards.error());
  if (const auto read = read_trial_baseline(output, shards->begin()->second.options); !read)
    return refuse(read.error());
  return report_trial_shards(*shards, output, plain);
}

}  // namespace ackboard
