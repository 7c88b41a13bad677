#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include "tests/support/temporary_folder.hpp"

namespace ackboard::trial {

// A folder that a trial can write and its test can read. Only the cache of a known tool allows both.
class SharedFolder {
 public:
  SharedFolder() {
    std::filesystem::create_directory(caches_.file("pip"));
    setenv("XDG_CACHE_HOME", caches_.path().c_str(), 1);
  }
  ~SharedFolder() { unsetenv("XDG_CACHE_HOME"); }
  SharedFolder(const SharedFolder&) = delete;
  SharedFolder& operator=(const SharedFolder&) = delete;

  [[nodiscard]] std::string file(const std::string& name) const { return caches_.file("pip/" + name); }

 private:
  TemporaryFolder caches_;
};

}  // namespace ackboard::trial
