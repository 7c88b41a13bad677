#include "try/core/compare/mails.hpp"

#include <algorithm>

#include "try/core/compare/runs.hpp"
#include "try/core/kind.hpp"

namespace ackboard::trial {
namespace {

// The service that a step consults, or an empty string. A proxied request is called "GET to NAME".
std::string service_at(const Run& run, const Moment& step) {
  if (step.kind == MomentKind::looked_up || step.kind == MomentKind::requested) {
    const std::string& operation = sight_at(run, step).operation;
    return operation.substr(0, operation.find('/')) + "/";
  }
  if (step.kind != MomentKind::http_requested && step.kind != MomentKind::aws_requested) return "";
  const std::string& operation = sight_at(run, step).operation;
  return " " + operation.substr(operation.rfind(' ') + 1);
}

// Whether the consumer has gone on to other work. A service that it consulted before the mail may hold its
// record.
bool leaves_mail_behind(const Run& run, const Moment& step, const std::set<std::string>& consulted) {
  const std::string service = service_at(run, step);
  return step.kind == MomentKind::mailing || step.kind == MomentKind::published ||
         step.kind == MomentKind::charged || (!service.empty() && !consulted.contains(service));
}

// The index in Run::moments of the step that should have come after the mail's record, or else their number.
std::size_t end_of_mail_gap(const Run& run, const Job& job, const AcceptedMail& mail) {
  std::set<std::string> consulted;
  for (std::size_t index = 0; index < run.moments.size(); ++index) {
    const Moment& step = run.moments[index];
    if (step.job != job.number) continue;
    if (index >= mail.moments_before && leaves_mail_behind(run, step, consulted)) return index;
    if (index < mail.moments_before && step.kind != MomentKind::requested)
      consulted.insert(service_at(run, step));
  }
  return run.moments.size();
}

// Whether the fault can still interrupt or double the job at a later step, as a signal or a second copy can.
// An error of another payment may end the process at any time, and a handler can outlive its connection to
// the source.
bool acts_later(const TrialFault& fault, const Job& job) {
  const FaultKind& kind = kind_of(fault.action);
  if (kind.makes(Move::kill)) return false;
  if (fault.moment.job != job.number || party_at(fault.moment.kind) == Party::source) return true;
  return !(kind.makes(Move::fail) || kind.makes(Move::cut)) || kind.spread != Spread::none;
}

bool has_fault_in_gap(const Run& run, const Job& job, const AcceptedMail& mail) {
  const std::size_t end = end_of_mail_gap(run, job, mail);
  return std::ranges::any_of(run.faults, [&](const TrialFault& fault) {
    if (is_extra(fault.action)) return true;  // it has no injection point
    const auto index =
        static_cast<std::size_t>(std::ranges::find(run.moments, fault.moment) - run.moments.begin());
    return index < end && (index >= mail.moments_before || acts_later(fault, job));
  });
}

// Whether the consumer takes other steps while it waits for a mail's confirmation, or a relay can publish at
// any time.
bool works_beside_mail(const History& history) {
  if (!history.baseline.destinations.empty() && (history.traits.has_relay || history.traits.looks_up_work))
    return true;
  std::set<std::uint32_t> waiting;
  for (const Moment& step : history.fault_free().moments) {
    if (step.kind == MomentKind::mailed) waiting.erase(step.job);
    if (waiting.contains(step.job) && party_at(step.kind) != Party::source) return true;
    if (step.kind == MomentKind::mailing) waiting.insert(step.job);
  }
  return false;
}

// The order of parallel steps is chance, so any fault may come before a mail's record. The exception is an
// error of another call or mail that the process survives.
bool may_hit_parallel_gap(const Run& run, const Job& job) {
  return run.exits > 0 || std::ranges::any_of(run.faults, [&](const TrialFault& fault) {
           return !is_error(fault.action) || fault.moment.job != job.number ||
                  !leaves_mail_behind(run, fault.moment, {});
         });
}

}  // namespace

bool repeats_mail_avoidably(const History& history, const Job& job) {
  const Run& run = history.runs[job.run];
  // A burst has no order of steps, and another workload can have other mails.
  if (!run.is_serial() || run.reference != 0) return false;
  if (works_beside_mail(history) && may_hit_parallel_gap(run, job)) return false;
  std::map<std::uint32_t, std::ptrdiff_t> sent;
  std::set<std::uint32_t> excused;
  for (const AcceptedMail& mail : job.accepted_mails) {
    std::ptrdiff_t usual = 0;
    for (const Job& each : history.fault_free().jobs)
      usual = std::max(usual, std::ranges::count(each.accepted_mails, mail.form, &AcceptedMail::form));
    if (usual == 0 || excused.contains(mail.form)) continue;
    if (++sent[mail.form] > usual) return true;
    if (has_fault_in_gap(run, job, mail)) excused.insert(mail.form);
  }
  return false;
}

}  // namespace ackboard::trial
