#include "levels/level/proof.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "io/text/quoted_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/census.hpp"
#include "levels/level/changes.hpp"
#include "levels/level/easy_boards.hpp"

namespace ackboard {
namespace {

// What nobody wrote follows from the written goals nearly always, and is named only where it is missed alone.
std::vector<std::string_view> missed_goals(const RunReport& report) {
  std::vector<std::string_view> names;
  for (const bool implied : {false, true}) {
    for (const GoalResult& goal : report.goals) {
      if (!goal.met && goal.goal.is_implied == implied) names.push_back(goal.goal.measure->name);
    }
    if (!names.empty()) break;
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::vector<std::string_view> named_goals(const TriedAnswer& answer) {
  std::vector<std::string_view> names;
  for (const MeasureKind* measure : answer.misses) names.push_back(measure->name);
  std::sort(names.begin(), names.end());
  return names;
}

std::string names_in_row(const std::vector<std::string_view>& names) {
  std::string text;
  for (const std::string_view name : names) text += (text.empty() ? "" : ", ") + std::string(name);
  return text.empty() ? "no goal" : text;
}

class Prover {
 public:
  Prover(const Level& level, const ProofOptions& options) : level_(level), options_(options) {}

  Proof prove() {
    untouched_misses();
    // These rules of design came after the first format, so levels in that format are not held to them.
    const bool checks_design = !level_.lesson.is_first_format;
    if (checks_design) untouched_can_be_chosen();
    prediction_can_be_right();
    can_be_broken_first();
    limit_names_a_level();
    only_allowed_changes();
    solution_meets_on_seeds();
    solution_wins_all_stars();
    answers_are_as_told();
    if (checks_design) {
      stars_differ();
      easy_boards_do_not_win();
      neighbours_differ();
      census_is_fresh();
    } else {
      bigger_parts_do_not_win();
    }
    every_change_counts();
    return std::move(proof_);
  }

 private:
  void claim(std::string words, std::string objection) {
    if (stops()) return;
    const bool holds = objection.empty();
    proof_.claims.push_back({std::move(words), holds, std::move(objection)});
  }

  bool stops() {
    proof_.stopped = proof_.stopped || (options_.judge.stop && options_.judge.stop());
    return proof_.stopped;
  }

  RunReport run(const Board& board, std::uint64_t seed) {
    ++proof_.runs;
    return run_and_judge(board, seed, level_.untouched.goals, options_.judge.keep_going);
  }

  // Whether no schedule of a single fault breaks a goal of a board that meets them all.
  bool holds_under_faults(const Board& board) {
    const SearchResult result = search(board, level_.untouched.goals, star_search(level_, options_.judge));
    for (std::size_t depth = 1; depth < result.depths.size(); ++depth)
      proof_.schedules += result.depths[depth].schedules;
    return holds(result);
  }

  void untouched_misses() {
    const bool met = run(level_.untouched.board, level_.seed).met;
    if (level_.untouched.expect_miss)
      return claim("the untouched board misses a goal", met ? "It meets all goals." : "");
    claim("the untouched board meets the goals, and one more fault breaks it",
          !met                                         ? "It misses a goal."
          : holds_under_faults(level_.untouched.board) ? "No single fault breaks it."
                                                       : "");
  }

  // Else a player who changed something could not take it back.
  void untouched_can_be_chosen() {
    std::string objection;
    for (const ChangeRule& rule : level_.lesson.may_change) {
      const Board& board = level_.untouched.board;
      const Value value = rule.spec->get(board.parts[index(*board.find_part(rule.part))].params);
      if (const auto checked = check_allowed(rule, value); !checked)
        objection += (objection.empty() ? "" : " ") + rule.path + ": " + checked.error();
    }
    claim("the starting values are among the allowed values", std::move(objection));
  }

  void prediction_can_be_right() {
    if (!level_.lesson.prediction || level_.lesson.prediction->choices.empty()) return;
    const Prediction& prediction = *level_.lesson.prediction;
    const RunReport report = run(level_.untouched.board, level_.seed);
    const std::optional<std::int64_t> right = value_in(report, *prediction.measure);
    std::string objection;
    if (!right ||
        std::find(prediction.choices.begin(), prediction.choices.end(), *right) == prediction.choices.end()) {
      objection =
          "The right answer, " + measure_text(*prediction.measure, right) + ", is not among the choices.";
    }
    claim("the question offers the right answer", std::move(objection));
  }

  void can_be_broken_first() {
    if (level_.lesson.break_first.empty()) return;
    Board board = level_.untouched.board;
    board.faults.clear();
    claim("without its faults the untouched board meets the goals, and one fault breaks it",
          !run(board, level_.seed).met ? "It misses a goal without any fault."
          : holds_under_faults(board)  ? "No single fault breaks it."
                                       : "");
  }

  // The reader does not check this, because every program that reads a scenario would then contain all
  // levels.
  void limit_names_a_level() {
    const std::optional<AnswerLimit>& limit = level_.lesson.debrief.limit;
    if (!limit || find_level(limit->see)) return;
    const std::string nearest = nearest_level(limit->see);
    claim("the debrief's limit names a level",
          "There is no level named " + in_quotes(limit->see) + '.' +
              (nearest.empty() ? "" : " Did you mean " + in_quotes(nearest) + '?'));
  }

  void only_allowed_changes() {
    std::string objection;
    const auto look_at = [&](const Variant& variant) {
      const ReadAnswer read = read_answer(level_, variant.document);
      if (read.problems.empty()) return;
      objection += (objection.empty() ? "" : " ") + in_quotes(variant.name) + " changes " +
                   read.problems.front().path + ": " + read.problems.front().message;
    };
    look_at(level_.solution);
    for (const Variant& answer : level_.answers) look_at(answer);
    claim("the solution and the answers change only what may be changed", std::move(objection));
  }

  void solution_meets_on_seeds() {
    Simulation simulation(level_.solution.board);
    const bool draws = simulation.run({.seed = level_.seed}).counters.draws > 0;
    const std::uint64_t seeds = draws ? options_.seeds : 1;
    std::string objection;
    for (std::uint64_t more = 0; more < seeds && objection.empty() && !stops(); ++more) {
      const RunReport report = run(level_.solution.board, level_.seed + more);
      if (report.met) continue;
      objection = "With seed " + std::to_string(level_.seed + more) + " it misses " +
                  names_in_row(missed_goals(report)) + '.';
    }
    claim(draws ? "the solution meets the goals on " + std::to_string(seeds) + " seeds"
                : "the solution meets the goals and uses no randomness",
          std::move(objection));
  }

  void solution_wins_all_stars() {
    std::string objection;
    const RunReport report = run(level_.solution.board, level_.seed);
    if (!report.met) objection = "It misses a goal.";
    if (const auto dodged = dodged_faults(level_, level_.solution.board, report); !dodged.empty())
      objection = dodged_words(level_.solution, dodged);
    if (objection.empty() && !is_at_par(level_, level_.solution.board, report))
      objection = "It is above par.";
    if (objection.empty() && !holds_under_faults(level_.solution.board))
      objection = "A single fault breaks a goal.";
    claim("the solution wins three stars", std::move(objection));
  }

  void answers_are_as_told() {
    for (std::size_t at = 0; at < level_.answers.size() && !stops(); ++at) {
      const TriedAnswer& told = level_.lesson.answers[at];
      const Variant& answer = level_.answers[at];
      const RunReport report = run(answer.board, level_.seed);
      const std::vector<std::string_view> missed = missed_goals(report), wanted = named_goals(told);
      const std::string name = in_quotes(told.variant);
      if (missed != wanted) {
        claim(name + " misses " + names_in_row(wanted), "It misses " + names_in_row(missed) + '.');
      } else if (!wanted.empty()) {
        claim(name + " misses " + names_in_row(wanted), "");
      }
      if (missed.empty()) loses_as_told(told, answer.board, report);
    }
  }

  void loses_as_told(const TriedAnswer& told, const Board& board, const RunReport& report) {
    for (const Star star : told.loses) {
      const bool kept = star == Star::par ? is_at_par(level_, board, report) : !is_broken(told, board);
      claim(in_quotes(told.variant) + " loses the star for " + std::string(name_of(star)),
            kept ? "It wins that star." : "");
    }
  }

  // By the fault that the level names, where it names one.
  bool is_broken(const TriedAnswer& told, const Board& board) {
    if (!told.broken_by) return !holds_under_faults(board);
    Board hit = board;
    hit.faults.push_back(*told.broken_by);
    const RunReport report = run(hit, level_.seed);
    const bool is_single = report.faults.back() == 1;
    return is_single && !report.met;
  }

  // What breaks an answer often breaks what is left of the solution, and is quicker than to try every fault.
  bool breaks_as_an_answer(const Board& board) {
    const std::vector<TriedAnswer>& answers = level_.lesson.answers;
    return std::any_of(answers.begin(), answers.end(),
                       [&](const TriedAnswer& told) { return told.broken_by && is_broken(told, board); });
  }

  bool wins_goals(const Board& board) {
    const RunReport report = run(board, level_.seed);
    return report.met && dodged_faults(level_, board, report).empty();
  }

  bool wins_all(const Board& board) {
    const RunReport report = run(board, level_.seed);
    return report.met && dodged_faults(level_, board, report).empty() && is_at_par(level_, board, report) &&
           !breaks_as_an_answer(board) && holds_under_faults(board);
  }

  // An answer that meets the goals and is not the whole one shows what the other stars are for.
  void stars_differ() {
    const std::vector<TriedAnswer>& answers = level_.lesson.answers;
    const bool one_loses = std::any_of(answers.begin(), answers.end(),
                                       [](const TriedAnswer& told) { return !told.loses.empty(); });
    claim("an answer wins the star for goals and loses another",
          one_loses ? "" : "No answer loses the star for faults or for par.");
  }

  // Whether a board with these changes wins: the first star, or all three.
  bool wins(const Changes& changes, bool all) {
    std::vector<Problem> problems;
    const std::optional<Variant> changed = variant_with(level_, changes, problems);
    return changed && (all ? wins_all(changed->board) : wins_goals(changed->board));
  }

  void do_not_win(const char* words, const std::vector<EasyBoard>& boards, bool all) {
    if (boards.empty()) return;  // the level has no such settings
    std::string winners;
    for (const EasyBoard& board : boards) {
      if (stops()) return;
      if (wins(board.changes, all)) winners += (winners.empty() ? "" : "; ") + board.words;
    }
    claim(words, winners.empty() ? "" : "These do: " + winners + '.');
  }

  void bigger_parts_do_not_win() {
    do_not_win("bigger parts alone do not meet the goals", bigger_parts(level_), false);
  }

  void easy_boards_do_not_win() {
    do_not_win("no single setting meets the goals", single_settings(level_), false);
    bigger_parts_do_not_win();
    // The first level of all teaches to add a step.
    if (!options_.is_first) do_not_win("no single step wins three stars", single_steps(level_), true);
  }

  void census_is_fresh() {
    if (!options_.has_census) return;
    claim("the census is up to date",
          has_fresh_census(level_) ? "" : "Run `ackboard levels census --write` and build again.");
  }

  void neighbours_differ() {
    for (const Level& other : options_.neighbours) {
      if (stops()) return;
      const std::optional<Changes> borrowed = borrowed_solution(level_, other);
      claim("the solution of " + in_quotes(other.name) + " loses a star here",
            borrowed && wins(*borrowed, true) ? "It wins all three." : "");
    }
  }

  void every_change_counts() {
    for (const SingleChange& single :
         single_changes(level_, changes_between(level_, level_.solution.board))) {
      if (stops()) return;
      claim("without \"" + single.words + "\" the solution loses a star",
            wins(single.without, true) ? "It still wins all three." : "");
    }
  }

  const Level& level_;
  const ProofOptions& options_;
  Proof proof_;
};

}  // namespace

bool Proof::holds() const {
  return !stopped &&
         std::all_of(claims.begin(), claims.end(), [](const Claim& claim) { return claim.holds; });
}

Proof prove(const Level& level, const ProofOptions& options) { return Prover(level, options).prove(); }

Proof prove_in_its_place(const Level& level, ProofOptions options) {
  const std::span<const LevelFile> files = level_files();
  for (std::size_t at = 0; at < files.size(); ++at) {
    if (files[at].name != level.name || level.lesson.is_first_format) continue;
    options.is_first = at == 0;
    if (at > 0) options.neighbours.push_back(*read_level(files[at - 1].text));
    if (at + 1 < files.size()) options.neighbours.push_back(*read_level(files[at + 1].text));
  }
  return prove(level, options);
}

}  // namespace ackboard
