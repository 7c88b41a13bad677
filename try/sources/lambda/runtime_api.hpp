// The Lambda Runtime API, at which each process, an execution environment, asks for its next invocation.
#pragma once

#include "try/core/net/http.hpp"
#include "try/sources/lambda/lambda_function.hpp"
#include "try/sources/source.hpp"

namespace ackboard::trial {

struct LambdaMessage {
  Job* job = nullptr;
  std::string id, body;
  std::string sent_at{};
  std::uint32_t receives = 0;
  bool is_deleted = false;
};
using LambdaBatch = std::vector<LambdaMessage*>;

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

 private:
  struct Invocation {
    std::string id;
    LambdaBatch batch;
  };

  Task<HttpAnswer> next(ConnectionPointer connection);
  Task<HttpAnswer> finish(HttpRequest request, ConnectionPointer connection);
  [[nodiscard]] HttpAnswer event_of(const Invocation& invocation, const std::string& region) const;
  LambdaBatch successes_in(const HttpRequest& request, const LambdaBatch& batch, Run& run);

  std::map<ConsumerPointer, Invocation> invocations_;
};

std::string random_uuid();

}  // namespace ackboard::trial
