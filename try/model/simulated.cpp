#include "try/model/simulated.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "io/scenario/scenario.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/simulation.hpp"
#include "try/core/faults.hpp"

namespace ackboard::trial {
namespace {

// Jobs come one at a time, as in a trial.
constexpr std::uint32_t kSecondsBetweenJobs = 100;
// But without acknowledgments all that there are lie with the worker at once.
constexpr std::string_view kAtOnce = "every 1 ms";

std::string in_seconds(std::uint32_t seconds) { return std::to_string(seconds) + " s"; }

// A step of the worker at which a moment of the guest happens, and how a fault of a scenario names it.
struct SteppedOn {
  std::string step;          // call
  std::uint32_t nth = 0;     // of the steps of this name
  std::string link{};        // over which it asks; empty: none
  std::string called{};      // who answers; empty: nobody without a handler
  bool keeps_error = false;  // and gives the same error again for the same key, which a trial's mock does not
  bool notes_late = false;   // a record of what was done before it
  std::uint32_t asked = 0;   // it is the n-th that asks over that link
};

class FaultWriter {
 public:
  // `charges`: what a provider does that hosts the handler is a charge to the trial, and not a row.
  FaultWriter(const Board& board, PartId worker, bool charges) {
    const Part& part = board.parts[index(worker)];
    name_ = part.drafted;
    const BoardHandler& handler = board.handlers_of(part).front();
    link_ = name_of(board, handler.inputs.front());
    settles_at_once_ = board.input_of(handler).settles_at_once;
    std::map<std::string, std::uint32_t> by_name, by_link;
    bool has_worked = false, records = false;
    for (const BoardStep& step : handler.steps) {
      SteppedOn on;
      on.step = std::string(step.kind->name);
      on.nth = ++by_name[on.step];
      if (step.link != kNoLink) {
        on.link = name_of(board, step.link);
        const Part& server = board.parts[index(board.links[index(step.link)].server)];
        if (server.role == Role::called) on.called = server.drafted;
        const auto* const rules = std::any_cast<ConsumerParams>(&server.params);
        on.keeps_error = rules != nullptr && rules->remembers_errors;
      }
      if (!on.link.empty()) on.asked = ++by_link[on.link];
      if (first_.step.empty()) first_ = on;
      works_after_ack_ = step.role != StepRole::acknowledges && by_name.contains("ack");
      const bool writes =
          step.role == StepRole::records || step.role == StepRole::applies || step.role == StepRole::saves;
      const bool is_call = step.role == StepRole::calls || (step.charges && charges);
      records = records || step.role == StepRole::records;
      on.notes_late = has_worked && records;
      has_worked = has_worked || is_call || (step.role == StepRole::applies && !step.is_inside);
      if ((writes || step.role == StepRole::looks_up) && !is_call) queries_.push_back(on);
      if (is_call) calls_.push_back(on);
      if (step.role == StepRole::closes || (writes && !step.is_inside && !is_call)) commits_.push_back(on);
    }
  }

  // The faults that do to the worker what this one did to the guest; none: the board has no such moment.
  // `queries`: of the guest for one job. Which step is which query is known only where they are as many.
  [[nodiscard]] Json faults_for(const TrialFault& fault, std::uint32_t queries) const {
    Moment moment = fault.moment;
    if (kind_of(fault.action).stage != Stage::singles) return {};
    if (moment.kind == MomentKind::written) moment.kind = MomentKind::committed;
    // What else a lost connection does to the messages that it has brought already differs between clients.
    if (settles_at_once_ && fault.action != FaultAction::kill) return {};
    if (fault.action == FaultAction::slow_kill) return {};
    if (fault.action == FaultAction::kill_child) return {};  // a replica of a board dies whole
    if (fault.action == FaultAction::stall) return {};       // nobody knows the guest's timeout
    if (moment.kind == MomentKind::looked_up) return {};     // no step does that
    if (moment.kind == MomentKind::connecting) return {};    // the links of a board are there from its start
    if (moment.kind == MomentKind::settled)
      return Json::array({crash("after", SteppedOn{.step = "ack", .nth = 1}, moment.job)});
    if (moment.kind == MomentKind::queried)
      return fault.action == FaultAction::fail && queries == queries_.size()
                 ? Json::array({fail(queries_[moment.count - 1], moment.job)})
                 : Json();
    const bool is_before = moment.kind == MomentKind::requested || moment.kind == MomentKind::committing;
    if (moment.kind == MomentKind::delivered || moment.kind == MomentKind::acknowledged) {
      const bool is_delivery = moment.kind == MomentKind::delivered;
      if (fault.action == FaultAction::cut)
        return Json::array({cut(link_, is_delivery ? "delivery" : "acknowledgment", moment.job)});
      return Json::array(
          {crash("before", is_delivery ? first_ : SteppedOn{.step = "ack", .nth = 1}, moment.job)});
    }
    const bool is_call = moment.kind == MomentKind::requested || moment.kind == MomentKind::charged;
    const std::vector<SteppedOn>& steps = is_call ? calls_ : commits_;
    const bool is_commit = moment.kind == MomentKind::committing || moment.kind == MomentKind::committed;
    if ((!is_call && !is_commit) || moment.count > steps.size()) return {};
    const SteppedOn& on = steps[moment.count - 1];
    if (fault.action == FaultAction::kill)
      return Json::array({crash(is_before ? "before" : "after", on, moment.job)});
    if (on.link.empty()) return {};
    if (fault.action == FaultAction::fail) {
      if (on.called.empty() || on.keeps_error) return {};  // what answers may have steps of its own
      return Json::array({{{"kind", "fail"},
                           {"part", on.called},
                           {"after_work", !is_before},
                           {"job", moment.job},
                           {"request", "any"},
                           {"nth", on.asked}}});
    }
    const std::string what = is_before ? "request" : "response";
    if (fault.action == FaultAction::cut) {
      Json lost = cut(on.link, what, moment.job);
      lost.update({{"request", "any"}, {"nth", on.asked}});
      return Json::array({lost});
    }
    // Both copies ask over one connection, so the second would find what the first has just written down.
    if (!is_call && on.notes_late) return {};
    if (works_after_ack_)
      return {};  // when the first copy goes on, a real client fails at its acknowledgment
    // It is held there, and its connection to the broker ends, so that the job goes to the other one.
    return Json::array({{{"kind", "slow"},
                         {"link", on.link},
                         {"what", what},
                         {"by", "5 s"},
                         {"job", moment.job},
                         {"request", "any"},
                         {"nth", on.asked}},
                        {{"kind", "disconnect"},
                         {"link", link_},
                         {"at", in_seconds((moment.job - 1) * kSecondsBetweenJobs + 1)}}});
  }

 private:
  // As the file names it: without the numbers of replicas.
  static std::string name_of(const Board& board, LinkId id) {
    const ackboard::Link& link = board.links[index(id)];
    return board.parts[index(link.from)].drafted + "->" + board.parts[index(link.to)].drafted;
  }

  [[nodiscard]] Json crash(const char* side, const SteppedOn& on, std::uint32_t job) const {
    return {{"kind", "crash"}, {"part", name_}, {side, on.step}, {"job", job}, {"nth", on.nth}};
  }

  [[nodiscard]] Json fail(const SteppedOn& on, std::uint32_t job) const {
    return {{"kind", "fail"}, {"part", name_}, {"step", on.step}, {"job", job}, {"nth", on.nth}};
  }

  static Json cut(const std::string& link, const std::string& what, std::uint32_t job) {
    return {{"kind", "disconnect"}, {"link", link}, {"with", what}, {"job", job}};
  }

  std::string name_, link_;  // of the worker, and from its broker
  SteppedOn first_;
  std::vector<SteppedOn> calls_, queries_, commits_;
  bool works_after_ack_ = false, settles_at_once_ = false;
};

// The same board with the traffic of a trial.
Json with_traffic(const Json& scenario, const std::string& worker, std::uint32_t jobs) {
  Json plain = {
      {"version", 1}, {"name", "trial"}, {"board", scenario.at("board")}, {"links", scenario.at("links")}};
  const bool is_at_once = plain["board"].contains(worker) && plain["board"][worker].value("auto_ack", false);
  const std::string arrivals = is_at_once ? std::string(kAtOnce) : "every " + in_seconds(kSecondsBetweenJobs);
  for (auto& [name, part] : plain["board"].items()) {
    if (part.value("kind", "") == "producer") part.update({{"jobs", jobs}, {"arrivals", arrivals}});
    // A guest is given a job again only when it is back, so it does not use up tries meanwhile.
    if (part.value("kind", "") == "broker") part["max_attempts"] = "unlimited";
  }
  return plain;
}

// Which effects of the board the trial counted on the guest: what it called for, what it wrote, or both.
std::vector<bool> counted_effects(const Board& board, const Part& worker, const TrialAnswer& answer) {
  std::vector<bool> counted;
  const BoardHandler& handler = board.handlers_of(worker).front();
  for (std::size_t group = 0; group < board.groups.size(); ++group) {
    for (std::size_t effect = 0; effect < board.groups[group].effects.size(); ++effect) {
      const bool is_counted =
          group == index(handler.group) && std::ranges::any_of(handler.steps, [&](const BoardStep& step) {
            if (!has_effect(step.role) || step.effect != effect) return false;
            const bool is_call = step.role == StepRole::calls || (step.charges && answer.counts_charges);
            return is_call ? answer.counts_charges : answer.counts_rows;
          });
      counted.push_back(is_counted);
    }
  }
  return counted;
}

std::optional<Outcome> outcome_of(const Board& board, const Part& worker, const TrialAnswer& answer) {
  Simulation simulation(board);
  const Tally& tally = simulation.run({.seed = 1});
  for (std::size_t fault = 0; fault < board.faults.size(); ++fault) {
    if (simulation.hits_of(fault) == 0) return std::nullopt;
  }
  const std::vector<bool> counted = counted_effects(board, worker, answer);
  bool is_lost = false;
  for (std::size_t effect = 0; effect < counted.size() && effect < tally.effects.size(); ++effect) {
    if (!counted[effect]) continue;
    if (tally.effects[effect].duplicates > 0) return Outcome::twice;
    is_lost = is_lost || tally.effects[effect].effects < board.jobs;
  }
  return is_lost ? Outcome::lost : Outcome::holds;
}

// A twin that ends otherwise in another process has met something in memory, which boards have not.
bool is_matter_of_memory(const TrialRow& row, const TrialAnswer& answer) {
  const TrialFault& fault = row.faults.front();
  const auto is_otherwise = [&](const TrialRow& other) {
    return other.faults.front() == TrialFault{FaultAction::replica, fault.moment} && is_break(other.outcome);
  };
  return fault.action == FaultAction::twin && row.outcome == Outcome::holds &&
         std::any_of(answer.rows.begin(), answer.rows.end(), is_otherwise);
}

}  // namespace

ProviderRules provider_rules_of(const Board& board) {
  for (const Part& part : board.parts) {
    const auto* const rules = std::any_cast<ConsumerParams>(&part.params);
    if (rules == nullptr || !rules->is_provider) continue;
    return {rules->idempotency_keys, rules->requires_key, rules->compares_amount, rules->remembers_errors,
            static_cast<Product>(rules->product.value_or(-1) + 1)};
  }
  return {};
}

std::string only_consumer(const Board& board) {
  std::string found;
  for (const Part& part : board.parts) {
    if (part.role != Role::consumer || part.drafted == found) continue;
    if (!found.empty()) return "";
    found = part.drafted;
  }
  return found;
}

bool does_each_job_once(const BoardUnderTrial& under, const TrialAnswer& answer) {
  const auto plain = read_scenario(with_traffic(under.scenario, under.part, 1).dump(), {});
  if (!plain) return false;
  const Board& board = plain->variants.front().board;
  const auto worker = std::find_if(board.parts.begin(), board.parts.end(),
                                   [&](const Part& part) { return part.drafted == under.part; });
  return worker != board.parts.end() && worker->role == Role::consumer &&
         outcome_of(board, *worker, answer) == Outcome::holds;
}

std::vector<std::optional<Outcome>> simulate_faults(const BoardUnderTrial& under, const TrialAnswer& answer) {
  std::vector<std::optional<Outcome>> outcomes(answer.rows.size());
  std::uint32_t jobs = answer.jobs, queries = 0;
  for (const TrialRow& row : answer.rows) {
    const Moment& moment = row.faults.front().moment;
    jobs = std::max(jobs, moment.job);
    if (moment.kind == MomentKind::queried) queries = std::max(queries, moment.count);
  }
  Json scenario = with_traffic(under.scenario, under.part, jobs);
  const auto plain = read_scenario(scenario.dump(), {});
  const std::string& name = under.part;
  if (!plain) return outcomes;
  const Board& board = plain->variants.front().board;
  const auto worker = std::find_if(board.parts.begin(), board.parts.end(),
                                   [&](const Part& part) { return part.drafted == name; });
  if (worker == board.parts.end() || worker->role != Role::consumer) return outcomes;
  if (board.has_services) return outcomes;  // a trial's faults name no topic and no handler
  const FaultWriter writer(board, PartId{static_cast<std::uint16_t>(worker - board.parts.begin())},
                           answer.counts_charges);
  std::vector<std::size_t> rows;  // of each variant
  for (std::size_t row = 0; row < answer.rows.size(); ++row) {
    const TrialFault& fault = answer.rows[row].faults.front();
    const Json faults = writer.faults_for(fault, queries);
    if (faults.is_null() || is_matter_of_memory(answer.rows[row], answer)) continue;
    Json& variant = scenario["variants"]["row-" + std::to_string(row)] = {{"faults", faults}};
    // The second copy is worked on while the first is held. One process does both: of two, the busy one might
    // get it and let it wait.
    if (makes_copy(fault.action))
      variant["board"][name] = {{"replicas", 1}, {"workers", 2}, {"on_connection_loss", "finish"}};
    rows.push_back(row);
  }
  if (rows.empty()) return outcomes;
  const auto faulty = read_scenario(scenario.dump(), {});
  if (!faulty) return outcomes;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Board& variant = faulty->variants[i].board;
    const auto same = std::find_if(variant.parts.begin(), variant.parts.end(),
                                   [&](const Part& part) { return part.drafted == name; });
    outcomes[rows[i]] = outcome_of(variant, *same, answer);
  }
  return outcomes;
}

}  // namespace ackboard::trial
