// MySQL's side of the SQL proxy. A command is forwarded only when the one before has its whole response, so
// the state of the transaction is always known.
#include <boost/algorithm/string.hpp>

#include "try/core/net/address.hpp"
#include "try/process/processes.hpp"
#include "try/services/mysql/mysql.hpp"
#include "try/services/mysql/mysql_session.hpp"
#include "try/services/mysql/mysql_snapshot.hpp"
#include "try/services/sql/sql_proxy.hpp"

namespace ackboard::trial {
namespace mysql {
namespace {

// The server raises the injected errors itself, so they arrive exactly like real ones.
std::string signal_for(std::uint16_t code) {
  const bool is_deadlock = code == kDeadlock;
  return std::string("signal sqlstate '") + (is_deadlock ? "40001" : "HY000") +
         "' set mysql_errno = " + std::to_string(code) + ", message_text = '" +
         (is_deadlock ? "Deadlock found when trying to get lock" : "Lock wait timeout exceeded") +
         "; try restarting transaction'";
}

// Returns an empty string at the end of the stream.
Task<std::string> read_packet(tcp::socket& socket, std::string& buffer) {
  while (packet_size(buffer) == 0) {
    const bool has_more = co_await read_more(socket, buffer);
    if (!has_more) co_return std::string();
  }
  std::string bytes = buffer.substr(0, packet_size(buffer));
  buffer.erase(0, bytes.size());
  co_return bytes;
}

struct Link : SqlLink {
  using SqlLink::SqlLink;

  [[nodiscard]] const SqlSession& transaction() const override { return session; }

  struct Statement {
    std::string sql;
    std::vector<std::uint8_t> types;  // of its parameters
  };

  Session session;
  Greeting greeting;
  std::uint32_t capabilities = 0;  // that both sides have; 0 until the client has answered the greeting
  Response response{kChangeUser, 0};
  bool is_busy = true;     // a response has not been forwarded completely
  bool is_hidden = false;  // the response is for the proxy
  std::string from_server, preparing;
  std::map<std::uint32_t, Statement> statements;
  std::uint32_t last_prepared = 0;
};
using LinkPointer = std::shared_ptr<Link>;

// The rows of a query as text. Ask before the client sees its session.
Task<std::string> ask_server(LinkPointer link, std::string sql) {
  const std::string attributes = (link->capabilities & kQueryAttributes) != 0 ? std::string("\0\1", 2) : "";
  const std::string request = packet(kQuery + attributes + sql);
  co_await write_bytes(link->server, request);
  std::string text;
  for (Response response(kQuery, link->capabilities); !response.is_complete();) {
    const std::string bytes = co_await read_packet(link->server, link->from_server);
    if (bytes.empty()) break;
    const std::optional<Row> row = response.read(std::string_view(bytes).substr(kHeaderSize)).row;
    if (row) text += row_text(*row);
  }
  co_return text;
}

class Proxy : public SqlProxy {
 public:
  using SqlProxy::SqlProxy;

  [[nodiscard]] std::string hint() const override {
    if (!has_left_at_greeting_ || has_logged_in_) return "";
    return " It hung up before it logged in to the database. Ackboard's MySQL proxy offers no TLS, so do not "
           "require it for the trial.";
  }

  Task<> read_store(Snapshot& snapshot) override { return reader_.read(snapshot); }

 protected:
  SqlLinkPointer make_link(ConnectionPointer client) override {
    return std::make_shared<Link>(std::move(client), loop);
  }

  [[nodiscard]] std::string goodbye() const override { return packet(std::string(1, kQuit)); }

  [[nodiscard]] std::string outside_place(const SqlLink& link, const TableName& name) const override {
    const std::string& schema = name.schema.empty() ? link.database : name.schema;
    return schema.empty() || boost::iequals(schema, database_.name) ? "" : schema + "." + name.table;
  }

  Task<> read_client(SqlLinkPointer any) override {
    const auto link = std::static_pointer_cast<Link>(any);
    is_used_ = true;
    std::string buffer;
    const RequestCheck check = rule_ ? kMysql.request_check(rule_) : RequestCheck();
    for (bool is_open = true; is_open;) {
      const std::string bytes = co_await read_packet(link->client->socket, buffer);
      has_left_at_greeting_ = has_left_at_greeting_ || (bytes.empty() && link->capabilities == 0);
      if (bytes.empty() || link->client->consumer->is_dead) co_return;
      if (link->capabilities == 0 && !accepts_capabilities(*link, bytes)) co_return;
      if (const std::string denial = rule_ ? check.first_request_in(bytes).denial : ""; !denial.empty()) {
        loop.refuse(denial);
        co_return;
      }
      if (link->response.awaits_client()) {
        is_open = co_await write_bytes(link->server, bytes);
        continue;
      }
      is_open = co_await until_answered(link);
      if (is_open && bytes.size() > kHeaderSize)
        is_open = co_await forward_command(link, bytes.substr(kHeaderSize));
    }
  }

  Task<> read_server(SqlLinkPointer any) override {
    const auto link = std::static_pointer_cast<Link>(any);
    bool is_open = co_await greet(link);
    while (is_open) {
      const std::string bytes = co_await read_packet(link->server, link->from_server);
      is_open = !bytes.empty();
      if (is_open) co_await forward_response(link, bytes);
    }
  }

 private:
  Task<bool> greet(LinkPointer link) {
    const std::string bytes = co_await read_packet(link->server, link->from_server);
    if (bytes.empty()) co_return false;
    const std::string payload = bytes.substr(kHeaderSize);
    link->greeting = read_greeting(payload);
    const bool is_refused = co_await refuses_login(link);
    const std::string greeting =
        packet(is_refused ? "\xFF" + little_endian(kTooManyConnections, 2) + "Too many connections"
                          : plain_greeting(payload));
    co_await write_bytes(link->client->socket, greeting);
    co_return !is_refused;
  }

  bool accepts_capabilities(Link& link, const std::string& login) {
    const auto wanted =
        static_cast<std::uint32_t>(Reader(std::string_view(login).substr(kHeaderSize)).number(4));
    link.capabilities = wanted & link.greeting.capabilities;
    if ((wanted & kTls) == 0 && (link.capabilities & (kCompress | kZstd | kOptionalMetadata)) == 0)
      return true;
    loop.refuse(
        "your consumer uses TLS or compression, which the MySQL proxy does not support: turn both off for "
        "the "
        "trial");
    return false;
  }

  Task<bool> until_answered(LinkPointer link) {
    const auto is_open = [&] { return !link->has_ended && link->client->socket.is_open(); };
    while (link->is_busy && is_open()) co_await loop.changed();
    co_return is_open();
  }

  // The proxy offers no query attributes, but a client may send their count of zero all the same.
  static std::size_t start_of_sql(const Link& link, char command) {
    return command == kQuery && (link.capabilities & kQueryAttributes) != 0 ? 3 : 1;
  }

  static Task<bool> send_command(LinkPointer link, std::string payload) {
    link->response = Response(payload.front(), link->capabilities);
    link->is_busy = !link->response.is_complete();
    const std::string bytes = packet(payload);
    co_return co_await write_bytes(link->server, bytes);
  }

  static Task<bool> send_query(LinkPointer link, std::string sql) {
    link->session.asks_for_commit(standard_sql(sql, link->session.has_backslash_escapes()));
    const std::string payload = kQuery + std::string("\0\1", start_of_sql(*link, kQuery) - 1) + sql;
    co_return co_await send_command(link, payload);
  }

  // InnoDB rolls back the whole transaction of a deadlock's victim. The statements in `before` still run.
  Task<bool> raise_deadlock(LinkPointer link, std::string before) {
    const std::string sql = before + " " + signal_for(kDeadlock);
    co_await send_query(link, sql);
    bool is_open = co_await until_answered(link);
    if (!is_open) co_return false;
    link->is_hidden = true;
    co_await send_query(link, "rollback");
    is_open = co_await until_answered(link);
    link->is_hidden = false;
    co_return is_open;
  }

  // Returns the standard SQL that the command runs, and its other text that may name a job.
  static std::pair<std::string, std::string> read_command(Link& link, const std::string& payload) {
    const char command = payload.front();
    const std::string text = payload.substr(std::min(payload.size(), start_of_sql(link, command)));
    const bool escapes = link.session.has_backslash_escapes();
    link.parameters.clear();
    if (command == kQuery) return {standard_sql(text, escapes), ""};
    if (command == kUseDatabase) link.database = boost::to_lower_copy(text);
    if (command == kPrepare) link.preparing = standard_sql(text, escapes);
    if (command == kReset || command == kChangeUser) return {"rollback", ""};
    if (command == kLongData) return {"", text};
    const auto id = static_cast<std::uint32_t>(Reader(text).number(4));
    if (command == kClose) link.statements.erase(id);
    // MariaDB takes this ID for the statement that was prepared last.
    const auto found = link.statements.find(id == 0xFFFF'FFFF ? link.last_prepared : id);
    if (command != kExecute || found == link.statements.end()) return {};
    const bool has_attributes = (link.capabilities & kQueryAttributes) != 0;
    const Row values = parameters_of(payload, found->second.types, has_attributes);
    for (const auto& value : values) link.parameters.push_back(value.value_or(""));
    return {found->second.sql, row_text(values)};
  }

  Task<bool> forward_command(LinkPointer link, std::string payload) {
    const std::pair<std::string, std::string> command = read_command(*link, payload);
    const std::size_t start = std::min(payload.size(), start_of_sql(*link, payload.front()));
    const SqlPassage statement = co_await pass_statement(link, command.first, command.second);
    if (!statement.is_open) co_return false;
    if (statement.fails_at) {
      const std::string before = payload.substr(start, *statement.fails_at);
      if (statement.is_deadlock) co_return co_await raise_deadlock(link, before);
      const std::string sql = before + " " + signal_for(kLockWaitTimeout);
      co_return co_await send_query(link, sql);
    }
    note_command(*link, command.first);
    if (link->session.asks_for_commit(command.first)) {
      const SqlPassage commit = co_await pass_commit(MomentKind::committing, link);
      if (!commit.is_open) co_return false;
      if (commit.fails_at) co_return co_await raise_deadlock(link, "");
    }
    if (link->run().is_next_day && (payload.front() == kQuery || payload.front() == kPrepare))
      payload = payload.substr(0, start) + on_next_day(payload.substr(start));
    co_return co_await send_command(link, payload);
  }

  // Outside a transaction, each statement of a procedure commits by itself.
  void note_command(const Link& link, const std::string& sql) {
    for (const SqlTokens& words : statements_of(sql)) {
      const bool is_call = words.front() == "call" && link.job != nullptr;
      if (is_call &&
          (has_committing_procedure_ || (link.session.commits_next_write() && !read_query(sql).begins)))
        doubt_commits();
    }
    // Without autocommit, even a read opens a transaction, which a BEGIN may rightly follow.
    if (read_query(sql).begins && !read_query(sql).commits && !link.session.is_idle() &&
        link.session.autocommits())
      note_second_begin(link.run());
  }

  void transcribe_result(Link& link, const Result& result) {
    if (!link.transcribed && !result.status)
      link.transcribed =
          transcribe_statement(*this, link.preparing.empty() ? "login" : link.preparing, {}, false);
    if (!link.transcribed) return;
    if (!result.status) return add_sql_error(*link.transcribed, result.error);
    const bool has_count = result.is_table || read_query(link.transcribed->request).writes;
    add_row_count(*link.transcribed, has_count ? std::optional(result.rows) : std::nullopt);
  }

  Task<> forward_response(LinkPointer link, std::string bytes) {
    const Response::Part part = link->response.read(std::string_view(bytes).substr(kHeaderSize));
    if (part.row) note_row(*link, row_text(*part.row));
    if (const auto& prepared = link->response.prepared(); prepared && link->response.is_complete()) {
      link->last_prepared = prepared->id;
      link->statements[prepared->id] = {link->preparing, std::vector<std::uint8_t>(prepared->parameters)};
    }
    bool may_pass = !link->is_hidden;
    if (part.result) {
      const Result result = *part.result;
      if (link->client->is_logging_in && result.status) co_await inspect_server(link);
      link->client->is_logging_in = false;
      if (!result.status) note_error(*link, result.error);
      if (is_transcribed(history) && link->client->socket.is_open()) transcribe_result(*link, result);
      if (link->session.tells_of_commit(result)) {
        const SqlPassage passage = co_await pass_commit(MomentKind::committed, link);
        may_pass = passage.is_open;
      }
    }
    const bool is_last = link->response.is_complete();
    // A statement that is prepared, or gets long data, runs only with a later command.
    if (is_last && part.result && !link->is_hidden) note_end_of_response(*link);
    if (may_pass && !link->client->consumer->is_dead) co_await write_bytes(link->client->socket, bytes);
    if (!is_last) co_return;
    link->is_busy = false;
    loop.notify();
  }

  // Finds the server's thread, which shows whether a query works or waits for a lock. The isolation level can
  // be set silently, and a procedure can commit even within a transaction.
  Task<> inspect_server(LinkPointer link) {
    const char* const thread_query =
        boost::contains(link->greeting.version, "MariaDB")
            ? "select tid from information_schema.processlist where id = connection_id()"
            : "select thread_os_id from performance_schema.threads where processlist_id = connection_id()";
    const std::string thread = co_await ask_server(link, thread_query);
    const auto id = static_cast<pid_t>(std::strtol(thread.c_str(), nullptr, 10));
    if (is_among(process_name(id), " mariadbd mysqld connection one_connection "))
      link->client->server_process = id;
    const std::string database = co_await ask_server(link, "select database()");
    link->database = boost::to_lower_copy(database.substr(0, database.find(' ')));
    if (std::exchange(has_logged_in_, true)) co_return;
    const std::string isolation = co_await ask_server(link, "show variables like 't%_isolation'");
    traits.further.commits_fail = traits.further.commits_fail || boost::contains(isolation, "SERIALIZABLE");
    const std::string procedures = co_await ask_server(
        link,
        "select 1 from information_schema.routines where routine_schema not in ('sys', 'mysql') "
        "and coalesce(lower(routine_definition), 'commit') regexp "
        "'(^|[^a-z_])(commit|start[[:space:]]+transaction)([^a-z_]|$)' limit 1");
    has_committing_procedure_ = !procedures.empty();
  }

  StoreReader reader_{loop, url_};
  bool has_left_at_greeting_ = false, has_logged_in_ = false, has_committing_procedure_ = false;
};

}  // namespace
}  // namespace mysql

std::unique_ptr<Service> make_mysql_proxy(const ServiceContext& context) {
  return std::make_unique<mysql::Proxy>(context);
}

}  // namespace ackboard::trial
