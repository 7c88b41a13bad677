#include "report/html/page_search.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "io/scenario/open_values.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/unit_text.hpp"
#include "report/html/html.hpp"
#include "verdict/enough_jobs.hpp"
#include "verdict/search/scenario_search.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostVariantsSearched = 8;
constexpr std::uint64_t kMostFaultsTimesJobs = 100'000;
// Races and margins cannot be counted beforehand, but each of their runs polls Context::spent.
constexpr std::uint64_t kMostPollsTimesJobs = 400'000;
constexpr std::uint64_t kLeastJobsOfAPoll = 10;  // a long outage makes a long run even with one job

bool is_quick_to_search(const Board& board, const SearchOptions& options) {
  // Each job has at least one fault, so this saves counting them on a large board.
  if (std::uint64_t{board.jobs} * board.jobs > kMostFaultsTimesJobs) return false;
  return count_single_faults(board, options).value_or(0) * board.jobs <= kMostFaultsTimesJobs;
}

// The number of jobs that each poll counts for. Returns nothing if the board is too large.
std::optional<std::uint64_t> jobs_of_a_poll(const Variant& variant, const SearchOptions& options) {
  if (!is_quick_to_search(variant.board, options)) return std::nullopt;
  const std::optional<Variant> burst = with_enough_jobs(variant, options.seed);
  if (burst && !is_quick_to_search(burst->board, options)) return std::nullopt;
  return std::max<std::uint64_t>({kLeastJobsOfAPoll, variant.board.jobs, burst ? burst->board.jobs : 0});
}

std::string search_paragraph(const std::string& text) { return "<p>" + html_text(text) + "</p>"; }

std::string search_list(const std::vector<std::string>& items) {
  std::string html;
  for (const std::string& item : items) html += "<li>" + html_text(printable(item)) + "</li>";
  return html.empty() ? html : "<ul>" + html + "</ul>";
}

std::string search_verdict_html(const std::string& verdict, const std::string& text) {
  return "<p><span class=\"verdict " + verdict +
         R"("><svg viewBox="0 0 16 16" aria-hidden="true"><use href="#)" + verdict + "\"/></svg>" + verdict +
         "</span>: " + html_text(text) + "</p>";
}

std::string passed_search_html(const JudgedSearch& judged, const Assumptions& assumed) {
  const SearchResult& result = judged.result;
  std::string tried = "no goal is violated by " + schedules_text(result.depths.back().schedules, 1);
  if (result.timings.safe > 0)
    tried += ", nor by " + rounded_text(Quantity::count, static_cast<std::int64_t>(result.timings.safe)) +
             " races and other timings";
  std::vector<std::string> margins;
  for (const ExplainedMargin& margin : judged.margins) {
    if (margin.safe_up_to < kLongestMargin || !margin.harm.empty())
      margins.push_back(margin_sentence(margin));
  }
  if (margins.size() < judged.margins.size())
    margins.push_back("The search found no " + std::string(margins.empty() ? "" : "other ") + "limit below " +
                      exact_text(kLongestMargin) + ".");
  const auto length = [](std::optional<Duration> duration) { return exact_text(duration.value_or(0s)); };
  return search_verdict_html("pass", tried + ".") + search_list(margins) +
         "<p class=\"note\">The search assumed outages of up to " + length(assumed.outage) +
         ", pauses of up to " + length(assumed.pause) + ", client retries within " +
         length(assumed.retry_within) + " and redrives within " + length(assumed.redrive_within) + ".</p>";
}

std::string failed_search_html(const VariantSearch& searched, const ScenarioSearch& whole) {
  const BrokenGoal& broken = searched.broken.front();
  const Board& board = searched.variant->board;
  std::string text = missed_words(broken, board, whole);
  if (searched.variant != searched.stated.get())
    text = "with " + std::to_string(board.jobs) + " jobs at once, " + text;
  std::string html = search_verdict_html("fail", text) + search_list(broken.faults);
  for (const std::string& cause : broken.causes) html += "<p>" + sentence_html(printable(cause)) + "</p>";
  return html;
}

std::string unsearched_html(const std::string& why, const std::string& command) {
  return "<p>" + why + " To search it, run <code>" + html_text(command) + "</code>.</p>";
}

std::string variant_search_html(const Variant& stated, std::uint64_t seed, const std::string& command) {
  if (has_open_values(stated)) return search_paragraph("No search ran, because values are still open.");
  Scenario alone;
  alone.seed = seed;
  alone.variants = {stated};
  ScenarioSearch search = plan_search(alone, {.most_faults = 1, .takes_all_variants = true}, {});
  if (!search.problems.empty())
    return search_paragraph("No search ran, because the scenario gives it no goal to check.");
  const VariantSearch& searched = search.variants.front();
  const SearchOptions options = options_for(*searched.stated, search.options);
  const std::optional<std::uint64_t> jobs = jobs_of_a_poll(*searched.stated, options);
  if (!jobs)
    return unsearched_html("No search ran, because this board is too large to search for a page.", command);
  std::uint64_t work = 0;
  run_search(search,
             {.spent = [&](std::int64_t /*percent*/) { return (work += *jobs) > kMostPollsTimesJobs; }});
  // A search that was stopped can have doubts that a complete one would not have.
  const bool is_stopped = work > kMostPollsTimesJobs && searched.broken.empty();
  switch (is_stopped ? Conclusion::incomplete : conclusion_of(searched)) {
    case Conclusion::pass:
      return passed_search_html(searched, options.assumed(searched.stated->board));
    case Conclusion::fail:
      return failed_search_html(searched, search);
    case Conclusion::inconclusive:
      return search_paragraph("The search is inconclusive, because:") + search_list(searched.doubts);
    case Conclusion::incomplete:
    case Conclusion::error:
      break;
  }
  return unsearched_html("The search did not finish, so it has no result.", command);
}

}  // namespace

std::string search_section_html(const Scenario& scenario, const ScenarioResult& result,
                                const std::string& file, const ReadOptions& read) {
  // A page is published, so it does not name the author's folders.
  const std::string name = file == "-" ? "FILE" : std::filesystem::path(file).filename().string();
  std::string html;
  std::size_t searched = 0;
  for (std::size_t at = 0; at < result.variants.size(); ++at) {
    if (conclusion_of(result.variants[at]) != Conclusion::pass) continue;
    const Variant& variant = scenario.variants[at];
    std::string command = replay_command(name, variant.name, scenario.seed, read.set, "search");
    command = (command.empty() ? "ackboard search FILE" : command) + " --faults 1";
    html += "<div>";
    if (result.variants.size() > 1)
      html += "<h3>" + html_text(printable(result.variants[at].title())) + "</h3>";
    html += ++searched <= kMostVariantsSearched
                ? variant_search_html(variant, scenario.seed, command)
                : unsearched_html("No search ran, because the page has too many variants.", command);
    html += "</div>\n";
  }
  return html;
}

}  // namespace ackboard
