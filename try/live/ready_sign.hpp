// Watches each new process for the sign that --ready names: a path that responds, or a text in the output.
#pragma once

#include "try/live/consumer_port.hpp"
#include "try/live/source.hpp"

namespace ackboard::trial {

class ReadySign : private SourceContext {
 public:
  explicit ReadySign(const SourceContext& context);

  void attach(const ConsumerPointer& consumer);

 private:
  Task<> poll(ConsumerPointer consumer);
  void read(std::string_view output);

  const std::string sign_ = options.setting("ready");
  ConsumerPort port_{*this, ports};
  std::string unmatched_;  // the end of the output, without color codes
  bool is_in_color_code_ = false;
};

}  // namespace ackboard::trial
