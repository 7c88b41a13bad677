#include "try/services/provider/provider.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "try/core/compare/fact.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/sent_fields.hpp"
#include "try/core/judge/scheduled_work.hpp"
#include "try/core/net/http.hpp"
#include "try/core/unnamed_sends.hpp"
#include "try/live/option_values.hpp"
#include "try/live/service.hpp"
#include "try/live/transcript.hpp"
#include "try/process/preloads.hpp"
#include "try/services/mock/api_objects.hpp"
#include "try/services/mock/call_transcript.hpp"
#include "try/services/mock/gateway.hpp"
#include "try/services/mock/key_notes.hpp"
#include "try/services/mock/response_template.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/services/provider/provider_errors.hpp"
#include "try/services/provider/provider_files.hpp"
#include "try/services/provider/same_second.hpp"
#include "try/services/provider/stripe_version.hpp"
#include "try/services/provider/terms.hpp"
#include "try/services/request_log.hpp"
#include "try/services/unnamed_reads.hpp"

namespace ackboard::trial {
namespace {

constexpr InjectionPoint kApiLookupPoint{MomentKind::looked_up,
                                         PointFaults::none,
                                         "at the lookup",
                                         "when it looked up {} at the API",
                                         "Your consumer looks up {} at the API",
                                         "look up {}",
                                         false,
                                         kApiLookupErrors};

constexpr InjectionPoint kLookupPoint{MomentKind::looked_up,
                                      PointFaults::none,
                                      "at the lookup",
                                      "when it looked up {} at the provider",
                                      "Your consumer looks up {} at the provider",
                                      "look up {}",
                                      false,
                                      kLookupErrors};
constexpr std::array kProviderPoints{
    kLookupPoint, kLookupPoint.unnamed(MomentKind::unnamed_lookup),
    InjectionPoint{MomentKind::requested, PointFaults::kill_child, "before the charge",
                   "after it requested the charge for {} but before the provider made it",
                   "Your consumer asks the provider to charge {}", "charge {}", false, kChargeErrors,
                   "when it requested the charge for {}"},
    InjectionPoint{MomentKind::charged, PointFaults::kill_child, "after the charge",
                   "after the provider charged {} but before the response arrived",
                   "The provider sends its response for {}", "response for {}", true, kGatewayErrors,
                   "after the provider charged {}"},
    kApiLookupPoint.unnamed(MomentKind::unnamed_api_read)};

constexpr std::array kApiPoints{
    kApiLookupPoint, kProviderPoints.back(), kProviderPoints[1],
    InjectionPoint{MomentKind::requested, PointFaults::kill_child, "before the API call",
                   "after it sent the API call for {} but before the API executed it",
                   "Your consumer calls the API for {}", "call for {}", false, kApiCallErrors,
                   "when it called the API for {}"},
    InjectionPoint{MomentKind::charged, PointFaults::kill_child, "after the API call",
                   "after the API executed the call for {} but before the response arrived",
                   "The API sends its response for {}", "response for {}", true, kApiGatewayErrors,
                   "after the API executed the call for {}"}};

std::string charge_detail(const Sight& request) {
  return (request.operation.ends_with("/charges") && !is_api_operation(request.operation)
              ? ""
              : ", at " + request.operation) +
         (request.key.empty() ? ", without an idempotency key" : ", with the idempotency key " + request.key);
}

ProviderRules rules_of(const TrialOptions& options) {
  ProviderRules rules = options.provider;
  if (!options.setting("key").empty()) rules.compares_requests = false;
  return rules;
}

// The event's own object replaces an earlier description of it.
void add_sibling_objects(std::vector<GivenObject>& objects, const Fields& event, const Fields& changes,
                         JobId job) {
  const auto id_of = [](const GivenObject& each) { return text_at(each.fields, "id"); };
  for (GivenObject& each : objects_behind(event, changes, job)) {
    if (field_along(event, "data.object.id") == id_of(each) ||
        std::ranges::count(objects, id_of(each), id_of) == 0)
      objects.push_back(std::move(each));
  }
}

// Adds the refund behind each charge.refunded. Its charge lists it only with `expand`.
void add_refunds(std::vector<GivenObject>& objects, const std::vector<Fields>& events) {
  std::int64_t before = 0, count = 0;
  for (const Fields& event : events) {
    const Fields charge = field_along(event, "data.object");
    const std::int64_t total = charge.value("amount_refunded", before);
    Fields refund = stripe_type_named("refund")->blank;
    merge_fields(refund, {{"id", "re_" + std::to_string(++count) + text_at(charge, "id")},
                          {"amount", total - std::exchange(before, total)},
                          {"charge", field_at(charge, "id")},
                          {"currency", field_at(charge, "currency")},
                          {"payment_intent", field_at(charge, "payment_intent")}});
    objects.push_back({std::move(refund)});
  }
}

// A charge names only the sum of its refunds, unless the user has described them.
void add_implied_refunds(std::vector<GivenObject>& objects, std::vector<Fields> events) {
  std::erase_if(events, [](const Fields& each) {
    const Fields total = field_along(each, "data.object.amount_refunded");
    return field_along(each, "data.object.object") != "charge" || !total.is_number_integer() || total == 0;
  });
  const auto is_refund = [](const GivenObject& each) { return text_at(each.fields, "object") == "refund"; };
  if (!events.empty() && std::ranges::none_of(objects, is_refund)) add_refunds(objects, events);
}

class MockProvider : public Service, private ServiceContext {
 public:
  explicit MockProvider(const ServiceContext& context) : ServiceContext(context) {
    const std::string name = options.setting("provider");
    const auto* const named = std::ranges::find(kProductNames, name);
    if (named == kProductNames.end()) {
      loop.refuse(check_provider_name(options).error());
    } else if (!name.empty()) {
      product_ = static_cast<Product>(named - kProductNames.begin());
    }
    for (const auto& checked : {check_no_live_key(options), check_objects_option(options),
                                check_stripe_version_option(options.setting("stripe-version"))}) {
      if (!checked) loop.refuse(checked.error());
    }
    if (options.separates_api_objects)
      traits.notes.insert(
          "Only the first payment created something at the mocked API, so each payment found that API "
          "empty.");
    // A container need not see the trial's files, so --provider alone does not change its TLS settings.
    MockedHosts hosts = mocked_hosts_of(options, options.setting("start").empty() ? product_ : Product::any);
    if (!hosts.error.empty()) loop.refuse(hosts.error);
    if (loop.is_ok() && (!hosts.all.empty() || ports.network() != nullptr))
      gateway_.emplace(context, std::move(hosts), outside_, std::bind_front(&MockProvider::respond, this));
  }

  void attach(const ConsumerPointer& consumer) override {
    const std::uint16_t port =
        ports.listen("provider", consumer, [this](const auto& each) { return serve(each); });
    consumer->variables["PAYMENTS_URL"] = consumer->placeholders["{provider}"] =
        "http://127.0.0.1:" + std::to_string(port);
    if (gateway_) gateway_->attach(consumer);
    if (product_ != Product::stripe) return;
    // These also redirect an SDK that was given another address than Stripe's.
    add_preload(*consumer, folder, "stripe_to_mock.cjs", provider_file("stripe_to_mock"));
    add_preload(*consumer, folder, "stripe_client.py", provider_file("stripe_client"));
    consumer->variables["STRIPE_SECRET_KEY"] = consumer->variables["STRIPE_API_KEY"] = kStripeTestKey;
  }

  [[nodiscard]] std::string obstacles() const override { return outside_.obstacles(); }

 private:
  Task<> serve(ConnectionPointer connection) {
    HttpRest rest;
    for (;;) {
      const std::optional<HttpRequest> request = co_await read_request(connection->socket, rest);
      if (!request || connection->consumer->is_dead) break;
      const std::optional<HttpAnswer> response = co_await respond(own_address_, *request, connection);
      if (!response) break;
      const bool is_written = co_await write_answer(connection->socket, *response, request->keep_alive);
      if (!is_written || !request->keep_alive) break;
    }
    connection->close();
  }

  // A request names its job, or an object that was created for it. Otherwise a write belongs to the current
  // job.
  Job* job_of(const HttpRequest& request, const ApiCall& call, Consumer& consumer) {
    Run& run = *consumer.run;
    std::string text = request.target + "\n" + request.body;
    for (const auto& [name, value] : request.fields) text += "\n" + value;
    if (Job* const named = recorder.job_named_in(text)) return named;
    for (const auto& [object, job] : owners_[run.index]) {
      if (text.find(object) != text.npos) return job;
    }
    if (!call.writes()) return consumer.is_starting() ? nullptr : job_of_lookup(call, run);
    if (injector.is_effect_of_start(consumer, call.operation,
                                    is_payment_operation(call.operation) ||
                                        history.fault_free().jobs.back().charges.contains(call.operation))) {
      traits.notes.insert("Your consumer sent " + call.operation +
                          " while it started. That request names no payment, so it was not counted.");
      return nullptr;
    }
    if (is_for_old_row(history, run) && history.fault_free().jobs.back().charges.contains(call.operation)) {
      ++traits.unattributed_requests;
      return nullptr;
    }
    if (run.current() == nullptr) ++traits.unattributed_requests;
    if (run.current() != nullptr && !run.account) traits.charges_name_jobs = false;
    if (!run.has_race()) return run.current();
    const std::uint32_t usual = count_of(history.fault_free().jobs.back().charges, call.operation);
    return owner_of_send(run, [&](const Job& job) { return count_of(job.charges, call.operation) < usual; });
  }

  // Another API's lookups seldom name a payment. One that the consumer also sends while it is idle is a poll.
  Job* job_of_lookup(const ApiCall& call, Run& run) {
    if (call.host.is_provider() || call.host.file.rules.effect == ApiEffect::none) return nullptr;
    if (!call.request.is_lookup() && call.has_declared_effect()) return nullptr;
    Job* const job = run.current();
    const bool is_working = job != nullptr && job->is_in_progress();
    if (!is_working && run.is_baseline() && !run.jobs.front().seen.empty()) polls_.insert(call.operation);
    return is_working && run.is_serial() && !polls_.contains(call.operation) ? job : nullptr;
  }

  // The provider has the objects that the job's event or message names.
  void introduce(const Job& job, ProviderBook& book) {
    if (!introduced_.emplace(job.id, job.newest_form).second) return;
    book.objects.add_given([this, &job, id = job.id] {
      const auto parse = [&](const std::string& text, Form form = Form::usual) {
        const std::string body = with_shared_second(fill_template(text, id), options, job, form);
        return Fields::parse(with_account(body, job, options.setting("account")), nullptr, false);
      };
      const bool has_siblings = recorder.run_of(job).has_other_types() && job.role == JobRole::usual;
      if (!events_) events_ = events_of(options);
      const Fields usual =
          parse(source_has(options, SourceProperty::sends_events) ? events_->usual : payload_of(options, id));
      std::vector<GivenObject> objects = objects_behind(usual, object_changes(options, id), id);
      if (!source_has(options, SourceProperty::sends_events) && !has_siblings && options.sequence.empty()) {
        add_implied_refunds(objects, std::vector(1, usual));
        return objects;
      }
      for (GivenObject& object : objects) {
        if (job.account != 0 && text_at(object.fields, "id").ends_with(std::to_string(job.account)))
          object.fields = parse(json_text(object.fields));
      }
      if (job.role == JobRole::unrelated) objects.push_back({parse(events_->unrelated)});
      for (const Fields& extra : {parse(events_->second), parse(events_->older)}) {
        if (text_at(extra, "object") == "event") objects.push_back({extra});
      }
      for (const std::string& sibling : events_->siblings) {
        if (has_siblings) add_sibling_objects(objects, parse(sibling), object_changes(options, id), id);
      }
      // The objects are in the state of the newest message that has been sent.
      std::vector<Fields> sent;
      for (const auto& [form, text] : events_->listed) {
        if (form == job.newest_form || (form != Form::sum && form < job.newest_form))
          add_sibling_objects(objects, sent.emplace_back(parse(text, form)), object_changes(options, id), id);
      }
      if (sent.empty()) sent.push_back(usual);
      if (traits.further.sums_sequence) add_refunds(objects, sent);
      add_implied_refunds(objects, sent);
      return objects;
    });
  }

  // The IDs of the payment and of the objects that were created for it become placeholders.
  Normalizer normalizer_for(const Job& job) {
    return [this, &job](const std::string& given) {
      std::string text =
          with_ids_named(with_ids_named(given, job.id), job.account == 0 ? job.id : job.account);
      for (const auto& object : owners_[job.run]) {
        if (created_.contains(object.first)) boost::replace_all(text, object.first, "{new}");
      }
      return text;
    };
  }

  Values terms_for(const Job& job, const ApiCall& call) {
    return call.terms({normalizer_for(job), periods_});
  }

  void record_fields(Job& job, const ApiCall& call) {
    std::vector<Values>& all = job.charge_fields[call.operation];
    if (all.size() == kMostRecordedSends) return;
    const std::string& body = call.request.body;
    const Fields list = body.starts_with('[') ? Fields::parse(body, nullptr, false) : Fields();
    add_sent_fields(all.emplace_back(), list.is_array() ? list : request_fields(body), normalizer_for(job));
    add_sent_fields(all.back(), request_fields(call.request.query), normalizer_for(job));
  }

  std::size_t log_write(Job& job, const ApiCall& call) {
    return log_request(recorder.run_of(job), job,
                       {Request::Kind::provider, call.operation, call.request.key, terms_for(job, call)});
  }

  void trace_answer(Run& run, const ApiCall& call, const ProviderAnswer& answer) {
    const Party provider = party_at(MomentKind::charged);
    std::string note = answer.note;
    if (!call.host.is_provider())
      note = answer.has_failed() ? "The API responds to " + call.route_name() + " with status " +
                                       std::to_string(answer.status) + "."
             : answer.is_replay ? "The API recognizes the idempotency key and does nothing."
                                : "";
    if (!note.empty()) recorder.trace(run, note, StoryLine::Kind::note, {provider, provider, ""});
    if (is_transcribed(history)) transcribe(*this, transcript_of(call, answer));
  }

  void record_effect(Job& job, const ApiCall& call, const ProviderAnswer& answer) {
    Run& run = recorder.run_of(job);
    if (operation_of("/" + answer.id) == "/*") owners_[run.index][answer.id] = &job;
    if (call.request.path.find(answer.id) == std::string::npos) created_.insert(answer.id);
    if (!call.writes() || call.only_computes) return;
    Values terms = terms_for(job, call);
    carry_terms(terms, terms_of_objects_[answer.id]);
    std::vector<Values>& executions = job.charges[call.operation];
    if (call.effect == ApiEffect::idempotent && std::ranges::count(executions, terms) > 0) return;
    if (may_be_repeated(call.effect)) traits.repeatable_operations.insert(call.operation);
    if (call.effect == ApiEffect::once_unless_interrupted) traits.mail_like_operations.insert(call.operation);
    executions.push_back(std::move(terms));
    record_fields(job, call);
    if (recorder.is_closed(job.id) ||
        executions.size() <=
            std::max(1U, count_of(history.fault_free().jobs.front().charges, call.operation)))
      return;
    const Party provider = party_at(MomentKind::charged);
    recorder.trace(
        run,
        "Payment " + std::to_string(job.number) +
            (is_charge(call.operation) ? " is charged again." : " is sent to " + call.operation + " again."),
        StoryLine::Kind::trouble, {provider, provider, ""});
  }

  ProviderBook& book_for(const Run& run, const ApiCall& call) {
    if (call.host.is_provider()) return books_.try_emplace({run.index, ""}, empty_book_).first->second;
    return books_.try_emplace({run.index, call.host.name}).first->second;
  }

  // A consumer may fetch a price before it has any job.
  static const Job& subject_of(Run& run, const Job* job) {
    return job != nullptr ? *job : run.current() != nullptr ? *run.current() : run.jobs.front();
  }

  ProviderAnswer response_for(const ServiceError& error, Run& run, const ApiCall& call) {
    constexpr std::size_t kMostShown = 200;
    if (error.status != 0) return provider_error(error.status, std::string(error.message));
    const MockResponse& form = call.rules.errors.at(error.kind);
    ProviderAnswer answer = refusal_from(form, call.request, std::to_string(++last_api_id_));
    const Party provider = party_at(MomentKind::charged);
    const std::string body =
        answer.status < 400 && answer.body.size() < kMostShown ? ": " + answer.body : ".";
    recorder.trace(run, "That response has the status " + std::to_string(answer.status) + body,
                   StoryLine::Kind::note, {provider, provider, ""});
    return answer;
  }

  ProviderAnswer execute(Run& run, Job* job, const ApiCall& call) {
    ProviderBook& book = book_for(run, call);
    const bool is_made_up = !call.host.is_provider() || call.logs_in || call.has_response();
    const std::size_t scope = options.separates_api_objects ? call.request.job : run.index;
    const auto run_request = [&] {
      ProviderAnswer result =
          is_made_up ? api_objects_[{scope, call.host.name}].execute(call, std::to_string(++last_api_id_))
                     : book.objects.execute(call.request, call.request.parameters());
      if (call.rules.adds && (call.route == nullptr || !call.route->response.body))
        add_to_body(*call.rules.adds, call.request, result);
      if (call.appends && !result.has_failed() && !result.id.empty() && !std::exchange(result.is_new, true))
        result.note.clear();
      return result;
    };
    if (!is_made_up) introduce(subject_of(run, job), book);
    ProviderAnswer answer =
        call.writes() ? book.answer(call.request, call.rules, run_request) : run_request();
    trace_answer(run, call, answer);
    outside_.add_call(call, answer);
    run.reused_key = run.reused_key || answer.is_key_reused;
    if (job != nullptr && call.writes() && !call.only_computes) add_key_notes(*this, *job, call, answer);
    if (job != nullptr && answer.is_new) record_effect(*job, call, answer);
    if (call.only_computes) answer.is_new = false;
    const ProviderRequest& request = call.request;
    if (request.product == Product::paypal && request.method == "POST" && answer.is_new && !is_made_up)
      answer.status = 201;
    if (request.product == Product::stripe && !request.key.empty() && !options.provider.replays_errors)
      traits.gaps.insert(
          R"(a 500 that Stripe stores and replays for the same key (use a scenario whose provider has "product": "stripe"))");
    return answer;
  }

  // Returns nothing if a fault has ended the connection.
  Task<std::optional<ProviderAnswer>> answer_with_faults(const ApiCall& call, Job* job,
                                                         ConnectionPointer connection) {
    const bool writes = call.writes();
    const bool is_lookup = call.host.is_provider() ||
                           (call.request.is_lookup() && call.host.file.rules.effect != ApiEffect::none);
    const bool is_unnamed = job == nullptr && is_lookup && !writes && !call.logs_in;
    const MomentKind unnamed =
        call.host.is_provider() ? MomentKind::unnamed_lookup : MomentKind::unnamed_api_read;
    if (is_unnamed) job = reads_.job_of(*connection->consumer, call.operation, nullptr, loop.now());
    const Sight sight{writes       ? MomentKind::requested
                      : is_unnamed ? unnamed
                                   : MomentKind::looked_up,
                      call.operation, job == nullptr ? "" : with_ids_named(call.request.key, job->id)};
    const std::string detail = writes ? charge_detail(sight) : "";
    const std::size_t logged = job != nullptr && writes ? log_write(*job, call) : 0;
    const bool may_arrive = co_await injector.at(sight.kind, job, connection, &sight, detail);
    if (!may_arrive) co_return std::nullopt;
    // A relay may send a payment of an earlier run, whose book knows its key.
    Run& run = job != nullptr ? recorder.run_of(*job) : *connection->consumer->run;
    if (const ServiceError* const error = std::exchange(connection->error, {})) {
      const bool may_be_stored = error->kind == ErrorKind::unavailable && call.host.is_provider();
      const ProviderAnswer refusal = may_be_stored ? book_for(run, call).fail(call.request, call.rules)
                                                   : response_for(*error, run, call);
      if (job != nullptr && writes) job->requests.at(logged).error = std::to_string(refusal.status);
      co_return refusal;
    }
    const ProviderAnswer answer = execute(run, job, call);
    if (job == nullptr || !writes) co_return answer;
    job->requests.at(logged).took_effect = answer.is_new;
    if (answer.has_failed()) job->requests.at(logged).error = std::to_string(answer.status);
    const bool may_return = co_await injector.at(MomentKind::charged, job, connection);
    if (!may_return) co_return std::nullopt;
    const ServiceError* const error = std::exchange(connection->error, {});
    if (error != nullptr) job->requests.at(logged).error = std::to_string(error->status);
    co_return error != nullptr ? response_for(*error, run, call) : answer;
  }

  Task<std::optional<HttpAnswer>> respond(const MockedHost& host, const HttpRequest& http,
                                          ConnectionPointer connection) {
    ApiCall call(host, http, product_, options.setting("key"),
                 recorder.job_named_in(http.target + "\n" + http.body) != nullptr);
    const bool is_cached = call.logs_in && !call.writes();  // a login is no injection point
    Job* const job = is_cached ? nullptr : job_of(http, call, *connection->consumer);
    call.request.job = subject_of(*connection->consumer->run, job).id;
    if (call.route != nullptr && call.route->rules.errors.contains(ErrorKind::declined))
      traits.declinable_operations.insert(call.operation);
    const std::optional<ProviderAnswer> answer = co_await answer_with_faults(call, job, connection);
    if (!answer) co_return std::nullopt;
    const bool has_body = http.method != "HEAD" && answer->status != 204 && answer->status != 304;
    HttpAnswer response{answer->status, has_body ? answer->body : "", answer->headers};
    if (host.is_provider() && !call.has_response())
      response.body =
          in_stripe_version(response.body, options, *connection->consumer->run, http.field("Stripe-Version"));
    if (answer->is_replay) response.fields.emplace_back("Idempotent-Replayed", "true");
    // Otherwise the SDK's own retry would hide the error from the consumer's code, as an outage does not.
    if (answer->status == 503) response.fields.emplace_back("Stripe-Should-Retry", "false");
    co_return response;
  }

  Product product_ = options.provider.product;
  const MockedHost own_address_{};  // $PAYMENTS_URL
  OutsideLog outside_{*this};
  std::optional<Gateway> gateway_;
  // Object IDs start at random, and have one digit fewer than job IDs.
  ProviderBook empty_book_{rules_of(options), 10'000'000 + JobIds().take() % 80'000'000};
  std::uint32_t last_api_id_ = 10'000'000 + JobIds().take() % 80'000'000;
  // By run, so that no run sees the keys of another. Each host of another API has keys of its own.
  std::map<std::pair<std::size_t, std::string>, ProviderBook> books_;
  std::map<std::pair<std::size_t, std::string>, ApiObjects> api_objects_;  // by run or payment, and host
  std::map<std::size_t, std::map<std::string, Job*>> owners_;              // by run and object ID
  std::set<std::string> created_;  // the IDs that the provider has made up
  std::map<std::string, Values> terms_of_objects_;
  std::map<std::string, std::vector<double>> periods_;
  std::set<std::string> polls_;
  UnnamedReads reads_;
  std::set<std::pair<JobId, Form>> introduced_;
  std::optional<Events> events_;
};

std::unique_ptr<Service> make_provider(const ServiceContext& context) {
  return std::make_unique<MockProvider>(context);
}

}  // namespace

const ServiceKind Provider::kKind{{"payment provider", "the provider", kProviderPoints}, make_provider};
const Participant Provider::kApi{"mocked API", "the API", kApiPoints};

}  // namespace ackboard::trial
