// Explains a consumer that does not work without faults: its response, its requests, and what may help.
#pragma once

#include "try/live/source.hpp"

namespace ackboard::trial {

class FirstRunReport : private SourceContext {
 public:
  FirstRunReport(const SourceContext& context, Source& source,
                 const std::vector<std::unique_ptr<Service>>& services)
      : SourceContext(context), source_(source), services_(services) {}

  // The response to the delivery that failed, and the options that may help. General advice is kept for
  // add_obstacles().
  std::string hints_for(const Run& run, bool is_start_overdue);
  void add_obstacles(std::string& error) const;
  void hide_tokens_of_response(std::string& error) const;
  // Also concludes a probe.
  void add_transcript(TrialAnswer& answer) const;

 private:
  [[nodiscard]] std::string response_sentence(const Run& run) const;
  [[nodiscard]] bool has_ignored_payment() const;

  Source& source_;
  const std::vector<std::unique_ptr<Service>>& services_;
  std::string last_advice_;
};

}  // namespace ackboard::trial
