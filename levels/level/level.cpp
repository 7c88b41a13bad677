#include "levels/level/level.hpp"

#include <algorithm>
#include <charconv>
#include <expected>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "io/text/encoding.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "levels/level/retired.hpp"

namespace ackboard {
namespace {

const Variant& variant_named(const Scenario& scenario, std::string_view name) {
  return *std::find_if(scenario.variants.begin(), scenario.variants.end(),
                       [name](const Variant& variant) { return variant.name == name; });
}

}  // namespace

std::expected<Scenario, std::vector<Problem>> read_scenario_or_level(std::string_view text,
                                                                     ReadOptions options) {
  options.read_level = read_lesson;
  return read_scenario(text, options);
}

std::expected<Level, std::vector<Problem>> read_level(std::string_view text) {
  Lesson lesson;
  ReadOptions options;
  options.read_level = [&](const Spot& document, const Spot& level) {
    lesson = read_lesson(document, level);
  };
  auto read = read_scenario(text, options);
  if (!read) return std::unexpected(std::move(read.error()));
  Scenario& scenario = *read;
  if (!scenario.is_level) {
    return std::unexpected(std::vector<Problem>{
        {{}, "", in_quotes(kLevelMember) + " is missing: this is a scenario, not a level.", ""}});
  }
  if (std::ranges::any_of(scenario.variants,
                          [](const Variant& variant) { return variant.board.has_services; })) {
    return std::unexpected(
        std::vector<Problem>{{{},
                              "board",
                              "A level cannot have topics, named handlers, cases, delays, requests, a cycle "
                              "or a worker on several queues. "
                              "Remove " +
                                  in_quotes(kLevelMember) + " to open this board as a scenario.",
                              ""}});
  }
  if (lesson.is_first_format) {
    for (Variant& variant : scenario.variants)
      std::erase_if(variant.goals, [](const Goal& goal) { return goal.is_implied; });
  }
  Level level{scenario.name,
              scenario.summary,
              scenario.seed,
              std::move(lesson),
              variant_named(scenario, kUntouched),
              variant_named(scenario, kSolution),
              {},
              scenario.name};
  for (const TriedAnswer& answer : level.lesson.answers) {
    level.answers.push_back(variant_named(scenario, answer.variant));
  }
  return level;
}

const Chapter& chapter_of(std::size_t level) {
  return *std::find_if(chapters().begin(), chapters().end(),
                       [level](const Chapter& chapter) { return level <= chapter.last; });
}

std::optional<std::size_t> find_level(std::string_view name_or_place) {
  const std::span<const LevelFile> files = level_files();
  const auto named = std::find_if(files.begin(), files.end(),
                                  [&](const LevelFile& file) { return file.name == name_or_place; });
  if (named != files.end()) return static_cast<std::size_t>(named - files.begin());
  std::size_t place = 0;
  const char* end = name_or_place.data() + name_or_place.size();
  const auto read = std::from_chars(name_or_place.data(), end, place);
  const bool inside = read.ec == std::errc{} && read.ptr == end && place >= 1 && place <= files.size();
  return inside ? std::optional(place - 1) : std::nullopt;
}

std::string nearest_level(std::string_view wrong) {
  std::vector<std::string_view> names;
  for (const LevelFile& file : level_files()) names.push_back(file.name);
  for (const RetiredLevelFile& file : retired_level_files()) names.push_back(file.name);
  return nearest_name(wrong, names);
}

ScenarioFile scenario_of_text(const std::string& file, std::string text, const ReadOptions& options) {
  ScenarioFile result{file, file == "-" ? "standard input" : file, std::move(text), {}, {}};
  result.text = as_utf8(result.text);
  if (auto checked = check_encoding(result.text, file); !checked) {
    result.problems.push_back(std::move(checked.error()));
    return result;
  }
  if (auto read = read_scenario_or_level(result.text, options)) {
    result.scenario = std::move(*read);
  } else {
    result.problems = std::move(read.error());
  }
  return result;
}

Level built_in_level(std::size_t at) {
  const LevelFile& file = level_files()[at];
  auto read = read_level(file.text);
  if (read) return std::move(*read);
  const Problem& problem = read.error().front();
  throw std::logic_error("level " + std::string(file.name) + ", " + place_text(problem.place) + ", " +
                         problem.path + ": " + problem.message);
}

}  // namespace ackboard
