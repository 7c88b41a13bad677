// What the proxies of all SQL databases share: the job of each query and commit, the injection points, and
// the transcript. A derived class reads one wire protocol, reports what it sees, and encodes the injected
// errors.
#pragma once

#include <expected>

#include "try/live/service.hpp"
#include "try/services/sql/allowed_databases.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/sql_session.hpp"
#include "try/services/sql/sql_transcript.hpp"
#include "try/services/unnamed_reads.hpp"

namespace ackboard::trial {

// One connection of the consumer, and the proxy's connection to the server for it.
struct SqlLink {
  SqlLink(ConnectionPointer accepted, Loop& loop) : client(std::move(accepted)), server(loop.io()) {}
  virtual ~SqlLink() = default;

  [[nodiscard]] virtual const SqlSession& transaction() const = 0;
  [[nodiscard]] Run& run() const { return *client->consumer->run; }

  ConnectionPointer client;
  tcp::socket server;
  bool has_ended = false;                   // the server has closed its side
  std::optional<std::size_t> empty_since;   // the count of lone writes at a BEGIN that no query followed
  std::pair<Job*, std::size_t> last_query;  // its place in Job::requests, until it has its response
  TranscriptEntry transcribed;              // its last statement, in the first run
  std::vector<std::string> parameters;      // of its next statement, in the first run or for a time condition
  std::string lookup;                       // its last statement without values, if that named no job
  std::string database;                     // that the session uses, in lower case
  Job* job = nullptr;                       // whose ID this transaction named last
  bool migrates_in_pause = false;  // its last statement changes the schema before a second copy has come
  bool notifies = false;           // its next statement notifies a channel of the application
  QueueStep statement{};           // its last one that used rows
  // Of this transaction: whether it has statements of a library, of the application, and for a job.
  bool has_library_step = false, has_own_step = false, has_job_step = false;
  bool continues_transaction = false;            // its last statement is not the first one that uses rows
  bool is_library_upkeep = false;                // its last statement is a library's, and touches no job
  Job* opened_for = client->consumer->last_job;  // a guess, until the first query confirms it
};
using SqlLinkPointer = std::shared_ptr<SqlLink>;

// A query string, which is read only once.
struct SqlText {
  explicit SqlText(std::string text) : sql(std::move(text)) {}

  std::string sql;
  std::vector<SqlTokens> statements = statements_of(sql);
  Query query = read_query(statements);
  std::string form = without_values(sql);
};

// What the proxy must do with a statement or a commit.
struct SqlPassage {
  bool is_open = true;  // otherwise it must forward nothing more
  std::optional<std::size_t>
      fails_at{};            // it must return an error, after running the text before this offset
  bool is_deadlock = false;  // that error is a deadlock instead of a timeout
  Job* reader = nullptr;     // the payment of a read that names none
};

class SqlProxy : public Service, protected ServiceContext {
 public:
  explicit SqlProxy(const ServiceContext& context);

  void attach(const ConsumerPointer& consumer) override;
  void inspect(const Consumer& consumer) override;
  [[nodiscard]] std::expected<void, std::string> check_baseline() const override;
  [[nodiscard]] bool is_bypassed() const override { return !is_used_ && !traits.other_servers.empty(); }

 protected:
  virtual SqlLinkPointer make_link(ConnectionPointer client) = 0;
  // Each forwards one direction until its sender hangs up.
  virtual Task<> read_client(SqlLinkPointer link) = 0;
  virtual Task<> read_server(SqlLinkPointer link) = 0;
  // Whether a rollback undoes a write to any table.
  [[nodiscard]] virtual bool rolls_back_all_tables() const { return false; }
  [[nodiscard]] virtual bool can_deadlock() const { return true; }
  // The message that ends a session.
  [[nodiscard]] virtual std::string goodbye() const = 0;
  // The name of a table that is outside the database of --database, such as "billing.credits". It is empty
  // for any other table.
  [[nodiscard]] virtual std::string outside_place(const SqlLink& link, const TableName& name) const = 0;

  // Call this at a login. Returns true if the proxy must refuse it.
  Task<bool> refuses_login(SqlLinkPointer link);
  // Call this before the session sees the message. `sql` is empty unless the message runs a statement, and
  // `values` is any other text of the message that may name a job.
  Task<SqlPassage> pass_statement(SqlLinkPointer link, std::string sql, std::string values);
  // `point` is `committing` or `committed`.
  Task<SqlPassage> pass_commit(MomentKind point, SqlLinkPointer link);

  // These report the server's response. The first returns the job of this run that a row names, if any.
  Job* note_row(SqlLink& link, const std::string& values);
  static void note_error(const SqlLink& link, const std::string& message);
  void note_end_of_response(SqlLink& link);
  void note_end_of_migration(SqlLink& link);

  // Call this for a BEGIN inside a transaction, and for a COMMIT outside of one.
  void note_second_begin(const Run& run);
  void note_stray_commit(const Run& run);
  void doubt_commits();

  DatabaseAddress database_;
  const DatabaseRule rule_ = database_rule(options, {});
  Url url_;                                // for Ackboard's own sessions
  std::map<std::string, Job*> queue_ids_;  // the IDs that a queue in the database has given to jobs
  bool is_used_ = false, calls_procedure_ = false;

 private:
  Task<> serve(ConnectionPointer client);
  Task<> serve_responses(SqlLinkPointer link);
  Task<SqlPassage> pass_query(SqlLinkPointer link, const SqlText& text);
  Task<SqlPassage> pass_unnamed(MomentKind point, SqlLinkPointer link, const SqlText& text, Job* job);
  Job* job_of_unnamed_read(const SqlLink& link, const SqlText& text);
  Job* job_of_unnamed_write(const SqlLink& link, const SqlText& text);
  void record_outside_writes(SqlLink& link, const SqlText& text);
  void record_unreached_commit(const SqlLink& link);
  Job* job_in(const std::string& text);
  Job* job_of_query(const SqlLink& link, const std::string& sql);
  Job* job_of_commit(const SqlLink& link);
  void note_time_conditions(const SqlLink& link, const SqlText& text);
  void note_query(SqlLink& link, const SqlText& text);
  void note_library(SqlLink& link, const SqlText& text, bool writes_job);
  void note_lookup(SqlLink& link, const SqlText& text);
  void note_relay(const SqlLink& link);
  [[nodiscard]] Durability durability_of(const SqlText& text) const;
  [[nodiscard]] Sight sight_of(MomentKind point, const SqlLink& link, const SqlText& text) const;

  std::set<std::string> idle_lookups_, finding_lookups_;  // sent outside a delivery, and returning a job
  UnnamedWrites unnamed_{options, traits};
  UnnamedReads reads_;
  std::set<std::string> routine_queries_;  // sent while the consumer had no job
  std::multiset<std::string> early_writes_;
  std::size_t lone_writes_ = 0;  // outside a transaction
  int ending_sessions_ = 0;
  bool always_begins_twice_ = false;
};

}  // namespace ackboard::trial
