#include "tests/sim/search/untimed_checker.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <unordered_set>

namespace ackboard::untimed {
namespace {

struct Worker {
  std::size_t next_step = 0;
  bool is_busy = false;
  bool owns_message = false;  // the broker waits for its acknowledgment
  bool is_dead = false;       // but the commit that it sent is still to land
  bool in_transaction = false;
  bool has_read = false, has_recorded = false, has_written = false;  // in the open transaction

  [[nodiscard]] std::uint32_t code() const {
    auto bits = static_cast<std::uint32_t>(next_step);
    for (const bool bit :
         {is_busy, owns_message, is_dead, in_transaction, has_read, has_recorded, has_written})
      bits = 2 * bits + (bit ? 1U : 0U);
    return bits;
  }

  void end_transaction() { in_transaction = has_read = has_recorded = has_written = false; }
};

struct World {
  std::array<Worker, 2> workers{};
  std::uint32_t ready = 1;                // messages in the queue
  std::uint32_t ledger = 0, charges = 0;  // counted up to 2
  bool is_recorded = false;
  bool had_fault = false;

  // The two workers are interchangeable.
  [[nodiscard]] std::uint32_t code() const {
    const std::uint32_t one = workers[0].code(), other = workers[1].code();
    return std::min(one, other) << 20U | std::max(one, other) << 8U | ready << 6U | ledger << 4U |
           charges << 2U | (is_recorded ? 2U : 0U) | (had_fault ? 1U : 0U);
  }
};

void count_one_more(std::uint32_t& effects) { effects = std::min(effects + 1, 2U); }

void release_message(World& world, Worker& worker) {
  world.ready += worker.owns_message ? 1 : 0;
  worker.owns_message = false;
}

void abandon(World& world, Worker& worker) {
  release_message(world, worker);
  worker = {};
}

class Checker {
 public:
  Checker(const Design& design, Trouble trouble) : design_(design), trouble_(trouble) {}

  Harm run() {
    reach({});
    while (!pending_.empty()) {
      const World world = pending_.back();
      pending_.pop_back();
      judge(world);
      for (std::size_t who = 0; who < world.workers.size(); ++who) {
        advance(world, who);
        if (!world.had_fault) inject(world, who);
      }
    }
    return harm_;
  }

 private:
  void reach(const World& world) {
    if (seen_.insert(world.code()).second) pending_.push_back(world);
  }

  [[nodiscard]] bool has(Step step) const {
    return std::find(design_.steps.begin(), design_.steps.end(), step) != design_.steps.end();
  }

  void judge(const World& world) {
    if (world.ledger > 1 || world.charges > 1) harm_.duplicate = true;
    if (world.ready > 0 || world.workers[0].is_busy || world.workers[1].is_busy) return;
    if ((has(Step::effect) && world.ledger == 0) || (has(Step::call) && world.charges == 0))
      harm_.lost_write = true;
  }

  void inject(World world, std::size_t who) {
    Worker& worker = world.workers.at(who);
    world.had_fault = true;
    if (trouble_ == Trouble::repeat) {
      ++world.ready;
    } else if (trouble_ == Trouble::disconnect) {
      release_message(world, worker);
    } else {
      if (trouble_ == Trouble::crash) crash_during_commit(world, who);
      abandon(world, worker);
    }
    reach(world);
  }

  void crash_during_commit(World world, std::size_t who) {
    Worker& worker = world.workers.at(who);
    if (!worker.is_busy) return;
    const Step step = design_.steps[worker.next_step];
    const bool commits_alone = !worker.in_transaction && (step == Step::record || step == Step::effect);
    if (step != Step::commit && !commits_alone) return;
    release_message(world, worker);
    worker.is_dead = true;
    reach(world);
  }

  void advance(World world, std::size_t who) {
    Worker& worker = world.workers.at(who);
    if (worker.is_busy) {
      const Step step = design_.steps[worker.next_step++];
      const bool waits_for_lock = design_.has_unique_key && world.workers.at(1 - who).has_recorded;
      if (step == Step::record && waits_for_lock) return;
      perform(step, world, worker);
      if (worker.is_dead || worker.next_step == design_.steps.size()) worker = {};
    } else if (world.ready > 0) {
      --world.ready;
      worker.is_busy = worker.owns_message = true;
    }
    reach(world);
  }

  // A worker that finds a duplicate rolls back and acknowledges, which leaves nothing of its attempt.
  void perform(Step step, World& world, Worker& worker) const {
    switch (step) {
      case Step::begin:
        worker.in_transaction = true;
        break;
      case Step::check:
        worker.has_read = worker.in_transaction;
        if (world.is_recorded) worker = {};
        break;
      case Step::record:
        if (design_.has_unique_key && world.is_recorded) {
          worker = {};
        } else {
          (worker.in_transaction ? worker.has_recorded : world.is_recorded) = true;
        }
        break;
      case Step::effect:
        worker.has_written = worker.in_transaction;
        if (!worker.in_transaction) count_one_more(world.ledger);
        break;
      case Step::call:
        if (!design_.provider_has_keys || world.charges == 0) count_one_more(world.charges);
        break;
      case Step::commit:
        commit(world, worker);
        break;
      case Step::ack:
        worker.owns_message = false;
        break;
    }
  }

  void commit(World& world, Worker& worker) const {
    if (design_.is_serializable && worker.has_read && world.is_recorded) return abandon(world, worker);
    if (worker.has_written) count_one_more(world.ledger);
    world.is_recorded = world.is_recorded || worker.has_recorded;
    worker.end_transaction();
  }

  const Design& design_;
  Trouble trouble_;
  std::unordered_set<std::uint32_t> seen_;
  std::vector<World> pending_;
  Harm harm_;
};

}  // namespace

Harm explore(const Design& design, Trouble trouble) { return Checker(design, trouble).run(); }

}  // namespace ackboard::untimed
