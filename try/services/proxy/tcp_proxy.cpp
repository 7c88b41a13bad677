// In an unknown protocol, a request is what the consumer sends until the server responds.
#include "try/services/proxy/tcp_proxy.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/net/address.hpp"
#include "try/live/service.hpp"
#include "try/live/transcript.hpp"
#include "try/services/mongodb/proxied_mongo.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_commands.hpp"
#include "try/services/proxy/redis_errors.hpp"
#include "try/services/proxy/redis_login.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/proxy/temporary_redis.hpp"
#include "try/services/request_log.hpp"
#include "try/services/unnamed_writes.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kHttpErrors{
    ServiceError{.trace = "The service returns an error (503) and does nothing.", .can_last = true}};

constexpr InjectionPoint kHttpPoint{MomentKind::http_requested,
                                    PointFaults::none,
                                    "at the HTTP request",
                                    "when it sent an HTTP request for {}",
                                    "Your consumer calls an HTTP service for {}",
                                    "call for {}",
                                    false,
                                    kHttpErrors};

constexpr std::array kProxyPoints{
    InjectionPoint{MomentKind::calling, PointFaults::kill_child, "before the request",
                   "while its request for {} was in flight", "Your consumer sends a request for {}",
                   "request for {}", false, kRedisErrors, "when it sent a request for {}"},
    InjectionPoint{MomentKind::called, PointFaults::kill_child, "after the request",
                   "after the server executed its request for {} but before the response arrived",
                   "The server sends its response for {}", "response for {}", true},
    kHttpPoint,
    kHttpPoint.unnamed(MomentKind::unnamed_http, "at the unnamed HTTP request"),
    InjectionPoint{MomentKind::unnamed_redis_read, PointFaults::none, "at the unnamed read",
                   "when it sent a request for {}", "Your consumer sends a request for {}", "request for {}",
                   false, kRedisErrors},
    InjectionPoint{MomentKind::unnamed_script, PointFaults::none, "at the unnamed script",
                   "when it added a job for {}", "Your consumer adds a job for {}", "new job for {}", false,
                   kRedisErrors},
    InjectionPoint{MomentKind::unnamed_calling, PointFaults::kill_child, "before the unnamed request",
                   "while its request for {} was in flight", "Your consumer sends a request for {}",
                   "request for {}", false, kRedisErrors, "when it sent a request for {}"},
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
    target = resp_key(resp_words(bytes), command);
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
      if (server.speaks_redis && history.runs.size() == 1) co_await redis_.record_field_expiries(server);
      if (server.mongo) co_await server.mongo->read(snapshot);
      if (!server.speaks_redis && !server.mongo) snapshot.unread[{server.name, ""}] = kUnknownProtocol;
    }
  }

 private:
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

  // In an unknown protocol, each request of a worker may be a write.
  Job* queued_job_of(const ProxyLink& link, std::string_view request) {
    if (!(unnamed_.has_stored_queue() || unnamed_.has_worker()) || is_signal(request, "")) return nullptr;
    return unnamed_.job_of(*link.client->consumer->run, {link.target.name + " " + request_form(request)},
                           loop.now());
  }

  Task<bool> pass(MomentKind point, ProxyLink::Request request, ConnectionPointer client) {
    if (point == MomentKind::http_requested)
      request.sight.durability = Durability::read;  // nothing is sent yet
    if (request.reader != nullptr && point == MomentKind::calling) {
      request.job = request.reader;
      point = MomentKind::unnamed_redis_read;
    } else if (request.adder != nullptr && point == MomentKind::calling) {
      request.job = request.adder;
      point = MomentKind::unnamed_script;
      // The handler sends it, so it is not the library's bookkeeping. Its only fault comes before it is sent.
      request.sight.queue = {.adds_job = true};
      request.sight.durability = Durability::read;
    } else if (request.job == nullptr) {
      request.job = request.queued_job;
      point = point == MomentKind::http_requested ? MomentKind::unnamed_http
              : point == MomentKind::calling      ? MomentKind::unnamed_calling
                                                  : MomentKind::unnamed_called;
    }
    request.sight.kind = point;
    const std::string detail = ": " + request.shown;
    co_return co_await injector.at(point, request.job, client, &request.sight, detail);
  }

  ProxyLink::Request describe(ProxyLink& link, const std::string& bytes, const std::string& command) {
    // In an unknown protocol, further bytes continue the request. They may be the first that name the job.
    const bool continues = !link.is_redis && !link.unanswered.empty();
    ProxyLink::Request request;
    const std::string name = link.is_redis ? command : request_name(bytes);
    request.sight.operation = name + " to " + link.target.name;
    request.sight.service = link.is_redis  ? ServiceId::redis
                            : link.is_http ? ServiceId::http
                                           : ServiceId::tcp;
    if (!continues || link.unanswered.back().job == nullptr) request.job = job_of(link, bytes, command);
    if (link.is_redis) {
      redis_.follow_command(link, request, bytes, command);
    } else if (!continues && request.job == nullptr) {
      request.queued_job = queued_job_of(link, bytes);
    }
    const Job* const unnamed_job = request.queued_job != nullptr ? request.queued_job
                                   : request.adder != nullptr    ? request.adder
                                                                 : request.reader;
    if (const Job* const job = request.job != nullptr ? request.job : unnamed_job) {
      request.shown = name + " " + request_target(bytes, command, job->id) + "to " + link.target.name;
    } else if (!continues && link.client->consumer->run->is_baseline()) {
      const bool is_routine =
          is_signal(bytes, command) || request.sight.queue.is_of_library || !needs_redis_data(name, {});
      const std::string target =
          is_routine ? "" : request_target(bytes, command, history.fault_free().jobs.front().id);
      injector.pass_over(*link.client->consumer,
                         name + " " + redis_key_form(target) + "to " + link.target.name, is_routine);
    }
    // Of an unknown protocol, only the name of a request is kept, because its bytes may hold a login.
    if (!link.is_redis && request.job != nullptr)
      log_request(recorder.run_of(*request.job), *request.job, {Request::Kind::read, request.shown});
    if (is_transcribed(history))
      request.transcribed =
          continues ? link.unanswered.back().transcribed : transcribe_request(link, request, bytes, command);
    return request;
  }

  Task<bool> forward_request(ProxyLinkPointer link, std::string bytes) {
    if (link->is_mongo) {
      // Only a driver's monitor repeats its greeting.
      const bool follows_hello = std::exchange(link->mongo_command, MongoMessage(bytes)).is_hello();
      if (follows_hello && link->mongo_command.is_hello())
        co_return co_await write_bytes(link->server, bytes);
    }
    const std::string command = link->is_redis ? resp_command(bytes) : "";
    // A subscription is confirmed by messages that are no replies, one for each channel.
    if (command.ends_with("SUBSCRIBE")) co_return co_await write_bytes(link->server, bytes);

    ProxyLink::Request request = describe(*link, bytes, command);
    if (link->is_http) co_await pass(MomentKind::http_requested, request, link->client);
    if (std::exchange(link->client->error, {})) {
      co_await refuse_http_request(link->client->socket);
      co_return false;
    }
    const bool may_pass = co_await pass(MomentKind::calling, request, link->client);
    if (!may_pass) co_return false;
    if (const ServiceError* const error = std::exchange(link->client->error, {}))
      bytes = RedisCommands::refuse(*link, request, command, *error);
    redis_.follow_publish(*link, bytes, command);
    if (!link->is_redis && request.job != nullptr) link->unanswered.clear();
    const bool is_probed = link->is_redis && link->client->consumer->run->is_baseline();
    const std::string dry_run = is_probed ? redis_.dry_run_before(*link, request, bytes, command) : "";
    if (link->is_redis || link->unanswered.empty()) link->unanswered.push_back(request);
    if (is_probed) bytes = dry_run + bytes + redis_.expiry_probes(*link, bytes);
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

  ProxyLink::Request request_for(ProxyLink& link, std::string_view response) {
    if (link.unanswered.empty() || (link.is_redis && response.starts_with('>'))) return {};
    ProxyLink::Request request = std::move(link.unanswered.front());
    link.unanswered.pop_front();
    if (request.is_dry_run) return request;
    if (request.transcribed)
      (link.is_redis ? add_redis_result : add_other_result)(*request.transcribed, response);
    return link.is_redis ? redis_.follow_reply(link, std::move(request), response) : request;
  }

  Task<> forward_responses(ProxyLinkPointer link) {
    std::string buffer;
    for (bool is_open = true; is_open;) {
      is_open = co_await read_more(link->server, buffer);
      while (const std::size_t size = link->message_size(buffer)) {
        std::string bytes = buffer.substr(0, size);
        buffer.erase(0, size);
        if (link->is_mongo) bytes = link->target.mongo->pass_reply(link->mongo_command, bytes, *link->client);
        // A job that carries only the number of a row can arrive before --enqueue has committed that row.
        while (recorder.row_numbers.awaits_rows && loop.is_ok() && link->is_redis &&
               recorder.job_or_account_in(bytes) == nullptr && recorder.row_numbers.has_numbers(bytes))
          co_await loop.changed();
        const ProxyLink::Request request = request_for(*link, bytes);
        if (!request.probed_key.empty()) redis_.record_expiry(request.probed_key, bytes);
        if (request.is_dry_run) redis_.record_dry_run(request.sight, bytes);
        if (!request.probed_key.empty() || request.is_dry_run) continue;
        if (!request.refusal.empty()) bytes = request.refusal;
        co_await redis_.let_pop_go_first(request);
        const bool may_pass = co_await pass(MomentKind::called, request, link->client);
        if (!may_pass) co_return link->close();
        co_await write_bytes(link->client->socket, bytes);
      }
    }
    link->close();
  }

  std::deque<ProxiedServer> servers_;
  UnnamedWrites unnamed_{options, traits};
  RedisCommands redis_{*this, unnamed_};
};

std::unique_ptr<Service> make_tcp_proxy(const ServiceContext& context) {
  return context.options.setting("proxy").empty() ? nullptr : std::make_unique<AnyProxy>(context);
}

}  // namespace

const ServiceKind TcpProxy::kKind{{"proxied server", "the server", kProxyPoints}, make_tcp_proxy};

}  // namespace ackboard::trial
