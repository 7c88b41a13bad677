#include "try/core/unnamed_sends.hpp"

#include <boost/crc.hpp>
#include <cctype>
#include <span>
#include <utility>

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

void drop_unnamed_messages(Run& run, const std::function<bool(const Sight&)>& is_dropped) {
  std::map<Moment, Moment> renamed;  // of the steps that stay
  for (Job& job : run.jobs) {
    std::map<MomentKind, std::uint32_t> old_counts, new_counts;
    std::erase_if(job.seen, [](const auto& each) { return is_unnamed_message(each.first); });
    for (Sight& sight : std::exchange(job.sights, {})) {
      const Moment old = count_step(sight.kind, job.number, old_counts);
      if (is_unnamed_message(sight.kind) && is_dropped(sight)) continue;
      if (is_unnamed_message(sight.kind)) ++job.seen[sight.kind];
      renamed[old] = count_step(sight.kind, job.number, new_counts);
      job.sights.push_back(std::move(sight));
    }
  }
  const auto is_gone = [&](const Moment& each) {
    return is_unnamed_message(each.kind) && !renamed.contains(each);
  };
  const auto move_index = [&](std::size_t& index) {
    const auto before = std::span(run.moments).first(std::min(index, run.moments.size()));
    index = before.size() - static_cast<std::size_t>(std::ranges::count_if(before, is_gone));
  };
  for (std::size_t& end : run.wave_ends) move_index(end);
  move_index(run.moments_at_hit);
  for (Job& job : run.jobs) {
    move_index(job.retried.moments_before);
    for (AcceptedMail& mail : job.accepted_mails) move_index(mail.moments_before);
  }
  std::erase_if(run.moments, is_gone);
  std::erase_if(run.story, [&](const StoryLine& line) { return line.moment && is_gone(*line.moment); });
  for (Moment& moment : run.moments) {
    if (renamed.contains(moment)) moment = renamed.at(moment);
  }
  for (StoryLine& line : run.story) {
    if (line.moment && renamed.contains(*line.moment)) line.moment = renamed.at(*line.moment);
  }
}

}  // namespace ackboard::trial
