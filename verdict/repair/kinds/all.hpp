// The functions that declare candidate changes. The list in proposals.cpp says to which parts each applies.
#pragma once

#include "verdict/repair/proposals.hpp"

namespace ackboard {

// Why a called part rules out a repair. {1} is its name.
extern const char* const kHasNoKeys;
extern const char* const kReplaysErrors;

void propose_for_broker(Proposals& proposals);
void propose_for_called_part(Proposals& proposals);
void propose_for_calls(Proposals& proposals);
void propose_for_claim(Proposals& proposals);
void propose_claim_replacement(Proposals& proposals);
void propose_for_consumer(Proposals& proposals);
void propose_for_entities(Proposals& proposals);
void propose_for_full_batch(Proposals& proposals);
void propose_for_idle_consumers(Proposals& proposals);
void propose_for_handler(Proposals& proposals);
void propose_for_event_order(Proposals& proposals);
void propose_conditions(Proposals& proposals);
void propose_missing_undos(Proposals& proposals);
void propose_new_parts(Proposals& proposals);
void propose_for_relay(Proposals& proposals);
void propose_for_statuses(Proposals& proposals);
void propose_for_store(Proposals& proposals);
void propose_for_scheduler(Proposals& proposals);
void propose_for_totals(Proposals& proposals);
void propose_for_undos(Proposals& proposals);
void propose_for_users(Proposals& proposals);

}  // namespace ackboard
