#include "io/import/yaml_reader.hpp"

#include <yaml.h>

#include <algorithm>
#include <map>
#include <new>
#include <set>
#include <string>
#include <utility>

#include "io/document/syntax.hpp"
#include "io/import/infrastructure.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard::infra {
namespace {

// A few lines of aliases can stand for gigabytes. CloudFormation itself accepts templates of 1 MB.
constexpr std::size_t kMostExpandedBytes = std::size_t{256} << 20;

Place place_of_mark(const yaml_mark_t& mark) {
  return {static_cast<std::uint32_t>(mark.line + 1), static_cast<std::uint32_t>(mark.column + 1)};
}

std::string yaml_string(const yaml_char_t* text) {
  return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

struct YamlEvent {
  yaml_event_type_t type = YAML_NO_EVENT;
  Place place;
  std::string anchor, tag, text;
  bool is_plain = false;
};

class YamlEvents {
 public:
  explicit YamlEvents(std::string_view text) : text_(text) {
    if (yaml_parser_initialize(&parser_) == 0) throw std::bad_alloc();
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  }
  ~YamlEvents() { yaml_parser_delete(&parser_); }
  YamlEvents(const YamlEvents&) = delete;
  YamlEvents& operator=(const YamlEvents&) = delete;

  YamlEvent next() {
    yaml_event_t raw;
    if (yaml_parser_parse(&parser_, &raw) == 0) fail();
    YamlEvent event;
    event.type = raw.type;
    event.place = place_of_mark(raw.start_mark);
    const auto take_names = [&event](const auto& data) {
      event.anchor = yaml_string(data.anchor);
      event.tag = yaml_string(data.tag);
    };
    if (raw.type == YAML_ALIAS_EVENT) event.text = yaml_string(raw.data.alias.anchor);
    if (raw.type == YAML_SEQUENCE_START_EVENT) take_names(raw.data.sequence_start);
    if (raw.type == YAML_MAPPING_START_EVENT) take_names(raw.data.mapping_start);
    if (raw.type == YAML_SCALAR_EVENT) {
      take_names(raw.data.scalar);
      event.text.assign(reinterpret_cast<const char*>(raw.data.scalar.value), raw.data.scalar.length);
      event.is_plain = raw.data.scalar.style == YAML_PLAIN_SCALAR_STYLE && event.tag.empty();
    }
    yaml_event_delete(&raw);
    return event;
  }

 private:
  // YAML reads such a space as a letter, so the parser often fails only at a later line.
  static void reject_unusual_spaces(const std::vector<std::string>& lines, Place error) {
    constexpr std::string_view kSpaces[] = {"\u00A0", "\u2002", "\u2003", "\u2007",
                                            "\u2009", "\u200B", "\u202F", "\u3000"};
    constexpr std::size_t kLinesBack = 10;
    for (std::size_t number = std::min<std::size_t>(error.line, lines.size());
         number > 0 && number + kLinesBack > error.line; --number) {
      const std::string_view line = lines[number - 1];
      for (const std::string_view space : kSpaces) {
        const std::size_t at = line.find(space);
        if (at == std::string_view::npos || line.find('#') < at) continue;
        const bool follows_key = line.find(':') < at && at == line.find_first_not_of(' ', line.find(':') + 1);
        if (follows_key || at == line.find_first_not_of(" -"))
          reject({static_cast<std::uint32_t>(number), static_cast<std::uint32_t>(at + 1)}, "",
                 "This is a no-break space or another special space, which YAML reads as text; use a plain "
                 "space.");
      }
    }
  }

  [[noreturn]] void fail() const {
    if (parser_.error == YAML_MEMORY_ERROR) throw std::bad_alloc();
    Place place = place_of_mark(parser_.problem_mark);
    if (parser_.error == YAML_READER_ERROR) {
      TextCursor cursor(text_);
      cursor.pass(parser_.problem_offset);
      place = cursor.place();
    }
    const std::vector<std::string> lines = split_text(text_, "\n");
    const std::string line = place.line <= lines.size() ? lines[place.line - 1] : "";
    if (line.find('\t') < line.find_first_not_of(" \t"))
      reject(place, "", "This line is indented with a tab, which YAML does not allow; use spaces.");
    if (line.find("\u00A0") <= line.find_first_not_of(' ') && line.find("\u00A0") != std::string::npos)
      reject(place, "", "This line is indented with a no-break space; use plain spaces.");
    reject_unusual_spaces(lines, place);
    std::string message = std::string("This is not valid YAML: ") + parser_.problem;
    if (parser_.context != nullptr)
      message += std::string(" ") + parser_.context + " that starts at " +
                 place_text(place_of_mark(parser_.context_mark));
    reject(place, "", message + ".");
  }

  std::string_view text_;
  yaml_parser_t parser_{};
};

// CloudFormation reads YAML 1.1, which has more words for true and false than YAML 1.2.
Node yaml_scalar(const YamlEvent& event) {
  static const std::set<std::string_view> nulls{"", "~", "null", "Null", "NULL"},
      trues{"true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON"},
      falses{"false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF"};
  if (event.is_plain && nulls.contains(event.text)) return {};
  if (!event.is_plain || !(trues.contains(event.text) || falses.contains(event.text)))
    return string_node(event.text);
  Node node = empty_node(Node::Kind::boolean);
  node.boolean = trues.contains(event.text);
  // "No" may also be the name of a condition, or a key.
  node.text = event.text.size() <= 3 ? event.text : scalar_text(&node);
  return node;
}

// Turns the short form of an intrinsic function into its long form.
Node with_tag(Node value, const std::string& tag) {
  if (tag.size() < 2 || tag.front() != '!') return value;
  const std::string name = tag.substr(1);
  Node call = empty_node(Node::Kind::object);
  const Place place = call.place = value.place;
  call.members.push_back(
      {name == "Ref" || name == "Condition" ? name : "Fn::" + name, place, std::move(value)});
  return call;
}

class YamlReader {
 public:
  explicit YamlReader(std::string_view text) : events_(text) {}

  Node read() {
    Node root;
    for (YamlEvent event = events_.next(); event.type != YAML_STREAM_END_EVENT; event = events_.next()) {
      if (event.type != YAML_DOCUMENT_START_EVENT) continue;
      Node document = read_value(events_.next(), 0);
      if (document.kind == Node::Kind::null) continue;
      if (root.kind != Node::Kind::null)
        reject(event.place, "", "A second YAML document starts here; expected one template in a file.");
      root = std::move(document);
    }
    return root;
  }

 private:
  struct Anchored {
    Node value;
    std::size_t bytes = 0, height = 0;
  };

  void account(Place place, std::size_t bytes, std::size_t depth) {
    bytes_ += bytes;
    deepest_ = std::max(deepest_, depth);
    if (depth > kDeepestNesting)
      reject(place, "", "The document is nested deeper than the limit of 64 levels.");
    if (bytes_ > kMostExpandedBytes)
      reject(place, "", "With its aliases expanded, the document takes more than the limit of 256 MiB.");
  }

  Node read_value(const YamlEvent& event, std::size_t depth) {
    if (event.type == YAML_ALIAS_EVENT) {
      const auto found = anchors_.find(event.text);
      if (found == anchors_.end()) reject(event.place, "", "This alias has no complete anchor before it.");
      account(event.place, found->second.bytes, depth + found->second.height);
      return found->second.value;
    }
    const std::size_t bytes_before = bytes_, deepest_before = std::exchange(deepest_, depth);
    account(event.place, sizeof(Member) + event.text.size(), depth);
    Node value = event.type == YAML_SCALAR_EVENT           ? yaml_scalar(event)
                 : event.type == YAML_SEQUENCE_START_EVENT ? read_sequence(depth)
                                                           : read_mapping(depth);
    value.place = event.place;
    value = with_tag(std::move(value), event.tag);
    if (!event.anchor.empty()) anchors_[event.anchor] = {value, bytes_ - bytes_before, deepest_ - depth};
    deepest_ = std::max(deepest_, deepest_before);
    return value;
  }

  Node read_sequence(std::size_t depth) {
    Node list = empty_node(Node::Kind::array);
    for (YamlEvent event = events_.next(); event.type != YAML_SEQUENCE_END_EVENT; event = events_.next())
      list.items.push_back(read_value(event, depth + 1));
    return list;
  }

  Node read_mapping(std::size_t depth) {
    Node object = empty_node(Node::Kind::object);
    std::map<std::string, Place> keys;
    std::vector<Node> merged;
    for (YamlEvent event = events_.next(); event.type != YAML_MAPPING_END_EVENT; event = events_.next()) {
      const Node key = read_value(event, depth + 1);
      if (key.kind == Node::Kind::array || key.kind == Node::Kind::object)
        reject(event.place, "",
               "Expected a string as the key. If this file is a template for another tool, render it first.");
      Node value = read_value(events_.next(), depth + 1);
      if (event.is_plain && event.text == "<<") {
        merged.insert(merged.end(), value.items.begin(), value.items.end());
        if (value.kind != Node::Kind::array) merged.push_back(std::move(value));
        continue;
      }
      const std::string& name = key.text;
      if (const auto [first, is_new] = keys.try_emplace(name, event.place); !is_new)
        reject(event.place, "",
               "The key " + in_quotes(name) + " appears twice in this mapping, first at " +
                   place_text(first->second) + "; remove one.");
      object.members.push_back({name, event.place, std::move(value)});
    }
    for (const Node& source : merged) {
      if (source.kind != Node::Kind::object)
        reject(source.place, "", "Expected a mapping to merge with \"<<\".");
      for (const Member& member : source.members) {
        if (keys.try_emplace(member.name, member.place).second) object.members.push_back(member);
      }
    }
    return object;
  }

  YamlEvents events_;
  std::map<std::string, Anchored> anchors_;
  std::size_t bytes_ = 0;    // that the document would take so far if no alias shared its value
  std::size_t deepest_ = 0;  // the greatest depth within the value that is being read
};

}  // namespace

Node read_yaml(std::string_view text) {
  // LibYAML rejects a tab even on a line that is otherwise blank or a comment.
  std::string cleaned;
  for (std::string& line : split_text(text, "\n")) {
    const std::size_t start = std::min(line.find_first_not_of(" \t\r"), line.size());
    if (start == line.size() || line[start] == '#')
      std::replace(line.begin(), line.begin() + static_cast<std::ptrdiff_t>(start), '\t', ' ');
    cleaned += line + '\n';
  }
  cleaned.pop_back();
  return YamlReader(cleaned).read();
}

}  // namespace ackboard::infra
