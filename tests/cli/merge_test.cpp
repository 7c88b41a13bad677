// A search that is divided, and put together again: the bytes of one search on one machine.
#include <fstream>
#include <sstream>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::merge_test {
namespace {

using Words = std::vector<std::string>;

Words joined(Words words, const Words& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

// The files that the parts of a search write.
Words parts_of(const TemporaryFolder& folder, const Words& search, int parts) {
  Words files;
  for (int part = 1; part <= parts; ++part) {
    const std::string number = std::to_string(part) + "/" + std::to_string(parts);
    const Answer answer = ackboard_says(joined(joined({"search"}, search), {"--shard", number}));
    REQUIRE(answer.status == 0);
    files.push_back(folder.file("part-" + std::to_string(part)));
    std::ofstream(files.back()) << answer.out;
  }
  return files;
}

std::string board(const std::string& name) { return source_path("scenarios/" + name + ".json"); }

}  // namespace

TEST_CASE("the parts of a search, put together, give the bytes of one search", "[large]") {
  const std::vector<Words> searches{
      {board("mini-board")},
      {board("mini-board"), "--variant", "every-delivery", "--faults", "1"},
      {board("mini-board"), "--set", "board.users.jobs=2", "--faults", "3", "--kinds", "lose,crash"},
      {board("mini-board"), "--max-schedules", "3000", "--seed", "7"},
      {board("half-done"), "--with-faults", "--faults", "1"},
      {board("charge-at-a-provider"), "--variant", "dies-payment-id", "--restart-after", "never", "--faults",
       "1"},
      {board("incidents/endless-requeue"), "--faults", "1", "--max-schedules", "50"},
  };
  for (const Words& search : searches) {
    CAPTURE(search);
    for (const std::string format : {"text", "json"}) {
      const TemporaryFolder folder;
      Words options{"--format", format};
      if (format == "text") options.emplace_back("--all-jobs");  // shards imply it, and "Repeat it" says so
      const Answer whole = ackboard_says(joined(joined({"search"}, search), options));
      const Answer merged = ackboard_says(joined({"merge", "--format", format}, parts_of(folder, search, 3)));
      CHECK(merged.status == whole.status);
      CHECK((merged.out == whole.out));
    }
  }
}

TEST_CASE("a part that is missing is searched where the others are put together") {
  const TemporaryFolder folder;
  const Words search{board("mini-board")};
  Words files = parts_of(folder, search, 3);
  files.erase(files.begin() + 1);
  const Answer merged = ackboard_says(joined({"merge"}, files));
  CHECK(contains(merged.error, "Only 2 of 3 shards were given."));
  CHECK(merged.out == ackboard_says(joined({"search"}, search)).out);
}

TEST_CASE("what is no part, not whole or of another search is refused") {
  const TemporaryFolder folder;
  const Words files = parts_of(folder, {board("mini-board")}, 2);
  const auto refusal = [&](const std::string& text) {
    std::ofstream(folder.file("other")) << text;
    const Answer answer = ackboard_says({"merge", files[0], folder.file("other")});
    CHECK(answer.status == 2);
    return answer.error;
  };
  const std::string part = file_text(files[1]);
  CHECK(contains(refusal("{}"), "is not a shard file"));
  CHECK(contains(refusal(""), "run ackboard search, sweep or try with --shard"));
  CHECK(contains(refusal(part.substr(0, part.size() - 40)), "is truncated or damaged"));
  std::string changed = part;
  changed[changed.size() / 2] = changed[changed.size() / 2] == '0' ? '1' : '0';
  CHECK(contains(refusal(changed), "is truncated or damaged"));
  CHECK(contains(refusal(ackboard_says({"search", board("mini-board"), "--seed", "2", "--shard", "2/2"}).out),
                 "different search"));
  for (const char* wrong : {"0/4", "5/4", "3", "a/b", "1/0", "-1/4"})
    CHECK(ackboard_says({"search", board("mini-board"), "--shard", wrong}).status == 2);
  CHECK(ackboard_says({"search", board("mini-board"), "--shard", "1/2", "--budget", "1s"}).status == 2);
}

TEST_CASE("the example for GNU parallel gives the answer of one search") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("board.json")) << file_text(mini_board());
  const std::string page = file_text(source_path("docs/pipelines.md"));
  const std::string fence = "\n```\n";
  const std::size_t start = page.find('\n', page.find("```sh shards.sh")) + 1;
  std::ofstream(folder.file("example")) << page.substr(start, page.find(fence, start) - start);
  const std::string there =
      "cd '" + folder.path().string() + "'; ln -sf \"$ACKBOARD\" ackboard; PATH=\"$PWD:$PATH\"; ";
  if (shell_says("command -v parallel").status != 0) SKIP_TEST("GNU parallel is not installed");
  const Answer example = shell_says(there + "sh -e example 2> error; s=$?; cat error >&2; exit $s");
  const Answer whole = shell_says(there + "ackboard search board.json 2> error");
  INFO(example.out);
  CHECK(example.status == whole.status);
  CHECK(contains(example.out, whole.out));
}

}  // namespace ackboard::testing::merge_test
