#include "try/core/unnamed_sends.hpp"

#include <boost/crc.hpp>
#include <cctype>

namespace ackboard::trial {

std::uint32_t form_of_text(std::string_view text) {
  constexpr std::size_t kShortestWord = 3;  // a shorter one may be part of a binary field
  boost::crc_32_type sum;
  std::string word;
  for (const char each : std::string(text) + ' ') {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0 ||
        std::string_view("-_+/").find(each) != text.npos) {
      word += each;
      continue;
    }
    if (word.size() >= kShortestWord && word.find_first_of("0123456789") == word.npos)
      sum.process_bytes(word.c_str(), word.size() + 1);
    word.clear();
  }
  return sum.checksum();
}

Job* owner_of_send(Run& run, const std::function<bool(const Job&)>& lacks_it) {
  Job* const current = run.current();
  const auto is_due = [&](const Job& job) {
    return job.can_succeed() && (job.attempts > 0 || !job.seen.empty()) && lacks_it(job);
  };
  // During a race's pause, only the payment that overtakes is at work.
  if (current == nullptr || is_due(*current) || (run.has_race() && run.is_stalled)) return current;
  const auto due = std::ranges::find_if(run.jobs, is_due);
  return due == run.jobs.end() ? current : &*due;
}

}  // namespace ackboard::trial
