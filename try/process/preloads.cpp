#include "try/process/preloads.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "io/files/embedded.hpp"

namespace ackboard {
std::span<const EmbeddedFile> preload_files();  // sitecustomize.py
}

namespace ackboard::trial {

std::string write_trial_file(const std::string& path, std::string_view text) {
  if (std::filesystem::exists(path)) return path;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path());
  if (!(std::ofstream(path, std::ios::binary) << text << std::flush))
    throw std::system_error(errno, std::generic_category(), "cannot write " + path);
  return path;
}

void add_preload(Consumer& consumer, const std::string& folder, const std::string& name,
                 std::string_view script) {
  const std::string preloads = folder + "/preloads";
  const std::string path = write_trial_file(preloads + "/ackboard_" + name, script);
  if (name.ends_with(".cjs")) consumer.prefixes["NODE_OPTIONS"] += "--require \"" + path + "\" ";
  if (name.ends_with(".rb")) {  // RUBYOPT has no quotes
    consumer.prefixes["RUBYLIB"] = preloads + ":";
    consumer.prefixes["RUBYOPT"] += "-rackboard_" + name + " ";
  }
  if (name.ends_with(".py")) {
    write_trial_file(preloads + "/sitecustomize.py", preload_files().front().text);
    consumer.prefixes["PYTHONPATH"] = preloads + ":";
    consumer.variables["ACKBOARD_PYTHON_PRELOADS"] += "ackboard_" + name.substr(0, name.size() - 3) + " ";
  }
}

void apply_prefixes(Consumer& consumer) {
  for (const auto& [name, prefix] : consumer.prefixes) {
    const char* const inherited = std::getenv(name.c_str());
    std::string& value =
        consumer.variables.try_emplace(name, inherited == nullptr ? "" : inherited).first->second;
    value.insert(0, prefix, 0, prefix.size() - (value.empty() ? 1 : 0));
  }
}

}  // namespace ackboard::trial
