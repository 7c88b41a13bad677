#include "try/process/view/known_caches.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

// In ~/.cache, an application may keep its database beside these.
constexpr std::array kToolsInCacheFolder{
    "go-build", "uv",         "pip",    "pypoetry", "pdm",  "pipenv",   "virtualenv", "matplotlib",
    "pnpm",     "yarn",       "node",   "node-gyp", "deno", "prisma",   "typescript", "composer",
    "gem",      "fontconfig", "ccache", "sccache",  "JNA",  "coursier", "mise",       "nix"};

constexpr std::array kCachesInHome{".npm",
                                   ".yarn/berry",
                                   ".bun/install",
                                   ".bundle/cache",
                                   ".m2/repository",
                                   ".gradle",
                                   ".nuget/packages",
                                   "go/pkg",
                                   ".cargo/registry",
                                   ".config/go/telemetry",
                                   ".config/configstore",
                                   ".local/share/pnpm/store",
                                   ".local/share/virtualenv",
                                   ".local/share/mise",
                                   ".local/state/pnpm",
                                   ".local/state/mise"};

// Each is compared with a path and a final slash.
constexpr std::array kCachePatterns{"*/__pycache__/*",      "*/bootsnap/*",        "*/pnpm/store/*",
                                    "*/.config/*-nodejs/*", "*/.cache/*-nodejs/*", "*/uv/*.lock/",
                                    "*/.cargo/.*-cache*/",  "/tmp/hsperfdata_*",   "/var/cache/fontconfig/*"};

std::string chosen_cache_folder() {
  const char* const chosen = std::getenv("XDG_CACHE_HOME");
  return chosen != nullptr && *chosen == '/' ? chosen : "";
}

}  // namespace

bool is_known_cache(const std::string& path) {
  const std::string text = path + "/", chosen = chosen_cache_folder();
  const auto has_part = [&](const std::string& part) { return text.contains("/" + part + "/"); };
  const auto is_of_tool = [&](const std::string& tool) {
    return has_part(".cache/" + tool) ||
           (!chosen.empty() && is_within(path, (fs::path(chosen) / tool).string()));
  };
  if (text.contains("/.gradle/gradle.properties") || text.contains("/.gradle/init."))
    return false;  // settings
  return std::ranges::any_of(kToolsInCacheFolder, is_of_tool) ||
         std::ranges::any_of(kCachesInHome, has_part) ||
         std::ranges::any_of(kCachePatterns,
                             [&](const char* each) { return fnmatch(each, text.c_str(), 0) == 0; });
}

std::vector<std::string> existing_caches(const std::string& home) {
  std::vector<std::string> caches;
  const auto add = [&](const fs::path& folder) {
    std::error_code missing;
    const std::string path = fs::canonical(folder, missing);
    if (folder.is_absolute() && fs::is_directory(path, missing) && is_known_cache(path))
      caches.push_back(path);
  };
  const std::string chosen = chosen_cache_folder();
  for (const char* const tool : kToolsInCacheFolder)
    add((chosen.empty() ? fs::path(home) / ".cache" : fs::path(chosen)) / tool);
  for (const char* const cache : kCachesInHome) add(fs::path(home) / cache);
  return caches;
}

}  // namespace ackboard::trial
