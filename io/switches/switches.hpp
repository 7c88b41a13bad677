// Turns the ID check and the idempotency key of a board on and off, for the command and for the player.
//
// `document` is a scenario as one variant sees it. An empty `worker` means every worker that has the switch.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"
#include "io/switches/switch_request.hpp"

namespace ackboard {

enum class SwitchState : std::uint8_t {
  absent,  // see why_no_switch()
  off,
  partial,  // only some handlers have the check, one only stores offsets, or not every call has a key that is
            // the same in each retry
  not_atomic,  // the check is on, but its key and the handler's writes do not commit together and exclusively
  on,
};
constexpr bool is_on(SwitchState state) { return state >= SwitchState::not_atomic; }

SwitchState switch_state(const Node& document, Switch which, std::string_view worker = {});

// One sentence for each worker that does not have the switch.
std::vector<std::string> why_no_switch(const Node& document, Switch which, std::string_view worker = {});

// "ID check", untranslated.
std::string_view switch_title(Switch which);
// "ID check on (not atomic)".
std::string position_words(Switch which, SwitchState state);

// Keeps every call, write and acknowledgment in its order. A check that is on already stays as it is, atomic
// or not. A fault at a step that the switch removes moves to the next step.
Node switched(Node document, Switch which, bool on, std::string_view worker = {});

// Presses the switches of one variant, so that a second press restores exactly what the first one changed.
// Other presses, and edits of anything but a handler, may come between the two.
class SwitchPanel {
 public:
  Node press(const Node& document, Switch which, std::string_view worker = {});

 private:
  struct Press {
    Switch which;
    std::string worker;
    friend bool operator==(const Press&, const Press&) = default;
  };
  struct Pressed {
    Node original;
    std::vector<Press> presses;
    Node result;
  };
  std::vector<Pressed> history_;  // an undo can return to any of them
};

}  // namespace ackboard
