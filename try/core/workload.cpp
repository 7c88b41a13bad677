#include "try/core/workload.hpp"

#include <stdexcept>

namespace ackboard::trial {
namespace {

Wave in_turn(std::uint32_t payments) {
  Wave wave;
  for (std::uint32_t payment = 1; payment <= payments; ++payment) wave.messages.push_back({payment});
  return wave;
}

Wave together(std::uint32_t payments) { return {in_turn(payments).messages, true}; }

Wave first_payment_as(Form form) { return {{Message{1, form}}}; }

}  // namespace

Workload workload_of(WorkloadKind kind, std::uint32_t payments) {
  const Wave older = first_payment_as(Form::older);
  switch (kind) {
    case WorkloadKind::plain:
      return {{in_turn(payments)}, payments};
    case WorkloadKind::single:
      return {{in_turn(1)}, 1};
    case WorkloadKind::pair:
      return {{in_turn(2)}, 2};
    case WorkloadKind::related:
      return {.waves = {in_turn(2)}, .job_count = 2, .shares_account = true};
    case WorkloadKind::related_batch:
      return {.waves = {together(2)}, .job_count = 2, .shares_account = true};
    case WorkloadKind::related_duplicate:
      return {.waves = {in_turn(1), in_turn(1), Wave{{Message{2}}}},
              .job_count = 2,
              .unusual_wave = 1,
              .shares_account = true};
    case WorkloadKind::second_event:
      return {.waves = {in_turn(payments), first_payment_as(Form::second_event)},
              .job_count = payments,
              .unusual_wave = 1};
    case WorkloadKind::republished:
      return {.waves = {in_turn(payments), in_turn(1)}, .job_count = payments, .unusual_wave = 1};
    case WorkloadKind::older_alone:
      return {{older}, 1};
    case WorkloadKind::in_order:
      return {{older, in_turn(1)}, 1};
    case WorkloadKind::swapped:
      return {.waves = {in_turn(1), older}, .unusual_wave = 1};
    case WorkloadKind::replayed:
      return {.waves = {older, in_turn(1), older}, .unusual_wave = 2};
    case WorkloadKind::batch:
      return {{together(4)}, 4};
    case WorkloadKind::duplicate_in_batch:
      return {.waves = {in_turn(1), Wave{{{2}, {1}, {3}}, true}}, .job_count = 3, .unusual_wave = 1};
    case WorkloadKind::twice_in_batch:
      return {{Wave{{{1}, {1}, {2}}, true}}, 2};
    case WorkloadKind::unreadable:
      return {.waves = {Wave{{{1}, {2, Form::unreadable}, {3}}, true}},
              .job_count = 3,
              .target = 2,
              .target_role = JobRole::unreadable};
    case WorkloadKind::unrelated:
      return {.waves = {first_payment_as(Form::unrelated)}, .target_role = JobRole::unrelated};
    case WorkloadKind::siblings:
      return {.waves = {in_turn(1), first_payment_as(Form::siblings)}, .unusual_wave = 1};
    case WorkloadKind::siblings_first:
      return {{first_payment_as(Form::siblings), in_turn(1)}, 1};
    case WorkloadKind::siblings_alone:
      return {{first_payment_as(Form::siblings)}, 1};
    case WorkloadKind::declined:
      return {.waves = {in_turn(1)}, .target_role = JobRole::declined};
  }
  throw std::logic_error("unknown workload");
}

Workload burst_of(Pace pace, std::uint32_t payments) {
  return {.waves = {together(payments)}, .job_count = payments, .pace = pace};
}

void add_fresh_payment(Workload& workload) {
  workload.has_fresh_payment = true;
  workload.waves.push_back({{Message{++workload.job_count}}});
}

}  // namespace ackboard::trial
