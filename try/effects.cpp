// How often each job was done: by the provider's mock, by a command of the user that prints `id count`, or by
// both.
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdio>

#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

std::string times(std::uint32_t count) {
  return count == 0 ? "never" : count == 1 ? "once" : count == 2 ? "twice" : std::to_string(count) + " times";
}

std::string count_text(std::uint32_t count) { return count == 0 ? "0 times" : times(count); }

std::string whole_text(std::FILE* file) {
  std::string text;
  std::rewind(file);
  for (int character = std::fgetc(file); character != EOF; character = std::fgetc(file)) {
    text += static_cast<char>(character);
  }
  return text;
}

// "try-123456789 2", "try-123456789|2", or the id alone for one.
std::optional<std::uint32_t> count_in(std::string_view line) {
  const std::size_t end = line.find_last_not_of(" \t\r");
  line = line.substr(0, end + 1);
  const std::size_t start = line.find_last_of(" \t|,;");
  if (start == std::string_view::npos) return 1;
  std::uint32_t count = 0;
  for (const char digit : line.substr(start + 1)) {
    if (digit < '0' || digit > '9') return std::nullopt;
    count = count * 10 + static_cast<std::uint32_t>(digit - '0');
  }
  return count;
}

using FilePointer = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;

}  // namespace

// False: the command failed, and the trial ends unless it may: a guest that runs can hold a lock.
Task<bool> Harness::count_effects(bool may_fail) {
  if (options_.effects.empty()) co_return true;
  const FilePointer output(std::tmpfile(), std::fclose), errors(std::tmpfile(), std::fclose);
  if (!output || !errors) {
    fail(TrialEnd::harness_fault, "cannot create a temporary file");
    co_return false;
  }
  Launch what{.command = {"/bin/sh", "-c", options_.effects}, .environment = {}};
  what.output = fileno(output.get());
  what.errors = fileno(errors.get());
  const Launched launched = launch(what, guard_);
  const auto end = LoopClock::now() + 30s;
  int status = -1;
  while (launched.fault == 0 && waitpid(launched.group, &status, WNOHANG) == 0) {
    if (LoopClock::now() > end) kill_group(launched.group);
    co_await bell_.wait(LoopClock::now() + 20ms);
  }
  kill_group(launched.group);
  guard_.forget(launched.group);
  if (status != 0 && may_fail) co_return false;
  if (status != 0) {
    answer_.output = whole_text(errors.get());
    fail(TrialEnd::guest_failed, "the --effects command failed: " + options_.effects);
    co_return false;
  }
  rows_.clear();
  std::string text = whole_text(output.get());
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    const Job* const job = job_named_in(line);
    if (job == nullptr) continue;
    const std::optional<std::uint32_t> count = count_in(line);
    if (!count) {
      fail(TrialEnd::guest_failed,
           "the --effects command must print an ID and a count on each line, but it printed: " +
               std::string(line));
      co_return false;
    }
    rows_[job->id] += *count;
  }
  co_return true;
}

std::uint32_t Harness::rows_of(const Job& job) const { return rows_.contains(job.id) ? rows_.at(job.id) : 0; }

// Without faults: until each job that is settled has its row, which shows how late rows come.
Task<> Harness::until_counted(Schedule& quiet) {
  const auto end = LoopClock::now() + 10s;
  const auto lacks_row = [this](const Job& job) { return job.is_settled && rows_of(job) == 0; };
  while (answer_.end == TrialEnd::tried && LoopClock::now() < end) {
    const bool is_counted = co_await count_effects(true);  // if not, the count at its end tells why
    if (!is_counted || std::none_of(quiet.jobs.begin(), quiet.jobs.end(), lacks_row)) break;
    rows_come_late_ = true;
    quiet.current->last_seen_at = LoopClock::now();
    const GuestPointer guest = co_await running_guest(quiet);
    if (!guest) break;
    co_await pause(50ms);
  }
}

namespace {

std::string payment(const Job& job) { return "payment " + std::to_string(job.number); }

std::string done_word(const std::string& operation, std::size_t operations) {
  return operations == 1 ? "charged" : "sent to " + operation;
}

}  // namespace

// What is wrong without any fault; nothing if each job was done exactly once. Decides what is counted from
// then on.
std::optional<std::string> Harness::fault_of_quiet_run(const Schedule& schedule) {
  operations_.clear();
  for (const Job& job : schedule.jobs) {
    for (const auto& [operation, count] : job.charges) {
      if (std::find(operations_.begin(), operations_.end(), operation) == operations_.end())
        operations_.push_back(operation);
    }
  }
  destinations_.clear();
  for (const auto& [destination, count] : schedule.jobs.front().messages) {
    const auto has_it = [&](const Job& job) { return count_of(job.messages, destination) > 0; };
    if (std::all_of(schedule.jobs.begin(), schedule.jobs.end(), has_it)) destinations_.push_back(destination);
  }
  counts_rows_ = !options_.effects.empty();
  for (const Job& job : schedule.jobs) {
    for (const std::string& operation : operations_) {
      const std::uint32_t count = count_of(job.charges, operation);
      if (count != 1)
        return "even without a fault, " + payment(job) + " was " + done_word(operation, operations_.size()) +
               " " + count_text(count) + " (expected once)";
    }
    const std::uint32_t rows = counts_rows_ ? rows_[job.id] : 1;
    if (rows != 1)
      return "even without a fault, the --effects command counted " + payment(job) + " (" + id_text(job.id) +
             ") " + count_text(rows) + " (expected once)";
  }
  return std::nullopt;
}

namespace {

// "payment 1", "payments 1 and 3", "payments 1 to 3".
std::string payments(const std::vector<std::uint32_t>& numbers) {
  if (numbers.size() == 1) return "payment " + std::to_string(numbers.front());
  const std::string first = std::to_string(numbers.front()), last = std::to_string(numbers.back());
  if (numbers.size() > 2 && numbers.back() - numbers.front() + 1 == numbers.size())
    return "payments " + first + " to " + last;
  std::string text = "payments " + first;
  for (std::size_t i = 1; i < numbers.size(); ++i) {
    text += (i + 1 == numbers.size() ? " and " : ", ") + std::to_string(numbers[i]);
  }
  return text;
}

bool takes_back(const std::string& operation) {
  constexpr std::array<std::string_view, 4> kWords{"refund", "cancel", "void", "revers"};
  return std::any_of(kWords.begin(), kWords.end(),
                     [&](std::string_view word) { return operation.find(word) != std::string::npos; });
}

}  // namespace

// What the provider did for it, and does not do without faults.
std::vector<std::string> Harness::other_calls_of(const Job& job) const {
  std::vector<std::string> others;
  for (const auto& [operation, count] : job.charges) {
    if (std::find(operations_.begin(), operations_.end(), operation) == operations_.end())
      others.push_back(operation);
  }
  return others;
}

std::vector<Finding> Harness::findings_in(const Schedule& schedule) const {
  std::vector<Finding> findings;
  const auto add = [&](const Job& job, std::uint32_t count, Finding finding) {
    finding.count = count;
    auto place = std::find_if(findings.begin(), findings.end(), [&](const Finding& each) {
      return each.word == finding.word && each.count == count;
    });
    if (place == findings.end()) place = findings.insert(findings.end(), std::move(finding));
    place->jobs.push_back(job.number);
  };
  for (const Job& job : schedule.jobs) {
    for (const std::string& operation : operations_) {
      const std::uint32_t count = job.missed.contains(operation) ? 0 : count_of(job.charges, operation);
      const bool is_spare = count > 1 && is_preparation(operation, operations_);
      if (count != 1 && !is_spare) add(job, count, {.word = done_word(operation, operations_.size())});
    }
    for (const std::string& operation : other_calls_of(job)) {
      if (takes_back(operation)) add(job, 0, {.word = "taken back at " + operation, .is_undone = true});
    }
    for (const std::string& destination : destinations_) {  // a repeat is for the reader to know
      if (job.missed.contains(destination) || count_of(job.messages, destination) == 0)
        add(job, 0, {.word = "published to " + destination, .is_message = true});
    }
    const std::uint32_t count = job.missed.contains(kRow) ? 0 : rows_of(job);
    if (counts_rows_ && count != 1) add(job, count, {.word = "counted", .is_row = true});
  }
  return findings;
}

namespace {

std::string lack_of(const Finding& finding) { return (finding.is_undone ? "" : "never ") + finding.word; }

// "payments 1 and 3 charged twice, payment 2 never counted".
std::string text_of(const std::vector<Finding>& findings) {
  std::string text;
  const Finding* before = nullptr;
  for (const Finding& finding : findings) {
    const bool is_same = before != nullptr && before->jobs == finding.jobs;
    text += before == nullptr ? "" : is_same ? " and " : ", ";
    text += is_same ? "" : payments(finding.jobs) + " ";
    text += finding.count == 0 ? lack_of(finding) : finding.word + " " + times(finding.count);
    before = &finding;
  }
  return text;
}

// The first duplicate, or else the first finding. `findings` must not be empty.
const Finding& worst_of(const std::vector<Finding>& findings) {
  return *std::max_element(findings.begin(), findings.end(), [](const Finding& left, const Finding& right) {
    return (left.count > 1) < (right.count > 1);
  });
}

// Which payments a concurrent run hits, and how often, is chance. The text omits both to stay reproducible.
std::string text_of_crowd(const std::vector<Finding>& findings) {
  if (findings.empty()) return "";
  const Finding& worst = worst_of(findings);
  return "payments are " + (worst.count > 1 ? worst.word + " more than once" : lack_of(worst));
}

Harm harm_of(const Finding& finding) {
  if (finding.is_undone) return Harm::reversed_charge;
  if (finding.is_message) return Harm::missing_message;
  if (finding.is_row) return finding.count > 1 ? Harm::duplicate_effect : Harm::missing_effect;
  return finding.count > 1 ? Harm::duplicate_charge : Harm::missing_charge;
}

Outcome outcome_of(const std::vector<Finding>& findings) {
  if (findings.empty()) return Outcome::holds;
  const bool is_twice =
      std::any_of(findings.begin(), findings.end(), [](const Finding& each) { return each.count > 1; });
  return is_twice ? Outcome::twice : Outcome::lost;
}

}  // namespace

void Harness::judge(const Schedule& schedule, TrialRow& row) const {
  const std::vector<Finding> findings = findings_in(schedule);
  row.outcome = outcome_of(findings);
  row.found = schedule.is_crowd ? text_of_crowd(findings) : text_of(findings);
  for (const Finding& finding : findings) {
    // A concurrent run reports only its worst finding, because some of its events may not have been sent.
    if (!schedule.is_crowd || &finding == &worst_of(findings)) row.harms.insert(harm_of(finding));
  }
  for (const Finding& finding : findings)
    row.broken_jobs.insert(row.broken_jobs.end(), finding.jobs.begin(), finding.jobs.end());
  std::sort(row.broken_jobs.begin(), row.broken_jobs.end());
  row.broken_jobs.erase(std::unique(row.broken_jobs.begin(), row.broken_jobs.end()), row.broken_jobs.end());
  row.lacks_only_messages =
      !findings.empty() &&
      std::all_of(findings.begin(), findings.end(), [](const Finding& each) { return each.is_message; });
  if (schedule.is_stuck && !schedule.is_crowd) judge_end(schedule, row);
  judge_what_was_put_aside(schedule, row);
  for (const Job& job : schedule.jobs) {
    const std::vector<std::string> others = other_calls_of(job);
    if (others.empty() || row.outcome != Outcome::holds) continue;
    row.outcome = Outcome::inconclusive;
    row.doubt = Doubt::other_call;
    row.found = payment(job) + " also sent to " + others.front();
  }
  if (schedule.has_hit()) return;
  row.doubt = Doubt::not_hit;
  row.outcome = Outcome::inconclusive;
  row.found = "your consumer did not reach this injection point again";
}

void Harness::judge_what_was_put_aside(const Schedule& schedule, TrialRow& row) const {
  const auto is_aside = [](const Job& job) {
    return !job.put_aside.empty() || (job.is_retry && !job.is_settled);
  };
  const auto aside = std::find_if(schedule.jobs.begin(), schedule.jobs.end(), is_aside);
  if (aside == schedule.jobs.end() || row.outcome == Outcome::twice) return;
  if (schedule.still_waits) {
    row.outcome = Outcome::inconclusive;
    row.doubt = Doubt::still_waits;
    row.found = payment(*aside) + " still waits for its retry";
  } else if (row.outcome == Outcome::lost && !schedule.is_stuck && !aside->put_aside.empty()) {
    const std::string& way = aside->put_aside.back();
    if (way != kRefused) row.found += " (its message went to " + way + " and was not redelivered)";
    if (way == kRefused && retries_.keeps_refused)
      row.found += " (its message was dead-lettered and not redelivered)";
  }
}

// Of a schedule in which the guest would not go on.
void Harness::judge_end(const Schedule& schedule, TrialRow& row) const {
  const auto left = std::find_if(schedule.jobs.begin(), schedule.jobs.end(),
                                 [](const Job& job) { return !job.is_settled; });
  if (row.outcome != Outcome::holds) {
    row.found += " (your consumer did not recover: " + schedule.trouble + ")";
    row.harms.insert(Harm::no_recovery);
  } else if (left != schedule.jobs.end()) {
    row.outcome = Outcome::lost;
    row.broken_jobs.push_back(left->number);
    row.harms.insert(Harm::never_accepted);
    row.found = payment(*left) + " done, but never " +
                (options_.transport == Transport::webhook ? "accepted" : "acknowledged") + " (" +
                schedule.trouble + ")";
  }
  const bool is_put_off = row.outcome == Outcome::lost && options_.transport == Transport::webhook &&
                          std::all_of(schedule.jobs.begin(), schedule.jobs.end(),
                                      [](const Job& job) { return job.is_settled || job.is_wanted_later; });
  if (!is_put_off) return;
  row.doubt = Doubt::put_off;
  row.outcome = Outcome::inconclusive;
  row.found += "; either a lease has not expired yet, or your consumer will never accept the payment";
}

}  // namespace ackboard::trial
