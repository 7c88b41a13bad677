// The words that the users of a broker product know: "visibility timeout" at SQS, "offset commit" at Kafka.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "io/text/say.hpp"
#include "sim/board.hpp"

namespace ackboard {

// The defaults are the terms of a board that names no product.
struct ProductTerms {
  std::string_view family{};  // how the names of its products begin: "sqs" for sqs-standard and sqs-fifo
  std::string_view ack = later("acknowledgment");
  std::string_view acked_it = later("acknowledged it");
  std::string_view was_acked = later("it was acknowledged");
  std::string_view lease = later("lease");
  std::string_view requeued_it = later("requeued it");
  std::string_view rejected_it = later("rejected it");
  std::string_view attempt = later("delivery attempt");
  std::string_view ack_timeout = later("acknowledgment timeout");
  std::string_view poll_timeout = later("poll timeout");
  std::string_view dead_letters = later("dead-letter queue");
  std::string_view confirms = later("publish confirmations");
  std::string_view renewal = later("a renewal");
};

// The terms of the product that the board's brokers name. If they name none, or different ones, the defaults.
const ProductTerms& terms_of(const Board& board);

// The terms of a webhook sender and its endpoint, whatever else the board has.
const ProductTerms& webhook_terms();

// Fills slots such as <ack>, <an ack> and <lease> with terms in the reader's language. Call it before putting
// a user's names into the text.
std::string in_terms(std::string_view text, const ProductTerms& terms);

// Like say(), for a text with slots. A filling is never read as a slot.
std::string say_in(const ProductTerms& terms, std::string_view english,
                   std::initializer_list<Filling> fillings = {});

}  // namespace ackboard
