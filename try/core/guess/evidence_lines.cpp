#include "try/core/guess/evidence_lines.hpp"

#include <algorithm>
#include <sstream>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/change_sum.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostPlacesShown = 3, kMostRowsShown = 3, kMostColumnsShown = 6;

}  // namespace

EvidenceLines::EvidenceLines(const TrialOptions& options, const History& history, const Run& run,
                             TrialRow& row)
    : options_(options),
      history_(history),
      run_(run),
      row_(row),
      job_(run.jobs.at(!row.broken_jobs.empty()                 ? row.broken_jobs.front() - 1
                       : run.is_serial() && !run.faults.empty() ? run.faults.back().moment.job - 1
                                                                : 0)) {}

void EvidenceLines::show_differences(const Differences& differences) {
  for (const Difference& each : differences) {
    if (differing_.insert(each.place).second && differing_.size() <= kMostPlacesShown)
      show_difference(each, differences);
  }
}

void EvidenceLines::list_last_requests() {
  std::vector<std::string> evidence = std::exchange(row_.evidence, {});
  for (const Request& each :
       std::span(job_.requests).last(std::min(job_.requests.size(), 2 * kMostRequestsShown)))
    show_request(each);
  row_.requests = std::exchange(row_.evidence, std::move(evidence));
  std::erase_if(row_.requests,
                [this](const std::string& each) { return std::ranges::count(row_.evidence, each) > 0; });
}

// Placeholders for the payment's ID make the evidence the same in each trial.
std::string EvidenceLines::shortened(const std::string& text, std::size_t limit) const {
  std::istringstream words(
      with_ids_named(text.size() > limit ? without_secrets(options_, text) : text, job_.id));
  std::string line;
  for (std::string word; words >> word && line.size() <= limit;)
    line += (line.empty() ? "" : " ") + (printable(word) == word ? word : "(binary)");
  if (line.size() <= limit) return line;
  while (limit > 0 && (static_cast<unsigned char>(line[limit]) & 0xC0U) == 0x80U) --limit;
  return line.substr(0, limit) + "...";
}

void EvidenceLines::show(const std::string& line) { row_.evidence.push_back(line); }

void EvidenceLines::show_request(const Request& request, const std::string& when, const Job* other) {
  if (request.text.empty()) return;
  std::string text = shortened(without_secret_columns(request.text, run_, job_), 200);
  if (request.kind == Request::Kind::provider) {
    if (!request.terms.empty()) text += ", " + shortened(terms_text(request.terms), 200);
    text += request.key.empty() ? ", no idempotency key" : ", key " + shortened(request.key, 255);
    if (!request.took_effect && request.error.empty()) text += " (not executed)";
  }
  if (!request.error.empty())
    text += " (error: " + shortened(without_secret_columns(request.error, run_, job_), 120) + ")";
  // Deliveries have numbers only while one message is delivered again and again.
  const bool has_copies =
      !job_.seen_of_copy.empty() || !run_.is_serial() || run_.unusual_wave != 0 || run_.reference != 0;
  // With --enqueue, each read of a job counts as an attempt, so only the attempts with a request get a
  // number.
  std::set<std::uint32_t> attempts;
  for (const Request& each : job_.requests) attempts.insert(std::min(each.delivery, request.delivery));
  const std::size_t delivery = job_.seen.contains(MomentKind::delivered) ? request.delivery : attempts.size();
  show((other != nullptr ? "Payment " + std::to_string(other->number)
        : has_copies     ? "Request"
                         : "Delivery " + std::to_string(delivery)) +
       when + ": " + text);
  if (!request.error.empty() && !request.took_effect &&
      std::ranges::count(row_.evidence, row_.evidence.back()) > 1)
    row_.evidence.pop_back();
}

// The column of interest comes first, and IDs last.
std::string EvidenceLines::row_text(const RowChange& row, const std::string& first) const {
  const RowValues& values = row.after.empty() ? row.before : row.after;
  std::multimap<int, std::string> columns;
  for (const auto& [name, value] : values) {
    const bool is_changed =
        !row.before.empty() && (!row.before.contains(name) || row.before.at(name) != value);
    const bool is_key = info_at(history_, row.place).unique.contains(name);
    if (!row.before.empty() && !row.after.empty() && !is_changed && !is_key) continue;
    if (may_be_secret(row.place, name)) continue;
    const std::string old =
        !is_changed ? "" : (row.before.contains(name) ? shortened(row.before.at(name), 50) : "null") + " -> ";
    columns.emplace(is_key          ? -2
                    : name == first ? -1
                                    : static_cast<int>(role_of_column(row.place, name)),
                    (name + "=").append(old).append(shortened(value, 50)));
  }
  std::string text;
  for (std::size_t shown = 0; const auto& column : columns) {
    if (shown++ == kMostColumnsShown) return text + ", ...";
    text += (text.empty() ? "" : ", ") + column.second;
  }
  return text;
}

void EvidenceLines::show_row(const RowChange& row, const std::string& first) {
  show((row.before.empty()  ? "Added to "
        : row.after.empty() ? "Deleted from "
                            : "Changed in ") +
       row.place.name + ": " + row_text(row, first));
}

bool is_shared_difference(const Difference& difference) {
  return difference.owners.size() > 1 || difference.owners.contains(0);
}

// Names each column of the difference's place that differs.
void EvidenceLines::show_columns(const Difference& first, const Differences& all) {
  std::set<std::string> columns;
  std::vector<std::string> others;
  for (const Difference& each : all) {
    if (each.place != first.place || each.values.empty() || !columns.insert(each.column).second) continue;
    if (columns.size() > kMostColumnsShown) {
      others.push_back(each.column);
    } else {
      const bool has_kind = each.column.empty() && each.selector.contains('=');
      show(each.name() + (has_kind ? "[" + shortened(each.selector, 80) + "]" : "") +
           (each.values.starts_with("by ") ? " changed " : ": ") + shortened(each.values, 160));
    }
  }
  if (!others.empty()) show("Also different: " + shortened(listed(others), 400));
}

void EvidenceLines::show_difference(const Difference& difference, const Differences& all) {
  show_columns(difference, all);
  std::size_t rows = 0, requests = 0;
  for (const RowChange& row : run_.stores.rows) {
    if (row.place == difference.place && difference.owners.contains(row.owner) && rows++ < kMostRowsShown)
      show_row(row, difference.column);
  }
  const bool shows_all = is_shared_difference(difference) && (run_.has_race() || run_.has_batch());
  for (const Job& job : run_.jobs) {
    if (shows_all ? job.role == JobRole::fresh : &job != &job_) continue;
    for (const Request& request : job.requests) {
      const bool is_its_call = request.took_effect && request.text == difference.place.name;
      if ((is_its_call || writes_to(request, difference.place)) && requests++ < kMostRequestsShown &&
          shown_.insert(&request).second)
        show_request(request, "", shows_all ? &job : nullptr);
    }
  }
}

}  // namespace ackboard::trial
