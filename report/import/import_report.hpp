// The results of `ackboard import`, as text and as JSON.
#pragma once

#include <string>
#include <vector>

#include "io/import/drift.hpp"
#include "io/import/imported_queue.hpp"
#include "io/import/project_folder.hpp"
#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard::infra {

struct ImportedFile {
  Import imported;
  std::vector<std::string> written{};  // the scenario file of each queue
  std::vector<Drift> drifts{};         // one for each scenario that --check compared with this file
};

struct ImportResult {
  bool is_check = false;
  std::string folder;  // empty if a single file was given
  std::vector<ImportedFile> files;
  std::vector<SourceProject> sources;
  std::vector<ackboard::InputError> errors;  // one for each file of the folder that is invalid
  std::vector<std::string> unread{};

  [[nodiscard]] ExitStatus status() const;
};

// The text leaves out `errors`, which belong on standard error.
std::string import_text(const ImportResult& result, const Style& style);
Json import_json(const ImportResult& result);

}  // namespace ackboard::infra
