#include "try/core/copy_paths.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <vector>

namespace ackboard::trial {
namespace {

std::vector<std::string>& copy_prefixes() {
  static std::vector<std::string> prefixes;
  return prefixes;
}

}  // namespace

void note_copy_prefix(std::string prefix) { copy_prefixes().push_back(std::move(prefix)); }

std::string with_real_paths(std::string text) {
  for (const std::string& prefix : copy_prefixes()) boost::replace_all(text, prefix + "/", "/");
  return text;
}

}  // namespace ackboard::trial
