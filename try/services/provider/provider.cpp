#include "try/services/provider/provider.hpp"

#include "try/core/http.hpp"
#include "try/services/service.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kProviderPoints{
    InjectionPoint{MomentKind::looked_up, PointFaults::none, "at the lookup",
                   "when it looked up {} at the provider", "Your consumer looks up {} at the provider",
                   "look up {}", false, "The provider returns an error (503)."},
    InjectionPoint{MomentKind::requested, PointFaults::kill_child, "before the charge",
                   "after it requested the charge for {} but before the provider made it",
                   "Your consumer asks the provider to charge {}", "charge {}", false,
                   "The provider returns an error (503) and charges nothing.",
                   "when it requested the charge for {}"},
    InjectionPoint{MomentKind::charged, PointFaults::kill_child, "after the charge",
                   "after the provider charged {} but before the response arrived",
                   "The provider sends its response for {}", "response for {}", true,
                   "A gateway replaces the provider's response with an error (504).",
                   "after the provider charged {}"}};

std::string charge_detail(const Sight& request) {
  return (request.operation.ends_with("/charges") ? "" : ", at " + request.operation) +
         (request.key.empty() ? ", without an idempotency key" : ", with the idempotency key " + request.key);
}

class MockProvider : public Service, private ServiceContext {
 public:
  explicit MockProvider(const ServiceContext& context) : ServiceContext(context) {}

  void attach(const ConsumerPointer& consumer) override {
    const std::uint16_t port = listen_for(consumer, loop, [this](const auto& each) { return serve(each); });
    consumer->variables["PAYMENTS_URL"] = consumer->placeholders["{provider}"] =
        "http://127.0.0.1:" + std::to_string(port);
  }

 private:
  Task<> serve(ConnectionPointer connection) {
    HttpRest rest;
    for (;;) {
      const std::optional<HttpRequest> request = co_await read_request(connection->socket, rest);
      if (!request || connection->consumer->is_dead) break;
      const std::optional<ProviderAnswer> answer = co_await respond(*request, connection);
      if (!answer) break;
      const HttpAnswer response{answer->status, answer->body};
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
    if (run.current() != nullptr) traits.charges_name_jobs = false;
    return run.current();
  }

  void record(Job& job, const std::string& operation, const ProviderAnswer& answer) {
    Run& run = recorder.run_of(job);
    const Party provider = party_at(MomentKind::charged);
    const Crossing here{provider, provider, ""};
    if (answer.is_new) {
      owners_[run.index][answer.id] = &job;
      if (++job.charges[operation] > 1)
        recorder.trace(run, "Payment " + std::to_string(job.number) + " is charged again.",
                       StoryLine::Kind::trouble, here);
      return;
    }
    run.reused_key = run.reused_key || answer.status == 422;
    recorder.trace(run,
                   answer.status == 200
                       ? "The provider recognizes the idempotency key and does not charge again."
                   : answer.status == 503
                       ? "The provider recognizes the idempotency key and replays its error."
                       : "The provider rejects the request: its idempotency key is missing or was used for a "
                         "different request.",
                   StoryLine::Kind::note, here);
  }

  // Returns nothing if a fault has ended the connection.
  Task<std::optional<ProviderAnswer>> respond(const HttpRequest& http, ConnectionPointer connection) {
    ProviderRequest request{http.method, http.target.substr(0, http.target.find('?')), http.body,
                            http.field("Idempotency-Key")};
    if (const Job* const named = recorder.job_named_in(http.target)) {
      request.about = std::to_string(named->id);
      if (!source_of(options).has_queue) request.event = payload_of(options, named->id);
    }
    const bool writes = http.method != "GET" && http.method != "HEAD";
    Job* const job = job_of(http, writes, *connection->consumer->run);
    const Sight sight{writes ? MomentKind::requested : MomentKind::looked_up, operation_of(request.path),
                      job == nullptr ? "" : with_ids_named(request.key, job->id)};
    const std::string detail = writes ? charge_detail(sight) : "";
    const bool may_arrive = co_await injector.at(sight.kind, job, connection, &sight, detail);
    if (!may_arrive) co_return std::nullopt;
    // A relay may send a payment of an earlier run, whose book knows its key.
    const std::size_t run = job != nullptr ? job->run : connection->consumer->run->index;
    ProviderBook& book = books_.try_emplace(run, empty_book_).first->second;
    if (const auto error = std::exchange(connection->error, {}))
      co_return error == FaultAction::busy ? ProviderBook::busy() : book.fail(request);
    const ProviderAnswer answer = book.answer(request);
    if (job == nullptr || !writes) co_return answer;
    record(*job, sight.operation, answer);
    const bool may_return = co_await injector.at(MomentKind::charged, job, connection);
    if (!may_return) co_return std::nullopt;
    co_return std::exchange(connection->error, {}) ? ProviderBook::gateway_error() : answer;
  }

  // Object IDs start at random, and have one digit fewer than job IDs.
  ProviderBook empty_book_{options.provider, 10'000'000 + JobIds().take() % 80'000'000};
  std::map<std::size_t, ProviderBook> books_;  // by run, so that no run sees the keys of another
  std::map<std::size_t, std::map<std::string, Job*>> owners_;  // by run and object ID
};

std::unique_ptr<Service> make_provider(const ServiceContext& context) {
  return std::make_unique<MockProvider>(context);
}

}  // namespace

const ServiceKind Provider::kKind{{"payment provider", "the provider", kProviderPoints}, make_provider};

}  // namespace ackboard::trial
