// In an unknown protocol, a request is what the consumer sends until the server responds.
#include "try/services/proxy/tcp_proxy.hpp"

#include <openssl/sha.h>

#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <ctime>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/net/address.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/popped_jobs.hpp"
#include "try/live/service.hpp"
#include "try/live/transcript.hpp"
#include "try/services/mongodb/proxied_mongo.hpp"
#include "try/services/notifications.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_login.hpp"
#include "try/services/proxy/redis_snapshot.hpp"
#include "try/services/proxy/redis_tables.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/proxy/temporary_redis.hpp"
#include "try/services/request_log.hpp"
#include "try/services/unnamed_reads.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kHttpErrors{
    ServiceError{.trace = "The service returns an error (503) and does nothing.", .can_last = true}};

constexpr std::array kProxyPoints{
    InjectionPoint{MomentKind::calling, PointFaults::kill_child, "before the request",
                   "while its request for {} was in flight", "Your consumer sends a request for {}",
                   "request for {}"},
    InjectionPoint{MomentKind::called, PointFaults::kill_child, "after the request",
                   "after the server executed its request for {} but before the response arrived",
                   "The server sends its response for {}", "response for {}", true},
    InjectionPoint{MomentKind::http_requested, PointFaults::none, "at the HTTP request",
                   "when it sent an HTTP request for {}", "Your consumer calls an HTTP service for {}",
                   "call for {}", false, kHttpErrors},
    InjectionPoint{MomentKind::unnamed_calling, PointFaults::kill_child, "before the unnamed request",
                   "while its request for {} was in flight", "Your consumer sends a request for {}",
                   "request for {}"},
    InjectionPoint{MomentKind::unnamed_called, PointFaults::kill_child, "after the unnamed request",
                   "after the server executed its request for {} but before the response arrived",
                   "The server sends its response for {}", "response for {}", true}};

bool is_http_request(std::string_view bytes) {
  const std::string_view line = bytes.substr(0, bytes.find("\r\n"));
  return line.ends_with(" HTTP/1.1") || line.ends_with(" HTTP/1.0");
}

// The rest of the request is read and dropped, because closing an unread socket would reset the connection.
Task<> refuse_http_request(tcp::socket& client) {
  co_await write_bytes(client,
                       "HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
  ErrorCode closed;
  client.shutdown(tcp::socket::shutdown_send, closed);
  for (bool has_more = true; has_more;) {
    std::string rest;
    has_more = co_await read_more(client, rest);
  }
}

// The words of a request without its numbers and binary fields, which is the same for each poll.
std::string request_form(std::string_view bytes) {
  constexpr std::size_t kShortestWord = 4, kMostBytes = 200;
  std::string form, word;
  for (const char each : std::string(bytes.substr(0, kMostBytes)) + " ") {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0) {
      word += each;
      continue;
    }
    if (word.size() >= kShortestWord && word.find_first_of("0123456789") == word.npos) form += word + " ";
    word.clear();
  }
  return form.empty() ? std::to_string(bytes.size()) : form;
}

std::string script_digest(const std::string& script) {
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  SHA1(reinterpret_cast<const unsigned char*>(script.data()), script.size(), digest.data());
  return boost::algorithm::hex_lower(std::string(digest.begin(), digest.end()));
}

// A Redis command with the form of its key and field. A queue's scripts share their keys, so a script is
// known by its SHA-1.
std::string command_form(const std::vector<std::string>& words, const std::string& command) {
  if (words.size() < 2) return command;
  if (command == "EVALSHA" || command == "FCALL") return words[1];
  if (command == "EVAL") return script_digest(words[1]);
  const bool has_field = command.starts_with('H') && words.size() > 2;
  return command + " " + redis_key_form(words[1]) + (has_field ? " " + redis_key_form(words[2]) : "");
}

// The first key of a Redis command. It is empty if there is none.
std::string command_key(const std::vector<std::string>& words, const std::string& command) {
  const std::size_t key = command.starts_with("EVAL") || command.starts_with("FCALL") ? 3 : 1;
  return key < words.size() && (key == 1 || words[2] != "0") ? words[key] : "";
}

// Whether a Redis command can give a key its first value. A heartbeat expires, or stores the time.
bool may_initialize(const std::vector<std::string>& words, const std::string& command) {
  const std::string present = std::to_string(trial_unix_time() / 1'000'000);
  return boost::contains(" SET MSET HSET HMSET SADD ZADD DEL ", " " + command + " ") &&
         std::ranges::none_of(words, [&](const std::string& word) {
           return boost::iequals(word, "EX") || boost::iequals(word, "PX") || word.starts_with(present);
         });
}

// A ping or a goodbye can overtake the acknowledgment. `command` is empty in an unknown protocol.
bool is_signal(std::string_view request, const std::string& command) {
  constexpr std::size_t kLongestSignal = 9;
  return command.empty() ? request.size() <= kLongestSignal : is_resp_housekeeping(command);
}

// "POST" in HTTP, "insert" in MongoDB or MySQL. Any other word could be data, so it is not shown.
std::string request_name(std::string_view bytes) {
  if (is_http_request(bytes)) return std::string(bytes.substr(0, bytes.find(' ')));
  const std::string form = request_form(bytes), word = form.substr(0, form.find(' '));
  const bool is_command = boost::icontains(
      " select insert update delete replace begin start commit rollback find findAndModify aggregate "
      "commitTransaction ",
      " " + word + " ");
  return is_command ? word : "request";
}

// The key of a Redis command or the path of an HTTP request. A long word with a digit may be a token.
std::string request_target(std::string_view bytes, const std::string& command, JobId id) {
  constexpr std::size_t kShortestToken = 12, kLongestTarget = 120;
  std::string target;
  if (!command.empty()) {
    target = command_key(resp_words(bytes), command);
  } else if (is_http_request(bytes)) {
    const std::string_view rest = bytes.substr(bytes.find(' ') + 1);
    target = rest.substr(0, rest.find_first_of(" ?"));
  } else if (is_mongo_request(bytes)) {
    const MongoMessage message(bytes);
    if (field_at(message.fields, message.name).is_string()) target = text_at(message.fields, message.name);
  }
  std::string shown, word;
  for (const char each : with_ids_named(target, id) + " ") {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0 || each == '-' || each == '_') {
      word += each;
      continue;
    }
    const bool is_token = word.size() >= kShortestToken && word.find_first_of("0123456789") != word.npos;
    (shown += is_token ? "*" : word) += each;
    word.clear();
  }
  if (shown.size() > kLongestTarget) return valid_utf8(shown.substr(0, kLongestTarget)) + "... ";
  return target.empty() ? "" : valid_utf8(shown);
}

// A stored value may be a secret, so only its size is shown.
void add_redis_result(TranscriptLine& line, std::string_view reply) {
  using Mark = TranscriptLine::Mark;
  const char type = reply.front();
  const std::string head(reply.substr(1, reply.find('\r') - 1));
  if (type == '-') return add_result(line, head, head.starts_with("NOSCRIPT") ? Mark::none : Mark::error);
  if (type == '_' || (type != ':' && head == "-1")) return add_result(line, "nil", Mark::empty);
  if (std::string_view("$=*%~").find(type) == std::string_view::npos)
    return add_result(line, head, Mark::found);
  add_result(line,
             counted(std::strtoull(head.c_str(), nullptr, 10), type == '$' || type == '=' ? "byte" : "item"),
             head == "0" ? Mark::empty : Mark::found);
}

void add_other_result(TranscriptLine& line, std::string_view response) {
  using Mark = TranscriptLine::Mark;
  if (!response.starts_with("HTTP/1.")) return add_result(line, "answered", Mark::none);
  const std::string status(response.substr(response.find(' ') + 1, 3));
  const bool is_empty = response.ends_with("\r\n[]") || boost::contains(response, "\r\n[]\r\n");
  add_result(line, status + (is_empty ? ", 0 items" : ""),
             status >= "400" ? Mark::error
             : is_empty      ? Mark::empty
                             : Mark::found);
}

struct ProxiedServer {
  std::string name;
  Url url;  // its scheme is empty if the user gave HOST:PORT
  RedisReader reader;
  bool is_redis = false, is_used = false;
  bool speaks_redis = is_redis;     // by its name, or by what the consumer has sent
  std::set<std::string> routine{};  // the forms of requests that the consumer sends while it has no job
  std::map<std::string, Millis> expiring_fields{};             // in the latest snapshot of the fault-free run
  std::map<std::string, std::vector<std::string>> selected{};  // the databases of each script, by its SHA-1
  std::shared_ptr<ProxiedMongo> mongo{};
};

struct ProxyLink {
  struct Request {
    Job* job = nullptr;  // nullptr if the request is no injection point
    Sight sight{MomentKind::called};
    std::string shown{};        // in a trace: "SET lock:{id} to redis"
    std::string probed_key{};   // set if the proxy itself asks for this key's lifetime
    Job* queued_job = nullptr;  // stands in for `job` in a queue worker's request that names no payment
    TranscriptEntry transcribed{};
  };

  ProxyLink(ConnectionPointer accepted, ProxiedServer& to, Loop& loop)
      : client(std::move(accepted)), target(to), server(loop.io()) {}

  void close() {
    ErrorCode ignored;
    server.close(ignored);
    client->close();
  }

  // Returns 0 until the buffer has a whole message.
  [[nodiscard]] std::size_t message_size(std::string_view buffer) const {
    return is_redis ? resp_size(buffer) : is_mongo ? mongo_message_size(buffer) : buffer.size();
  }

  ConnectionPointer client;
  ProxiedServer& target;
  tcp::socket server;
  bool is_redis = target.is_redis, is_http = false, is_mongo = false;
  MongoMessage mongo_command;  // the latest one
  bool is_in_multi = false;
  std::vector<Notification> unsent;  // until the end of the transaction
  std::set<std::string> unprobed_keys;
  std::deque<Request> unanswered;
  Job* uncommitted = nullptr;      // named on this connection since its last commit
  Job* queued_in_multi = nullptr;  // the job of the open transaction's unnamed writes
  bool is_multi_of_library = false, multi_stores_job = false;
  std::string database = "0";
};
using ProxyLinkPointer = std::shared_ptr<ProxyLink>;

class AnyProxy : public Service, private ServiceContext {
 public:
  explicit AnyProxy(const ServiceContext& context) : ServiceContext(context) {
    traits.has_proxy = true;
    for (const auto& [name, address] : options.pairs("proxy")) add_server(name, address);
  }

  void attach(const ConsumerPointer& consumer) override {
    for (ProxiedServer& server : servers_) {
      Url proxied = server.url;
      proxied.host = "127.0.0.1";
      proxied.port = ports.listen(server.name, consumer,
                                  [this, &server](const auto& each) { return serve(each, &server); });
      add_proxy_variables(server.name, proxied, consumer->variables, consumer->placeholders);
    }
  }

  [[nodiscard]] std::string hint() const override {
    const ProxiedServer* const unused = unused_server();
    return unused == nullptr
               ? ""
               : " It never connected to the proxy for " + unused->name + "." + advice_for(*unused);
  }

  [[nodiscard]] bool is_bypassed() const override {
    return unused_server() != nullptr && !traits.other_servers.empty();
  }

  [[nodiscard]] std::string baseline_error() const override {
    const ProxiedServer* const unused = unused_server();
    if (unused == nullptr) return "";
    return "your consumer did not connect to " + unused->name + " through Ackboard's proxy." +
           advice_for(*unused);
  }

  Task<> read_store(Snapshot& snapshot) override {
    for (ProxiedServer& server : servers_) {
      if (server.speaks_redis) co_await server.reader.read(snapshot);
      if (server.speaks_redis && history.runs.size() == 1) co_await record_field_expiries(server);
      if (server.mongo) co_await server.mongo->read(snapshot);
      if (!server.speaks_redis && !server.mongo) snapshot.unread[{server.name, ""}] = kUnknownProtocol;
    }
  }

 private:
  // Of an unknown protocol, only the name of a request is kept, because its bytes may hold a login.
  void record_request(ProxyLink& link, const ProxyLink::Request& request, std::string_view bytes,
                      const std::string& command) {
    std::vector<std::string> words = link.is_redis ? resp_words(bytes) : std::vector{request.shown};
    if (link.is_redis && link.client->consumer->run->is_baseline()) {
      link.target.speaks_redis = true;
      link.target.reader.observe(command, words);
    }
    if (request.job == nullptr || request.sight.queue.is_of_library) return;
    // A long script would hide its keys.
    if (command == "EVAL" && words.size() > 1) std::rotate(words.begin() + 1, words.begin() + 2, words.end());
    const bool reads =
        !link.is_redis ||
        boost::contains(
            " GET MGET HGET HMGET HGETALL EXISTS HEXISTS SISMEMBER SMEMBERS LRANGE ZSCORE TTL PTTL WATCH ",
            " " + command + " ");
    log_request(recorder.run_of(*request.job), *request.job,
                {reads ? Request::Kind::read : Request::Kind::write, boost::join(words, " ")});
  }

  // The argument of a command such as AUTH is no key.
  TranscriptEntry transcribe_request(const ProxyLink& link, const ProxyLink::Request& request,
                                     std::string_view bytes, const std::string& command) {
    const bool is_upkeep = is_signal(bytes, command);
    const Job& job = request.job != nullptr ? *request.job : history.fault_free().jobs.front();
    return transcribe(*this, {.peer = link.target.name,
                              .request = (link.is_redis ? command : request_name(bytes)) + " " +
                                         (is_upkeep ? "" : request_target(bytes, command, job.id)),
                              .result = kNoAnswer,
                              .is_routine = is_upkeep || (request.sight.queue.is_of_library &&
                                                          !request.sight.queue.stores_job)});
  }

  [[nodiscard]] const ProxiedServer* unused_server() const {
    const auto unused = std::ranges::find(servers_, false, &ProxiedServer::is_used);
    return unused == servers_.end() ? nullptr : &*unused;
  }

  [[nodiscard]] std::string advice_for(const ProxiedServer& server) const {
    const std::set<std::string>& others = traits.other_servers;
    const std::string stem = variable_stem(server.name);
    return (others.empty() ? "" : " It tried " + listed({others.begin(), others.end()}) + " instead.") +
           " Make it read " + stem + "_HOST and " + stem +
           "_PORT, or pass the address in another variable: --env VARIABLE={" + server.name +
           "}. If its port is fixed, add --listen " + server.name + "=PORT.";
  }

  void add_server(const std::string& name, const std::string& address) {
    Url url = proxied_url(address);
    if (const std::string error = proxy_address_error(name, address); !error.empty())
      return loop.refuse(error);
    url.host = resolve_allowed("the server " + name, url.host, options, loop);
    servers_.push_back({name, url, RedisReader(loop, name, url), names_redis(name, url)});
    if (url.scheme == "mongodb") add_mongo(servers_.back());
  }

  void add_mongo(ProxiedServer& server) {
    const TrialContext& context = *this;
    if (!server.mongo) server.mongo = std::make_shared<ProxiedMongo>(context, server.name, server.url);
  }

  Task<> serve(ConnectionPointer client, ProxiedServer* target) {
    const auto link = std::make_shared<ProxyLink>(client, *target, loop);
    target->is_used = true;
    const auto port = static_cast<std::uint16_t>(*target->url.port);
    ErrorCode error = co_await connect_to(link->server, target->url.host, port);
    if (error && client->consumer->run->is_baseline())
      loop.refuse("cannot connect to " + target->name + " at " + target->url.host + ":" +
                  std::to_string(port) + ": " + error.message());
    if (error) co_return link->close();
    loop.spawn(forward_responses(link));
    co_await forward_requests(link);
    // The server executes what it has received. A client that only stopped sending still gets its responses.
    link->server.shutdown(tcp::socket::shutdown_send, error);
    co_await loop.sleep(Timeouts::kClose);
    link->close();
  }

  // A request that names no job belongs to the job in progress. A poll belongs to none, because it would
  // create injection points that never recur.
  Job* job_of(ProxyLink& link, std::string_view request, const std::string& command) {
    if (is_signal(request, command)) return nullptr;
    traits.last_query_at = loop.now();
    const bool commits = link.is_redis ? command == "EXEC" : boost::icontains(request, "commit");
    if (Job* const named = recorder.job_named_in(request)) return link.uncommitted = named;
    if (commits && link.uncommitted != nullptr) return std::exchange(link.uncommitted, nullptr);
    Run& run = *link.client->consumer->run;
    const bool is_in_progress =
        run.is_serial() && run.current() != nullptr && run.current()->is_in_progress();
    const std::string form = command + request_form(request);
    if (!is_in_progress && run.is_baseline()) link.target.routine.insert(form);
    return is_in_progress && !link.target.routine.contains(form) ? run.current() : nullptr;
  }

  // The databases of Redis that a command may write to.
  static std::vector<std::string> databases_of(ProxyLink& link, const std::vector<std::string>& words,
                                               const std::string& command) {
    if (words.size() < 2) return {};
    auto& selected = link.target.selected;
    if (command == "SELECT") link.database = words[1];
    if (command == "EVAL" || command == "SCRIPT") {
      const std::string& script = command == "EVAL" ? words[1] : words.back();
      if (auto found = databases_selected_in(script); !found.empty())
        selected[script_digest(script)] = std::move(found);
    }
    std::vector<std::string> databases;
    if (const auto script = selected.find(command_form(words, command)); script != selected.end())
      databases = script->second;
    if (command == "MOVE") databases.push_back(words.back());
    for (std::size_t i = 3; command == "COPY" && i + 1 < words.size(); ++i) {
      if (boost::iequals(words[i], "DB")) databases.push_back(words[i + 1]);
    }
    databases.push_back(link.database);
    return databases;
  }

  // A script belongs to a library only if all its keys do.
  QueueStep queue_step_of(ProxyLink& link, std::string_view request, const std::string& command) {
    if (history.stores.queue_libraries.empty())
      return {.is_deferred = unnamed_.has_stored_queue() && link.is_in_multi && command != "EXEC"};
    if (command == "EXEC")
      return {.is_of_library = link.is_multi_of_library, .stores_job = link.multi_stores_job};
    if (command == "MULTI") {
      link.is_multi_of_library = true;
      link.multi_stores_job = false;
      return {};
    }
    const std::vector<std::string> words = resp_words(request);
    const bool is_script = command.starts_with("EVAL") || command.starts_with("FCALL");
    const std::size_t first = is_script ? 3 : 1,
                      count = is_script && words.size() > 2 ? std::strtoul(words[2].c_str(), nullptr, 10) : 1;
    QueueStep step{.is_of_library = first < words.size() && count > 0, .is_deferred = link.is_in_multi};
    for (std::size_t i = first; i < words.size() && i - first < count; ++i) {
      if (!words[i].empty() && !library_of(history.stores, {link.target.name, redis_key_form(words[i])}))
        step.is_of_library = false;
    }
    step.stores_job =
        step.is_of_library && !is_resp_read(command) && recorder.job_named_in(request) != nullptr;
    link.is_multi_of_library = link.is_multi_of_library && step.is_of_library;
    link.multi_stores_job = link.multi_stores_job || step.stores_job;
    if (step.is_deferred) step.stores_job = false;
    return step;
  }

  // Records a write that cannot be compared or reached, and returns the job of a write that names none.
  Job* follow_redis_write(ProxyLink& link, std::string_view request, const std::string& command,
                          bool has_point, bool is_of_library) {
    constexpr const char* kReason = "Ackboard does not read that database of Redis";
    const std::vector<std::string> words = resp_words(request),
                                   databases = databases_of(link, words, command);
    if (command == "MULTI") link.queued_in_multi = nullptr;
    if (command == "EXEC") return link.queued_in_multi;
    if (is_resp_housekeeping(command) || is_resp_read(command)) return nullptr;
    Run& run = *link.client->consumer->run;
    const bool is_named = recorder.job_named_in(request) != nullptr;
    const UnnamedWrites::Write write{link.target.name + " " + command_form(words, command),
                                     may_initialize(words, command), false, is_of_library};
    Job* const job = is_named ? nullptr : unnamed_.job_of(run, write, loop.now());
    if (job != nullptr) link.queued_in_multi = job;
    const std::string key = redis_key_form(command_key(words, command));
    if (is_of_library || is_default_queue_name(key)) return job;
    for (const std::string& database : databases) {
      if (link.target.reader.reads(database)) continue;
      const std::string place = link.target.name + (database == "?" ? ".other" : ".db" + database);
      if (is_named) unnamed_.record_named(place, kReason);
      if (!is_named) unnamed_.record_unnamed(run, write.form, place, kReason);
    }
    if (!has_point && job == nullptr)
      unnamed_.record_unnamed(run, write.form, key.empty() ? link.target.name : valid_utf8(key),
                              kUnreachedWrite);
    return job;
  }

  void follow_publish(ProxyLink& link, std::string_view request, const std::string& command) {
    const Consumer& consumer = *link.client->consumer;
    const auto words = command.ends_with("PUBLISH") ? resp_words(request) : std::vector<std::string>();
    if (words.size() > 2 && !is_library_channel(history.stores, words[1])) {
      Job* const named = recorder.job_named_in(request);
      Job* const job = named != nullptr
                           ? named
                           : publishes_.job_of(consumer, redis_key_form(words[1]), nullptr, loop.now());
      link.unsent.push_back({words[1], words[2], job, named != nullptr});
    }
    if (command == "DISCARD") link.unsent.clear();
    if (link.is_in_multi) return;
    for (const Notification& each : std::exchange(link.unsent, {}))
      notifications_.record(traits, *consumer.run, each);
  }

  // In an unknown protocol, each request of a worker may be a write.
  Job* queued_job_of(const ProxyLink& link, std::string_view request) {
    if (!(unnamed_.has_stored_queue() || unnamed_.has_worker()) || is_signal(request, "")) return nullptr;
    return unnamed_.job_of(*link.client->consumer->run, {link.target.name + " " + request_form(request)},
                           loop.now());
  }

  Task<bool> pass(MomentKind point, ProxyLink::Request request, ConnectionPointer client) {
    if (request.job == nullptr && point != MomentKind::http_requested) {
      request.job = request.queued_job;
      point = point == MomentKind::calling ? MomentKind::unnamed_calling : MomentKind::unnamed_called;
    }
    request.sight.kind = point;
    if (point == MomentKind::http_requested)
      request.sight.durability = Durability::read;  // nothing is sent yet
    const std::string detail = ": " + request.shown;
    co_return co_await injector.at(point, request.job, client, &request.sight, detail);
  }

  // Returns a PTTL command for each argument that names a job. A transaction would queue them, so they follow
  // it.
  std::string expiry_probes(ProxyLink& link, std::string_view request) {
    for (const std::string& word : resp_words(request)) {
      if (recorder.job_named_in(word) != nullptr) link.unprobed_keys.insert(word);
    }
    std::string probes;
    if (link.is_in_multi) return probes;
    for (const std::string& key : std::exchange(link.unprobed_keys, {})) {
      probes += resp_encoded({"PTTL", key});
      link.unanswered.push_back({.probed_key = key});
    }
    return probes;
  }

  void record_expiry(const std::string& key, const std::string& reply) {
    const Millis left(reply.starts_with(':') ? std::strtoll(reply.c_str() + 1, nullptr, 10) : 0);
    traits.expiring_keys[key] = std::chrono::ceil<std::chrono::seconds>(left);
    if (left <= Millis(0)) traits.expiring_keys.erase(key);
  }

  // A script can hide the name of a hash, so only a snapshot finds its fields. By then they have aged.
  Task<> record_field_expiries(ProxiedServer& server) {
    const Job& job = history.fault_free().jobs.back();
    if (job.seen.empty()) co_return;
    const Run& run = history.fault_free();
    const Millis age = loop.since(run.start + run.story.back().at - run.skipped);
    for (const auto& each : server.expiring_fields) traits.expiring_keys.erase(each.first);
    server.expiring_fields = co_await server.reader.expiring_fields(job.id);
    for (const auto& [name, left] : server.expiring_fields)
      traits.expiring_keys[name] =
          std::max(std::chrono::round<std::chrono::seconds>(left + age), std::chrono::seconds(1));
  }

  Task<bool> forward_request(ProxyLinkPointer link, std::string bytes) {
    if (link->is_mongo) {
      // Only a driver's monitor repeats its greeting.
      const bool follows_hello = std::exchange(link->mongo_command, MongoMessage(bytes)).is_hello();
      if (follows_hello && link->mongo_command.is_hello())
        co_return co_await write_bytes(link->server, bytes);
    }
    // In an unknown protocol, further bytes continue the request. They may be the first that name the job.
    const bool continues = !link->is_redis && !link->unanswered.empty();
    const std::string command = link->is_redis ? resp_command(bytes) : "";
    // A subscription is confirmed by messages that are no replies, one for each channel.
    if (command.ends_with("SUBSCRIBE")) co_return co_await write_bytes(link->server, bytes);
    traits.uses_redis = traits.uses_redis || link->is_redis;
    has_blocking_pop_ = has_blocking_pop_ || (command.starts_with('B') && command.ends_with("POP"));

    ProxyLink::Request request;
    const std::string name = link->is_redis ? command : request_name(bytes);
    request.sight.operation = name + " to " + link->target.name;
    if (is_resp_read(command) && !command.empty() && !command.ends_with("PUBLISH"))
      request.sight.durability = Durability::read;
    if (!continues || link->unanswered.back().job == nullptr) request.job = job_of(*link, bytes, command);
    if (link->is_redis) {
      request.sight.queue = queue_step_of(*link, bytes, command);
      link->is_in_multi =
          command == "MULTI" || (link->is_in_multi && command != "EXEC" && command != "DISCARD");
      request.queued_job = follow_redis_write(*link, bytes, command, request.job != nullptr,
                                              request.sight.queue.is_of_library);
    } else if (!continues && request.job == nullptr) {
      request.queued_job = queued_job_of(*link, bytes);
    }
    if (const Job* const job = request.job != nullptr ? request.job : request.queued_job)
      request.shown = name + " " + request_target(bytes, command, job->id) + "to " + link->target.name;
    record_request(*link, request, bytes, command);
    if (is_transcribed(history))
      request.transcribed = continues ? link->unanswered.back().transcribed
                                      : transcribe_request(*link, request, bytes, command);
    if (link->is_http) co_await pass(MomentKind::http_requested, request, link->client);
    if (std::exchange(link->client->error, {})) {
      co_await refuse_http_request(link->client->socket);
      co_return false;
    }
    const bool may_pass = co_await pass(MomentKind::calling, request, link->client);
    if (!may_pass) co_return false;
    follow_publish(*link, bytes, command);
    if (!link->is_redis && request.job != nullptr) link->unanswered.clear();
    if (link->is_redis || link->unanswered.empty()) link->unanswered.push_back(request);
    if (link->is_redis && link->client->consumer->run->is_baseline()) bytes += expiry_probes(*link, bytes);
    if (link->is_mongo) co_await link->target.mongo->before_command(link->mongo_command, *link->client);
    co_return co_await write_bytes(link->server, bytes);
  }

  Task<> forward_requests(ProxyLinkPointer link) {
    std::string buffer;
    for (bool is_first = true;; is_first = false) {
      const bool has_more = co_await read_more(link->client->socket, buffer);
      if (!has_more) co_return;
      link->is_http = link->is_http || (is_first && is_http_request(buffer));
      link->is_redis = link->is_redis || (is_first && is_resp_command(buffer));
      link->is_mongo = link->is_mongo || (is_first && is_mongo_request(buffer));
      if (link->is_mongo) add_mongo(link->target);
      while (const std::size_t size = link->message_size(buffer)) {
        std::string bytes = buffer.substr(0, size);
        buffer.erase(0, size);
        if (link->is_redis && options.started_servers.contains(link->target.name))
          bytes = with_default_login(std::move(bytes));
        const bool is_forwarded = co_await forward_request(link, bytes);
        if (!is_forwarded) co_return;
      }
    }
  }

  // A reply of Redis can hand a job to the consumer, as a pop from a list does.
  ProxyLink::Request request_for(ProxyLink& link, std::string_view response) {
    if (link.unanswered.empty() || (link.is_redis && response.starts_with('>'))) return {};
    ProxyLink::Request request = std::move(link.unanswered.front());
    link.unanswered.pop_front();
    if (request.transcribed)
      (link.is_redis ? add_redis_result : add_other_result)(*request.transcribed, response);
    // BullMQ's event stream only reports what has happened to a job.
    if (request.sight.operation.starts_with("XREAD ") && boost::contains(response, ":events\r\n")) return {};
    Job* const named = link.is_redis && request.job == nullptr ? recorder.job_named_in(response) : nullptr;
    if (named == nullptr || named->run != link.client->consumer->run->index) return request;
    request.job = named;
    if (request.shown.empty()) request.shown = request.sight.operation;
    // A blocking pop can be older than the sign by which its library was recognized.
    if (const std::vector<std::string> words = resp_words(response);
        is_destructive_pop(request.sight.operation)) {
      request.sight.queue.is_of_library =
          request.sight.queue.is_of_library ||
          (!words.empty() && library_of(history.stores, {link.target.name, redis_key_form(words.front())}));
      request.sight.queue.moves_job = true;
      if (words.size() > 1) add_popped_ids(recorder.popped_ids, words.front(), words[1]);
    }
    if (unnamed_.has_stored_queue())
      count_delivery(recorder.run_of(*named), *named, request.sight.queue.is_of_library);
    return request;
  }

  // Redis responds to a push and to the pop that waited for it at once. A fixed order keeps a fault's name at
  // one of them.
  Task<> let_pop_go_first(ProxyLink::Request request) {
    constexpr Millis kLongestLag{30};
    if (request.job == nullptr || !has_blocking_pop_ || !boost::contains(request.sight.operation, "PUSH to "))
      co_return;
    for (const Elapsed end = loop.now() + kLongestLag; !was_popped(*request.job) && loop.now() < end;)
      co_await loop.changed(end - loop.now());
  }

  Task<> forward_responses(ProxyLinkPointer link) {
    std::string buffer;
    for (bool is_open = true; is_open;) {
      is_open = co_await read_more(link->server, buffer);
      while (const std::size_t size = link->message_size(buffer)) {
        std::string bytes = buffer.substr(0, size);
        buffer.erase(0, size);
        if (link->is_mongo) bytes = link->target.mongo->pass_reply(link->mongo_command, bytes, *link->client);
        const ProxyLink::Request request = request_for(*link, bytes);
        if (!request.probed_key.empty()) {
          record_expiry(request.probed_key, bytes);
          continue;
        }
        co_await let_pop_go_first(request);
        const bool may_pass = co_await pass(MomentKind::called, request, link->client);
        if (!may_pass) co_return link->close();
        co_await write_bytes(link->client->socket, bytes);
      }
    }
    link->close();
  }

  std::deque<ProxiedServer> servers_;
  bool has_blocking_pop_ = false;
  UnnamedWrites unnamed_{options, traits};
  UnnamedReads publishes_;
  NotificationLog notifications_;
};

std::unique_ptr<Service> make_tcp_proxy(const ServiceContext& context) {
  return context.options.setting("proxy").empty() ? nullptr : std::make_unique<AnyProxy>(context);
}

}  // namespace

const ServiceKind TcpProxy::kKind{{"proxied server", "the server", kProxyPoints}, make_tcp_proxy};

}  // namespace ackboard::trial
