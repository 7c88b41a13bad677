#include "try/harness.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <exception>

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

struct WebhookAddress {
  std::string path = "/";
  std::uint16_t port = 0;  // 0: the guest is given one
  std::string fault;
};

std::string without_brackets(std::string_view host) {
  return std::string(host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host);
}

bool is_loopback(std::string_view host) {
  boost::system::error_code is_name;
  return host == "localhost" || asio::ip::make_address(without_brackets(host), is_name).is_loopback();
}

WebhookAddress read_webhook(std::string_view url) {
  constexpr std::string_view kScheme = "http://";
  WebhookAddress address;
  if (url.starts_with("https://"))
    return {"", 0, "Ackboard sends events without TLS: use http:// instead of https://"};
  if (url.starts_with(kScheme)) {
    url.remove_prefix(kScheme.size());
    const std::string_view place = url.substr(0, url.find('/'));
    url.remove_prefix(place.size());
    const std::size_t colon = place.rfind(':');
    const bool has_port = colon != std::string_view::npos && !place.ends_with(']');
    if (!is_loopback(place.substr(0, has_port ? colon : place.size())))
      return {"", 0, "Ackboard sends events only to this machine: the URL must start with http://127.0.0.1"};
    if (has_port) {
      const int port = std::atoi(std::string(place.substr(colon + 1)).c_str());
      if (port <= 0 || port > 65535) return {"", 0, "the webhook's port must be a number from 1 to 65535"};
      address.port = static_cast<std::uint16_t>(port);
    }
  } else if (!url.starts_with('/')) {
    return {"", 0,
            "the webhook must be http://127.0.0.1:PORT/PATH, or /PATH if your consumer listens on $PORT"};
  }
  if (!url.empty()) address.path = std::string(url);
  return address;
}

bool is_taken(asio::io_context& loop, std::uint16_t port) {
  tcp::acceptor acceptor(loop);
  boost::system::error_code fault;
  acceptor.open(tcp::v4(), fault);
  acceptor.set_option(tcp::acceptor::reuse_address(true), fault);
  acceptor.bind({asio::ip::address_v4::loopback(), port}, fault);
  return static_cast<bool>(fault);
}

}  // namespace

// Ids of charges have eight digits, one less than those of jobs, and begin anywhere, as those do.
Harness::Harness(const TrialOptions& options)
    : options_(options), empty_book_(options.provider, 10'000'000 + ids_.take() % 80'000'000) {
  std::FILE* const file = std::tmpfile();
  if (file != nullptr) {
    output_ = dup(fileno(file));
    std::fclose(file);
  }
  program_.command = options.command;
  program_.output = output_;
  exits_.add(SIGCHLD);
  answer_.transport = options.transport;
  answer_.is_one_fault = !options.fault.empty();
  answer_.has_keys = options.provider.knows_keys;
}

Harness::~Harness() {
  for (const GuestPointer& guest : guests_) {
    if (guest->is_reaped || guest->group <= 0) continue;
    kill_group(guest->group);
    waitpid(guest->group, nullptr, 0);
  }
  if (output_ >= 0) close(output_);
}

void Harness::spawn(Task<> task) {
  asio::co_spawn(loop_, std::move(task), [this](std::exception_ptr fault) {
    if (!fault) return;
    try {
      std::rethrow_exception(fault);
    } catch (const std::exception& error) {
      fail(TrialEnd::harness_fault, std::string("internal error: ") + error.what());
    }
    loop_.stop();
  });
}

void Harness::fail(TrialEnd end, std::string trouble) {
  if (answer_.end != TrialEnd::tried) return;  // the first is the cause of the others
  answer_.end = end;
  answer_.trouble = std::move(trouble);
}

void Harness::prepare_webhook() {
  const WebhookAddress address = read_webhook(options_.webhook);
  path_ = address.path;
  fixed_port_ = address.port;
  if (!address.fault.empty()) fail(TrialEnd::bad_input, address.fault);
  // Who keeps its books at a server can be run twice, and is so at least while it is deployed.
  const bool may_run_twice = !options_.database.empty() && fixed_port_ == 0;
  further_.has_replica = options_.replicas == 0 ? may_run_twice : options_.replicas > 1;
  if (further_.has_replica && fixed_port_ != 0)
    fail(TrialEnd::bad_input, "two replicas cannot share a port: use --webhook " + path_ +
                                  " and make your consumer listen on $PORT");
  if (fixed_port_ != 0 && is_taken(loop_, fixed_port_))
    fail(TrialEnd::bad_input,
         "port " + std::to_string(fixed_port_) +
             " is already in use. Stop the process that uses it; Ackboard starts your consumer itself");
}

// In numbers. The trial fails where that is another machine and nobody has allowed it.
std::string Harness::address_of(const std::string& server, const std::string& host) {
  if (is_loopback(host)) return host == "localhost" ? "127.0.0.1" : without_brackets(host);
  const std::vector<std::string>& allowed = options_.allowed_hosts;
  if (std::find(allowed.begin(), allowed.end(), host) == allowed.end()) {
    fail(TrialEnd::bad_input, server + " at " + host +
                                  " is not on this machine. If it is a test server, such as a CI service "
                                  "container, add --allow-host " +
                                  host);
    return "";
  }
  boost::system::error_code fault;
  const auto found =
      tcp::resolver(loop_).resolve(without_brackets(host), "0", tcp::resolver::numeric_service, fault);
  for (const auto& each : found) {  // many servers listen to IPv4 only
    if (each.endpoint().address().is_v4()) return each.endpoint().address().to_string();
  }
  if (!found.empty()) return found.begin()->endpoint().address().to_string();
  fail(TrialEnd::bad_input, "cannot resolve the host of " + server + ", " + host + ": " + fault.message());
  return "";
}

void Harness::prepare_queue() {
  if (options_.replicas == 1)
    return fail(TrialEnd::bad_input,
                "--replicas 1 applies only to webhooks: a broker can redeliver a message to a new process "
                "while the old one is still working on it");
  if (options_.broker.empty()) return;  // one of our own
  if (options_.broker.starts_with("amqps://"))
    return fail(TrialEnd::bad_input,
                "Ackboard cannot proxy TLS: use amqp:// and the broker's unencrypted port, usually 5672");
  const std::optional<BrokerAddress> broker = read_broker_address(options_.broker);
  if (!broker)
    return fail(TrialEnd::bad_input,
                "the broker URL must have the form amqp://USER:PASSWORD@127.0.0.1:PORT/VIRTUAL-HOST");
  broker_ = *broker;
  broker_.host = address_of("the broker", broker->host);
}

TrialAnswer Harness::run() {
  if (options_.transport == Transport::webhook) {
    prepare_webhook();
  } else {
    prepare_queue();
  }
  prepare_database();
  if (answer_.end != TrialEnd::tried) return std::move(answer_);
  spawn(watch_exits());
  spawn(watch_interrupts());
  spawn(try_all());
  loop_.run();
  return std::move(answer_);
}

Task<> Harness::try_all() {
  if (options_.transport == Transport::queue) {
    if (options_.broker.empty()) {
      own_broker_.emplace(options_.interrupted);
      broker_ = own_broker_->address();
      if (!own_broker_->trouble().empty()) {
        const bool is_missing = !own_broker_->is_installed();
        if (options_.interrupted()) fail(TrialEnd::interrupted, "");
        fail(is_missing ? TrialEnd::bad_input : TrialEnd::harness_fault, own_broker_->trouble());
        loop_.stop();
        co_return;
      }
    }
    const bool is_there = co_await client_.connect(broker_);
    if (!is_there) {
      fail(TrialEnd::bad_input, "cannot connect to the broker at " + broker_.host + ":" +
                                    std::to_string(broker_.port) + ": " + client_.trouble());
      loop_.stop();
      co_return;
    }
    const bool is_ours = co_await client_.claim("ackboard-try." + options_.queue);
    if (!is_ours) {
      fail(TrialEnd::bad_input,
           "another trial is using the queue " + options_.queue +
               " on this broker. Wait for it to finish, or give each trial its own virtual host");
      loop_.stop();
      co_return;
    }
  }
  const bool is_fit = co_await try_without_faults();
  if (is_fit) co_await try_asked();
  while (is_emptying_queue_) co_await bell_.wait(LoopClock::now() + 100ms);
  loop_.stop();
}

Schedule& Harness::new_schedule(std::vector<TrialFault> faults, std::uint32_t jobs) {
  Schedule& schedule = schedules_.emplace_back();
  schedule.faults = std::move(faults);
  schedule.provider = empty_book_;
  for (std::uint32_t number = 1; number <= jobs; ++number) {
    Job& job = schedule.jobs.emplace_back();
    job.schedule = &schedule;
    job.number = number;
    job.id = ids_.take();
    jobs_[job.id] = &job;
  }
  return schedule;
}

Task<> Harness::run_schedule(Schedule& schedule) {
  schedule.start = LoopClock::now();
  told_output_ = lseek(output_, 0, SEEK_END);
  if (schedule.is_crowd && !schedule.is_overtaken && options_.transport == Transport::webhook) {
    co_await send_crowd(schedule);
  } else if (options_.transport == Transport::webhook) {
    co_await send_events(schedule);
  } else {
    co_await consume(schedule);
  }
  tell_output(schedule);
  const GuestPointer guest = std::move(guest_);
  guest_ = replica_ = nullptr;
  if (!guest) co_return;
  if (const auto direct = behind_shim(program_.command, guest->group)) {
    program_.command = direct->command;
    program_.environment = direct->environment;
  }
  const bool has_queue = options_.transport == Transport::queue;
  if (has_queue && schedule.is_stuck) co_await leave_queue();  // or it would never rest
  // Never two at once: they share files and databases, and one would do, or take, the other's work.
  // What they do last may meet a twin, which starts one more.
  while (!guests_.empty() || schedule.twin_runs) {
    if (guests_.empty()) co_await pause(5ms);
    for (const GuestPointer& each : std::vector(guests_)) co_await retire(each);
  }
  guest_ = nullptr;
  co_await note_what_is_missed(schedule);
  is_emptying_queue_ = has_queue;
  if (has_queue) spawn(empty_queue());
}

TrialAnswer run_trial(const TrialOptions& options) {
  try {
    return Harness(options).run();
  } catch (const std::exception& error) {
    TrialAnswer answer;
    answer.end = TrialEnd::harness_fault;
    answer.trouble = std::string("internal error: ") + error.what();
    return answer;
  }
}

}  // namespace ackboard::trial
