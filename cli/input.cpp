#include "cli/input.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <expected>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <utility>

#include "io/document/try_settings.hpp"
#include "io/text/encoding.hpp"
#include "levels/level/level.hpp"
#include "report/json/problems_json.hpp"
#include "report/text/problems_text.hpp"

namespace ackboard {
namespace {

// Fails if standard input is closed, or if reading it failed (it is a directory). A C++ stream reports
// neither.
std::expected<void, std::string> check_standard_input(const std::istream& stream) {
  if (&stream != &std::cin) return {};
  if (fcntl(STDIN_FILENO, F_GETFD) == -1) return std::unexpected("it is closed");
  if (std::ferror(stdin) != 0) return std::unexpected(std::strerror(errno));
  return {};
}

void read_stream(std::istream& stream, Input& input) {
  std::string text;
  std::array<char, 65536> block{};
  while (stream.read(block.data(), block.size()) || stream.gcount() > 0) {
    text.append(block.data(), static_cast<std::size_t>(stream.gcount()));
    if (text.size() > kLargestInput) {
      input.fault = "it is larger than the limit of 64 MiB";
      return;
    }
  }
  if (stream.bad()) {
    input.fault = "reading failed";
  } else {
    input.text = std::move(text);
  }
}

bool may_have_try_member(std::string_view text) { return text.find("\"try\"") != std::string_view::npos; }

}  // namespace

std::string_view quotable_text(std::string_view text) { return may_have_try_member(text) ? "" : text; }

Input read_input(const std::string& file, Console& console) {
  Input input = read_bytes(file, console);
  if (!input.text) return input;
  input.text = as_utf8(*input.text);
  const auto checked = check_encoding(*input.text, file);
  if (checked) return input;
  const Problem& problem = checked.error();
  return {input.name, {}, place_text(problem.place) + ": " + problem.message, problem};
}

Input read_bytes(const std::string& file, Console& console) {
  if (file == "-") {
    Input input{"standard input", {}, {}};
    read_stream(console.in, input);
    if (auto checked = check_standard_input(console.in); !checked) {
      return {input.name, {}, std::move(checked.error())};
    }
    return input;
  }
  if (file.empty()) return {"\"\"", {}, "its name is empty"};
  Input input{file, {}, {}};
  std::error_code ignored;
  if (std::filesystem::is_directory(file, ignored)) {
    input.fault = "it is a directory";
    return input;
  }
  errno = 0;
  std::ifstream stream(file, std::ios::binary);
  if (stream) {
    read_stream(stream, input);
  } else {
    input.fault = errno != 0 ? std::strerror(errno) : "it cannot be opened";
  }
  return input;
}

ScenarioFile read_scenario_file(const std::string& file, const ReadOptions& options, Console& console) {
  Input input = read_input(file, console);
  if (input.text) {
    ScenarioFile read = scenario_of_text(file, std::move(*input.text), options);
    if (!read.scenario && may_have_try_member(read.text) && is_settings_file(read.text))
      read.problems = {
          {{}, "", "This is a settings file, which has no board. Give it to `ackboard try`.", ""}};
    return read;
  }
  ScenarioFile result{file, input.name, {}, {}, {}};
  result.problems.push_back(unreadable(input));
  return result;
}

ExitStatus report_error(const InputError& error, Format format, Console& console) {
  if (format == Format::json) {
    write_json(console.out, problems_json(error.file, error.problems));
  } else if (error.file) {
    console.error << problems_text(error.name, error.problems, quotable_text(error.text),
                                   console.error_style);
  } else {
    const Problem& problem = error.problems.front();
    console.error << "ackboard: " << printable(problem.message);
    if (!problem.nearest.empty()) console.error << " (did you mean \"" << problem.nearest << "\"?)";
    console.error << "\n";
  }
  return ExitStatus::bad_input;
}

ExitStatus report_problems(const ScenarioFile& file, const std::vector<Problem>& problems, Format format,
                           Console& console) {
  return report_error(error_in(file, problems), format, console);
}

ExitStatus report_bad_input(const std::string& message, const std::string& nearest, Format format,
                            Console& console) {
  return report_error(argument_error(message, nearest), format, console);
}

}  // namespace ackboard
