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
  return step.kind == MomentKind::mailing || is_publish(step.kind) || step.kind == MomentKind::charged ||
         (!service.empty() && !consulted.contains(service));
}

// The points before and after a mail or a request.
struct SendPoints {
  MomentKind before, after;
};
constexpr SendPoints kMailPoints{MomentKind::mailing, MomentKind::mailed},
    kRequestPoints{MomentKind::requested, MomentKind::charged};

// The index in Run::moments of the step that should have come after the mail's record, or else their number.
std::size_t end_of_mail_gap(const Run& run, const Job& job, const AcceptedMail& mail, SendPoints points) {
  std::set<std::string> consulted;
  for (std::size_t index = 0; index < run.moments.size(); ++index) {
    const Moment& step = run.moments[index];
    if (step.job != job.number || (index == mail.moments_before && step.kind == points.after)) continue;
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

// A copy that was turned away or polled, and then sent after all, has waited for the first one's lease to
// end.
bool outlasts_lease(const History& history, const Job& job, SendPoints points) {
  const std::map<MomentKind, std::uint32_t>& usual = fault_free_job(history, job.number).seen;
  const std::uint32_t sent = count_of(job.seen_of_copy, points.before),
                      deliveries = std::max(1U, count_of(job.seen_of_copy, MomentKind::delivered));
  constexpr std::uint32_t kExtraSteps = 2;  // a copy may look at the first one's record without waiting
  const auto is_polled = [&](const auto& each) {
    return each.first != MomentKind::connecting && usual.contains(each.first) &&
           each.second > deliveries * usual.at(each.first) + kExtraSteps;
  };
  return sent > 0 && ((deliveries > 1 && sent < deliveries * count_of(usual, points.before)) ||
                      std::ranges::any_of(job.seen_of_copy, is_polled));
}

bool may_take_lease(const StoryLine& line, const Job& job) {
  constexpr std::array kWrites{MomentKind::committed, MomentKind::written, MomentKind::called};
  return line.moment && line.moment->job == job.number &&
         std::ranges::count(kWrites, line.moment->kind) > 0 && !line.is_read;
}

// A copy can be so slow to begin, as when its process first loads the handler, that it finds the lease of the
// first copy already ended. Other runs have shown how long that lease is. A few quick rejections are no
// lease.
bool arrives_after_lease(const History& history, const Job& job, SendPoints points) {
  const std::vector<StoryLine>& story = history.runs[job.run].story;
  const auto is_step = [&](const StoryLine& line) {
    return line.moment && line.moment->job == job.number && party_at(line.moment->kind) != Party::source;
  };
  const auto is_claim = [&](const StoryLine& line) { return may_take_lease(line, job); };
  const auto pause = std::ranges::find(story, StoryLine::Kind::fault, &StoryLine::kind);
  const auto claim = std::find_if(story.begin(), pause, is_claim),
             arrival = std::find_if(pause, story.end(), is_step);
  const Millis lease = history.traits.longest_lease;
  return lease > Timeouts::kShortestLease && job.seen_of_copy.contains(points.before) && claim != pause &&
         arrival != story.end() && arrival->at - pause->at >= lease;
}

// Whether something that the trial saw can end a claim, so that a relay may rightly take over paused work.
bool has_seen_lease(const History& history) {
  const Traits& traits = history.traits;
  return traits.longest_lease > Timeouts::kShortestLease || !traits.deadline_columns.empty() ||
         !traits.aged_columns.empty() || !traits.expiring_keys.empty() ||
         !history.stores.queue_library.empty();
}

// Whether another payment's worker sent for the paused job. The queue has not delivered that job again, and
// the consumer has made no claim that could have expired.
bool is_sent_by_other_worker(const History& history, const Job& job, SendPoints points) {
  const Run& run = history.runs[job.run];
  const auto is_send = [&](const StoryLine& line) {
    return line.moment && line.moment->job == job.number && line.moment->kind == points.before;
  };
  const auto is_of_queue = [&](const StoryLine& line) {
    return line.moment && line.moment->job == job.number &&
           (line.moment->kind == MomentKind::delivered || sight_at(run, *line.moment).queue.is_of_library);
  };
  const auto is_own_claim = [&](const StoryLine& line) {
    return may_take_lease(line, job) && !is_of_queue(line);
  };
  const auto pause = std::ranges::find(run.story, StoryLine::Kind::fault, &StoryLine::kind);
  const auto again = std::find_if(pause, run.story.end(), is_send);
  const Millis seen = history.traits.longest_lease, lease = seen > Timeouts::kShortestLease
                                                                ? std::min(seen, Timeouts::kIdleLimit)
                                                                : Timeouts::kIdleLimit;
  return again != run.story.end() && again->at - pause->at < lease &&
         std::none_of(pause, again, is_of_queue) && std::none_of(run.story.begin(), pause, is_own_claim);
}

// Whether the fault only runs other work beside the job, and interrupts nothing. A queue redelivers a message
// only after it has taken it from the first copy.
bool only_pauses(const History& history, const Job& job, const TrialFault& fault, SendPoints points) {
  const Traits& traits = history.traits;
  const FaultKind& kind = kind_of(fault.action);
  if (traits.further.runs_again)
    return kind.makes(Move::redeliver) && std::ranges::none_of(history.runs[job.run].story, is_long_pause);
  const bool is_endpoint = traits.further.sends_rivals && !traits.further.republishes;
  if (kind.makes(Move::overtake) && !is_endpoint)
    return fault.moment.job == job.number && history.runs[job.run].exits == 0 &&
           is_sent_by_other_worker(history, job, points);
  const bool adds_copy = fault.moment.job == job.number &&
                         (kind.makes(Move::send_rival) || (kind.makes(Move::redeliver) && is_endpoint));
  const bool may_be_taken_over = (traits.has_relay || traits.looks_up_work) && has_seen_lease(history);
  return (adds_copy || kind.makes(Move::overtake)) && history.runs[job.run].exits == 0 &&
         !may_be_taken_over && !outlasts_lease(history, job, points) &&
         !arrives_after_lease(history, job, points);
}

bool has_fault_in_gap(const Run& run, const Job& job, const std::vector<TrialFault>& faults,
                      const AcceptedMail& mail, SendPoints points) {
  const std::size_t end = end_of_mail_gap(run, job, mail, points);
  return std::ranges::any_of(faults, [&](const TrialFault& fault) {
    if (is_extra(fault.action)) return true;  // it has no injection point
    const auto index =
        static_cast<std::size_t>(std::ranges::find(run.moments, fault.moment) - run.moments.begin());
    return index < end && (index >= mail.moments_before || acts_later(fault, job));
  });
}

// Whether the consumer takes other steps while it waits for a mail's confirmation, or a relay can publish at
// any time.
bool works_beside_mail(const History& history, SendPoints points) {
  if (!history.baseline.destinations.empty() && (history.traits.has_relay || history.traits.looks_up_work))
    return true;
  std::set<std::uint32_t> waiting;
  for (const Moment& step : history.fault_free().moments) {
    if (step.kind == points.after) waiting.erase(step.job);
    if (waiting.contains(step.job) && party_at(step.kind) != Party::source) return true;
    if (step.kind == points.before) waiting.insert(step.job);
  }
  return false;
}

// The order of parallel steps is chance, so any fault may come before a mail's record. The exception is an
// error of another call or mail that the process survives.
bool may_hit_parallel_gap(const Run& run, const Job& job, const std::vector<TrialFault>& faults) {
  return run.exits > 0 || std::ranges::any_of(faults, [&](const TrialFault& fault) {
           return !is_error(fault.action) || fault.moment.job != job.number ||
                  !leaves_mail_behind(run, fault.moment, {});
         });
}

// `usual` has the number of sends of each form without faults.
bool repeats_avoidably(const History& history, const Job& job, const std::vector<AcceptedMail>& sends,
                       const std::map<std::uint32_t, std::uint32_t>& usual, SendPoints points) {
  const Run& run = history.runs[job.run];
  // A burst has no order of steps, and another workload can have other mails.
  if (!run.is_serial() || (run.reference != 0 && !run.has_sequence())) return false;
  std::vector<TrialFault> faults = run.faults;
  std::erase_if(faults, [&](const TrialFault& each) { return only_pauses(history, job, each, points); });
  if (works_beside_mail(history, points) && may_hit_parallel_gap(run, job, faults)) return false;
  std::map<std::uint32_t, std::uint32_t> sent;
  std::set<std::uint32_t> excused;
  for (const AcceptedMail& mail : sends) {
    if (count_of(usual, mail.form) == 0 || excused.contains(mail.form)) continue;
    if (++sent[mail.form] > usual.at(mail.form)) return true;
    if (has_fault_in_gap(run, job, faults, mail, points)) excused.insert(mail.form);
  }
  return false;
}

// The steps of a concurrent copy are not among the run's moments, so its requests stand at the last fault.
std::vector<AcceptedMail> requests_as_mails(const Run& run, const Job& job, const std::string& operation) {
  std::vector<AcceptedMail> sends;
  bool is_open = false;
  for (std::size_t index = 0; index < run.moments.size(); ++index) {
    const Moment& step = run.moments[index];
    if (step.job != job.number) continue;
    if (step.kind == MomentKind::requested) is_open = sight_at(run, step).operation == operation;
    if (step.kind == MomentKind::charged && std::exchange(is_open, false)) sends.push_back({0, index});
  }
  sends.resize(count_of(job.charges, operation), {0, run.moments_at_hit});
  std::ranges::stable_sort(sends, {}, &AcceptedMail::moments_before);
  return sends;
}

}  // namespace

bool may_repeat_request(const History& history, const Job& job, const std::string& operation) {
  const Run& run = history.runs[job.run];
  const std::set<std::string>& repeatable = history.traits.repeatable_operations;
  if (!repeatable.contains(operation) || repeats_finished_job(history, run)) return false;
  if (!history.traits.mail_like_operations.contains(operation)) return true;
  const std::uint32_t usual = count_of(
      (run.has_sequence() ? history.runs[run.reference].jobs.front() : fault_free_job(history, job.number))
          .charges,
      operation);
  // Of several requests to one operation, a fault at one point excuses only the latest.
  const bool is_single_fault = run.faults.size() == 1 && run.is_serial() && run.reference == 0 &&
                               (run.makes(Move::kill) || run.makes(Move::cut));
  if (usual > 1 && is_single_fault && count_of(job.charges, operation) > usual + 1 &&
      !works_beside_mail(history, kRequestPoints))
    return false;
  return !repeats_avoidably(history, job, requests_as_mails(run, job, operation), {{0, usual}},
                            kRequestPoints);
}

bool repeats_mail_avoidably(const History& history, const Job& job) {
  std::map<std::uint32_t, std::uint32_t> usual;
  for (const Job& each : history.runs[history.runs[job.run].reference].jobs) {
    std::map<std::uint32_t, std::uint32_t> sent;
    for (const AcceptedMail& mail : each.accepted_mails)
      usual[mail.form] = std::max(count_of(usual, mail.form), ++sent[mail.form]);
  }
  return repeats_avoidably(history, job, job.accepted_mails, usual, kMailPoints);
}

}  // namespace ackboard::trial
