// Edits of a handler's steps that several candidate changes share.
#pragma once

#include <string>
#include <string_view>

#include "verdict/repair/proposals.hpp"

namespace ackboard {

// The value of `if` or `unless` with one name.
inline std::vector<std::string> only(std::string_view name) { return {std::string(name)}; }

bool has_step(const Handler& handler, StepRole role);

// Removes every step of that name. Returns the first one, or a new one if there was none.
HandlerStep extract_step(Handler& handler, std::string_view name);

// Moves the step to the end of the handler, or adds it there.
void move_to_end(Handler& handler, std::string_view name);

// Puts all steps into one transaction, which a deduplication record opens, and acknowledges after it.
// `database` is the `to` of the transaction; it is empty unless the consumer has several databases.
void deduplicate_in_transaction(Handler& handler, const std::string& database);

// Whether that list of steps runs only for a job that has not gone well.
bool is_recovery_list(const Proposals& proposals, bool is_giving_up);

// The `database` argument of deduplicate_in_transaction() for this handler.
std::string database_to_name(const Proposals& proposals);

// Whether the step is a claim on the job's entity, which keeps other jobs out but remembers none.
bool is_entity_lock(const HandlerStep& step);
// Whether the handler detects duplicates with a claim.
bool has_job_claim(const Handler& handler);

// Sets an option of each step of that kind. `choice` names the value if the option is a choice; otherwise the
// value is `duration`.
void set_option(Handler& handler, std::string_view step_name, std::string_view option, Duration duration,
                std::string_view choice = {});

}  // namespace ackboard
