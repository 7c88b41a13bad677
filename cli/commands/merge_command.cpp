// ackboard merge: the result of a search, sweep or trial that several machines have shared.
#include <algorithm>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "cli/commands/command.hpp"
#include "cli/commands/search_command.hpp"
#include "cli/commands/sweep_command.hpp"
#include "cli/try_merge.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/quoted_text.hpp"
#include "verdict/search/search_shard.hpp"
#include "verdict/sweep/sweep_shard.hpp"

namespace ackboard {
namespace {

struct MergeArguments : GateArguments {
  std::optional<std::string> out;
};

ExitStatus merge_sweep(const MergeArguments& arguments, Console& console) {
  const auto refuse = [&](const std::string& why) {
    return report_bad_input(why, "", arguments.format, console);
  };
  const std::vector<std::string_view> formats = sweep_report_formats();
  const bool has_other_report =
      std::any_of(arguments.reports.begin(), arguments.reports.end(), [&](const ReportTarget& target) {
        return std::find(formats.begin(), formats.end(), target.format->name) == formats.end();
      });
  if (arguments.out || arguments.baseline || arguments.fails_on_regression || arguments.quiet ||
      has_other_report)
    return refuse("the shards of a sweep take only --format, and --report with json, csv or html");
  SweepArguments sweep{.format = arguments.format, .reports = arguments.reports, .threads = all_processors()};
  for (const std::string& file : arguments.files) {
    const std::optional<std::string> text = read_whole_file(file);
    if (!text) return refuse(in_quotes(file) + " cannot be read");
    if (const auto read = read_sweep_shard(*text, sweep.plan, sweep.known); !read)
      return refuse(in_quotes(file) + " " + read.error());
  }
  const auto missing = std::count(sweep.known.begin(), sweep.known.end(), std::nullopt);
  if (missing > 0)
    console.error << "The shards lack " << missing << " of " << sweep.known.size()
                  << " rows. The rest runs here.\n";
  return sweep_and_report(sweep, console);
}

ExitStatus merge_parts(const MergeArguments& arguments, Console& console) {
  if (const auto status = merge_trial(arguments, arguments.out.has_value(), console)) return *status;
  if (is_sweep_shard(read_whole_file(arguments.files.front()).value_or("")))
    return merge_sweep(arguments, console);
  PartFile parts;
  for (const std::string& file : arguments.files) {
    const std::optional<std::string> text = read_whole_file(file);
    if (!text) return report_bad_input(in_quotes(file) + " cannot be read", "", arguments.format, console);
    if (const auto read = read_part_file(*text, parts); !read)
      return report_bad_input(in_quotes(file) + " " + read.error(), "", arguments.format, console);
  }
  const std::size_t there = parts.there.size(), wanted = parts.wanted;
  if (there < wanted) {
    console.error << "Only " << there << " of " << wanted << " shards " << (there == 1 ? "was" : "were")
                  << " given. The rest is searched here, which takes longer.\n";
  }
  const SearchRequest request = request_of_parts(parts);
  SearchArguments search{arguments, request.settings, all_processors(), false, arguments.out};
  search.files = {request.file};
  search.text = request.text;
  search.read = request.read;
  search.settings.parts = &parts.states;
  return search_files(search, console);
}

CommandAction declare_merge(CLI::App& app) {
  const auto arguments = std::make_shared<MergeArguments>();
  app.add_option("PART", arguments->files, "Shard files from --shard of search, sweep or try, in any order")
      ->required()
      ->type_name("");
  add_format(app, arguments->format, {Format::text, Format::json});
  add_optional_text(app, "--out", arguments->out, "Save the first counterexample as a scenario")
      ->type_name("FILE");
  app.add_flag("--verbose", arguments->is_verbose, "Print the result of a search or trial in full");
  add_gate_options(app, *arguments);
  app.footer(
      "A shard is one machine's share of a search, sweep or trial. The output and the exit\n"
      "status are the same as on one machine, with --all-jobs for a search. Missing shards of\n"
      "a search or sweep run here; a trial needs all its shards.\n\n"
      "Example:\n"
      "  ackboard search scenarios/mini-board.json --shard 1/2 > part-1\n"
      "  ackboard search scenarios/mini-board.json --shard 2/2 > part-2\n"
      "  ackboard merge part-1 part-2");
  return [arguments](Console& console) { return merge_parts(*arguments, console); };
}

}  // namespace

extern const Command merge_command;
const Command merge_command{"merge", "Combine the shards of a search, sweep or trial", declare_merge};

}  // namespace ackboard
