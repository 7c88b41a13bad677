#include "tests/support/random_boards.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tests/support/drafts.hpp"

namespace ackboard {
namespace {

// One value in four is one of few round ones, so that things happen at the same instant.
Duration some_time(Dice& dice, Duration most) {
  constexpr Duration kRound[] = {0ms, 1ms, 5ms, 10ms, 20ms};
  if (!dice.one_in(4)) return std::min(most, dice.one_of(kRound));
  return Duration{dice.between(0, most.count())};
}

Arrivals some_arrivals(Dice& dice, std::int64_t jobs) {
  Arrivals arrivals;
  arrivals.shape = static_cast<Arrivals::Shape>(dice.below(4));
  if (arrivals.shape == Arrivals::Shape::every || arrivals.shape == Arrivals::Shape::poisson) {
    arrivals.gap = some_time(dice, 50ms) + 1us;
  }
  if (arrivals.shape != Arrivals::Shape::times) return arrivals;
  for (std::int64_t job = 0; job < jobs; ++job) arrivals.times.push_back(some_time(dice, 100ms));
  std::sort(arrivals.times.own().begin(), arrivals.times.own().end());
  return arrivals;
}

// Which effects a handler has, whatever it does besides: consumers of one queue have the same.
// Those that publish nothing further, for that needs somebody behind them.
constexpr std::size_t kSteps = 8, kPresets = 6;

std::set<std::string> effects_of(const Handler& handler) {
  std::set<std::string> effects;
  for (const HandlerStep& step : handler.steps) {
    if (has_effect(step.kind->role)) effects.insert(std::string(step.kind->name) + " " + step.to + step.name);
  }
  return effects;
}

// Walks one board from its parts to its faults.
class BoardRoller {
 public:
  explicit BoardRoller(std::uint64_t number)
      : has_pauses_(number >= kPauses),
        family_(number % kPauses / kTopics * kTopics),
        dice_(number % kTopics) {}

  BoardDraft roll() {
    const std::string second = dice_.one_in(10) ? "2" : "";
    may_have_workers_ = dice_.one_in(2);
    add_broker("broker");
    add_users("users", "broker");
    if (dice_.one_in(5)) add_users("more_users", "broker");
    const std::uint64_t consumers = 1 + dice_.below(3);
    for (std::uint64_t i = 1; i <= consumers; ++i) add_consumer("payments" + std::to_string(i), "broker");
    if (!second.empty()) {
      add_broker("broker" + second);
      add_users("users" + second, "broker" + second);
      add_consumer("payments" + second + second, "broker" + second);
    }
    if (has_workers_) add_others();
    if (dice_.one_in(6)) draft_.until = some_time(dice_, 400ms) + 1ms;
    for (std::uint64_t faults = dice_.below(5); faults-- > 0;) add_fault();
    if (family_ == kTopics) make_topics();
    if (family_ == kLimits) add_limits();
    if (family_ == kChains && second.empty()) add_chain();
    for (std::uint64_t faults = has_pauses_ ? 1 + dice_.below(2) : 0; faults-- > 0;) add_pause();
    return std::move(draft_);
  }

 private:
  // Whom workers ask: a database, and somebody else's systems.
  void add_others() {
    if (has_database_) {
      PartDraft database = draft_part("database", "database");
      fill_store(database);
      draft_.parts.push_back(std::move(database));
    }
    for (const std::string_view name : {"payment_provider", "service"}) {
      PartDraft called = draft_part(name == "service" ? "mail" : "bank", name);
      set(called, "handling_time", some_delay());
      set(called, "idempotency_keys", !dice_.one_in(4));
      set(called, "requires_key", dice_.one_in(6));
      set(called, "remembers_errors", dice_.one_in(2));
      set(called, "compares_amount", dice_.one_in(2));
      constexpr Duration kKept[] = {20ms, 1s, 24h, kEndless};
      set(called, "keys_kept_for", dice_.one_of(kKept));
      draft_.parts.push_back(std::move(called));
    }
  }

  void fill_store(PartDraft& part) {
    set(part, "unique_record", !dice_.one_in(4));
    constexpr Duration kKept[] = {20ms, 1s, kEndless, kEndless};
    set(part, "record_kept_for", dice_.one_of(kKept));
    choose(part, "isolation", dice_.one_in(3) ? "serializable" : "read_committed");
  }

  Delay some_delay() {
    const auto shape = dice_.one_in(2) ? Delay::Shape::fixed : Delay::Shape::exponential;
    return {shape, some_time(dice_, 50ms)};
  }

  void add_broker(const std::string& name) {
    PartDraft broker = draft_part(name, "broker");
    choose(broker, "redelivery", dice_.one_in(2) ? "lease" : "connection");
    if (dice_.one_in(5)) {  // a message without a limit may come back for ever
      set(broker, "max_attempts", std::int64_t{INT64_MAX});
      draft_.until = Duration{dice_.between(1'000'000, 2'000'000'000)};
    } else {
      set(broker, "max_attempts", dice_.between(1, 5));
    }
    set(broker, "dead_letter_queue", dice_.one_in(2));
    choose(broker, "requeue_to", dice_.one_in(4) ? "end" : "old_place");
    constexpr Duration kLeases[] = {1ms, 10ms, 20ms, 100ms, 1s, 30s};
    set(broker, "lease", dice_.one_of(kLeases));
    constexpr std::string_view kLate[] = {"refused", "accepted_if_latest", "accepted"};
    choose(broker, "late_ack", dice_.one_of(kLate));
    // Room for 1 to 4 messages. No scenario can ask for so little; refusals come all the same.
    if (dice_.one_in(8)) set(broker, "memory", 10'000 * dice_.between(1, 4));
    draft_.parts.push_back(std::move(broker));
  }

  // All brokers have topics instead, which give a message out as often as it is read: for ever, if it always
  // fails.
  void make_topics() {
    constexpr Duration kTimes[] = {1ms, 10ms, 50ms, 1s, 30s};
    for (PartDraft& part : draft_.parts) {
      if (part.kind->role == Role::broker) {
        choose(part, "redelivery", "offset");
        set(part, "partitions", dice_.between(1, 4));
        choose(part, "partition_by", dice_.one_in(2) ? "key" : "turn");
        choose(part, "rebalance", dice_.one_in(2) ? "eager" : "cooperative");
        set(part, "session_timeout", dice_.one_of(kTimes));
        choose(part, "begins_at", dice_.one_in(3) ? "latest" : "earliest");
      }
      if (part.kind->role != Role::consumer) continue;
      set(part, "ack_every", dice_.between(1, 3));
      if (dice_.one_in(3)) set(part, "commit_every", dice_.one_of(kTimes));
      set(part, "auto_ack", dice_.one_in(4));
      set(part, "poll_timeout", dice_.one_of(kTimes));
    }
    if (draft_.until == kEndless) draft_.until = Duration{dice_.between(1'000'000, 2'000'000'000)};
    for (std::uint64_t faults = dice_.below(3); faults-- > 0;) {
      FaultDraft fault = draft_fault("rebalance");
      set(fault, "part", some_consumer());
      dice_.one_in(2) ? set(fault, "at", some_time(dice_, 200ms)) : fill_selector(fault, true);
      draft_.faults.push_back(std::move(fault));
    }
  }

  // What products have besides.
  void add_limits() {
    constexpr Duration kTimes[] = {1ms, 10ms, 50ms, 1s, 30s};
    for (PartDraft& part : draft_.parts) {
      if (part.kind->role == Role::broker) limit(part, kTimes);
      if (part.kind->role == Role::publisher) set(part, "mandatory", dice_.one_in(2));
      if (part.kind->role != Role::consumer) continue;
      const Value prefetch = value_of(part, "prefetch");
      const auto* const most = std::get_if<std::int64_t>(&prefetch);
      set(part, "ack_every", std::min(dice_.between(1, 3), most == nullptr ? 3 : *most));
      set(part, "auto_ack", dice_.one_in(6));
    }
    // A message that is given back without end, or comes again whatever its tries were.
    if (draft_.until == kEndless) draft_.until = Duration{dice_.between(1'000'000, 2'000'000'000)};
    if (dice_.one_in(3)) {
      FaultDraft fault = draft_fault("unroute");
      set(fault, "part", std::string_view("broker"));
      fill_selector(fault, false);
      draft_.faults.push_back(std::move(fault));
    }
    if (value_of(part("broker"), "dead_letter_queue") == Value{false} || dice_.one_in(2)) return;
    FaultDraft fault = draft_fault("redrive");
    set(fault, "part", std::string_view("broker"));
    set(fault, "at", some_time(dice_, 400ms));
    draft_.faults.push_back(std::move(fault));
  }

  template <std::size_t N>
  void limit(PartDraft& broker, const Duration (&times)[N]) {
    const auto rarely = [&](std::string_view name, const auto& value) {
      if (dice_.one_in(4)) set(broker, name, value);
    };
    rarely("backoff", SharedList<Duration>{dice_.one_of(times), dice_.one_of(times)});
    rarely("returns_after", dice_.one_of(times));
    rarely("pushes", true);
    rarely("max_in_flight", dice_.between(1, 5));
    rarely("message_groups", dice_.between(1, 3));
    rarely("saves_acks_after", dice_.one_of(times));
    rarely("counts_requeues", false);
    rarely("length_limit", dice_.between(1, 5));
    rarely("time_to_live", dice_.one_of(times));
    rarely("returns_at_disconnect", true);
    choose(broker, "overflow", dice_.one_in(2) ? "refuses" : "drops_oldest");
    constexpr std::string_view kPlaces[] = {"old_place", "end", "front"};
    choose(broker, "requeue_to", dice_.one_of(kPlaces));
  }

  // Whoever has the database tells others what it did.
  void add_chain() {
    if (!has_database_) return;
    bool tells = false;
    for (PartDraft& part : draft_.parts) {
      const auto has_it = [&](const LinkDraft& link) {
        return link.from == part.name && link.to == "database";
      };
      if (!std::any_of(draft_.links.begin(), draft_.links.end(), has_it)) continue;
      auto handler = std::get<Handler>(value_of(part, "handler"));
      const auto place = static_cast<std::ptrdiff_t>(dice_.below(handler.steps.size() + 1));
      handler.steps.insert(handler.steps.begin() + place,
                           HandlerStep{find_step_kind("publish"), std::nullopt});
      set(part, "handler", handler);
      tells = true;
    }
    if (!tells) return;
    add_broker("events");
    PartDraft relay = draft_part("relay", "relay");
    set(relay, "every", some_time(dice_, 20ms));
    set(relay, "batch", dice_.between(1, 4));
    draft_.parts.push_back(std::move(relay));
    PartDraft packer = draft_part("packer", "payment_provider");
    set(packer, "handler", random_handler(dice_, false));
    draft_.parts.push_back(std::move(packer));
    add_link("relay", "database");
    add_link("relay", "events");
    add_link("events", "packer");
    if (draft_.until == kEndless) draft_.until = Duration{dice_.between(1'000'000, 2'000'000'000)};
    if (!dice_.one_in(2)) return;
    FaultDraft fault = draft_fault("crash");
    set(fault, "part", std::string_view("relay"));
    set(fault, "at", some_time(dice_, 200ms));
    draft_.faults.push_back(std::move(fault));
  }

  void add_users(const std::string& name, const std::string& broker) {
    PartDraft users = draft_part(name, "producer");
    const std::int64_t jobs = dice_.between(1, 10);
    const Arrivals arrivals = some_arrivals(dice_, jobs);
    jobs_ += jobs;
    set(users, "jobs", jobs);
    set(users, "arrivals", arrivals);
    set(users, "confirms", !dice_.one_in(3));
    constexpr Duration kTimeouts[] = {1ms, 10ms, 25ms, 5s, kEndless};
    set(users, "confirm_timeout", dice_.one_of(kTimeouts));
    set(users, "publishes", dice_.between(1, 4));
    set(users, "reconnect_round_trips", dice_.between(0, 6));
    draft_.parts.push_back(std::move(users));
    add_link(name, broker);
  }

  void add_consumer(const std::string& name, const std::string& broker) {
    const bool is_worker = may_have_workers_ && dice_.one_in(2);
    PartDraft consumer = draft_part(name, is_worker ? "worker" : "payment_provider");
    if (is_worker && dice_.one_in(4)) set(consumer, "replicas", dice_.between(1, 3));
    set(consumer, is_worker ? "concurrency" : "workers", dice_.between(1, 4));
    std::int64_t prefetch = INT64_MAX;
    const bool has_prefetch = dice_.one_in(2);
    if (has_prefetch) prefetch = dice_.one_in(4) ? INT64_MAX : dice_.between(1, 6);
    const std::int64_t batch = dice_.one_in(5) ? dice_.between(2, 5) : 1;
    if (has_prefetch) set(consumer, "prefetch", std::max(prefetch, batch));
    set(consumer, "batch", batch);
    set(consumer, "partial_batch_response", dice_.one_in(2));
    set(consumer, "handling_time", some_delay());
    fill_store(consumer);
    choose(consumer, "on_connection_loss", dice_.one_in(2) ? "stop" : "finish");
    set(consumer, "reconnect_round_trips", dice_.between(0, 6));
    constexpr std::string_view kOnFailure[] = {"requeue", "requeue", "reject", "ack", "leave", "crash"};
    choose(consumer, "on_failure", dice_.one_of(kOnFailure));
    constexpr Duration kPauses[] = {0ms, 1ms, 20ms, 2s};
    set(consumer, "requeue_after", dice_.one_of(kPauses));
    set(consumer, "retry_pause", dice_.one_of(kPauses));
    // Some take from a queue of their own. Those that share one have the same effects.
    const std::string queue = dice_.one_in(4) ? "second" : "";
    const Handler rolled = random_handler(dice_, is_worker);
    const auto [first, is_new] = handlers_.try_emplace(broker + "/" + queue, std::pair(is_worker, rolled));
    const auto& [first_is_worker, first_handler] = first->second;
    if (!is_new && first_is_worker != is_worker) return;
    const bool fits = effects_of(rolled) == effects_of(first_handler);
    set(consumer, "handler", fits ? rolled : first_handler);
    consumers_.push_back(name);
    draft_.parts.push_back(std::move(consumer));
    add_link(broker, name);
    draft_.links.back().queue = queue;
    if (!is_worker) return;
    has_workers_ = true;
    add_link(name, "bank");
    add_link(name, "mail");
    if (dice_.one_in(3)) return;
    has_database_ = true;
    add_link(name, "database");
  }

  void add_link(const std::string& from, const std::string& to) {
    constexpr std::string_view kProtocols[] = {"amqp", "http1", "http2", "in_process"};
    const std::string_view protocol = dice_.one_of(kProtocols);
    draft_.links.push_back(draft_link(from, to, protocol, some_time(dice_, 20ms)));
  }

  void add_fault() {
    constexpr std::string_view kKinds[] = {"lose", "lose", "lose",       "crash", "crash",
                                           "fail", "slow", "disconnect", "repeat"};
    FaultDraft fault = draft_fault(dice_.one_of(kKinds));
    const std::string_view kind = fault.kind->name;
    if (kind == "lose") fill_loss(fault);
    if (kind == "crash") fill_crash(fault);
    if (kind == "fail") fill_failure(fault);
    if (kind == "slow") fill_slowness(fault);
    if (kind == "disconnect") fill_disconnect(fault);
    if (kind == "repeat") fill_repeat(fault);
    draft_.faults.push_back(std::move(fault));
  }

  // A frozen process, or a handler that waits before a step. The long ones outlast leases, sessions and
  // heartbeats.
  void add_pause() {
    constexpr Duration kLongPauses[] = {1s, 40s, 4min};
    const Duration lasts = dice_.one_in(3) ? dice_.one_of(kLongPauses) : some_time(dice_, 100ms) + 1ns;
    const bool freezes = dice_.one_in(2);
    FaultDraft fault = draft_fault(freezes ? "freeze" : "slow");
    const bool has_relay = std::any_of(draft_.parts.begin(), draft_.parts.end(),
                                       [](const PartDraft& each) { return each.name == "relay"; });
    set(fault, "part", freezes && has_relay && dice_.one_in(2) ? std::string_view("relay") : some_consumer());
    set(fault, freezes ? "for" : "by", lasts);
    if (freezes) {
      set(fault, "at", some_time(dice_, 200ms));
    } else {
      set(fault, "before", static_cast<std::int64_t>(dice_.below(kSteps)));
      fill_selector(fault, true);
    }
    draft_.faults.push_back(std::move(fault));
  }

  [[nodiscard]] const PartDraft& part(std::string_view name) const {
    return *std::find_if(draft_.parts.begin(), draft_.parts.end(),
                         [name](const PartDraft& each) { return each.name == name; });
  }

  // Over which that ever crosses.
  std::vector<std::string> links_with(std::string_view what) {
    const bool publishing = what == "publish" || what == "confirm";
    const bool asking = what == "request" || what == "response";
    std::vector<std::string> links;
    for (const LinkDraft& link : draft_.links) {
      const Role from = part(link.from).kind->role;
      const Role needed = publishing ? Role::publisher : asking ? Role::consumer : Role::broker;
      if (from == needed) links.push_back(link.from + "->" + link.to);
    }
    return links;
  }

  std::string_view some_crossing() {
    constexpr std::string_view kWhats[] = {"publish",        "confirm", "delivery",
                                           "acknowledgment", "request", "response"};
    for (;;) {
      const std::string_view what = dice_.one_of(kWhats);
      if (!links_with(what).empty()) return what;
    }
  }

  void fill_loss(FaultDraft& fault) {
    const std::string_view what = some_crossing();
    choose(fault, "what", what);
    const std::vector<std::string> links = links_with(what);
    if (dice_.one_in(2)) set(fault, "link", std::string_view(links[dice_.below(links.size())]));
    fill_selector(fault, what != "publish" && what != "confirm");
  }

  std::string_view some_consumer() { return consumers_[dice_.below(consumers_.size())]; }

  void fill_crash(FaultDraft& fault) {
    const bool hits_other = dice_.one_in(3);
    std::vector<std::string_view> others{"broker"};
    if (has_workers_) others.insert(others.end(), {"bank", "mail"});
    if (has_database_) others.push_back("database");
    const std::string_view other = others[dice_.below(others.size())];
    set(fault, "part", hits_other ? other : some_consumer());
    constexpr Duration kRestarts[] = {0ms, 1ms, 10ms, 50ms, 1s, kEndless};
    set(fault, "restart_after", dice_.one_of(kRestarts));
    if (hits_other || dice_.one_in(3)) return set(fault, "at", some_time(dice_, 200ms));
    const auto step = static_cast<std::int64_t>(dice_.below(kSteps));
    set(fault, dice_.one_in(2) ? "before" : "after", step);
    fill_selector(fault, true);
  }

  void fill_failure(FaultDraft& fault) {
    const bool hits_called = has_workers_ && dice_.one_in(2);
    set(fault, "part", hits_called ? std::string_view(dice_.one_in(2) ? "bank" : "mail") : some_consumer());
    if (hits_called) {
      set(fault, "after_work", dice_.one_in(2));
    } else {
      set(fault, "step", static_cast<std::int64_t>(dice_.below(kSteps)));
    }
    fill_selector(fault, true);
  }

  void fill_slowness(FaultDraft& fault) {
    set(fault, "by", some_time(dice_, 100ms) + 1ns);
    set(fault, "factor", dice_.between(1, 3));
    if (dice_.one_in(2)) {
      set(fault, "part", some_consumer());
      return fill_selector(fault, true);
    }
    const std::string_view what = some_crossing();
    const std::vector<std::string> links = links_with(what);
    set(fault, "link", std::string_view(links[dice_.below(links.size())]));
    choose(fault, "what", what);
    fill_selector(fault, what != "publish" && what != "confirm");
  }

  void fill_disconnect(FaultDraft& fault) {
    const std::string_view what = some_crossing();
    const std::vector<std::string> links = links_with(what);
    set(fault, "link", std::string_view(links[dice_.below(links.size())]));
    set(fault, "for", some_time(dice_, 100ms));
    if (dice_.one_in(2)) {
      set(fault, "at", some_time(dice_, 200ms));
      if (dice_.one_in(2)) return;
      set(fault, "silent", true);
      return set(fault, "for", dice_.one_in(2) ? Duration{1h} : some_time(dice_, 100ms) + 1ns);
    }
    choose(fault, "with", what);
    fill_selector(fault, what != "publish" && what != "confirm");
  }

  void fill_repeat(FaultDraft& fault) {
    set(fault, "after", some_time(dice_, 100ms));
    set(fault, "new_id", dice_.one_in(3));
    set(fault, "new_amount", dice_.one_in(3));
    set(fault, "job", dice_.between(1, jobs_));
  }

  // At least one thing that selects.
  void fill_selector(FaultDraft& fault, bool has_deliveries) {
    const std::uint64_t kind = dice_.below(6);
    if (kind == 0) set(fault, "job", dice_.between(1, jobs_));
    if (kind == 1) set(fault, "every", dice_.between(1, std::min<std::int64_t>(jobs_, 4)));
    if (kind == 2) set(fault, "nth", dice_.between(1, 12));
    if (kind == 3) set(fault, "probability", dice_.between(0, 1'000'000'000));
    if (kind == 4 || dice_.one_in(8)) {
      const Duration from = some_time(dice_, 200ms);
      set(fault, "from", from);
      if (dice_.one_in(2)) set(fault, "to", from + some_time(dice_, 100ms) + 1ns);
    }
    if (kind == 5 || dice_.one_in(4)) {
      const std::int64_t delivery = dice_.one_in(4) ? INT64_MAX : dice_.between(1, 3);
      if (has_deliveries) set(fault, "delivery", delivery);
      if (!has_deliveries && (kind == 5 || delivery == INT64_MAX))
        set(fault, "message", std::int64_t{INT64_MAX});
    }
    if (dice_.one_in(6)) set(fault, "message", dice_.one_in(3) ? INT64_MAX : dice_.between(1, 2));
    if (dice_.one_in(8)) set(fault, "nth", dice_.between(1, 5));
    if (dice_.one_in(8)) set(fault, "probability", dice_.between(0, 1'000'000'000));
  }

  std::map<std::string, std::pair<bool, Handler>> handlers_;  // of the first consumer of each queue
  bool has_pauses_;
  std::uint64_t family_;
  bool may_have_workers_ = false, has_workers_ = false, has_database_ = false;
  Dice dice_;
  BoardDraft draft_;
  std::vector<std::string> consumers_;
  std::int64_t jobs_ = 0;
};

// What a step can state besides.
void add_details(Dice& dice, HandlerStep& step) {
  const StepRole role = step.kind->role;
  if (role == StepRole::applies) step.sets = dice.one_in(8);
  if (role == StepRole::looks_up || role == StepRole::records) step.is_shared = dice.one_in(6);
  const bool names_key =
      role != StepRole::saves && has_key(role) && dice.one_in(role == StepRole::calls ? 1 : 6);
  if (names_key) {
    step.key = static_cast<KeyOf>(dice.below(index(KeyOf::entity)));
    if (role != StepRole::calls && step.key == KeyOf::none) step.key = KeyOf::business_id;
  }
  if (role != StepRole::calls) return;
  step.to = dice.one_in(3) ? "mail" : "bank";
  step.requests = dice.between(1, 3);
  constexpr Duration kTimeouts[] = {1ms, 20ms, 100ms, 10s};
  step.timeout = dice.one_of(kTimeouts);
  const auto some_way = [&dice] { return static_cast<AfterAnswer>(dice.below(index(AfterAnswer::go_on))); };
  if (dice.one_in(4)) step.on_409 = some_way();
  if (dice.one_in(4)) step.on_422 = some_way();
  if (dice.one_in(4)) step.on_error = some_way();
}

}  // namespace

Handler random_handler(Dice& dice, bool may_call) {
  const auto presets = handler_presets().first(kPresets);
  const auto kinds = step_kinds().first(kSteps);
  const auto fits = [&](const Handler& handler) {
    const bool calls = std::any_of(handler.steps.begin(), handler.steps.end(), [](const HandlerStep& step) {
      return step.kind->role == StepRole::calls;
    });
    return may_call || !calls;
  };
  for (;;) {
    Handler handler;
    if (dice.one_in(2)) {
      handler = *handler_preset(presets[dice.below(presets.size())].name);
    } else {
      for (std::uint64_t steps = 1 + dice.below(7); steps-- > 0;) {
        HandlerStep step{kinds[dice.below(kinds.size())], std::nullopt};
        if (dice.one_in(4)) step.takes = fixed_delay(some_time(dice, 10ms));
        handler.steps.push_back(step);
      }
    }
    handler.preset = {};
    for (HandlerStep& step : handler.steps) add_details(dice, step);
    if (fits(handler) && check_handler(handler).empty()) return handler;
  }
}

BoardDraft random_draft(std::uint64_t number) { return BoardRoller(number).roll(); }

}  // namespace ackboard
