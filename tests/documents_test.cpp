// What the documents say of the command is so: each command that stands after "$ " in a block of the kind
// `console` is run, in a folder that has the scenarios, and must print what stands below it. A line "..."
// stands for any lines. A block such as ```json mine.json is a file that the commands after it find.
//
//   ACKBOARD_APPROVE=1 build/release/ackboard_tests "[documents]"     writes down what they print now
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>
#include <string>
#include <vector>

#include "tests/catch.hpp"
#include "tests/cli_session.hpp"
#include "tests/temporary_folder.hpp"
#include "tests/texts.hpp"

namespace ackboard::testing::documents_test {

namespace fs = std::filesystem;

namespace {

using Lines = std::vector<std::string>;

Lines lines_of(const std::string& text) {
  Lines lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

std::string joined(const Lines& lines) {
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

bool matches(const Lines& wanted, const Lines& found, std::size_t at = 0, std::size_t in = 0) {
  if (at == wanted.size()) return in == found.size();
  if (wanted[at] == "...") {
    for (std::size_t next = in; next <= found.size(); ++next) {
      if (matches(wanted, found, at + 1, next)) return true;
    }
    return false;
  }
  return in < found.size() && wanted[at] == found[in] && matches(wanted, found, at + 1, in + 1);
}

std::vector<fs::path> documents() {
  std::vector<fs::path> all{source_path("README.md")};
  for (const auto& entry : fs::recursive_directory_iterator(source_path("docs"))) {
    if (entry.path().extension() == ".md") all.push_back(entry.path());
  }
  std::sort(all.begin(), all.end());
  return all;
}

// The first line that is not as it is printed now; empty: all are.
std::string first_difference(const std::string& right, const std::string& text) {
  const Lines wanted = lines_of(right), found = lines_of(text);
  for (std::size_t at = 0; at < std::max(wanted.size(), found.size()); ++at) {
    const std::string now = at < wanted.size() ? wanted[at] : "(nothing)";
    if (at >= found.size() || found[at] != now) return "line " + std::to_string(at + 1) + ": " + now;
  }
  return {};
}

// Reads a document from top to bottom, runs what it says, and keeps it as it should be.
class Follower {
 public:
  Follower() {
    for (const char* const each : {"scenarios", "docs", "examples"})
      fs::copy(source_path(each), folder_.path() / each, fs::copy_options::recursive);
  }

  std::string follow(const std::string& document) {
    const Lines lines = lines_of(document);
    for (std::size_t at = 0; at < lines.size();) {
      const std::string& line = lines[at];
      kept_.push_back(line);
      ++at;
      if (!line.starts_with("```") || line == "```") continue;
      Lines block;
      while (at < lines.size() && lines[at] != "```") block.push_back(lines[at++]);
      const std::size_t name = line.find(' ');
      if (name != std::string::npos) std::ofstream(folder_.file(line.substr(name + 1))) << joined(block);
      if (line == "```console") {
        follow_block(block);
      } else {
        kept_.insert(kept_.end(), block.begin(), block.end());
      }
    }
    return joined(kept_);
  }
  [[nodiscard]] std::size_t commands() const { return commands_; }

 private:
  void follow_block(const Lines& block) {
    for (std::size_t at = 0; at < block.size();) {
      REQUIRE(block[at].starts_with("$ "));
      std::string command = block[at].substr(2);
      kept_.push_back(block[at++]);
      while (command.ends_with('\\') && at < block.size()) {
        command += "\n" + block[at];
        kept_.push_back(block[at++]);
      }
      Lines wanted;
      while (at < block.size() && !block[at].starts_with("$ ")) wanted.push_back(block[at++]);
      const Lines found = lines_of(shell_says("PATH=\"$(dirname \"$ACKBOARD\"):$PATH\"; cd '" +
                                              folder_.path().string() + "'; " + command)
                                       .out);
      const Lines& right = matches(wanted, found) ? wanted : found;
      kept_.insert(kept_.end(), right.begin(), right.end());
      ++commands_;
    }
  }

  TemporaryFolder folder_;
  Lines kept_;
  std::size_t commands_ = 0;
};

}  // namespace

TEST_CASE("the commands of the documents print what stands below them", "[documents]") {
  std::size_t commands = 0;
  for (const fs::path& file : documents()) {
    const std::string text = file_text(file.string());
    if (!contains(text, "```console\n")) continue;
    const bool needs_try = contains(text, "$ ackboard try ");
    if (needs_try &&
        contains(shell_says("\"$ACKBOARD\" try --help").out, "This build of Ackboard is without it"))
      continue;
    Follower follower;
    const std::string right = follower.follow(text);
    commands += follower.commands();
    if (std::getenv("ACKBOARD_APPROVE") != nullptr && right != text) std::ofstream(file) << right;
    INFO(file.filename().string() << ": ACKBOARD_APPROVE=1 writes down what is printed now");
    CHECK(first_difference(right, text) == "");
  }
  CHECK(commands > 20);
}

TEST_CASE("every link from a document to a file of the project leads somewhere", "[documents]") {
  const std::regex link(R"(\]\(([^)#:]+)(#[^)]*)?\))");
  for (const fs::path& file : documents()) {
    const std::string text = file_text(file.string());
    for (std::sregex_iterator each(text.begin(), text.end(), link), end; each != end; ++each) {
      INFO(file.filename().string() << " links to " << (*each)[1]);
      CHECK(fs::exists(file.parent_path() / (*each)[1].str()));
    }
  }
}

}  // namespace ackboard::testing::documents_test
