// Gives each transcribed statement of one session its result. A client may send many before the first result.
#pragma once

#include "try/services/postgres/postgres_messages.hpp"
#include "try/services/sql/sql_transcript.hpp"

namespace ackboard::trial {

class PostgresTranscript {
 public:
  // `statement` is null unless the message runs one.
  void add_request(const PostgresMessage& message, const TranscriptEntry& statement);
  void add_response(const TrialContext& context, const PostgresMessage& message);

 private:
  struct Awaited {
    TranscriptEntry statement;
    bool ends_when_ready = false;  // a Query or a Sync, which ReadyForQuery answers
  };
  std::deque<Awaited> awaited_;
  std::string parsed_ = "login";  // an error without a statement belongs to this text
};

}  // namespace ackboard::trial
