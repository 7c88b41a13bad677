#include "explain/counts/books.hpp"

#include <algorithm>
#include <map>
#include <unordered_map>

#include "sim/entities.hpp"

namespace ackboard {
namespace {

// Whether workers write anything down themselves, so that a charge can be missing there.
bool keeps_books(const Board& board) {
  return std::ranges::any_of(board.all_steps(), [](const BoardStep& step) {
    return step.role == StepRole::applies || step.role == StepRole::records;
  });
}

// Reads the trace once, and gives what it finds to `note`.
class Bookkeeper {
 public:
  Bookkeeper(const Board& board, std::vector<Unbooked>& unbooked)
      : board_(board), now_(board.parts.size()), jobs_(board.jobs), unbooked_(unbooked) {}

  // Whether the entry changed the books of its part.
  bool take(const Entry& entry, std::size_t entries) {
    if (entry.what == What::keys_erased) {
      std::erase_if(claims_, [&](const auto& claim) { return claim.first.first == entry.part; });
      now_[index(entry.part)].records = now_[index(entry.part)].claims = 0;
      return true;
    }
    if (entry.job == kNoJob || entry.part == kNoPart) return false;
    PartBooks& books = now_[index(entry.part)];
    Job& job = jobs_[index(entry.job)];
    const bool changes = take(entry, books, job);
    look_for_unbooked(entry.job, job, entries);
    return changes;
  }
  [[nodiscard]] const PartBooks& books(PartId part) const { return now_[index(part)]; }

 private:
  struct Transaction {
    std::uint32_t rows = 0, keys = 0;
  };
  struct Job {
    PartId charged_by = kNoPart;
    std::uint32_t open = 0;  // transactions
    bool is_booked = false;
    std::size_t unbooked = SIZE_MAX;  // its place in the list, while it is
  };

  // Of a delivery: an attempt has one transaction at a time.
  static std::uint64_t key_of(const Entry& entry) {
    return (std::uint64_t{index(entry.message)} << 32U) | entry.delivery;
  }

  bool take(const Entry& entry, PartBooks& books, Job& job) {
    const auto open = open_.find(key_of(entry));
    const bool is_inside = open != open_.end();
    switch (entry.what) {
      case What::transaction_begun:
        open_[key_of(entry)] = {};
        ++job.open;
        return false;
      case What::effect_done:
        if (is_inside) ++open->second.rows;
        return false;
      case What::key_recorded:
        if (is_inside && !board_.parts[index(entry.part)].kind->keeps_records)
          return ++open->second.keys, false;
        ++books.records;
        return job.is_booked = true;
      case What::key_forgotten:
        if (books.records > 0) --books.records;
        return true;
      case What::transaction_committed:
      case What::rolled_back:
        return is_inside && close(entry, open->second, books, job);
      case What::waived:
        is_waiver_ = true;
        return false;
      case What::applied:
      case What::applied_again:
      case What::applied_late:
        if (std::exchange(is_waiver_, false)) return false;
        ++books.effects;
        if (entry.what == What::applied_again) ++books.duplicates;
        if (board_.parts[index(entry.part)].role == Role::called) {
          job.charged_by = entry.part;
        } else {
          job.is_booked = true;
        }
        return true;
      case What::undone:
      case What::undone_again:
        ++books.undos;
        if (entry.what == What::undone_again) ++books.duplicates;
        if (entry.what == What::undone && job.charged_by == entry.part)
          job.is_booked = true;  // a refunded charge needs no row
        return true;
      case What::selected:
        ++books.selected;
        return true;
      case What::update_lost:
      case What::overwrote:
        ++books.overwritten;
        return true;
      default:
        return take_claim(entry, books);
    }
  }

  // One job can find the expired claim of another only if they claim their entity.
  [[nodiscard]] JobId claim_key(JobId job) const {
    const auto claims_entity = [](const BoardStep& step) {
      return step.role == StepRole::custom && step.key == KeyOf::entity;
    };
    const bool is_by_entity =
        board_.users_of(job).entities > 0 && std::ranges::any_of(board_.all_steps(), claims_entity);
    return is_by_entity ? JobId{board_.jobs + entity_of(board_, job)} : job;
  }

  // A completed claim counts as a record.
  bool take_claim(const Entry& entry, PartBooks& books) {
    const std::string_view name = name_of(entry.what);
    const bool completes = name == "claim_completed", writes = completes || name == "claimed";
    if (!writes && name != "claim_released" && name != "claim_expired") return false;
    if (const auto old = claims_.extract({entry.part, claim_key(entry.job)}))
      --(old.mapped() ? books.records : books.claims);
    if (!writes) return true;
    claims_[{entry.part, claim_key(entry.job)}] = completes;
    ++(completes ? books.records : books.claims);
    return true;
  }

  bool close(const Entry& entry, const Transaction& transaction, PartBooks& books, Job& job) {
    const bool wrote = transaction.rows + transaction.keys > 0;
    if (entry.what == What::transaction_committed) {
      books.records += transaction.keys;
      job.is_booked = job.is_booked || wrote;
    } else if (wrote) {
      ++books.undone;
    }
    --job.open;
    open_.erase(key_of(entry));
    return wrote;
  }

  void look_for_unbooked(JobId id, Job& job, std::size_t entries) {
    const bool is_unbooked = job.charged_by != kNoPart && job.open == 0 && !job.is_booked;
    if (is_unbooked && job.unbooked == SIZE_MAX) {
      job.unbooked = unbooked_.size();
      unbooked_.push_back({id, job.charged_by, entries});
    } else if (job.is_booked && job.unbooked != SIZE_MAX) {
      unbooked_[job.unbooked].to = entries;
      job.unbooked = SIZE_MAX;
    }
  }

  const Board& board_;
  bool is_waiver_ = false;  // the next `applied` writes nothing
  std::vector<PartBooks> now_;
  std::vector<Job> jobs_;
  std::unordered_map<std::uint64_t, Transaction> open_;  // only looked up, never walked
  std::map<std::pair<PartId, JobId>, bool> claims_;      // whether each is completed
  std::vector<Unbooked>& unbooked_;
};

}  // namespace

Books::Books(const Playback& playback) : changes_(playback.board().parts.size()) {
  if (playback.requests().empty() && playback.board().schedulers.empty())
    return;  // all is written down in one place
  Bookkeeper keeper(playback.board(), unbooked_);
  std::size_t entries = 0;
  for (const Entry& entry : playback.trace()) {
    if (keeper.take(entry, ++entries))
      changes_[index(entry.part)].push_back({entries, keeper.books(entry.part)});
  }
  if (!keeps_books(playback.board())) unbooked_.clear();
}

PartBooks Books::of(PartId part, std::size_t entries) const {
  const std::vector<Change>& changes = changes_[index(part)];
  const auto after =
      std::upper_bound(changes.begin(), changes.end(), entries,
                       [](std::size_t now, const Change& change) { return now < change.entries; });
  return after == changes.begin() ? PartBooks{} : (after - 1)->now;
}

std::vector<JobId> Books::unbooked(PartId provider, std::size_t entries) const {
  std::vector<JobId> jobs;
  for (const Unbooked& each : unbooked_) {
    if (each.provider == provider && each.from <= entries && entries < each.to) jobs.push_back(each.job);
  }
  return jobs;
}

}  // namespace ackboard
