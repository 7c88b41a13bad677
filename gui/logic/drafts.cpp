#include "gui/logic/drafts.hpp"

#include <expected>
#include <optional>

#include "io/document/document.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

std::optional<std::vector<Draft>> read_drafts(const std::filesystem::path& file) {
  std::vector<Draft> drafts;
  if (file.empty() || !is_there(file)) return drafts;
  const ParsedDocument parsed = parse_document(read_whole_file(file).value_or(""));
  if (!parsed.root || !parsed.problems.empty() || node_at(*parsed.root, "version").integer != 1)
    return std::nullopt;
  for (const Node& each : node_at(*parsed.root, "drafts").items)
    drafts.push_back({text_at(each, "name"), text_at(each, "variant"), text_at(each, "text")});
  return drafts;
}

}  // namespace

std::vector<Draft> DraftFile::read() const { return read_drafts(file_).value_or(std::vector<Draft>()); }

std::expected<void, std::string> DraftFile::replace(const std::string& outdated, const Draft& draft) const {
  if (file_.empty()) return {};
  const std::optional<std::vector<Draft>> stored = read_drafts(file_);
  if (!stored && set_aside(file_, "damaged").empty())
    return std::unexpected(say("{1} cannot be read, so no draft is kept.", {file_.string()}));
  Node list = empty_node(Node::Kind::array), file = value_from_text(R"({"version": 1})");
  const auto add = [&list](const Draft& each) {
    Node node = empty_node(Node::Kind::object);
    set_member(node, "name", string_node(each.name));
    set_member(node, "variant", string_node(each.variant));
    set_member(node, "text", string_node(each.text));
    if (list.items.size() < kMostDrafts) list.items.push_back(std::move(node));
  };
  if (!draft.text.empty()) add(draft);
  for (const Draft& each : stored.value_or(std::vector<Draft>())) {
    if (each.text != outdated && each.text != draft.text) add(each);
  }
  set_member(file, "drafts", std::move(list));
  return write_whole_file(file_, document_text(file), FileKind::own);
}

}  // namespace ackboard
