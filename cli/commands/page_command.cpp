// ackboard page: a web page made from a scenario.
#include <expected>
#include <filesystem>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <system_error>

#include "cli/commands/command.hpp"
#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "cli/search_progress.hpp"
#include "cli/site.hpp"
#include "io/files/whole_file.hpp"
#include "levels/level/level.hpp"
#include "report/html/findings.hpp"
#include "report/html/page.hpp"
#include "report/html/page_search.hpp"
#include "verdict/run/scenario_run.hpp"

namespace ackboard {
namespace {

namespace fs = std::filesystem;

struct PageArguments {
  std::string file, demo, out, single, level, assets, picture;
  ReadOptions read;
  PageOptions page;
};

constexpr const char* kPageFooter =
    "The page shows the results of the runs: the first failure, a table and animations of the\n"
    "boards. It can be read and printed without JavaScript. The command replaces a page that\n"
    "Ackboard wrote, but never another file.\n\n"
    "For each variant that passes its run, the page also shows what a search of single faults\n"
    "finds: a counterexample, or the margins. A large board is not searched.\n\n"
    "If the browser files are available (./dev web --build makes them), the demo runs the\n"
    "simulator in the page, and \"Play a level\" opens the player. With --demo, the page starts\n"
    "with an introduction and the demo.\n\n"
    "Examples:\n"
    "  ackboard page scenarios/idempotent-consumer.json --demo scenarios/mini-board.json --out site\n"
    "  ackboard page scenarios/mini-board.json --single mini-board.html";

// A scenario that was read and run.
struct RunFile {
  ScenarioFile file;
  ScenarioResult result;
};

// False if it is not valid, which is reported, or if an interrupt came.
bool read_and_run(const std::string& path, const ReadOptions& options, RunFile& run, Console& console) {
  run.file = read_scenario_file(path, options, console);
  if (!run.file.scenario) {
    report_problems(run.file, run.file.problems, Format::text, console);
    return false;
  }
  const InterruptWatch watch;
  run.result = run_with_progress(*run.file.scenario, {}, console);
  return run.result.is_complete();
}

std::string search_for_page(const PageArguments& arguments, const RunFile& page, const Console& console) {
  const InterruptWatch watch;
  const Context context = command_context(all_processors());
  return search_section_html(
      *page.file.scenario, page.result, arguments.file, arguments.read, [&](ScenarioSearch& search) {
        search.options.threads = context.threads;
        show_search_progress(search, context, console,
                             [&search](const Context& shown) { run_search(search, shown); });
      });
}

ExitStatus report_unwritten(const PageError& error, Console& console) {
  console.error << "ackboard: " << printable(error.message) << "\n";
  return error.status;
}

// What "Play a level" opens: the level that was asked for, the scenario if it is one, else the scenario
// itself.
std::string player_address(const PageArguments& arguments, const Scenario& scenario) {
  if (!arguments.level.empty())
    return "play.html?level=" + std::string(level_files()[*find_level(arguments.level)].name);
  if (scenario.is_level && find_level(scenario.name)) return "play.html?level=" + scenario.name;
  // What is too large for a browser would open as an error.
  constexpr std::uint32_t kMostJobsInBrowsers = 20'000;  // as in web/CMakeLists.txt
  return scenario.variants.front().board.jobs > kMostJobsInBrowsers ? "play.html"
                                                                    : "play.html?scenario=scenario.json";
}

// Beside the page, and by its whole address: whoever shows a preview knows no other.
std::expected<void, PageError> add_picture(const PageArguments& arguments, PageOptions& options) {
  const std::optional<std::string> bytes = read_whole_file(arguments.picture);
  if (!bytes)
    return std::unexpected(PageError{ExitStatus::bad_input, arguments.picture + " cannot be read."});
  const fs::path name = fs::path(arguments.picture).filename();
  options.picture = options.url + (options.url.ends_with('/') ? "" : "/") + name.string();
  return write_page_file(fs::path(arguments.out) / name, *bytes, FileKind::picture);
}

void note_what_is_missing(const BrowserFiles& files, Console& console) {
  if (!files.folder.empty()) return;
  console.error << "note: the browser files were not found, so the page has no live demo and no player.\n"
                   "      Build them with ./dev web --build, or give their folder with --assets.\n";
}

ExitStatus write_folder(const PageArguments& arguments, const RunFile& page, const RunFile& demo,
                        Console& console) {
  BrowserFiles files = find_browser_files(arguments.assets);
  std::error_code failed;
  // A web build that failed can leave an engine without the module that loads it.
  if (!files.has_player && !fs::is_regular_file(files.folder / "ackboard.js", failed)) files = {};
  PageOptions options = arguments.page;
  options.has_playground = files.has_playground;
  if (files.has_player) options.player = player_address(arguments, *page.file.scenario);
  if (!files.engine.empty()) {
    options.engine = "./ackboard.js";
    options.loader = files.engine == "runner" ? "loadRunner" : "load";
  }
  const fs::path folder = arguments.out, index = folder / "index.html";
  if (auto created = create_folder_of(index); !created)
    return report_unwritten({ExitStatus::internal_fault, std::move(created.error())}, console);
  if (const auto checked = check_page_file(index, FileKind::page); !checked)
    return report_unwritten(checked.error(), console);
  if (!arguments.picture.empty()) {
    if (const auto added = add_picture(arguments, options); !added)
      return report_unwritten(added.error(), console);
  }
  const std::string html = page_html({*page.file.scenario, page.result, page.file.text},
                                     {*demo.file.scenario, demo.result, demo.file.text}, options);
  const bool is_ours = fs::exists(index, failed);
  const bool has_scenario = options.player.ends_with("scenario.json");
  if (has_scenario) {
    if (const auto checked = check_ownership(folder / "scenario.json", is_ours); !checked)
      return report_unwritten(checked.error(), console);
  }
  if (!files.folder.empty()) {
    if (const auto copied = copy_browser_files(files, folder, is_ours); !copied)
      return report_unwritten(copied.error(), console);
  }
  if (has_scenario) {
    if (const auto written = write_page_file(folder / "scenario.json", page.file.text, FileKind::scenario);
        !written)
      return report_unwritten(written.error(), console);
  }
  if (const auto written = write_page_file(index, html, FileKind::page); !written)
    return report_unwritten(written.error(), console);
  console.out << printable(index.string()) << "\n";
  note_what_is_missing(files, console);
  return ExitStatus::all_met;
}

ExitStatus write_single(const PageArguments& arguments, const RunFile& page, const RunFile& demo,
                        Console& console) {
  const BrowserFiles files = find_browser_files(arguments.assets);
  PageOptions options = arguments.page;
  embed_engine(files, options);
  const std::string html = page_html({*page.file.scenario, page.result, page.file.text},
                                     {*demo.file.scenario, demo.result, demo.file.text}, options);
  if (const auto written = write_page_file(arguments.single, html, FileKind::page); !written)
    return report_unwritten(written.error(), console);
  console.out << printable(arguments.single) << "\n";
  note_what_is_missing(files, console);
  return ExitStatus::all_met;
}

ExitStatus make_page(PageArguments arguments, Console& console) {
  if (arguments.out.empty() == arguments.single.empty()) {
    return report_bad_input("give either --out DIR to write a folder, or --single FILE to write one file", "",
                            Format::text, console);
  }
  if (!arguments.picture.empty() && (arguments.page.url.empty() || arguments.out.empty()))
    return report_bad_input("--picture needs --url and --out", "", Format::text, console);
  if (!arguments.level.empty() && !find_level(arguments.level))
    return report_bad_input("there is no level " + arguments.level, nearest_level(arguments.level),
                            Format::text, console);
  RunFile page, other;
  if (!read_and_run(arguments.file, arguments.read, page, console))
    return interrupted() ? ExitStatus::interrupted : ExitStatus::bad_input;
  if (!arguments.demo.empty() && !read_and_run(arguments.demo, {}, other, console))
    return interrupted() ? ExitStatus::interrupted : ExitStatus::bad_input;
  const RunFile& demo = arguments.demo.empty() ? page : other;
  if (demo.result.variants.size() < 2 && !arguments.demo.empty())
    console.error << "note: " << printable(arguments.demo)
                  << " has one variant, so the page has no demo; a demo switches between two variants.\n";
  for (const VariantResult& variant : page.result.variants) {
    if (const std::string doubt = doubt_of(variant); !doubt.empty())
      console.error << "note: " << printable(variant.title()) << " is inconclusive. " << printable(doubt)
                    << "\n";
  }
  arguments.page.search = search_for_page(arguments, page, console);
  if (interrupted()) return ExitStatus::interrupted;
  return arguments.out.empty() ? write_single(arguments, page, demo, console)
                               : write_folder(arguments, page, demo, console);
}

CommandAction declare_page(CLI::App& app) {
  const auto arguments = std::make_shared<PageArguments>();
  app.add_option("FILE", arguments->file, "Scenario file; - is standard input")->required();
  app.add_option("--out", arguments->out, "Write index.html and its assets into this folder")
      ->type_name("DIR");
  app.add_option("--single", arguments->single, "Write one self-contained file")->type_name("FILE");
  app.add_option("--demo", arguments->demo, "Scenario for the interactive demo (default: FILE)")
      ->type_name("FILE");
  app.add_option("--title", arguments->page.title, "Page title (default: the main finding)")
      ->type_name("TEXT");
  app.add_option("--url", arguments->page.url, "Public address of the page, for link previews")
      ->type_name("URL");
  app.add_option("--picture", arguments->picture, "PNG image for link previews; needs --url")
      ->type_name("FILE");
  app.add_option("--level", arguments->level, "Level that \"Play a level\" opens (default: FILE)")
      ->type_name("NAME");
  app.add_option("--assets", arguments->assets, "Folder of the browser files")->type_name("DIR");
  add_read_options(app, arguments->read, "Show only this variant (repeatable)");
  app.footer(kPageFooter);
  return [arguments](Console& console) { return make_page(*arguments, console); };
}

}  // namespace

extern const Command page_command;
const Command page_command{"page", "Make a web page from a scenario", declare_page};

}  // namespace ackboard
