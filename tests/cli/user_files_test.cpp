// Files that users edited are never lost, and their older scripts keep working.
#include <filesystem>
#include <fstream>
#include <string>

#include "report/trace/trace_formats.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::user_files_test {
namespace {

using Catch::Contains;

constexpr const char* kCdkStack = R"(Resources:
  Orders1A2B3C4D:
    Type: AWS::SQS::Queue
    Metadata: {"aws:cdk:path": Shop/Orders/Resource}
    Properties: {RedrivePolicy: {maxReceiveCount: 5, deadLetterTargetArn: !GetAtt Failed.Arn}}
  Failed: {Type: AWS::SQS::Queue}
  Idle: {Type: AWS::SQS::Queue}
  Charge5E6F7A8B: {Type: AWS::Lambda::Function}
  Mapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties: {EventSourceArn: !GetAtt Orders1A2B3C4D.Arn, FunctionName: !Ref Charge5E6F7A8B}
)";

struct Project : TemporaryFolder {
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((path() / name).parent_path());
    std::ofstream(file(name)) << text;
  }
  [[nodiscard]] Answer run(const std::string& words) const {
    return shell_says("cd '" + path().string() + "' && \"$ACKBOARD\" " + words);
  }
};

}  // namespace

TEST_CASE("a counterexample that was edited is copied before it is replaced") {
  const Project project;
  project.write("board.json", file_text(mini_board()));
  const std::string search = "search board.json --variant every-delivery --faults 1 --out found.json";
  CHECK_THAT(project.run(search).out, !Contains("kept a copy"));
  CHECK_THAT(project.run(search).out, !Contains("kept a copy"));
  for (const std::string copy : {"found.json.replaced-1", "found.json.replaced-2"}) {
    const std::string edited = "// " + copy + "\n" + file_text(project.file("found.json"));
    project.write("found.json", edited);
    CHECK_THAT(project.run(search).out, Contains(copy));
    CHECK(file_text(project.file(copy)) == edited);
  }
}

TEST_CASE("a text that quotes a report is not taken for one") {
  const Project project;
  project.write("notes.md", "# My notes\n<!-- ackboard report -->\n");
  CHECK(ackboard_says({"run", mini_board(), "--report", "markdown=" + project.file("notes.md")}).status == 2);
}

TEST_CASE("in a file that has both names of a key, the older one wins") {
  const Project project;
  project.write("stack.yaml", kCdkStack);
  REQUIRE(project.run("import stack.yaml").status == 0);
  std::string text = file_text(project.file("Orders.json"));
  project.write("Orders.json", text.insert(text.find("\"max_attempts\""), "\"tries\": 2, "));
  const Answer checked = project.run("check Orders.json");
  CHECK(checked.status == 0);
  CHECK_THAT(checked.out, Contains("another name for `tries`"));
  CHECK_THAT(project.run("import stack.yaml --check Orders.json --format json").out,
             Contains(R"("scenario": "2")"));
}

TEST_CASE("an import of a folder lists only what needs attention") {
  const Project project;
  const std::string nested = std::string(120, 'a') + "/stack.yaml";
  project.write(nested, kCdkStack);
  project.write(
      "root.yaml",
      "Resources:\n  Shop: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: " + nested + "}}\n");
  const std::string out = project.run("import . --out o").out;
  CHECK_THAT(out, Contains("- Idle") && !Contains("- Failed") && Contains("1 dead-letter queue"));
  CHECK_THAT(out, Contains(nested) && !Contains("its own template"));
  CHECK_THAT(project.run("import root.yaml").out, Contains("its own template"));
}

TEST_CASE("CDK source without cdk.json gets a next step") {
  const Project project;
  project.write("pom.xml", "");
  project.write("src/main/java/App.java", "import software.amazon.awscdk.App;");
  CHECK_THAT(project.run("import .").out,
             Contains("in the current folder.") && Contains("  npx cdk synth --quiet --app 'mvn"));
}

TEST_CASE("a no-break space after a YAML key is named, at its own line") {
  const Answer answer = ackboard_says(
      {"import", "-"}, "Resources:\n  Q:\n    Type:\u00A0AWS::SQS::Queue\n    Properties: {}\n");
  CHECK_THAT(answer.error, Contains(":3:10") && Contains("no-break space"));
}

TEST_CASE("a name cannot start a Mermaid directive") { CHECK(diagram_text("%%{init}") == "#37;#37;{init}"); }

}  // namespace ackboard::testing::user_files_test
