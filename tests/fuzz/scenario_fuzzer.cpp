// A scenario's text is read, and each of its variants is run.
#include "io/document/document.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/scenario.hpp"
#include "levels/level/level.hpp"
#include "tests/fuzz/dealer.hpp"
#include "tests/fuzz/harness.hpp"

using namespace ackboard;

namespace {

Node variants_of(Dealer& dealer, const BoardDraft& draft, const Node& file) {
  Node variants = value_from_text("{}");
  for (std::size_t more = dealer.below(4); more > 0; --more) {
    BoardDraft changed = draft;
    for (std::size_t changes = dealer.below(4); changes > 0; --changes) dealer.change(changed);
    Node patch = patch_between(file, document_of(changed));
    if (dealer.one_in(4)) patch.members.push_back({"goals", {}, dealer.goals(changed)});
    if (dealer.one_in(4)) patch.members.push_back({"expect", {}, string_node("miss")});
    variants.members.push_back({"v" + std::to_string(more), {}, std::move(patch)});
  }
  return variants;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Dealer dealer(data, size);
  const BoardDraft draft = dealer.board();
  Node file = document_of(draft);
  Node variants = variants_of(dealer, draft, file);
  file.members.push_back({"goals", {}, dealer.goals(draft)});
  file.members.push_back({"variants", {}, std::move(variants)});
  std::string text = document_text(file);
  if (dealer.rarely(16)) text.insert(dealer.below(text.size()), dealer.junk());
  note_input(text);
  const auto read = read_scenario_or_level(text, {});
  if (!read && read.error().empty()) fail("neither a scenario nor a problem");
  note_problems(read.error_or({}));
  count_input(read.has_value());
  if (read) check_runs(*read);
  return 0;
}
