#include "io/scenario/scenario.hpp"

#include <algorithm>
#include <expected>
#include <map>
#include <set>

#include "io/document/error_limit.hpp"
#include "io/document/patch.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/blind_spots.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/open_values.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/problem_origins.hpp"
#include "io/scenario/rejected_settings.hpp"
#include "io/scenario/scenario_notes.hpp"
#include "io/scenario/search_settings.hpp"
#include "io/scenario/standard_words.hpp"
#include "io/scenario/variants.hpp"
#include "io/switches/switched_variants.hpp"
#include "io/text/layout.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/shell_words.hpp"
#include "io/values/goal_text.hpp"
#include "sim/job_end.hpp"

namespace ackboard {
namespace {

// The road from a text to a scenario: parse, change (--set), judge the head, then each variant by itself.

constexpr std::string_view kVariants = "variants";
constexpr std::string_view kGoals = "goals";
constexpr std::string_view kSearch = "search";
constexpr std::uint64_t kLargestSeed = INT64_MAX;
constexpr std::size_t kMostProblems = 20'000;  // after which no further variant is judged

class ScenarioReader {
 public:
  ScenarioReader(Node root, ReadOptions options) : root_(std::move(root)), options_(std::move(options)) {
    for (Setting& setting : options_.set) {
      const std::string written = std::exchange(setting.first, current_path(root_, setting.first));
      written_paths_[setting.first] = written;
    }
  }

  std::expected<Scenario, std::vector<Problem>> read(std::vector<Problem> parsing) {
    problems_.add_of_text(std::move(parsing));
    std::vector<Problem> of_file;
    WrittenKeys keys;
    keys.standardize(root_, of_file);
    change_file(keys, of_file);
    standardize_words(root_);
    const Spot document{root_, {}, of_file};
    document.refuse_others(scenario_members());
    ScenarioHead head = read_head(document);
    head.seed = chosen_seed(head.seed, of_file);
    std::vector<VariantPatch> patches = read_variant_patches(document, head.name);
    const std::optional<Spot> level = document.find(kLevelMember);
    if (level && options_.read_level) options_.read_level(document, *level);
    check_chosen_variants(patches, of_file);
    name_settings(of_file, options_.set);
    problems_.add(std::move(of_file));
    const Node* variants = root_.find(kVariants);
    notes_.add_labels(variants, patches);
    if (switches_base_board() && states_variants()) patches.push_back(base_patch(head.name));
    // Every error of a board without its parts or links would only follow from the misspelled name.
    if (document.misspelled("board") != nullptr || document.misspelled("links") != nullptr) patches.clear();
    Scenario scenario{std::move(head.name),
                      std::move(head.summary),
                      head.seed,
                      with_switches(read_variants(patches)),
                      states_variants(),
                      {},
                      level.has_value(),
                      std::move(head.show)};
    if (!scenario.is_level) reject_settings(scenario);
    scenario.notes = notes_.take();
    scenario.unswitched = joined(unswitched_, " ");
    for (Variant& variant : scenario.variants) {
      variant.ignored_limits = ignored_limits_of(variant, scenario.notes);
      for (std::string& doubt : doubts_about_unspent_times(variant, scenario.notes))
        variant.doubts.push_back(std::move(doubt));
    }
    name_settings(scenario.notes, options_.set);

    std::vector<Problem> problems = problems_.merged();
    cut_to_error_limit(problems);
    keys.restore(problems);
    keys.restore(scenario.notes);
    keys.restore(scenario.rejected);
    scenario.notes.insert(scenario.notes.begin(), keys.notes().begin(), keys.notes().end());
    for (Problem& problem : problems) restore_settings(problem);
    for (Problem& note : scenario.notes) restore_settings(note);
    if (!problems.empty()) return std::unexpected(std::move(problems));
    return scenario;
  }

 private:
  // Spells the paths of --set as the user did.
  void restore_settings(Problem& problem) const {
    for (const auto& [current, written] : written_paths_) {
      const std::size_t at = problem.message.find(current + '=');
      if (at == std::string::npos) continue;
      problem.message.replace(at, current.size(), written);
      if (problem.path == current) problem.path = written;
    }
  }

  // Those of --set that do not wait for the variants.
  void change_file(WrittenKeys& keys, std::vector<Problem>& problems) {
    for (const auto& [path, text] : options_.set) {
      const std::string_view first = std::string_view(path).substr(0, path.find('.'));
      if (is_one_of(variable_members(), first)) continue;
      auto set = is_one_of(scenario_members(), first) ? check_variant_in_path(path)
                                                      : std::unexpected(unknown_path(path, first));
      if (set) set = set_text(root_, current_path(root_, path), text);
      keys.standardize(root_, problems);
      if (!set) problems.push_back(std::move(set.error()));
    }
  }

  // Most who name a part mean one of its parameters.
  [[nodiscard]] Problem unknown_path(const std::string& path, std::string_view first) const {
    const Node* board = root_.find("board");
    if (board != nullptr && board->find(first) != nullptr) {
      return Problem{{},
                     path,
                     in_quotes(first) + " is a part; the path to its parameters begins with \"board\".",
                     "board." + path};
    }
    return Problem{{},
                   path,
                   "There is nothing named " + in_quotes(first) +
                       " in a scenario; expected a path that begins with " + choice_text(scenario_members()) +
                       '.',
                   nearest_name(first, scenario_members())};
  }

  // Fails if the path leads into a variant that does not exist. A new variant may be set as a whole.
  [[nodiscard]] std::expected<void, Problem> check_variant_in_path(std::string_view path) const {
    constexpr std::string_view kWay = "variants.";
    if (!path.starts_with(kWay)) return {};
    const std::string_view rest = path.substr(kWay.size());
    const std::size_t dot = rest.find('.');
    if (dot == std::string_view::npos) return {};
    const std::string_view name = rest.substr(0, dot);
    std::vector<std::string_view> names;
    if (const Node* variants = root_.find("variants")) {
      for (const Member& member : variants->members) names.push_back(member.name);
    }
    if (is_one_of(names, name)) return {};
    return std::unexpected(no_variant(std::string(path), name, names));
  }

  static Problem no_variant(std::string path, std::string_view name,
                            const std::vector<std::string_view>& names) {
    std::string sentence = "There is no variant named " + in_quotes(name);
    if (!names.empty()) sentence += "; expected " + choice_text(names);
    return {{}, std::move(path), sentence + '.', nearest_name(name, names)};
  }

  std::uint64_t chosen_seed(std::uint64_t of_file, std::vector<Problem>& problems) const {
    const std::uint64_t seed = options_.seed.value_or(of_file);
    if (seed > kLargestSeed) {
      problems.push_back({{}, "seed", "Expected a seed from 0 to 9223372036854775807.", {}});
    }
    return seed;
  }

  void check_chosen_variants(const std::vector<VariantPatch>& patches, std::vector<Problem>& problems) const {
    std::vector<std::string_view> names;
    for (const VariantPatch& patch : patches) names.push_back(patch.name);
    for (const std::string& wanted : options_.variants) {
      if (is_one_of(names, wanted)) continue;
      problems.push_back(no_variant(std::string(kVariants), wanted, names));
    }
  }

  [[nodiscard]] bool states_variants() const {
    const Node* variants = root_.find(kVariants);
    return variants != nullptr && !variants->members.empty();
  }

  [[nodiscard]] bool switches_base_board() const {
    return !options_.switches.is_empty() && options_.variants.empty();
  }

  [[nodiscard]] bool is_chosen(const VariantPatch& patch, const std::vector<VariantPatch>& all) const {
    if (switches_base_board()) return &patch == &all.back();
    const std::vector<std::string>& chosen = options_.variants;
    return chosen.empty() || std::find(chosen.begin(), chosen.end(), patch.name) != chosen.end();
  }

  // A base board need not be complete if its variants are.
  void add_problems_of_base(std::vector<Problem> problems) {
    for (Problem& problem : problems)
      problem.message =
          with_remark(std::move(problem.message), "in the base board; --variant switches a variant instead");
    problems_.add(std::move(problems));
  }

  std::vector<Variant> with_switches(std::vector<Variant> chosen) {
    if (options_.switches.is_empty()) return chosen;
    std::vector<Variant> all;
    for (const Variant& variant : chosen) {
      SwitchedVariants made = switched_variants(variant, !switches_base_board(), options_.switches);
      if (made.problems.empty() && !has_open_values(variant)) notes_.add(made.variants.back());
      for (Problem& note : made.notes) notes_.add(std::move(note));
      for (const std::string& reason : made.unswitched) add_once(unswitched_, reason);
      problems_.add(std::move(made.problems));
      for (Variant& each : made.variants) all.push_back(std::move(each));
    }
    return all;
  }

  // Judges all, and keeps those that were asked for. Where very much is wrong it is the same in most
  // variants, and the others can wait until that is mended.
  std::vector<Variant> read_variants(const std::vector<VariantPatch>& patches) {
    const Node base = without_others(root_, variable_members());
    ProblemOrigins origins(base, problems_of);
    const std::vector<Setting> of_variants = settings_of_variants();
    std::vector<Variant> variants;
    // Faults that --set gives replace those of the file on purpose.
    const bool are_faults_untested = !keep_faults_of_file(base, patches) &&
                                     std::none_of(of_variants.begin(), of_variants.end(),
                                                  [](const Setting& each) { return each.first == "faults"; });
    notes_.add_unused(base, patches);
    std::size_t wrong = 0;
    bool has_recovery = false, has_choice_of_outcomes = false, lacks_choice_of_outcomes = false;
    for (const VariantPatch& patch : patches) {
      if (wrong > kMostProblems) break;
      std::vector<Problem> problems;
      notes_.add_removals(base, patch);
      const std::span<const Setting> settings =
          is_chosen(patch, patches) ? std::span<const Setting>(of_variants) : std::span<const Setting>();
      notes_.add_overridden(patch, settings);
      Node document = changed(base, patch.changes, settings, problems);
      std::optional<Variant> variant = read_variant(patch, Spot{document, {}, problems}, &lists_);
      origins.settle(problems, patch.changes, settings);
      name_settings(problems, options_.set);
      const bool are_others_valid = wrong == 0;
      wrong += problems.size();
      if (!switches_base_board() || !states_variants() || !is_chosen(patch, patches)) {
        problems_.add_of_variant(patch.name, std::move(problems));
      } else if (are_others_valid) {
        add_problems_of_base(std::move(problems));
      }
      if (!variant) continue;
      variant->document = std::move(document);
      if (!settings.empty() && states_variants()) {
        std::vector<Problem> none;
        variant->label_in_file = variant->label;
        variant->label =
            label_after_settings(*variant, changed(base, patch.changes, {}, none), patch.changes);
      }
      variant->doubts = doubts_of(base, *variant, settings);
      const Node* of_file = base.find("faults");
      variant->replaces_faults =
          of_file != nullptr && !of_file->items.empty() && patch.changes.find("faults") != nullptr;
      variant->leaves_faults_untested = are_faults_untested;
      if (!has_open_values(*variant)) notes_.add(*variant);  // a note could be about a stand-in
      const bool has_choice = has_job_with_several_outcomes(variant->board);
      (has_choice ? has_choice_of_outcomes : lacks_choice_of_outcomes) = true;
      has_recovery = has_recovery || expects_recovery(*variant);
      suspend_if_open(*variant);
      if (is_chosen(patch, patches)) variants.push_back(std::move(*variant));
    }
    // Several outcomes bring failing calls, which a variant must not escape by dropping an outcome.
    has_recovery = has_recovery || (has_choice_of_outcomes && lacks_choice_of_outcomes);
    for (Variant& variant : variants) variant.file_has_recovery = has_recovery;
    return variants;
  }

  // A level may let its player try what no product offers.
  void reject_settings(Scenario& scenario) {
    std::set<std::pair<Place, std::string>> seen;
    for (Variant& variant : scenario.variants) {
      if (has_open_values(variant)) continue;
      for (Problem& each : rejected_settings_of(variant)) {
        variant.doubts.push_back(each.path + ' ' + each.message);
        if (!seen.emplace(each.place, each.path).second) continue;
        notes_.add(each);
        scenario.rejected.push_back(std::move(each));
      }
    }
  }

  // Those of --set that are applied after a variant's patch.
  [[nodiscard]] std::vector<Setting> settings_of_variants() const {
    std::vector<Setting> settings;
    for (const Setting& setting : options_.set) {
      const std::string_view first = std::string_view(setting.first).substr(0, setting.first.find('.'));
      if (is_one_of(variable_members(), first)) settings.push_back(setting);
    }
    return settings;
  }

  static std::vector<Problem> problems_of(const Node& document) {
    std::vector<Problem> problems;
    read_variant({}, Spot{document, {}, problems}, nullptr);
    return problems;
  }

  static std::optional<Variant> read_variant(const VariantPatch& patch, const Spot& document,
                                             KnownLists* known) {
    const std::optional<Spot> goals = document.find(kGoals);
    const std::optional<Spot> search = document.find(kSearch);
    std::optional<Board> board = read_board(document, known);
    std::vector<Goal> goals_read = goals ? read_goals(*goals) : std::vector<Goal>();
    const SearchSettings settings = search ? read_search_settings(*search) : SearchSettings{};
    if (const std::optional<Spot> omitted = document.find(kNotModeledMember)) check_not_modeled(*omitted);
    if (!board) return std::nullopt;
    if (goals) check_effects(*goals, *board);
    if (const auto searched = search ? search->find(kGoals) : std::nullopt) check_effects(*searched, *board);
    add_implied_goals(goals_read, *board);
    Variant variant{patch, std::move(*board), std::move(goals_read), {}};
    variant.assume = settings.assume;
    const VariantHead& expectation = settings.expectation ? *settings.expectation : patch;
    variant.search_expects_miss = expectation.expect_miss;
    variant.search_expected_misses = expectation.expected_misses;
    return variant;
  }

  // A goal on an effect that no job has would always be met.
  static void check_effects(const Spot& goals, const Board& board) {
    const std::vector<std::string_view> names = effect_names(board);
    for (const Member& member : goals.node.members) {
      const MeasureKind* measure = find_measure_kind(member.name);
      if (measure != nullptr && measure->told_by == ToldBy::stale && !board.has_entities)
        goals.complain_name(member, "Nothing on this board can be stale; set \"entities\" on the producer.");
      if (measure != nullptr && measure->told_by == ToldBy::wrong_total && board.total_rows == 0)
        goals.complain_name(member,
                            R"(This board has no totals; set "entities" and "amount" on the producer.)");
      if (measure != nullptr && measure->told_by == ToldBy::below_minimum && !board.has_minimum)
        goals.complain_name(member, R"(This board has no minimum; set "minimum" on the producer.)");
      if (measure != nullptr && measure->told_by == ToldBy::wrong_outcome && !board.judges_outcomes)
        goals.complain_name(member,
                            R"(No outcome can be wrong here; list the allowed ones under "outcomes".)");
      if (const auto producers = producer_names(board); measure != nullptr && !measure->producer.empty() &&
                                                        !std::ranges::contains(producers, measure->producer))
        goals.complain_name(member,
                            "No producer named " + in_quotes(measure->producer) + " creates jobs; expected " +
                                choice_text(producers) + ".",
                            nearest_name(measure->producer, producers));
      if (measure == nullptr || measure->effect.empty()) continue;
      if (std::find(names.begin(), names.end(), measure->effect) != names.end()) continue;
      goals.complain_name(member, "No job on this board has the effect " + in_quotes(measure->effect) +
                                      "; expected " + choice_text(names) + ".");
    }
  }

  // `settings`: those of --set. Who sets all goals anew there means it.
  static std::vector<std::string> doubts_of(const Node& base, const Variant& variant,
                                            std::span<const Setting> settings) {
    std::vector<std::string> doubts, gone;
    const Node* of_file = base.find(kGoals);
    const Node* own = variant.document.find(kGoals);
    const bool are_set = std::any_of(settings.begin(), settings.end(),
                                     [](const Setting& setting) { return setting.first == kGoals; });
    for (std::size_t at = 0; of_file != nullptr && !are_set && at < of_file->members.size(); ++at) {
      const std::string& name = of_file->members[at].name;
      if (own != nullptr && own->find(name) != nullptr) continue;
      gone.push_back(in_quotes(name));
    }
    if (!gone.empty()) {
      doubts.push_back(std::string(gone.size() == 1 ? "the file's goal on " : "the file's goals on ") +
                       listed(gone) + (gone.size() == 1 ? " was" : " were") +
                       " removed (write \"any\" to accept every value)");
    }
    if (base.find("outcomes") != nullptr && variant.board.outcomes.empty())
      doubts.emplace_back(
          R"(the file's "outcomes" were removed (write "wrong_outcomes": "any" to accept every end state))");
    // Who says that duplicates may be any means it; who says it of the cost has said nothing yet.
    const bool any_written = std::any_of(variant.goals.begin(), variant.goals.end(), [](const Goal& goal) {
      return !goal.is_implied && (!goal.is_any() || goal.measure->told_by == ToldBy::duplicate);
    });
    if (!any_written && !has_default_goal_on_outcomes(variant) && doubts.empty())
      doubts.push_back("it has no goals; add one, such as \"duplicates\": \"none\"");
    for (const Goal& goal : variant.goals) {
      if (!goal.is_always_met(variant.board)) continue;
      doubts.push_back("every value meets its goal on " + in_quotes(goal.measure->name) +
                       "; write \"any\" if you intend that");
    }
    for (std::string& doubt : doubts_about_presets(variant.document)) doubts.push_back(std::move(doubt));
    return doubts;
  }

  Node root_;
  ReadOptions options_;
  std::map<std::string, std::string> written_paths_;  // of --set, by current path
  ProblemList problems_;
  NoteCollector notes_;
  std::vector<std::string> unswitched_;
  KnownLists lists_;
};

}  // namespace

std::string selection_of(const VariantHead& variant) {
  return variant.switch_arguments.empty() ? variant_words(variant.name) : variant.switch_arguments;
}

bool expects_recovery(const Variant& variant) {
  const auto allows_undone = [](const Goal& goal) {
    return goal.measure->told_by == ToldBy::undone && goal.met_by(1);
  };
  return !variant.board.schedulers.empty() ||
         std::any_of(variant.goals.begin(), variant.goals.end(), allows_undone) ||
         std::ranges::any_of(variant.board.handlers, &BoardHandler::compensates);
}

bool has_default_goal_on_outcomes(const Variant& variant) {
  return !variant.board.outcomes.empty() &&
         std::any_of(variant.goals.begin(), variant.goals.end(), [](const Goal& goal) {
           return goal.is_implied && goal.measure->told_by == ToldBy::wrong_outcome;
         });
}

Variant for_search(Variant variant) {
  const Node* search = variant.document.find(kSearch);
  if (search == nullptr) return variant;
  Node changes = empty_node(Node::Kind::object);
  if (const Node* goals = search->find(kGoals))
    changes.members.own().push_back({std::string(kGoals), goals->place, *goals});
  variant.document = merge_patch(std::move(variant.document), changes);
  std::vector<Member>& settings = variant.document.find(kSearch)->members.own();
  std::erase_if(settings, [](const Member& member) { return member.name != "assume"; });
  if (settings.empty())
    std::erase_if(variant.document.members.own(),
                  [](const Member& member) { return member.name == kSearch; });
  if (changes.members.empty()) return variant;
  std::vector<Problem> none;  // it was judged when the scenario was read
  const std::optional<Spot> goals = Spot{variant.document, {}, none}.find(kGoals);
  variant.goals = goals ? read_goals(*goals) : std::vector<Goal>();
  add_implied_goals(variant.goals, variant.board);
  suspend_if_open(variant);
  return variant;
}

std::expected<Scenario, std::vector<Problem>> read_scenario(std::string_view text,
                                                            const ReadOptions& options) {
  ParsedDocument document = parse_document(text);
  if (!document.root) {
    cut_to_error_limit(document.problems);
    return std::unexpected(std::move(document.problems));
  }
  return ScenarioReader(std::move(*document.root), options).read(std::move(document.problems));
}

}  // namespace ackboard
