// The responses of a mocked host, and what the consumer has written to it in one run. A consumer that looks
// for its earlier write before it repeats one must find it.
#pragma once

#include "try/services/mock/api_call.hpp"

namespace ackboard::trial {

class ApiObjects {
 public:
  // `new_id` becomes the ID of what the call creates.
  ProviderAnswer execute(const ApiCall& call, const std::string& new_id);

 private:
  struct Written {
    std::string path;  // of its collection, or of itself if it was written there
    Fields fields;
    bool is_member = false;
    JobId job = 0;

    [[nodiscard]] bool is_at(const std::string& wanted) const;
  };

  Written* find(const std::string& path);
  Fields write(const ProviderRequest& request, JobId job, const std::string& new_id);
  [[nodiscard]] Fields members(const ProviderRequest& request, JobId job) const;
  ProviderAnswer look_up(const ApiCall& call, JobId job);
  void apply_route(const ApiCall& call, JobId job, ProviderAnswer& answer);

  std::vector<Written> written_;
};

}  // namespace ackboard::trial
