// What the documents say of the command is so: each command that stands after "$ " in a block of the kind
// `console` is run, in a folder that has the scenarios, and must print what stands below it. A line "..."
// stands for any lines. A block such as ```json mine.json is a file that the commands after it find.
//
//   ACKBOARD_APPROVE=1 build/release/ackboard_repository_tests "[documents]"     records what they print
//
// An approval keeps the "..." lines and replaces each excerpt with the most similar lines of the new output.
#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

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

std::size_t shared_words(const std::string& left, const std::string& right) {
  const auto words = [](const std::string& line) {
    std::istringstream stream(line);
    return std::set<std::string>(std::istream_iterator<std::string>(stream), {});
  };
  const std::set<std::string> others = words(right);
  std::size_t shared = 0;
  for (const std::string& word : words(left)) shared += others.count(word);
  return shared;
}

// Returns `wanted` with each excerpt between its "..." lines replaced by the equally long stretch of `found`
// that has the most words in common with it. Returns all of `found` if the excerpts do not fit.
Lines refreshed(const Lines& wanted, const Lines& found) {
  Lines result;
  std::size_t in = 0;
  for (std::size_t at = 0; at < wanted.size();) {
    if (wanted[at] == "...") {
      result.push_back(wanted[at++]);
      continue;
    }
    std::size_t length = 0;
    while (at + length < wanted.size() && wanted[at + length] != "...") ++length;
    if (in + length > found.size()) return found;
    // Without "..." before or after it, an excerpt is the start or the end of the output.
    const std::size_t last = at == 0 ? 0 : found.size() - length;
    std::size_t best = at + length == wanted.size() ? last : in, best_score = 0;
    for (std::size_t start = best; start <= last; ++start) {
      std::size_t score = 0;
      for (std::size_t line = 0; line < length; ++line)
        score += shared_words(wanted[at + line], found[start + line]);
      if (score > best_score) best = start;
      best_score = std::max(best_score, score);
    }
    for (in = best; in < best + length; ++in) result.push_back(found[in]);
    at += length;
  }
  return matches(result, found) ? result : found;
}

// The lines of a Markdown text that are not in a code block.
Lines prose_of(const std::string& text) {
  Lines prose;
  bool is_code = false;
  for (const std::string& line : lines_of(text)) {
    const bool is_fence = line.starts_with("```");
    if (is_fence) is_code = !is_code;
    if (!is_fence && !is_code) prose.push_back(line);
  }
  return prose;
}

// The anchors that GitHub gives the headings of a Markdown text. A repeated heading gets a number.
std::set<std::string> anchors_of(const std::string& text) {
  std::set<std::string> anchors;
  std::map<std::string, int> seen;
  for (const std::string& line : prose_of(text)) {
    const std::size_t level = line.find_first_not_of('#');
    if (level == 0 || level == std::string::npos || line[level] != ' ') continue;
    std::string anchor;
    for (const char each : line.substr(level + 1)) {
      const auto byte = static_cast<unsigned char>(each);
      if (each == ' ') anchor += '-';
      if (std::isalnum(byte) != 0 || each == '-' || each == '_')
        anchor += static_cast<char>(std::tolower(byte));
    }
    const int before = seen[anchor]++;
    anchors.insert(before == 0 ? anchor : anchor + "-" + std::to_string(before));
  }
  return anchors;
}

// The relative links of a Markdown file whose file or heading does not exist.
Lines dead_links(const fs::path& file) {
  const std::regex link(R"(\]\((([^)#:]*)(?:#([^)]*))?)\))");
  const std::string text = joined(prose_of(file_text(file.string())));
  Lines dead;
  for (std::sregex_iterator each(text.begin(), text.end(), link), end; each != end; ++each) {
    const std::string path = (*each)[2], anchor = (*each)[3];
    const fs::path target = path.empty() ? file : file.parent_path() / path;
    const bool names_heading = !anchor.empty() && target.extension() == ".md";
    if (!fs::exists(target) || (names_heading && !anchors_of(file_text(target.string())).contains(anchor)))
      dead.push_back((*each)[1]);
  }
  return dead;
}

std::vector<fs::path> documents() {
  std::vector<fs::path> all{source_path("README.md"), source_path("CONTRIBUTING.md"),
                            source_path("CHANGELOG.md")};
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
      const Lines right = matches(wanted, found) ? wanted : refreshed(wanted, found);
      kept_.insert(kept_.end(), right.begin(), right.end());
      ++commands_;
    }
  }

  TemporaryFolder folder_;
  Lines kept_;
  std::size_t commands_ = 0;
};

}  // namespace

TEST_CASE("the commands of the documents print what stands below them", "[documents][large]") {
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

TEST_CASE("every link in a document leads to an existing file and heading", "[documents]") {
  for (const fs::path& file : documents()) {
    INFO(file.filename().string());
    CHECK(joined(dead_links(file)) == "");
  }
}

TEST_CASE("the link check finds missing files and headings, and ignores code blocks", "[documents]") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("other.md")) << "# Test with `ackboard try`, twice\n## Same\n## Same\n"
                                            "```sh\n# comment\n```\n";
  std::ofstream(folder.file("page.md"))
      << "# Top\n[a](#top) [b](other.md#test-with-ackboard-try-twice) [c](other.md#same-1)\n"
         "[d](https://example.org/#x) [e](gone.md) [f](#bottom) [g](other.md#comment)\n"
         "```\n[h](code.md)\n```\n";
  CHECK(joined(dead_links(folder.file("page.md"))) == "gone.md\n#bottom\nother.md#comment\n");
}

TEST_CASE("an approval updates the excerpts of a block and keeps its gaps", "[documents]") {
  const Lines found{"FAIL", "seed 1", "Duplicates 2 fail", "Lost 0 pass", "a hint", "status 1"};
  CHECK(joined(refreshed({"...", "Duplicates 1 fail", "Lost 0 pass", "..."}, found)) ==
        "...\nDuplicates 2 fail\nLost 0 pass\n...\n");
  CHECK(joined(refreshed({"PASS", "...", "status 0"}, found)) == "FAIL\n...\nstatus 1\n");
  CHECK(refreshed({"one line"}, found) == found);
  CHECK(refreshed({}, found) == found);
  CHECK(joined(refreshed({"...", "two", "lines"}, {"short"})) == "short\n");
}

}  // namespace ackboard::testing::documents_test
