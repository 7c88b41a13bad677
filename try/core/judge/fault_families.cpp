#include "try/core/judge/fault_families.hpp"

#include "try/core/compare/runs.hpp"
#include "try/core/fault_features.hpp"

namespace ackboard::trial {
namespace {

std::vector<std::string> families_of_fault(const TrialOptions& options, const Run& run,
                                           const TrialFault& fault) {
  const FaultKind& kind = kind_of(fault.action);
  const std::string name(kind.words.name), target = " of " + dependency_at(options, run, fault);
  if (kind.makes(Move::shift_clock)) return {name, "crash"};
  if (kind.makes(Move::kill) || kind.makes(Move::kill_child)) return {"crash"};
  if (kind.makes(Move::terminate)) return {"shutdown"};
  if (kind.makes(Move::redeliver)) return {"concurrent"};
  if (kind.makes(Move::overtake)) return {kind.reference ? name : "race"};
  if (kind.makes(Move::cut)) return {"cut" + target};
  if (kind.makes(Move::delay)) return {name + target};
  if (!kind.makes(Move::fail)) return {fault.order.empty() ? name : name + " " + fault.order};
  if (kind.error == ErrorKind::rate_limited && kind.form_of) return {name + target, "rate limit" + target};
  if (kind.error != ErrorKind::unavailable && kind.error != ErrorKind::deadlock) return {name + target};
  if (kind.spread == Spread::retries) return {"outage" + target, "fail" + target};
  if (kind.spread == Spread::dependency) return {name + target, "outage" + target, "fail" + target};
  if (kind.error == ErrorKind::deadlock) return {name + target, "fail" + target};
  return {"fail" + target};
}

}  // namespace

std::string dependency_at(const TrialOptions& options, const Run& run, const TrialFault& fault) {
  if (is_extra(fault.action)) return "";
  Moment moment = fault.moment;
  if (moment.kind == MomentKind::charged) moment.kind = MomentKind::requested;
  const Sight& request = sight_at(run, moment);
  const std::optional<ServiceId> service = service_of(options, moment.kind, request.service);
  if (!service) return "source";
  // An operation is "POST api.example.com/v1/mails", "/v1/charges" or "SET to redis".
  const std::string& operation = request.operation;
  const std::string start = *service == ServiceId::api ? operation.substr(0, operation.find('/')) : operation;
  const std::string host = start.substr(start.rfind(' ') + 1);
  switch (*service) {
    case ServiceId::api:
      return host.find('.') == host.npos ? "provider" : host;
    case ServiceId::sql:
    case ServiceId::sqlite:
    case ServiceId::mongodb:
      return "database";
    case ServiceId::mail:
      return "mail";
    case ServiceId::amqp:
    case ServiceId::broker:
      return "broker";
    case ServiceId::redis:
    case ServiceId::http:
    case ServiceId::tcp:
    case ServiceId::aws:
      break;
  }
  return operation.find(" to ") == operation.npos ? "proxy" : host;
}

std::vector<std::string> families_of(const TrialOptions& options, const Run& run) {
  std::vector<std::string> families;
  std::string own;
  for (const TrialFault& fault : run.faults) {
    const std::vector<std::string> of_fault = families_of_fault(options, run, fault);
    own.append(own.empty() ? "" : ", then ").append(of_fault.front());
    families.insert(families.end(), of_fault.begin(), of_fault.end());
  }
  if (!run.is_serial()) families.insert(families.begin(), {kCrowdName, "concurrent", "race"});
  if (run.is_serial() && run.faults.size() != 1) families.insert(families.begin(), own);
  return families;
}

}  // namespace ackboard::trial
