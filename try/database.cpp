// The proxy between a guest and its PostgreSQL: sees when a commit is asked for and when it is done, which no
// other wire shows. A death between two commits breaks many consumers that look careful.
#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "try/harness.hpp"
#include "try/services/postgres/database_session.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

// One connection, and what its session is doing.
struct DatabaseLink {
  DatabaseLink(GuestPointer whose, LinkPointer side, asio::io_context& loop)
      : guest(std::move(whose)), guest_side(std::move(side)), server(loop) {}

  GuestPointer guest;
  LinkPointer guest_side;
  tcp::socket server;
  DatabaseSession session;
  bool has_ended = false;
  // Of a commit that is to fail: what the server will say of that next.
  enum class Awaited : std::uint8_t {
    nothing,
    last_error,
    error,
    readiness,
    rollback
  } awaited = Awaited::nothing;
  Job* job = nullptr;              // whose id was last seen in this transaction
  Job* opened_for = guest->given;  // maybe; until a query shows whether it is so
};

namespace {

constexpr std::uint64_t kWantsTls = 80877103, kWantsEncryption = 80877104;

struct DatabaseMessage {
  char type = 0;  // none at the start of a connection
  std::string bytes;

  [[nodiscard]] std::string_view body() const { return std::string_view(bytes).substr(type == 0 ? 4 : 5); }
};

Task<std::optional<DatabaseMessage>> read_message(tcp::socket& socket, bool has_type) {
  constexpr std::uint64_t kLargest = 64U << 20U;
  const std::size_t head = has_type ? 5 : 4;
  DatabaseMessage message;
  message.bytes.resize(head);
  boost::system::error_code fault;
  co_await asio::async_read(socket, asio::buffer(message.bytes), asio::redirect_error(kAwait, fault));
  if (fault) co_return std::nullopt;
  if (has_type) message.type = message.bytes.front();
  const std::uint64_t size = FieldReader(std::string_view(message.bytes).substr(head - 4)).number(4);
  if (size < 4 || size > kLargest) co_return std::nullopt;
  message.bytes.resize(head + size - 4);
  const asio::mutable_buffer rest = asio::buffer(message.bytes) + head;
  co_await asio::async_read(socket, rest, asio::redirect_error(kAwait, fault));
  if (fault) co_return std::nullopt;
  co_return message;
}

Task<bool> write_bytes(tcp::socket& socket, std::string bytes) {
  boost::system::error_code fault;
  co_await asio::async_write(socket, asio::buffer(bytes), asio::redirect_error(kAwait, fault));
  co_return !fault;
}

// Each of its texts ends with a zero.
DatabaseMessage message_with(char type, std::initializer_list<std::string_view> texts) {
  std::string body;
  for (const std::string_view text : texts) body.append(text) += '\0';
  return {type, type + FieldWriter().number(body.size() + 4, 4).take() + body};
}

// The server itself has to fail, so that the transaction does: it is asked nonsense instead of a query, and
// the guest is told of an error that any query can meet. After a Parse that fails the server skips all until
// Sync.
constexpr std::string_view kNonsense = "ackboard_lets_this_query_fail";

DatabaseMessage failing(const DatabaseMessage& query) {
  return query.type == 'Q' ? message_with('Q', {kNonsense})
                           : message_with('P', {kNonsense, kNonsense, "", ""});
}

// An open transaction is spoiled behind the guest's back, so that its COMMIT is a rollback.
std::string failing_commit(DatabaseLink& link, const DatabaseMessage& commit, bool was_idle) {
  const DatabaseMessage sync = message_with('S', {});
  link.awaited = was_idle ? DatabaseLink::Awaited::last_error : DatabaseLink::Awaited::error;
  if (was_idle) return failing(commit).bytes + (commit.type == 'Q' ? "" : commit.bytes);
  return failing(sync).bytes + sync.bytes + commit.bytes;
}

std::string for_the_guest(DatabaseLink& link, const DatabaseMessage& answer) {
  using Awaited = DatabaseLink::Awaited;
  const auto error = [](std::string_view code, std::string_view text) {
    return message_with('E', {"SERROR", "VERROR", code, text, ""}).bytes;
  };
  const auto goes_on = [&](Awaited from, bool is_it, Awaited to) {
    if (link.awaited != from || !is_it) return false;
    link.awaited = to;
    return true;
  };
  const bool is_ours = answer.type == 'E' && answer.bytes.find(kNonsense) != std::string::npos;
  if (goes_on(Awaited::error, is_ours, Awaited::readiness)) return "";
  if (goes_on(Awaited::readiness, answer.type == 'Z', Awaited::rollback)) return "";
  if (goes_on(Awaited::last_error, is_ours, Awaited::nothing) ||
      goes_on(Awaited::rollback, answer.type == 'C' || answer.type == 'E', Awaited::nothing))
    return error("C40001", "Mcould not serialize access due to read/write dependencies among transactions");
  return is_ours ? error("C57014", "Mcanceling statement due to statement timeout") : answer.bytes;
}

// The server, the database, the user and the address can each make it so, and nobody is told. To be asked
// when a session has begun, and before the guest hears of that.
Task<bool> is_serializable_by_default(tcp::socket& server) {
  const std::string question = message_with('Q', {"show default_transaction_isolation"}).bytes;
  co_await write_bytes(server, question);
  for (bool is_so = false;;) {
    const std::optional<DatabaseMessage> answer = co_await read_message(server, true);
    if (!answer || answer->type == 'Z') co_return is_so;
    is_so = is_so || (answer->type == 'D' && answer->bytes.ends_with("serializable"));
  }
}

bool is_for_tests(std::string name) {
  for (const char* const other : {"latest", "contest", "protest", "attest", "greatest", "fastest", "hottest"})
    boost::ierase_all(name, other);
  return boost::icontains(name, "test");
}

}  // namespace

Task<> Harness::serve_database(GuestPointer guest) {
  for (;;) {
    auto link = std::make_shared<Link>(loop_);
    boost::system::error_code fault;
    co_await guest->database.async_accept(link->socket, asio::redirect_error(kAwait, fault));
    if (fault || guest->is_dead) co_return;
    link->socket.set_option(tcp::no_delay(true), fault);
    guest->links.push_back(link);
    spawn(serve_database_link(std::make_shared<DatabaseLink>(guest, link, loop_)));
  }
}

Task<> Harness::serve_database_link(DatabaseLinkPointer link) {
  while (ending_sessions_ > 0)
    co_await bell_.wait(LoopClock::now() + 100ms);  // what a dead one had open rolls back first
  boost::system::error_code fault;
  const tcp::endpoint there(asio::ip::make_address(database_.host), database_.port);
  co_await link->server.async_connect(there, asio::redirect_error(kAwait, fault));
  if (fault && link->guest->schedule == &schedules_.front())
    fail(TrialEnd::bad_input, "cannot connect to the database at " + database_.host + ":" +
                                  std::to_string(database_.port) + ": " + fault.message());
  if (!fault) link->server.set_option(tcp::no_delay(true), fault);
  if (!fault) {
    spawn(pass_from_database(link));
    co_await pass_to_database(link);
  }
  link->guest_side->close();
  if (link->has_ended) co_return;
  ++ending_sessions_;
  const std::string terminate = message_with('X', {}).bytes;
  co_await write_bytes(link->server, terminate);
  const auto end = LoopClock::now() + 3s;
  while (!link->has_ended && LoopClock::now() < end) co_await bell_.wait(end);
  link->server.close(fault);
  --ending_sessions_;
  bell_.ring();
}

// A commit that names no job is of the one that is being worked on. But a relay looks for work every so often
// with a query that may write: that is of no job, or it would make moments that never come again.
Job* Harness::job_of_commit(const DatabaseLink& link) {
  if (link.job != nullptr) return link.job;
  Job* const current = link.guest->schedule->current;
  if (link.session.has_changed_rows()) return current;
  const bool is_handled =
      current != nullptr && current->seen.contains(MomentKind::delivered) && !current->is_settled;
  if (!is_handled && link.guest->schedule == &schedules_.front())
    routine_queries_.insert(link.session.last_write());
  return is_handled && !routine_queries_.contains(link.session.last_write()) ? current : nullptr;
}

// Before the first job of all: a relay that looks often shows how it does so.
Task<> Harness::learn_routine(Schedule& schedule) {
  if (options_.database.empty() || &schedule != &schedules_.front()) co_return;
  const GuestPointer guest = co_await running_guest(schedule);
  bool is_up = guest != nullptr;
  if (options_.transport == Transport::webhook) is_up = co_await listens(guest);
  if (is_up) co_await pause(300ms);
}

// It may ask for encryption first. False: the guest has hung up, or is refused.
Task<bool> Harness::pass_start(DatabaseLinkPointer link) {
  for (bool is_refused = false;;) {
    const std::optional<DatabaseMessage> start = co_await read_message(link->guest_side->socket, false);
    if (!start) {
      wanted_tls_ = wanted_tls_ || is_refused;  // most ask first and go on without it
      co_return false;
    }
    const std::uint64_t code = FieldReader(start->body()).number(4);
    is_refused = code == kWantsTls || code == kWantsEncryption;
    uses_database_ = true;
    if (is_refused) {
      co_await write_bytes(link->guest_side->socket, "N");
      continue;
    }
    const bool is_let_in = co_await may_connect(link);
    if (is_let_in) co_await write_bytes(link->server, start->bytes);
    co_return is_let_in;
  }
}

// Pools and relays connect at any time, so a connection becomes a moment only with its first query for the
// job. But a fault that waits for that moment has to hit now.
Task<bool> Harness::may_connect(DatabaseLinkPointer link) {
  Job* const job = link->opened_for;
  if (job == nullptr || job->schedule->twin_runs) co_return true;
  const auto before = job->seen.find(MomentKind::connecting);
  const Moment next{MomentKind::connecting, job->number, before == job->seen.end() ? 1 : before->second + 1};
  if (!job->schedule->hits_at(next)) co_return true;
  co_await at(MomentKind::connecting, job, link->guest, link->guest_side);
  const std::string refusal =
      message_with('E', {"SFATAL", "VFATAL", "C53300", "Msorry, too many clients already", ""}).bytes;
  co_await write_bytes(link->guest_side->socket, refusal);
  co_return false;
}

Task<> Harness::pass_to_database(DatabaseLinkPointer link) {
  const bool has_started = co_await pass_start(link);
  while (has_started) {
    std::optional<DatabaseMessage> message = co_await read_message(link->guest_side->socket, true);
    if (!message || link->guest->is_dead) co_return;
    const std::string sql = link->session.sql_of(message->type, message->body());
    Job* const named = job_named_in(message->bytes + sql);
    if (named != nullptr) link->job = named;
    const Query query = read_query(sql);
    if (query.reads || query.writes || query.writes_unseen) relay_.last_query_at = LoopClock::now();
    further_.commits_fail = further_.commits_fail || boost::icontains(sql, "serializable");
    // What only reads and names no job may be a relay's, and come at any time.
    if (query.writes || (named != nullptr && (query.reads || query.writes_unseen))) {
      const bool is_opened_for_it = std::exchange(link->opened_for, nullptr) == link->job;
      if (is_opened_for_it) co_await at(MomentKind::connecting, link->job, link->guest, link->guest_side);
      const bool may_pass = co_await at(MomentKind::queried, link->job, link->guest, link->guest_side);
      if (!may_pass) co_return;
      if (std::exchange(link->guest_side->error, {})) message = failing(*message);
    }
    const bool was_idle = link->session.is_idle();
    if (link->session.asks_for_commit(message->type, message->body())) {
      Job* const job = job_of_commit(*link);
      const bool may_pass = co_await at(MomentKind::committing, job, link->guest, link->guest_side);
      if (!may_pass) co_return;
      if (std::exchange(link->guest_side->error, {}))
        message->bytes = failing_commit(*link, *message, was_idle);
    }
    const bool is_written = co_await write_bytes(link->server, message->bytes);
    if (!is_written) co_return;
  }
}

// The server warns of a BEGIN within a transaction. Some libraries always send two; else two copies of a
// handler have one connection, and the commit or rollback of either is that of both.
void Harness::see_second_begin(const Guest& guest) {
  always_begins_twice_ = always_begins_twice_ || guest.schedule == &schedules_.front();
  const Schedule& schedule = *guest.schedule;
  const bool runs_many = schedule.twin_runs || (schedule.is_crowd && schedule.hits == 0);
  if (runs_many && !always_begins_twice_) answer_.shares_transactions = true;
}

// The guest hears that something is done only when it has been seen here.
Task<> Harness::pass_from_database(DatabaseLinkPointer link) {
  std::string held;
  for (bool is_new = link->guest->schedule == &schedules_.front();;) {
    const std::optional<DatabaseMessage> message = co_await read_message(link->server, true);
    if (!message) break;
    if (message->type == 'Z' && std::exchange(is_new, false)) {
      const bool is_so = co_await is_serializable_by_default(link->server);
      further_.commits_fail = further_.commits_fail || is_so;
    }
    held += for_the_guest(*link, *message);
    if (message->type == 'N' && message->bytes.find("C25001") != std::string::npos)
      see_second_begin(*link->guest);
    Job* const found = link->job == nullptr && message->type == 'D' ? job_named_in(message->bytes) : nullptr;
    if (found != nullptr && (found == link->guest->schedule->current || !found->missed.empty()))
      link->job = found;  // a relay has found work
    if (link->session.tells_of_commit(message->type, message->body())) {
      Job* const job = job_of_commit(*link);
      const bool may_pass = co_await at(MomentKind::committed, job, link->guest, link->guest_side);
      if (!may_pass) held.clear();
    }
    if (message->type == 'C') continue;
    if (message->type == 'Z' && link->session.is_idle()) link->job = nullptr;
    if (!link->guest->is_dead && !held.empty()) co_await write_bytes(link->guest_side->socket, held);
    held.clear();
  }
  link->has_ended = true;
  link->guest_side->close();
  bell_.ring();
}

void Harness::prepare_database() {
  if (options_.database.empty()) return;
  std::string_view url = options_.database;
  const std::size_t scheme = url.find("://");
  const std::size_t start = scheme == url.npos ? url.npos : scheme + 3;
  if (start == url.npos || !url.starts_with("postgres"))
    return fail(TrialEnd::bad_input,
                "the database URL must have the form postgres://USER:PASSWORD@127.0.0.1:PORT/NAME");
  const std::size_t slash = std::min(url.find('/', start), url.size());
  const std::string_view authority = url.substr(start, slash - start);
  const std::size_t at = authority.rfind('@');
  std::string_view place = at == authority.npos ? authority : authority.substr(at + 1);
  const std::size_t colon = place.ends_with(']') ? place.npos : place.rfind(':');
  database_.port = colon == place.npos
                       ? std::uint16_t{5432}
                       : static_cast<std::uint16_t>(std::atoi(std::string(place.substr(colon + 1)).c_str()));
  place = place.substr(0, colon);
  database_.host = address_of("the database", place.empty() ? "localhost" : std::string(place));
  database_.before = std::string(url.substr(0, start)) +
                     (at == authority.npos ? "" : std::string(authority.substr(0, at + 1)));
  database_.after = std::string(url.substr(slash));
  const std::string name = database_.after.substr(0, database_.after.find('?'));
  // They would lead past Ackboard, or to another database than the one that is looked at here.
  for (const std::string_view elsewhere : {"host=", "hostaddr=", "port=", "dbname=", "service="}) {
    const std::size_t found = database_.after.find(elsewhere);
    if (found != std::string::npos &&
        (database_.after[found - 1] == '?' || database_.after[found - 1] == '&'))
      return fail(TrialEnd::bad_input,
                  "put the database's host, port and name before the question mark, as in "
                  "postgres://USER:PASSWORD@127.0.0.1:PORT/NAME: \"" +
                      std::string(elsewhere) +
                      "\" in the query string would bypass Ackboard's proxy, as would a Unix socket");
  }
  for (const std::string_view mode : {"sslmode=require", "sslmode=verify", "ssl=true"}) {
    if (database_.after.find(mode) != std::string::npos)
      return fail(TrialEnd::bad_input,
                  "Ackboard cannot proxy TLS: use sslmode=disable in the database URL for the trial");
  }
  if (!is_for_tests(name))
    fail(TrialEnd::bad_input, "the database " + name.substr(std::min<std::size_t>(1, name.size())) +
                                  " does not look like a test database: use one with \"test\" in its name");
}

}  // namespace ackboard::trial
