#include "try/services/postgres/postgres.hpp"

#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/limits.hpp"
#include "try/core/net/address.hpp"
#include "try/core/net/local_tls.hpp"
#include "try/services/postgres/database_session.hpp"
#include "try/services/postgres/postgres_snapshot.hpp"
#include "try/services/postgres/result_rows.hpp"
#include "try/services/request_log.hpp"
#include "try/services/service.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kConnectionErrors{
    ServiceError{.trace = "The database refuses the connection: too many clients (53300)."}};
constexpr std::array kQueryErrors{
    ServiceError{.trace = "The database returns an error: statement timeout (57014).", .can_last = true}};
constexpr std::array kCommitErrors{
    ServiceError{.trace = "The database rolls back: serialization failure (40001)."}};

constexpr std::array kPostgresPoints{
    InjectionPoint{MomentKind::connecting, PointFaults::none, "at the connection",
                   "when it connected to the database for {}",
                   "Your consumer connects to the database for {}", "connect for {}", false,
                   kConnectionErrors},
    InjectionPoint{MomentKind::queried, PointFaults::none, "at the query",
                   "when it sent a database query for {}", "Your consumer sends a database query for {}",
                   "query for {}", false, kQueryErrors},
    InjectionPoint{MomentKind::committing, PointFaults::kill_child, "before the commit",
                   "while its commit for {} was in flight", "Your consumer asks the database to commit {}",
                   "commit {}", false, kCommitErrors},
    InjectionPoint{MomentKind::committed, PointFaults::kill_child, "after the commit",
                   "after the database committed {} but before the confirmation arrived",
                   "The database commits {}", "committed {}", true}};

constexpr std::uint32_t kWantsTls = 80877103, kWantsEncryption = 80877104;

std::uint32_t read_int32(std::string_view bytes) {
  std::uint32_t value = 0;
  for (const char byte : bytes.substr(0, 4)) value = value << 8U | static_cast<unsigned char>(byte);
  return value;
}

struct PostgresMessage {
  char type = 0;  // the startup message has none
  std::string bytes;

  [[nodiscard]] std::string_view body() const { return std::string_view(bytes).substr(type == 0 ? 4 : 5); }
};

template <class Stream>
Task<std::optional<PostgresMessage>> read_message(Stream& socket, bool has_type) {
  const std::size_t head = has_type ? 5 : 4;
  PostgresMessage message;
  message.bytes.resize(head);
  ErrorCode error;
  co_await asio::async_read(socket, asio::buffer(message.bytes), asio::redirect_error(kAwait, error));
  if (has_type) message.type = message.bytes.front();
  const std::uint32_t size = read_int32(std::string_view(message.bytes).substr(head - 4));
  if (error || size < 4) co_return std::nullopt;
  check_limit("a PostgreSQL message", size, limits::kMessage);
  message.bytes.resize(head + size - 4);
  const asio::mutable_buffer rest = asio::buffer(message.bytes) + head;
  co_await asio::async_read(socket, rest, asio::redirect_error(kAwait, error));
  if (error) co_return std::nullopt;
  co_return message;
}

// The body consists of zero-terminated strings.
PostgresMessage message_with(char type, std::initializer_list<std::string_view> texts) {
  std::string bytes(5, type);
  for (const std::string_view text : texts) bytes.append(text) += '\0';
  for (std::size_t i = 1; i <= 4; ++i) bytes[i] = static_cast<char>((bytes.size() - 1) >> (32 - 8 * i));
  return {type, bytes};
}

// A Query or Parse message, with the database's clock one day ahead.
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

// A transaction fails only if the server sees an error. So the proxy sends an invalid query, and replaces the
// resulting error with one that any query can meet. After a failed Parse, the server skips all until Sync.
class ErrorRewriter {
 public:
  static PostgresMessage failing_query(const PostgresMessage& query) {
    return query.type == 'Q' ? message_with('Q', {kInvalid})
                             : message_with('P', {kInvalid, kInvalid, "", ""});
  }

  // The server runs the statements in `before`, because the error is no syntax error.
  static PostgresMessage failing_after(const std::string& before) {
    return message_with('Q', {before + " select " + std::string(kInvalid)});
  }

  // Aborts an open transaction unnoticed, so that its COMMIT becomes a rollback.
  std::string failing_commit(const PostgresMessage& commit, bool was_idle) {
    const PostgresMessage sync = message_with('S', {});
    awaited_ = was_idle ? Awaited::last_error : Awaited::error;
    if (was_idle) return failing_query(commit).bytes + (commit.type == 'Q' ? "" : commit.bytes);
    return failing_query(sync).bytes + sync.bytes + commit.bytes;
  }

  std::string rewrite(const PostgresMessage& response) {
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
    return is_ours ? error("C57014", "Mcanceling statement due to statement timeout") : response.bytes;
  }

 private:
  static constexpr std::string_view kInvalid = "ackboard_lets_this_query_fail";
  enum class Awaited : std::uint8_t { nothing, last_error, error, readiness, rollback };
  Awaited awaited_ = Awaited::nothing;  // the server's next message about a commit that must fail
};

// Whether the query returns a row that ends with this word. Ask before the client sees its session.
Task<bool> server_says(tcp::socket& server, const char* sql, const char* word) {
  const std::string query = message_with('Q', {sql}).bytes;
  co_await write_bytes(server, query);
  for (bool has_word = false;;) {
    const std::optional<PostgresMessage> row = co_await read_message(server, true);
    if (!row || row->type == 'Z') co_return has_word;
    has_word = has_word || (row->type == 'D' && row->bytes.ends_with(word));
  }
}

std::string database_error(const Url& url) {
  for (const std::string key : {"host=", "hostaddr=", "port=", "dbname=", "service="}) {
    if (boost::contains(url.rest, "?" + key) || boost::contains(url.rest, "&" + key))
      return "put the database's host, port and name before the question mark, as in "
             "postgres://USER:PASSWORD@127.0.0.1:PORT/NAME: \"" +
             key + "\" in the query string would bypass Ackboard's proxy, as would a Unix socket";
  }
  const std::string name = url.rest.substr(0, url.rest.find('?')).erase(0, 1);
  std::string words = name;
  for (const char* const other : {"latest", "contest", "protest", "attest", "greatest", "fastest", "hottest"})
    boost::ierase_all(words, other);
  if (boost::icontains(words, "test")) return "";
  return "the database " + name + " does not look like a test database: use one with \"test\" in its name";
}

void follow_login(const PostgresMessage& response, Connection& client) {
  if (response.type == 'Z') client.is_logging_in = false;
  if (response.type != 'K') return;
  const auto backend = static_cast<pid_t>(read_int32(response.body()));
  if (process_name(backend) == "postgres") client.server_process = backend;
}

struct PostgresLink {
  PostgresLink(ConnectionPointer accepted, Loop& loop) : client(std::move(accepted)), server(loop.io()) {}

  Task<std::optional<PostgresMessage>> read(bool has_type) {
    return tls ? read_message(*tls, has_type) : read_message(client->socket, has_type);
  }

  Task<> write(std::string bytes) {
    ErrorCode closed;
    if (tls) co_await asio::async_write(*tls, asio::buffer(bytes), asio::redirect_error(kAwait, closed));
    if (!tls) co_await write_bytes(client->socket, bytes);
  }

  [[nodiscard]] Run& run() const { return *client->consumer->run; }

  ConnectionPointer client;
  std::optional<std::size_t>
      empty_since;  // the proxy's count of lone writes at a BEGIN that no query followed
  std::optional<asio::ssl::stream<tcp::socket&>> tls;  // it ends at the proxy
  int awaited_readiness = 0;                           // the messages ReadyForQuery that the server owes
  tcp::socket server;
  DatabaseSession session;
  ErrorRewriter errors;
  bool has_ended = false;
  std::pair<Job*, std::size_t> last_query;       // its place in Job::requests, until it has its response
  Job* job = nullptr;                            // whose ID this transaction named last
  Job* opened_for = client->consumer->last_job;  // a guess, until the first query confirms it
};
using PostgresLinkPointer = std::shared_ptr<PostgresLink>;

class PostgresProxy : public Service, private ServiceContext {
 public:
  explicit PostgresProxy(const ServiceContext& context)
      : ServiceContext(context), url_(options.setting("database")) {
    traits.sees_commits = true;
    if (!url_.scheme.starts_with("postgres")) {
      loop.refuse("the database URL must have the form postgres://USER:PASSWORD@127.0.0.1:PORT/NAME");
      return;
    }
    url_.host = resolve_allowed("the database", url_.host.empty() ? "localhost" : url_.host, options, loop);
    if (const std::string error = database_error(url_); !error.empty()) loop.refuse(error);
  }

  void attach(const ConsumerPointer& consumer) override {
    const std::string port =
        std::to_string(ports.listen("database", consumer, [this](const auto& each) { return serve(each); }));
    auto& variables = consumer->variables;
    variables["DATABASE_URL"] = variables["POSTGRES_URL"] = consumer->placeholders["{database}"] =
        url_.scheme + "://" + url_.credentials + "127.0.0.1:" + port + url_.rest;
    variables["PGHOST"] = variables["POSTGRES_HOST"] = "127.0.0.1";
    variables["PGPORT"] = variables["POSTGRES_PORT"] = consumer->placeholders["{database_port}"] = port;
    variables["PGSSLROOTCERT"] = variables["NODE_EXTRA_CA_CERTS"] = certificate_;
  }

  [[nodiscard]] std::string hint() const override {
    if (!distrusts_certificate_) return "";
    return " It rejected the TLS certificate of Ackboard's database proxy. Make it trust the file "
           "$PGSSLROOTCERT, "
           "or turn off verification for the trial.";
  }

  [[nodiscard]] std::string baseline_error() const override {
    if (is_used_) return "";
    return "your consumer did not connect to the database through Ackboard's proxy, so Ackboard cannot see "
           "its commits. Make it read DATABASE_URL (or PGHOST and PGPORT), give its port with --listen "
           "database=PORT, or remove --database.";
  }

  [[nodiscard]] bool is_bypassed() const override { return !is_used_ && !traits.other_servers.empty(); }

  Task<> read_store(Snapshot& snapshot) override { return reader_.read(snapshot); }

 private:
  Task<> serve(ConnectionPointer client) {
    const auto link = std::make_shared<PostgresLink>(client, loop);
    client->is_logging_in = true;
    while (ending_sessions_ > 0) co_await loop.changed();  // a dead consumer's transaction rolls back first
    const auto port = static_cast<std::uint16_t>(url_.port.value_or(5432));
    ErrorCode error = co_await connect_to(link->server, url_.host, port);
    if (error && link->run().is_baseline())
      loop.refuse("cannot connect to the database at " + url_.host + ":" + std::to_string(port) + ": " +
                  error.message());
    if (!error) {
      loop.spawn(read_server(link));
      co_await read_client(link);
    }
    client->close();
    if (link->has_ended) co_return;
    ++ending_sessions_;
    const std::string terminate = message_with('X', {}).bytes;
    co_await write_bytes(link->server, terminate);
    const Elapsed end = loop.now() + Timeouts::kClose;
    while (!link->has_ended && loop.now() < end) co_await loop.changed(end - loop.now());
    link->server.close(error);
    --ending_sessions_;
    loop.notify();
  }

  // A queue in the database hands out a job with a UUID of its own, and names only that when it completes the
  // job.
  void learn_queue_id(Job& job, std::string_view row) {
    constexpr std::string_view kLengthOfUuid("\0\0\0\x24", 4);
    const std::size_t column = row.find(kLengthOfUuid, 5);
    const std::string_view id = column == row.npos ? "" : row.substr(column + 4, 0x24);
    if (std::ranges::count(id, '-') == 4) queue_ids_[std::string(id)] = &job;
  }

  Job* job_in(const std::string& query) {
    if (Job* const named = recorder.job_named_in(query)) return named;
    const auto known = std::ranges::find_if(
        queue_ids_, [&](const auto& each) { return query.find(each.first) != query.npos; });
    return known == queue_ids_.end() ? nullptr : known->second;
  }

  // A commit that names no job belongs to the current one. A relay's routine poll belongs to none, because it
  // would create injection points that never recur.
  Job* job_of_commit(const PostgresLink& link) {
    if (link.job != nullptr) return link.job;
    Job* const current = link.run().current();
    if (link.session.has_changed_rows()) {
      // A write that recurs before the first job is a heartbeat, or the maintenance of a job queue.
      if (current == nullptr && link.run().is_baseline()) early_writes_.insert(link.session.last_write());
      return early_writes_.count(link.session.last_write()) > 1 ? nullptr : current;
    }
    const bool is_in_progress = current != nullptr && current->is_in_progress();
    if (!is_in_progress && link.run().is_baseline()) routine_queries_.insert(link.session.last_write());
    return is_in_progress && !routine_queries_.contains(link.session.last_write()) ? current : nullptr;
  }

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
      const std::optional<PostgresMessage> start = co_await link->read(false);
      distrusts_certificate_ = distrusts_certificate_ || (link->tls && !start);
      if (!start) co_return false;
      is_used_ = true;
      const std::uint32_t code = read_int32(start->body());
      if (code == kWantsTls && !link->tls) {
        const bool is_started = co_await start_tls(link);
        if (!is_started) co_return false;
        continue;
      }
      if (code == kWantsTls || code == kWantsEncryption) {
        co_await link->write("N");
        continue;
      }
      // Pools and relays connect at any time, so a connection becomes an event only with its first query for
      // the job. A fault at that event, however, must hit now.
      // After a refusal over TLS, libpq tries again at once without it. A full server refuses both.
      const bool is_fallback =
          !link->tls && std::exchange(refused_over_tls_, {}).lock() == link->client->consumer;
      if (is_fallback) co_return co_await refuse_connection(link);
      Job* const job = link->opened_for;
      if (job == nullptr || recorder.run_of(*job).is_duplicating ||
          !recorder.run_of(*job).hits_at(
              {MomentKind::connecting, job->number, count_of(job->seen, MomentKind::connecting) + 1})) {
        co_await write_bytes(link->server, start->bytes);
        co_return true;
      }
      co_await injector.at(MomentKind::connecting, job, link->client);
      if (link->tls) refused_over_tls_ = link->client->consumer;
      co_return co_await refuse_connection(link);
    }
  }

  // Records what the trial cannot test about a query, and transactions that miss their writes.
  void note_query(PostgresLink& link, const std::string& sql, const Query& query) {
    if (query.commits && link.empty_since.value_or(lone_writes_) != lone_writes_)
      traits.splits_transactions = true;
    if (query.begins) link.empty_since = lone_writes_;
    if (query.commits || query.reads || query.writes || query.writes_unseen) link.empty_since.reset();
    if (query.writes && !query.begins && link.session.is_idle()) ++lone_writes_;
    if (link.job == nullptr || !link.session.is_idle()) return;
    calls_procedure_ = calls_procedure_ || boost::istarts_with(boost::trim_left_copy(sql), "call ");
    if (commits_in_block(sql)) doubt_commits();
  }

  // The server, the database, the user or the URL can set the isolation level silently.
  Task<> inspect_server(PostgresLinkPointer link) {
    constexpr const char* kIsolation = "show default_transaction_isolation";
    constexpr const char* kProcedures =
        R"(select 'commits' from pg_proc where prokind = 'p' and prosrc ~* '\mcommit\M')";
    bool is_serializable = false, can_commit = false;
    if (link->run().is_baseline())
      is_serializable = co_await server_says(link->server, kIsolation, "serializable");
    traits.further.commits_fail = traits.further.commits_fail || is_serializable;
    if (calls_procedure_) can_commit = co_await server_says(link->server, kProcedures, "commits");
    if (can_commit) doubt_commits();
  }

  void doubt_commits() {
    traits.doubts["a procedure or DO block can commit where Ackboard cannot inject a fault"] =
        "Run it between BEGIN and COMMIT, where it cannot commit by itself, or send each transaction from "
        "your code.";
  }

  // A write that names no job, as with a hashed ID, belongs to the job in progress unless it is routine.
  Job* job_of_query(const PostgresLink& link, const std::string& sql) {
    if (link.job != nullptr) return link.job;
    Job* const current = link.run().current();
    const bool is_routine = routine_queries_.contains(sql) || early_writes_.contains(sql);
    return current != nullptr && current->is_in_progress() && !is_routine ? current : nullptr;
  }

  void log_query(PostgresLink& link, Job& job, const std::string& sql) {
    const Query query = read_query(sql);
    Request request{query.writes || query.writes_unseen ? Request::Kind::write : Request::Kind::read, sql};
    request.is_in_transaction = query.begins || !link.session.is_idle();
    link.last_query = {&job, log_request(recorder.run_of(job), job, std::move(request))};
  }

  static void log_response(PostgresLink& link, std::string_view response) {
    const auto [job, index] = link.last_query;
    if (job != nullptr && response.starts_with('E'))
      job->requests.at(index).error = error_message(response.substr(5, 4'000));
    if (response.starts_with('Z')) link.last_query = {};
  }

  // Each transaction in the query's text is an injection point. An injected error changes the message.
  Task<bool> pass_query(PostgresLinkPointer link, PostgresMessage& message, std::string sql) {
    Job* const job = job_of_query(*link, sql);
    const bool is_opened_for_job = std::exchange(link->opened_for, nullptr) == job;
    if (is_opened_for_job) co_await injector.at(MomentKind::connecting, job, link->client);
    std::vector<std::size_t> starts = writes_after_commit(sql);
    if (job != nullptr && !starts.empty())
      traits.gaps.insert("races between the transactions of one query string");
    starts.insert(starts.begin(), 0);
    const Sight sight{MomentKind::queried, without_values(sql)};
    const std::string detail = ": " + sight.operation;
    if (job != nullptr) log_query(*link, *job, sql);
    for (const std::size_t start : starts) {
      const bool may_pass = co_await injector.at(MomentKind::queried, job, link->client, &sight, detail);
      if (!may_pass) co_return false;
      if (!std::exchange(link->client->error, {})) continue;
      message = start == 0 ? ErrorRewriter::failing_query(message)
                           : ErrorRewriter::failing_after(sql.substr(0, start));
      break;
    }
    co_return true;
  }

  Task<> read_client(PostgresLinkPointer link) {
    bool is_open = co_await start_session(link);
    while (is_open) {
      std::optional<PostgresMessage> message = co_await link->read(true);
      if (!message || link->client->consumer->is_dead) co_return;
      const std::string sql = link->session.sql_of(message->type, message->body());
      Job* const named =
          job_in(message->bytes + sql + (message->type == 'B' ? binary_ids_in(message->bytes) : ""));
      if (named != nullptr) link->job = named;
      const Query query = read_query(sql);
      if (query.reads || query.writes || query.writes_unseen) traits.last_query_at = loop.now();
      traits.further.commits_fail = traits.further.commits_fail || boost::icontains(sql, "serializable");
      note_query(*link, sql, query);
      // A read that names no job may come from a relay, at any time.
      if (query.writes || (named != nullptr && (query.reads || query.writes_unseen))) {
        const bool may_pass = co_await pass_query(link, *message, sql);
        if (!may_pass) co_return;
      }
      if (link->run().is_next_day && (message->type == 'Q' || message->type == 'P'))
        message = with_shifted_clock(*message);
      const bool was_idle = link->session.is_idle();
      if (link->session.asks_for_commit(message->type, message->body())) {
        const bool may_pass =
            co_await injector.at(MomentKind::committing, job_of_commit(*link), link->client);
        if (!may_pass) co_return;
        if (std::exchange(link->client->error, {}))
          message->bytes = link->errors.failing_commit(*message, was_idle);
      }
      if (message->type == 'Q' || message->type == 'S') ++link->awaited_readiness;
      is_open = co_await write_bytes(link->server, message->bytes);
    }
  }

  // The server warns of a BEGIN inside a transaction. Unless the library always sends two, two handlers share
  // the connection, and each one commits or rolls back the other's work.
  void record_second_begin(const Run& run) {
    always_begins_twice_ = always_begins_twice_ || run.is_baseline();
    if (!always_begins_twice_ &&
        (run.is_duplicating || run.has_race() || (!run.is_serial() && run.hits == 0)))
      traits.shares_transactions = true;
  }

  // Holds back each completion until the injector has seen the commit that it may confirm. After a Flush
  // without a Sync, as cursors and pipelines send it, nothing follows the completion, so it passes at once.
  Task<> read_server(PostgresLinkPointer link) {
    std::string held;
    for (bool is_new = true;;) {
      const std::optional<PostgresMessage> message = co_await read_message(link->server, true);
      if (!message) break;
      if (message->type == 'Z' && std::exchange(is_new, false)) co_await inspect_server(link);
      follow_login(*message, *link->client);
      const std::string response = link->errors.rewrite(*message);
      log_response(*link, response);
      held += response;
      if (message->type == 'N' && boost::contains(message->bytes, "C25001")) record_second_begin(link->run());
      if (message->type == 'N' && boost::contains(message->bytes, "C25P01") && !link->run().is_serial() &&
          link->run().hits == 0)
        traits.splits_transactions = true;
      Job* const found = message->type == 'D'
                             ? recorder.job_named_in(message->bytes + binary_ids_in(message->bytes))
                             : nullptr;
      if (found != nullptr && found->run == link->run().index && !options.setting("enqueue").empty()) {
        learn_queue_id(*found, message->bytes);
        if (link->job == nullptr) ++found->attempts;  // this is the queue's delivery
      }
      if (found != nullptr && link->job == nullptr &&
          (found == link->run().current() || !found->missed.empty())) {
        link->job = found;  // by a relay
        traits.looks_up_work = traits.looks_up_work || options.setting("enqueue").empty();
      }
      if (link->session.tells_of_commit(message->type, message->body())) {
        const bool may_pass = co_await injector.at(MomentKind::committed, job_of_commit(*link), link->client);
        if (!may_pass) held.clear();
      }
      if (message->type == 'C' && link->awaited_readiness > 0) continue;
      if (message->type == 'Z' && link->awaited_readiness > 0) --link->awaited_readiness;
      if (message->type == 'Z' && link->session.is_idle()) link->job = nullptr;
      if (!link->client->consumer->is_dead && !held.empty()) co_await link->write(held);
      held.clear();
    }
    link->has_ended = true;
    link->client->close();
    loop.notify();
  }

  Url url_;
  PostgresReader reader_{loop, url_};
  std::string certificate_ = folder + "/localhost.pem";
  asio::ssl::context tls_ = make_local_tls(certificate_);
  std::set<std::string> routine_queries_;  // sent while the consumer had no job
  std::weak_ptr<Consumer> refused_over_tls_;
  std::map<std::string, Job*> queue_ids_;
  std::multiset<std::string> early_writes_;
  std::size_t lone_writes_ = 0;  // outside a transaction
  int ending_sessions_ = 0;
  bool is_used_ = false, calls_procedure_ = false, distrusts_certificate_ = false,
       always_begins_twice_ = false;
};

std::unique_ptr<Service> make_postgres(const ServiceContext& context) {
  return context.options.setting("database").empty() ? nullptr : std::make_unique<PostgresProxy>(context);
}

}  // namespace

const ServiceKind Postgres::kKind{{"database", "the database", kPostgresPoints}, make_postgres};

}  // namespace ackboard::trial
