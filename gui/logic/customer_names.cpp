#include "gui/logic/customer_names.hpp"

#include <array>
#include <cctype>
#include <utility>

#include "io/text/say.hpp"

namespace ackboard {
namespace {

// Other languages may know other names: "Dan" is "and" in Indonesian.
constexpr std::array kCustomerNames{later("Ana"), later("Ben"),  later("Cleo"), later("Dan"),
                                    later("Eva"), later("Finn"), later("Gus"),  later("Hana"),
                                    later("Ivo"), later("Jo"),   later("Kim"),  later("Leo")};

// Replaces words that end in a number, unless more digits follow.
void replace_numbered(std::string& text, const std::string& words, const std::string& with) {
  for (std::size_t at = text.find(words); at != std::string::npos; at = text.find(words, at + 1)) {
    if (std::isdigit(static_cast<unsigned char>(text[at + words.size()])) == 0)
      text.replace(at, words.size(), with);
  }
}

}  // namespace

std::string customer_name(JobId job) {
  if (index(job) < kCustomerNames.size()) return say(kCustomerNames[index(job)]);
  return say("Customer {1}", {job_number(job)});
}

std::string payment_name(const Board& board, JobId job) {
  if (board.has_versions) return say("event {1}", {job_number(job)});
  if (index(job) < kCustomerNames.size()) return say("{1}’s payment", {customer_name(job)});
  return say("payment {1}", {job_number(job)});
}

std::string with_customer_names(std::string text, const Board& board) {
  for (std::uint32_t at = 0; at < board.jobs; ++at) {
    const std::string job = say("job {1}", {at + 1}), payment = payment_name(board, JobId{at});
    replace_numbered(text, job, payment);
    replace_numbered(text, capitalized(job), capitalized(payment));
  }
  return text;
}

Sequence with_customer_names(Sequence sequence, const Board& board) {
  return reworded(std::move(sequence),
                  [&board](std::string text) { return with_customer_names(std::move(text), board); });
}

}  // namespace ackboard
