#include "report/trial/try_page.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "io/files/embedded.hpp"
#include "io/text/quoted_text.hpp"
#include "report/html/figure_html.hpp"
#include "report/html/html.hpp"
#include "report/trial/try_baseline.hpp"
#include "report/trial/try_places.hpp"
#include "report/trial/try_questions.hpp"
#include "report/trial/try_text.hpp"
#include "report/trial/try_transcript.hpp"
#include "try/core/faults.hpp"
#include "try/problems.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kTrialStyle = R"(
:root{--bg:#fff;--panel:#f5f6f8;--ink:#15181d;--soft:#5b626e;--line:#d9dde3}
@media screen and (prefers-color-scheme:dark){:root{--bg:#111418;--panel:#1a1e24;--ink:#eceef2;--soft:#a3abb8;--line:#323843}}
body{margin:2rem auto;padding:0 1rem;max-width:56rem;background:var(--bg);color:var(--ink);font:1rem/1.5 system-ui,sans-serif;overflow-wrap:anywhere}
h1{font-size:1.75rem;line-height:1.2}
h2{margin-top:2.5rem;padding-top:1rem;border-top:1px solid var(--line);font-size:1.25rem}
h3{margin-bottom:.4rem;font-size:1rem}
table{width:100%;border-collapse:collapse}
th,td{padding:.35rem .6rem;border:1px solid var(--line);text-align:left;vertical-align:top}
th{width:36%;background:var(--panel);font-weight:500}
td,pre{font:.875rem/1.5 ui-monospace,monospace}
pre{padding:.6rem;overflow-x:auto;background:var(--panel)}
pre code{white-space:pre-wrap}
mark{background:#d3303033;color:inherit;font-weight:600}
summary{margin:1rem 0 .5rem;cursor:pointer}
)";

// Everything that the consumer sent or stored passes through here.
std::string element(const std::string& tag, const std::string& text) {
  return "<" + tag + ">" + html_text(printable(text)) + "</" + tag + ">\n";
}

std::string list_html(const std::string& title, const std::vector<std::string>& items) {
  if (items.empty()) return "";
  std::string html = title + "<ul>\n";
  for (const std::string& item : items) html += element("li", item);
  return html + "</ul>\n";
}

// Shows only files below the working directory. A value that looks like a key is masked.
std::string source_excerpt(const trial::CodeLine* main, const trial::TrialOptions& options) {
  constexpr std::uint32_t kContext = 3;
  constexpr std::size_t kLongestLine = 300;
  std::error_code missing;
  if (main == nullptr || main->file.starts_with('/') || main->file.find("../") != std::string::npos ||
      !std::filesystem::is_regular_file(main->file, missing))
    return "";
  std::ifstream file(main->file);
  std::string html, line;
  for (std::uint32_t number = 1; number <= main->line + kContext && std::getline(file, line); ++number) {
    if (number + kContext < main->line) continue;
    if (line.size() > kLongestLine) return "";  // minified
    std::erase(line, '\r');
    std::ranges::replace(line, '\t', ' ');
    const std::string text = padded(std::to_string(number), 5) +
                             trial::without_secrets(options, trial::without_secret_literals(line));
    html += element(number == main->line ? "mark" : "span", text);
  }
  return html.empty() ? "" : element("h3", line_text(*main)) + "<pre>" + html + "</pre>\n";
}

std::string table_row(const std::string& head, const std::string& value) {
  return "<tr>" + element("th", head) + element("td", value) + "</tr>\n";
}

std::string tested_html(const TrialReport& report) {
  const std::string command =
      report.replay.first + (report.answer.is_quick ? "--quick " : "") + report.replay.second.substr(1);
  std::map<trial::FaultAction, std::pair<std::size_t, std::size_t>> counts;  // passed, and all
  for (const trial::TrialRow& row : report.answer.rows) {
    auto& [passed, all] = counts[row.faults.front().action];
    if (row.outcome == trial::Outcome::holds) ++passed;
    ++all;
  }
  std::string html = element("h2", "What was tested") + "<pre>" + element("code", command) + "</pre>\n";
  if (trial::sends_default_event(report.options))
    html += element("p", "The event was the default, Stripe's payment_intent.succeeded.");
  html += "<table>\n";
  for (const auto& [action, count] : counts) {
    const trial::ActionWords words = trial::action_words(action);
    html += table_row(std::string(words.name).append(": ").append(words.meaning),
                      std::to_string(count.first) + " of " + std::to_string(count.second) + " passed");
  }
  html += "</table>\n<details><summary>The result of each run</summary><table>\n";
  for (const trial::TrialRow* const row : trial::runs_of(report.answer))
    html += table_row(trial::run_name(report.answer, *row),
                      row->outcome == trial::Outcome::holds ? "passed" : row->found);
  return html + "</table></details>\n";
}

// The start of each line, up to its colon, heads a row.
std::string lines_table(const std::string& title, const std::vector<std::string>& lines) {
  if (lines.empty()) return "";
  std::string html = element("h3", title) + "<table>\n";
  for (const std::string& line : lines) {
    const std::size_t colon = std::min(line.size(), line.find(": "));
    html += colon == line.size() ? "<tr><th colspan=\"2\">" + html_text(printable(line)) + "</th></tr>\n"
                                 : table_row(line.substr(0, colon), line.substr(colon + 2));
  }
  return html + "</table>\n";
}

std::string_view icon_of(trial::Party party) {
  if (party == trial::Party::source) return "broker";
  if (party < trial::Party::first_service) return "worker";
  if (party == trial::party_at(trial::MomentKind::charged)) return "payment_provider";
  const bool is_database = party == trial::party_at(trial::MomentKind::committed) ||
                           party == trial::party_at(trial::MomentKind::written);
  return is_database ? "database" : "service";
}

SequenceRow diagram_row(const trial::StoryLine& line, const std::vector<trial::Party>& parties) {
  using Kind = trial::StoryLine::Kind;
  const auto lane = [&](trial::Party party) {
    return static_cast<std::size_t>(std::ranges::find(parties, party) - parties.begin());
  };
  const bool is_arrow = line.kind == Kind::crossing;
  SequenceRow row;
  if (is_arrow)
    row.kind = line.crossing.from < trial::Party::first_service ? SequenceRow::Kind::message
                                                                : SequenceRow::Kind::response;
  row.at = kStart + line.at;
  row.from = lane(line.crossing.from);
  row.to = is_arrow ? lane(line.crossing.to) : row.from;
  row.text = printable(is_arrow ? line.crossing.what : line.text);
  if (!line.location.empty()) {  // a lane is too narrow for the folders
    const std::string where = printable(line_text(line.location.front()));
    row.text += " [" + where.substr(where.rfind('/') + 1) + "]";
  }
  if (line.kind == Kind::fault) row.mark = RowMark::fault;
  if (line.kind == Kind::trouble) row.mark = RowMark::damage;
  row.is_lost = !line.arrives;
  return row;
}

// Leaves out the payments that no fault hit and that ended well, and the middle of a long trace.
std::vector<trial::StoryLine> lines_to_draw(const trial::TrialRow& row) {
  std::vector<trial::StoryLine> lines = with_short_output(row.story, 1);
  const bool has_rival = std::ranges::any_of(row.faults, [](const trial::TrialFault& each) {
    return trial::is_race(each.action) || trial::is_extra(each.action) || trial::is_sigterm(each.action);
  });
  std::erase_if(lines, [&](const trial::StoryLine& line) {
    if (!line.moment || has_rival || row.broken_jobs.empty()) return false;
    const std::uint32_t job = line.moment->job;
    return std::ranges::count(row.broken_jobs, job) == 0 &&
           std::ranges::none_of(row.faults,
                                [&](const trial::TrialFault& each) { return each.moment.job == job; });
  });
  // The damage in a store shows only in the end state.
  constexpr auto kTrouble = trial::StoryLine::Kind::trouble;
  if (trial::is_break(row.outcome) && !lines.empty() &&
      std::ranges::count(lines, kTrouble, &trial::StoryLine::kind) == 0)
    lines.push_back(
        {lines.back().at, row.found, kTrouble, {trial::Party::consumer, trial::Party::consumer, ""}});
  return lines;
}

std::string trace_figure(const trial::TrialRow& row, const trial::SourceKind& source) {
  constexpr std::size_t kFirstRows = 70, kLastRows = 20;
  const std::vector<trial::StoryLine> lines = lines_to_draw(row);
  if (std::ranges::count(lines, trial::StoryLine::Kind::crossing, &trial::StoryLine::kind) == 0) return "";
  std::set<trial::Party> used;
  for (const trial::StoryLine& line : lines) used.insert({line.crossing.from, line.crossing.to});
  const std::vector<trial::Party> parties(used.begin(), used.end());
  Sequence sequence;
  sequence.headline = sequence.cause = "Result: " + row.found + ".";
  for (const trial::Party party : parties)
    sequence.lanes.push_back({std::string(party_name(party, source)), "", icon_of(party)});
  for (const trial::StoryLine& line : lines) sequence.rows.push_back(diagram_row(line, parties));
  if (lines.size() > kFirstRows + kLastRows + 1) {
    const auto gap = sequence.rows.erase(sequence.rows.begin() + kFirstRows, sequence.rows.end() - kLastRows);
    sequence.rows.insert(gap,
                         {.text = std::to_string(lines.size() - kFirstRows - kLastRows) + " more events"});
  }
  for (std::size_t at = 0; at < sequence.rows.size(); ++at) sequence.rows[at].step = at;
  return element("h3", "What happened") + sequence_html(sequence);
}

std::string run_html(const TrialReport& report, const trial::TrialRow& row, const std::string& advice) {
  const trial::TrialAnswer& answer = report.answer;
  return element("h2", trial::run_name(answer, row)) + element("p", run_explanation(answer, row)) + advice +
         lines_table("Where", place_lines(row)) + source_excerpt(main_line(row), report.options) +
         lines_table("What differs", trial::is_break(row.outcome)
                                         ? trial::cause_of_failure(answer, row).evidence
                                         : row.evidence) +
         trace_figure(row, *answer.source);
}

std::string runs_html(const TrialReport& report) {
  const trial::TrialAnswer& answer = report.answer;
  std::string html;
  for (const trial::Cause& cause : trial::problems_of(answer))
    html += run_html(report, *cause.runs.front(),
                     list_html(element("h3", "Also damaged"), cause.unnamed_damage) +
                         element("p", "Cause: " + cause.text) + list_html(element("h3", "Fix"), cause.fixes));
  for (const trial::TrialRow* const row : trial::unconfirmed_damage(answer))
    html += run_html(report, *row, element("p", "This damage is unconfirmed."));
  if (!html.empty()) return html;
  std::string advice = list_html(element("h3", "Fix"), trial::advice_for(answer));
  if (const trial::TrialRow* const row = trial::decisive_run(answer)) return run_html(report, *row, advice);
  if (!answer.is_one_fault) return advice;
  return advice + element("h2", told_row(answer).name) + trace_figure(told_row(answer), *answer.source);
}

}  // namespace

std::string html_of_trial(const TrialReport& report) {
  const trial::TrialAnswer& answer = report.answer;
  const bool has_run = answer.trouble.empty() || answer.has_runs();
  const std::string title = has_run ? trial::verdict_line(answer) : "Ackboard could not test your consumer.";
  const std::span<const EmbeddedFile> files = page_files();
  std::string html =
      "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"generator\" content=\"" +
      html_text(kEngine) + "\">\n<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n" +
      element("title", title) + "<style>";
  html.append(std::ranges::find(files, "figure", &EmbeddedFile::name)->text).append(kTrialStyle);
  html += "</style>\n" + element("h1", title);
  if (!answer.trouble.empty()) html += element("p", "Error: " + answer.trouble);
  if (!answer.transcript.empty())
    html += "<pre>" + html_text(transcript_text(answer.transcript, {})) + "</pre>\n";
  const std::string effects = list_html(element("h2", kEffectsTitle), effect_phrases(answer));
  if (!answer.has_runs()) return html + effects;
  html += list_html(element("h2", "Baseline"), baseline_lines(answer)) + runs_html(report) +
          list_html(element("h2", kEntriesTitle), entry_lines(answer));
  html += tested_html(report);
  return html + list_html(element("h2", "Notes"), answer.notes) + effects +
         list_html(element("h2", "Compared"), answer.compared) +
         list_html(element("h2", "Ignored"), answer.ignored) +
         list_html(element("h2", "Not tested"), untested(answer));
}

}  // namespace ackboard
