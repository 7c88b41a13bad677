#include "io/scenario/cdk_names.hpp"

#include <algorithm>
#include <filesystem>

#include "io/files/whole_file.hpp"

namespace ackboard {

std::string without_cdk_hash(const std::string& name) {
  constexpr std::size_t kHashLength = 8;
  if (name.size() <= kHashLength) return name;
  const std::size_t end = name.size() - kHashLength;
  return name.find_first_not_of("0123456789ABCDEF", end) == std::string::npos ? name.substr(0, end) : name;
}

std::string with_short_cdk_names(std::string_view text,
                                 const std::function<bool(const std::string&)>& is_part) {
  std::string changed;
  while (!text.empty()) {
    const std::size_t size = std::max<std::size_t>(1, text.find_first_of(".\" >,#["));
    const std::string name(text.substr(0, size)), shorter = without_cdk_hash(name);
    changed += shorter != name && !is_part(name) && is_part(shorter) ? shorter : name;
    text.remove_prefix(name.size());
  }
  return changed;
}

std::string renamed_cdk_file(const std::string& file) {
  std::filesystem::path path(file);
  const std::string id = path.stem().string(), name = without_cdk_hash(id);
  if (name == id || is_there(path)) return file;
  path.replace_filename(name + path.extension().string());
  return read_whole_file(path).value_or("").find(id) == std::string::npos ? file : path.string();
}

}  // namespace ackboard
