#include "try/services/aws/aws_proxy.hpp"

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/compare_rule.hpp"
#include "try/core/guess/messages.hpp"
#include "try/live/transcript.hpp"
#include "try/services/aws/aws_errors.hpp"
#include "try/services/aws/aws_variables.hpp"
#include "try/services/aws/partial_failure.hpp"
#include "try/services/request_log.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kUnusedEmulator =
    "Your consumer sent no request to --emulator through Ackboard's proxy. Let its SDK read "
    "AWS_ENDPOINT_URL, or pass the address with --env NAME={emulator}.";

bool is_dynamo_transaction(const AwsCall& call) {
  return is_among(call.action, " TransactWriteItems ExecuteTransaction ");
}

// Creating a queue or a topic again only returns its address. STS and KMS return credentials and keys.
bool has_unread_effect(const AwsCall& call) {
  return !call.is_read && call.tables.empty() && call.messages.empty() &&
         !is_among(call.service, " sts kms ") &&
         !is_among(call.action, " CreateQueue CreateTopic ReceiveMessage ");
}

TranscriptLine aws_transcript_of(const std::string& form, const AwsCall& call, const HttpAnswer& response) {
  using Mark = TranscriptLine::Mark;
  if (response.status / 100 != 2) {
    const std::string error = aws_error_name(response);
    return {
        "AWS", form + " in " + call.region, error, Mark::error,
        error.find("NotFound") == error.npos ? "" : "Create your tables, topics and buses with --migrate."};
  }
  const Fields body = Fields::parse(response.body, nullptr, false);
  if (call.action != "GetItem" && !body.contains("Items"))
    return {"AWS", form, std::to_string(response.status), Mark::found};
  const std::size_t items = body.contains("Item") ? 1 : field_at(body, "Items").size();
  return {"AWS", form, counted(items, "item"), items == 0 ? Mark::empty : Mark::found,
          "If your consumer needs an item there, create it with --setup."};
}

}  // namespace

void lead_to_aws_proxy(Consumer& consumer, std::uint16_t port, const TrialOptions& options) {
  const std::string endpoint = consumer.placeholders["{emulator}"] =
      "http://127.0.0.1:" + std::to_string(port);
  add_aws_variables(consumer.variables, endpoint, options);
}

void keep_queue_at_proxy(HttpAnswer& response, Consumer& consumer) {
  Fields body = Fields::parse(response.body, nullptr, false);
  if (!body.contains("QueueUrl")) return;
  body["QueueUrl"] = consumer.variables["AWS_ENDPOINT_URL_SQS"] + Url(text_at(body, "QueueUrl")).rest;
  replace_aws_body(response, json_text(body));
}

void AwsProxy::attach(const ConsumerPointer& consumer) {
  traits.has_proxy = true;
  lead_to_aws_proxy(*consumer,
                    ports.listen("aws", consumer, [this](const auto& each) { return serve(each); }), options);
}

void AwsProxy::inspect(const Consumer& /*consumer*/) {
  if (!is_used_) traits.notes.insert(kUnusedEmulator);
}

std::string AwsProxy::obstacles() const {
  return !is_used_ && !traits.other_servers.empty() ? std::string(" ") + kUnusedEmulator : "";
}

Task<> AwsProxy::serve(ConnectionPointer connection) {
  HttpRest rest;
  for (;;) {
    const std::optional<HttpRequest> request = co_await read_request(connection->socket, rest);
    if (!request || connection->consumer->is_dead) break;
    is_used_ = true;
    co_await fifo_.note_groups(*request, emulator_);
    const AwsResponse response = co_await respond(*request, connection);
    if (!response) break;
    const bool is_written = co_await write_answer(connection->socket, *response, request->keep_alive);
    if (!is_written || !request->keep_alive) break;
  }
  connection->close();
}

// A request that names no payment belongs to the one in progress, unless it is a poll. With SQS and Lambda a
// poll counts too, because the names of their faults number it.
void AwsProxy::find_job(Step& step) {
  constexpr std::size_t kMostForms = 1'000;
  const AwsCall& call = step.call;
  Run& run = *step.connection->consumer->run;
  step.job =
      recorder.job_named_in(step.request.target + "\n" +
                            (call.parameters.empty() ? step.request.body : json_text(call.parameters)));
  step.is_named = step.job != nullptr;
  if (step.is_named) return;
  Job* const current = run.is_serial() ? run.current() : nullptr;
  const bool counts_polls = source_has(options, SourceProperty::uses_aws_api);
  const bool is_in_progress =
      current != nullptr && (counts_polls ? current->is_out : current->is_in_progress());
  // A consumer may write its seed data once, in the same way as it writes for a payment.
  if (!is_in_progress && run.is_baseline() && (call.is_read || run.is_watched) &&
      routine_.size() < kMostForms)
    routine_.insert(step.form);
  const bool may_be_poll =
      routine_.contains(step.form) || is_among(call.action, " Scan Query ReceiveMessage ");
  if (is_in_progress && (counts_polls || !may_be_poll)) step.job = current;
  if (call.is_read && step.job == nullptr && !is_among(call.action, " Scan ReceiveMessage "))
    step.reader = reads_.job_of(*step.connection->consumer, step.form, nullptr, loop.now());
  if (call.is_read) return;
  step.queued_job = unnamed_.job_of(run, {step.form, call.action == "PutItem", true}, loop.now());
  if (step.job != nullptr || step.queued_job != nullptr) return;
  for (const std::string& table : call.tables) note_uncompared(step, table, kUnreachedWrite);
}

void AwsProxy::note_uncompared(const Step& step, const std::string& place, const char* reason) {
  if (step.is_named) return unnamed_.record_named(valid_utf8(place), reason);
  unnamed_.record_unnamed(*step.connection->consumer->run, step.form, valid_utf8(place), reason);
}

void AwsProxy::record_unnamed_message(const std::string& destination, const std::string& body,
                                      const std::string& deduplication_id) {
  const Job* const job = injector.unnamed_messages.job_of(UnnamedMessages::sight_of(destination, body));
  if (job == nullptr || fifo_.delivers(*job, destination, deduplication_id))
    injector.unnamed_messages.record(destination, body);
}

void AwsProxy::note_response(const Step& step, const HttpAnswer& response) {
  const AwsCall& call = step.call;
  const Run& run = *step.connection->consumer->run;
  if (run.is_baseline()) transcribe(*this, aws_transcript_of(step.form, call, response));
  if (response.status / 100 != 2) return;
  if (has_unread_effect(call))
    note_uncompared(step, call.service, "Ackboard cannot read what this AWS request changes");
  if (call.is_read && !step.is_named && routine_.contains(step.form) && run.last_delivered != 0 &&
      recorder.job_named_in(response.body) == &run.jobs.at(run.last_delivered - 1))
    traits.looks_up_work = traits.has_own_relay = true;
  for (const AwsMessage& message : call.accepted_messages(response.body)) {
    std::set<Job*> jobs;
    find_id(message.whole, [&](JobId id) {
      if (Job* const job = recorder.job_or_account_in(id_text(id));
          job != nullptr && (job->attempts > 0 || !job->seen.empty()))
        jobs.insert(job);
      return false;
    });
    if (Job* const first = recorder.job_named_in(message.whole)) {
      if (!fifo_.delivers(*first, message.destination, message.deduplication_id)) continue;
      jobs.insert(first);
    }
    for (Job* const job : jobs)
      record_message(*job, with_ids_named(valid_utf8(message.destination), job->id), message.body);
    if (jobs.empty()) record_unnamed_message(message.destination, message.body, message.deduplication_id);
  }
}

Task<bool> AwsProxy::pass(MomentKind point, const Step& step) {
  const bool is_transit = point == MomentKind::calling || point == MomentKind::called;
  Job* job = step.job;
  if (job == nullptr && point == MomentKind::aws_requested) {
    job = step.reader != nullptr ? step.reader : step.queued_job;
    point = MomentKind::unnamed_aws;
  } else if (job == nullptr && is_transit) {
    job = step.queued_job;
    point = point == MomentKind::calling ? MomentKind::unnamed_calling : MomentKind::unnamed_called;
  }
  Sight sight{point, step.call.action + " to " + step.call.service, "",
              is_transit && !step.call.is_read ? Durability::lasting : Durability::read};
  sight.service = ServiceId::aws;
  const std::string detail = ": " + step.form;
  co_return co_await injector.at(point, job, step.connection, &sight, detail);
}

// DynamoDB executes the transaction of one token once in ten minutes, but moto ignores the token.
Task<AwsResponse> AwsProxy::execute_once(const Step& step) {
  const std::string token = text_at(step.call.parameters, "ClientRequestToken");
  const Token now{step.call.parameters, step.connection->consumer->run->is_next_day};
  while (is_in_transaction_) co_await loop.sleep(Timeouts::kExitPoll);
  if (tokens_.contains(token) && tokens_.at(token).is_of_next_day == now.is_of_next_day) {
    const HttpAnswer success{200, "{}"};
    co_return tokens_.at(token).items == now.items ? success : token_mismatch(step.request);
  }
  is_in_transaction_ = true;
  const AwsResponse response = co_await emulator_.forward_in_turn(step.request);
  is_in_transaction_ = false;
  if (response && response->status == 200 && !token.empty()) tokens_[token] = now;
  co_return response;
}

Task<AwsResponse> AwsProxy::execute(const Step& step) {
  const AwsCall& call = step.call;
  if (call.service != "dynamodb") co_return co_await emulator_.forward(step.request);
  if (!call.is_read && !CompareRule(options.setting("compare")).ignores_everything()) {
    history.stores.note_request_write({kDynamoStore, ""});
    co_await reader_.discover(call, step.request);
  }
  if (is_dynamo_transaction(call) && !call.is_read) co_return co_await execute_once(step);
  co_return co_await emulator_.forward_in_turn(step.request);
}

Task<AwsResponse> AwsProxy::execute_partly(Step& step) {
  step.request.body = without_last_item(step.call);
  AwsResponse response = HttpAnswer();
  response->fields.emplace_back("Content-Type",
                                step.call.service == "sns" ? "text/xml" : step.request.field("Content-Type"));
  if (!step.request.body.empty()) response = co_await execute(step);
  if (response && response->status == 200)
    replace_aws_body(*response, with_last_item_failed(step.call, response->body));
  co_return response;
}

Task<AwsResponse> AwsProxy::inject_and_execute(Step& step) {
  Connection& connection = *step.connection;
  bool may_pass = co_await pass(MomentKind::aws_requested, step);
  if (const ServiceError* const error = std::exchange(connection.error, {}))
    co_return error->kind == ErrorKind::rate_limited ? aws_throttled(step.request)
                                                     : access_denied(step.request);
  if (may_pass && (is_dynamo_transaction(step.call) || can_fail_partly(step.call)))
    may_pass = co_await pass(MomentKind::aws_item, step);
  const bool fails_item = std::exchange(connection.error, {}) != nullptr;
  if (fails_item && is_dynamo_transaction(step.call)) co_return transaction_canceled(step.request);
  if (may_pass) may_pass = co_await pass(MomentKind::calling, step);
  if (!may_pass) co_return std::nullopt;
  // The consumer is not idle while a slow emulator works for it.
  connection.is_logging_in = !step.call.tables.empty() || !step.call.messages.empty();
  Task<AwsResponse> execution = fails_item ? execute_partly(step) : execute(step);
  AwsResponse response = co_await std::move(execution);
  connection.is_logging_in = false;
  if (response) note_response(step, *response);
  may_pass = co_await pass(MomentKind::called, step);
  if (!may_pass) response.reset();
  co_return response;
}

Task<AwsResponse> AwsProxy::respond(HttpRequest request, ConnectionPointer connection) {
  Step step{std::move(request), connection};
  const AwsCall& call = step.call;
  const std::string name = valid_utf8(call.action + (call.targets().empty() ? "" : " " + call.targets()));
  step.form = name + " to " + valid_utf8(call.service);
  find_job(step);
  if (step.job == nullptr && step.queued_job == nullptr && step.reader == nullptr)
    injector.pass_over(*connection->consumer, step.form, false);
  traits.has_proxy = traits.has_proxy || step.job != nullptr;
  if (!call.tables.empty()) traits.last_query_at = loop.now();
  const Job* const likely = step.job != nullptr ? step.job : connection->consumer->last_job;
  powertools_.note_call(call, connection->consumer->group, likely == nullptr ? 0 : likely->id, step.is_named);
  const Request logged{call.is_read || call.tables.empty() ? Request::Kind::read : Request::Kind::write,
                       name + call.expressions()};
  const std::size_t index =
      step.job == nullptr ? 0 : log_request(recorder.run_of(*step.job), *step.job, logged);
  AwsResponse response = co_await inject_and_execute(step);
  if (response && response->status >= 400 && step.job != nullptr)
    step.job->requests.at(index).error = aws_error_name(*response);
  if (response && call.service == "sqs") keep_queue_at_proxy(*response, *connection->consumer);
  co_return response;
}

}  // namespace ackboard::trial
