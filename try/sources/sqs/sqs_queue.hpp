// The test queue at the emulator, and the state of each message that the trial has in it.
#pragma once

#include "try/live/source.hpp"
#include "try/services/aws/aws_variables.hpp"
#include "try/services/aws/emulator.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

struct SqsMessage {
  Job* job = nullptr;
  std::vector<std::string> receipts{};  // one for each delivery
  ConsumerPointer holder{};             // nullptr while the message is visible
  Elapsed due{0};                       // it is not delivered before this time
  bool has_eta = false;                 // a Celery worker holds this retry in its memory until it is due
};

class SqsQueue : private SourceContext {
 public:
  explicit SqsQueue(const SourceContext& context) : SourceContext(context) {}

  // Creates the queue if it is missing. Fails the trial if it has a dead-letter queue, or messages that are
  // not disposable.
  Task<> open();
  Task<> check_attributes(bool must_be_empty);
  Task<bool> send(Run& run, std::vector<Message> group);
  // Ends the visibility timeout of a message now.
  Task<> expire(std::string id);
  Task<> delete_all();

  [[nodiscard]] bool is_busy() const { return emulator.is_busy(); }

  // These record what the emulator has done, and keep `is_out` and `is_settled` of the job up to date.
  SqsMessage& add(const std::string& id, Job& job);
  void set_holder(const std::string& id, ConsumerPointer holder);
  void remove(const std::string& id);

  // The message that was delivered with this receipt handle, or an empty string.
  [[nodiscard]] std::string id_of_receipt(const std::string& receipt) const;
  [[nodiscard]] bool is_fifo() const { return name.ends_with(".fifo"); }

  const std::string name = checked_name();
  AwsEmulator emulator{options, loop};
  std::string url, region = aws_region(options);
  std::map<std::string, SqsMessage> messages;  // by ID, until they are deleted

 private:
  // Returns null if the emulator responds with an error.
  Task<Fields> call(std::string action, Fields parameters);
  void update(Job& job);
  std::string checked_name();

  std::string last_error_;
  std::uint32_t published_ = 0;
};

}  // namespace ackboard::trial
