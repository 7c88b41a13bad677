// PostgreSQL's side of the SQL proxy. Source: the PostgreSQL manual, "Frontend/Backend Protocol".
#include <boost/algorithm/string.hpp>
#include <cstring>
#include <expected>

#include "try/core/limits.hpp"
#include "try/core/net/address.hpp"
#include "try/core/net/local_tls.hpp"
#include "try/process/processes.hpp"
#include "try/services/postgres/database_session.hpp"
#include "try/services/postgres/postgres.hpp"
#include "try/services/postgres/postgres_messages.hpp"
#include "try/services/postgres/postgres_scripts.hpp"
#include "try/services/postgres/postgres_snapshot.hpp"
#include "try/services/postgres/postgres_transcript.hpp"
#include "try/services/postgres/result_rows.hpp"
#include "try/services/postgres/unsent_notifications.hpp"
#include "try/services/sql/sql_proxy.hpp"
#include "try/services/sql/time_conditions.hpp"

namespace ackboard::trial {
namespace {

// A client's first messages have no type. What follows one of them may be the start of TLS.
template <class Stream>
Task<std::optional<PostgresMessage>> read_first_message(Stream& socket) {
  constexpr std::size_t kLength = 4;
  PostgresMessage message;
  message.bytes.resize(kLength);
  ErrorCode error;
  co_await asio::async_read(socket, asio::buffer(message.bytes), asio::redirect_error(kAwait, error));
  const std::uint32_t size = read_int32(message.bytes);
  if (error || size < kLength) co_return std::nullopt;
  check_limit("a PostgreSQL message", size, limits::kMessage);
  message.bytes.resize(size);
  const asio::mutable_buffer rest = asio::buffer(message.bytes) + kLength;
  co_await asio::async_read(socket, rest, asio::redirect_error(kAwait, error));
  if (error) co_return std::nullopt;
  co_return message;
}

// Reads ahead, because a response has several short messages.
class PostgresInbox {
 public:
  [[nodiscard]] bool has_message() const { return message_size() > 0; }

  PostgresMessage take() {
    const std::size_t size = message_size();
    PostgresMessage message;
    message.bytes = buffer_.substr(std::exchange(taken_, taken_ + size), size);
    message.type = message.bytes.front();
    return message;
  }

  // Returns false if the sender has hung up, or breaks the protocol.
  template <class Stream>
  Task<bool> receive(Stream& socket) {
    buffer_.erase(0, std::exchange(taken_, 0));
    if (buffer_.size() >= kHead && declared_size() < 4) co_return false;
    ErrorCode error;
    const std::size_t size =
        co_await socket.async_read_some(asio::buffer(piece_), asio::redirect_error(kAwait, error));
    buffer_.append(piece_.data(), size);
    co_return !error;
  }

 private:
  static constexpr std::size_t kHead = 5;

  [[nodiscard]] std::size_t declared_size() const {
    const std::uint32_t size = read_int32(std::string_view(buffer_).substr(taken_ + 1));
    check_limit("a PostgreSQL message", size, limits::kMessage);
    return size;
  }

  [[nodiscard]] std::size_t message_size() const {
    const std::size_t left = buffer_.size() - taken_, size = left < kHead ? 0 : declared_size();
    return size >= 4 && size < left ? size + 1 : 0;
  }

  std::string buffer_;
  std::size_t taken_ = 0;
  std::array<char, 16U << 10U> piece_{};
};

// Whether the query returns a row that ends with this word. Ask before the client sees its session.
Task<bool> server_says(tcp::socket& server, PostgresInbox& responses, const char* sql, const char* word) {
  const std::string query = message_with('Q', {sql}).bytes;
  co_await write_bytes(server, query);
  for (bool has_word = false;;) {
    while (!responses.has_message()) {
      const bool is_open = co_await responses.receive(server);
      if (!is_open) co_return has_word;
    }
    const PostgresMessage row = responses.take();
    if (row.type == 'Z') co_return has_word;
    has_word = has_word || (row.type == 'D' && row.bytes.ends_with(word));
  }
}

void follow_login(const PostgresMessage& response, Connection& client) {
  if (response.type == 'Z') client.is_logging_in = false;
  if (response.type != 'K') return;
  const auto backend = static_cast<pid_t>(read_int32(response.body()));
  if (process_name(backend) == "postgres") client.server_process = backend;
}

struct PostgresLink : SqlLink {
  using SqlLink::SqlLink;

  [[nodiscard]] const SqlSession& transaction() const override { return session; }

  Task<std::optional<PostgresMessage>> read_first() {
    return tls ? read_first_message(*tls) : read_first_message(client->socket);
  }
  Task<bool> receive_requests() { return tls ? requests.receive(*tls) : requests.receive(client->socket); }

  Task<> write(std::string bytes) {
    ErrorCode closed;
    if (tls) co_await asio::async_write(*tls, asio::buffer(bytes), asio::redirect_error(kAwait, closed));
    if (!tls) co_await write_bytes(client->socket, bytes);
  }

  Task<> pass_on(std::string& bytes) {
    if (!bytes.empty() && !client->consumer->is_dead) co_await write(std::move(bytes));
    bytes.clear();
  }

  // Returns false if the server has hung up.
  Task<bool> send_passed_requests() {
    if (passed_requests.empty()) co_return true;
    const std::string bytes = std::exchange(passed_requests, {});
    co_return co_await write_bytes(server, bytes);
  }

  // A query is several messages, and each write wakes the server. They go out before each wait or injection
  // point.
  std::string passed_requests;
  std::optional<asio::ssl::stream<tcp::socket&>> tls;  // it ends at the proxy
  int awaited_readiness = 0;                           // the messages ReadyForQuery that the server owes
  bool is_refused = false;                             // the server has sent an error
  PostgresInbox requests, responses;
  DatabaseSession session;
  ErrorRewriter errors;
  UnsentNotifications unsent;
  PostgresTranscript transcript;
};
using PostgresLinkPointer = std::shared_ptr<PostgresLink>;

class PostgresProxy : public SqlProxy {
 public:
  using SqlProxy::SqlProxy;

  void attach(const ConsumerPointer& consumer) override {
    SqlProxy::attach(consumer);
    consumer->variables["PGSSLROOTCERT"] = consumer->variables["NODE_EXTRA_CA_CERTS"] = certificate_;
    // lib/pq refuses this variable with any value, so only a demand that cannot work is replaced.
    for (const InheritedVariable& each : inherited_variables(options)) {
      if (each.is_loaded && each.name == "PGCHANNELBINDING" && each.value == "require")
        consumer->variables[each.name] = "prefer";
    }
  }

  [[nodiscard]] std::string hint() const override {
    if (traits.has_abandoned_login)
      return " It hung up during its login to the database. Check that it has the password, and does not set "
             "channel_binding=require, which cannot work through a proxy.";
    if (!distrusts_certificate_) return "";
    return " It rejected the TLS certificate of Ackboard's database proxy. Make it trust the file "
           "$PGSSLROOTCERT, or turn off verification for the trial.";
  }

  Task<> read_store(Snapshot& snapshot) override { return reader_.read(snapshot); }
  Task<std::optional<std::string>> run_sql(std::string script) override {
    return scripts_.run(std::move(script));
  }

  Task<bool> has_lock_wait() override {
    const std::string query =
        "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    const std::optional<std::string> rows = co_await scripts_.run(query);
    co_return !rows.value_or("").empty();
  }

 protected:
  SqlLinkPointer make_link(ConnectionPointer client) override {
    return std::make_shared<PostgresLink>(std::move(client), loop);
  }

  [[nodiscard]] std::string goodbye() const override { return message_with('X', {}).bytes; }

  [[nodiscard]] bool rolls_back_all_tables() const override { return true; }

  [[nodiscard]] std::string outside_place(const SqlLink& link, const TableName& name) const override {
    const std::string table =
        name.schema.empty() || name.schema == "public" ? name.table : name.schema + "." + name.table;
    if (!boost::iequals(link.database, database_.name)) return link.database + "." + table;
    return reader_.is_foreign(table) ? table : "";
  }

  Task<> read_client(SqlLinkPointer any) override {
    const auto link = std::static_pointer_cast<PostgresLink>(any);
    bool is_open = co_await start_session(link);
    while (is_open) {
      while (is_open && !link->requests.has_message()) is_open = co_await link->receive_requests();
      has_requests_ = has_requests_ || is_open;
      traits.has_abandoned_login =
          !has_requests_ &&
          (traits.has_abandoned_login ||
           (link->tls && !link->has_ended && !link->is_refused && !link->client->consumer->is_dead));
      if (!is_open || link->client->consumer->is_dead || !link->client->socket.is_open()) co_return;
      is_open = co_await forward_request(link, link->requests.take());
      if (is_open && !link->requests.has_message()) is_open = co_await link->send_passed_requests();
    }
  }

  // Holds back each completion until the injector has seen the commit that it may confirm. After a Flush
  // without a Sync, as cursors and pipelines send it, nothing follows the completion, so it passes at once.
  Task<> read_server(SqlLinkPointer any) override {
    const auto link = std::static_pointer_cast<PostgresLink>(any);
    std::string held, passed;  // the latter goes out before each wait
    for (bool is_new = true, is_open = true; is_open;) {
      if (!link->responses.has_message()) {
        co_await link->pass_on(passed);
        is_open = co_await link->responses.receive(link->server);
        continue;
      }
      const PostgresMessage message = link->responses.take();
      if (message.type == 'Z' && std::exchange(is_new, false)) co_await inspect_server(link);
      link->is_refused = link->is_refused || message.type == 'E';
      follow_login(message, *link->client);
      const std::string response = link->errors.rewrite(message);
      if (response.starts_with('E')) note_error(*link, error_message(response.substr(5, 4'000)));
      held += response;
      note_response(*link, message);
      if (link->session.tells_of_commit(message.type, message.body())) {
        co_await link->pass_on(passed);
        const SqlPassage passage = co_await pass_commit(MomentKind::committed, link);
        if (!passage.is_open) held.clear();
      }
      if (message.type == 'C' && link->awaited_readiness > 0) continue;
      if (message.type == 'Z' && link->awaited_readiness > 0) --link->awaited_readiness;
      if (message.type == 'Z') note_end_of_response(*link);
      passed += std::exchange(held, {});
    }
  }

 private:
  static Task<bool> refuse_connection(PostgresLinkPointer link) {
    const std::string refusal =
        message_with('E', {"SFATAL", "VFATAL", "C53300", "Msorry, too many clients already", ""}).bytes;
    co_await link->write(refusal);
    co_return false;
  }

  Task<bool> start_tls(PostgresLinkPointer link) {
    co_await link->write("S");
    ErrorCode error;
    link->tls.emplace(link->client->socket, tls_);
    co_await link->tls->async_handshake(asio::ssl::stream_base::server, asio::redirect_error(kAwait, error));
    distrusts_certificate_ = distrusts_certificate_ || error.failed();
    co_return !error;
  }

  // Agrees to TLS, then forwards the startup message. Returns false if the client hangs up or is refused.
  Task<bool> start_session(PostgresLinkPointer link) {
    char first = 0;
    ErrorCode closed;
    co_await link->client->socket.async_receive(asio::buffer(&first, 1), tcp::socket::message_peek,
                                                asio::redirect_error(kAwait, closed));
    if (first == '\x16')
      loop.refuse(
          "your consumer starts TLS directly, which the database proxy does not support: remove "
          "sslnegotiation=direct");
    for (;;) {
      const std::optional<PostgresMessage> start = co_await link->read_first();
      distrusts_certificate_ = distrusts_certificate_ || (link->tls && !start);
      if (!start) co_return false;
      is_used_ = true;
      const std::uint32_t code = read_int32(start->body());
      if (code == kWantsTls && !link->tls) {
        const bool is_started = co_await start_tls(link);
        if (!is_started) co_return false;
      } else if (code == kWantsTls || code == kWantsEncryption) {
        co_await link->write("N");
      } else {
        co_return co_await log_in(link, start->bytes);
      }
    }
  }

  Task<bool> log_in(PostgresLinkPointer link, std::string startup) {
    // After a refusal over TLS, libpq tries again at once without it. A full server refuses both.
    const bool is_fallback =
        !link->tls && std::exchange(refused_over_tls_, {}).lock() == link->client->consumer;
    if (is_fallback) co_return co_await refuse_connection(link);
    const bool is_refused = co_await refuses_login(link);
    if (is_refused && link->tls) refused_over_tls_ = link->client->consumer;
    if (is_refused) co_return co_await refuse_connection(link);
    if (options.copy && !options.copy->has_own_servers)
      startup = with_database_replaced(startup, options.copy->database, database_.name);
    if (startup.empty()) {
      loop.refuse("your consumer uses a second database, which its copies would share");
      co_return false;
    }
    link->database = boost::to_lower_copy(requested_database(startup));
    if (const auto checked = rule_ ? rule_(requested_database(startup)) : std::expected<void, std::string>();
        !checked) {
      loop.refuse(checked.error());
      co_return false;
    }
    co_await write_bytes(link->server, startup);
    co_return true;
  }

  // The server, the database, the user or the URL can set the isolation level silently.
  Task<> inspect_server(PostgresLinkPointer link) {
    constexpr const char* kIsolation = "show default_transaction_isolation";
    constexpr const char* kProcedures =
        R"(select 'commits' from pg_proc where prokind = 'p' and prosrc ~* '\mcommit\M')";
    bool is_serializable = false, can_commit = false;
    if (link->run().is_baseline())
      is_serializable = co_await server_says(link->server, link->responses, kIsolation, "serializable");
    traits.further.commits_fail = traits.further.commits_fail || is_serializable;
    if (calls_procedure_)
      can_commit = co_await server_says(link->server, link->responses, kProcedures, "commits");
    if (can_commit) doubt_commits();
  }

  Task<bool> forward_request(PostgresLinkPointer link, PostgresMessage message) {
    const std::string sql = link->session.sql_of(message.type, message.body());
    const std::string values = message.bytes + (message.type == 'B' ? binary_ids_in(message.bytes) : "");
    link->notifies = !own_channels(sql, message).empty();
    if (is_transcribed(history) || has_inequality(sql)) link->parameters = bound_values(message);
    if (!sql.empty()) co_await link->send_passed_requests();
    const SqlPassage statement = co_await pass_statement(link, sql, values);
    if (is_transcribed(history)) link->transcript.add_request(message, link->transcribed);
    if (!statement.is_open) co_return false;
    if (!sql.empty()) queue_notifications(*link, sql, message, statement.reader);
    if (statement.fails_at) link->errors.reports_deadlock = statement.is_deadlock;
    if (statement.fails_at)
      message = *statement.fails_at == 0 ? ErrorRewriter::failing_query(message)
                                         : ErrorRewriter::failing_after(sql.substr(0, *statement.fails_at));
    if (link->run().is_next_day && (message.type == 'Q' || message.type == 'P'))
      message = with_shifted_clock(message);
    const bool was_idle = link->session.is_idle();
    if (link->session.asks_for_commit(message.type, message.body())) {
      co_await link->send_passed_requests();
      const SqlPassage commit = co_await pass_commit(MomentKind::committing, link);
      if (!commit.is_open) co_return false;
      if (commit.fails_at) message.bytes = link->errors.failing_commit(message, was_idle);
    }
    if (message.type == 'Q' || message.type == 'S') ++link->awaited_readiness;
    link->passed_requests += message.bytes;
    co_return true;
  }

  [[nodiscard]] std::vector<std::string> own_channels(const std::string& sql,
                                                      const PostgresMessage& message) const {
    if (strcasestr(sql.c_str(), "notify") == nullptr) return {};
    std::vector<std::string> channels = notified_channels(sql, bound_values(message));
    std::erase_if(channels,
                  [this](const std::string& each) { return is_library_channel(history.stores, each); });
    return channels;
  }

  void queue_notifications(PostgresLink& link, const std::string& sql, const PostgresMessage& message,
                           Job* reader) const {
    link.unsent.start_query();
    if (!link.notifies && !UnsentNotifications::may_follow(sql)) return;
    for (const SqlTokens& words : statements_of(sql)) {
      link.unsent.follow_savepoints(words);
      if (!link.notifies) continue;
      for (const std::string& channel : own_channels(boost::join(words, " "), message))
        link.unsent.add({channel, notified_payload(words, bound_values(message)),
                         link.job != nullptr ? link.job : reader, link.job != nullptr});
    }
  }

  // The server sends a notification when its transaction commits. pg_notify() runs once for each selected
  // row.
  void follow_notifications(PostgresLink& link, const PostgresMessage& response) {
    const bool is_void =
        response.type == 'E' || (response.type == 'C' && response.body().starts_with("SELECT 0"));
    if (is_void && link.awaited_readiness <= 1) link.unsent.undo_query();
    if (response.type != 'Z') return;
    for (const Notification& each : link.unsent.follow_status(response.body())) {
      if (!link.session.is_undone()) notifications_.record(traits, link.run(), each);
    }
  }

  void note_response(PostgresLink& link, const PostgresMessage& message) {
    follow_notifications(link, message);
    if (message.type == 'N' && boost::contains(message.bytes, "C25001")) note_second_begin(link.run());
    if (message.type == 'N' && boost::contains(message.bytes, "C25P01")) note_stray_commit(link.run());
    // After the client has left, the server may object to our own goodbye.
    if (is_transcribed(history) && link.client->socket.is_open())
      link.transcript.add_response(*this, message);
    if (message.type != 'D') return;
    Job* const found = note_row(link, message.bytes + binary_ids_in(message.bytes));
    if (found != nullptr && source_has(options, SourceProperty::hides_deliveries))
      learn_queue_id(*found, message.bytes);
  }

  // A queue in the database hands out a job with a UUID of its own, and names only that when it completes the
  // job.
  void learn_queue_id(Job& job, std::string_view row) {
    constexpr std::string_view kLengthOfUuid("\0\0\0\x24", 4);
    const std::size_t column = row.find(kLengthOfUuid, 5);
    const std::string_view id = column == row.npos ? "" : row.substr(column + 4, 0x24);
    if (std::ranges::count(id, '-') == 4) queue_ids_[std::string(id)] = &job;
  }

  NotificationLog notifications_;
  PostgresReader reader_{loop, url_};
  PostgresScripts scripts_{loop, url_, options.command_environment};
  std::string certificate_ = folder + "/localhost.pem";
  asio::ssl::context tls_ = make_local_tls(certificate_);
  std::weak_ptr<Consumer> refused_over_tls_;
  bool distrusts_certificate_ = false, has_requests_ = false;
};

}  // namespace

std::unique_ptr<Service> make_postgres_proxy(const ServiceContext& context) {
  return std::make_unique<PostgresProxy>(context);
}

}  // namespace ackboard::trial
