// The words that the users of a broker product know: "visibility timeout" at SQS, "offset commit" at Kafka.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "sim/board.hpp"

namespace ackboard {

// The defaults are the terms of a board that names no product.
struct ProductTerms {
  std::string_view family{};  // how the names of its products begin: "sqs" for sqs-standard and sqs-fifo
  std::string_view ack = "acknowledgment";
  std::string_view acked_it = "acknowledged it";
  std::string_view was_acked = "it was acknowledged";
  std::string_view lease = "lease";
  std::string_view requeued_it = "requeued it";
  std::string_view rejected_it = "rejected it";
  std::string_view attempt = "delivery attempt";
  std::string_view ack_timeout = "acknowledgment timeout";
  std::string_view poll_timeout = "poll timeout";
  std::string_view dead_letters = "dead-letter queue";
  std::string_view confirms = "publish confirmations";
  std::string_view renewal = "a renewal";
};

// The terms of the product that the board's brokers name. If they name none, or different ones, the defaults.
const ProductTerms& terms_of(const Board& board);

// The terms of a webhook sender and its endpoint, whatever else the board has.
const ProductTerms& webhook_terms();

// Fills in slots such as <ack>, <an ack> and <lease>. Call it before putting a user's names into the text.
std::string in_terms(std::string_view text, const ProductTerms& terms);

std::span<const ProductTerms> all_product_terms();

}  // namespace ackboard
