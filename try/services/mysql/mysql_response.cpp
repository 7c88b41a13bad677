#include "try/services/mysql/mysql_response.hpp"

#include "try/core/limits.hpp"

namespace ackboard::trial::mysql {
namespace {

Result read_ok(std::string_view payload) {
  Reader reader(payload);
  reader.bytes(1);
  Result result{reader.length()};
  reader.length();
  result.status = static_cast<std::uint16_t>(reader.number(2));
  return result;
}

Result read_error(std::string_view payload) {
  constexpr std::size_t kLongestError = 1'000;
  Reader reader(payload);
  reader.bytes(1);
  Result result;
  result.error_code = static_cast<std::uint16_t>(reader.number(2));
  if (reader.rest().starts_with('#')) reader.bytes(6);
  result.error = reader.rest().empty() ? std::string_view("error") : reader.bytes(kLongestError);
  return result;
}

}  // namespace

Response::Response(char command, std::uint32_t capabilities)
    : state_(State::first), command_(command), has_eof_((capabilities & kDeprecateEof) == 0) {
  if (command == kQuit || command == kLongData || command == kClose) state_ = State::complete;
  if (command == kChangeUser) state_ = State::login;
  if (command == kFetch || command == kFieldList) state_ = State::rows;
}

Response::Part Response::read(std::string_view payload) {
  if (payload.starts_with('\xFF')) return end_with(read_error(payload));
  switch (state_) {
    case State::complete:
      break;
    case State::login:
    case State::upload:
      return payload.starts_with('\0') ? end_with(read_ok(payload)) : Part();
    case State::first:
      return read_first(payload);
    case State::columns:
      columns_.push_back(read_column(payload));
      if (--awaited_ == 0) state_ = has_eof_ ? State::end_of_columns : State::rows;
      break;
    case State::end_of_columns:
      state_ = State::rows;
      // The rows of a cursor come only with kFetch.
      if ((read_end(payload).status.value_or(0) & kCursorExists) != 0) return end_with(read_end(payload));
      break;
    case State::rows:
      return read_row(payload);
    case State::definitions:
      if (--awaited_ == 0) state_ = State::complete;
      break;
  }
  return {};
}

Response::Part Response::read_first(std::string_view payload) {
  Reader reader(payload);
  if (command_ == kPrepare) {
    reader.bytes(1);
    const auto id = static_cast<std::uint32_t>(reader.number(4));
    const std::uint64_t columns = reader.number(2), parameters = reader.number(2);
    prepared_ = {id, parameters};
    awaited_ =
        columns + parameters + (has_eof_ && columns > 0 ? 1 : 0) + (has_eof_ && parameters > 0 ? 1 : 0);
    state_ = awaited_ == 0 ? State::complete : State::definitions;
    return {};
  }
  if (payload.starts_with('\0')) return end_with(read_ok(payload));
  if (command_ != kQuery && command_ != kExecute) {  // such as the statistics, which are one packet of text
    state_ = State::complete;
  } else if (payload.starts_with('\xFB')) {
    state_ = State::upload;
  } else {
    awaited_ = reader.length();
    check_limit("a MySQL result", awaited_, limits::kValues);
    columns_.clear();
    rows_ = 0;
    state_ = awaited_ == 0 ? State::complete : State::columns;
  }
  return {};
}

// No row starts with 0xFE, because such a value would exceed the limit for a message.
Response::Part Response::read_row(std::string_view payload) {
  if (payload.starts_with('\xFE')) return end_with(read_end(payload));
  ++rows_;
  // The columns of a cursor were described earlier, so its row is searched as it is.
  if (columns_.empty()) return {Row{std::string(payload)}};
  return {command_ == kQuery ? text_row(payload, columns_) : binary_row(payload, columns_)};
}

Result Response::read_end(std::string_view payload) const {
  Reader reader(payload);
  reader.bytes(3);
  return {rows_, true,
          has_eof_ ? std::optional(static_cast<std::uint16_t>(reader.number(2))) : read_ok(payload).status};
}

Response::Part Response::end_with(Result result) {
  state_ = (result.status.value_or(0) & kMoreResults) != 0 ? State::first : State::complete;
  return {std::nullopt, std::move(result)};
}

}  // namespace ackboard::trial::mysql
