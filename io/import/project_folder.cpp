#include "io/import/project_folder.hpp"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include "io/document/yaml.hpp"
#include "io/files/whole_file.hpp"
#include "io/import/infrastructure.hpp"
#include "io/text/encoding.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/spelling.hpp"

namespace ackboard::infra {
namespace {

namespace fs = std::filesystem;

bool mentions(std::string_view text, std::string_view word) {
  return text.find(word) != std::string_view::npos;
}

// The labels of a block may lack quotes.
bool looks_like_hcl(std::string_view text) {
  for (const std::string& line : split_text(text, "\n")) {
    for (const char* start : {"resource ", "module ", "provider ", "variable ", "terraform "}) {
      if (line.starts_with(start) && line.find('{') < line.find(':')) return true;
    }
  }
  return false;
}

// The key "Resources" may be misspelled.
bool looks_like_template(std::string_view text) {
  for (const char* type : {"AWS::SQS::", "AWS::Lambda::", "AWS::Serverless::", "AWS::Pipes::"}) {
    if (mentions(text, type) &&
        (mentions(text, " Type:") || mentions(text, "{Type:") || mentions(text, "\"Type\"")))
      return true;
  }
  return mentions(text, "Resources") && mentions(text, "AWS::");
}

// A file that serverless.yml includes uses its variables outside comments.
bool is_serverless_fragment(std::string_view text) {
  const std::vector<std::string> lines = split_text(text, "\n");
  return !mentions(text, "AWS::Serverless-") &&
         std::any_of(lines.begin(), lines.end(),
                     [](const std::string& line) { return line.find("${self:") < (" " + line).find(" #"); });
}

bool is_serverless_script(const fs::path& file) {
  return file.stem() == "serverless" &&
         std::set<fs::path>{".ts", ".mts", ".cts", ".js", ".mjs", ".cjs"}.contains(file.extension());
}

// Ends with a separator, or is ".", so that two spellings of a folder are equal.
fs::path normal_folder(const fs::path& folder) { return (folder / ".").lexically_normal(); }

// Dependencies, caches and CDK's assets hold other projects' templates, or copies.
bool is_foreign_folder(const std::string& name) {
  return (name.starts_with('.') && name != ".serverless") || name.starts_with("asset.") ||
         name == "node_modules" || name == "site-packages";
}

std::set<fs::path> files_below(const std::string& folder, std::vector<std::string>& unread,
                               std::error_code& failed) {
  std::set<fs::path> files;
  for (fs::recursive_directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed)) {
    std::error_code unknown;
    const std::string name = at->path().filename().string();
    const bool leads_outside =
        at->is_symlink(unknown) && fs::proximate(at->path(), folder, unknown).string().starts_with(".");
    if (is_foreign_folder(name) || name == "vendor") at.disable_recursion_pending();
    if (!is_foreign_folder(name) && (name == "vendor" || leads_outside) && at->is_directory(unknown))
      unread.push_back(at->path().lexically_normal().string());
    if (at->is_regular_file(unknown)) files.insert(at->path().lexically_normal());
  }
  return files;
}

// Adds the folders of the lines `source = "./modules/queue"`. Such a module has no plan of its own.
void add_local_modules(const fs::path& file, std::string_view text, std::set<fs::path>& modules) {
  for (const std::string& line : split_text(text, "\n")) {
    const std::vector<std::string> pieces = split_text(line, "\"");
    if (pieces.size() > 2 && with_plain_spaces(pieces[0]) == "source =" && pieces[1].starts_with('.'))
      modules.insert(normal_folder(file.parent_path() / pieces[1]));
  }
}

bool has_code_extension(const fs::path& file) {
  static const std::set<fs::path> code{".ts", ".js", ".mjs", ".py", ".java", ".kt", ".cs", ".go"};
  return code.contains(file.extension());
}

// The folder of the file, or the nearest one above it, that has a file of this name.
std::optional<fs::path> folder_with(const fs::path& file, const char* name) {
  fs::path folder = file.parent_path();
  while (folder.has_relative_path() && !is_there(folder / name)) folder = folder.parent_path();
  return is_there(folder / name) ? std::optional(folder) : std::nullopt;
}

// The folder of a CDK project, and the options that `cdk synth` needs there. Without cdk.json, it needs the
// command that runs the app.
std::pair<fs::path, std::string> cdk_project_of(const fs::path& file) {
  if (const auto folder = folder_with(file, "cdk.json")) return {*folder, ""};
  constexpr std::pair<const char*, const char*> kApps[] = {{"pom.xml", "mvn -q compile exec:java"},
                                                           {"build.gradle", "gradle run"},
                                                           {"build.gradle.kts", "gradle run"},
                                                           {"go.mod", "go run ."},
                                                           {"app.py", "python3 app.py"}};
  for (const auto& [name, command] : kApps) {
    if (const auto folder = folder_with(file, name)) return {*folder, " --app " + shell_word(command)};
  }
  return {folder_with(file, "package.json").value_or(file.parent_path()),
          " --app 'COMMAND THAT RUNS YOUR APP'"};
}

bool imports_cdk(std::string_view text) {
  constexpr std::string_view kLibraries[] = {
      "software.amazon.awscdk", "aws-cdk-lib", "@aws-cdk/", "aws_cdk", "Amazon.CDK", "aws-cdk-go"};
  return std::any_of(std::begin(kLibraries), std::end(kLibraries),
                     [&](std::string_view name) { return mentions(text, name); });
}

// Projects that only their code reveals, each with its first file.
std::vector<SourceProject> unconfigured_cdk_projects(const std::set<fs::path>& files) {
  std::vector<SourceProject> projects;
  std::set<std::string> folders;
  for (const fs::path& file : files) {
    const std::string text = has_code_extension(file) ? read_whole_file(file).value_or("") : "";
    const auto project = imports_cdk(text) ? source_project_of(file.string(), text) : std::nullopt;
    if (project && folders.insert(project->folder).second) projects.push_back(*project);
  }
  return projects;
}

}  // namespace

std::optional<SourceProject> source_project_of(const std::string& file, std::string_view text) {
  const fs::path path(file);
  fs::path folder = path.parent_path();
  const auto project = [&](const char* tool, const std::string& command) {
    const std::string name = normal_folder(folder).string();
    return SourceProject{
        tool, name, {file}, name == "." ? command : "(cd " + file_word(name) + " && " + command + ")"};
  };
  if (file.ends_with(".tf") || file.ends_with(".tf.json") || looks_like_hcl(text))
    return project("Terraform",
                   "terraform init && terraform plan -out=tfplan && terraform show -json tfplan > plan.json");
  if (mentions(text, "AWS::Serverless-")) return std::nullopt;
  // A script may take its configuration from other files. Some projects give a function's entry point this
  // name.
  const bool is_entry_point = mentions(text, "export const handler") || mentions(text, "exports.handler");
  const bool is_default =
      (is_serverless_script(path) && !is_entry_point) ||
      (path.stem() == "serverless" && mentions(text, "service") && mentions(text, "provider"));
  if (is_default || (has_yaml_key(text, "service") && has_yaml_key(text, "provider")))
    return project("Serverless Framework",
                   "npx serverless package" +
                       (is_default || file == "-" ? "" : " --config " + file_word(path.filename().string())));
  if (path.filename() != "cdk.json" && !(has_code_extension(path) && mentions(lower_case(text), "cdk")))
    return std::nullopt;
  const auto [root, options] = cdk_project_of(path);
  folder = root;
  return project("CDK", "npx cdk synth --quiet" + options);
}

std::expected<ProjectFolder, std::string> scan_project_folder(const std::string& folder) {
  static const std::set<std::string> extensions{".json", ".yaml", ".yml", ".template", ".cfn", ".tf"};
  constexpr std::uintmax_t kLargestScanned = std::uintmax_t{256} << 20;
  ProjectFolder found;
  std::map<std::pair<std::string, std::string>, SourceProject> sources;  // by folder and tool
  std::map<std::string, std::set<fs::path>> covered;  // by tool: folders that need no command
  std::error_code failed, unknown;
  std::vector<std::string> fragments;
  const std::set<fs::path> files = files_below(folder, found.unread, failed);
  if (failed) return std::unexpected(failed.message());
  for (const fs::path& file : files) {
    if (!(is_serverless_script(file) || extensions.contains(lower_case(file.extension().string()))) ||
        fs::file_size(file, unknown) > kLargestScanned)
      continue;
    const std::optional<std::string> bytes = read_whole_file(file);
    const std::string text = as_utf8(bytes.value_or(""));
    if (const std::optional<SourceProject> source = source_project_of(file.string(), text)) {
      const auto [at, is_new] = sources.try_emplace({source->folder, source->tool}, *source);
      if (!is_new) at->second.files.push_back(file.string());
      add_local_modules(file, text, covered["Terraform"]);
    } else if (mentions(text, "\"format_version\"") && mentions(text, "\"root_module\"")) {
      found.files.push_back(file.string());
      covered["Terraform"].insert(normal_folder(file.parent_path()));
    } else if (looks_like_template(text) && is_serverless_fragment(text)) {
      fragments.push_back(file.string());
    } else if (!bytes || looks_like_template(text)) {
      found.files.push_back(file.string());
      for (fs::path above = file; above.has_relative_path(); above = above.parent_path()) {
        if (above.filename() == "cdk.out") covered["CDK"].insert(normal_folder(above.parent_path()));
        if (above.filename() == ".serverless")
          covered["Serverless Framework"].insert(normal_folder(above.parent_path()));
      }
    }
  }
  for (auto& [key, source] : sources) {
    if (source.tool == "Serverless Framework") fragments.clear();  // its output includes them
    if (!covered[source.tool].contains(source.folder)) found.sources.push_back(std::move(source));
  }
  // Beside a template or a known project, such code is usually a library of constructs.
  if (found.files.empty() && found.sources.empty()) found.sources = unconfigured_cdk_projects(files);
  found.unread.insert(found.unread.end(), fragments.begin(), fragments.end());
  std::sort(found.unread.begin(), found.unread.end());
  return found;
}

}  // namespace ackboard::infra
