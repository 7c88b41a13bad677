#include "cli/try_all.hpp"

#include <array>
#include <expected>
#include <map>
#include <ostream>
#include <set>

#include "cli/input.hpp"
#include "cli/progress.hpp"
#include "cli/try_output.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/unit_text.hpp"
#include "report/trial/try_table.hpp"
#include "report/trial/try_text.hpp"
#include "try/model/own_worker.hpp"
#include "try/model/simulated.hpp"
#include "try/services/sql/prepared_database.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"
#include "try/verdict.hpp"

namespace ackboard {
namespace {

std::string_view outcome_text(trial::Outcome outcome) {
  constexpr std::array<std::string_view, 4> kTexts{"holds", "twice", "lost", "did not hit"};
  return kTexts.at(static_cast<std::size_t>(outcome));
}

std::string real_outcome_text(const trial::TrialRow& row) {
  if (row.outcome == trial::Outcome::inconclusive && row.doubt != trial::Doubt::not_hit)
    return "inconclusive (" + printable(row.found) + ")";
  return std::string(outcome_text(row.outcome));
}

// How the same faults ended on both sides.
class BothColumns {
 public:
  BothColumns(const trial::TrialAnswer& answer, const std::vector<std::optional<trial::Outcome>>& simulated) {
    for (std::size_t row = 0; row < simulated.size(); ++row) {
      if (!simulated[row]) continue;
      ++compared_;
      const trial::Outcome outcome = answer.rows[row].outcome;
      ++real_[outcome];
      ++simulated_[*simulated[row]];
      if (outcome == *simulated[row]) continue;
      differences_ += "\n    " + answer.rows[row].name + ": " + real_outcome_text(answer.rows[row]) +
                      ", but simulated " + std::string(outcome_text(*simulated[row]));
    }
  }

  [[nodiscard]] bool agree() const { return compared_ > 0 && differences_.empty(); }
  [[nodiscard]] const std::string& differences() const { return differences_; }
  [[nodiscard]] std::string real() const { return text_of(real_); }
  [[nodiscard]] std::string simulated() const { return text_of(simulated_); }

 private:
  // "4 holds, 6 twice".
  static std::string text_of(const std::map<trial::Outcome, std::size_t>& counts) {
    std::string text;
    for (const auto& [outcome, count] : counts)
      text += (text.empty() ? "" : ", ") + std::to_string(count) + " " + std::string(outcome_text(outcome));
    return text.empty() ? "nothing to compare" : text;
  }

  std::size_t compared_ = 0;
  std::map<trial::Outcome, std::size_t> real_, simulated_;
  std::string differences_;
};

Json outcomes_json(const trial::TrialAnswer& answer) {
  Json outcomes = Json::object();
  for (const trial::TrialRow& row : answer.rows) outcomes[row.name] = outcome_text(row.outcome);
  return outcomes;
}

class BoardTrials {
 public:
  BoardTrials(trial::TrialOptions options, Console& console)
      : options_(std::move(options)), console_(console) {}

  void add(const std::string& file, const Variant& variant) {
    const trial::ProcessGuard folder;
    const trial::OwnWorker own = trial::own_worker_of(variant.board, folder.folder(), options_);
    const std::string name = file + ", " + variant.name;
    if (!own.why_not.empty()) {
      leave_out(name, own.why_not);
      return;
    }
    // Variants that differ in their faults alone are one board.
    const Json document = json_of(variant.document);
    if (!seen_.insert(document.at("board").dump() + document.at("links").dump()).second) return;
    const trial::TrialAnswer& answer = real_answer(own);
    if (answer.end != trial::TrialEnd::tried) {
      if (answer.end == trial::TrialEnd::interrupted) return;
      ++differ_;
      const std::string why = answer.trouble.empty() ? trial::why_incomplete(answer) : answer.trouble;
      failures_ += printable(name + ": " + why) + "\n" + quoted_output(answer.output);
      return;
    }
    if (!trial::does_each_job_once({document, own.part}, answer)) {
      leave_out(name, "the board duplicates or loses a job even without a fault");
      return;
    }
    const BothColumns both(answer, trial::simulate_faults({document, own.part}, answer));
    const std::string result = "real " + both.real() + "; simulated " + both.simulated();
    show_progress(name, result);
    if (!both.agree()) failures_ += printable(name) + ": " + result + both.differences() + "\n";
    record_["boards"].push_back({{"board", name},
                                 {"part", own.part},
                                 {"steps", own.steps},
                                 {"real", both.real()},
                                 {"simulated", both.simulated()}});
    ++(both.agree() ? agree_ : differ_);
  }

  // Writes the results so far to the file `record`, unless that name is empty.
  [[nodiscard]] std::expected<void, std::string> write(const std::string& record) const {
    if (record.empty()) return {};
    return write_whole_file(record, record_.dump(1) + "\n", FileKind::report);
  }

  // Prints the results. `is_complete`: every board had its turn.
  ExitStatus finish(bool is_complete) {
    const std::string boards = counted(agree_ + differ_, "board");
    std::string text;
    if (differ_ > 0) {
      text = "FAIL: the simulation differs from a real worker, or could not be compared, on " +
             std::to_string(differ_) + " of " + boards + ".\n\n" + failures_ + "\n" +
             fault_legend(console_.out_style.columns);
    } else if (!is_complete) {
      text = "INCONCLUSIVE: the comparison stopped after " + boards + ", with no difference so far.\n";
    } else if (agree_ == 0) {
      text = "Nothing was compared: the built-in worker supports none of these boards.\n";
    } else {
      text = "PASS: the simulator agrees with " + counted(answers_.size(), "real worker") + " on " + boards +
             ".\n";
    }
    if (!skipped_.empty()) text += "\nNot tested:\n";
    for (const auto& [why, count] : skipped_) text += "  - " + counted(count, "board") + ": " + why + "\n";
    console_.out << text;
    return differ_ > 0 ? ExitStatus::goal_missed : ExitStatus::all_met;
  }

 private:
  void leave_out(const std::string& board, const std::string& why) {
    record_["left_out"].push_back({{"board", board}, {"why", why}});
    ++skipped_[why];
    show_progress(board, "skipped, because " + why);
  }

  void show_progress(const std::string& board, const std::string& result) {
    if (console_.progress == ProgressShown::never) return;
    console_.error << printable(board) << ": " << result << std::endl;
  }

  // Boards whose workers do the same steps have one real worker.
  const trial::TrialAnswer& real_answer(const trial::OwnWorker& own) {
    const auto found = answers_.find(own.steps);
    if (found != answers_.end()) return found->second;
    const trial::TrialAnswer& answer = answers_[own.steps] = trial::run_trial(own.options);
    if (answer.end == trial::TrialEnd::tried)
      record_["workers"].push_back({{"steps", own.steps}, {"faults", outcomes_json(answer)}});
    return answer;
  }

  trial::TrialOptions options_;
  Console& console_;
  std::size_t agree_ = 0, differ_ = 0;
  std::string failures_;                        // the text for the boards that differ
  std::map<std::string, std::size_t> skipped_;  // boards, by reason
  std::set<std::string> seen_;
  std::map<std::string, trial::TrialAnswer> answers_;  // by steps
  Json record_ = {{"engine", kEngine},
                  {"workers", Json::array()},
                  {"boards", Json::array()},
                  {"left_out", Json::array()}};
};

struct RowsOfTrials {
  std::string database;
  ~RowsOfTrials() {
    if (!database.empty()) trial::forget_rows(database);
  }
};

}  // namespace

ExitStatus try_boards(const std::vector<std::string>& paths, const trial::TrialOptions& given,
                      const std::string& record, Console& console) {
  const InterruptWatch watch(kTrialStopTime);
  trial::TrialOptions options = given;
  options.interrupted = [] { return interrupted(); };
  if (trial::python_with_pika().empty())
    return report_bad_input(
        "the built-in worker of --all needs Python with pika (on Debian: apt-get install python3-pika)", "",
        Format::text, console);
  const GivenFiles given_files = files_of(paths);
  if (!given_files.empty.empty())
    return report_bad_input("there is no scenario in the folder " + in_quotes(given_files.empty.front()), "",
                            Format::text, console);
  const trial::PreparedDatabase database(options);
  if (interrupted()) return ExitStatus::interrupted;
  if (!database.ending().trouble.empty())
    return report_bad_input(database.ending().trouble, "", Format::text, console);
  options = database.options();
  options.settings["migrate"].clear();
  const RowsOfTrials rows{options.setting("database")};
  std::optional<trial::OwnBroker> broker;
  if (options.settings["broker"].empty()) {
    broker.emplace(options.interrupted);
    if (interrupted()) return ExitStatus::interrupted;
    if (!broker->trouble().empty()) {
      report_ending({trial::TrialEnd::bad_input, broker->trouble(), "", broker->output()}, console);
      return ExitStatus::bad_input;
    }
    options.settings["broker"] = trial::url_through(broker->address(), broker->address().port);
  }
  BoardTrials trials(options, console);
  for (const std::string& file : given_files.files) {
    const ScenarioFile read = read_scenario_file(file, {}, console);
    if (!read.scenario) {
      trials.finish(false);
      report_problems(read, read.problems, Format::text, console);
      return ExitStatus::bad_input;
    }
    for (const Variant& variant : read.scenario->variants) {
      trials.add(file, variant);
      if (const auto written = trials.write(record); !written)
        return report_bad_input(written.error(), "", Format::text, console);
      if (interrupted()) return worse(trials.finish(false), ExitStatus::interrupted);
    }
  }
  return trials.finish(true);
}

}  // namespace ackboard
