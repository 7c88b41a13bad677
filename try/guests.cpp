// Processes of the user's command: started, watched, at rest, ended.
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t kMostExits = 5;  // by itself, in one schedule
constexpr auto kFirstLook = 1ms;         // at what processes do, for most are done by then
constexpr auto kLook = 3ms;              // between two others
constexpr auto kBlindRest = 300ms;       // where what they do tells nothing

std::string with_addresses(std::string value, const std::string& provider, std::uint16_t port,
                           std::uint16_t queue_port) {
  const auto fill = [&](std::string_view name, const std::string& address) {
    const std::size_t place = value.find(name);
    if (place != std::string::npos) value.replace(place, name.size(), address);
  };
  fill("{provider}", provider);
  fill("{port}", std::to_string(port));
  fill("{queue_port}", std::to_string(queue_port));
  return value;
}

}  // namespace

void Link::close() {
  boost::system::error_code ignored;
  socket.close(ignored);
}

bool Link::is_left() {
  char next = 0;
  if (!socket.is_open()) return true;
  const ssize_t got = recv(socket.native_handle(), &next, 1, MSG_PEEK | MSG_DONTWAIT);
  return got == 0 || (got < 0 && errno != EAGAIN);
}

pid_t Link::holder(pid_t group) const {
  boost::system::error_code closed;
  return holder_of(socket.remote_endpoint(closed).port(), socket.local_endpoint(closed).port(), group);
}

void Link::reset() {
  boost::system::error_code ignored;
  socket.set_option(asio::socket_base::linger(true, 0), ignored);
  socket.close(ignored);
}

// Where the guest finds the world: each has addresses of its own.
std::vector<std::pair<std::string, std::string>> Harness::addresses_for(Guest& guest) {
  const auto listen = [this](tcp::acceptor& acceptor) {
    acceptor = tcp::acceptor(loop_, {asio::ip::address_v4::loopback(), 0});
    return acceptor.local_endpoint().port();
  };
  const std::string provider = "http://127.0.0.1:" + std::to_string(listen(guest.provider));
  std::vector<std::pair<std::string, std::string>> addresses{
      {"PORT", std::to_string(guest.port)},
      {"PAYMENTS_URL", provider},
      {"WEBHOOK_SECRET", options_.secret},
      {"PYTHONUNBUFFERED", "1"}};  // else what it wrote dies with it
  std::uint16_t queue_port = 0;
  if (options_.transport == Transport::queue) {
    queue_port = listen(guest.queue);
    addresses.emplace_back("AMQP_URL", url_through(broker_, queue_port));
    addresses.emplace_back("RABBITMQ_URL", url_through(broker_, queue_port));
  }
  if (!options_.database.empty()) {
    const std::string port = std::to_string(listen(guest.database));
    addresses.emplace_back("DATABASE_URL", database_.before + "127.0.0.1:" + port + database_.after);
    addresses.emplace_back("PGHOST", "127.0.0.1");
    addresses.emplace_back("PGPORT", port);
  }
  for (const auto& [name, value] : options_.environment)
    addresses.emplace_back(name, with_addresses(value, provider, guest.port, queue_port));
  return addresses;
}

GuestPointer Harness::start_guest(Schedule& schedule) {
  auto guest = std::make_shared<Guest>(loop_);
  guest->schedule = &schedule;
  guest->port = fixed_port_ != 0 ? fixed_port_ : free_port();
  Launch what = program_;
  for (auto& [name, value] : addresses_for(*guest)) {
    std::erase_if(what.environment, [&](const auto& pair) { return pair.first == name; });
    what.environment.emplace_back(name, value);
  }
  const Launched launched = launch(what, guard_);
  if (launched.fault != 0) {
    fail(TrialEnd::bad_input,
         "cannot start " + options_.command.front() + ": " + std::strerror(launched.fault));
    return nullptr;
  }
  guest->group = launched.group;
  guests_.push_back(guest);
  spawn(serve_provider(guest));
  if (options_.transport == Transport::queue) spawn(serve_queue(guest));
  if (!options_.database.empty()) spawn(serve_database(guest));
  return guest;
}

// The one of this schedule; started again if it has ended, as whoever runs it in earnest would do.
Task<GuestPointer> Harness::running_guest(Schedule& schedule) {
  if (guest_ && !guest_->is_dead) co_return guest_;
  if (guest_) co_await until_gone(guest_);
  if (answer_.end != TrialEnd::tried || schedule.exits > kMostExits) co_return nullptr;
  co_return guest_ = start_guest(schedule);
}

// From here on nothing more is read from it, not even what still is in the sockets.
void Harness::kill(Guest& guest) {
  if (!guest.is_dead) {
    guest.is_dead = true;
    kill_group(guest.group);
    boost::system::error_code ignored;
    guest.provider.close(ignored);
    guest.queue.close(ignored);
    guest.database.close(ignored);
    for (const auto& weak : guest.links) {
      if (const LinkPointer link = weak.lock()) link->close();
    }
  }
  bell_.ring();
}

Task<> Harness::until_gone(GuestPointer guest) {
  const auto end = LoopClock::now() + 2s;
  while (LoopClock::now() < end && (!guest->is_reaped || activity_of(guest->group).is_alive))
    co_await bell_.wait(LoopClock::now() + 1ms);
  if (guest->is_reaped) guard_.forget(guest->group);
  std::erase(guests_, guest);
}

bool Harness::has_two_guests() const {
  const auto lives = [](const GuestPointer& each) { return !each->is_dead; };
  return std::count_if(guests_.begin(), guests_.end(), lives) > 1;
}

// Of two copies of a job one may wait for the other, and look now and then whether it is done. Not so the
// only worker left, if it acknowledges when all is done.
bool Harness::may_wait_for_copy(const Schedule& schedule) const {
  const bool has_copies = std::any_of(schedule.faults.begin(), schedule.faults.end(),
                                      [](const TrialFault& fault) { return makes_copy(fault.action); });
  return has_copies && (options_.transport == Transport::webhook || has_two_guests() || works_after_answer());
}

// Its schedule is over, but what it still does is done and counted.
Task<> Harness::retire(GuestPointer guest) {
  const Schedule& schedule = *guest->schedule;
  co_await at_rest(guest, may_wait_for_copy(schedule) ? stillness() : schedule.is_crowd ? 50ms : kAtEase, 5s);
  kill(*guest);
  co_await until_gone(guest);
}

Task<> Harness::pause(std::chrono::milliseconds time) {
  asio::steady_timer timer(loop_, time);
  co_await timer.async_wait(kAwait);
}

// Until nothing in the guest has moved for that long: it waits for the world, or for itself. A machine under
// load makes this longer, where a fixed time would be too short. But one that asks its queue again and again
// always moves.
Task<> Harness::at_rest(GuestPointer guest, std::chrono::milliseconds window, std::chrono::milliseconds most,
                        std::function<bool()> is_enough) {
  if (guest->is_dead) co_return;
  const auto blind = std::max<std::chrono::milliseconds>(window, kBlindRest);
  const auto end = LoopClock::now() + (never_rests_ ? blind : most);
  auto since = LoopClock::now();
  // Servers look at their clocks now and then, which is no work: a fifth of a millisecond, and one part in
  // 200.
  const auto idle = static_cast<std::uint64_t>(200'000 + window / 1ns / 200);
  Activity before = activity_of(guest->group);
  if (!before.is_known) co_return co_await pause(blind);
  for (auto look = kFirstLook; !guest->is_dead && LoopClock::now() < end; look = kLook) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(since + window - LoopClock::now());
    const auto due = LoopClock::now() + std::clamp<std::chrono::milliseconds>(left, 1ms, look);
    while (LoopClock::now() < due) {
      if (is_enough && is_enough()) co_return;
      co_await bell_.wait(due);
    }
    const Activity now = activity_of(guest->group);
    const std::uint64_t worked = std::max(now.work, before.work) - std::min(now.work, before.work);
    if (now.is_running || worked > idle) {
      since = LoopClock::now();
      before = now;
    }
    if (LoopClock::now() - since >= window) co_return;
  }
  never_rests_ = never_rests_ || (guest->schedule == &schedules_.front() && !guest->is_dead);
}

Task<> Harness::watch_exits() {
  for (;;) {
    boost::system::error_code cancelled;
    co_await exits_.async_wait(asio::redirect_error(kAwait, cancelled));
    if (cancelled) co_return;
    for (const GuestPointer& guest : std::vector(guests_)) {
      int status = 0;
      if (guest->is_reaped || waitpid(guest->group, &status, WNOHANG) != guest->group) continue;
      guest->is_reaped = true;
      if (guest->is_dead) continue;
      if (guest->is_retired) {
        kill(*guest);
        continue;
      }
      ++guest->schedule->exits;
      guest->schedule->trouble = "the process exited";
      guest->schedule->tell("Your consumer exits, and Ackboard restarts it.");
      kill(*guest);
    }
    bell_.ring();
  }
}

// Ctrl-C, or the end of the budget: a guest may wait for long, and nobody waits for it any more.
Task<> Harness::watch_interrupts() {
  constexpr auto kGrace = 5s;  // after the budget, for the run that goes on
  while (!options_.interrupted()) {
    co_await pause(100ms);
    if (!guest_ || options_.budget == 0ms || LoopClock::now() - start_ < options_.budget + kGrace) continue;
    fail(TrialEnd::budget_ended, "");
    for (const GuestPointer& guest : std::vector(guests_)) kill(*guest);
  }
  fail(TrialEnd::interrupted, "");
  for (const GuestPointer& guest : std::vector(guests_)) kill(*guest);
  co_await pause(5s);  // enough for whatever still waits for the world
  loop_.stop();
}

// Whole lines only.
bool Harness::next_output_line(std::string& line) {
  constexpr std::size_t kMost = 2000;
  std::string text(kMost, '\0');
  const ssize_t got = pread(output_, text.data(), text.size(), told_output_);
  text.resize(got < 0 ? 0 : static_cast<std::size_t>(got));
  const std::size_t end = text.find('\n');
  if (end == std::string::npos && text.size() < kMost) return false;
  line = text.substr(0, end);
  told_output_ += static_cast<off_t>(std::min(text.size(), line.size() + 1));
  return true;
}

std::string Harness::last_output() const {
  constexpr off_t kMost = 2000;
  constexpr std::size_t kMostLines = 12;
  const off_t size = lseek(output_, 0, SEEK_END);
  std::string text(static_cast<std::size_t>(std::min(size, kMost)), '\0');
  const ssize_t got = pread(output_, text.data(), text.size(), size - static_cast<off_t>(text.size()));
  text.resize(got < 0 ? 0 : static_cast<std::size_t>(got));
  std::size_t start = text.size(), lines = 0;
  while (start > 0 && lines <= kMostLines) {
    if (text[--start] == '\n') ++lines;
  }
  return text.substr(lines > kMostLines ? start + 1 : 0);
}

}  // namespace ackboard::trial
