#include "try/model/handler_place.hpp"

#include "io/document/document.hpp"
#include "io/scenario/standard_words.hpp"

namespace ackboard::trial {
namespace {

// Lines and columns are counted from 1, columns in characters.
std::size_t offset_of(std::string_view text, ackboard::Place place) {
  std::size_t at = 0;
  for (std::uint32_t line = 1; line < place.line; ++line) at = text.find('\n', at) + 1;
  const auto goes_on = [&] {
    return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U;
  };
  for (std::uint32_t column = 1; column < place.column; ++column) {
    ++at;
    while (goes_on()) ++at;
  }
  return at;
}

std::size_t end_of_string(std::string_view text, std::size_t at) {
  for (++at; at < text.size() && text[at] != '"'; ++at) {
    if (text[at] == '\\') ++at;
  }
  return at + 1;
}

// Of a string, a word, or a list, which may hold comments.
std::size_t end_of_value(std::string_view text, std::size_t at) {
  if (text[at] == '"') return end_of_string(text, at);
  if (text[at] != '[' && text[at] != '{') return text.find_first_not_of("abcdefghijklmnopqrstuvwxyz", at);
  int depth = 0;
  while (at < text.size()) {
    const std::string_view rest = text.substr(at);
    if (text[at] == '"') {
      at = end_of_string(text, at);
    } else if (rest.starts_with("//")) {
      at = text.find('\n', at);
    } else if (rest.starts_with("/*")) {
      at = text.find("*/", at) + 2;
    } else {
      const char letter = text[at++];
      if (letter == '[' || letter == '{') ++depth;
      if ((letter == ']' || letter == '}') && --depth == 0) return at;
    }
  }
  return at;
}

// `["begin", {"step": "call", "key": "business_id"}, "ack"]`, with blanks as people write them.
std::string list_text(const Json& steps) {
  std::string text;
  for (const Json& step : steps) {
    text += text.empty() ? "[" : ", ";
    if (step.is_string()) {
      text += step.dump();
      continue;
    }
    std::string members;
    for (const auto& [name, value] : step.items())
      members += (members.empty() ? "\"" : ", \"") + name + "\": " + value.dump();
    text += "{" + members + "}";
  }
  return text + "]";
}

// The text with this value in place of the member, or with a member more.
std::string with_member(std::string text, const Node& owner, std::string_view name,
                        const std::string& value) {
  if (const Node* const member = owner.find(name)) {
    const std::size_t start = offset_of(text, member->place);
    return text.replace(start, end_of_value(text, start) - start, value);
  }
  const std::string member = "\"" + std::string(name) + "\": " + value + (owner.members.empty() ? "" : ", ");
  return text.insert(offset_of(text, owner.place) + 1, member);
}

}  // namespace

std::optional<std::string> with_design(std::string_view text, std::string_view part, const Design& design) {
  const auto owner_in = [part](const ParsedDocument& document) {
    const Node* const board = document.root ? document.root->find("board") : nullptr;
    const Node* const owner = board != nullptr ? board->find(part) : nullptr;
    return owner != nullptr && owner->kind == Node::Kind::object ? owner : nullptr;
  };
  const ParsedDocument document = parse_scenario_document(text);
  const Node* const owner = owner_in(document);
  if (owner == nullptr) return std::nullopt;
  const Node* const auto_ack = owner->find("auto_ack");
  const Node* const on_failure = owner->find("on_failure");
  std::string changed(text);
  const auto set = [&](std::string_view name, const std::string& value) {
    const ParsedDocument again = parse_scenario_document(changed);  // places move
    changed = with_member(changed, *owner_in(again), name, value);
  };
  set("handler", list_text(design.steps));
  if (design.auto_ack != (auto_ack != nullptr && auto_ack->boolean))
    set("auto_ack", design.auto_ack ? "true" : "false");
  if (design.acks_failures != (on_failure != nullptr && on_failure->text == "ack"))
    set("on_failure", design.acks_failures ? R"("ack")" : R"("requeue")");
  return changed;
}

}  // namespace ackboard::trial
