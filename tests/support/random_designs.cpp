#include "tests/support/random_designs.hpp"

#include <algorithm>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "tests/support/drafts.hpp"
#include "tests/support/random_services.hpp"

namespace ackboard {
namespace {

constexpr Duration kDesignTimes[] = {1ms, 5ms, 10ms, 20ms, 50ms, 200ms, 1s, 30s};

// Changes a random board of another family. The board's own checks decide which changes fit together.
class DesignRoller {
 public:
  explicit DesignRoller(std::uint64_t number) : dice_(number) {}

  BoardDraft roll() {
    constexpr std::uint64_t kFamilies[] = {0, 0, 0, kTopics, kLimits, kPauses};
    do {
      family_ = dice_.one_of(kFamilies);
      draft_ = random_draft(family_ + dice_.below(kTopics));
    } while (!has("bank") && !dice_.one_in(4));
    if (family_ % kPauses == 0) sometimes(2, [this] { make_sender("broker"); });
    sometimes(2, [this] { add_cache(); });
    sometimes(3, [this] { add_entities(); });
    for (const std::string& name : consumers()) change_consumer(name);
    sometimes(3, [this] { add_endpoint(); });
    sometimes(3, [this] { add_requirement(); });
    for (const char* name : {"bank", "mail", "database", "cache"}) sometimes(3, [&] { limit_load(name); });
    for (const char* name : {"broker", "hooks"}) sometimes(4, [&] { add_redrive(name); });
    for (LinkDraft& link : draft_.links) {
      if (link.round_trip > 0s && dice_.one_in(5)) link.spread = percentiles(link.round_trip);
    }
    for (std::uint64_t faults = dice_.below(4); faults-- > 0;) sometimes(1, [this] { add_fault(); });
    return std::move(draft_);
  }

 private:
  // Makes the change once in `chances`, and undoes it if the board is then invalid.
  template <class Change>
  void sometimes(std::uint64_t chances, Change change) {
    if (!dice_.one_in(chances)) return;
    BoardDraft before = draft_;
    change();
    if (!make_board(draft_)) draft_ = std::move(before);
  }

  auto find(std::string_view name) {
    return std::find_if(draft_.parts.begin(), draft_.parts.end(),
                        [name](const PartDraft& each) { return each.name == name; });
  }
  bool has(std::string_view name) { return find(name) != draft_.parts.end(); }
  PartDraft& part(std::string_view name) { return *find(name); }

  std::vector<std::string> consumers() {
    std::vector<std::string> names;
    for (const LinkDraft& link : draft_.links) {
      if (part(link.from).kind->role == Role::broker) names.push_back(link.to);
    }
    return names;
  }

  template <class List>
  auto any_of(const List& list) {
    return list[dice_.below(list.size())];
  }
  Duration time() { return dice_.one_of(kDesignTimes); }
  Duration round_trip() { return dice_.one_in(3) ? 0ms : Duration{dice_.between(1, 10'000'000)}; }

  Delay percentiles(Duration median) {
    Delay delay{Delay::Shape::percentiles, median, {median}};
    const std::size_t always = 1 + dice_.below(kPercentiles.size() - 1);
    for (std::size_t at = 1; at < kPercentiles.size(); ++at) {
      if (at == always || dice_.one_in(4)) delay.percentiles[at] = median *= dice_.between(1, 3);
    }
    return delay;
  }

  template <class Change>
  void change_handler(const std::string& name, Change change) {
    auto handler = std::get<Handler>(value_of(part(name), "handler"));
    handler.preset = {};
    change(handler.steps);
    set(part(name), "handler", handler);
  }

  void make_sender(const std::string& name) {
    PartDraft sender = draft_part(name, "broker");
    constexpr std::string_view kProducts[] = {"stripe-webhooks", "github-webhooks", "shopify-webhooks",
                                              "slack-events"};
    if (dice_.one_in(4)) {
      choose(sender, "product", dice_.one_of(kProducts));
    } else {
      choose(sender, "redelivery", "webhook");
      set(sender, "response_timeout", time());
      SharedList<Duration> pauses;
      for (std::uint64_t more = dice_.below(5); more-- > 0;) pauses.push_back(dice_.one_in(5) ? 0s : time());
      set(sender, "retry_schedule", pauses);
    }
    set(sender, "dead_letter_queue", dice_.one_in(2));
    part(name) = std::move(sender);
    for (LinkDraft& link : draft_.links) {
      if (link.from != name) continue;
      link.protocol = find_protocol_kind(dice_.one_in(2) ? "http1" : "http2");
      set(part(link.to), "batch", std::int64_t{1});
      set(part(link.to), "prefetch", {});
    }
  }

  // A message that always fails is now redriven forever, so the run needs an end.
  void add_redrive(const std::string& broker) {
    if (!has(broker)) return;
    set(part(broker), "dead_letter_queue", true);
    set(part(broker), "redrive_every", Duration{dice_.between(1, 3) * 1s});
    draft_.until = Duration{dice_.between(1'000'000'000, 10'000'000'000)};
  }

  void add_cache() {
    PartDraft cache = draft_part("cache", "cache");
    if (dice_.one_in(2)) choose(cache, "product", dice_.one_in(3) ? "dynamodb" : "redis");
    set(cache, "unique_record", !dice_.one_in(4));
    if (dice_.one_in(3)) set(cache, "record_kept_for", time());
    draft_.parts.push_back(std::move(cache));
    for (const std::string& name : consumers()) {
      if (part(name).kind->name != "worker") continue;
      draft_.links.push_back(draft_link(name, "cache", dice_.one_in(3) ? "http1" : "resp", round_trip()));
      if (dice_.one_in(2)) continue;
      change_handler(name, [](std::vector<HandlerStep>& steps) {
        for (HandlerStep& step : steps) {
          const StepRole role = step.kind->role;
          if (role == StepRole::looks_up || role == StepRole::records) step.to = "cache";
        }
      });
    }
  }

  void add_entities() {
    set(part("users"), "entities", dice_.between(1, 3));
    for (const std::string& name : consumers()) {
      change_handler(name, [this](std::vector<HandlerStep>& steps) {
        for (HandlerStep& step : steps) {
          if (step.kind->role != StepRole::applies) continue;
          step.sets = true;
          step.only_if_newer = dice_.one_in(2);
        }
      });
    }
  }

  // The reader makes a preset call the linked part, and a draft does not pass through the reader.
  Handler powertools_of(const std::string& name) {
    Handler handler = *handler_preset("powertools");
    for (const LinkDraft& link : draft_.links) {
      const PartKind& kind = *part(link.to).kind;
      if (link.from == name && (kind.can_be_called || kind.role == Role::called))
        handler.steps[1].kind = find_step_kind("call");
    }
    return handler;
  }

  void change_consumer(const std::string& name) {
    const auto change = [&](std::uint64_t chances, std::string_view param, const Value& value) {
      sometimes(chances, [&] { set(part(name), param, value); });
    };
    sometimes(
        2, [&] { change_handler(name, [&](std::vector<HandlerStep>& steps) { add_claim(name, steps); }); });
    change(8, "handler", powertools_of(name));
    change(4, "handling_time", percentiles(time() / 10));
    sometimes(4, [&] {
      change_handler(name, [this](std::vector<HandlerStep>& steps) {
        steps[dice_.below(steps.size())].takes = percentiles(time() / 10);
      });
    });
    if (family_ == kTopics) sometimes(1, [&] { choose(part(name), "commits", "lowest_open"); });
    sometimes(3, [&] {
      set(part(name), "renew_every", std::max<Duration>(time(), 5ms));
      set(part(name), "max_renewal", time());
    });
    if (part(name).kind->name != "worker") return;
    sometimes(8, [&] { choose(part(name), "product", "aws-lambda"); });
    change(3, "timeout", time());
    sometimes(3, [&] { choose(part(name), "survives_crash", "nothing"); });
  }

  HandlerStep step_with_options(std::string_view kind) {
    HandlerStep step{find_step_kind(kind), std::nullopt};
    const std::span<const ParamSpec> specs = step.kind->options();
    for (std::size_t at = 0; at < specs.size(); ++at) {
      if (dice_.one_in(3)) continue;
      const std::size_t choices = specs[at].type == ParamType::boolean ? 2 : specs[at].choices.size();
      step.options.at(at) = choices == 0 ? time().count() : static_cast<std::int64_t>(dice_.below(choices));
    }
    if (dice_.one_in(4)) step.takes = fixed_delay(time() / 10);
    return step;
  }

  void add_claim(const std::string& consumer, std::vector<HandlerStep>& steps) {
    HandlerStep claim = step_with_options("claim");
    if (dice_.one_in(3)) claim.to = dice_.one_in(2) ? consumer : "database";
    if (dice_.one_in(5)) claim.key = static_cast<KeyOf>(dice_.below(index(KeyOf::entity)));
    if (claim.key == KeyOf::none) claim.key.reset();
    const auto first = dice_.one_in(3) ? dice_.between(0, std::ssize(steps) - 1) : 0;
    steps.insert(steps.begin() + first, claim);
    const std::int64_t second = dice_.between(first + 1, std::ssize(steps));
    if (!dice_.one_in(3)) steps.insert(steps.begin() + second, step_with_options("complete"));
  }

  // The provider sends an event for each charge to one more worker.
  void add_endpoint() {
    if (!has("bank")) return;
    set(part("bank"), "notifies", std::string_view("hooks"));
    draft_.parts.push_back(draft_part("hooks", "broker"));
    PartDraft endpoint = draft_part("endpoint", "worker");
    set(endpoint, "concurrency", dice_.between(1, 3));
    set(endpoint, "handling_time", fixed_delay(time()));
    set(endpoint, "handler", random_handler(dice_, false));
    draft_.parts.push_back(std::move(endpoint));
    draft_.links.push_back(draft_link("hooks", "endpoint", "http1", round_trip()));
    if (!dice_.one_in(4)) make_sender("hooks");
    change_handler("endpoint", [](std::vector<HandlerStep>& steps) {
      for (std::size_t at = 0; at < steps.size(); ++at) {
        if (has_effect(steps[at].kind->role)) steps[at].name = "paid" + std::to_string(at);
      }
    });
    if (draft_.until == kEndless) draft_.until = 5min;
  }

  void add_requirement() {
    const Board board = must_make(draft_);
    const std::vector<Effect>& effects = board.effects_of(JobId{0});
    if (effects.empty()) return;
    change_handler(consumers().back(), [&](std::vector<HandlerStep>& steps) {
      HandlerStep& step = steps[dice_.below(steps.size())];
      if (step.kind->role == StepRole::acknowledges) return;
      step.required = any_of(effects).name;
      if (!dice_.one_in(4)) step.if_missing = static_cast<IfMissing>(dice_.below(if_missing_names().size()));
    });
  }

  void limit_load(const std::string& name) {
    if (!has(name)) return;
    constexpr std::int64_t kRates[] = {500'000, 3'000'000, 20'000'000};
    if (!dice_.one_in(3)) set(part(name), "concurrency", dice_.between(1, 3));
    if (dice_.one_in(2)) set(part(name), "rate_limit", dice_.one_of(kRates));
    if (part(name).kind->can_be_called && dice_.one_in(2))
      set(part(name), "handling_time", percentiles(time() / 10));
  }

  // These faults can hit the new parts, links and steps. The other family has added faults of every kind.
  void add_fault() {
    constexpr std::string_view kKinds[] = {"crash",      "crash",  "fail",  "slow",
                                           "disconnect", "freeze", "repeat"};
    constexpr std::string_view kStepNames[] = {"claim", "complete", "effect", "ack"};
    FaultDraft fault = draft_fault(dice_.one_of(kKinds));
    const std::string_view kind = fault.kind->name;
    const bool is_at_step = kind == "fail" || kind == "slow" || (kind == "crash" && dice_.one_in(2));
    const LinkDraft link = any_of(draft_.links);
    const std::string target = kind == "disconnect"             ? link.from + "->" + link.to
                               : kind == "crash" && !is_at_step ? any_of(draft_.parts).name
                                                                : any_of(consumers());
    if (kind != "repeat") set(fault, kind == "disconnect" ? "link" : "part", std::string_view(target));
    if (kind == "crash") set(fault, "restart_after", time());
    if (kind == "slow") set(fault, "by", time());
    if (kind == "repeat") set(fault, "after", time());
    if (kind == "disconnect" || kind == "freeze") set(fault, "for", time());
    if (is_at_step) {
      const bool is_after = kind == "crash" && dice_.one_in(2);
      choose(fault, kind == "fail" ? "step" : is_after ? "after" : "before", dice_.one_of(kStepNames));
    }
    if (is_at_step || kind == "repeat") {
      set(fault, "job", dice_.between(1, 2));
    } else {
      set(fault, "at", Duration{dice_.between(0, 200) * 1ms});
    }
    draft_.faults.push_back(std::move(fault));
  }

  Dice dice_;
  std::uint64_t family_ = 0;
  BoardDraft draft_;
};

}  // namespace

BoardDraft random_design(std::uint64_t number) {
  if (number < kServices) return number < kDesigns ? random_draft(number) : DesignRoller(number).roll();
  const std::string text = random_services(number).dump();
  const auto scenario = read_scenario(text, {});
  if (!scenario)
    throw std::logic_error(scenario.error().front().path + ": " + scenario.error().front().message + '\n' +
                           text);
  return *scenario->variants.front().board.draft;
}

}  // namespace ackboard
