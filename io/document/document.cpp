#include "io/document/document.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "io/document/error_limit.hpp"
#include "io/document/strict_json.hpp"
#include "io/document/syntax.hpp"
#include "io/document/yaml.hpp"
#include "io/json/json.hpp"
#include "io/text/encoding.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

const Member* member_named(const SharedList<Member>& members, std::string_view name) {
  return std::find_if(members.begin(), members.end(),
                      [name](const Member& member) { return member.name == name; });
}

}  // namespace

const Node* Node::find(std::string_view name) const {
  const Member* member = member_named(members, name);
  return member == members.end() ? nullptr : &member->value;
}

Node* Node::find(std::string_view name) {
  const Member* member = member_named(members, name);
  if (member == members.end()) return nullptr;
  const auto at = static_cast<std::size_t>(member - members.begin());
  return &members.own()[at].value;
}

Node empty_node(Node::Kind kind) {
  Node node;
  node.kind = kind;
  return node;
}

Node string_node(std::string_view text) {
  Node node = empty_node(Node::Kind::string);
  node.text = text;
  return node;
}

std::string_view kind_text(Node::Kind kind) {
  switch (kind) {
    case Node::Kind::null:
      return "null";
    case Node::Kind::boolean:
      return "true or false";
    case Node::Kind::integer:
      return "a whole number";
    case Node::Kind::decimal:
      return "a decimal number";
    case Node::Kind::string:
      return "a string";
    case Node::Kind::array:
      return "an array";
    case Node::Kind::object:
      break;
  }
  return "an object";
}

std::string place_text(Place place) {
  return "line " + std::to_string(place.line) + ", column " + std::to_string(place.column);
}

namespace {

struct RepeatedName {
  std::string name;
  Place place;
  Place first;  // of the first of that name
};

// Indices of the members, those of one name together and in the order of the file.
std::vector<std::size_t> order_by_name(const std::vector<Member>& members) {
  std::vector<std::size_t> order(members.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(), [&members](std::size_t left, std::size_t right) {
    return members[left].name < members[right].name;
  });
  return order;
}

// Takes every member out whose name stands before it already, and returns them. Quick for an object of a
// hundred thousand names too.
std::vector<RepeatedName> take_repeated_names(std::vector<Member>& members) {
  std::vector<RepeatedName> repeated;
  std::vector<bool> keep(members.size(), true);
  const Member* first = nullptr;
  for (const std::size_t index : order_by_name(members)) {
    const Member& member = members[index];
    if (first == nullptr || first->name != member.name) {
      first = &member;
      continue;
    }
    keep[index] = false;
    repeated.push_back({member.name, member.place, first->place});
  }
  if (repeated.empty()) return repeated;
  std::vector<Member> kept;
  for (std::size_t index = 0; index < members.size(); ++index) {
    if (keep[index]) kept.push_back(std::move(members[index]));
  }
  members = std::move(kept);
  return repeated;
}

// Receives the library's events. It answers true to go on reading. The library judges the grammar and decodes
// strings; places, numbers and names that stand twice are handled here, from the text itself.
class DocumentBuilder {
 public:
  explicit DocumentBuilder(std::string_view text) : cursor_(text) {}

  ParsedDocument take();

  bool null() { return add_word(Node::Kind::null, 4); }
  bool boolean(bool value) { return add_word(Node::Kind::boolean, value ? 4 : 5, value); }
  bool number_integer(std::int64_t) { return add_number(); }
  bool number_unsigned(std::uint64_t) { return add_number(); }
  bool number_float(double, const std::string&) { return add_number(); }
  bool string(std::string& value);
  bool binary(Json::binary_t&) { return false; }  // never in a text
  bool start_object(std::size_t) { return open(Node::Kind::object); }
  bool end_object() { return close(); }
  bool start_array(std::size_t) { return open(Node::Kind::array); }
  bool end_array() { return close(); }
  bool key(std::string& name);
  bool parse_error(std::size_t, const std::string&, const Json::exception&);

 private:
  Node& add(Node::Kind kind);
  bool add_word(Node::Kind kind, std::size_t bytes, bool value = false);
  bool add_number();
  bool open(Node::Kind kind);
  bool close();
  void report(Place place, std::string path, std::string message);
  void drop_repeated_names(std::size_t depth);
  // The path of the innermost open container, or one step more, of what was read last in it.
  std::string path(std::size_t steps) const;
  std::string container_path() const { return path(open_.empty() ? 0 : open_.size() - 1); }
  std::string last_path() const { return path(open_.size()); }

  TextCursor cursor_;
  std::optional<TextCursor> last_string_;  // at the opening quote of the string or key that was read last
  LastRead last_ = LastRead::nothing;
  bool whole_ = true;
  ParsedDocument document_;
  // From the root to the innermost open container. A parent's vector does not grow while a child is open, so
  // the pointers hold.
  std::vector<Node*> open_;
};

void DocumentBuilder::report(Place place, std::string path, std::string message) {
  document_.problems.push_back({place, std::move(path), std::move(message), ""});
}

// Where the next value belongs; the cursor is moved to its first character.
Node& DocumentBuilder::add(Node::Kind kind) {
  cursor_.skip_separators();
  last_ = LastRead::value;
  Node node;
  node.kind = kind;
  node.place = cursor_.place();
  if (open_.empty()) return document_.root.emplace(std::move(node));
  Node& container = *open_.back();
  if (container.kind == Node::Kind::array) {
    return container.items.own().emplace_back(std::move(node));
  }
  return container.members.own().back().value = std::move(node);
}

bool DocumentBuilder::add_word(Node::Kind kind, std::size_t bytes, bool value) {
  add(kind).boolean = value;
  cursor_.pass(bytes);
  return true;
}

bool DocumentBuilder::add_number() {
  Node& node = add(Node::Kind::integer);
  auto read = read_number(cursor_.pass_token(), node);
  if (!read && !has_too_many_errors(document_.problems))
    report(node.place, last_path(), std::move(read.error()));
  return true;
}

bool DocumentBuilder::string(std::string& value) {
  add(Node::Kind::string).text = std::move(value);
  last_string_ = cursor_;
  cursor_.pass_token();
  return true;
}

bool DocumentBuilder::key(std::string& name) {
  cursor_.skip_separators();
  open_.back()->members.push_back({std::move(name), cursor_.place(), {}});
  last_string_ = cursor_;
  cursor_.pass_token();
  last_ = LastRead::name;
  return true;
}

bool DocumentBuilder::open(Node::Kind kind) {
  Node& node = add(kind);
  if (open_.size() == kDeepestNesting) {
    report(node.place, last_path(), "The document is nested deeper than the limit of 64 levels.");
    whole_ = false;
    return false;
  }
  cursor_.pass(1);
  open_.push_back(&node);
  last_ = LastRead::opening;
  return true;
}

bool DocumentBuilder::close() {
  cursor_.skip_separators();
  cursor_.pass(1);
  drop_repeated_names(open_.size() - 1);
  open_.pop_back();
  last_ = LastRead::value;
  return true;
}

bool DocumentBuilder::parse_error(std::size_t, const std::string&, const Json::exception&) {
  SyntaxFault fault = explain_syntax(cursor_, last_, open_.empty() ? nullptr : open_.back());
  if (last_string_ && cursor_.behind() == '"' && fault.place == cursor_.place())
    fault = curly_closing_quote(*last_string_).value_or(fault);
  report(fault.place, last_ == LastRead::name ? last_path() : container_path(), std::move(fault.message));
  whole_ = false;
  return false;
}

void DocumentBuilder::drop_repeated_names(std::size_t depth) {
  for (const RepeatedName& repeated : take_repeated_names(open_[depth]->members.own())) {
    if (has_too_many_errors(document_.problems)) break;
    report(repeated.place, longer_path(path(depth), repeated.name),
           "The key " + in_quotes(repeated.name) + " appears twice in this object, first at " +
               place_text(repeated.first) + "; remove one.");
  }
}

std::string DocumentBuilder::path(std::size_t steps) const {
  std::string out;
  for (std::size_t index = 0; index < steps; ++index) {
    const Node& container = *open_[index];
    // Not in one expression: that would copy the name, which may be long, for each problem below it.
    if (container.kind == Node::Kind::array) {
      out = longer_path(out, std::to_string(container.items.size() - 1));
    } else {
      out = longer_path(out, container.members.back().name);
    }
  }
  return out;
}

ParsedDocument DocumentBuilder::take() {
  // From the inside out: dropping members of an outer container moves what is inside it.
  for (std::size_t depth = open_.size(); depth > 0; --depth) drop_repeated_names(depth - 1);
  if (!whole_) document_.root.reset();
  return std::move(document_);
}

// Expects valid UTF-8 without NUL bytes. The problems are in no order.
ParsedDocument build_document(std::string_view text) {
  DocumentBuilder builder(text);
  const std::string small = with_small_numbers(strict_json(text));
  constexpr bool strict = true;
  constexpr bool ignore_comments = true;
  Json::sax_parse(small, &builder, Json::input_format_t::json, strict, ignore_comments);
  return builder.take();
}

bool before(const Problem& left, const Problem& right) { return left.place < right.place; }

}  // namespace

ParsedDocument parse_value(std::string_view text) {
  // The JSON library checks neither comments nor what follows a NUL.
  if (auto checked = check_encoding(text); !checked) return {std::nullopt, {std::move(checked.error())}};
  ParsedDocument document = build_document(text);
  std::stable_sort(document.problems.begin(), document.problems.end(), before);
  return document;
}

ParsedDocument parse_document(std::string_view text) {
  const std::string decoded = as_utf8(text);
  if (looks_like_yaml(decoded)) {
    return {std::nullopt,
            {{{1, 1}, "", "This looks like YAML, but scenarios are JSON; convert the file to JSON.", ""}}};
  }
  ParsedDocument document = parse_value(decoded);
  if (!document.root || document.root->kind == Node::Kind::object) return document;
  const std::string kind(kind_text(document.root->kind));
  Problem problem{document.root->place, "",
                  "The document is " + kind + "; expected an object in braces: { ... }.", ""};
  document.problems.insert(document.problems.begin(), std::move(problem));
  document.root.reset();
  return document;
}

// Between tokens a slash stands only in a comment.
bool has_comments(std::string_view text) {
  const std::string decoded = as_utf8(text);
  text = decoded;
  TextCursor cursor(text);
  while (!cursor.at_end()) {
    const std::size_t from = cursor.offset();
    cursor.skip_separators();
    if (text.substr(from, cursor.offset() - from).find('/') != std::string_view::npos) return true;
    cursor.pass_token();
  }
  return false;
}

namespace {

constexpr std::size_t kColumns = 100;
constexpr std::size_t kIndent = 2;

std::string quoted(const std::string& text) { return escaped_json(json_line(text)); }

std::string line_text(const Node& node);

std::string line_text(const Member& member) { return quoted(member.name) + ": " + line_text(member.value); }

template <class Items>
std::string joined_lines(const Items& items) {
  std::string text;
  for (const auto& item : items) text += (text.empty() ? "" : ", ") + line_text(item);
  return text;
}

// The value on one line.
std::string line_text(const Node& node) {
  switch (node.kind) {
    case Node::Kind::null:
      return "null";
    case Node::Kind::boolean:
      return node.boolean ? "true" : "false";
    case Node::Kind::integer:
    case Node::Kind::decimal:
      return node.text;
    case Node::Kind::string:
      return quoted(node.text);
    case Node::Kind::array:
      return '[' + joined_lines(node.items) + ']';
    case Node::Kind::object:
      break;
  }
  return '{' + joined_lines(node.members) + '}';
}

bool holds_others(const Node& node) { return !node.items.empty() || !node.members.empty(); }

// The board, the links and the faults are lists, even where there is only one.
bool is_list(const Node& node, std::size_t depth) {
  const auto member_holds = [](const Member& member) { return holds_others(member.value); };
  return depth == 0 || (depth == 1 && (std::any_of(node.items.begin(), node.items.end(), holds_others) ||
                                       std::any_of(node.members.begin(), node.members.end(), member_holds)));
}

// `before`: what stands on the line already; `after`: columns that must be left.
std::string node_text(const Node& node, std::size_t depth, std::size_t before, std::size_t after);

std::string lines_text(const Node& node, std::size_t depth) {
  const std::string margin((depth + 1) * kIndent, ' ');
  const std::size_t count = node.items.size() + node.members.size();
  std::string text;
  std::size_t written = 0;
  const auto add = [&](const std::string& name, const Node& value) {
    const std::size_t comma = ++written < count ? 1 : 0;
    text += margin + name + node_text(value, depth + 1, margin.size() + name.size(), comma);
    text += comma != 0 ? ",\n" : "\n";
  };
  for (const Node& item : node.items) add("", item);
  for (const Member& member : node.members) add(quoted(member.name) + ": ", member.value);
  return text;
}

std::string node_text(const Node& node, std::size_t depth, std::size_t before, std::size_t after) {
  std::string line = line_text(node);
  const bool fits = before + line.size() + after <= kColumns;
  if (!holds_others(node) || (fits && !is_list(node, depth))) return line;
  const bool array = node.kind == Node::Kind::array;
  return std::string(array ? "[" : "{") + "\n" + lines_text(node, depth) + std::string(depth * kIndent, ' ') +
         (array ? "]" : "}");
}

}  // namespace

std::string document_text(const Node& document) { return node_text(document, 0, 0, 0) + "\n"; }

}  // namespace ackboard
