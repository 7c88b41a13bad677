// Stripe's SDKs read no base address from the environment. This points those for Node and Python at the mock,
// through a script that each runtime loads before the consumer's code.
#pragma once

#include "try/core/net/loop.hpp"

namespace ackboard::trial {

class SdkRedirect {
 public:
  SdkRedirect(const TrialOptions& options, Loop& loop, std::string folder);
  void add_variables(std::map<std::string, std::string>& variables) const;

 private:
  std::string folder_;
};

}  // namespace ackboard::trial
