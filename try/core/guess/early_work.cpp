#include "try/core/guess/early_work.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <regex>
#include <span>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/guess/evidence_order.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {
namespace {

// An unknown library adds its job to a list, a sorted set or a stream, perhaps in a script.
bool may_add_job(const Sight& sight) {
  return std::ranges::any_of(std::array{"PUSH ", "ZADD ", "XADD ", "EVAL"},
                             [&](const char* each) { return boost::icontains(sight.operation, each); });
}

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

// The table of that transaction to which the worker tried to write before the commit, or an empty string.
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

// Whether the query reads only this table, and its only condition is on the key of the payment's new row, or
// on a column in which that row has the payment's ID. Any other query may rightly find nothing.
bool would_find_new_row(const History& history, const std::string& query, const StorePlace& table,
                        const Job& job) {
  static const std::regex lookup(
      R"( from [\w".`]+(?: (?:as )?[\w"`]+)? where \(?(?:[\w"`]+\.)*["`]?(\w+)["`]? ?= ?\?\)?( limit \?)?;? ?$)",
      std::regex::icase);
  std::smatch condition;
  if (!std::regex_search(query, condition, lookup) || !writes_to({Request::Kind::write, query}, table) ||
      boost::icontains(condition.prefix().str(), " from "))
    return false;
  const std::string column = condition.str(1);
  const std::vector<std::string>& key = info_at(history, table).key;
  const bool is_key = key.size() == 1 && boost::iequals(key.front(), column);
  const auto identifies = [&](const RowValues::Cell& cell) {
    return boost::iequals(cell.first, column) && (is_key || cell.second.contains(std::to_string(job.id)));
  };
  return std::ranges::any_of(history.fault_free().stores.rows, [&](const RowChange& row) {
    return row.place == table && row.owner == job.id && row.before.empty() &&
           std::ranges::any_of(row.after, identifies);
  });
}

// The table into which that transaction inserted, if the worker read it before the commit and never
// afterwards.
std::string table_of_missed_read(const History& history, const Job& job) {
  const std::span<const Sight> early = before_own_commit(job);
  const auto has_effect = [](const Sight& each) {
    return is_work(each) && party_at(each.kind) != Party::source && each.kind != MomentKind::connecting &&
           !is_destructive_pop(each.operation) && each.durability != Durability::read;
  };
  if (early.empty() || std::ranges::any_of(job.sights, has_effect) ||
      std::ranges::any_of(std::span(job.sights).subspan(early.size()), is_statement_of_worker))
    return "";
  // A row of an earlier transaction is visible.
  const std::span open(std::find_if(std::next(early.rbegin()), early.rend(), is_own_commit).base(),
                       early.end());
  for (const auto& [place, info] : history.stores.places) {
    const auto inserts = [&, &table = place](const Sight& each) {
      return !each.is_of_worker && boost::istarts_with(each.operation, "insert") && is_write_of(each, table);
    };
    const auto reads = [&, &table = place](const Sight& each) {
      return is_work(each) && each.kind == MomentKind::queried &&
             would_find_new_row(history, each.operation, table, job);
    };
    if (!info.is_key_value && std::ranges::any_of(open, inserts) && std::ranges::any_of(open, reads))
      return place.name;
  }
  return "";
}

}  // namespace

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

const Job* job_before_commit(const History& history) {
  const std::vector<Job>& jobs = history.fault_free().jobs;
  const auto job = std::ranges::find_if(jobs, drops_job_before_commit);
  return job == jobs.end() ? nullptr : &*job;
}

std::string early_job_loss(const TrialOptions& options, const History& history, const Job& job) {
  const std::string start = "the job for " + job.name() + " ran before its transaction committed, and ";
  if (const std::string table = table_of_missed_write(history, job); !table.empty())
    return start + "its write to " + table + " changed no row";
  const auto has_mail = [](const Job& each) { return each.mails > 0; };
  if (!options.setting("smtp").empty() && !std::ranges::all_of(history.fault_free().jobs, has_mail))
    return start + "sent no mail";
  // The job's work may be in a file, on another server, or where only the user's commands can see it.
  if (may_miss_writes(history) || !effect_commands(options).empty()) return "";
  const std::string table = table_of_missed_read(history, job);
  return table.empty() ? "" : start + "did nothing after it had looked for its row in " + table;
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

}  // namespace ackboard::trial
