#include "try/services/postgres/postgres_transcript.hpp"

#include <charconv>

#include "try/services/postgres/result_rows.hpp"

namespace ackboard::trial {
namespace {

// "INSERT 0 2" has 2 rows, and "BEGIN" has no count.
std::optional<std::uint64_t> rows_in_command_tag(std::string_view tag) {
  tag.remove_prefix(tag.rfind(' ') + 1);
  std::uint64_t rows = 0;
  return std::from_chars(tag.data(), tag.data() + tag.size(), rows).ec == std::errc() ? std::optional(rows)
                                                                                      : std::nullopt;
}

}  // namespace

void PostgresTranscript::add_request(const PostgresMessage& message, const TranscriptEntry& statement) {
  if (message.type == 'P') {
    const std::string_view sql = message.body().substr(message.body().find('\0') + 1);
    parsed_ = sql.substr(0, sql.find('\0'));
  }
  if (message.type == 'Q' || message.type == 'S' || message.type == 'B')
    awaited_.push_back({statement, message.type != 'B'});
}

void PostgresTranscript::add_response(const TrialContext& context, const PostgresMessage& message) {
  constexpr std::string_view kResults = "CEIs";  // complete, error, empty query, suspended portal
  // After an error, the server skips the statements up to the Sync.
  for (bool is_over = message.type != 'Z'; !is_over && !awaited_.empty(); awaited_.pop_front()) {
    const auto& [skipped, ends_when_ready] = awaited_.front();
    if (skipped && !ends_when_ready) skipped->is_routine = true;
    is_over = ends_when_ready;
  }
  if (kResults.find(message.type) == kResults.npos) return;
  TranscriptEntry statement = awaited_.empty() ? nullptr : awaited_.front().statement;
  if (!awaited_.empty() && !awaited_.front().ends_when_ready) awaited_.pop_front();
  if (!statement && message.type == 'E') statement = transcribe_statement(context, parsed_, {}, false);
  if (!statement) return;
  if (message.type == 'E') return add_sql_error(*statement, error_message(message.body()));
  if (message.type == 's') return add_result(*statement, "1 or more rows", TranscriptLine::Mark::found);
  add_row_count(*statement, rows_in_command_tag(message.body()));
}

}  // namespace ackboard::trial
