#include "try/services/provider/provider.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <sstream>

#include "try/core/judge/account.hpp"
#include "try/core/net/http.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/live_keys.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/services/provider/provider_errors.hpp"
#include "try/services/provider/sdk_redirect.hpp"
#include "try/services/provider/terms.hpp"
#include "try/services/request_log.hpp"
#include "try/services/service.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kProviderPoints{
    InjectionPoint{MomentKind::looked_up, PointFaults::none, "at the lookup",
                   "when it looked up {} at the provider", "Your consumer looks up {} at the provider",
                   "look up {}", false, kLookupErrors},
    InjectionPoint{MomentKind::requested, PointFaults::kill_child, "before the charge",
                   "after it requested the charge for {} but before the provider made it",
                   "Your consumer asks the provider to charge {}", "charge {}", false, kChargeErrors,
                   "when it requested the charge for {}"},
    InjectionPoint{MomentKind::charged, PointFaults::kill_child, "after the charge",
                   "after the provider charged {} but before the response arrived",
                   "The provider sends its response for {}", "response for {}", true, kGatewayErrors,
                   "after the provider charged {}"}};

ProviderAnswer response_for(const ServiceError& error) {
  Fields details{{"type", error.type}};
  if (!error.code.empty()) details["code"] = error.code;
  return provider_error(error.status, std::string(error.message), details);
}

// A request for an OAuth token moves no money, so it is neither an effect nor an injection point.
constexpr const char* kAccessToken =
    R"({"access_token":"ackboard","token":"ackboard","expires_at":"2100-01-01T00:00:00Z","token_type":"Bearer","expires_in":32400})";

std::string charge_detail(const Sight& request) {
  return (request.operation.ends_with("/charges") ? "" : ", at " + request.operation) +
         (request.key.empty() ? ", without an idempotency key" : ", with the idempotency key " + request.key);
}

// Clients of these APIs show what they expect, so the option --provider is not needed for them.
Product product_expected_by(const HttpRequest& request) {
  if (request.field("User-Agent").starts_with("Stripe/") || !request.field("Stripe-Version").empty() ||
      request.field("Authorization").starts_with("Bearer sk_test_"))
    return request.target.starts_with("/v1/") ? Product::stripe : Product::any;
  return request.target.starts_with("/v2/checkout/orders") ? Product::paypal : Product::any;
}

std::string key_in(const HttpRequest& request, Product product, const std::string& field) {
  if (!field.empty()) {
    Fields value = request_fields(request.body);
    std::istringstream names(field);
    for (std::string name; std::getline(names, name, '.');) value = Fields(field_at(value, name));
    // A charge and its capture can have the same reference.
    return value.is_null() ? ""
                           : plain_text(value) + " at " +
                                 operation_of(request.target.substr(0, request.target.find('?')));
  }
  if (product != Product::any) return request.field(kKeyHeaders.at(static_cast<std::size_t>(product)));
  for (const std::string_view header : kKeyHeaders) {
    if (std::string key = request.field(header); !key.empty()) return key;
  }
  return "";
}

ProviderRules rules_of(const TrialOptions& options) {
  ProviderRules rules = options.provider;
  if (options.setting("provider") == "checkout_com" || !options.setting("key").empty())
    rules.compares_requests = false;
  return rules;
}

// Why --objects is of no use, or an empty string.
std::string objects_error(const TrialOptions& options) {
  const Fields changes = object_changes(options, 0);
  if (!changes.is_object() || !std::ranges::all_of(changes, &Fields::is_object))
    return R"(--objects must be a JSON object of objects, such as {"customer": {"name": "Ada"}})";
  for (const auto& change : changes.items()) {
    const std::string& name = change.key();
    const bool is_id = stripe_type_of_id(name) != nullptr || operation_of("/" + name) == "/*";
    if (name != "event" && stripe_type_named(name) == nullptr && !is_id)
      return "--objects has \"" + name +
             "\", which is neither a type such as checkout.session nor an object's ID";
  }
  return "";
}

class MockProvider : public Service, private ServiceContext {
 public:
  explicit MockProvider(const ServiceContext& context) : ServiceContext(context) {
    const std::string name = options.setting("provider");
    const auto* const named = std::ranges::find(kProductNames, name);
    if (named == kProductNames.end()) {
      loop.refuse("there is no provider \"" + name + "\": use stripe, paypal or checkout_com");
    } else if (!name.empty()) {
      product_ = static_cast<Product>(named - kProductNames.begin());
    }
    for (const std::string& error : {live_key_error(options), objects_error(options)}) {
      if (!error.empty()) loop.refuse(error);
    }
    if (product_ == Product::stripe && loop.is_ok()) redirect_.emplace(options, loop, folder);
  }

  void attach(const ConsumerPointer& consumer) override {
    const std::uint16_t port =
        ports.listen("provider", consumer, [this](const auto& each) { return serve(each); });
    consumer->variables["PAYMENTS_URL"] = consumer->placeholders["{provider}"] =
        "http://127.0.0.1:" + std::to_string(port);
    if (redirect_) redirect_->add_variables(consumer->variables);
  }

  [[nodiscard]] std::string hint() const override {
    if (!last_error_.empty()) return last_error_;
    if (has_requests_ || redirect_ || source_of(options).has_queue) return "";
    return " If your consumer uses Stripe's Node or Python SDK, add --provider stripe.";
  }

 private:
  Task<> serve(ConnectionPointer connection) {
    HttpRest rest;
    for (;;) {
      const std::optional<HttpRequest> request = co_await read_request(connection->socket, rest);
      if (!request || connection->consumer->is_dead) break;
      has_requests_ = true;
      const std::optional<ProviderAnswer> answer = co_await respond(*request, connection);
      if (!answer) break;
      HttpAnswer response{answer->status, answer->body};
      if (answer->is_replay) response.fields.emplace_back("Idempotent-Replayed", "true");
      // Otherwise the SDK's own retry would hide the error from the consumer's code, as an outage does not.
      if (answer->status == 503) response.fields.emplace_back("Stripe-Should-Retry", "false");
      const bool is_written = co_await write_answer(connection->socket, response, request->keep_alive);
      if (!is_written || !request->keep_alive) break;
    }
    connection->close();
  }

  // A request names its job, or an object that was created for it. Otherwise a write belongs to the current
  // job.
  Job* job_of(const HttpRequest& request, bool writes, Run& run) {
    std::string text = request.target + "\n" + request.body;
    for (const auto& [name, value] : request.fields) text += "\n" + value;
    if (Job* const named = recorder.job_named_in(text)) return named;
    for (const auto& [object, job] : owners_[run.index]) {
      if (text.find(object) != text.npos) return job;
    }
    if (!writes) return nullptr;
    if (run.current() == nullptr) ++traits.unattributed_requests;
    if (run.current() != nullptr && !run.account) traits.charges_name_jobs = false;
    return run.current();
  }

  // The provider has the objects that the job's event or message names.
  void introduce(const Job& job, ProviderBook& book) {
    if (!introduced_.insert(job.id).second) return;
    book.objects.add_given([this, &job, id = job.id] {
      const auto parse = [&](const std::string& text) {
        return Fields::parse(with_account(fill_template(text, id), job, options.setting("account")), nullptr,
                             false);
      };
      if (source_of(options).has_queue)
        return objects_behind(parse(payload_of(options, id)), object_changes(options, id), id);
      if (!events_) events_ = events_of(options);
      std::vector<GivenObject> objects =
          objects_behind(parse(events_->usual), object_changes(options, id), id);
      for (GivenObject& object : objects) {
        if (job.account != 0 && text_at(object.fields, "id").ends_with(std::to_string(job.account)))
          object.fields = parse(json_text(object.fields));
      }
      for (const Fields& extra : {parse(events_->second), parse(events_->older)}) {
        if (text_at(extra, "object") == "event") objects.push_back({extra});
      }
      return objects;
    });
  }

  // The IDs of the payment and of the objects that were created for it become placeholders.
  Values terms_for(const Job& job, const ProviderRequest& request) {
    Values terms = terms_of(request);
    for (auto& term : terms) {
      term.second =
          with_ids_named(with_ids_named(term.second, job.id), job.account == 0 ? job.id : job.account);
      for (const auto& object : owners_[job.run]) {
        if (created_.contains(object.first)) boost::replace_all(term.second, object.first, "{new}");
      }
    }
    return terms;
  }

  std::size_t log_write(Job& job, const ProviderRequest& request) {
    return log_request(
        recorder.run_of(job), job,
        {Request::Kind::provider, operation_of(request.path), request.key, terms_for(job, request)});
  }

  void record(Run& run, Job* job, const ProviderRequest& request, const ProviderAnswer& answer) {
    const Party provider = party_at(MomentKind::charged);
    const Crossing here{provider, provider, ""};
    if (!answer.note.empty()) recorder.trace(run, answer.note, StoryLine::Kind::note, here);
    if (answer.status != 200 && run.is_baseline())
      last_error_ = " Its request " + request.method + " " + request.path + " failed. " + answer.note +
                    (answer.status == 404 ? " Add it with --objects." : "");
    run.reused_key = run.reused_key || answer.is_key_reused;
    if (job == nullptr || !answer.is_new) return;
    if (operation_of("/" + answer.id) == "/*") owners_[run.index][answer.id] = job;
    if (request.path.find(answer.id) == std::string::npos) created_.insert(answer.id);
    const std::string operation = operation_of(request.path);
    Values terms = terms_for(*job, request);
    carry_terms(terms, terms_of_objects_[answer.id]);
    std::vector<Values>& executions = job->charges[operation];
    executions.push_back(std::move(terms));
    if (executions.size() > std::max(1U, count_of(history.fault_free().jobs.front().charges, operation)))
      recorder.trace(run, "Payment " + std::to_string(job->number) + " is charged again.",
                     StoryLine::Kind::trouble, here);
  }

  // Stripe's /v1/tokens creates an object.
  bool is_other_login(const HttpRequest& http, const std::string& path) {
    return is_login(path) && path != "/v1/tokens" &&
           recorder.job_named_in(http.target + "\n" + http.body) == nullptr &&
           !request_fields(http.body).contains("amount");
  }

  // Returns nothing if a fault has ended the connection.
  Task<std::optional<ProviderAnswer>> respond(const HttpRequest& http, ConnectionPointer connection) {
    const std::string path = http.target.substr(0, http.target.find('?'));
    if (path.ends_with("/oauth2/token") || path == "/connect/token" || is_other_login(http, path))
      co_return ProviderAnswer{200, kAccessToken};
    const Product product = product_ == Product::any ? product_expected_by(http) : product_;
    const ProviderRequest request{http.method,
                                  path,
                                  http.body,
                                  key_in(http, product, options.setting("key")),
                                  http.target.substr(std::min(http.target.size(), path.size() + 1)),
                                  product};
    const bool writes = !request.is_lookup();
    Job* const job = job_of(http, writes, *connection->consumer->run);
    const Sight sight{writes ? MomentKind::requested : MomentKind::looked_up, operation_of(request.path),
                      job == nullptr ? "" : with_ids_named(request.key, job->id)};
    const std::string detail = writes ? charge_detail(sight) : "";
    const std::size_t logged = job != nullptr && writes ? log_write(*job, request) : 0;
    const bool may_arrive = co_await injector.at(sight.kind, job, connection, &sight, detail);
    if (!may_arrive) co_return std::nullopt;
    // A relay may send a payment of an earlier run, whose book knows its key.
    Run& run = job != nullptr ? recorder.run_of(*job) : *connection->consumer->run;
    ProviderBook& book = books_.try_emplace(run.index, empty_book_).first->second;
    if (job != nullptr && writes && connection->error != nullptr)
      job->requests.at(logged).error = std::to_string(connection->error->status);
    if (const ServiceError* const error = std::exchange(connection->error, {}))
      co_return error->kind == ErrorKind::unavailable ? book.fail(request) : response_for(*error);
    // A consumer may fetch a price before it has any job.
    introduce(job != nullptr ? *job : run.current() != nullptr ? *run.current() : run.jobs.front(), book);
    ProviderAnswer answer = book.answer(request);
    record(run, job, request, answer);
    if (product == Product::paypal && request.method == "POST" && answer.is_new) answer.status = 201;
    if (product == Product::stripe && writes && !request.key.empty() && !options.provider.replays_errors)
      traits.gaps.insert(
          R"(a 500 that Stripe stores and replays for the same key (use a scenario whose provider has "product": "stripe"))");
    if (job == nullptr || !writes) co_return answer;
    job->requests.at(logged).took_effect = answer.is_new;
    if (answer.status >= 400) job->requests.at(logged).error = std::to_string(answer.status);
    const bool may_return = co_await injector.at(MomentKind::charged, job, connection);
    if (!may_return) co_return std::nullopt;
    const ServiceError* const error = std::exchange(connection->error, {});
    if (error != nullptr) job->requests.at(logged).error = std::to_string(error->status);
    co_return error != nullptr ? response_for(*error) : answer;
  }

  Product product_ = options.provider.product;
  std::optional<SdkRedirect> redirect_;
  // Object IDs start at random, and have one digit fewer than job IDs.
  ProviderBook empty_book_{rules_of(options), 10'000'000 + JobIds().take() % 80'000'000};
  std::map<std::size_t, ProviderBook> books_;  // by run, so that no run sees the keys of another
  std::map<std::size_t, std::map<std::string, Job*>> owners_;  // by run and object ID
  std::set<std::string> created_;                              // the IDs that the provider has made up
  std::map<std::string, Values> terms_of_objects_;
  std::set<JobId> introduced_;
  std::optional<Events> events_;
  std::string last_error_;  // in the fault-free run
  bool has_requests_ = false;
};

std::unique_ptr<Service> make_provider(const ServiceContext& context) {
  return std::make_unique<MockProvider>(context);
}

}  // namespace

const ServiceKind Provider::kKind{{"payment provider", "the provider", kProviderPoints}, make_provider};

}  // namespace ackboard::trial
