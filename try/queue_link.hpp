// One connection of a guest to its broker, which passes through Ackboard.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "try/harness.hpp"
#include "try/sources/rabbitmq/amqp_frames.hpp"

namespace ackboard::trial {

// Writes in order, whoever asks, and lets nobody wait.
class Writer {
 public:
  explicit Writer(tcp::socket& socket) : socket_(socket) {}

  // `owner` keeps the socket while it is written to.
  void put(std::string_view bytes, const std::shared_ptr<void>& owner);

 private:
  void write(const std::shared_ptr<void>& owner);

  tcp::socket& socket_;
  std::string waiting_, writing_;
  bool is_busy_ = false;
};

// A message on its way to the guest: its method, its header and its content, until all is there.
struct Parcel {
  std::string bytes;
  std::string content;
  std::string destination;    // of one that the guest publishes: its queue, or an exchange and a routing key
  std::uint64_t missing = 0;  // of the content
  std::uint16_t channel = 0;
  std::uint64_t tag = 0;
  bool has_header = false;
  bool is_redelivered = false;

  // True: it is complete.
  bool add(const Frame& frame);
};

struct QueueLink {
  QueueLink(GuestPointer whose, LinkPointer side, asio::io_context& loop)
      : guest(std::move(whose)),
        guest_side(std::move(side)),
        broker(loop),
        to_guest(guest_side->socket),
        to_broker(broker) {}

  GuestPointer guest;
  LinkPointer guest_side;
  tcp::socket broker;
  Writer to_guest, to_broker;
  std::map<std::pair<std::uint16_t, std::uint64_t>, Job*> out;  // by channel and delivery tag
  std::set<std::uint16_t> unacknowledged;                       // channels whose consumers settle nothing
  std::map<std::uint16_t, Parcel> arriving, publishing;         // by channel
  std::deque<Parcel> held;                                      // until it is their turn
  bool is_open = false;                                         // the guest has been greeted
  bool consumes = false;                                        // jobs of the queue; others only publish
  bool is_leaving = false;                                      // nothing more passes, the broker is told so
  bool is_closed = false;                                       // and has agreed
};

}  // namespace ackboard::trial
