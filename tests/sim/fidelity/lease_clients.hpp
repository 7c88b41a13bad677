// Clients that read, acknowledge and give back at the moments that a record of a real broker names, at a
// simulated one. No handler decides anything: what is compared is the broker alone.
#pragma once

#include <nlohmann/json.hpp>

namespace ackboard {

// `steps` as data/real-lease-offset.json has them; `broker`: its parameters, as in a scenario, and with
// `ack_policy` what an acknowledgment stands for: one message, all before it too, or none. What each step
// brought: of a read the deliveries, "m1#2@1.1" where it had to wait for one; of all others null.
nlohmann::json run_clients(const nlohmann::json& steps, nlohmann::json broker);

}  // namespace ackboard
