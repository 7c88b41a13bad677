// Finds the infrastructure files of a folder: those that can be imported, and source code that a tool must
// process first. Nothing here runs a tool.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::infra {

struct SourceProject {
  std::string tool;  // "Terraform", "CDK" or "Serverless Framework"
  std::string folder;
  std::vector<std::string> files;
  std::string command;  // a line for the shell, which writes a readable file below `folder`
};

// The project that a source file belongs to. `file` may be "-".
std::optional<SourceProject> source_project_of(const std::string& file, std::string_view text);

struct ProjectFolder {
  std::vector<std::string> files;      // that look like templates, plans or states
  std::vector<SourceProject> sources;  // whose output is not among the files
  std::vector<std::string> unread;     // folders and files that may have a template, but were skipped
};
// Fails with the reason if a part of the folder cannot be read.
std::expected<ProjectFolder, std::string> scan_project_folder(const std::string& folder);

}  // namespace ackboard::infra
