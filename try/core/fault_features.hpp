// Finds the rows and columns of fault_table.hpp for a fault and a request.
#pragma once

#include "try/core/faults.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

const std::vector<Feature>& features_of(const FaultKind& kind);
// Returns nothing for a delivery or an acknowledgment. `named` is Sight::service.
std::optional<ServiceId> service_of(const TrialOptions& options, MomentKind point,
                                    std::optional<ServiceId> named);
// What a source can do before its options and its consumer narrow that.
FurtherFaults faults_supported_by(const SourceSupport& source);
// The error that a fault gives this request. Returns null if the request cannot get one of that kind.
const ServiceError* error_at(const Sight& request, const FaultKind& kind, const SourceKind& source);

}  // namespace ackboard::trial
