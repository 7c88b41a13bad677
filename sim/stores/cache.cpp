// A store without transactions, such as Redis, and the steps `claim` and `complete`. A database or the
// worker's own memory can serve those steps too. The rules were measured on Redis 7.0.15 (docs/fidelity.md).
#include "sim/parts/consumer.hpp"
#include "sim/parts/machine.hpp"
#include "sim/stores/database.hpp"
#include "sim/stores/load.hpp"

namespace ackboard {
namespace {

constexpr What kClaimed{128}, kClaimBusy{129}, kClaimReleased{130}, kClaimExpired{131}, kClaimCompleted{132},
    kFoundCompleted{133};

constexpr EventKind kClaimEvents[] = {
    {kClaimed, "claimed", "claimed its key", EventCategory::routine, true},
    {kClaimBusy, "claim_busy", "found its key claimed by another delivery", EventCategory::warning, false,
     "{1} found the key still claimed {2}"},
    {kClaimReleased, "claim_released", "released the claim on its key", EventCategory::warning},
    {kClaimExpired, "claim_expired", "found that its key had expired", EventCategory::warning},
    {kClaimCompleted, "claim_completed", "marked its key as completed", EventCategory::routine, true},
    {kFoundCompleted, "found_completed", "found its key completed", EventCategory::warning},
};

enum ClaimOption : std::size_t { kTtl, kOnBusy, kRelease, kUntilTimeout };
enum class OnBusy : std::uint8_t { ack, requeue, wait };
enum class Release : std::uint8_t { never, on_failure, on_failure_if_owner, always };

bool always_releases(const BoardStep& claim) { return Release(claim.options[kRelease]) == Release::always; }

struct ClaimRow {
  std::uint32_t writer = kNone;  // the delivery that set the key; kNone: the key is absent
  std::uint32_t timer = kNone;   // wakes the waiting requests when the claim expires
  EntryId entry = kNoEntry;      // of the write
  bool is_completed = false;
  Time timer_ends = kNever;
  void hash(StateHasher& to) const {
    to.add(is_completed, writer == kNone);
    // The delivery of an abandoned claim falls further behind in each round of a loop.
    if (to.is_exact()) to.add_delivery(writer);
  }
};

// Replaces the key, and lets the requests that wait for it try again.
void write_claim(const Request& request, const ClaimRow& value, Duration ttl) {
  auto& row = request.row<ClaimRow>();
  if (row.timer != kNone) request.simulation.state().queue.cancel(row.timer);
  row = value;
  request.expire_after(ttl);
  request.wake_waiters();
}

// Keys expire when a request looks at them, so a long TTL does not keep a run going.
ClaimRow current_claim(const Request& request) {
  const ClaimRow row = request.row<ClaimRow>();
  if (row.writer == kNone || request.time_to_live() > Duration::zero()) return row;
  request.note(kClaimExpired, row.is_completed ? 1 : 0, row.entry);
  write_claim(request, {}, kEndless);
  return {};
}

// A plain DEL also removes the key of a later delivery, if the claim had expired in the meantime.
void release_claim(const Request& request) {
  const ClaimRow row = current_claim(request);
  const bool is_own = row.writer == request.call().delivery;
  const bool checks_owner = Release(request.step().options[kRelease]) != Release::on_failure;
  const bool stays = row.is_completed && always_releases(request.step());
  if (row.writer != kNone && !stays && (is_own || !checks_owner)) {
    request.note(kClaimReleased, is_own ? 0 : 1, row.entry);
    write_claim(request, {}, kEndless);
  }
  request.answer(Answer::done);
}

void serve_claim(Request& request) {
  if (request.is_cleanup()) return release_claim(request);
  const ClaimRow row = current_claim(request);
  const auto& options = request.step().options;
  if (row.writer == kNone) {
    request.note(kClaimed);
    const Duration ttl{options[kTtl]};
    write_claim(request, {.writer = request.call().delivery, .entry = request.call().entry},
                options[kUntilTimeout] != 0 ? std::min(ttl, request.time_until_timeout()) : ttl);
    return request.answer(Answer::done);
  }
  request.note(row.is_completed ? kFoundCompleted : kClaimBusy, 0, row.entry);
  const auto on_busy = row.is_completed ? OnBusy::ack : OnBusy(options[kOnBusy]);
  if (on_busy != OnBusy::wait) return request.answer(on_busy == OnBusy::ack ? Answer::repeat : Answer::busy);
  if (row.timer == kNone && request.time_to_live() != kEndless) {
    request.row<ClaimRow>().timer = request.start_timer(request.time_to_live());
    request.row<ClaimRow>().timer_ends = later(request.simulation.now(), request.time_to_live());
  }
  request.wait();
}

void on_claim_timer(Request& request) {
  auto& row = request.row<ClaimRow>();
  // A crash may have erased the claim that the timer was set for. If a search has postponed the expiry
  // instead, the waiting requests set a new timer.
  if (request.time_to_live() > Duration::zero() && row.timer_ends != request.simulation.now()) return;
  row.timer = kNone;
  request.wake_waiters();
}

// This is a plain SET, so it also succeeds after the claim has expired.
void complete_claim(Request& request) {
  request.note(kClaimCompleted);
  write_claim(request,
              {.writer = request.call().delivery, .entry = request.call().entry, .is_completed = true},
              Duration{request.step().options[kTtl]});
}

void serve_complete(Request& request) {
  complete_claim(request);
  request.answer(Answer::done);
}

ParamSpec ttl_option(std::string_view meaning) {
  return {.name = "ttl",
          .type = ParamType::duration,
          .standard = kEndless,
          .least = Duration{1ms},
          .most = kLongestDuration,
          .meaning = meaning,
          .source = "a Redis key has no expiry unless you set one",
          .endless = "never"};
}

std::span<const ParamSpec> claim_options() {
  static constexpr std::string_view kOnBusyNames[] = {"ack", "requeue", "wait"};
  static constexpr std::string_view kReleaseNames[] = {"never", "on_failure", "on_failure_if_owner",
                                                       "always"};
  static const ParamSpec specs[] = {
      ttl_option("When the claim expires. After that, another delivery can claim the key."),
      {.name = "on_busy",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning =
           "What a delivery does if another has claimed the key. ack: acknowledge and skip it. requeue: "
           "fail it. wait: wait until the claim is completed, released or expired.",
       .source = "most SET NX guards return early",
       .choices = kOnBusyNames},
      {.name = "release",
       .type = ParamType::choice,
       .standard = std::int64_t{0},
       .meaning = "Whether a handler that fails before `complete` deletes the key. on_failure: with a plain "
                  "DEL. on_failure_if_owner: only if it still holds the claim. always: also after success, "
                  "and only its own claim, which makes the claim a mutex. A crash releases nothing.",
       .source = "a guard needs extra code to release its key",
       .choices = kReleaseNames},
      {.name = "until_timeout",
       .type = ParamType::boolean,
       .standard = false,
       .meaning = "If true, the claim also expires when the worker's `timeout` ends the invocation.",
       .source = "true for Lambda Powertools, if the Lambda context is registered"}};
  return specs;
}

std::span<const ParamSpec> complete_options() {
  static const ParamSpec specs[] = {
      ttl_option("When the finished record expires. A later duplicate is not detected.")};
  return specs;
}

bool serves_claims(const Part& part) { return part.kind->name == "cache" || part.kind->is_transactional; }

// A claim that is neither completed nor always released is only a marker: its TTL says how long a job is
// remembered.
Duration claim_hold(const Handler& handler, const BoardStep& step) {
  const bool is_lock = always_releases(step) ||
                       std::any_of(handler.steps.begin(), handler.steps.end(),
                                   [](const HandlerStep& each) { return each.kind->name == "complete"; });
  return is_lock && step.options[kUntilTimeout] == 0 ? Duration{step.options[kTtl]} : kEndless;
}

Sentence doubt_about_claim(const Board& board, const BoardHandler& handler, const BoardStep& claim) {
  const auto& params = board.params<ConsumerParams>(handler.part);
  const auto count = [&](StepRole role) {
    return std::count_if(handler.steps.data(), &claim,
                         [role](const BoardStep& step) { return step.role == role; });
  };
  if (count(StepRole::opens) > count(StepRole::closes))
    return "has a `claim` inside a transaction, which it does not join; use `record` for a key that rolls "
           "back";
  if (claim.key == KeyOf::fresh || claim.key == KeyOf::per_call)
    return "claims a new key each time, so it detects no duplicate";
  if (claim.key == KeyOf::entity && !always_releases(claim))
    return R"(keeps its claim on the entity after the job, which turns the entity's next jobs away; for a lock, add "release": "always")";
  if (claim.key == KeyOf::entity && OnBusy(claim.options[kOnBusy]) == OnBusy::ack)
    return R"(drops a job whose entity is locked; set "on_busy" to `wait` or `requeue`)";
  if (claim.options[kUntilTimeout] != 0 && !params.timeout)
    return "has a claim that should end with the invocation, but no \"timeout\" is set, so it lasts for its "
           "whole TTL";
  const bool is_shared = (claim.key == KeyOf::entity && board.shares_entities && board.queues.size() > 1) ||
                         board.subscriber_of(handler).handlers.size() > 1;
  if (claim.link == kNoLink && (is_shared || !handler.stated->handler.preset.empty()))
    return "keeps its claims in the worker itself, where no other process sees them; link it to a cache or a "
           "database";
  return {};
}

constexpr StepKind kClaimSteps[] = {
    {.name = "claim",
     .meaning = "Sets the key if it is absent (Redis SET NX, an \"in progress\" row), outside any "
                "transaction; it uses the worker's cache, or else its database, or else its memory.",
     .number = 9,
     .role = StepRole::custom,
     .runs_at = serves_claims,
     .if_repeated = "{1} appears twice; a handler claims one key per delivery",
     .runs_in_worker = true,
     .options = claim_options,
     .serve = serve_claim,
     .on_timer = on_claim_timer,
     .runs_on_failure =
         [](const BoardStep& step) { return Release(step.options[kRelease]) != Release::never; },
     .runs_at_end = always_releases,
     .doubt = doubt_about_claim,
     .hold = claim_hold},
    {.name = "complete",
     .meaning = "Turns the claim into a finished record, so that a later delivery is acknowledged and "
                "skipped; inside a transaction of the same database, it counts at the commit.",
     .number = 10,
     .role = StepRole::custom,
     .runs_at = serves_claims,
     .if_repeated = "{1} appears twice; a handler claims one key per delivery",
     .follows = "claim",
     .if_first = "{1} needs a `claim` step before it",
     .runs_in_worker = true,
     .options = complete_options,
     .serve = serve_complete,
     .on_commit = complete_claim,
     .ends_cleanup = true},
};

std::vector<HandlerPreset> claim_presets() {
  const auto configure = [](Handler& handler) {
    constexpr Duration kExpiresAfter = 1h;
    handler.steps[0].options = {kExpiresAfter.count(), static_cast<std::int64_t>(OnBusy::requeue),
                                static_cast<std::int64_t>(Release::on_failure), 1};
    handler.steps[2].options[kTtl] = kExpiresAfter.count();
  };
  return {{.name = "powertools",
           .meaning = "AWS Lambda Powertools idempotency: claims the key until the function's timeout, fails "
                      "a concurrent copy, releases the key on failure, and keeps the finished record for 1 "
                      "h; its work is a `call` if the worker is linked to a service or provider.",
           .steps = {"claim", "effect", "complete", "ack"},
           .configure = configure,
           .calls_if_linked = true}};
}

constexpr ProtocolKind kCacheProtocols[] = {
    {.name = "resp",
     .meaning = "The Redis protocol: commands share one TCP connection, and each gets one reply.",
     .source = "redis.io, protocol specification",
     .request_round_trips = 1,
     .acknowledgment_round_trips = 1,
     .loses_one_alone = false}};

struct CacheParams : Machine, StoreParams, LoadLimits {
  std::optional<std::int64_t> product;
  Survives outlives_crash = Survives::everything;
};

std::span<const ParamSpec> cache_params() {
  static constexpr ProductFacts kCaches[] = {
      {"redis",
       "Redis with its default snapshots, so a crash erases recent keys. With `appendonly yes`, set "
       "`survives_crash` to everything.",
       "measured on Redis 7.0.15"},
      {"dynamodb",
       "Amazon DynamoDB with conditional writes. A `ttl` means that the condition compares the expiry time; "
       "DynamoDB itself deletes expired items days later.",
       "DynamoDB developer guide; not measured"}};
  static constexpr std::string_view kCacheNames[] = {kCaches[0].name, kCaches[1].name};
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<CacheParams, &CacheParams::product>({.name = "product",
                                                   .type = ParamType::choice,
                                                   .meaning = "Uses a real product's defaults.",
                                                   .unset = "none",
                                                   .choices = kCacheNames,
                                                   .products = kCaches}),
        param<CacheParams, &CacheParams::outlives_crash>(outlives_crash_spec())};
    all.front().set = [](std::any& params, const Value& value) {
      set_param<CacheParams, &CacheParams::product>(params, value);
      auto& cache = std::any_cast<CacheParams&>(params);
      if (cache.product == 0) cache.outlives_crash = Survives::nothing;
    };
    add_store_params<CacheParams>(all, nullptr);
    std::erase_if(all, [](const ParamSpec& spec) { return spec.name == "isolation"; });
    add_load_params<CacheParams>(all);
    add_machine_params<CacheParams>(all, 1000, 1'000'000'000);
    return all;
  }();
  return specs;
}

// The steps of a deduplication table work here too, each as a command of its own.
void on_cache_event(Simulation& simulation, PartId part, const Event& event) {
  Request request(simulation, event);
  if (request.call().rolls_back || request.step().role == StepRole::custom)
    return serve_custom_step(simulation, part, event);
  if (!is_ready_to_serve(request, event)) return;
  CallRow& call = request.call();
  const StepResult result =
      Store(simulation, part, simulation.params<CacheParams>(part))
          .run({part, call.attempt, call.delivery, request.steps(), &call.entry, request.id}, request.step(),
               call.step, call.key);
  request.answer(result == StepResult::repeat ? Answer::repeat
                 : result == StepResult::skip ? Answer::skip
                                              : Answer::done);
}

}  // namespace

extern const StoreKind cache_store;
const StoreKind cache_store{
    store_part<CacheParams>(
        {.name = "cache",
         .meaning =
             "A key-value store without transactions, such as Redis; it holds claims and deduplication "
             "keys.",
         .keeps_records = true,
         .params = cache_params,
         .lay_out = lay_out_load_of<CacheParams>,
         .on_event = on_cache_event,
         .on_crash =
             [](Simulation& simulation, PartId part, EntryId cause) {
               forget_load(simulation, part);
               if (simulation.params<CacheParams>(part).outlives_crash == Survives::nothing)
                 erase_keys(simulation, part, cause);
             }}),
    kClaimSteps, kCacheProtocols, kClaimEvents, claim_presets};

}  // namespace ackboard
