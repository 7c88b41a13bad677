#include "verdict/search/scopes.hpp"

#include <algorithm>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "io/counterexample/shrink.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "sim/search/probes.hpp"
#include "sim/search/run_judge.hpp"
#include "verdict/search/phases.hpp"

namespace ackboard {
namespace {

// Single faults times the events of a run. A search of this size takes a few seconds.
constexpr std::uint64_t kMostWorkOfAllJobs = 40'000'000;
constexpr std::uint64_t kSingleFaultsOfFirstJobs = 400;
constexpr std::uint32_t kMostJobsOfEndlessRun = 200;
constexpr Duration kLongAfterBurst = 1h;

bool case_applies(const EndRules& rules, std::size_t effect) {
  return rules.reachable[effect] && (!rules.spared[effect] || rules.undone[effect]);
}

// How many of the producer's cases change a total. A producer without cases counts as one that does.
std::int64_t cases_with_total(const Board& board, const Part& producer) {
  if (producer.cases.empty()) return 1;
  const JobGroup& group = board.groups[index(producer.group)];
  const auto changes_total = [&group](const EndRules& rules) {
    for (std::size_t at = 0; at < group.effects.size(); ++at) {
      if (group.effects[at].has_total && case_applies(rules, at)) return true;
    }
    return false;
  };
  return std::ranges::count_if(
      std::span(group.end_rules).subspan(producer.first_rules, producer.cases.size()), changes_total);
}

// How often the jobs of that producer apply the effect if each does so once. An empty name means all effects.
std::int64_t effects_once_each(const Board& board, const Part& producer, std::string_view name) {
  const JobGroup& group = board.groups[index(producer.group)];
  const std::uint32_t cases = producer.case_count();
  std::int64_t sum = 0;
  for (std::uint32_t job_case = 0; job_case < cases; ++job_case) {
    const EndRules& rules = group.end_rules[producer.first_rules + job_case];
    for (std::size_t at = 0; at < group.effects.size(); ++at) {
      if (case_applies(rules, at) && (name.empty() || name == group.effects[at].name))
        sum += (producer.jobs + cases - 1 - job_case) / cases;
    }
  }
  return sum;
}

// Keeps the goals on order, and the upper bounds on harm: fewer jobs cannot excuse more harm.
void keep_goals_on_outcomes(const Variant& variant, Node& goals) {
  for (const Goal& goal : variant.goals) {
    const MeasureKind& measure = *goal.measure;
    if (goal.is_implied || goal.is_any() || measure.told_by == ToldBy::out_of_order) continue;
    if (counts_harm(measure) && depends_only_on_outcomes(goal) && goal.met_by(0)) continue;
    const std::string name(measure.name);
    if (name.starts_with("effects") && goal.met_by(0) && !goal.met_by(1)) continue;
    // Removing these would bring back a stricter default.
    const bool allows_harm =
        counts_harm(measure) || (name == "settled" && goal.met_by(0)) ||
        (name == "applied" && (goal.met_by(variant.board.jobs - 1) || !goal.met_by(variant.board.jobs)));
    set_member(goals, name, allows_harm ? string_node("any") : Node{});
    if (!name.starts_with("effects") || !goal.most) continue;
    const std::string duplicates = "duplicates" + name.substr(std::string_view("effects").size());
    std::int64_t once_each = 0;
    for (const Part& part : variant.board.parts) {
      if (part.jobs > 0) once_each += effects_once_each(variant.board, part, measure.effect);
    }
    if (goals.find(duplicates) == nullptr)
      set_member(goals, duplicates, string_node(goal.met_by(once_each + 1) ? "any" : "none"));
  }
}

bool is_in_burst(Scope scope, PartId producer) {
  return scope.first == kNoPart || producer == scope.first || producer == scope.second;
}

// One producer can be both the first and the second.
std::vector<Duration> arrivals_in(const Board& board, Scope scope, PartId producer) {
  const std::size_t cases = board.parts[index(producer)].case_count();
  std::vector<Duration> arrivals;
  if (!is_in_burst(scope, producer)) arrivals.assign(cases, scope.lead + kLongAfterBurst);
  if (scope.first == kNoPart || producer == scope.first) arrivals.assign(scope.jobs * cases, 0s);
  if (producer == scope.second) arrivals.insert(arrivals.end(), scope.jobs * cases, scope.lead);
  return arrivals;
}

// Returns the producer's new number of jobs.
std::uint32_t make_burst(const Board& board, const Part& part, Scope scope, Node& users) {
  const PartId id{part.first_replica};
  const std::vector<Duration> arrivals = arrivals_in(board, scope, id);
  const auto jobs = static_cast<std::uint32_t>(arrivals.size());
  Node times = empty_node(Node::Kind::array);
  for (const Duration arrival : arrivals) times.items.push_back(string_node(exact_text(arrival)));
  set_member(users, "jobs", value_from_text(std::to_string(jobs)));
  set_member(users, "arrivals", arrivals.back() == 0s ? string_node("at once") : times);
  if (part.entities == 0) return jobs;
  const EntityGroup& group = board.entity_groups[part.entity_group];
  const bool is_owner = group.producers.front() == id;
  if (is_owner) set_member(users, "entities", value_from_text("1"));
  if (const std::int64_t opening = opening_of_burst(board, group, scope); opening != part.opening)
    set_member(users, "opening", is_owner ? value_from_text(std::to_string(opening)) : Node{});
  return jobs;
}

void move_first_jobs(const Board& board, Duration arrival, Node& document) {
  const Duration shift = arrival - first_arrival(board);
  for (const Part& part : board.parts) {
    if (part.role != Role::publisher || part.follows != kNoPart) continue;
    Node times = empty_node(Node::Kind::array);
    for (std::uint32_t job = 0; job < part.case_count(); ++job)
      times.items.push_back(string_node(exact_text(first_arrival(part) + shift)));
    set_member(object_at(object_at(document, "board"), part.drafted), "arrivals", std::move(times));
  }
  // A job that misses a tick needs one more period.
  if (board.until != kEndless)
    set_member(document, "until",
               string_node(exact_text(std::max<Duration>(board.until + shift + longest_period(board), 0s))));
}

}  // namespace

bool tests_enough(const Board& board) {
  return std::ranges::any_of(
      board.all_steps(), [](const BoardStep& step) { return step.condition.on == Condition::On::enough; });
}

// A burst has enough for all its debits but one, so that a handler cannot pass by never testing the minimum.
// Producers that share a total also have enough for each debit alone.
std::int64_t opening_of_burst(const Board& board, const EntityGroup& group, Scope scope) {
  const Part& owner = board.parts[index(group.producers.front())];
  std::int64_t in_burst = 0, smallest = INT64_MAX, largest = 0;
  for (const PartId id : group.producers) {
    const Part& users = board.parts[index(id)];
    const std::int64_t debit = -users.amount;
    if (debit <= 0 || !is_in_burst(scope, id)) continue;
    in_burst += debit * std::ssize(arrivals_in(board, scope, id)) / users.case_count() *
                cases_with_total(board, users);
    smallest = std::min(smallest, debit);
    largest = std::max(largest, debit);
  }
  if (!owner.minimum || in_burst == 0) return owner.opening;
  const std::int64_t minimum = *owner.minimum;
  if (scope.needs_credit) return minimum + in_burst - 1;
  return minimum + std::max(in_burst - smallest, group.is_shared() ? largest : 0);
}

std::optional<Variant> variant_in(const Variant& variant, Scope scope) {
  if (scope.is_file()) return variant;
  const bool is_burst = scope.traffic == Scope::Traffic::at_once;
  Variant derived = variant;
  std::int64_t jobs = 0;
  for (const Part& part : variant.board.parts) {
    if (part.role != Role::publisher || part.follows != kNoPart) continue;
    Node& users = object_at(object_at(derived.document, "board"), part.drafted);
    limit_jobs(users, scope.jobs);
    jobs += is_burst ? make_burst(variant.board, part, scope, users) : first_jobs_of(part, scope.jobs);
  }
  if (Node* goals = derived.document.find("goals")) keep_goals_on_outcomes(variant, *goals);
  if (is_burst) set_member(derived.document, "until", {});
  if (scope.arrival) move_first_jobs(variant.board, *scope.arrival, derived.document);
  erase_items(derived.document, "faults", [jobs](const Node& fault) {
    return std::max(node_at(fault, "job").integer, node_at(fault, "every").integer) > jobs;
  });
  return reread(std::move(derived));
}

Scope scope_of_first(const Board& board, std::uint32_t jobs) {
  const bool has_more = std::any_of(board.parts.begin(), board.parts.end(), [jobs](const Part& part) {
    return part.jobs > first_jobs_of(part, jobs);
  });
  return has_more ? Scope{Scope::Traffic::first_jobs, jobs} : Scope{};
}

SearchSize size_of_search(const Variant& variant, SearchOptions options) {
  const Board& board = variant.board;
  options.assume = variant.assume;
  const std::optional<std::uint64_t> singles = count_single_faults(board, options);
  // A run that never finishes gets faults only in its first stretch.
  SearchSize size{singles.value_or(usual_run_length(board)), usual_run_length(board), !singles};
  if (singles) size.events = Simulation(board).run({.seed = options.seed}).counters.events;
  const std::uint64_t producers = first_jobs(board, 1).size();
  const std::uint64_t jobs = kSingleFaultsOfFirstJobs * board.jobs / (producers * size.single_faults + 1);
  size.first = scope_of_first(board, static_cast<std::uint32_t>(std::clamp<std::uint64_t>(jobs, 2, 20)));
  size.is_large = !options.tries_all_jobs && (singles ? *singles > kMostWorkOfAllJobs / (size.events + 1)
                                                      : board.jobs > kMostJobsOfEndlessRun);
  if (!size.is_large) return size;
  options.kinds = options.kinds_of(2);
  const std::uint64_t paired =
      options.most_faults < 2 ? 0 : count_single_faults(board, options).value_or(size.single_faults);
  size.chooses_jobs = options.always_counts_work || size.single_faults > kMostSchedulesInFull ||
                      paired * paired / 2 > kMostSchedulesInFull;
  return size;
}

std::string scope_words(Scope scope, const Board& board) {
  const auto jobs_of = [&](PartId id) {
    const Part& producer = board.parts[index(id)];
    return counted(std::uint64_t{scope.jobs} * producer.case_count(), "job") + " of `" + producer.drafted +
           '`';
  };
  if (scope.second != kNoPart && scope.second == scope.first)
    return (board.parts[index(scope.first)].cases.empty() ? "2 jobs of one entity, "
                                                          : "2 jobs of each case of one entity, ") +
           exact_text(scope.lead) + " apart";
  if (scope.second != kNoPart)
    return jobs_of(scope.first) + " and, " + exact_text(scope.lead) + " later, " + jobs_of(scope.second);
  if (scope.first != kNoPart) return jobs_of(scope.first) + " at once";
  if (scope.traffic == Scope::Traffic::at_once) return counted(board.jobs, "job") + " at once";
  if (scope.is_file()) return "the file's jobs";
  if (scope.arrival)
    return (board.jobs == 1 ? "one job that arrives at "
                            : "one job of each producer, the first of which arrives at ") +
           exact_text(*scope.arrival);
  return board.jobs == 1 ? "the first job alone" : "the first " + number_text(board.jobs) + " jobs alone";
}

}  // namespace ackboard
