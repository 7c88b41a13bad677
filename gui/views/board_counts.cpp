// The counts of a part in words, for its card and its panel.
#include <algorithm>

#include "explain/story/outcome.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/views/board_view.hpp"
#include "io/text/layout.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

class CountList {
 public:
  void add(const char* words, std::uint64_t count) { lines.push_back({say(words, {number_text(count)})}); }
  void add_if_any(const char* words, std::uint64_t count, ImU32 colour = 0) {
    if (count > 0) lines.push_back({say(words, {number_text(count)}), colour});
  }

  std::vector<CountLine> lines;
};

void add_store_counts(CountList& list, const Part& part, const PartCounts& counts, const Theme& theme) {
  if (part.kind->is_transactional || counts.books.effects > 0)
    list.add(later("rows {1}"), counts.books.effects);
  list.add(later("records {1}"), counts.books.records);
  if (part.kind->keeps_records || counts.books.claims > 0) list.add(later("claims {1}"), counts.books.claims);
  list.add_if_any(later("✗ overwritten {1}"), counts.books.overwritten, theme.bad);
  list.add_if_any(later("✗ undone {1}"), counts.books.undone, theme.warning);
  list.add_if_any(later("to be sent {1}"), counts.in_outbox);
}

void add_role_counts(CountList& list, const Board& board, const Part& part, const PartCounts& counts,
                     const Theme& theme) {
  switch (part.role) {
    case Role::publisher:
      list.add(board.links[index(part.links.front())].carries_requests ? later("requests {1}")
                                                                       : later("published {1}"),
               counts.published);
      list.add(later("accepted {1}"), counts.confirmed);
      list.add_if_any(later("to retry {1}"), counts.to_retry, theme.warning);
      return list.add_if_any(later("✗ failed {1}"), counts.told_failed, theme.bad);
    case Role::broker:
      if (counts.ready == 0) list.add_if_any(later("delayed {1}"), counts.delayed);
      list.add(later("queue {1}"), counts.ready);
      if (counts.ready > 0) list.add_if_any(later("delayed {1}"), counts.delayed);
      list.add(later("unacked {1}"), counts.unsettled);
      list.add_if_any(later("to retry {1}"), counts.to_retry, theme.warning);
      list.add_if_any(later("◆ dead letters {1}"), counts.dead_lettered, theme.warning);
      return list.add_if_any(later("■ dropped {1}"), counts.dropped, theme.bad);
    case Role::store:
      return add_store_counts(list, part, counts, theme);
    case Role::scheduler:
      return list.add(later("published {1}"), counts.books.selected);
    case Role::relay:
      return list.add(later("published {1}"), counts.published);
    case Role::called:
      list.lines.push_back(
          {say((applies_named_effect(board, part) ? EffectWords{} : part.kind->effect).done) + " " +
           number_text(counts.books.effects)});
      return list.add_if_any(later("✗ not booked {1}"), counts.unbooked, theme.warning);
    case Role::consumer:
      if (counts.is_one_of_several) return list.add(later("handled {1}"), counts.handled);
      list.add(later("applied {1}"), counts.applied);
      return list.add_if_any(later("▲ twice {1}"), counts.charged_twice, theme.bad);
  }
}

}  // namespace

std::vector<CountLine> count_lines(Player& player, std::size_t board, const std::string& part) {
  const Theme& theme = player.ui.theme;
  const Board& run = player.session.board(board).playback.board();
  const std::size_t first = player.sketch(board).index_of(part);
  PartCounts counts = player.counts(board)[first];
  for (std::size_t other = first + 1; other < run.parts.size(); ++other) {
    if (run.parts[other].first_replica != first || run.parts[other].sends_requests()) continue;
    const PartCounts& replica = player.counts(board)[other];
    counts.handled += replica.handled;
    counts.up = counts.up && replica.up;
    counts.is_frozen = counts.is_frozen || replica.is_frozen;
  }
  CountList list;
  if (!counts.up || counts.is_frozen)
    list.lines.push_back({counts.up ? say("frozen") : say("✗ down"), theme.warning});
  for (const auto& [name, total] : counts.totals)
    list.lines.push_back({with_words(name) + " " + std::to_string(total)});
  add_role_counts(list, run, run.parts[first], counts, theme);
  if (run.parts[first].role != Role::consumer)
    list.add_if_any(later("▲ duplicates {1}"), counts.books.duplicates, theme.bad);
  list.add_if_any(later("compensated {1}"), counts.books.undos, theme.warning);
  const auto urgency = [&](const CountLine& line) {
    return line.colour == 0 ? 0 : line.colour == theme.bad ? 2 : 1;
  };
  std::stable_sort(list.lines.begin(), list.lines.end(), [&](const CountLine& one, const CountLine& other) {
    return urgency(one) > urgency(other);
  });
  return list.lines;
}

}  // namespace ackboard
