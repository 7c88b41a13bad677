#include "try/drive/transcript_view.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "io/text/quoted_text.hpp"
#include "try/core/guess/secret_columns.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {
namespace {

using TranscriptLines = std::vector<TranscriptLine>;

bool is_same_exchange(const TranscriptLine& one, const TranscriptLine& other) {
  return one.peer == other.peer && one.request == other.request && one.result == other.result;
}

// Two equal requests of a handler keep their places, unless they are neighbors. Any repetition after the
// response is counted at its first line, so that polls and redeliveries take no room.
TranscriptLines with_counted_repeats(const TranscriptLines& lines) {
  TranscriptLines kept;
  std::optional<std::size_t> after_response;
  for (const TranscriptLine& line : lines) {
    const auto first = kept.begin() + static_cast<std::ptrdiff_t>(
                                          after_response.value_or(kept.empty() ? 0 : kept.size() - 1));
    const auto same = std::find_if(first, kept.end(),
                                   [&](const TranscriptLine& each) { return is_same_exchange(each, line); });
    if (same == kept.end()) {
      kept.push_back(line);
    } else {
      same->count += line.count;
    }
    if (!after_response && (line.kind == TranscriptLine::Kind::response || line.delivery > 1))
      after_response = kept.size();
  }
  return kept;
}

// A poll that also found nothing before the first message says nothing about that message.
void remove_routine_lines(TranscriptLines& lines) {
  // A client of Redis may try a command or a script that the server lacks, and then work without it.
  std::set<std::string> working_peers;
  std::for_each(lines.rbegin(), lines.rend(), [&](TranscriptLine& line) {
    if (line.mark == TranscriptLine::Mark::found) working_peers.insert(line.peer);
    const bool is_unknown = line.result.starts_with("ERR unknown") || line.result.starts_with("NOSCRIPT");
    if (line.is_routine && is_unknown && working_peers.contains(line.peer))
      line.mark = TranscriptLine::Mark::none;
  });
  std::multiset<std::string> of_start;
  for (const TranscriptLine& line : lines) {
    if (line.payment == 0 && line.mark == TranscriptLine::Mark::empty) of_start.insert(line.request);
  }
  std::erase_if(lines, [&](const TranscriptLine& line) {
    const bool is_poll = line.mark == TranscriptLine::Mark::empty && of_start.count(line.request) > 1;
    return line.mark != TranscriptLine::Mark::error && (line.payment == 0 || line.is_routine || is_poll);
  });
}

// An error is the better explanation. A consumer did not need a row if it went on to find or write others.
void keep_decisive_advice(TranscriptLines& lines) {
  using Mark = TranscriptLine::Mark;
  auto last = std::find_if(lines.rbegin(), lines.rend(), [](const TranscriptLine& each) {
    return each.mark == Mark::error && !each.advice.empty();
  });
  if (last == lines.rend())
    last = std::find_if(lines.rbegin(), lines.rend(),
                        [](const TranscriptLine& each) { return each.mark != Mark::none; });
  for (TranscriptLine& line : lines) {
    if (last == lines.rend() || &line != &*last || !line.is_marked()) line.advice.clear();
  }
}

// A value of SQL becomes "?", a field of a request "#ab", and a known secret "$NAME".
bool is_masked_value(const std::string& value) {
  return value.empty() || value == "?" || value.starts_with('#') ||
         (value.starts_with('$') && boost::all(value, boost::is_upper() || boost::is_any_of("$_.")));
}

}  // namespace

std::string without_own_tokens(std::string text) {
  for (const Credential& each : credentials_in(text)) {
    if (!is_masked_value(each.value)) boost::replace_all(text, each.before + each.value, each.before + "***");
  }
  for (const Credential& each : random_words_in(text)) {
    // A built-in commit hash ends with its payment's number.
    if (!boost::contains(text, each.value + "{number}")) boost::replace_all(text, each.value, "***");
  }
  return text;
}

std::vector<TranscriptLine> whole_view(std::vector<TranscriptLine> lines) {
  remove_routine_lines(lines);
  for (TranscriptLine& line : lines) line.advice.clear();
  return with_counted_repeats(lines);
}

std::vector<TranscriptLine> decisive_view(std::vector<TranscriptLine> lines, std::uint32_t payment) {
  using Kind = TranscriptLine::Kind;
  constexpr std::ptrdiff_t kLastLines = 4, kLastMarked = 4;
  remove_routine_lines(lines);
  const bool was_delivered = std::ranges::count(lines, payment, &TranscriptLine::payment) > 0;
  std::erase_if(lines,
                [&](const TranscriptLine& each) { return each.payment != (was_delivered ? payment : 0); });
  if (lines.empty()) return lines;
  std::erase_if(
      lines, [first = lines.front().delivery](const TranscriptLine& each) { return each.delivery != first; });
  lines = with_counted_repeats(lines);
  std::erase_if(lines,
                [](const TranscriptLine& each) { return each.kind == Kind::response; });  // the error has it
  keep_decisive_advice(lines);
  TranscriptLines kept;
  std::ptrdiff_t left = std::ssize(lines),
                 marked_left = std::ranges::count_if(lines, &TranscriptLine::is_marked);
  for (const TranscriptLine& line : lines) {
    if (line.is_marked()) --marked_left;
    if (--left < kLastLines || line.kind == Kind::message || !line.advice.empty() ||
        (line.is_marked() && marked_left < kLastMarked)) {
      kept.push_back(line);
    } else {
      kept.push_back(
          {.peer = "", .request = "", .kind = Kind::omission, .payment = line.payment, .count = line.count});
    }
  }
  for (TranscriptLine& line : kept) line.delivery = 1;
  return with_counted_repeats(kept);
}

void make_readable(std::vector<TranscriptLine>& lines, const TrialOptions& options, const Run& run) {
  constexpr std::size_t kLongest = 500;
  const Secrets secrets(options);
  for (TranscriptLine& line : lines) {
    for (std::string* const text : {&line.peer, &line.request, &line.result, &line.advice}) {
      *text = without_secret_columns(secrets.mask(*text, Secrets::Text::quoted), run, run.jobs.front());
      for (const Job& job : run.jobs) *text = with_ids_named(*text, job.id);
      if (text != &line.advice && line.kind != TranscriptLine::Kind::message)
        *text = without_own_tokens(*text);
      std::ranges::replace_if(*text, boost::is_space(), ' ');
      boost::trim(*text);
      *text = valid_utf8(text->size() > kLongest ? text->substr(0, kLongest) + "..." : *text);
    }
  }
}

void conclude_probe(TrialAnswer& answer) {
  answer.is_probe = true;
  if (!answer.trouble.empty())
    answer.notes.push_back("A trial would stop here: " + std::exchange(answer.trouble, {}));
  for (const auto& wrong : std::exchange(answer.wrong_effects, {}))
    answer.notes.push_back("The contract differs: " + wrong.second + ".");
  for (const auto& [doubt, advice] : answer.doubts)
    answer.notes.push_back(("A trial could not pass, because " + doubt + ". ").append(advice));
  // One payment does not show which values are constant, so any of them may be a new token.
  for (ObservedEffect& effect : answer.effects) effect = {without_own_tokens(effect.text)};
  answer.end = TrialEnd::tried;
  answer.doubts = {{"a probe injects no fault", "Remove --probe to run the trial."}};
}

}  // namespace ackboard::trial
