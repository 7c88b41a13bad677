// ackboard search: every fault, every pair of faults, and what they break.
#include <algorithm>
#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "cli/command.hpp"
#include "cli/commands.hpp"
#include "cli/input.hpp"
#include "cli/json.hpp"
#include "cli/parts/part_file.hpp"
#include "cli/problems.hpp"
#include "cli/progress.hpp"
#include "cli/search.hpp"
#include "cli/search_json.hpp"
#include "cli/search_text.hpp"
#include "cli/terminal.hpp"
#include "explain/story/story.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/counterexample/shrink.hpp"
#include "io/document/document.hpp"
#include "io/document/spot.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/nearest.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_text.hpp"
#include "sim/report.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kUsualTogether = "lose,crash";
constexpr int kMostThreads = 1024;
constexpr std::uint64_t kMostSchedules = 1'000'000'000'000;  // weeks

Parsed<const FaultKind*> parse_fault_kind(const std::string& name) {
  const FaultKind* kind = find_fault_kind(lower_case(name));
  if (kind != nullptr && kind->can_hit != nullptr) return {kind, {}};
  const std::vector<std::string_view> names = names_of(searched_fault_kinds());
  std::string sentence =
      "\"" + name + "\" is not a fault kind that can be searched; expected " + choice_text(names);
  const std::string nearest = nearest_name(name, names);
  if (kind == nullptr && !nearest.empty()) sentence += " (did you mean \"" + nearest + "\"?)";
  return {std::nullopt, std::move(sentence)};
}

FaultKinds read_kinds(const std::string& names) {
  Parsed<FaultKinds> kinds = parse_fault_kinds(names);
  if (!kinds) throw CLI::ValidationError("--kinds", kinds.sentence);
  return std::move(*kinds.value);
}

Duration read_duration(const std::string& option, const std::string& text) {
  const Parsed<Duration> parsed = parse_duration(text);
  if (!parsed) throw CLI::ValidationError(option, parsed.sentence);
  return *parsed.value;
}

// More than the processors can use would only take memory; what is found does not depend on how many there
// are.
std::uint32_t useful_threads(std::uint32_t wanted) {
  return std::min(wanted, 4 * std::max(std::thread::hardware_concurrency(), 1U));
}

// `settings` must outlive the parsing.
void add_search_options(CLI::App& app, SearchArguments& settings) {
  app.add_option("--faults", settings.most_faults, "Maximum number of faults in one run (default: 2)")
      ->check(CLI::Range(1U, kMostFaults).description(""))
      ->type_name("N");
  app.add_option_function<std::string>(
         "--kinds",
         [&settings](const std::string& text) {
           settings.kinds = read_kinds(text);
           settings.kinds_together.clear();
         },
         "Fault kinds to try (default: every kind alone, and combinations of " + std::string(kUsualTogether) +
             ")")
      ->type_name("KIND,...");
  app.add_option_function<std::string>(
         "--restart-after",
         [&settings](const std::string& text) {
           settings.restart_after =
               is_spelling_of(text, "never") ? kEndless : read_duration("--restart-after", text);
         },
         "How long a crashed component stays down, or never (default: the file's search.assume.outage, or "
         "1s)")
      ->type_name("TIME");
  app.add_flag("--with-faults", settings.keeps_faults, "Also inject the file's own faults");
  app.add_option_function<std::string>(
         "--budget",
         [&settings](const std::string& text) { settings.budget = read_duration("--budget", text); },
         "Stop after this much real time, such as 30s")
      ->type_name("TIME");
  app.add_option("--max-schedules", settings.most_schedules,
                 "Stop after N fault schedules; the result is the same on every machine")
      ->check(CLI::Range(std::uint64_t{1}, kMostSchedules).description(""))
      ->type_name("N");
  app.add_option("--threads", settings.threads, "Number of threads (default: one for each processor)")
      ->check(CLI::Range(1, kMostThreads).description(""))
      ->type_name("N");
}

// A search of that scenario with these settings, before anything is searched.
ScenarioSearch started_search(const Scenario& scenario, const SearchArguments& settings) {
  ScenarioSearch search;
  search.name = scenario.name;
  search.summary = scenario.summary;
  if (settings.budget) search.budget = exact_text(*settings.budget);
  search.most_schedules = settings.most_schedules;
  search.keeps_faults = settings.keeps_faults;
  search.options.seed = scenario.seed;
  search.options.most_faults = settings.most_faults;
  search.options.kinds = settings.kinds;
  search.options.kinds_together = settings.kinds_together;
  search.options.threads = useful_threads(settings.threads);
  search.options.restart_after = settings.restart_after.value_or(kUsualRestart);
  return search;
}

// ---- --out: the first counterexample as a scenario file ----

// How many schedules may be judged to find fewer jobs: so many times those of the search, and never fewer
// than that.
constexpr std::uint64_t kMostWork = 4;
constexpr std::uint64_t kLeastWork = 200'000;

std::vector<std::string> words_of(const Shrunk& shrunk) {
  std::vector<std::string> words;
  for (const Injection& injection : shrunk.faults) {
    words.push_back(fault_words(shrunk.variant.board, injection));
  }
  return words;
}

std::string summary_of(const Shrunk& shrunk, const BrokenGoal& broken) {
  std::string text = std::string(kSignOfCounterexample) + ": " + in_quotes(shrunk.variant.name) +
                     " fails on " + goal_words(broken);
  const std::vector<std::string> faults = words_of(shrunk);
  if (faults.empty()) {
    return text +
           (shrunk.variant.board.faults.empty() ? " even without a fault." : " under the faults below.");
  }
  return text + " with these faults: " + listed(faults) + ".";
}

std::string text_of(const Shrunk& shrunk, const BrokenGoal& broken, const ScenarioSearch& search) {
  Node file =
      variant_file(shrunk.variant, search.name + "-broken", summary_of(shrunk, broken), search.options.seed);
  add_schedule(file, shrunk.variant, search.options, shrunk.faults);
  return document_text(file);
}

// A counterexample that shows nothing would be worse than none.
void check_counterexample(const std::string& text, const BrokenGoal& broken) {
  const ReadResult read = read_scenario(text, {});
  if (!read.scenario) throw std::logic_error("the counterexample cannot be read back:\n" + text);
  const Variant& variant = read.scenario->variants.front();
  const RunReport report = run_and_judge(variant.board, read.scenario->seed, variant.goals);
  const std::string_view measure = broken.goal ? broken.goal->measure->name : "settled";
  const bool misses = std::any_of(report.goals.begin(), report.goals.end(), [&](const GoalResult& result) {
    return result.goal.measure->name == measure && !result.met;
  });
  if (!misses) throw std::logic_error("the counterexample does not violate its goal:\n" + text);
}

std::uint64_t most_work(const VariantSearch& of) {
  return std::max(kMostWork * of.result.schedules(), kLeastWork);
}

Shrunk shrunk_with_progress(const VariantSearch& of, const SearchLimit& limit, SearchOptions options,
                            Console& console) {
  options.stop = [&limit] { return limit.reached(); };
  const ProgressLine line(console, [](std::chrono::milliseconds passed) {
    return "reducing the counterexample to fewer jobs, " + std::to_string(passed.count() / 1000) + " s";
  });
  return shrink(*of.variant, options, of.broken.front().found, most_work(of));
}

// Empty, or why the counterexample must not go there: it would overwrite the scenario, whose text that is, or
// cannot be written.
std::string refusal_to_write(const std::string& file, const std::string& scenario) {
  if (file.empty()) return "needs a file name.";
  if (file == "-" || file == "/dev/stdout")
    return "needs a file name, because the result goes to standard output.";
  // By its text it is known whatever way it came: by another name, by a link, through standard input.
  std::error_code none_there;
  if (std::filesystem::file_size(file, none_there) == scenario.size() && read_whole_file(file) == scenario)
    return "would overwrite the scenario; give the counterexample another name.";
  return why_unwritable(file, FileKind::counterexample);
}

// Looks for the fewest jobs that show the first break of the search, until the limit is reached, and writes
// that; says in `search` what became of it. False if the file cannot be written.
bool write_counterexample(const std::string& file, const SearchLimit& limit, ScenarioSearch& search,
                          Console& console) {
  const auto of = std::find_if(search.variants.begin(), search.variants.end(),
                               [](const VariantSearch& each) { return !each.broken.empty(); });
  if (of == search.variants.end()) {
    search.not_written = printable(file) + " was not written: no counterexample was found.";
    return true;
  }
  const BrokenGoal& broken = of->broken.front();
  const Shrunk shrunk = shrunk_with_progress(*of, limit, search.options, console);
  const std::string text = text_of(shrunk, broken, search);
  check_counterexample(text, broken);
  if (const std::string fault = write_whole_file(file, text, FileKind::counterexample); !fault.empty()) {
    search.not_written = printable(fault);
    return false;
  }
  search.written = {
      file,       &*of,          shrunk.variant.board.jobs, of->variant->board.jobs, words_of(shrunk),
      shrunk.end, most_work(*of)};
  return true;
}

constexpr const char* kSearchFooter =
    "Injects each fault at each point where it can occur, then each pair of faults, and\n"
    "reports the smallest set that violates a goal: the counterexample. The set of faults\n"
    "in one run is a fault schedule. A fix is suggested only if a simulation confirms it.\n\n"
    "Without --variant, variants that are expected to fail (\"expect\": \"miss\") are skipped.\n"
    "The others share --budget and --max-schedules. Use --max-schedules in CI, because\n"
    "the progress within a --budget depends on the machine.\n\n"
    "--out reduces the counterexample to the fewest jobs, and drops goals that so few jobs\n"
    "cannot meet. It uses the last fifth of --budget, and at most 200,000 schedules or\n"
    "4 times as many as the search, whichever is more.\n\n"
    "Exit status: 0 PASS, 1 FAIL, 3 INCONCLUSIVE (the output says why), 5 INCONCLUSIVE\n"
    "(--budget or --max-schedules was reached). See ackboard --help for the others.\n\n"
    "Examples:\n"
    "  ackboard search scenarios/mini-board.json\n"
    "  ackboard search scenarios/mini-board.json --variant every-delivery --out broken.json";

// Hundredths of the budget. The rest is for telling the causes and giving back the memory of millions of
// schedules, and with --out for looking for fewer jobs.
constexpr std::int64_t kShareOfSearchAlone = 92;
constexpr std::int64_t kShareOfSearch = 80;

bool has_written_goal(const Variant& variant) {
  return std::any_of(variant.goals.begin(), variant.goals.end(),
                     [](const Goal& goal) { return !goal.is_implied; });
}

// Those that were asked for by name, else all that are not there to fail and have goals.
std::vector<Variant> chosen_variants(Scenario& scenario, const SearchArguments& command,
                                     ScenarioSearch& search) {
  const bool asks_for_all = command.read.variants.empty();
  const bool any_goals =
      std::any_of(scenario.variants.begin(), scenario.variants.end(),
                  [](const Variant& each) { return !each.search_expects_miss && has_written_goal(each); });
  std::vector<Variant> chosen;
  for (Variant& variant : scenario.variants) {
    if (asks_for_all && variant.search_expects_miss) {
      search.left_out.push_back(variant.name);
    } else if (asks_for_all && any_goals && !has_written_goal(variant)) {
      search.without_goals.push_back(variant.name);
    } else {
      if (!command.keeps_faults && !variant.board.faults.empty())
        search.without_faults.push_back(variant.name);
      if (command.restart_after) variant.assume.outage = command.restart_after;
      chosen.push_back(variant_to_search(std::move(variant), command.keeps_faults));
    }
  }
  return chosen;
}

std::vector<Problem> problems_of(const std::vector<Variant>& variants, const std::string& refusal) {
  std::vector<Problem> problems;
  if (!refusal.empty()) problems.push_back({{}, "", "--out " + refusal, ""});
  if (variants.empty()) {
    problems.push_back({{},
                        "variants",
                        "Every variant is expected to fail (\"expect\": \"miss\"), so there is nothing to "
                        "search; choose one with --variant.",
                        ""});
  }
  for (const Variant& variant : variants) {
    if (has_written_goal(variant)) continue;
    problems.push_back({{},
                        "goals",
                        "There are no goals to check in the variant \"" + variant.name +
                            "\"; state at least one, such as \"goals\": {\"duplicates\": \"none\"}.",
                        ""});
  }
  return problems;
}

void write(const SearchArguments& command, const ScenarioSearch& search, Console& console) {
  if (command.format == Format::json) {
    write_json(console.out, search_json(command.file, search));
  } else {
    console.out << search_text(search, console.out_style);
  }
}

}  // namespace

SearchArguments::SearchArguments()
    : kinds(searched_fault_kinds().begin(), searched_fault_kinds().end()),
      kinds_together(*parse_fault_kinds(kUsualTogether).value),
      threads(std::max(std::thread::hardware_concurrency(), 1U)) {}

Parsed<FaultKinds> parse_fault_kinds(std::string_view names) {
  FaultKinds kinds;
  for (;;) {
    const std::size_t comma = names.find(',');
    Parsed<const FaultKind*> kind = parse_fault_kind(std::string(names.substr(0, comma)));
    if (!kind) return {std::nullopt, std::move(kind.sentence)};
    if (std::find(kinds.begin(), kinds.end(), *kind.value) == kinds.end()) kinds.push_back(*kind.value);
    if (comma == std::string_view::npos) return {std::move(kinds), {}};
    names.remove_prefix(comma + 1);
  }
}

ExitStatus search_file(const SearchArguments& command, Console& console) {
  ScenarioFile file = command.text ? scenario_of_text(command.file, *command.text, command.read)
                                   : read_scenario_file(command.file, command.read, console);
  if (!file.scenario) {
    report_problems(file.file, file.name, file.text, file.problems, command.format, console);
    const bool only_faults =
        !file.problems.empty() &&
        std::all_of(file.problems.begin(), file.problems.end(),
                    [](const Problem& problem) { return problem.path.starts_with("faults"); });
    if (only_faults && !command.keeps_faults && command.format == Format::text) {
      console.error
          << "A search does not use the file's faults. Add --set 'faults=[]' to ignore these errors.\n";
    }
    return ExitStatus::bad_input;
  }
  ScenarioSearch search = started_search(*file.scenario, command);
  const std::vector<Variant> variants = chosen_variants(*file.scenario, command, search);
  const std::string refusal = command.out ? refusal_to_write(*command.out, file.text) : "";
  if (const auto problems = problems_of(variants, refusal); !problems.empty()) {
    return report_problems(file.file, file.name, file.text, problems, command.format, console);
  }
  const InterruptWatch watch;
  const SearchLimit limit(command.budget);
  SearchParts own{.part = std::max(command.part, 1U) - 1, .parts = std::max(command.parts, 1U)};
  search.parts = command.merged != nullptr ? command.merged : (command.parts > 0 ? &own : nullptr);
  search_variants(variants, limit, command.out ? kShareOfSearch : kShareOfSearchAlone, search, console);
  const bool written = !command.out || write_counterexample(*command.out, limit, search, console);
  if (command.format == Format::text && command.parts == 0) find_fixes(search, limit);
  if (interrupted()) search.end = SearchEnd::interrupted;
  if (command.parts > 0) return write_part(command, file.text, search, console);
  write(command, search, console);
  return written ? status_of(search) : worse(status_of(search), ExitStatus::internal_fault);
}

namespace {

constexpr std::uint32_t kMostParts = 10'000;

// "3/16".
void read_part(const std::string& text, SearchArguments& command) {
  const std::size_t slash = std::min(text.find('/'), text.size());
  const Parsed<std::int64_t> part = parse_amount(Quantity::count, text.substr(0, slash));
  const Parsed<std::int64_t> parts =
      parse_amount(Quantity::count, text.substr(std::min(slash + 1, text.size())));
  if (!part || !parts || *part.value < 1 || *part.value > *parts.value || *parts.value > kMostParts)
    throw CLI::ValidationError(
        "--shard", "\"" + text + "\" is not a shard; expected K/N, such as 3/16, with at most 10,000 shards");
  command.part = static_cast<std::uint32_t>(*part.value);
  command.parts = static_cast<std::uint32_t>(*parts.value);
}

CommandAction declare_search(CLI::App& app) {
  const auto command = std::make_shared<SearchArguments>();
  app.add_option("FILE", command->file, "Scenario file; - is standard input")->required()->type_name("");
  add_search_options(app, *command);
  add_read_options(app, command->read, "Search only this variant (repeatable)");
  add_format(app, command->format, {Format::text, Format::json});
  add_optional_text(app, "--out", command->out, "Save the first counterexample as a scenario")
      ->type_name("FILE");
  app.add_option_function<std::string>(
         "--shard", [command](const std::string& text) { read_part(text, *command); },
         "Run shard K of N of a distributed search; see ackboard merge --help")
      ->type_name("K/N");
  app.footer(kSearchFooter);
  return [command](Console& console) {
    // What a clock ends differs from part to part.
    if (command->parts > 0 && (command->budget || command->out))
      return report_bad_input(
          "--shard cannot be combined with --budget or --out; use --max-schedules, and give --out to "
          "ackboard merge",
          "", command->format, console);
    return search_file(*command, console);
  };
}

}  // namespace

extern const Command search_command;
const Command search_command{"search", "Inject faults at every point and look for a goal violation",
                             declare_search};

}  // namespace ackboard
