#include "try/services/sqlite/statement_log.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <nlohmann/json.hpp>

#include "io/files/embedded.hpp"
#include "try/process/preloads.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/services/sql/sql_transcript.hpp"

namespace ackboard {

// Each has one file of try/services/sqlite/preloads.
std::span<const EmbeddedFile> node_statement_files();
std::span<const EmbeddedFile> python_statement_files();

namespace trial {

void StatementLog::attach(Consumer& consumer) {
  if (!context_.options.probes || !is_transcribed(context_.history)) return;
  if (!file_.is_open()) file_.open(write_trial_file(context_.folder + "/sqlite-statements.log", ""));
  add_preload(consumer, context_.folder, "log_statements.cjs", node_statement_files().front().text);
  add_preload(consumer, context_.folder, "log_statements.py", python_statement_files().front().text);
}

void StatementLog::read() {
  file_.clear();
  for (std::string text; file_.is_open() && std::getline(file_, text);) {
    partial_record_ += text;
    if (!file_.eof()) add(std::exchange(partial_record_, {}));
  }
}

void StatementLog::add(const std::string& record) {
  constexpr std::size_t kMostRecent = 1'000;
  nlohmann::json json = nlohmann::json::parse(record, nullptr, false);
  if (!json.is_object()) return;
  const auto text_in = [](const nlohmann::json& value) {
    return value.is_string() ? value.get<std::string>() : "";
  };
  const std::string id = text_in(json["id"]);
  if (const std::string sql = text_in(json["sql"]); !sql.empty()) {
    std::vector<std::string> parameters;
    std::ranges::transform(json["parameters"], std::back_inserter(parameters), text_in);
    const Query query = read_query(sql);
    // SqliteWatcher shows each commit with its changes.
    const bool is_routine = boost::istarts_with(sql, "pragma") || (query.commits && !query.writes);
    recent_.push_front(
        {id, transcribe_statement(context_, sql, parameters, is_routine), query.reads || query.writes});
    recent_.front().line->peer = "SQLite";
    if (recent_.size() > kMostRecent) recent_.pop_back();
    return;
  }
  const auto statement = std::ranges::find(recent_, id, &Statement::id);
  if (statement == recent_.end()) return;
  TranscriptLine& line = *statement->line;
  line.result.clear();
  line.mark = TranscriptLine::Mark::none;
  if (json.contains("error")) add_sql_error(line, text_in(json["error"]));
  if (statement->has_rows && json["rows"].is_number_unsigned())
    add_row_count(line, json["rows"].get<std::uint64_t>());
}

}  // namespace trial
}  // namespace ackboard
