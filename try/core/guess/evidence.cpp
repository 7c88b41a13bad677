#include "try/core/guess/evidence.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <sstream>

#include "try/core/compare/fact.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/change_sum.hpp"
#include "try/core/guess/early_work.hpp"
#include "try/core/guess/evidence_lines.hpp"
#include "try/core/guess/evidence_order.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/place_role.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {
namespace {

bool contains_any(const std::string& text, std::initializer_list<const char*> parts) {
  return std::ranges::any_of(parts, [&](const char* part) { return boost::icontains(text, part); });
}

bool takes_lock(const Request& request) {
  return contains_any(request.text, {"pg_try_advisory", "skip locked", "nowait"}) ||
         (request.kind == Request::Kind::write && names_lock(request.text) &&
          !contains_any(request.text, {"del"}));
}

// A second event's ID has "2_" inserted. A date changes only in digits.
std::string kind_of_change(const std::string& one, const std::string& other) {
  const auto [left, right] = std::ranges::mismatch(one, other);
  const std::string rest(left, one.end()), other_rest(right, other.end());
  if (rest == "2_" + other_rest || other_rest == "2_" + rest) return "event";
  const auto is_alike = [](char mine, char theirs) {
    return mine == theirs || (mine >= '0' && mine <= '9' && theirs >= '0' && theirs <= '9');
  };
  return std::ranges::equal(rest, other_rest, is_alike) ? "date" : "";
}

class EvidenceFinder {
 public:
  EvidenceFinder(const TrialOptions& options, const History& history, const Run& run, TrialRow& row,
                 EvidenceLines& lines)
      : options_(options),
        history_(history),
        run_(run),
        row_(row),
        lines_(lines),
        usual_(sum_of_changes(history.fault_free(), {history.fault_free().jobs.back().id})) {}

  void find(const Differences& differences) {
    show_operations();
    lines_.show_differences(differences);
    if (!is_break(row_.outcome) && row_.doubt != Doubt::put_off) return;
    if (!differences.empty()) inspect_writes(differences.front());
    const auto& usual = history_.fault_free().jobs.back().seen;
    if (count_of(usual, MomentKind::committed) + count_of(usual, MomentKind::written) == 1 &&
        !differences.empty() && !info_at(history_, differences.front().place).is_key_value &&
        count_of(usual, MomentKind::queried) <= history_.fault_free().jobs.back().requests.size())
      row_.clues[Clue::one_commit];
    if (history_.traits.has_recurring_work) row_.clues[Clue::recurring_work];
    inspect_errors();
    inspect_ending();
    if (has_other_message(differences)) row_.clues[Clue::other_message];
    if (job_.seen_of_copy.contains(MomentKind::acknowledged)) row_.clues[Clue::copy_accepted];
    if (row_.harms.contains(Harm::duplicate_mail)) inspect_repeated_mail(history_, job_, row_, lines_);
    if (row_.outcome == Outcome::twice && !is_only_blocked()) return find_guards();
    if (run_.reused_key) find_shared_key();
    if (row_.harms.contains(Harm::unpaid_effect)) inspect_decline(differences);
    if (row_.harms.contains(Harm::unpaid_effect) || row_.clues.contains(Clue::other_message) ||
        (row_.harms.contains(Harm::wrong_charge) &&
         (job_.attempts == 1 || row_.clues.contains(Clue::one_attempt))))
      return;
    inspect_queue();
    find_leftovers();
    if (!differences.empty() && adds_other_amount(differences.front())) row_.clues.erase(Clue::kept_record);
    inspect_deliveries();
    inspect_last_delivery();
  }

 private:
  void compare_keys(const Request& first, const Request& second) {
    if (first.key != second.key) row_.clues[Clue::changed_key] = kind_of_change(first.key, second.key);
    if (first.key == second.key) row_.clues[first.key.empty() ? Clue::no_key : Clue::same_key];
    const auto is_other = [&](JobId id) {
      return id != job_.id && std::ranges::count(run_.jobs, id, &Job::id) > 0;
    };
    if (find_id(first.key + " " + second.key, is_other)) row_.clues[Clue::foreign_key];
    if (is_api_operation(first.text) ||
        (!is_payment_operation(first.text) && first.terms.size() == first.terms.count(kPathTerm)))
      row_.clues[Clue::other_api] = first.text;
  }

  [[nodiscard]] bool has_only_accepted_damage(const std::string& operation) const {
    const auto is_there = [&](const DamagedPlace& each) {
      return each.place == operation || each.place.starts_with(operation + ".");
    };
    return std::ranges::any_of(row_.accepted_damage, is_there) && std::ranges::none_of(row_.damage, is_there);
  }

  // It is empty if the operation is right.
  [[nodiscard]] std::string kind_of_damage_at(const std::string& operation) const {
    const auto found = std::ranges::find_if(row_.damage, [&](const DamagedPlace& each) {
      return each.place == operation || each.place.starts_with(operation + ".");
    });
    return found == row_.damage.end() ? "" : found->kind;
  }

  void show_operations() {
    std::map<std::string, std::vector<const Request*>> sent;
    for (const Request& request : job_.requests) {
      if (request.kind == Request::Kind::provider) sent[request.text].push_back(&request);
    }
    const auto had_one_attempt = [this](const std::vector<const Request*>& requests) {
      return requests.size() == 1 && requests.front()->delivery == 1 && !works_after_ack(history_);
    };
    // Only the comparison of a request's fields may know which operation is wrong.
    if (row_.harms.contains(Harm::wrong_charge) &&
        std::ranges::all_of(sent, [&](const auto& each) { return had_one_attempt(each.second); }))
      row_.clues[Clue::one_attempt];
    for (auto& [operation, requests] : sent) {
      if (has_only_accepted_damage(operation)) continue;
      const std::string kind = kind_of_damage_at(operation);
      if (kind.empty() && !run_.reused_key && job_.can_succeed()) continue;
      if (kind == "duplicate") {
        std::erase_if(requests, [](const Request* each) { return !each->took_effect; });
        if (count_of(history_.fault_free().jobs.back().charges, operation) > 1)
          std::ranges::stable_sort(requests, {}, &Request::terms);
        const auto twin = std::ranges::adjacent_find(requests, {}, &Request::terms);
        if (twin != requests.end()) requests.erase(requests.begin(), twin);
        if (requests.size() > 1) compare_keys(*requests[0], *requests[1]);
      }
      if (kind == "wrong" && row_.harms.contains(Harm::wrong_charge) && had_one_attempt(requests))
        row_.clues[Clue::one_attempt];
      requests.resize(std::min(requests.size(), kMostRequestsShown));
      for (const Request* const request : requests) lines_.show_request(*request);
    }
  }

  void inspect_writes(const Difference& difference) {
    row_.clues[Clue::changed_place] = difference.name();
    if (is_shared_difference(difference) && !difference.column.empty()) row_.clues[Clue::shared_value];
    if (undone_change(history_, job_, difference.place))
      row_.clues[Clue::undone_change] = difference.place.name;
    if (const auto update = repeated_conditional_update(history_, job_, difference.place);
        update && row_.outcome == Outcome::twice && !job_.seen_of_copy.empty())
      row_.clues[Clue::unchecked_update] = *update;
    // The transaction in which a queue claims or deletes its job is not the payment's, and one in another
    // store cannot take the write.
    const bool has_transaction = std::ranges::any_of(job_.requests, [&](const Request& each) {
      return each.is_in_transaction &&
             std::ranges::any_of(history_.fault_free().stores.rows, [&](const RowChange& row) {
               return row.place.store == difference.place.store && writes_to(each, row.place);
             });
    });
    const bool commits_all_twice =
        difference.kind == Difference::Kind::repeated &&
        count_of(job_.seen, MomentKind::committed) + count_of(job_.seen_of_copy, MomentKind::committed) >=
            2 * std::max(1U, count_of(history_.fault_free().jobs.back().seen, MomentKind::committed));
    for (Request request : job_.requests) {
      if (writes_to(request, difference.place) && has_transaction && !commits_all_twice &&
          !request.is_in_transaction)
        row_.clues[Clue::outside_transaction];
      request.kind = Request::Kind::write;  // a read can lock the row
      if (!writes_to(request, difference.place)) continue;
      std::erase_if(request.text, [](char each) { return each == ' ' || each == '"'; });
      const bool is_relative =
          !difference.column.empty() &&
          contains_any(request.text, {(difference.column + "+").c_str(), (difference.column + "-").c_str()});
      if (is_relative || contains_any(request.text.substr(0, 7), {"incr", "decr", "eval"}) ||
          (request.is_in_transaction && contains_any(request.text, {"forupdate"})))
        row_.clues[Clue::atomic_update] = request.text.starts_with("EVAL") ? "script" : "";
    }
  }

  // The payment's row was added with a wrong amount, so no record has kept the work from being done.
  [[nodiscard]] bool adds_other_amount(const Difference& difference) const {
    if (row_.harms != std::set{Harm::wrong_state} ||
        role_of_column(difference.place, difference.column) != ColumnRole::amount)
      return false;
    return std::ranges::any_of(run_.stores.rows, [&](const RowChange& row) {
      const auto value = row.after.find(difference.column);
      return row.place == difference.place && row.owner == job_.id && row.before.empty() &&
             value != row.after.end() && value->second != "0";
    });
  }

  [[nodiscard]] bool has_other_message(const Differences& differences) const {
    const auto is_wrong = [](const DamagedPlace& each) {
      return each.place.starts_with(kMessagePrefix) && each.kind == "wrong" && names_price(each.place);
    };
    return std::ranges::any_of(row_.damage, is_wrong) ||
           (!differences.empty() && differences.front().kind == Difference::Kind::different &&
            names_queue(differences.front().place.name) && names_price(differences.front().column));
  }

  [[nodiscard]] bool has_unique_id(const RowChange& row) const {
    return std::ranges::any_of(info_at(history_, row.place).unique, [&](const std::string& column) {
      return row.after.contains(column) && boost::contains(row.after.at(column), std::to_string(job_.id));
    });
  }

  [[nodiscard]] bool ends_redelivery(const RowChange& row) const {
    return !job_.requests.empty() && job_.requests.back().delivery > 1 &&
           job_.requests.back().kind == Request::Kind::read &&
           writes_to({Request::Kind::write, job_.requests.back().text}, row.place);
  }

  [[nodiscard]] bool is_record(const RowChange& row) const {
    return row.before.empty() && has_unique_id(row) && usual_.contains(row.place) &&
           (ends_redelivery(row) ||
            (!names_account(row.place.name) &&
             !has_word(row.place.name, " attempt retry delivery count counter cache ")));
  }

  // Whether the row is committed before a request to the provider, and did not keep another delivery from
  // sending that request. It then records that the payment has begun, not that it is done.
  [[nodiscard]] bool is_intent(const RowChange& row) const {
    return std::ranges::any_of(history_.stores.after, [&](const auto& entry) {
      const auto& columns = entry.second.columns;
      const auto is_added_later = [&](const std::string& key) { return columns.at(row.place).contains(key); };
      if (columns.contains(row.place) &&
          std::ranges::any_of(info_at(history_, row.place).unique, is_added_later))
        return false;
      std::set<std::uint32_t> deliveries;
      for (const Request& each : job_.requests) {
        if (each.kind == Request::Kind::provider && each.text == entry.first)
          deliveries.insert(each.delivery);
      }
      const auto requests = std::ranges::count(job_.requests, entry.first, &Request::text);
      const auto usual =
          std::ranges::count(history_.fault_free().jobs.back().requests, entry.first, &Request::text);
      // The copies of a race, and a second event, share the number of their delivery.
      return deliveries.size() > 1 || (requests > usual && !run_.makes(Move::fail) && !run_.makes(Move::cut));
    });
  }

  void inspect_errors() {
    std::vector<const Request*> failed;
    for (const Request& each : job_.requests) {
      if (each.kind != Request::Kind::provider) continue;
      if (each.took_effect && each.error.starts_with('5')) row_.clues[Clue::lost_response];
      if (each.error.empty()) row_.clues.erase(Clue::last_error);
      if (each.error.empty()) continue;
      row_.clues[Clue::last_error] = each.error;
      failed.push_back(&each);
    }
    if (failed.size() > 1 && row_.clues.contains(Clue::last_error))
      row_.clues[Clue::retried_error] =
          failed.front()->delivery + job_.seeks >= failed.back()->delivery ? "delivery" : "";
  }

  void inspect_ending() {
    // A relay's second attempt and a queue in a store show no delivery.
    if (row_.was_redelivered || count_of(job_.seen, MomentKind::delivered) != 1 ||
        !job_.seen_of_copy.empty() || !run_.is_serial() || may_have_relay(history_))
      row_.clues[Clue::second_copy];
    if (job_.seen_of_copy.contains(MomentKind::mailing) || job_.seen_of_copy.contains(MomentKind::requested))
      row_.clues[Clue::copy_sends];
    if (job_.first_rejected_at || (source_has(options_, SourceProperty::pulls_work) && job_.attempts > 2))
      row_.clues[Clue::rejected];
    if (!run_.makes(Move::fail) && !std::ranges::all_of(job_.requests, &std::string::empty, &Request::error))
      row_.clues[Clue::own_error];
    const auto before_fault = std::span(run_.moments).first(run_.moments_at_hit);
    if (std::ranges::count(before_fault, Moment{MomentKind::settled, job_.number}) > 0 &&
        run_.unusual_wave == 0 && run_.reference == 0)
      row_.clues[Clue::fault_after_ack];
    if (job_.is_settled) row_.clues[Clue::accepted];
    if (run_.waves.size() <= run_.jobs.size() && count_of(job_.seen, MomentKind::delivered) > 1)
      row_.clues[Clue::redelivered];
    if (!job_.deleted_with.empty()) row_.clues[Clue::deleted_queue] = job_.deleted_with;
    if (row_.outcome == Outcome::twice && was_only_enqueued_twice())
      row_.clues[Clue::enqueued_twice] = job_.enqueued_in;
    if (run_.end == RunEnd::never_ready) row_.clues[Clue::no_start] = "never becomes ready";
    if (run_.end == RunEnd::exit_limit) row_.clues[Clue::no_start] = "exits";
    const auto is_later = [this](std::uint32_t job) { return job > run_.faults.back().moment.job; };
    // A client library may go on fetching in a thread of its own.
    const auto is_prefetch = [](const Moment& each) {
      return each == Moment{MomentKind::delivered, each.job};
    };
    if (source_has(options_, SourceProperty::pulls_work) && run_.is_serial() && run_.is_stuck &&
        run_.exits == 0 && !run_.faults.empty() && std::ranges::any_of(row_.broken_jobs, is_later) &&
        std::ranges::all_of(std::span(run_.moments).subspan(run_.moments_at_hit), is_prefetch))
      row_.clues[Clue::stopped_loop];
  }

  [[nodiscard]] bool was_only_enqueued_twice() const {
    std::ptrdiff_t messages =
        run_.makes(Move::send_rival) && rival_of(run_.faults.front()) == Form::usual ? 1 : 0;
    for (const Wave& wave : run_.waves) messages += std::ranges::count(wave.messages, Message{job_.number});
    return source_has(options_, SourceProperty::adds_by_command) && messages > 1 && run_.faults.size() == 1 &&
           !run_.has_hopeless_job() && !run_.needs_restart() && !run_.makes(Move::fail) &&
           !run_.makes(Move::cut);
  }

  void inspect_queue() {
    const std::string& place = job_.in_queue.place;
    const auto says_failed = [&](const RowChange& row) {
      return row.owner == job_.id && row.place.name == place &&
             std::ranges::any_of(row.after, [](const auto& each) {
               return each.second == "failed" || each.second == "dead";
             });
    };
    // In the application's own table, each status that is neither the first nor the last looks like a claim.
    const bool has_failed =
        job_.in_queue.fate == QueueFate::taken && std::ranges::any_of(run_.stores.rows, says_failed);
    const QueueFate fate = has_failed ? QueueFate::given_up : job_.in_queue.fate;
    if (job_.in_queue.is_unlisted) {
      row_.clues[Clue::unlisted_job] = place;
      lines_.show("Left in " + place + ": the job, whose ID is in no list");
    }
    const auto is_of_library = [&](const auto& each) {
      return each.first.name == place && library_of(history_.stores, each.first).has_value();
    };
    if (fate == QueueFate::waiting && !history_.stores.queue_libraries.empty() &&
        std::ranges::none_of(history_.stores.places, is_of_library))
      row_.clues[Clue::row_without_task] = place;
    const bool has_no_task = fate == QueueFate::none || row_.clues.contains(Clue::row_without_task);
    if (const auto request = omitted_job_addition(history_, job_);
        request && has_no_task && !options_.setting("worker").empty())
      row_.clues[Clue::unadded_job] = *request;
    if (fate == QueueFate::given_up) row_.clues[Clue::failed_job] = place;
    if (fate == QueueFate::taken) row_.clues[Clue::taken_job] = place;
    if (fate == QueueFate::given_up || fate == QueueFate::taken)
      lines_.show("Left in " + place + ": the job, as " +
                  (fate == QueueFate::taken ? "taken by a worker" : "failed"));
    if (run_.faults.empty()) return;
    if (has_no_task && is_popped_at(history_, run_.faults.back().moment)) row_.clues[Clue::unstored_job];
    const bool is_delayed =
        run_.is_serial() && !run_.needs_restart() && !run_.makes(Move::fail) && !run_.makes(Move::cut);
    if (is_delayed && kind_of(run_.faults.back().action).has_moves() && !options_.setting("worker").empty() &&
        adds_job_before_commit(history_.baseline.sights)) {
      row_.clues[Clue::early_job];
      mark_early_work(run_, job_, row_.story);
    }
  }

  // Under a contract, a row that only records the decline is a difference too.
  void inspect_decline(Differences differences) {
    if (row_.is_acceptable) {
      Deviations copies = deviations_of(history_, run_);
      std::erase_if(copies, [](const Deviation& each) { return !each.is_copy; });
      std::erase_if(differences, [&](const Difference& each) {
        return std::ranges::count(copies, each.place, &Deviation::place) == 0;
      });
      if (differences.empty() && std::ranges::none_of(copies, is_sent, &Deviation::place))
        row_.clues[Clue::unlike_success];
    }
    if (precedes_decline(differences)) row_.clues[Clue::effect_before_charge];
  }

  [[nodiscard]] bool precedes_decline(const Differences& differences) const {
    const auto took_effect = [this](bool is_after) {
      return std::ranges::any_of(job_.requests, [&](const Request& each) {
        return each.took_effect && (each.faults_before > 0) == is_after;
      });
    };
    // Nothing shows when a named effect, a mail or a message came.
    if (!history_.baseline.effects.empty() || !job_.messages.empty() || took_effect(true)) return false;
    if (differences.empty()) return took_effect(false);
    const std::string& charge = sight_at(run_, run_.faults.back().moment).operation;
    const auto& after = history_.stores.after;
    const auto& usual = history_.fault_free().jobs.back().requests;
    return std::ranges::all_of(differences, [&](const Difference& each) {
      if (std::ranges::count(history_.fault_free().stores.rows, each.place, &RowChange::place) == 0)
        return false;
      return after.contains(charge) ? !after.at(charge).columns.contains(each.place)
                                    : usual.size() > 1 && usual.back().text == charge;
    });
  }

  void find_shared_key() {
    for (const Request& refused : job_.requests) {
      if (!refused.key.empty() && std::ranges::count(job_.requests, refused.key, &Request::key) > 1)
        row_.clues[Clue::resent_key];
      for (const Job& other : run_.jobs) {
        const auto same = std::ranges::find(other.requests, refused.key, &Request::key);
        if (refused.key.empty() || &other == &job_ || same == other.requests.end()) continue;
        row_.clues[Clue::shared_key];
        return lines_.show_request(*same, "", &other);
      }
    }
  }

  void note_store_of(const RowChange& record) {
    if (!differing_.empty() && std::ranges::count(differing_, record.place.store, &StorePlace::store) == 0)
      row_.clues[Clue::other_store];
  }

  // An endpoint's record cannot stop a job that its worker runs again.
  [[nodiscard]] bool is_written_before_job(const StorePlace& place) const {
    if (options_.setting("worker").empty()) return false;
    const std::vector<Sight>& sights = history_.baseline.sights;
    const auto added = std::ranges::find_if(sights, [](const Sight& each) { return each.queue.stores_job; });
    const auto is_write = [&](const Sight& each) {
      return each.durability != Durability::read && writes_to({Request::Kind::write, each.operation}, place);
    };
    return added != sights.end() && std::any_of(sights.begin(), added, is_write) &&
           std::none_of(added, sights.end(), is_write);
  }

  // What the consumer already does against duplicates.
  void find_guards() {
    const RowChange* guarded = nullptr;
    const ChangeSum actual = sum_of_changes(run_, {job_.id});
    for (const RowChange& row : run_.stores.rows) {
      if (row.owner != job_.id || differing_.contains(row.place) || !row.before.empty()) continue;
      if (is_written_before_job(row.place) &&
          !std::ranges::all_of(differing_,
                               [this](const StorePlace& each) { return is_written_before_job(each); }))
        continue;
      // Nor can a worker's record stop what the endpoint has done before.
      if (!differing_.empty() && std::ranges::all_of(differing_, [&](const StorePlace& each) {
            return is_written_by_later_work(history_, row.place, each);
          }))
        continue;
      const bool is_once = sum_at(actual, row.place).added == sum_at(usual_, row.place).added;
      if (is_record(row) && is_once && is_intent(row)) {
        row_.clues.emplace(Clue::intent_row, row.place.name);
        continue;
      }
      if (is_record(row))
        row_.clues.emplace(is_once ? Clue::unique_record : Clue::event_record, row.place.name);
      if (is_record(row) && is_once) note_store_of(row);
      if (is_record(row) && is_once && row_.clues.at(Clue::unique_record) == row.place.name &&
          std::ranges::any_of(differing_, [&](const StorePlace& each) {
            return are_committed_apart(history_, row.place, each);
          }))
        row_.clues[Clue::split_commits];
      if (is_once && !has_unique_id(row) && row.place.store != kFileStore && names_asset(row.place.name) &&
          row_.clues.emplace(Clue::guarded_write, row.place.name).second)
        guarded = &row;
    }
    if (guarded != nullptr && !row_.clues.contains(Clue::unique_record)) note_store_of(*guarded);
  }

  // Whether a finished payment leaves no such row, or one with other columns filled in or other words.
  [[nodiscard]] bool is_unlike_usual(const RowChange& row) const {
    const auto is_alike = [](const auto& one, const auto& other) {
      return one.first == other.first &&
             (one.second == other.second ||
              (one.second.size() > 1 && one.second.find_first_of("0123456789") != std::string::npos));
    };
    return std::ranges::none_of(history_.fault_free().stores.rows, [&](const RowChange& usual) {
      return usual.place == row.place && std::ranges::equal(usual.after, row.after, is_alike);
    });
  }

  [[nodiscard]] std::optional<Clue> clue_in(const RowChange& row) const {
    const bool is_pending =
        std::ranges::any_of(row.after, [](const auto& each) { return means_pending(each.second); });
    if (run_.is_stuck && info_at(history_, row.place).is_key_value && !usual_.contains(row.place) &&
        !row.after.contains(kExpiryColumn) && !has_word(row.place.name, " attempt retry error log "))
      return Clue::lasting_lock;
    if (row.after.contains("failedReason") && row.after.contains("finishedOn"))
      return Clue::failed_job;  // BullMQ
    if (has_word(row.place.name, " pgboss ") && row.after.contains("state") &&
        row.after.at("state") == "failed")
      return Clue::failed_job;
    // A queue library's polls are no sign of a relay.
    const bool only_library_polls = !history_.stores.queue_library.empty() && !works_after_ack(history_) &&
                                    !history_.traits.looks_up_work;
    // If two messages raced and only this row differs, no effect is waiting for a relay.
    const bool is_overwritten = run_.makes(Move::send_rival) && differing_ == std::set{row.place};
    if (job_.is_settled && may_have_relay(history_) && !only_library_polls && !is_overwritten &&
        may_be_relayed(history_, row.place) &&
        (names_queue(row.place.name) || is_pending ||
         (history_.traits.looks_up_work && is_unlike_usual(row))))
      return Clue::pending_row;
    if (job_.is_settled && row.before.empty() && differing_.contains(row.place) && is_unlike_usual(row) &&
        (row_.harms.contains(Harm::missing_mail) || row_.harms.contains(Harm::missing_message)) &&
        (is_pending || names_queue(row.place.name)))
      return Clue::pending_row;
    if (is_record(row) && is_intent(row)) return std::nullopt;
    if (is_record(row) || (!row.before.empty() && (ends_redelivery(row) || !names_account(row.place.name))))
      return Clue::kept_record;
    return std::nullopt;
  }

  // The tables whose row may have stopped the redelivery. Of several, the one that it used last did.
  [[nodiscard]] std::set<StorePlace> possible_records() const {
    std::set<StorePlace> places;
    for (const RowChange& row : run_.stores.rows) {
      if (row.owner == job_.id && !row.after.empty() && !differing_.contains(row.place) &&
          clue_in(row) == Clue::kept_record)
        places.insert(row.place);
    }
    for (auto request = job_.requests.rbegin(); request != job_.requests.rend() && request->delivery > 1;
         ++request) {
      for (const StorePlace& place : places) {
        if (writes_to({Request::Kind::write, request->text}, place)) return {place};
      }
    }
    return places;
  }

  // A lock that blocks the payment for good is an extra row, although nothing was repeated.
  [[nodiscard]] bool is_only_blocked() const {
    const auto is_at_lock = [this](const DamagedPlace& damage) {
      return std::ranges::any_of(run_.stores.rows, [&](const RowChange& row) {
        return row.owner == job_.id && !row.after.empty() && damage.place.starts_with(row.place.name) &&
               clue_in(row) == Clue::lasting_lock;
      });
    };
    return run_.is_stuck && std::ranges::any_of(row_.damage, is_at_lock) &&
           std::ranges::all_of(row_.damage, [&](const DamagedPlace& each) {
             return each.kind != "duplicate" || is_at_lock(each);
           });
  }

  // What an unfinished payment has left, apart from logs. A lock, an outbox and a deduplication record come
  // first.
  void find_leftovers() {
    std::multimap<int, const RowChange*> rows;
    for (const RowChange& row : run_.stores.rows) {
      if (row.owner == job_.id && !row.after.empty())
        rows.emplace(names_lock(row.place.name) && clue_in(row) == Clue::lasting_lock     ? -1
                     : has_word(row.place.name, " outbox ")                               ? 0
                     : names_queue(row.place.name)                                        ? 1
                     : role_in(history_, CompareRule(), row.place) == PlaceRole::business ? 3
                                                                                          : 2,
                     &row);
    }
    const std::set<StorePlace> records = possible_records();
    for (const auto& [rank, row] : rows) {
      const std::optional<Clue> clue = clue_in(*row);
      if (!clue || (clue == Clue::kept_record && !records.contains(row->place)) ||
          !row_.clues.emplace(*clue, row->place.name).second)
        continue;
      if (clue == Clue::kept_record) note_store_of(*row);
      if (clue == Clue::kept_record && records.size() > 1) row_.clues[*clue].clear();
      lines_.show("Left in " + row->place.name + ": " + lines_.row_text(*row) +
                  (clue == Clue::lasting_lock ? ", with no expiry" : ""));
      const auto write = std::ranges::find_if(
          job_.requests, [&place = row->place](const Request& each) { return writes_to(each, place); });
      if (write == job_.requests.end()) continue;
      const bool is_after_error = clue == Clue::kept_record && follows_error(*write);
      if (is_after_error) row_.clues[Clue::write_after_error];
      lines_.show_request(*write, is_after_error ? ", after the error" : "");
    }
  }

  [[nodiscard]] bool follows_error(const Request& request) const {
    return request.faults_before > 0 && request.delivery < job_.attempts &&
           job_.requests.front().faults_before == 0 && request.delivery == job_.requests.front().delivery &&
           (run_.makes(Move::fail) || run_.makes(Move::cut));
  }

  void inspect_deliveries() {
    const auto is_absent = [](Harm harm) {
      return harm == Harm::missing_charge || harm == Harm::missing_effect || harm == Harm::missing_message ||
             harm == Harm::missing_mail;
    };
    if (job_.is_settled && std::ranges::any_of(row_.harms, is_absent)) row_.clues[Clue::skipped];
    if (job_.attempts > 1 && !job_.put_aside.empty() && job_.put_aside.back() == kRejected)
      row_.clues[Clue::rejected_redelivery];
    // SQLite shows no statements, so only the time of the first commit tells when the record was written.
    const auto first = std::ranges::find_if(job_.requests, [](const Request& each) {
      return each.kind == Request::Kind::commit || each.kind == Request::Kind::write;
    });
    if (first != job_.requests.end() && follows_error(*first) &&
        !row_.clues.contains(Clue::write_after_error) &&
        (first->kind == Request::Kind::commit ? row_.clues.contains(Clue::kept_record)
                                              : run_.stores.rows.empty())) {
      row_.clues[Clue::write_after_error];
      lines_.show_request(*first, ", after the error");
    }
  }

  void inspect_last_delivery() {
    const auto is_last = [this](const Request& each) { return each.delivery >= job_.attempts; };
    const auto got_fault = [&](const Request& each) {
      return is_last(each) && (each.faults_before < run_.hits || each.error.starts_with("50"));
    };
    if (std::ranges::any_of(job_.requests, got_fault)) row_.clues[Clue::fault_in_last_delivery];
    const bool has_requests = std::ranges::any_of(job_.requests, is_last);
    if (has_requests ||
        std::ranges::any_of(
            run_.jobs, [this](const Job& each) { return each.number > job_.number && each.is_settled; }) ||
        count_of(job_.seen, MomentKind::writing) > job_.attempts)
      row_.clues[Clue::others_go_on];
    if (!has_requests && !usual_.empty() &&
        std::ranges::count(run_.stores.rows, job_.id, &RowChange::owner) == 0)
      row_.clues[Clue::no_trace];
    if (job_.requests.empty() || job_.requests.back().delivery < 2) return;
    const Request& last = job_.requests.back();
    if (last.kind == Request::Kind::provider) return;
    if (job_.is_settled && takes_lock(last) && !row_.clues.contains(Clue::kept_record))
      row_.clues[Clue::refused_lock];
    const bool is_repeat = job_.seen.contains(MomentKind::delivered) || last.faults_before > 0;
    if (last.kind != Request::Kind::commit && is_repeat) lines_.show_request(last, ", at its end");
  }

  const TrialOptions& options_;
  const History& history_;
  const Run& run_;
  TrialRow& row_;
  EvidenceLines& lines_;
  const Job& job_ = lines_.job();
  const std::set<StorePlace>& differing_ = lines_.differing();
  ChangeSum usual_;
};

}  // namespace

void add_evidence(const TrialOptions& options, const History& history, const Run& run,
                  const Differences& differences, TrialRow& row) {
  EvidenceLines lines(options, history, run, row);
  EvidenceFinder(options, history, run, row, lines).find(differences);
  if (is_break(row.outcome)) lines.list_last_requests();
}

std::vector<std::string> evidence_of(const TrialOptions& options, const History& history, const Run& run,
                                     const Differences& differences) {
  TrialRow row;
  for (const Job& job : run.jobs) {
    if (differences.front().owners.contains(job.id)) row.broken_jobs.push_back(job.number);
  }
  EvidenceLines(options, history, run, row).show_differences(differences);
  return std::move(row.evidence);
}

bool writes_to(const Request& request, const StorePlace& place) {
  if (request.kind != Request::Kind::write) return false;
  std::string text = request.text;
  std::erase(text, '"');
  std::ranges::replace_if(
      text,
      [](char each) { return each == '(' || each == ')' || each == ',' || each == ';' || each == '\''; },
      ' ');
  const CompareRule::Entry name{place.name}, table{place.name.substr(place.name.find('.') + 1)};
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    if (name.matches(word) || (table.pattern != "*" && table.matches(word.substr(word.find('.') + 1))))
      return true;
  }
  return false;
}

}  // namespace ackboard::trial
