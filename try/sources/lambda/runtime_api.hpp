// The Lambda Runtime API, at which each process, an execution environment, asks for its next invocation.
#pragma once

#include "try/core/net/http.hpp"
#include "try/live/source.hpp"
#include "try/sources/lambda/lambda_function.hpp"
#include "try/sources/lambda/trigger.hpp"

namespace ackboard::trial {

class RuntimeApi : private SourceContext {
 public:
  explicit RuntimeApi(const SourceContext& context) : SourceContext(context) {}

  Task<> serve(ConnectionPointer connection);
  // Returns false if the environment exits or does not ask for an invocation.
  Task<bool> until_ready(ConsumerPointer environment);
  // Returns when the environment has responded or died. Kills it at the function's timeout.
  Task<> invoke(ConsumerPointer environment, LambdaBatch batch);
  [[nodiscard]] bool is_busy(const ConsumerPointer& environment) const {
    return invocations_.contains(environment);
  }

  const LambdaFunction function{options};
  const Trigger& trigger = trigger_of(options);
  int last_status = 0;         // that API Gateway returned
  bool has_timed_out = false;  // an invocation has reached the timeout of the function

 private:
  struct Invocation {
    std::string id;
    LambdaBatch batch;
  };

  Task<HttpAnswer> next(ConnectionPointer connection);
  Task<HttpAnswer> finish(HttpRequest request, ConnectionPointer connection);
  [[nodiscard]] HttpAnswer event_of(const Invocation& invocation, const std::string& region) const;
  // Whether the client of API Gateway sends its request again.
  bool is_sent_again(const HttpRequest& request, Job& job, Run& run);
  LambdaBatch successes_in(const HttpRequest& request, const LambdaBatch& batch, Run& run);

  std::map<ConsumerPointer, Invocation> invocations_;
};

}  // namespace ackboard::trial
