#include "cli/exercise.hpp"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <ostream>
#include <span>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "cli/input.hpp"
#include "cli/level_input.hpp"
#include "io/document/document.hpp"
#include "io/files/embedded.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/shell_words.hpp"

namespace ackboard {

// CMake embeds these from examples/lessons.
std::span<const EmbeddedFile> python_exercise_files();
std::span<const EmbeddedFile> node_exercise_files();

namespace {

struct ExerciseLanguage {
  std::span<const EmbeddedFile> files;
  std::string interpreter, extension;

  // Empty if there is no such file.
  [[nodiscard]] std::string text_of(const std::string& name) const {
    const auto found =
        std::find_if(files.begin(), files.end(), [&](const EmbeddedFile& file) { return file.name == name; });
    return found == files.end() ? "" : std::string(found->text);
  }
};

ExerciseLanguage exercise_language(std::string_view name) {
  if (name == "node") return {node_exercise_files(), "node", ".mjs"};
  return {python_exercise_files(), "python3", ".py"};
}

// The numbers and names of the levels that have an exercise.
std::vector<std::string> levels_with_exercise() {
  std::vector<std::string> levels;
  for (std::size_t at = 0; at < level_files().size(); ++at) {
    const std::string name(level_files()[at].name);
    if (!exercise_language("python").text_of("exercise-" + name).empty())
      levels.push_back(std::to_string(at + 1) + " (" + name + ")");
  }
  return levels;
}

// The exercise states its task's effects in a comment. Differences in any other table are accepted.
std::string exercise_settings(const std::string& level, const std::vector<std::string>& command) {
  const std::string exercise = exercise_language("python").text_of("exercise-" + level);
  constexpr std::string_view kLabel = "Effects of one payment: ";
  const std::size_t start = exercise.find(kLabel) + kLabel.size();
  Json settings = {{"exercise", level},
                   {"webhook", "/webhook"},
                   {"jobs", 1},
                   {"command", command},
                   {"migrate", "rm -f shop.db shop.db-journal shop.db-wal shop.db-shm"}};
  settings["contract"]["effects"] =
      parsed_json(exercise.substr(start, exercise.find("}\n", start) + 1 - start));
  settings["contract"]["accept"]["*"] = {"extra", "missing", "different", "declined", "unread", "once"};
  return document_text(parse_document(json_line({{"try", settings}})).root.value());
}

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

ExitStatus write_new_files(const std::filesystem::path& folder, const NamedTexts& files, Console& console) {
  std::error_code failed;
  for (const auto& [name, text] : files) {
    if (std::filesystem::exists(std::filesystem::symlink_status(folder / name, failed)))
      return report_bad_input(
          in_quotes((folder / name).string()) + " already exists; choose another folder with --out", "",
          Format::text, console);
  }
  std::filesystem::create_directories(folder, failed);
  if (failed)
    return report_bad_input(
        "the folder " + in_quotes(folder.string()) + " cannot be made: " + failed.message(), "", Format::text,
        console);
  for (const auto& [name, text] : files) {
    const auto saved = write_whole_file(folder / name, text, FileKind::own);
    if (saved) continue;
    for (const auto& written : files) {
      if (written.first == name) break;
      std::filesystem::remove(folder / written.first, failed);
    }
    console.error << "ackboard: " << printable(saved.error()) << '\n';
    return ExitStatus::internal_fault;
  }
  return ExitStatus::all_met;
}

}  // namespace

std::string exercise_list() { return "  " + joined(levels_with_exercise(), "\n  "); }

std::expected<void, std::string> check_exercise(const std::string& level) {
  if (!exercise_language("python").text_of("exercise-" + level).empty()) return {};
  return std::unexpected("there is no exercise " + in_quotes(level) + "; expected the name of " +
                         alternatives(levels_with_exercise()));
}

std::string solved_text(const std::string& level, const std::vector<std::string>& command) {
  const bool is_node = !command.empty() && command.back().ends_with(exercise_language("node").extension);
  bool is_later = false;
  for (std::size_t at = 0; at < level_files().size(); ++at) {
    const std::string name(level_files()[at].name);
    if (is_later && check_exercise(name))
      return "Solved. Next: ackboard levels exercise " + std::to_string(at + 1) +
             (is_node ? " --language node\n" : "\n");
    is_later = is_later || name == level;
  }
  return "Solved. That was the last exercise. Next, test your own consumer: ackboard try --help\n";
}

ExitStatus write_exercise(const ExerciseArguments& arguments, Console& console) {
  const std::vector<Level> levels = chosen_levels(arguments.level, Format::text, console);
  if (levels.empty()) return ExitStatus::bad_input;
  const std::string& level = levels.front().name;
  const ExerciseLanguage language = exercise_language(arguments.language);
  const std::string kind = arguments.solution ? "solution" : "exercise";
  const std::string code = language.text_of(kind + "-" + level), consumer = "consumer" + language.extension;
  if (code.empty())
    return report_bad_input(
        "the level " + level + " has no exercise; expected " + alternatives(levels_with_exercise()), "",
        Format::text, console);
  const std::string folder = arguments.folder.empty()
                                 ? level + "-" + arguments.language + (arguments.solution ? "-solution" : "")
                                 : arguments.folder;
  const std::string settings = exercise_settings(level, {language.interpreter, consumer});
  const ExitStatus status = write_new_files(
      folder,
      {{consumer, code}, {"shop" + language.extension, language.text_of("shop")}, {"trial.json", settings}},
      console);
  if (status != ExitStatus::all_met) return status;
  console.out << "Wrote the " << kind << " to " << printable(folder) << ". Run its trial:\n  cd "
              << file_word(folder) << "\n  ackboard try trial.json\n";
  if (!arguments.solution) console.out << "The trial fails. Change " << consumer << " until it passes.\n";
  return status;
}

}  // namespace ackboard
