#include "try/live/transcript.hpp"

namespace ackboard::trial {
namespace {

void limit_transcribed_text(std::string& text) {
  constexpr std::size_t kLongest = 2'000;
  if (text.size() > kLongest) text = text.substr(0, kLongest) + "...";
}

}  // namespace

TranscriptEntry transcribe(const TrialContext& context, TranscriptLine line) {
  constexpr std::size_t kMostOfStart = 500, kMostLines = 5'000;
  limit_transcribed_text(line.request);
  limit_transcribed_text(line.result);
  auto entry = std::make_shared<TranscriptLine>(std::move(line));
  if (!is_transcribed(context.history)) return entry;
  // An endpoint has a current payment while it still starts.
  const Job* const job = context.history.runs.front().current();
  if (job != nullptr && (source_has(context.options, SourceProperty::pulls_work) || !job->seen.empty())) {
    entry->payment = job->number;
    entry->delivery = std::max(job->attempts, 1U);
  }
  std::deque<TranscriptEntry>& lines = context.recorder.transcript;
  if (lines.size() >= kMostOfStart && lines.front()->payment == 0) lines.pop_front();
  if (lines.size() < kMostLines) return lines.emplace_back(entry);
  if (lines.size() == kMostLines) {
    lines.push_back(std::make_shared<TranscriptLine>(TranscriptLine{.peer = "",
                                                                    .request = "",
                                                                    .kind = TranscriptLine::Kind::omission,
                                                                    .payment = entry->payment,
                                                                    .delivery = entry->delivery}));
  } else {
    ++lines.back()->count;
  }
  return entry;
}

void add_result(TranscriptLine& line, const std::string& result, TranscriptLine::Mark mark) {
  line.result = line.result.empty() || line.result == kNoAnswer
                    ? result
                    : line.result + (result.empty() ? "" : "; " + result);
  limit_transcribed_text(line.result);
  line.mark = std::max(line.mark, mark);
}

}  // namespace ackboard::trial
