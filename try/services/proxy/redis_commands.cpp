#include "try/services/proxy/redis_commands.hpp"

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "io/text/unit_text.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/popped_jobs.hpp"
#include "try/core/script_calls.hpp"
#include "try/core/unnamed_sends.hpp"
#include "try/services/proxy/redis_errors.hpp"
#include "try/services/proxy/redis_tables.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/request_log.hpp"

namespace ackboard::trial {
namespace {

// Whether a script gets an object in JSON or a pickle, as it does for a new job.
bool has_payload_argument(const std::vector<std::string>& words, const std::string& command) {
  return is_script_call(command) && words.size() > 3 &&
         std::any_of(words.begin() + 3, words.end(), [](const std::string& word) {
           return word.size() > 2 && (word.starts_with("{\"") || word.starts_with('\x80'));
         });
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

// Whether a Redis command can give a key its first value. A heartbeat expires, or stores the time.
bool may_initialize(const std::vector<std::string>& words, const std::string& command) {
  const std::string present = std::to_string(trial_unix_time() / 1'000'000);
  return boost::contains(" SET MSET HSET HMSET SADD ZADD DEL ", " " + command + " ") &&
         std::ranges::none_of(words, [&](const std::string& word) {
           return boost::iequals(word, "EX") || boost::iequals(word, "PX") || word.starts_with(present);
         });
}

// The databases of Redis that a command may write to.
std::vector<std::string> databases_of(RedisLink& link, const std::vector<std::string>& words,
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

// The names of faults count these reads among the unnamed writes, so this list must not change.
bool is_numbered_as_write(const std::string& command) {
  return is_redis_command_in(
      " BITFIELD_RO BITPOS DUMP EXPIRETIME GEODIST GEOHASH GEOPOS GEORADIUS_RO GEORADIUSBYMEMBER_RO "
      "GEOSEARCH HRANDFIELD HSTRLEN LCS LOLWUT PEXPIRETIME RANDOMKEY SINTERCARD SORT_RO SUBSTR TOUCH "
      "ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZRANDMEMBER ZREVRANGEBYLEX ZUNION ",
      command);
}

Sight& add_special_point(ProxyRequest& request, Job& job, MomentKind kind) {
  request.special = SpecialPoint{&job, request.sight};
  request.special->sight.kind = kind;
  return request.special->sight;
}

}  // namespace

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

void RedisCommands::follow_command(RedisLink& link, ProxyRequest& request, std::string_view bytes,
                                   const std::string& command) {
  traits.uses_redis = true;
  has_blocking_pop_ = has_blocking_pop_ || (command.starts_with('B') && command.ends_with("POP"));
  const bool reads = is_resp_read(command) && !command.ends_with("PUBLISH");
  Sight& sight = request.sight;
  if (reads) sight.durability = Durability::read;
  if (command == "MULTI") link.multi = {.is_of_library = true};
  std::vector<std::string> words = resp_words(bytes);
  sight.form = form_of_text(bytes);
  if (is_script_call(command) && words.size() > 2) {
    // A call has one form, whether it has the script's text or its digest.
    sight.form = static_cast<std::uint32_t>(std::hash<std::string>()(command_form(words, command))) +
                 form_of_text(boost::join(std::vector(words.begin() + 2, words.end()), " "));
    // In a transaction, Redis needs memory to queue any command.
    if (link.is_in_multi) {
      sight.acts_as = "SET";
    } else if (first_writes_.contains(sight.form)) {
      sight.acts_as = first_writes_.at(sight.form);
    }
  }
  link.multi.form += sight.form;
  if (command == "EXEC") sight.form = link.multi.form;
  sight.queue = queue_step_of(link, bytes, command);
  link.is_in_multi = command == "MULTI" || (link.is_in_multi && command != "EXEC" && command != "DISCARD");
  request.queued_job = follow_write(link, bytes, command, request.job != nullptr, sight.queue.is_of_library);
  // A library may have one script for its polls and for its new jobs. Only the latter has a payload.
  if (request.job == nullptr && request.queued_job == nullptr && sight.queue.is_of_library &&
      !link.is_in_multi && has_payload_argument(words, command)) {
    const UnnamedWrites::Write addition{
        .form = link.target.name + " " + command_form(words, command) + " with a payload",
        .is_of_library = true,
        .may_add_job = true};
    if (Job* const job = unnamed_.job_of(*link.client.consumer->run, addition, loop.now())) {
      // The handler sends it, so it is not the library's bookkeeping. Its only fault comes before it is sent.
      Sight& special = add_special_point(request, *job, MomentKind::unnamed_script);
      special.queue = {.adds_job = true};
      special.durability = Durability::read;
    }
  }
  if (link.client.consumer->run->is_baseline()) {
    scripts_.note_text(command, words);
    link.target.speaks_redis = true;
    link.target.reader.observe(command, words);
  }
  if (request.job == nullptr && request.queued_job == nullptr && reads && !sight.queue.is_of_library &&
      needs_redis_data(sight.operation, {}) && !is_default_queue_name(resp_key(words, command))) {
    const std::string form = link.target.name + " " + command_form(words, command);
    if (Job* const job = reads_.job_of(*link.client.consumer, form, nullptr, loop.now()))
      add_special_point(request, *job, MomentKind::unnamed_redis_read);
  }
  if (request.job == nullptr || sight.queue.is_of_library) return;
  // A long script would hide its keys.
  if (command == "EVAL" && words.size() > 1) std::rotate(words.begin() + 1, words.begin() + 2, words.end());
  log_request(recorder.run_of(*request.job), *request.job,
              {reads ? Request::Kind::read : Request::Kind::write, boost::join(words, " ")});
}

// The substitute keeps the replies of a pipeline in order. An invalid one also makes its transaction fail.
std::string RedisCommands::refuse(RedisLink& link, RedisLink::Sent& sent, const std::string& command,
                                  const ServiceError& error) {
  const bool commits = command == "EXEC";
  const ProxyRequest& request = sent.request;
  if (request.job != nullptr && !request.sight.queue.is_of_library)
    request.job->requests.back().error = error.message;
  sent = {.refusal = (commits ? "-EXECABORT Transaction discarded because of: " : "-") +
                     std::string(error.message) + "\r\n"};
  link.multi.is_refused = true;
  return resp_encoded({commits ? "DISCARD" : "ECHO"});
}

// A script belongs to a library only if all its keys do.
QueueStep RedisCommands::queue_step_of(RedisLink& link, std::string_view request,
                                       const std::string& command) {
  if (history.stores.queue_libraries.empty())
    return {.is_deferred = unnamed_.has_stored_queue() && link.is_in_multi && command != "EXEC"};
  if (command == "EXEC")
    return {.is_of_library = link.multi.is_of_library,
            .stores_job = link.multi.stores_job,
            .adds_job = link.multi.touches_jobs && link.multi.pushes};
  if (command == "MULTI") return {};
  const std::vector<std::string> words = resp_words(request);
  const bool is_script = is_script_call(command);
  const std::size_t first = is_script ? 3 : 1,
                    count = is_script && words.size() > 2 ? std::strtoul(words[2].c_str(), nullptr, 10) : 1;
  QueueStep step{.is_of_library = first < words.size() && count > 0, .is_deferred = link.is_in_multi};
  for (std::size_t i = first; i < words.size() && i - first < count; ++i) {
    if (!words[i].empty() && !library_of(history.stores, {link.target.name, redis_key_form(words[i])}))
      step.is_of_library = false;
  }
  step.stores_job = step.is_of_library && !is_resp_read(command) && recorder.carries_job(request);
  link.multi.is_of_library = link.multi.is_of_library && step.is_of_library;
  link.multi.stores_job = link.multi.stores_job || step.stores_job;
  if (step.is_of_library && !is_script) {
    const std::optional<LibraryPlace> place =
        library_of(history.stores, {link.target.name, redis_key_form(words[first])});
    const bool touches_jobs = place && place->has_jobs;
    const bool pushes =
        command == "LPUSH" || command == "RPUSH" || (command == "ZADD" && place && place->is_schedule);
    step.adds_job = touches_jobs && pushes;
    link.multi.touches_jobs = link.multi.touches_jobs || touches_jobs;
    link.multi.pushes = link.multi.pushes || pushes;
  }
  if (is_script) step.adds_job = step.is_of_library;  // QueueWatch checks whether it did
  if (step.is_deferred) step.stores_job = step.adds_job = false;
  return step;
}

// Records a write that cannot be compared or reached, and returns the job of a write that names none.
Job* RedisCommands::follow_write(RedisLink& link, std::string_view request, const std::string& command,
                                 bool has_point, bool is_of_library) {
  constexpr const char* kReason = "Ackboard does not read that database of Redis";
  const std::vector<std::string> words = resp_words(request), databases = databases_of(link, words, command);
  if (command == "MULTI") link.queued_in_multi = nullptr;
  if (command == "EXEC") return link.queued_in_multi;
  if (is_resp_housekeeping(command) || (is_resp_read(command) && !is_numbered_as_write(command)))
    return nullptr;
  Run& run = *link.client.consumer->run;
  const bool is_named = recorder.job_named_in(request) != nullptr;
  const UnnamedWrites::Write write{link.target.name + " " + command_form(words, command),
                                   may_initialize(words, command), false, is_of_library};
  Job* const job = is_named ? nullptr : unnamed_.job_of(run, write, loop.now());
  if (job != nullptr) link.queued_in_multi = job;
  const std::string key = redis_key_form(resp_key(words, command));
  if (is_of_library || is_resp_read(command) || is_default_queue_name(key)) return job;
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

void RedisCommands::follow_publish(RedisLink& link, std::string_view request, const std::string& command) {
  const Consumer& consumer = *link.client.consumer;
  const auto words = command.ends_with("PUBLISH") ? resp_words(request) : std::vector<std::string>();
  if (words.size() > 2 && !is_library_channel(history.stores, words[1])) {
    Job* const named = recorder.job_named_in(request);
    Job* const job =
        named != nullptr ? named : publishes_.job_of(consumer, redis_key_form(words[1]), nullptr, loop.now());
    link.unsent.push_back({words[1], words[2], job, named != nullptr});
  }
  if (command == "DISCARD" || (command == "EXEC" && link.multi.is_refused)) link.unsent.clear();
  if (link.is_in_multi) return;
  for (const Notification& each : std::exchange(link.unsent, {}))
    notifications_.record(traits, *consumer.run, each);
}

std::string RedisCommands::dry_run_before(RedisLink& link, const ProxyRequest& request,
                                          std::string_view bytes, const std::string& command) {
  // A script that has only read so far may write at a later call.
  const bool has_known_write = !request.sight.acts_as.empty() && request.sight.acts_as != "GET";
  if (!is_script_call(command) || is_resp_read(command) || has_known_write ||
      (request.job == nullptr && request.queued_job == nullptr && !request.special))
    return "";
  const std::vector<std::string> words = resp_words(bytes);
  if (words.size() < 3) return "";
  link.unanswered.push_back({.request = {.sight = request.sight}, .is_dry_run = true});
  return resp_encoded(scripts_.dry_run_of(command, words));
}

// The call that caused the dry run has already been recorded as a step.
void RedisCommands::record_dry_run(const Sight& script, std::string_view reply) {
  const std::optional<std::string> write = RedisScripts::first_write_in(reply);
  if (!write || (*write == "GET" && first_writes_.contains(script.form))) return;
  first_writes_[script.form] = *write;
  for (Job& job : history.runs.front().jobs) {
    for (Sight& each : job.sights) {
      if (each.service == ServiceId::redis && each.form == script.form) each.acts_as = *write;
    }
  }
}

// Returns a PTTL command for each argument that names a job. A transaction would queue them, so they follow
// it.
std::string RedisCommands::expiry_probes(RedisLink& link, std::string_view request) {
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

void RedisCommands::record_expiry(const std::string& key, const std::string& reply) {
  const Millis left(reply.starts_with(':') ? std::strtoll(reply.c_str() + 1, nullptr, 10) : 0);
  traits.expiring_keys[key] = std::chrono::ceil<std::chrono::seconds>(left);
  if (left <= Millis(0)) traits.expiring_keys.erase(key);
}

// A script can hide the name of a hash, so only a snapshot finds its fields. By then they have aged.
Task<> RedisCommands::record_field_expiries(RedisServer& server) {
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

// Redis responds to a push and to the pop that waited for it at once. A fixed order keeps a fault's name at
// one of them.
Task<> RedisCommands::let_pop_go_first(ProxyRequest request) {
  constexpr Millis kLongestLag{30};
  if (request.job == nullptr || !has_blocking_pop_ || !boost::contains(request.sight.operation, "PUSH to "))
    co_return;
  for (const Elapsed end = loop.now() + kLongestLag; !was_popped(*request.job) && loop.now() < end;)
    co_await loop.changed(end - loop.now());
}

// A reply can hand a job to the consumer, as a pop from a list does.
ProxyRequest RedisCommands::follow_reply(RedisLink& link, ProxyRequest request, std::string_view response) {
  // BullMQ's event stream only reports what has happened to a job.
  if (request.sight.operation.starts_with("XREAD ") && boost::contains(response, ":events\r\n")) return {};
  Job* const named = request.job == nullptr ? recorder.job_named_in(response) : nullptr;
  if (named == nullptr || named->run != link.client.consumer->run->index) return request;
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

}  // namespace ackboard::trial
