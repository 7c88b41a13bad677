#include "gui/logic/switches.hpp"

#include "io/text/layout.hpp"
#include "io/text/say.hpp"

namespace ackboard {

std::string_view switch_meaning(Switch which, SwitchState state) {
  const bool is_check = which == Switch::id_check;
  if (state == SwitchState::not_atomic) return later("a duplicate or loss is possible");
  if (state == SwitchState::partial)
    return is_check ? later("only some workers check") : later("a call lacks a stable key");
  if (state == SwitchState::on)
    return is_check ? later("each payment is remembered") : later("a repeated call charges nothing");
  return is_check ? later("every delivery runs the effect") : later("a repeated call charges again");
}

std::string_view switch_tooltip(Switch which) {
  return which == Switch::id_check
             ? later("Switch it (I). The check is atomic if the ID and the writes commit in one transaction.")
             : later(
                   "Switch it (U). On: the call passes the payment's id as its idempotency key. Off: no "
                   "key.");
}

std::string no_switch_words(const Node& document, Switch which) {
  return say("{1}: {2}", {say(switch_title(which)), joined(why_no_switch(document, which), " ")});
}

}  // namespace ackboard
