#include "io/scenario/rejected_settings.hpp"

#include "io/document/node_edit.hpp"
#include "io/text/say.hpp"

namespace ackboard {

std::vector<Problem> rejected_settings_of(const Variant& variant) {
  std::vector<Problem> rejected;
  const Board& board = variant.board;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    if (part.first_replica != at || part.kind->rejects == nullptr) continue;
    for (const Member& setting : node_at(node_at(variant.document, "board"), part.drafted).members) {
      if (const Sentence why = part.kind->rejects(board, at, setting.name); !why.empty())
        rejected.push_back(
            {setting.value.place, "board." + part.drafted + '.' + setting.name, said(why), {}});
    }
  }
  return rejected;
}

}  // namespace ackboard
