#include "tests/sim/search/untimed_checker.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>
#include <map>
#include <type_traits>

namespace ackboard::untimed {
namespace {

// What a worker's acknowledgment would be worth.
enum class Receipt : std::uint8_t { none, valid, expired };
enum class Key : std::uint8_t { absent, claimed, completed };

struct Transaction {
  bool is_open = false, has_read = false, has_recorded = false, has_written = false, has_completed = false;
};

struct Worker {
  bool is_busy = false;
  std::uint8_t job = 0, next_step = 0;
  Receipt receipt = Receipt::none;
  bool is_dead = false;     // the write that it sent before its crash is still to land
  bool is_evicted = false;  // its process no longer owns the partition
  bool is_guarded = false;  // it is between `claim` and `complete`
  bool owns_claim = false;  // the key still has the value that it wrote
  Transaction transaction{};
};

struct Job {
  std::uint8_t ready = 0;                // messages that wait for a worker
  std::uint8_t ledger = 0, charges = 0;  // counted up to 2
  bool is_recorded = false;
  Key key = Key::absent;
};

struct World {
  std::array<Worker, 4> workers{};  // enough for the old and the new owner of a partition
  std::array<Job, 2> jobs{};
  std::uint8_t offset = 0;  // the committed one: the first job that a new owner reads
  bool had_fault = false;
};

struct ByBytes {
  template <class Plain>
  bool operator()(const Plain& one, const Plain& other) const {
    static_assert(std::has_unique_object_representations_v<Plain>);
    return std::memcmp(&one, &other, sizeof one) < 0;
  }
};

void count_one_more(std::uint8_t& effects) { effects = effects == 0 ? 1 : 2; }

void requeue(World& world, Worker& worker) {
  if (worker.receipt == Receipt::valid) ++world.jobs.at(worker.job).ready;
  worker.receipt = Receipt::none;
}

void set_key(World& world, std::size_t job, Key key) {
  world.jobs.at(job).key = key;
  for (Worker& worker : world.workers) worker.owns_claim = worker.owns_claim && worker.job != job;
}

bool is_unacknowledged(const World& world, std::size_t job) {
  return world.jobs.at(job).ready > 0 ||
         std::any_of(world.workers.begin(), world.workers.end(),
                     [job](const Worker& each) { return each.job == job && each.receipt == Receipt::valid; });
}

// Whether an open transaction has made this write for the job.
bool is_locked(const World& world, std::size_t job, bool Transaction::*write) {
  return std::any_of(world.workers.begin(), world.workers.end(),
                     [&](const Worker& each) { return each.job == job && each.transaction.*write; });
}

class Checker {
 public:
  Checker(const Design& design, Trouble trouble, bool leases_expire)
      : design_(design),
        trouble_(trouble),
        leases_expire_(leases_expire),
        has_offsets_(design.broker.redelivery == Redelivery::offset),
        jobs_(has_offsets_ ? 2 : 1) {}

  Harm run() {
    World start;
    for (std::size_t job = 0; job < jobs_; ++job) start.jobs.at(job).ready = 1;
    reach(start);
    for (; current_ < nodes_.size(); ++current_) {
      const World world = nodes_[current_].world;
      judge(world);
      deliver(world);
      for (std::size_t job = 0; job < jobs_; ++job) expire_claim(world, job);
      for (std::size_t who = 0; who < world.workers.size(); ++who) {
        advance(world, who);
        if (leases_expire_) expire_lease(world, who);
        if (!world.had_fault) inject(world, who);
      }
    }
    harm_.stuck = !can_always_settle();
    return harm_;
  }

 private:
  struct Node {
    World world;
    std::vector<std::size_t> predecessors;
  };

  // The workers are interchangeable, so they are sorted. The idle ones come first.
  void reach(World world) {
    std::sort(world.workers.begin(), world.workers.end(), ByBytes{});
    const auto [known, is_new] = numbers_.try_emplace(world, nodes_.size());
    if (is_new) nodes_.push_back({world, {}});
    nodes_[known->second].predecessors.push_back(current_);
  }

  [[nodiscard]] bool has(Step step) const {
    return std::find(design_.steps.begin(), design_.steps.end(), step) != design_.steps.end();
  }

  void judge(const World& world) {
    bool is_settled = true, lacks_effect = false;
    for (std::size_t at = 0; at < jobs_; ++at) {
      const Job& job = world.jobs.at(at);
      if (job.ledger > 1 || job.charges > 1) harm_.duplicate = true;
      if ((has(Step::effect) && job.ledger == 0) || (has(Step::call) && job.charges == 0))
        lacks_effect = true;
      if (is_unacknowledged(world, at)) is_settled = false;
    }
    if (!is_settled) return;
    settled_.push_back(current_);
    if (lacks_effect && !world.workers.back().is_busy) harm_.lost_write = true;
  }

  // Whether every state leads to one in which all messages are acknowledged.
  [[nodiscard]] bool can_always_settle() const {
    std::vector<bool> can_settle(nodes_.size());
    for (std::vector<std::size_t> pending = settled_; !pending.empty();) {
      const std::size_t at = pending.back();
      pending.pop_back();
      if (can_settle[at]) continue;
      can_settle[at] = true;
      pending.insert(pending.end(), nodes_[at].predecessors.begin(), nodes_[at].predecessors.end());
    }
    return std::find(can_settle.begin(), can_settle.end(), false) == can_settle.end();
  }

  void deliver(World world) {
    const auto running = std::count_if(world.workers.begin(), world.workers.end(),
                                       [](const Worker& each) { return each.is_busy && !each.is_evicted; });
    if (running == (has_offsets_ && !design_.broker.is_parallel ? 1 : 2)) return;
    const std::uint8_t job = world.jobs[0].ready > 0 ? 0 : 1;
    if (world.jobs.at(job).ready == 0) return;
    --world.jobs.at(job).ready;
    world.workers.front() = {.is_busy = true, .job = job, .receipt = Receipt::valid};
    reach(world);
  }

  void expire_claim(World world, std::size_t job) {
    if (!design_.claim.expires || world.jobs.at(job).key != Key::claimed) return;
    set_key(world, job, Key::absent);
    reach(world);
  }

  void expire_lease(World world, std::size_t who) {
    Worker& worker = world.workers.at(who);
    if (worker.receipt != Receipt::valid) return;
    requeue(world, worker);
    worker.receipt = Receipt::expired;
    reach(world);
  }

  void inject(World world, std::size_t who) {
    world.had_fault = true;
    Worker& worker = world.workers.at(who);
    switch (trouble_) {
      case Trouble::repeat:
        ++world.jobs[0].ready;
        break;
      case Trouble::crash:
        if (!has_offsets_) kill_workers(world, who, who + 1);  // each may be a process of its own
        take_back_messages(world);
        return kill_workers(world, 0, world.workers.size());
      case Trouble::disconnect:
      case Trouble::rebalance:
        take_back_messages(world);
        break;
      case Trouble::fail:
        // Only a failure before `complete` releases the claim, and a failure of that step is not before it.
        if (design_.steps[worker.next_step] == Step::complete && !completes_at_commit(worker))
          worker.is_guarded = false;
        fail(world, worker);
        break;
      case Trouble::slow:
        return expire_lease(world, who);
    }
    reach(world);
  }

  void take_back_messages(World& world) const {
    for (Worker& worker : world.workers) {
      requeue(world, worker);
      worker.is_evicted = has_offsets_ && worker.is_busy;
    }
    if (!has_offsets_) return;
    for (std::size_t job = 0; job < jobs_; ++job) world.jobs.at(job).ready = job >= world.offset ? 1 : 0;
  }

  // Each worker from `who` up to `end` dies before its next step, or after it has sent that step's write.
  void kill_workers(World world, std::size_t who, std::size_t end) {
    if (who == end) return reach(world);
    Worker& worker = world.workers.at(who);
    requeue(world, worker);
    if (worker.is_busy && is_before_lasting_write(worker)) {
      worker.is_dead = true;
      kill_workers(world, who + 1, end);
    }
    worker = {};
    kill_workers(world, who + 1, end);
  }

  [[nodiscard]] bool is_before_lasting_write(const Worker& worker) const {
    const Step step = design_.steps[worker.next_step];
    if (step == Step::record || step == Step::effect) return !worker.transaction.is_open;
    if (step == Step::complete) return !completes_at_commit(worker);
    return step == Step::commit || step == Step::claim;
  }

  [[nodiscard]] bool completes_at_commit(const Worker& worker) const {
    return worker.transaction.is_open && design_.claim.is_in_database;
  }

  [[nodiscard]] bool must_wait(Step step, const World& world, std::size_t job) const {
    if (step == Step::record)
      return design_.has_unique_key && is_locked(world, job, &Transaction::has_recorded);
    if (step == Step::claim && is_locked(world, job, &Transaction::has_completed)) return true;
    return step == Step::claim && design_.claim.on_busy == OnBusy::wait &&
           world.jobs.at(job).key == Key::claimed;
  }

  void advance(World world, std::size_t who) {
    Worker& worker = world.workers.at(who);
    if (!worker.is_busy) return;
    const Step step = design_.steps[worker.next_step++];
    if (must_wait(step, world, worker.job)) return;
    perform(step, world, worker);
    if (worker.is_dead || worker.next_step == design_.steps.size()) worker = {};
    reach(world);
  }

  void perform(Step step, World& world, Worker& worker) const {
    Job& job = world.jobs.at(worker.job);
    Transaction& transaction = worker.transaction;
    switch (step) {
      case Step::begin:
        transaction.is_open = true;
        break;
      case Step::check:
        transaction.has_read = transaction.is_open;
        if (job.is_recorded || transaction.has_recorded) skip(world, worker);
        break;
      case Step::record:
        if (design_.has_unique_key && job.is_recorded) return skip(world, worker);
        (transaction.is_open ? transaction.has_recorded : job.is_recorded) = true;
        break;
      case Step::effect:
        transaction.has_written = transaction.is_open;
        if (!transaction.is_open) count_one_more(job.ledger);
        break;
      case Step::call:
        if (!design_.provider_has_keys || job.charges == 0) count_one_more(job.charges);
        break;
      case Step::commit:
        return commit(world, worker);
      case Step::ack:
        return acknowledge(world, worker);
      case Step::claim:
        return claim(world, worker);
      case Step::complete:
        transaction.has_completed = completes_at_commit(worker);
        if (!transaction.has_completed) complete(world, worker);
        break;
    }
  }

  void commit(World& world, Worker& worker) const {
    Job& job = world.jobs.at(worker.job);
    if (design_.is_serializable && worker.transaction.has_read && job.is_recorded) return fail(world, worker);
    if (worker.transaction.has_written) count_one_more(job.ledger);
    if (worker.transaction.has_recorded) job.is_recorded = true;
    if (worker.transaction.has_completed) complete(world, worker);
    worker.transaction = {};
  }

  void claim(World& world, Worker& worker) const {
    Key& key = world.jobs.at(worker.job).key;
    if (key == Key::claimed && design_.claim.on_busy == OnBusy::requeue) return fail(world, worker);
    if (key != Key::absent) return skip(world, worker);
    key = Key::claimed;
    worker.is_guarded = worker.owns_claim = true;
  }

  static void complete(World& world, Worker& worker) {
    set_key(world, worker.job, Key::completed);
    worker.is_guarded = false;
  }

  void acknowledge(World& world, Worker& worker) const {
    const Receipt receipt = worker.receipt;
    worker.receipt = Receipt::none;
    if (receipt == Receipt::expired && design_.broker.accepts_late_ack) {
      world.jobs.at(worker.job).ready = 0;
      for (Worker& each : world.workers) each.receipt = Receipt::none;
    }
    if (receipt != Receipt::valid || !has_offsets_) return;
    if (design_.broker.commits_lowest_open) {
      while (world.offset < jobs_ && !is_unacknowledged(world, world.offset)) ++world.offset;
    } else {
      world.offset = static_cast<std::uint8_t>(worker.job + 1);  // the last commit counts, even a lower one
    }
  }

  // A worker that finds a duplicate rolls back and acknowledges.
  void skip(World& world, Worker& worker) const {
    acknowledge(world, worker);
    worker = {};
  }

  void fail(World& world, Worker& worker) const {
    const Release release = design_.claim.release;
    const bool releases =
        release == Release::on_failure || (release == Release::on_failure_if_owner && worker.owns_claim);
    if (releases && worker.is_guarded && !worker.is_dead) set_key(world, worker.job, Key::absent);
    requeue(world, worker);
    worker = {};
  }

  const Design& design_;
  Trouble trouble_;
  bool leases_expire_;  // without counting as the fault
  bool has_offsets_;
  std::size_t jobs_;
  std::vector<Node> nodes_;
  std::map<World, std::size_t, ByBytes> numbers_;  // the index of each state in nodes_
  std::size_t current_ = 0;                        // the node whose successors are being added
  std::vector<std::size_t> settled_;               // the nodes in which all messages are acknowledged
  Harm harm_;
};

}  // namespace

std::vector<Trouble> troubles_of(Redelivery redelivery) {
  if (redelivery == Redelivery::offset) return {Trouble::crash, Trouble::rebalance};
  return {Trouble::repeat, Trouble::crash,
          redelivery == Redelivery::lease ? Trouble::slow : Trouble::disconnect, Trouble::fail};
}

Harm explore(const Design& design, Trouble trouble) { return Checker(design, trouble, false).run(); }

Harm explore_with_expiring_leases(const Design& design, Trouble trouble) {
  return Checker(design, trouble, true).run();
}

}  // namespace ackboard::untimed
