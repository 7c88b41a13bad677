// What a run sends. A workload says nothing about what breaks, and any source can send any workload.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

enum class Form : std::uint8_t {
  usual,
  second_event,  // the same news about the same payment, with another event ID
  older,         // the same payment in an earlier state
  unreadable,
  siblings,   // the events of other types for the same purchase, one after the other
  unrelated,  // the usual object under a type that has nothing to do with it
  sum,        // one message that must give the same totals as all those of --sequence
  listed_1,   // the messages of --sequence
  listed_2,
  listed_3,
  listed_4,
};

// Each order is a run, and five messages would have 120.
inline constexpr std::size_t kLongestSequence = 4;
inline bool is_listed(Form form) { return form >= Form::sum; }
// The messages of --sequence count from 1, and their sum has the number 0.
inline Form listed_form(std::size_t number) {
  return static_cast<Form>(static_cast<std::size_t>(Form::sum) + number);
}
inline std::size_t listed_number(Form form) {
  return static_cast<std::size_t>(form) - static_cast<std::size_t>(Form::sum);
}
// Sets the broker's ID of this message apart from those of the payment's other messages.
std::string message_id_prefix(Form form);

// Such an event is sent once, and the consumer may reject it.
inline bool is_of_other_type(Form form) { return form == Form::siblings || form == Form::unrelated; }

struct Message {
  std::uint32_t payment = 1;  // the number of its job
  Form form = Form::usual;

  friend bool operator==(const Message&, const Message&) = default;
};

// A wave is sent when the consumer has finished the wave before it. It has each payment at most once, unless
// the source declares FurtherFaults::repeats_in_batch.
struct Wave {
  std::vector<Message> messages;
  bool is_batch = false;  // the messages arrive together; otherwise each waits for its turn

  friend bool operator==(const Wave&, const Wave&) = default;
};

enum class JobRole : std::uint8_t {
  usual,
  fresh,       // it follows the last fault, and shows whether the consumer still works
  declined,    // the provider declines its charge every time
  unreadable,  // its message is malformed
  unrelated,   // its event has an unrelated type, and should have no effect
  refused,     // the consumer refused it for good and left no effect, which --may-refuse allows
};

// All but `serial` are bursts, whose events have no fixed order. In a concurrent run, a fault's `job` counts
// events across all jobs. In an overtaken run the first job pauses at the fault until the others have
// finished. In a saturated run the database is slow, and the fault hits as soon as one job is settled.
enum class Pace : std::uint8_t { serial, concurrent, overtaken, saturated };

struct Workload {
  std::vector<Wave> waves{};
  std::uint32_t job_count = 1;
  std::size_t unusual_wave = 0;  // the wave that sets this workload apart from the plain one
  std::uint32_t target = 1;      // the payment that the workload's fault names
  JobRole target_role = JobRole::usual;
  bool shares_account = false;  // all payments do, except the fresh one
  bool has_fresh_payment = false;
  Pace pace = Pace::serial;
  std::set<std::string> omitted_fields{};  // of Stripe's built-in objects: "invoice.subscription"

  [[nodiscard]] JobRole role_of(std::uint32_t payment) const {
    if (has_fresh_payment && payment == job_count) return JobRole::fresh;
    return payment == target ? target_role : JobRole::usual;
  }
};

enum class WorkloadKind : std::uint8_t {
  plain,  // the payments of the fault-free run
  single,
  pair,
  related,
  related_batch,
  related_duplicate,
  second_event,
  republished,
  with_older,  // a sequence of an older message and the usual one
  batch,
  duplicate_in_batch,
  unreadable,
  declined,
  twice_in_batch,
  unrelated,
  with_siblings,  // a sequence of the usual event and its siblings
  listed,         // the sequence of --sequence
  second_run,
  backlog,
  long_batch,
  missed_run,
  new_work,  // the fault makes the second payment due, so that one is in no wave
  after_expiry,
  more_runs,
};

// `payments` is the number of payments in the fault-free run. A sequence has several messages for one
// payment, and `order` gives their numbers as they arrive: "2-1" swaps two, and in "1-2+3" the third is the
// rival of the second, which is paused. A rival is in no wave.
Workload workload_of(WorkloadKind kind, std::uint32_t payments, std::string_view order = "");
Form form_in_sequence(WorkloadKind kind, char number);
// "1-2-3".
std::string listed_order(std::size_t length);
Workload burst_of(Pace pace, std::uint32_t payments);
void add_fresh_payment(Workload& workload);

}  // namespace ackboard::trial
