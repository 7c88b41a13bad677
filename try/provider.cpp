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
    job.schedule->tell(StoryLine{.text = "Payment " + std::to_string(job.number) + " is charged once more.",
                                 .kind = StoryLine::Kind::trouble,
                                 .crossing = {Party::provider, Party::provider, {}}});
}

// All in which an id may stand.
std::string whole_request(const HttpRequest& request) {
  std::string whole = request.target + "\n" + request.body;
  for (const auto& [name, value] : request.fields) whole += "\n" + value;
  return whole;
}

}  // namespace

Task<> Harness::serve_provider_link(GuestPointer guest, LinkPointer link) {
  HttpRest rest;
  for (;;) {
    const std::optional<HttpRequest> request = co_await read_request(link->socket, rest);
    if (!request || guest->is_dead) break;
    const Job* const named = job_named_in(request->target);
    ProviderRequest asked = asked_of(*request, named);
    if (named != nullptr && options_.transport == Transport::webhook) asked.event = event_of(*named).body;
    const bool changes = asked.method != "GET" && asked.method != "HEAD";
    Job* const job = changes ? job_in(whole_request(*request), *guest) : nullptr;
    if (changes && job == nullptr) ++strangers_;
    if (job != nullptr && job_named_in(whole_request(*request)) == nullptr) charges_name_jobs_ = false;
    const bool may_arrive = co_await at(MomentKind::requested, job, guest, link, &asked);
    if (!may_arrive) break;
    if (const auto action = std::exchange(link->error, {})) {
      const HttpAnswer error =
          http_answer(action == FaultAction::busy ? ProviderBook::busy() : ProviderBook::error());
      const bool is_told = co_await write_answer(link->socket, error, request->keep_alive);
      if (!is_told || !request->keep_alive) break;
      continue;
    }
    // A relay may ask for a payment of a schedule that is over: its key is known there.
    ProviderBook& book = job != nullptr ? job->schedule->provider : guest->schedule->provider;
    const ProviderAnswer answer = book.answer(asked);
    if (job != nullptr && answer.is_new) tell_charge(*job, ++job->charges[operation_of(asked.path)]);
    if (job != nullptr && answer.status == 422) job->schedule->was_refused = true;
    if (job != nullptr && !answer.is_new)
      job->schedule->tell(StoryLine{
          .text = answer.status == 200 ? "The provider knows the key, and charges nothing."
                                       : "The provider refuses: this key was used for another request.",
          .crossing = {Party::provider, Party::provider, {}}});
    const bool may_answer = co_await at(MomentKind::charged, job, guest, link);
    if (!may_answer) break;
    const HttpAnswer sent =
        http_answer(std::exchange(link->error, {}) ? ProviderBook::gateway_error() : answer);
    const bool is_written = co_await write_answer(link->socket, sent, request->keep_alive);
    if (!is_written || !request->keep_alive) break;
  }
  link->close();
}

}  // namespace ackboard::trial
