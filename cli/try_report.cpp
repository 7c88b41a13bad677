#include "cli/try_report.hpp"

#include <array>
#include <ostream>
#include <sstream>
#include <utility>

#include "cli/json.hpp"
#include "cli/shell_words.hpp"
#include "cli/try_text.hpp"
#include "levels/files/whole_file.hpp"

namespace ackboard {
namespace {

std::string_view outcome_name(trial::Outcome outcome) {
  constexpr std::array<std::string_view, 4> kNames{"holds", "twice", "lost", "inconclusive"};
  return kNames.at(static_cast<std::size_t>(outcome));
}

Json row_json(const trial::TrialRow& row) {
  Json json = {{"fault", row.name}, {"outcome", outcome_name(row.outcome)}, {"found", row.found}};
  json["on_the_board"] = row.simulated ? Json(outcome_name(*row.simulated)) : Json();
  return json;
}

Json story_json(const trial::TrialRow& row) {
  Json story = Json::array();
  for (const trial::StoryLine& line : row.story)
    story.push_back({{"at_s", static_cast<double>(line.at.count()) / 1e6}, {"text", line.text}});
  return story;
}

std::string json_of_trial(const TrialReport& report) {
  const trial::TrialAnswer& answer = report.answer;
  Json json = {{"schema_version", kSchemaVersion},
               {"engine", kEngine},
               {"status", static_cast<int>(report.status)},
               {"answer", answer.trouble.empty() ? trial_verdict(answer) : answer.trouble}};
  json["faults"] = Json::array();
  for (const trial::TrialRow& row : answer.rows) json["faults"].push_back(row_json(row));
  json["pairs"] = Json::array();
  for (const trial::TrialRow& row : answer.pairs) json["pairs"].push_back(row_json(row));
  json["many_at_once"] = answer.crowd ? Json(answer.crowd->found) : Json();
  json["advice"] = trial_advice(answer);
  json["not_seen"] = answer.notes;
  json["handler"] = report.board.design ? report.board.design->steps : Json();
  if (!report.options.fault.empty() && !answer.rows.empty()) json["story"] = story_json(told_row(answer));
  std::ostringstream text;
  write_json(text, json);
  return text.str();
}

// The words that try one fault again.
std::string replay_of(const TrialReport& report, const trial::TrialRow& row) {
  const trial::TrialOptions& options = report.options;
  std::string words = "ackboard try";
  std::vector<std::pair<std::string, std::string>> given{
      {"--webhook", options.webhook},   {"--queue", options.queue},     {"--broker", options.broker},
      {"--database", options.database}, {"--payload", options.payload}, {"--effects", options.effects}};
  for (const auto& [name, value] : options.environment) given.emplace_back("--env", name + "=" + value);
  if (options.jobs != trial::TrialOptions{}.jobs) given.emplace_back("--jobs", std::to_string(options.jobs));
  if (options.replicas != 0) given.emplace_back("--replicas", std::to_string(options.replicas));
  if (options.wait.count() != 0) given.emplace_back("--wait", std::to_string(options.wait.count()) + "ms");
  for (const auto& [name, value] : given) {
    if (!value.empty()) words += " " + name + " " + shell_word(without_passwords(value));
  }
  words += " --fault " + shell_word(row.name) + " --";
  for (const std::string& word : options.command) words += " " + shell_word(without_passwords(word));
  return words;
}

Check check_of(const TrialReport& report, const trial::TrialRow& row) {
  Check check;
  check.name = row.name;
  check.message = row.found;
  if (row.outcome == trial::Outcome::holds) return check;
  check.outcome =
      row.outcome == trial::Outcome::inconclusive ? Check::Outcome::faulty : Check::Outcome::failed;
  check.cause = trial::fault_sentence(row.faults, report.answer.transport) + ".";
  check.replay = replay_of(report, row);
  return check;
}

// As the reports of `ackboard run` have it: the guest is a variant, and each fault a check.
Report report_of_run(const TrialReport& report) {
  ReportedVariant guest;
  guest.result.name = guest.result.label = "your consumer";
  for (const trial::TrialRow& row : report.answer.rows) guest.checks.push_back(check_of(report, row));
  for (const trial::TrialRow& row : report.answer.pairs) guest.checks.push_back(check_of(report, row));
  if (report.answer.crowd) {
    guest.checks.push_back({.name = "many payments at once",
                            .outcome = Check::Outcome::failed,
                            .message = report.answer.crowd->found});
  }
  if (report.answer.shares_transactions) {
    guest.checks.push_back({.name = "a transaction for each payment",
                            .outcome = Check::Outcome::faulty,
                            .message = "two handlers were in one transaction"});
  }
  if (!report.answer.trouble.empty())
    guest.checks.push_back(
        {.name = "can be tried", .outcome = Check::Outcome::faulty, .message = report.answer.trouble});
  ReportedFile file{
      .file = report.file, .name = report.file, .status = report.status, .scenario = "ackboard try"};
  file.variants.push_back(std::move(guest));
  return {report.status, {std::move(file)}};
}

std::string fenced(const std::string& language, const std::string& text) {
  return "```" + language + "\n" + text + "```\n";
}

std::string markdown_of_trial(const TrialReport& report) {
  const trial::TrialAnswer& answer = report.answer;
  const bool is_fine = report.status == ExitStatus::all_met;
  std::string text = "<!-- ackboard report -->\n## " + std::string(is_fine ? "✅" : "❌") +
                     " Ackboard: " + (answer.trouble.empty() ? trial_verdict(answer) : answer.trouble) +
                     "\n\n";
  if (answer.rows.size() > 1) text += fenced("", trial_table(answer, {})) + "\n";
  for (const std::string& advice : trial_advice(answer)) text += "- " + advice + "\n";
  for (const std::string& note : answer.notes) text += "- " + note + "\n";
  if (!report.options.fault.empty() && !answer.rows.empty())
    text += "\n" + fenced("mermaid", trial_diagram(told_row(answer), answer.transport));
  return text;
}

std::string csv_field(const std::string& text) {
  if (text.find_first_of(",\"\n") == std::string::npos) return text;
  std::string quoted = "\"";
  for (const char letter : text) quoted += letter == '"' ? std::string("\"\"") : std::string(1, letter);
  return quoted + "\"";
}

// It begins as the one of `ackboard run`.
std::string csv_of_trial(const TrialReport& report) {
  std::string text = "engine,file,scenario,variant,verdict,fault,found,on_the_board\n";
  std::vector<trial::TrialRow> crowd;
  if (report.answer.crowd) crowd.push_back(*report.answer.crowd);
  for (trial::TrialRow& row : crowd) row.name = "many payments at once";
  for (const std::vector<trial::TrialRow>* const rows :
       {&report.answer.rows, &report.answer.pairs, &std::as_const(crowd)}) {
    for (const trial::TrialRow& row : *rows) {
      const std::string simulated = row.simulated ? std::string(outcome_name(*row.simulated)) : "";
      text += std::string(kEngine) + "," + csv_field(report.file) + ",ackboard try,your consumer," +
              std::string(outcome_name(row.outcome)) + "," + csv_field(row.name) + "," +
              csv_field(row.found) + "," + simulated + "\n";
    }
  }
  return text;
}

std::string text_of(const TrialReport& report, const ReportFormat& format) {
  if (format.name == "json") return json_of_trial(report);
  if (format.name == "markdown") return markdown_of_trial(report);
  if (format.name == "csv") return csv_of_trial(report);
  return format.text(report_of_run(report));
}

}  // namespace

std::vector<std::string> write_trial_reports(const TrialReport& report,
                                             const std::vector<ReportTarget>& targets, std::ostream& out) {
  return write_reports(
      targets, [&report](const ReportFormat& format) { return text_of(report, format); }, out);
}

}  // namespace ackboard
