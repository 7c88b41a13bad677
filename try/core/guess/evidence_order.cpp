#include "try/core/guess/evidence_order.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/compare/runs.hpp"

namespace ackboard::trial {
namespace {

// The request as a trace shows it, which is how its line of code is found. The step is one of the last job.
std::string traced_request(const History& history, SightPointer step) {
  const Run& run = history.fault_free();
  const auto count = std::ranges::count(history.baseline.sights.begin(), step, step->kind, &Sight::kind);
  const Moment moment{step->kind, run.jobs.back().number, static_cast<std::uint32_t>(count) + 1};
  const auto line =
      std::ranges::find_if(run.story, [&](const StoryLine& each) { return each.moment == moment; });
  return line == run.story.end() ? "" : line->request;
}

// Whether the condition tests a column that the statement sets, so that only its first execution changes the
// row. A counter such as "set stock = stock - 1 where stock > 0" is no such column.
bool is_conditional_update(const std::string& sql) {
  const std::string text = boost::to_lower_copy(sql);
  const std::size_t set = text.find(" set "), where = text.find(" where ", set);
  if (!text.starts_with("update ") || where == text.npos) return false;
  const auto names_in = [](const std::string& part) {
    std::vector<std::string> names;
    boost::split(names, part, !(boost::is_alnum() || boost::is_any_of("_")), boost::token_compress_on);
    std::erase(names, "");
    return names;
  };
  const std::vector<std::string> tested = names_in(text.substr(where));
  std::vector<std::string> assignments;
  boost::split(assignments, text.substr(set + 5, where - set - 5), boost::is_any_of(","));
  return std::ranges::any_of(assignments, [&](const std::string& each) {
    const std::vector<std::string> names = names_in(each);
    return each.find('=') != each.npos && !names.empty() && std::ranges::count(names, names.front()) == 1 &&
           std::ranges::count(tested, names.front()) > 0;
  });
}

}  // namespace

bool is_own_commit(const Sight& sight) {
  return sight.kind == MomentKind::committed && !sight.queue.is_of_library;
}

bool is_write_of(const Sight& sight, const StorePlace& place) {
  return sight.durability != Durability::read && !boost::istarts_with(sight.operation, "select") &&
         writes_to({Request::Kind::write, sight.operation}, place);
}

SightPointer first_write_of(const std::vector<Sight>& sights, const StorePlace& place) {
  return std::ranges::find_if(sights, [&](const Sight& each) { return is_write_of(each, place); });
}

void inspect_repeated_mail(const History& history, const Job& job, TrialRow& row, EvidenceLines& lines) {
  const std::vector<AcceptedMail>&mails = job.accepted_mails,
        &usual = history.fault_free().jobs.back().accepted_mails;
  const auto mail = std::ranges::find_if(mails, [&](const AcceptedMail& each) {
    return std::ranges::count(mails, each.form, &AcceptedMail::form) >
           std::max<std::ptrdiff_t>(1, std::ranges::count(usual, each.form, &AcceptedMail::form));
  });
  if (mail == mails.end()) return;
  if (mail->fields.contains("subject")) lines.show("Repeated mail: \"" + mail->fields.at("subject") + '"');
  const Run& run = history.runs[job.run];
  bool is_open = false, is_next_step = true;
  for (std::size_t index = 0; index < run.moments.size(); ++index) {
    const Moment& step = run.moments[index];
    if (step.job != job.number) continue;
    const Sight& sight = sight_at(run, step);
    const bool follows_mail = index >= mail->moments_before;
    const bool commits = is_own_commit(sight) || step.kind == MomentKind::written;
    if (follows_mail && commits) {
      if (is_next_step) row.clues[Clue::commit_after_mail];
      return;
    }
    // Without visible deliveries, the next attempt shows in the next copy of the mail.
    const auto is_copy = [&](const AcceptedMail& each) {
      return each.form == mail->form && each.moments_before == index + 1;
    };
    if (follows_mail && (step.kind == MomentKind::delivered || std::ranges::any_of(mails, is_copy))) {
      if (is_open) row.clues[Clue::mail_in_transaction];
      return;
    }
    if (follows_mail && (step.kind == MomentKind::mailing || step.kind == MomentKind::requested))
      is_next_step = false;
    if (commits || step.kind == MomentKind::delivered) is_open = false;
    // A lock that a read takes can belong to the session, so only a write proves a transaction.
    if (step.kind == MomentKind::queried && !sight.queue.is_of_library &&
        sight.durability == Durability::uncommitted &&
        (!boost::istarts_with(sight.operation, "select") || boost::icontains(sight.operation, " for update")))
      is_open = is_open || !follows_mail || is_next_step;
  }
}

std::optional<std::string> repeated_conditional_update(const History& history, const Job& job,
                                                       const StorePlace& place) {
  const std::vector<Sight>& sights = history.baseline.sights;
  const auto sent = std::ranges::count_if(job.requests, [](const Request& each) {
    return each.is_in_transaction && each.error.empty() && is_conditional_update(each.text);
  });
  const auto write = first_write_of(sights, place);
  if (write == sights.end() || sent < 2) return std::nullopt;
  for (auto step = write; step != sights.begin();) {
    --step;
    if (step->kind == MomentKind::committed) break;
    if (step->kind == MomentKind::queried && is_conditional_update(step->operation))
      return traced_request(history, step);
  }
  return std::nullopt;
}

bool are_committed_apart(const History& history, const StorePlace& one, const StorePlace& other) {
  const std::vector<Sight>& sights = history.baseline.sights;
  const auto [first, last] = std::minmax({first_write_of(sights, one), first_write_of(sights, other)});
  return last != sights.end() && std::any_of(first, last, is_own_commit);
}

bool is_written_by_later_work(const History& history, const StorePlace& later, const StorePlace& earlier) {
  const std::vector<Sight>& sights = history.baseline.sights;
  const auto is_later = [&](SightPointer step) {
    return step->is_of_worker ||
           std::ranges::count(sights.begin(), step, MomentKind::settled, &Sight::kind) > 0;
  };
  const auto record = first_write_of(sights, later), effect = first_write_of(sights, earlier);
  return record != sights.end() && effect < record && is_later(record) && !is_later(effect);
}

std::optional<std::string> omitted_job_addition(const History& history, const Job& job) {
  // A job that carries only the number of its row names no payment, so only its push shows it.
  const auto has_added = [](const Sight& each) {
    const bool is_response = each.kind == MomentKind::committed || each.kind == MomentKind::called;
    return !each.is_of_worker && (each.queue.adds_job || (each.queue.stores_job && is_response));
  };
  const std::vector<Sight>& sights = history.baseline.sights;
  const auto request = std::ranges::find_if(
      sights, [](const Sight& each) { return each.queue.stores_job || each.queue.adds_job; });
  const auto commits = std::count_if(sights.begin(), request, is_own_commit);
  if (std::ranges::none_of(sights, has_added) || commits == 0 || !job.seen_of_copy.empty() ||
      std::ranges::any_of(job.sights, has_added) ||
      std::ranges::count_if(job.sights, is_own_commit) < commits)
    return std::nullopt;
  return traced_request(history, request);
}

// Beside a queue library, the work that follows a delivery is that of its worker, unless something polls.
bool may_be_relayed(const History& history, const StorePlace& place) {
  const std::string table = place.name.substr(place.name.rfind('.') + 1);
  const auto names_place = [&](const std::string& text) { return boost::icontains(text, table); };
  std::vector<Sight> steps = history.baseline.sights;
  std::erase_if(steps, [&](const Sight& each) { return !names_place(each.operation); });
  if (std::ranges::any_of(history.traits.unplaced_requests,
                          [&](const auto& each) { return names_place(each.first); }) ||
      std::ranges::any_of(history.stores.job_lookups, names_place))
    return true;
  return history.stores.queue_library.empty() && steps.size() != 1;
}

}  // namespace ackboard::trial
