#include "try/services/provider/sdk_redirect.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "try/services/provider/provider_files.hpp"

namespace ackboard::trial {

SdkRedirect::SdkRedirect(const TrialOptions& options, Loop& loop, std::string folder)
    : folder_(std::move(folder) + "/redirect") {
  std::filesystem::create_directory(folder_);
  for (const auto& [name, value] : options.environment) {
    if (name == "NODE_OPTIONS" || name == "PYTHONPATH")
      loop.refuse("--env " + name +
                  " would undo the redirection of Stripe's SDK. Export it instead, and Ackboard adds to it");
  }
  for (const char* const name : {"stripe_to_mock.cjs", "sitecustomize.py"}) {
    const std::filesystem::path path = std::filesystem::path(folder_) / name;
    if (!(std::ofstream(path) << provider_file(path.stem().string()) << std::flush))
      loop.fail(TrialEnd::harness_fault, "cannot write " + path.string());
  }
}

void SdkRedirect::add_variables(std::map<std::string, std::string>& variables) const {
  const auto inherited = [](const char* name, const std::string& separator) {
    const char* const value = std::getenv(name);
    return value == nullptr || *value == '\0' ? "" : separator + value;
  };
  variables["NODE_OPTIONS"] =
      "--require \"" + folder_ + "/stripe_to_mock.cjs\"" + inherited("NODE_OPTIONS", " ");
  variables["PYTHONPATH"] = folder_ + inherited("PYTHONPATH", ":");
  variables["STRIPE_SECRET_KEY"] = variables["STRIPE_API_KEY"] = "sk_test_ackboard";
}

}  // namespace ackboard::trial
