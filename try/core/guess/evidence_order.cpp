#include "try/core/guess/evidence_order.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <regex>
#include <span>

#include "try/core/compare/runs.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {
namespace {

using SightPointer = std::vector<Sight>::const_iterator;

bool is_own_commit(const Sight& sight) {
  return sight.kind == MomentKind::committed && !sight.queue.is_of_library;
}

bool is_write_of(const Sight& sight, const StorePlace& place) {
  return sight.durability != Durability::read && !boost::istarts_with(sight.operation, "select") &&
         writes_to({Request::Kind::write, sight.operation}, place);
}

// An unknown library adds its job to a list, a sorted set or a stream, perhaps in a script.
bool may_add_job(const Sight& sight) {
  return std::ranges::any_of(std::array{"PUSH ", "ZADD ", "XADD ", "EVAL"},
                             [&](const char* each) { return boost::icontains(sight.operation, each); });
}

SightPointer first_write_of(const std::vector<Sight>& sights, const StorePlace& place) {
  return std::ranges::find_if(sights, [&](const Sight& each) { return is_write_of(each, place); });
}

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

bool adds_job_before_commit(const std::vector<Sight>& sights) {
  bool is_open = false, has_added = false;
  for (const Sight& sight : sights) {
    if (sight.kind == MomentKind::settled) break;
    if (sight.is_of_worker) continue;
    if (is_own_commit(sight) && has_added) return true;
    if (is_own_commit(sight)) is_open = false;
    is_open = is_open || (sight.kind == MomentKind::queried && !sight.queue.is_of_library &&
                          sight.durability != Durability::read);
    const bool is_push = named_form_of(sight.kind) == MomentKind::called && may_add_job(sight);
    const bool is_stored =
        sight.queue.stores_job && (sight.kind == MomentKind::called || sight.kind == MomentKind::committed);
    has_added = has_added || (is_open && (is_push || is_stored));
  }
  return false;
}

namespace {

bool is_work(const Sight& sight) { return sight.is_of_worker && !sight.queue.is_of_library; }

bool is_statement_of_worker(const Sight& sight) {
  return is_work(sight) && named_form_of(sight.kind) == MomentKind::queried;
}

// The steps before the endpoint's last commit.
std::span<const Sight> before_own_commit(const Job& job) {
  const auto commit = std::find_if(job.sights.rbegin(), job.sights.rend(), [](const Sight& each) {
    return is_own_commit(each) && !each.is_of_worker;
  });
  return {job.sights.begin(), commit.base()};
}

}  // namespace

bool drops_job_before_commit(const Job& job) {
  const auto is_write = [](const Sight& each) {
    return is_work(each) && each.kind == MomentKind::queried && each.durability != Durability::read &&
           !boost::istarts_with(each.operation, "select");
  };
  // Only a transaction that has changed rows has this point.
  const auto changes_rows = [](const Sight& each) {
    return is_work(each) && each.kind == MomentKind::committed;
  };
  const auto is_send = [](const Sight& each) {
    return is_work(each) &&
           (each.kind == MomentKind::mailing || each.kind == MomentKind::requested || is_publish(each.kind));
  };
  const auto has = [&](const auto& test) { return std::ranges::any_of(job.sights, test); };
  return job.in_queue.fate != QueueFate::waiting && adds_job_before_commit(job.sights) &&
         std::ranges::any_of(before_own_commit(job), is_statement_of_worker) && !has(is_send) &&
         !(has(is_write) && has(changes_rows));
}

std::string table_of_missed_write(const History& history, const Job& job) {
  for (const auto& [place, info] : history.stores.places) {
    const auto writes = [&, &table = place](bool is_of_worker) {
      return std::ranges::any_of(before_own_commit(job), [&](const Sight& each) {
        return each.kind == MomentKind::queried && each.is_of_worker == is_of_worker &&
               is_write_of(each, table);
      });
    };
    if (!info.is_key_value && writes(false) && writes(true)) return place.name;
  }
  return "";
}

std::string table_of_missed_read(const History& history, const Job& job) {
  const std::span<const Sight> early = before_own_commit(job);
  const auto has_effect = [](const Sight& each) {
    return is_work(each) && party_at(each.kind) != Party::source && each.kind != MomentKind::connecting &&
           !is_destructive_pop(each.operation) && each.durability != Durability::read;
  };
  if (early.empty() || std::ranges::any_of(job.sights, has_effect) ||
      std::ranges::any_of(std::span(job.sights).subspan(early.size()), is_statement_of_worker))
    return "";
  // The only condition is an equality with the payment's ID. Any other query may rightly find nothing.
  static const std::regex lookup(R"( where \(?[\w".`]+ ?= ?\?\)?( limit \?)?;? ?$)", std::regex::icase);
  // A row of an earlier transaction is visible.
  const std::span open(std::find_if(std::next(early.rbegin()), early.rend(), is_own_commit).base(),
                       early.end());
  for (const auto& [place, info] : history.stores.places) {
    const auto inserts = [&, &table = place](const Sight& each) {
      return !each.is_of_worker && boost::istarts_with(each.operation, "insert") && is_write_of(each, table);
    };
    const auto reads = [&, &table = place](const Sight& each) {
      return is_work(each) && each.kind == MomentKind::queried && std::regex_search(each.operation, lookup) &&
             writes_to({Request::Kind::write, each.operation}, table);
    };
    if (!info.is_key_value && std::ranges::any_of(open, inserts) && std::ranges::any_of(open, reads))
      return place.name;
  }
  return "";
}

// A statement that begins a transaction while another one is open comes over another connection, unless an
// error or a rollback has ended the first. A later read would have found the row.
std::string table_read_before_commit(const History& history, const Job& job) {
  const std::vector<Sight>& sights = job.sights;
  if (!std::ranges::all_of(job.requests, &std::string::empty, &Request::error)) return "";
  const bool has_lone_read = std::ranges::any_of(job.requests, [](const Request& each) {
    return each.kind == Request::Kind::read && !each.is_in_transaction;
  });
  for (const auto& [place, info] : history.stores.places) {
    const auto write = first_write_of(sights, place);
    const auto commit = std::ranges::find(write, sights.end(), MomentKind::committing, &Sight::kind);
    if (commit == sights.end() || !boost::istarts_with(write->operation, "insert")) continue;
    const auto read = std::find_if(write, commit, [&, &name = place.name](const Sight& each) {
      return each.kind == MomentKind::queried && each.durability == Durability::read &&
             !each.continues_transaction &&
             std::ranges::count(each.unlocked_reads, boost::to_lower_copy(name)) > 0;
    });
    const bool may_follow_rollback =
        !has_lone_read && std::ranges::any_of(read, commit, &Sight::continues_transaction);
    const auto uses_it = [&, &table = place](const Sight& each) {
      return named_form_of(each.kind) == MomentKind::queried &&
             writes_to({Request::Kind::write, each.operation}, table);
    };
    if (read != commit && !may_follow_rollback && std::none_of(commit, sights.end(), uses_it))
      return place.name;
  }
  return "";
}

void mark_early_work(const Run& run, const Job& job, std::vector<StoryLine>& story) {
  bool has_written = false, has_added = false, has_queried = false;
  for (StoryLine& line : story) {
    if (!line.moment || line.moment->job != job.number) continue;
    const Sight& sight = sight_at(run, *line.moment);
    const bool is_query = named_form_of(sight.kind) == MomentKind::queried && !sight.queue.is_of_library;
    const bool adds =
        !sight.is_of_worker && (sight.queue.adds_job || sight.queue.stores_job || may_add_job(sight));
    // Only a run without faults records where a transaction begins.
    const bool starts_work = is_query && has_written && !sight.continues_transaction &&
                             (run.faults.empty() || boost::istarts_with(sight.operation, "select"));
    const bool commits = has_written && is_own_commit(sight) && !sight.is_of_worker;
    line.has_damage = commits || (adds && has_written && !std::exchange(has_added, true)) ||
                      (starts_work && !std::exchange(has_queried, true)) ||
                      (is_query && sight.durability != Durability::read && !std::exchange(has_written, true));
    if (commits) return;
  }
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
