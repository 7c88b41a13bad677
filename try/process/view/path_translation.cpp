#include "try/process/view/path_translation.hpp"

#include <algorithm>
#include <string_view>

namespace ackboard::trial {
namespace {

constexpr std::string_view kAroundPaths = " \t\r\n\"'`=:;,()[]{}<>|&@!?#";

bool starts_path(std::string_view before) {
  return before.empty() || kAroundPaths.find(before.back()) != std::string_view::npos ||
         before.ends_with("://") || before.ends_with(":///");
}

bool starts_with_folder(std::string_view text, std::string_view folder) {
  return text.starts_with(folder) && (text.size() == folder.size() || text[folder.size()] == '/' ||
                                      kAroundPaths.find(text[folder.size()]) != std::string_view::npos);
}

}  // namespace

std::string with_prefixed_paths(const std::string& text, const std::vector<std::string>& folders,
                                const std::string& prefix) {
  const std::string_view all = text;
  std::string result;
  std::size_t copied = 0;
  for (std::size_t at = all.find('/'); at != std::string_view::npos; at = all.find('/', at + 1)) {
    const auto is_here = [&](const std::string& folder) {
      return starts_with_folder(all.substr(at), folder);
    };
    if (!starts_path(all.substr(0, at)) || std::ranges::none_of(folders, is_here)) continue;
    result.append(all.substr(copied, at - copied)).append(prefix);
    copied = at;
  }
  return result.append(all.substr(copied));
}

}  // namespace ackboard::trial
