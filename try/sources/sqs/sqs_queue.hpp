// The test queue at the emulator, and the state of each message that the trial has in it.
#pragma once

#include "try/core/net/address.hpp"
#include "try/core/net/http.hpp"
#include "try/live/source.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

std::string aws_region(const TrialOptions& options);

struct SqsMessage {
  Job* job = nullptr;
  std::vector<std::string> receipts{};  // one for each delivery
  ConsumerPointer holder{};             // nullptr while the message is visible
  Elapsed due{0};                       // it is not delivered before this time
};

class SqsQueue : private SourceContext {
 public:
  explicit SqsQueue(const SourceContext& context);

  // Creates the queue if it is missing. Fails the trial if it has messages or a dead-letter queue.
  Task<> open();
  Task<> check_attributes(bool must_be_empty);
  Task<bool> send(Run& run, std::vector<Message> group);
  // Ends the visibility timeout of a message now.
  Task<> expire(std::string id);
  Task<> delete_all();

  // Returns nothing, and fails the trial, if the emulator does not respond.
  Task<std::optional<HttpAnswer>> forward(HttpRequest request);
  // Like forward(), but one at a time. moto can undo a deletion if two requests for one queue overlap.
  Task<std::optional<HttpAnswer>> forward_in_turn(HttpRequest request);
  [[nodiscard]] bool is_busy() const { return finished_turns_ < turns_; }

  // These record what the emulator has done, and keep `is_out` and `is_settled` of the job up to date.
  SqsMessage& add(const std::string& id, Job& job);
  void set_holder(const std::string& id, ConsumerPointer holder);
  void remove(const std::string& id);

  // The message that was delivered with this receipt handle, or an empty string.
  [[nodiscard]] std::string id_of_receipt(const std::string& receipt) const;
  [[nodiscard]] bool is_fifo() const { return name.ends_with(".fifo"); }

  // With --lambda there is no test queue, so the name is one that no queue can have.
  const std::string name = options.setting("sqs").empty() ? " " : options.setting("sqs");
  std::string url, region = aws_region(options);
  std::map<std::string, SqsMessage> messages;  // by ID, until they are deleted

 private:
  // Returns null if the emulator responds with an error.
  Task<Fields> call(std::string action, Fields parameters);
  void update(Job& job);

  Url emulator_{""};
  std::string last_error_;
  std::size_t turns_ = 0, finished_turns_ = 0;
};

}  // namespace ackboard::trial
