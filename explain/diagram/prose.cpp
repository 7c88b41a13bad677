#include "explain/diagram/prose.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kNameStart = "⟦", kNameEnd = "⟧";

std::string marked_name(const std::string& name) {
  return std::string(kNameStart).append(name).append(kNameEnd);
}

// Without a board, it only removes the marks.
std::string without_marks(std::string text, const Board* board = nullptr) {
  for (std::size_t at = text.find(kNameStart); at != std::string::npos; at = text.find(kNameStart, at)) {
    const std::size_t first = at + kNameStart.size(), end = std::min(text.find(kNameEnd, first), text.size());
    std::string words = text.substr(first, end - first);
    if (board != nullptr) words = noun_phrase_for(*board, words);
    if (std::string_view(text).substr(0, at).ends_with(". ")) words = capitalized(words);
    text.replace(at, end + kNameEnd.size() - at, words);
    at += words.size();
  }
  return text;
}

// "worker thread 2" takes no article.
std::string with_plain_threads(std::string text, const std::vector<SequenceLane>& lanes) {
  for (const SequenceLane& lane : lanes) {
    if (lane.name.ends_with(kNameEnd)) continue;
    for (std::size_t at = text.find(lane.name); at != std::string::npos; at = text.find(lane.name, at + 1))
      text.replace(at, lane.name.size(), without_marks(lane.name));
  }
  return text;
}

}  // namespace

std::string noun_phrase_for(const Board& board, const std::string& name) {
  static constexpr std::array<std::string_view, 7> kNouns{"bank", "endpoint", "queue",    "sender",
                                                          "shop", "sweeper",  "warehouse"};
  const auto part = std::find_if(board.parts.begin(), board.parts.end(),
                                 [&](const Part& each) { return each.drafted == name; });
  if (part == board.parts.end()) return name;  // a replica: "worker 2"
  const std::string kind = name_as_words(part->kind->name);
  if (name == kind || std::count(kNouns.begin(), kNouns.end(), name) > 0) return say("the {1}", {name});
  const bool is_only_one = std::all_of(board.parts.begin(), board.parts.end(), [&](const Part& each) {
    return each.kind != part->kind || each.drafted == name;
  });
  const std::string first_word = kind.substr(0, kind.find(' '));
  if (is_only_one && (name == first_word || name == first_word + 's')) return say("the {1}", {say(kind)});
  return '`' + name + '`';
}

Board with_marked_names(Board board) {
  for (Part& part : board.parts) {
    part.name = marked_name(part.name);
    part.drafted = marked_name(part.drafted);
  }
  return board;
}

Sequence in_prose(Sequence sequence, const Board& board) {
  const std::vector<SequenceLane> lanes = sequence.lanes;
  sequence = reworded(std::move(sequence), [&](std::string text) {
    return without_marks(with_plain_threads(std::move(text), lanes), &board);
  });
  sequence.headline = capitalized(sequence.headline);
  sequence.cause = capitalized(sequence.cause);
  for (SequenceRow& row : sequence.rows) row.text = with_curly_quotes(row.text);
  for (SequenceStep& step : sequence.steps) step.source.part = without_marks(step.source.part);
  for (SequenceLane& lane : sequence.lanes)
    lane = {without_marks(lane.name), without_marks(lane.drafted), lane.kind};
  return sequence;
}

std::string with_curly_quotes(std::string text) {
  for (bool opens = true; text.find('`') != std::string::npos; opens = !opens)
    text.replace(text.find('`'), 1, opens ? "“" : "”");
  return text;
}

}  // namespace ackboard
