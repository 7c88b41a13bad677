#include "try/services/postgres/postgres_messages.hpp"

#include <sstream>

#include "try/services/postgres/database_session.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kInvalid = "ackboard_lets_this_query_fail";

}  // namespace

std::uint32_t read_int32(std::string_view bytes) {
  std::uint32_t value = 0;
  for (const char byte : bytes.substr(0, 4)) value = value << 8U | static_cast<unsigned char>(byte);
  return value;
}

std::vector<std::string> bound_values(const PostgresMessage& message) {
  std::string_view rest = message.type == 'B' ? message.body() : "";
  const auto take = [&rest](std::size_t size) {
    const std::string_view part = rest.substr(0, size);
    rest.remove_prefix(part.size());
    return part;
  };
  take(rest.find('\0') + 1);                   // the portal
  take(rest.find('\0') + 1);                   // the statement
  take(std::size_t{2} * read_int32(take(2)));  // the formats
  std::vector<std::string> values(read_int32(take(2)));
  for (std::string& value : values) {
    if (const std::uint32_t size = read_int32(take(4)); size != UINT32_MAX) value = take(size);
  }
  return values;
}

PostgresMessage message_with(char type, std::initializer_list<std::string_view> texts) {
  std::string bytes(5, type);
  for (const std::string_view text : texts) bytes.append(text) += '\0';
  for (std::size_t i = 1; i <= 4; ++i) bytes[i] = static_cast<char>((bytes.size() - 1) >> (32 - 8 * i));
  return {type, bytes};
}

PostgresMessage with_shifted_clock(const PostgresMessage& message) {
  std::string body(message.body());
  const std::size_t start = message.type == 'P' ? body.find('\0') + 1 : 0,
                    size = body.find('\0', start) - start;
  if (body.empty()) return message;
  body.replace(start, size, on_next_day(body.substr(start, size)));
  PostgresMessage shifted = message_with(message.type, {std::string_view(body).substr(0, body.size() - 1)});
  shifted.bytes.back() = body.back();
  return shifted;
}

std::string requested_database(const std::string& startup) {
  if (startup.size() < 8 || read_int32(startup.substr(4)) == kCancelRequest) return "";
  std::istringstream parameters(startup.substr(8));
  std::string user, database;
  for (std::string key, value;
       std::getline(parameters, key, '\0') && std::getline(parameters, value, '\0');) {
    if (key == "user") user = value;
    if (key == "database") database = value;
  }
  return database.empty() ? user : database;
}

std::string with_database_replaced(const std::string& startup, std::string_view name,
                                   std::string_view replacement) {
  if (startup.size() < 8 || read_int32(startup.substr(4)) == kCancelRequest) return startup;
  std::istringstream parameters(startup.substr(8));
  std::string body = startup.substr(4, 4);
  for (std::string key, value;
       std::getline(parameters, key, '\0') && std::getline(parameters, value, '\0');) {
    if (key != "database") body.append(key).append(1, '\0').append(value) += '\0';
  }
  if (requested_database(startup) != name) return "";
  return message_with(0, {body + "database", replacement, ""}).bytes.substr(1);
}

PostgresMessage ErrorRewriter::failing_query(const PostgresMessage& query) {
  return query.type == 'Q' ? message_with('Q', {kInvalid}) : message_with('P', {kInvalid, kInvalid, "", ""});
}

PostgresMessage ErrorRewriter::failing_after(const std::string& before) {
  return message_with('Q', {before + " select " + std::string(kInvalid)});
}

std::string ErrorRewriter::failing_commit(const PostgresMessage& commit, bool was_idle) {
  const PostgresMessage sync = message_with('S', {});
  awaited_ = was_idle ? Awaited::last_error : Awaited::error;
  if (was_idle) return failing_query(commit).bytes + (commit.type == 'Q' ? "" : commit.bytes);
  return failing_query(sync).bytes + sync.bytes + commit.bytes;
}

std::string ErrorRewriter::rewrite(const PostgresMessage& response) {
  const auto error = [](std::string_view code, std::string_view text) {
    return message_with('E', {"SERROR", "VERROR", code, text, ""}).bytes;
  };
  const auto advances = [this](Awaited from, bool matches, Awaited to) {
    if (awaited_ != from || !matches) return false;
    awaited_ = to;
    return true;
  };
  const bool is_ours = response.type == 'E' && response.bytes.find(kInvalid) != std::string::npos;
  if (advances(Awaited::error, is_ours, Awaited::readiness)) return "";
  if (advances(Awaited::readiness, response.type == 'Z', Awaited::rollback)) return "";
  if (advances(Awaited::last_error, is_ours, Awaited::nothing) ||
      advances(Awaited::rollback, response.type == 'C' || response.type == 'E', Awaited::nothing))
    return error("C40001", "Mcould not serialize access due to read/write dependencies among transactions");
  if (is_ours && reports_deadlock) return error("C40P01", "Mdeadlock detected");
  return is_ours ? error("C57014", "Mcanceling statement due to statement timeout") : response.bytes;
}

}  // namespace ackboard::trial
