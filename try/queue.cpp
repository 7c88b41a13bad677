// The proxy between a guest and its broker: sees each delivery and each acknowledgment, and lets one job at a
// time through, whatever the guest's prefetch is, so that what is seen comes in the same order every time.
#include "io/text/unit_text.hpp"
#include "try/queue_link.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

constexpr auto kFarewell = 3s;
constexpr std::uint32_t kInARow = 10;  // deliveries of a message that the guest gives back; then one a second

}  // namespace

Task<> Harness::serve_queue(GuestPointer guest) {
  for (;;) {
    auto link = std::make_shared<Link>(loop_);
    boost::system::error_code fault;
    co_await guest->queue.async_accept(link->socket, asio::redirect_error(kAwait, fault));
    if (fault || guest->is_dead) co_return;
    link->socket.set_option(tcp::no_delay(true), fault);
    guest->links.push_back(link);
    spawn(serve_queue_link(std::make_shared<QueueLink>(guest, link, loop_)));
  }
}

Task<> Harness::serve_queue_link(QueueLinkPointer link) {
  // Whoever was there before has gone when the broker says so: only then have its jobs come back.
  while (leaving_ > 0 || is_emptying_queue_) co_await bell_.wait(LoopClock::now() + 100ms);
  // One whose schedule is over, or that was held while its job went elsewhere, reaches the broker no more.
  while (link->guest->is_retired && !link->guest->is_dead) co_await bell_.wait(LoopClock::now() + 100ms);
  if (link->guest->is_dead) co_return;
  boost::system::error_code fault;
  const tcp::endpoint there(asio::ip::make_address(broker_.host), broker_.port);
  co_await link->broker.async_connect(there, asio::redirect_error(kAwait, fault));
  if (fault) {
    link->guest->schedule->trouble = "the broker does not respond";
    link->guest_side->close();
    co_return;
  }
  link->broker.set_option(tcp::no_delay(true), fault);
  link->guest->queue_links.push_back(link);
  spawn(pass_from_broker(link));
  spawn(hand_out(link));
  co_await pass_from_guest(link);
  leave(link);
}

// The broker is told that this connection ends, and has then done all that was passed on before.
void Harness::leave(QueueLinkPointer link) {
  if (link->is_leaving) return;
  link->is_leaving = true;
  for (const auto& [tag, job] : link->out) {
    if (!job->is_settled) job->is_out = false;
  }
  link->out.clear();
  for (const Parcel& parcel : link->held) lose(*link, parcel);
  link->held.clear();
  ++leaving_;
  bell_.ring();
  spawn(say_farewell(link));
}

// A message that goes nowhere any more. The broker has it still, unless nobody was to acknowledge it.
void Harness::lose(const QueueLink& link, const Parcel& parcel) {
  Job* const named = job_named_in(parcel.content);
  if (named == nullptr || !link.unacknowledged.contains(parcel.channel)) return;
  Job& job = *named;
  job.is_settled = true;
  job.settled_at = LoopClock::now();
  job.schedule->tell("Payment " + std::to_string(job.number) +
                     " is lost with this connection: with auto-ack, the broker deleted it on delivery.");
}

// In the middle of its greeting a broker hears no farewell, and has nothing to do any more either.
Task<> Harness::say_farewell(QueueLinkPointer link) {
  FieldWriter fields(methods::kClose);
  fields.number(200, 2).short_text("").number(0, 4);
  const Frame close{Frame::method, 0, fields.take()};
  if (link->is_open) link->to_broker.put(bytes_of(close), link);
  const auto end = LoopClock::now() + (link->is_open ? kFarewell : 0s);
  while (!link->is_closed && LoopClock::now() < end) co_await bell_.wait(end);
  boost::system::error_code ignored;
  link->broker.close(ignored);
  --leaving_;
  bell_.ring();
}

Task<> Harness::pass_from_broker(QueueLinkPointer link) {
  for (;;) {
    const std::optional<Frame> frame = co_await read_frame(link->broker);
    const Method method = frame ? method_of(*frame) : methods::kCloseOk;
    if (method == methods::kCloseOk || (method == methods::kClose && link->is_leaving))
      link->is_closed = true;
    if (frame) take_from_broker(link, *frame, method);
    if (!frame || link->is_closed) break;
  }
  link->is_closed = true;
  bell_.ring();
  if (!link->is_leaving) link->guest_side->close();
}

void Harness::take_from_broker(const QueueLinkPointer& link, const Frame& frame, Method method) {
  const auto arriving = link->arriving.find(frame.channel);
  const bool is_content = frame.type == Frame::header || frame.type == Frame::body;
  if (is_content && arriving != link->arriving.end()) {
    if (!arriving->second.add(frame)) return;
    if (link->is_leaving) {
      lose(*link, arriving->second);
    } else {
      link->held.push_back(std::move(arriving->second));
    }
    link->arriving.erase(arriving);
    bell_.ring();
  } else if (method == methods::kDeliver || method == methods::kGetOk) {
    FieldReader fields(std::string_view(frame.payload).substr(4));
    if (method == methods::kDeliver) fields.short_text();
    Parcel parcel;
    parcel.channel = frame.channel;
    parcel.tag = fields.number(8);
    parcel.is_redelivered = (fields.number(1) & 1U) != 0;
    parcel.add(frame);
    link->arriving[frame.channel] = std::move(parcel);
  } else if (!link->is_leaving) {
    link->to_guest.put(bytes_of(frame), link);
  }
}

Task<> Harness::hand_out(QueueLinkPointer link) {
  while (!link->is_leaving && !link->guest->is_dead) {
    if (link->held.empty() || !link->guest->schedule->is_published) {
      co_await bell_.wait(LoopClock::now() + 1s);
      continue;
    }
    Job* const job = job_named_in(link->held.front().content);
    if (job != nullptr && !job->schedule->is_crowd) co_await turn_of(*job, link->guest);
    if (job != nullptr && job->attempts > kInARow && may_wait_for_lease(*job)) co_await pause(1s);
    if (link->is_leaving || link->held.empty()) co_return;
    const Parcel parcel = std::move(link->held.front());
    link->held.pop_front();
    if (job != nullptr) {
      job->is_out = true;
      job->schedule->current = job;
      ++job->attempts;
      if (!parcel.is_redelivered && !job->put_aside.empty()) {
        job->put_aside.erase(job->put_aside.begin());
        job->is_settled = false;
        job->is_retry = true;
      }
      if (link->unacknowledged.contains(parcel.channel)) {
        job->is_settled = true;
        job->settled_at = LoopClock::now();
      } else {
        link->out[std::make_pair(parcel.channel, parcel.tag)] = job;
      }
    }
    const bool may_arrive = co_await at(MomentKind::delivered, job, link->guest, link->guest_side);
    if (!may_arrive) co_return;
    link->to_guest.put(parcel.bytes, link);
    bell_.ring();
  }
}

// Nobody works on another job: all that were given out are settled, and what was seen of them without faults
// has been seen again, or the guest is still.
Task<> Harness::turn_of(Job& job, GuestPointer guest) {
  Schedule& schedule = *job.schedule;
  for (;;) {
    while (schedule.twin_runs && schedule.current != &job) co_await bell_.wait(LoopClock::now() + 1s);
    const auto is_other = [&](const Job& each) { return &each != &job && each.is_out && !each.is_settled; };
    const auto other = std::find_if(schedule.jobs.begin(), schedule.jobs.end(), is_other);
    if (other == schedule.jobs.end()) break;
    const std::size_t before = schedule.moments.size();
    const std::function<bool()> is_done = [&] { return !is_other(*other); };
    co_await at_rest(guest, stillness(), 10s, is_done);
    if (guest->is_dead || (is_other(*other) && schedule.moments.size() == before)) co_return;
  }
  if (schedule.current != nullptr && schedule.current != &job) co_await settled_down(*schedule.current, job);
}

namespace {

// "order.*.paid" of "order.17.paid": what has digits in it may have others next time.
std::string without_numbers(const std::string& key) {
  std::string name;
  for (std::size_t start = 0; start <= key.size();) {
    const std::size_t end = std::min(key.find('.', start), key.size());
    const std::string word = key.substr(start, end - start);
    name += (start == 0 ? "" : ".") + (word.find_first_of("0123456789") == std::string::npos ? word : "*");
    start = end + 1;
  }
  return name;
}

std::string destination_of_queue(const std::string& queue) {
  if (queue.starts_with("amq.")) return "a reply queue";
  return without_numbers(queue) == "*" ? "a queue with a number in its name" : without_numbers(queue);
}

// "shipments", or "events, order.paid" of an exchange. Queues for answers have other names each time.
std::string destination_of(const Frame& publish) {
  FieldReader fields(std::string_view(publish.payload).substr(4));
  fields.number(2);
  const std::string exchange = fields.short_text(), key = fields.short_text();
  if (exchange.empty()) return destination_of_queue(key);
  return key.empty() ? exchange : exchange + ", " + without_numbers(key);
}

}  // namespace

Task<> Harness::pass_from_guest(QueueLinkPointer link) {
  std::string header(kProtocolHeader.size(), '\0');
  boost::system::error_code fault;
  co_await asio::async_read(link->guest_side->socket, asio::buffer(header),
                            asio::redirect_error(kAwait, fault));
  if (fault) co_return;
  link->to_broker.put(header, link);
  for (;;) {
    const std::optional<Frame> frame = co_await read_frame(link->guest_side->socket);
    if (!frame || link->guest->is_dead) co_return;
    if (link->is_leaving) continue;  // it may say what it wants
    const Method method = method_of(*frame);
    link->is_open = link->is_open || method == methods::kOpen;
    bool may_pass = true;
    if (method == methods::kConsume || method == methods::kGet) {
      may_pass = co_await begin_consuming(link, *frame);
    } else if (method == methods::kAck || method == methods::kNack || method == methods::kReject) {
      may_pass = co_await settle(link, *frame, method);
    } else if (method == methods::kPublish || link->publishing.contains(frame->channel)) {
      Parcel& parcel = link->publishing[frame->channel];
      if (method == methods::kPublish) parcel.destination = destination_of(*frame);
      if (!parcel.add(*frame)) continue;
      const Parcel whole = std::move(parcel);
      link->publishing.erase(frame->channel);
      may_pass = co_await pass_published(link, whole);
      if (may_pass) continue;
    } else if (method == methods::kDeclare) {
      see_declaration(*frame);
    }
    if (!may_pass) co_return;
    if (!link->is_leaving) link->to_broker.put(bytes_of(*frame), link);
  }
}

// False: nothing more may pass there.
Task<bool> Harness::pass_published(QueueLinkPointer link, Parcel parcel) {
  Job* const job = job_named_in(parcel.content);  // what names none comes at any time, as signs of life do
  const bool may_pass = co_await at(MomentKind::published, job, link->guest, link->guest_side);
  if (!may_pass || link->is_leaving) co_return may_pass;
  link->to_broker.put(parcel.bytes, link);
  if (job == nullptr) co_return true;
  ++job->messages[parcel.destination];
  const auto is_usual = [&](const Job& usual) { return usual.messages.contains(parcel.destination); };
  const std::deque<Job>& quiet = schedules_.front().jobs;
  if (std::none_of(quiet.begin(), quiet.end(), is_usual)) job->put_aside.push_back(parcel.destination);
  co_return true;
}

void Harness::see_declaration(const Frame& frame) {
  FieldReader fields(std::string_view(frame.payload).substr(4));
  fields.number(2);
  const std::string queue = fields.short_text();
  const bool only_asks = (fields.number(1) & 1U) != 0;
  if (only_asks || queue.empty()) return;
  learn_of_queue(queue, destination_of_queue(queue),
                 frame.payload.find("x-dead-letter-exchange") != std::string::npos);
}

// The first time: only from a queue that is empty and that nobody else reads, for what comes out of it is
// handled.
Task<bool> Harness::begin_consuming(QueueLinkPointer link, const Frame& frame) {
  FieldReader fields(std::string_view(frame.payload).substr(4));
  fields.number(2);
  const std::string queue = fields.short_text();
  const bool is_consumer = method_of(frame) == methods::kConsume;
  if (is_consumer) fields.short_text();
  const std::uint64_t bits = fields.number(1);
  const bool settles_nothing = (bits & (is_consumer ? 2U : 1U)) != 0;
  if (settles_nothing) link->unacknowledged.insert(frame.channel);
  if (!queue.empty() && queue != options_.queue) {
    other_queue_ = queue;
    co_return true;
  }
  // A second consumer waits for what the first one finds.
  while (is_queue_checked_ && !is_queue_ours_ && answer_.end == TrialEnd::tried && !link->guest->is_dead)
    co_await bell_.wait(LoopClock::now() + 100ms);
  if (!is_queue_checked_) {
    is_queue_checked_ = true;
    const std::optional<QueueState> state = co_await client_.look_at(options_.queue);
    if (state && state->messages > 0)
      fail(TrialEnd::bad_input,
           "the queue " + options_.queue + " is not empty: it has " + counted(state->messages, "message") +
               ". Ackboard never touches messages that it did not send, so use a test queue. To remove "
               "messages left by an earlier trial, run: rabbitmqctl purge_queue -p " +
               broker_.virtual_host + " " + options_.queue);
    if (state && state->consumers > 0)
      fail(TrialEnd::bad_input,
           "another consumer is reading from the queue " + options_.queue + "; stop it first");
    if (answer_.end != TrialEnd::tried) co_return false;
    // A worker may leave it to others to make its queue.
    if (!state && own_broker_) {
      co_await client_.declare(options_.queue);
      learn_of_queue(options_.queue, "", false);
    }
    if (!state && !own_broker_) {
      fail(TrialEnd::bad_input, "the broker has no queue " + options_.queue +
                                    ", and your consumer reads from it without declaring it. Declare the "
                                    "queue first, or remove --broker");
      co_return false;
    }
    is_queue_ours_ = true;
    if (!own_broker_) client_.purge_if_killed(options_.queue);
  }
  link->consumes = link->guest->consumes = true;
  answer_.auto_ack = answer_.auto_ack || settles_nothing;
  bell_.ring();
  co_return true;
}

Task<bool> Harness::settle(QueueLinkPointer link, const Frame& frame, Method method) {
  FieldReader fields(std::string_view(frame.payload).substr(4));
  const std::uint64_t tag = fields.number(8), bits = fields.number(1);
  const bool is_multiple = method != methods::kReject && (bits & 1U) != 0;
  const bool comes_back =
      (method == methods::kReject && (bits & 1U) != 0) || (method == methods::kNack && (bits & 2U) != 0);
  std::vector<std::pair<std::uint16_t, std::uint64_t>> settled;
  std::vector<Job*> acknowledged;
  for (const auto& [key, job] : link->out) {
    const bool is_meant = key.second == tag || (is_multiple && (key.second < tag || tag == 0));
    if (key.first == frame.channel && is_meant) settled.push_back(key);
  }
  for (const auto& key : settled) {
    Job* const job = link->out.at(key);
    if (method == methods::kAck) acknowledged.push_back(job);
    if (method == methods::kAck) {
      const bool may_pass = co_await at(MomentKind::acknowledged, job, link->guest, link->guest_side);
      if (!may_pass) co_return false;
    } else {
      job->schedule->trouble = "the worker rejected payment " + std::to_string(job->number);
      job->schedule->tell("Your consumer rejects payment " + std::to_string(job->number) +
                          (comes_back               ? ", and the broker requeues it."
                           : retries_.keeps_refused ? ", and the broker dead-letters it."
                                                    : " without requeuing it."));
      if (!comes_back) job->put_aside.emplace_back(kRefused);
      if (comes_back && !job->refused_at) job->refused_at = LoopClock::now();
    }
  }
  for (const auto& key : settled) {
    const auto place = link->out.find(key);
    if (place == link->out.end()) continue;
    Job& job = *place->second;
    link->out.erase(place);
    // A copy that it has published to its own queue may be here already.
    job.is_out =
        std::any_of(link->out.begin(), link->out.end(), [&](const auto& out) { return out.second == &job; });
    job.is_settled = !comes_back && !job.is_out;
    job.settled_at = LoopClock::now();
  }
  bell_.ring();
  for (Job* const job : acknowledged) {
    const bool lives = co_await at(MomentKind::settled, job, link->guest, link->guest_side);
    if (lives) continue;
    link->to_broker.put(bytes_of(frame), link);  // its last word
    co_return false;
  }
  co_return true;
}

}  // namespace ackboard::trial
