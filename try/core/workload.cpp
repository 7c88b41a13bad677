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

Workload sequence_in_order(WorkloadKind kind, std::string_view order) {
  if (order.size() % 2 == 0) throw std::logic_error("a sequence needs an order");
  Workload workload;
  for (std::size_t at = 0; at < order.size(); at += 2) {
    if (at == 0 || order[at - 1] != '+')
      workload.waves.push_back(first_payment_as(form_in_sequence(kind, order[at])));
  }
  const auto usual = std::ranges::find(workload.waves, in_turn(1));
  if (const std::size_t race = order.find('+'); race != order.npos) {
    workload.unusual_wave = race / 2;
  } else if (workload.waves.end() - usual > 1) {
    workload.unusual_wave = workload.waves.size() - 1;
  }
  return workload;
}

}  // namespace

std::string message_id_prefix(Form form) {
  if (is_listed(form)) return "part" + std::to_string(listed_number(form)) + "-";
  return form == Form::older ? "older-" : "";
}

std::string listed_order(std::size_t length) {
  std::string order = "1";
  for (std::size_t number = 2; number <= length; ++number) order += "-" + std::to_string(number);
  return order;
}

Form form_in_sequence(WorkloadKind kind, char number) {
  if (kind == WorkloadKind::listed) return listed_form(static_cast<std::size_t>(number - '0'));
  if (kind == WorkloadKind::with_older) return number == '1' ? Form::older : Form::usual;
  return number == '1' ? Form::usual : Form::siblings;
}

Workload workload_of(WorkloadKind kind, std::uint32_t payments, std::string_view order) {
  switch (kind) {
    case WorkloadKind::plain:
      return {{in_turn(payments)}, payments};
    case WorkloadKind::single:
    case WorkloadKind::missed_run:
    case WorkloadKind::more_runs:
      return {{in_turn(1)}, 1};
    case WorkloadKind::new_work:
      return {{in_turn(1)}, 2};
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
    case WorkloadKind::with_older:
    case WorkloadKind::with_siblings:
    case WorkloadKind::listed:
      return sequence_in_order(kind, order);
    case WorkloadKind::batch:
      return {{together(4)}, 4};
    case WorkloadKind::long_batch:
      return {{together(5)}, 5};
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
    case WorkloadKind::second_run:
    case WorkloadKind::after_expiry:
      return {.waves = {in_turn(1), in_turn(1)}, .unusual_wave = 1};
    case WorkloadKind::backlog:
      return {{together(2)}, 2};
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
