#include <algorithm>
#include <cmath>

#include "cli/report/formats.hpp"
#include "cli/result_text.hpp"
#include "cli/sweep/sweep_output.hpp"
#include "cli/sweep/sweep_row.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

std::string share_text(const Json& share) {
  return rounded_text(Quantity::ratio, std::llround(share.get<double>() * 1e9));
}

// "16 (0.493% to 1.3%)", "0 (under 0.192%)".
std::string count_with_rate(const Json& count, const Json& interval) {
  std::string text = number_text(count.get<std::uint64_t>());
  if (interval.is_null()) return text;
  const std::string high = share_text(interval.at("high"));
  return text + (count == 0 ? " (under " + high : " (" + share_text(interval.at("low")) + " to " + high) +
         ")";
}

bool has_variants(const Json& sweep) {
  const Json& rows = sweep.at("rows");
  return std::any_of(rows.begin(), rows.end(),
                     [&rows](const Json& row) { return row.at("variant") != rows[0].at("variant"); });
}

std::string row_settings(const Json& sweep, const Json& row) {
  std::vector<std::string> settings;
  if (has_variants(sweep)) settings.push_back("variant " + row.at("variant").get<std::string>());
  for (std::size_t at = 0; at < sweep.at("paths").size(); ++at)
    settings.push_back(short_path(sweep.at("paths")[at]) + " = " + row.at("values")[at].get<std::string>());
  return listed(settings);
}

std::string measure_cell(const Json& row, const std::string& name) {
  if (!row.at("measures").contains(name)) return "-";
  const Json& measure = row.at("measures").at(name);
  const std::string text = measure.contains("total")
                               ? count_with_rate(measure.at("total"), measure.value("per_job", Json()))
                               : measure.at("text").get<std::string>();
  return measure.at("met") ? text : text + " !";
}

void add_reasons(const Json& sweep, std::vector<std::string>& remarks) {
  constexpr std::size_t kMostReasons = 5;
  std::vector<std::string> seen;
  for (const Json& row : sweep.at("rows")) {
    for (const Json& reason : row.at("reasons")) {
      if (seen.size() == kMostReasons ||
          std::find(seen.begin(), seen.end(), reason.get<std::string>()) != seen.end())
        continue;
      seen.push_back(reason.get<std::string>());
      remarks.push_back("The first row with this problem has " + row_settings(sweep, row) + ": " +
                        seen.back() + ".");
    }
  }
}

std::string csv_number(const Json& number) { return number.is_null() ? "" : number.dump(); }

std::string csv_interval(const Json& interval) {
  return interval.is_null() ? ",," : "," + interval.at("low").dump() + "," + interval.at("high").dump();
}

}  // namespace

std::string short_path(const Json& path) {
  const auto text = path.get<std::string>();
  return text.starts_with("board.") ? text.substr(text.find('.') + 1) : text;
}

std::vector<SweepColumn> sweep_columns(const Json& sweep) {
  std::vector<SweepColumn> columns;
  for (const Json& row : sweep.at("rows")) {
    for (const auto& item : row.at("measures").items()) {
      const Json& measure = item.value();
      const auto is_it = [&item](const SweepColumn& column) { return column.name == item.key(); };
      if ((!measure.at("implied") || !measure.at("met")) &&
          std::none_of(columns.begin(), columns.end(), is_it))
        columns.push_back({item.key(), measure.at("label").get<std::string>()});
    }
  }
  return columns;
}

std::string sweep_headline(const Json& sweep) {
  const Json& rows = sweep.at("rows");
  const auto passing = static_cast<std::uint64_t>(
      std::count_if(rows.begin(), rows.end(), [](const Json& row) { return row.at("verdict") == "pass"; }));
  std::string text = sweep.at("scenario").get<std::string>() + ": " + number_text(passing) + " of " +
                     counted(rows.size(), "row") + (passing == 1 ? " passes." : " pass.");
  if (sweep.at("best").is_null()) {
    if (passing == 0 || sweep.at("minimize").is_null()) return text;
    return text + " None of them has a value for " + sweep.at("minimize").get<std::string>() + ".";
  }
  const Json& best = rows[sweep.at("best").get<std::size_t>()];
  return text + " The best for " + sweep.at("minimize").get<std::string>() + " has " +
         row_settings(sweep, best) + ".";
}

std::vector<std::vector<std::string>> sweep_table(const Json& sweep) {
  const std::vector<SweepColumn> columns = sweep_columns(sweep);
  const bool with_variants = has_variants(sweep), with_seeds = sweep.at("seeds") > 1;
  std::vector<std::vector<std::string>> table(1);
  if (with_variants) table[0].emplace_back("variant");
  for (const Json& path : sweep.at("paths")) table[0].push_back(short_path(path));
  table[0].emplace_back("result");
  if (with_seeds) table[0].emplace_back("failed seeds");
  for (const SweepColumn& column : columns) table[0].push_back(column.label);
  for (const Json& row : sweep.at("rows")) {
    const bool is_best = sweep.at("best") == table.size() - 1;
    std::vector<std::string>& cells = table.emplace_back();
    if (with_variants) cells.push_back(row.at("variant").get<std::string>());
    for (const Json& value : row.at("values")) cells.push_back(value.get<std::string>());
    cells.push_back(is_best ? "pass, best" : row.at("verdict").get<std::string>());
    if (with_seeds) cells.push_back(count_with_rate(row.at("failed_seeds"), row.at("per_seed")));
    for (const SweepColumn& column : columns) cells.push_back(measure_cell(row, column.name));
  }
  return table;
}

std::vector<std::string> sweep_remarks(const Json& sweep) {
  const Json& rows = sweep.at("rows");
  const auto seeds = sweep.at("seeds").get<std::uint64_t>();
  const auto any_row = [&rows](auto test) { return std::any_of(rows.begin(), rows.end(), test); };
  std::vector<std::string> remarks;
  if (any_row([](const Json& row) { return row.at("verdict") == "fail"; }))
    remarks.emplace_back("\"!\" marks a violated goal.");
  if (seeds > 1) {
    remarks.push_back("A row passes only if all " + number_text(seeds) +
                      " seeds pass. Counts of harm are totals; other measures show the worst seed.");
  }
  if (any_row([](const Json& row) { return row.at("random").get<bool>(); })) {
    const bool is_same = !any_row([&rows](const Json& row) { return row.at("jobs") != rows[0].at("jobs"); });
    const std::string jobs =
        is_same ? ", of " + number_text(rows[0].at("jobs").get<std::uint64_t>()) + " jobs" : "";
    remarks.push_back("Parentheses give the 95% confidence interval of the rate per job" + jobs +
                      (seeds > 1 ? ", or per seed" : "") + ". A count of 0 does not mean never.");
    if (seeds == 1)
      remarks.emplace_back("The result depends on random numbers. Add --seeds 100 to try more seeds.");
  }
  add_reasons(sweep, remarks);
  remarks.emplace_back("Only the file's own faults were injected. Check your choice with `ackboard search`.");
  return remarks;
}

std::string sweep_text(const Json& sweep, const Style& style) {
  std::vector<std::vector<std::string>> table = sweep_table(sweep);
  std::vector<std::size_t> widths(table[0].size());
  for (std::vector<std::string>& line : table) {
    for (std::size_t at = 0; at < line.size(); ++at) {
      line[at] = printable(line[at]);
      widths[at] = std::max(widths[at], display_width(line[at]));
    }
  }
  std::string text =
      verdict_paragraph(ExitStatus{sweep.at("status").get<int>()}, printable(sweep_headline(sweep)), style) +
      '\n';
  for (const std::vector<std::string>& cells : table) {
    std::string line;
    for (std::size_t at = 0; at < cells.size(); ++at) line += padded(cells[at], widths[at] + kColumnGap);
    text += without_end_spaces(line) + '\n';
    if (&cells == table.data()) text += std::string(display_width(line) - kColumnGap, '-') + '\n';
  }
  std::vector<std::string> remarks = sweep_remarks(sweep);
  for (std::string& remark : remarks) remark = printable(remark);
  return text + titled_list("Notes:", remarks, style);
}

std::string sweep_csv(const Json& sweep) {
  const std::vector<SweepColumn> columns = sweep_columns(sweep);
  const auto is_counted = [](const SweepColumn& column) {
    return is_count_of_harm(*find_measure_kind(column.name));
  };
  std::string text = "engine,file,scenario,variant";
  for (const Json& path : sweep.at("paths")) text += "," + csv_field(path.get<std::string>());
  text += ",verdict,best,seeds,failed_seeds,per_seed_low,per_seed_high,jobs";
  for (const SweepColumn& column : columns) {
    text += "," + column.name;
    if (is_counted(column))
      text += "," + column.name + "_total," + column.name + "_per_job_low," + column.name + "_per_job_high";
  }
  const std::string start = std::string("\n") + kEngine + "," +
                            csv_field(sweep.at("file").get<std::string>()) + "," +
                            csv_field(sweep.at("scenario").get<std::string>()) + ",";
  std::size_t number = 0;
  for (const Json& row : sweep.at("rows")) {
    text += start + csv_field(row.at("variant").get<std::string>());
    for (const Json& value : row.at("values")) text += "," + csv_field(value.get<std::string>());
    text += "," + row.at("verdict").get<std::string>() + (sweep.at("best") == number++ ? ",yes," : ",no,") +
            sweep.at("seeds").dump() + "," + row.at("failed_seeds").dump() +
            csv_interval(row.at("per_seed")) + "," + row.at("jobs").dump();
    for (const SweepColumn& column : columns) {
      const Json measure = row.at("measures").value(column.name, Json::object());
      text += "," + csv_number(measure.value("worst", Json()));
      if (is_counted(column))
        text +=
            "," + csv_number(measure.value("total", Json())) + csv_interval(measure.value("per_job", Json()));
    }
  }
  return text + '\n';
}

}  // namespace ackboard
