// The mock of the payment provider, as the guest meets it: over HTTP, at an address in its environment.
#include <utility>

#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

Task<> Harness::serve_provider(GuestPointer guest) {
  for (;;) {
    auto link = std::make_shared<Link>(loop_);
    boost::system::error_code fault;
    co_await guest->provider.async_accept(link->socket, asio::redirect_error(kAwait, fault));
    if (fault || guest->is_dead) co_return;
    link->socket.set_option(tcp::no_delay(true), fault);
    guest->links.push_back(link);
    spawn(serve_provider_link(guest, link));
  }
}

namespace {

ProviderRequest asked_of(const HttpRequest& request, const Job* named) {
  return {request.method, request.target.substr(0, request.target.find('?')), request.body,
          request.field("Idempotency-Key"), named == nullptr ? "" : std::to_string(named->id)};
}

HttpAnswer http_answer(const ProviderAnswer& answer) { return {answer.status, answer.body}; }

void tell_charge(const Job& job, std::uint32_t count) {
  if (count > 1)
    job.schedule->tell(StoryLine{.text = "Payment " + std::to_string(job.number) + " is charged again.",
                                 .kind = StoryLine::Kind::trouble,
                                 .crossing = {Party::provider, Party::provider, {}}});
}

// All in which an id may stand.
std::string whole_request(const HttpRequest& request) {
  std::string whole = request.target + "\n" + request.body;
  for (const auto& [name, value] : request.fields) whole += "\n" + value;
  return whole;
}

Job* owner_of_object_in(const std::string& text, const Schedule& schedule) {
  for (const auto& [id, job] : schedule.objects) {
    if (text.find(id) != std::string::npos) return job;
  }
  return nullptr;
}

}  // namespace

// By its id, or by that of something which the provider has made for it; else the one that was given last. A
// lookup that names none is of none.
Job* Harness::job_of_request(const HttpRequest& request, bool changes, const Schedule& schedule) {
  const std::string whole = whole_request(request);
  Job* named = job_named_in(whole);
  if (named == nullptr) named = owner_of_object_in(whole, schedule);
  if (named != nullptr || !changes) return named;
  if (schedule.current == nullptr) ++strangers_;
  if (schedule.current != nullptr) charges_name_jobs_ = false;
  return schedule.current;
}

Task<> Harness::serve_provider_link(GuestPointer guest, LinkPointer link) {
  HttpRest rest;
  for (;;) {
    const std::optional<HttpRequest> request = co_await read_request(link->socket, rest);
    if (!request || guest->is_dead) break;
    const std::optional<ProviderAnswer> answer = co_await answer_to(*request, guest, link);
    if (!answer) break;
    const HttpAnswer sent = http_answer(*answer);
    const bool is_written = co_await write_answer(link->socket, sent, request->keep_alive);
    if (!is_written || !request->keep_alive) break;
  }
  link->close();
}

// Nothing: nothing more may pass there.
Task<std::optional<ProviderAnswer>> Harness::answer_to(const HttpRequest& request, GuestPointer guest,
                                                       LinkPointer link) {
  const Job* const named = job_named_in(request.target);
  ProviderRequest asked = asked_of(request, named);
  if (named != nullptr && options_.transport == Transport::webhook) asked.event = event_of(*named).body;
  const bool changes = asked.method != "GET" && asked.method != "HEAD";
  Job* const job = job_of_request(request, changes, *guest->schedule);
  const bool may_arrive =
      co_await at(changes ? MomentKind::requested : MomentKind::looked_up, job, guest, link, &asked);
  if (!may_arrive) co_return std::nullopt;
  if (const auto action = std::exchange(link->error, {}))
    co_return action == FaultAction::busy ? ProviderBook::busy() : ProviderBook::error();
  // A relay may ask for a payment of a schedule that is over: its key is known there.
  Schedule& schedule = job != nullptr ? *job->schedule : *guest->schedule;
  const ProviderAnswer answer = schedule.provider.answer(asked);
  if (job == nullptr || !changes) co_return answer;
  if (answer.is_new) {
    schedule.objects[answer.id] = job;
    tell_charge(*job, ++job->charges[operation_of(asked.path)]);
  } else {
    schedule.was_refused = schedule.was_refused || answer.status == 422;
    schedule.tell(
        StoryLine{.text = answer.status == 200
                              ? "The provider recognizes the idempotency key and does not charge again."
                              : "The provider rejects the request: its idempotency key is missing or was "
                                "used for a different request.",
                  .crossing = {Party::provider, Party::provider, {}}});
  }
  const bool may_answer = co_await at(MomentKind::charged, job, guest, link);
  if (!may_answer) co_return std::nullopt;
  co_return std::exchange(link->error, {}) ? ProviderBook::gateway_error() : answer;
}

}  // namespace ackboard::trial
