// The unsaved boards of the sandbox, kept in one JSON file so that no reload, link or second player loses
// one.
#pragma once

#include <expected>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

namespace ackboard {

struct Draft {
  std::string name;     // of the scenario
  std::string variant;  // that was in hand
  std::string text;     // of a scenario file
};

inline constexpr std::size_t kMostDrafts = 50;

class DraftFile {
 public:
  // With an empty path, nothing is kept.
  explicit DraftFile(std::filesystem::path file = {}) : file_(std::move(file)) {}

  // Reads the file again, because other players write it too. The newest draft comes first.
  [[nodiscard]] std::vector<Draft> read() const;

  // Removes the draft with the text `outdated`, and adds `draft` unless its text is empty. A file that cannot
  // be understood is set aside first.
  [[nodiscard]] std::expected<void, std::string> replace(const std::string& outdated,
                                                         const Draft& draft) const;

 private:
  std::filesystem::path file_;
};

}  // namespace ackboard
