// The built-in Stripe events also have fields that the current API version has removed. After the verdict, a
// run without those fields shows whether a pass depends on one.
#pragma once

#include "try/drive/run_executor.hpp"
#include "try/services/provider/stripe_version.hpp"

namespace ackboard::trial {

class VersionCheck : private SourceContext {
 public:
  VersionCheck(const SourceContext& context, RunExecutor::Execute execute)
      : SourceContext(context), execute_(std::move(execute)) {}

  [[nodiscard]] bool is_due(const History& judged) const;
  // `judged` is a copy of the history, so that these runs can change nothing in it but Traits::assumptions.
  Task<> run(History& judged);

 private:
  Task<bool> fails_without(FaultSchedule schedule, std::size_t fields);
  Task<> name_needed_field(FaultSchedule schedule, Traits& judged);

  RunExecutor::Execute execute_;
  std::vector<RemovedField> removed_ = removed_stripe_fields();
  std::string failure_;  // of the latest run that failed
};

}  // namespace ackboard::trial
