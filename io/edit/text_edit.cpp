#include "io/edit/text_edit.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "io/document/syntax.hpp"
#include "io/text/subsequence.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kWidestEditedLine = 120;
constexpr std::string_view kWhiteSpace = " \t\r\n";

// An item of an array, or a member of an object, as it is written. Its text is lead + name + value + tail +
// the comma + trailer.
struct WrittenEntry {
  std::string_view lead, name, value, tail;
  std::string_view trailer;  // the rest of the line, if the next entry is on another line
};

struct WrittenContainer {
  std::vector<WrittenEntry> entries;
  std::string_view closing;  // the blanks before the bracket
  bool has_trailing_comma = false;
};

std::string_view pass_blanks(TextCursor& cursor) {
  const std::string_view rest = cursor.rest();
  cursor.skip_blank();
  return rest.substr(0, rest.size() - cursor.rest().size());
}

std::string_view pass_value(TextCursor& cursor) {
  const std::string_view rest = cursor.rest();
  const auto is_letter = [](char each) { return each >= 'a' && each <= 'z'; };
  for (int depth = 0; !cursor.at_end();) {
    const char first = cursor.pass_token().front();
    while (is_letter(first) && is_letter(cursor.peek())) cursor.pass(1);
    depth += first == '{' || first == '[' ? 1 : first == '}' || first == ']' ? -1 : 0;
    if (depth == 0) break;
    cursor.skip_blank();
  }
  return rest.substr(0, rest.size() - cursor.rest().size());
}

// Takes from `blanks` what stands before their first line break outside a block comment.
std::string_view take_trailer(std::string_view& blanks) {
  for (std::size_t at = 0; at < blanks.size();
       at += std::max<std::size_t>(blank_length(blanks.substr(at)), 1)) {
    if (blanks.substr(at).starts_with("//")) at = std::min(blanks.find_first_of("\r\n", at), blanks.size());
    if (at < blanks.size() && blanks[at] != '\r' && blanks[at] != '\n') continue;
    const std::string_view trailer = blanks.substr(0, at);
    blanks.remove_prefix(at);
    return trailer;
  }
  return {};
}

WrittenContainer scan_container(std::string_view text) {
  WrittenContainer container;
  TextCursor cursor(text);
  const bool is_object = cursor.pass(1) == "{";
  std::string_view blanks = pass_blanks(cursor);
  while (cursor.rest().size() > 1) {
    WrittenEntry& entry = container.entries.emplace_back();
    entry.lead = blanks;
    const std::string_view rest = cursor.rest();
    if (is_object) {
      cursor.pass_token();
      cursor.skip_separators();
    }
    entry.name = rest.substr(0, rest.size() - cursor.rest().size());
    entry.value = pass_value(cursor);
    blanks = pass_blanks(cursor);
    container.has_trailing_comma = cursor.peek() == ',';
    if (container.has_trailing_comma) {
      cursor.pass(1);
      entry.tail = std::exchange(blanks, pass_blanks(cursor));
    }
    entry.trailer = take_trailer(blanks);
  }
  container.closing = blanks;
  return container;
}

std::vector<std::string_view> comments_in(std::string_view text) {
  std::vector<std::string_view> comments;
  for (TextCursor cursor(text); !cursor.at_end();) {
    const std::size_t length = blank_length(cursor.rest());
    const std::string_view piece = length > 0 ? cursor.pass(length) : cursor.pass_token();
    if (length > 0 && piece.front() == '/')
      comments.push_back(piece.substr(0, piece.find_last_not_of("\r\n") + 1));
  }
  return comments;
}

bool has_line_break(std::string_view text) { return text.find('\n') != std::string_view::npos; }

bool starts_new_line(std::string_view text) { return text.starts_with('\n') || text.starts_with('\r'); }

std::size_t entry_count(const Node& node) { return node.items.size() + node.members.size(); }
const Node& entry_value(const Node& node, std::size_t at) {
  return node.kind == Node::Kind::array ? node.items[at] : node.members[at].value;
}

// A step stays the same entry when it gains or loses an option.
bool is_same_entry(const Node& before, std::size_t one, const Node& after, std::size_t other) {
  if (before.kind == Node::Kind::object) return before.members[one].name == after.members[other].name;
  const auto identity = [](const Node& item) {
    return item.find("step") != nullptr ? item.find("step") : &item;
  };
  return is_same_value(*identity(before.items[one]), *identity(after.items[other]));
}

class EditedText {
 public:
  explicit EditedText(std::string_view text)
      : line_break_(text.find("\r\n") != std::string_view::npos ? "\r\n" : "\n") {}

  std::string take() { return std::move(out_); }
  void write(std::string_view text) { out_ += text; }

  void write_value(std::string_view written, const Node& before, const Node& after) {
    if (is_same_value(before, after)) return write(written);
    if (before.kind == after.kind && entry_count(before) > 0) return write_container(written, before, after);
    if (before.kind == Node::Kind::array && !after.members.empty() && after.members[0].name == "handler")
      return write_wrapped(written, before, after);
    write_comments(written, indentation());
    write_new(after);
  }

 private:
  struct Layout {
    std::string margin;  // of an entry that begins a line
    bool has_entry_per_line = false;
  };

  [[nodiscard]] std::string_view line() const { return std::string_view(out_).substr(out_.rfind('\n') + 1); }
  [[nodiscard]] std::string indentation() const {
    return std::string(line().substr(0, line().find_first_not_of(" \t")));
  }

  // Entries align with the first one, unless that leaves too little room.
  [[nodiscard]] std::string margin_at(std::size_t column) const {
    return column <= kWidestEditedLine / 2 ? std::string(column, ' ') : indentation() + "  ";
  }

  void begin_line(const std::string& margin) {
    if (line().find_first_not_of(" \t") != std::string_view::npos) out_ += line_break_;
    out_.resize(out_.size() - line().size());
    out_ += margin;
  }

  // Each gets a line of its own, so that a line comment cannot swallow what follows.
  bool write_comments(std::string_view text, const std::string& margin) {
    const std::vector<std::string_view> comments = comments_in(text);
    for (const std::string_view comment : comments) {
      begin_line(margin);
      write(comment);
      begin_line(margin);
    }
    return !comments.empty();
  }

  void write_new(const Node& node) {
    const std::string text = one_line_text(node);
    if (entry_count(node) == 0 || line().size() + text.size() <= kWidestEditedLine) return write(text);
    const bool is_array = node.kind == Node::Kind::array;
    write(is_array ? "[" : "{");
    const Layout layout{margin_at(line().size()), is_array && node.items.front().find("from") != nullptr};
    for (std::size_t at = 0; at < entry_count(node); ++at) {
      if (at > 0) write(",");
      if (at > 0) separate(layout, entry_text(node, at).size(), false);
      write_new_entry(node, at);
    }
    write(is_array ? "]" : "}");
  }

  // A list of steps that becomes the first member of an object keeps its lines and its comments.
  void write_wrapped(std::string_view written, const Node& before, const Node& after) {
    write("{");
    const Layout layout{margin_at(line().size()), has_line_break(written)};
    write(name_text(after, 0));
    write_value(written, before, entry_value(after, 0));
    for (std::size_t at = 1; at < entry_count(after); ++at) {
      write(",");
      separate(layout, entry_text(after, at).size(), false);
      write_new_entry(after, at);
    }
    write("}");
  }

  static std::string name_text(const Node& container, std::size_t at) {
    return container.kind == Node::Kind::array
               ? ""
               : one_line_text(string_node(container.members[at].name)) + ": ";
  }
  static std::string entry_text(const Node& container, std::size_t at) {
    return name_text(container, at) + one_line_text(entry_value(container, at));
  }

  void write_new_entry(const Node& container, std::size_t at) {
    write(name_text(container, at));
    write_new(entry_value(container, at));
  }

  void separate(const Layout& layout, std::size_t next_width, bool needs_new_line) {
    if (layout.has_entry_per_line || needs_new_line || line().size() + next_width >= kWidestEditedLine)
      return begin_line(layout.margin);
    write(" ");
  }

  [[nodiscard]] Layout layout_of(const WrittenContainer& container) const {
    const std::vector<WrittenEntry>& entries = container.entries;
    Layout layout{margin_at(line().size() + entries.front().lead.size()), true};
    for (const WrittenEntry& entry : entries) {
      const std::string_view last_line = entry.lead.substr(entry.lead.rfind('\n') + 1);
      if (has_line_break(entry.lead)) layout.margin = last_line.substr(0, last_line.find_first_not_of(" \t"));
      if (!has_line_break(entry.lead) && (&entry != &entries.front() || entries.size() == 1))
        layout.has_entry_per_line = false;
    }
    return layout;
  }

  void write_container(std::string_view written, const Node& before, const Node& after) {
    const WrittenContainer container = scan_container(written);
    write(written.substr(0, 1));
    const Layout layout = layout_of(container);
    const std::size_t count = entry_count(after), old_count = container.entries.size();
    auto kept = common_subsequence(old_count, count, [&](std::size_t one, std::size_t other) {
      return is_same_entry(before, one, after, other);
    });
    kept.emplace_back(old_count, count);
    std::size_t old_at = 0, at = 0;
    bool needs_new_line = false;
    bool spans_lines = false;  // the last entry does, so a new one would be hard to see behind it
    bool has_changed = false;  // so far, in this container
    std::size_t entry_start = 0;
    const auto end_entry = [&](std::string_view trailer) {
      if (++at < count || container.has_trailing_comma) write(",");
      write(trailer);
      needs_new_line = !comments_in(trailer).empty();
      spans_lines = has_line_break(std::string_view(out_).substr(std::min(entry_start, out_.size())));
    };
    // The first entry takes the blanks after the bracket, whichever entry that is now.
    const std::string_view first_lead = container.entries.front().lead;
    const auto begin_entry = [&](std::size_t width) {
      if (at > 0 || needs_new_line) return separate(layout, width, needs_new_line || spans_lines);
      if (has_line_break(first_lead)) return begin_line(layout.margin);
      write(first_lead.substr(0, first_lead.find_first_not_of(' ')));
    };
    for (const auto& [old_kept, new_kept] : kept) {
      for (; old_at < old_kept; ++old_at) {
        const WrittenEntry& gone = container.entries[old_at];
        for (const std::string_view text : {gone.lead, gone.name, gone.value, gone.tail, gone.trailer})
          needs_new_line = write_comments(text, layout.margin) || needs_new_line;
      }
      while (at < new_kept) {
        begin_entry(entry_text(after, at).size());
        entry_start = out_.size();
        write_new_entry(after, at);
        has_changed = true;
        end_entry({});
      }
      if (old_at == old_count) break;
      const WrittenEntry& entry = container.entries[old_at];
      const std::size_t width = entry.name.size() + entry.value.size();
      const bool is_pushed_out = has_changed && line().size() + width > kWidestEditedLine;
      const bool keeps_place =
          (at == 0) == (old_at == 0) && (starts_new_line(entry.lead) || (!needs_new_line && !is_pushed_out));
      if (!keeps_place) begin_entry(width);
      has_changed = has_changed || !is_same_value(entry_value(before, old_at), entry_value(after, at));
      write_lead(entry.lead, keeps_place);
      entry_start = out_.size();
      write(entry.name);
      write_value(entry.value, entry_value(before, old_at++), entry_value(after, at));
      write(entry.tail);
      end_entry(entry.trailer);
    }
    if (needs_new_line && !starts_new_line(container.closing)) begin_line(layout.margin);
    write_lead(container.closing, true);
    write(written.substr(written.size() - 1));
  }

  void write_lead(std::string_view lead, bool with_first_blanks) {
    if (!with_first_blanks)
      return write(lead.substr(std::min(lead.find_first_not_of(kWhiteSpace), lead.size())));
    // A comment of a removed entry has begun a line already.
    if (lead.starts_with(line_break_) && line().find_first_not_of(" \t") == std::string_view::npos) {
      begin_line("");
      lead.remove_prefix(line_break_.size());
    }
    write(lead);
  }

  std::string_view line_break_;
  std::string out_;
};

}  // namespace

std::string one_line_text(const Node& node) {
  std::string text;
  for (const Node& item : node.items) text.append(text.empty() ? "" : ", ").append(one_line_text(item));
  for (const Member& member : node.members) {
    text.append(text.empty() ? "" : ", ").append(one_line_text(string_node(member.name)));
    text.append(": ").append(one_line_text(member.value));
  }
  if (node.kind == Node::Kind::array) return "[" + text + "]";
  if (node.kind == Node::Kind::object) return "{" + text + "}";
  text = document_text(node);
  text.pop_back();
  return text;
}

bool is_same_value(const Node& one, const Node& other) {
  if (one.kind != other.kind || one.boolean != other.boolean || one.text != other.text ||
      entry_count(one) != entry_count(other))
    return false;
  if (!one.items.shares_with(other.items) &&
      !std::equal(one.items.begin(), one.items.end(), other.items.begin(), is_same_value))
    return false;
  if (one.members.shares_with(other.members)) return true;
  for (std::size_t at = 0; at < one.members.size(); ++at) {
    const Member& member = one.members[at];
    const Node* same =
        other.members[at].name == member.name ? &other.members[at].value : other.find(member.name);
    if (same == nullptr || !is_same_value(member.value, *same)) return false;
  }
  return true;
}

std::string edited_text(std::string_view text, const Node& before, const Node& after) {
  TextCursor cursor(text);
  cursor.skip_blank();
  EditedText edited(text);
  edited.write(text.substr(0, cursor.offset()));
  edited.write_value(pass_value(cursor), before, after);
  edited.write(cursor.rest());
  return edited.take();
}

}  // namespace ackboard
