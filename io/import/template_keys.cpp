#include "io/import/template_keys.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/files/embedded.hpp"
#include "io/import/infrastructure.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/spelling.hpp"

namespace ackboard::infra {
namespace {

using Harm = StrayKey::Harm;
using KeyList = std::vector<std::string_view>;

const Node& key_table(std::string_view name) {
  static const Node tables = parse_document(template_key_files().front().text).root.value_or(Node{});
  return node_at(tables, name);
}

KeyList key_list(const Node& list) {
  KeyList keys;
  for (const Node& key : list.items) keys.emplace_back(key.text);
  return keys;
}

bool has_key(const KeyList& keys, std::string_view key) {
  return std::count(keys.begin(), keys.end(), key) > 0;
}

// Empty if the import does not read such a block.
KeyList keys_of_block(std::string_view block) { return key_list(node_at(key_table("blocks"), block)); }

// Null if no import depends on the key.
const Node* home_of(std::string_view key) {
  for (const Node& home : key_table("homes").items) {
    for (const Node& each : node_at(home, "keys").items) {
      if (lower_case(each.text) == lower_case(with_plain_spaces(key))) return &home;
    }
  }
  return nullptr;
}

Harm harm_at(const Node& home) {
  return node_at(home, "hides_consumer").boolean ? Harm::hidden_consumer : Harm::wrong_setting;
}

// The type of consumer that the properties of a resource or event suggest. Empty if they suggest none.
std::string consumer_type(const Node& object, bool is_event) {
  const Node& properties = node_at(object, "Properties");
  const auto has = [&properties](const char* key) { return properties.find(key) != nullptr; };
  if (is_event) return has("Queue") ? "SQS" : has("SqsSubscription") ? "SNS" : "";
  for (const Member& event : node_at(properties, "Events").members) {
    if (!consumer_type(event.value, true).empty()) return "AWS::Serverless::Function";
  }
  return has("EventSourceArn") && has("FunctionName") ? "AWS::Lambda::EventSourceMapping" : "";
}

bool takes_any_properties(std::string_view type) {
  return type.starts_with("Custom::") || type.ends_with("::CustomResource") || type.ends_with("::MODULE");
}

class KeyCheck {
 public:
  std::vector<StrayKey> of_template(const Node& root) {
    check_block(root, "template", "");
    globals_ = child(child(&root, "Globals"), "Function");
    for (const Member& section : node_at(root, "Globals").members) {
      if (!section.name.starts_with("Fn::"))
        check_nested(section.value, {"AWS::Serverless::Function", globals_}, "Globals." + section.name,
                     false);
    }
    for (const Member& resource : child(&root, "Resources")->members) {
      if (resource.name.starts_with("Fn::")) continue;
      resource_.clear();
      if (child(&resource.value, "Type") == nullptr) add_stray(resource, {}, {}, "Resources");
      resource_ = resource.name;
      check_typed(resource.value, "resource", resource.name);
    }
    for (const Member& section : root.members) find_unread_consumers(section.value, section.name);
    return std::move(found_);
  }

 private:
  // The resource or event whose settings check_nested() looks for.
  struct Owner {
    std::string_view type;
    const Node* properties;
  };

  // Checks a resource or an event, unless its type is one that the import does not read.
  void check_typed(const Node& object, std::string_view block, const std::string& path) {
    const Node* type = child(&object, "Type");
    if (type == nullptr) return check_block(object, block, path);
    checked_types_.insert(type->place);
    for (const std::string_view known :
         {"AWS::SQS::Queue", "AWS::Lambda::Function", "AWS::Serverless::Function",
          "AWS::Lambda::EventSourceMapping", "SQS", "SNS"}) {
      if (lower_case(with_plain_spaces(type->text)) != lower_case(known)) continue;
      if (type->text != known)
        reject(type->place, path + ".Type", "This type is unknown.", std::string(known));
      check_block(object, block, path);
      const Owner owner{known, child(&object, "Properties")};
      check_block(node_at(object, "Properties"), known, path);
      check_nested(node_at(object, "Properties"), owner, path, false);
      check_nested(node_at(object, "Metadata"), owner, path + ".Metadata", true);
      return;
    }
    const std::string meant = consumer_type(object, block == "event");
    if (!meant.empty() && !type->text.empty() && !takes_any_properties(type->text))
      found_.push_back({"",
                        {type->place, path + ".Type", "This type does not fit its properties.", meant},
                        Harm::hidden_consumer});
  }

  // Finds the consumers that check_typed() did not reach. A YAML alias has the place of its anchor.
  void find_unread_consumers(const Node& node, const std::string& path) {
    const Node& type = node_at(node, "Type");
    if (takes_any_properties(type.text)) return;
    const bool is_event = !type.text.starts_with("AWS::");
    if (!type.text.empty() && !consumer_type(node, is_event).empty() &&
        checked_types_.insert(type.place).second)
      found_.push_back({"",
                        {type.place, path, misplaced_block(type.text), ""},
                        path.starts_with("Metadata.") ? Harm::none : Harm::hidden_consumer});
    for (const Node& item : node.items) find_unread_consumers(item, path);
    for (const Member& member : node.members) {
      if (!member.name.starts_with("Fn::") && member.name != "Resources")
        find_unread_consumers(member.value, longer_path(path, member.name));
    }
  }

  static std::string misplaced_block(std::string_view type) {
    return std::string("This block is misplaced; it belongs directly under ") +
           (type.starts_with("AWS::") ? "Resources." : "Events.");
  }

  void check_block(const Node& object, std::string_view block, const std::string& path) {
    constexpr std::size_t kMostStrays = 1000;
    const KeyList keys = keys_of_block(block);
    for (const Member& member : object.members) {
      if (found_.size() > kMostStrays)
        reject(member.place, path, "The template has more than 1,000 unknown keys.");
      const std::string inner = longer_path(path, member.name);
      if (member.name == "Fn::If") {
        for (const Node& branch : member.value.items) check_block(branch, block, path);
      }
      if (member.name == "Ref" || member.name.starts_with("Fn::")) continue;
      if (!has_key(keys, member.name)) {
        add_stray(member, object, keys, path);
      } else if (member.value.kind == Node::Kind::null && member.name != "Properties" &&
                 home_of(member.name) != nullptr) {
        found_.push_back(
            {resource_, {member.place, inner, "This key has no value, so it sets nothing.", ""}, Harm::none});
      } else if (member.name == "Events") {
        for (const Member& event : member.value.members) {
          if (!event.name.starts_with("Fn::"))
            check_typed(event.value, "event", longer_path(inner, event.name));
        }
      } else if (member.name == "Function") {
        check_block(member.value, "AWS::Serverless::Function", inner);
      } else if (!keys_of_block(member.name).empty()) {
        check_block(member.value, member.name, inner);
      }
    }
  }

  // Finds the owner's settings at any depth below their place. A free-form map may have any key, so one there
  // gets only a note, and only if the setting itself is absent.
  void check_nested(const Node& node, const Owner& owner, const std::string& path, bool is_free_form) {
    for (const Node& item : node.items) check_nested(item, owner, path, is_free_form);
    const KeyList keys = keys_of_block(owner.type);
    for (const auto& [name, place, value] : node.members) {
      if (name == "Fn::If" && &node == owner.properties) {
        for (const Node& branch : value.items) check_nested(branch, {owner.type, &branch}, path, false);
        continue;
      }
      if (name.starts_with("Fn::") && name != "Fn::If") continue;
      const std::string inner = longer_path(path, name);
      const Node* home =
          &node != owner.properties && name != "Events" && has_key(keys, name) ? home_of(name) : nullptr;
      const bool is_set = child(owner.properties, name) != nullptr ||
                          (owner.type == "AWS::Serverless::Function" && child(globals_, name) != nullptr);
      if (home != nullptr && !(is_free_form && is_set)) {
        const char* start = is_free_form ? "This key sets nothing here; the setting belongs "
                                         : "This key is misplaced; it belongs ";
        found_.push_back({resource_,
                          {place, inner, start + text_at(*home, "where") + ".", ""},
                          is_free_form ? Harm::none : harm_at(*home)});
      }
      const bool opens_free_form = value.items.empty() && has_key(key_list(key_table("free_form")), name);
      check_nested(value, owner, inner, is_free_form || opens_free_form);
    }
  }

  void add_stray(const Member& member, const Node& object, const KeyList& keys, const std::string& path) {
    StrayKey& stray = found_.emplace_back();
    stray.resource = resource_;
    stray.problem = {member.place, longer_path(path, member.name), "This key is unknown.", ""};
    const std::string synonym = text_at(key_table("synonyms"), lower_case(member.name));
    const std::string nearest = has_key(keys, synonym) ? synonym : nearest_name(member.name, keys),
                      type = scalar_text(child(&member.value, "Type"));
    const Node* home = home_of(member.name);
    if (!keys_of_block(type).empty() && nearest.empty()) {
      stray.problem.message = misplaced_block(type);
      stray.harm = Harm::hidden_consumer;
    } else if (home != nullptr && home != home_of(nearest)) {
      stray.problem.message = "This key is misplaced; it belongs " + text_at(*home, "where") + ".";
      stray.harm = harm_at(*home);
    } else {
      stray.problem.nearest = nearest;
      const bool has_space = with_plain_spaces(member.name) != member.name;
      if (has_space)
        stray.problem.message = "This key contains a no-break space or another invisible character.";
      const bool is_open = !has_space && is_misspelling(member.name, nearest) &&
                           has_key(key_list(key_table("open_if_misspelled")), nearest);
      const Node* meant = home_of(nearest);
      if (meant != nullptr && !is_open && object.find(nearest) == nullptr) stray.harm = harm_at(*meant);
    }
  }

  const Node* globals_ = nullptr;
  std::set<Place> checked_types_;
  std::string resource_;
  std::vector<StrayKey> found_;
};

}  // namespace

std::vector<StrayKey> stray_keys(const Node& root) { return KeyCheck().of_template(root); }

bool is_misspelling(std::string_view written, std::string_view key) {
  return written != key && written.size() + 1 >= key.size() && written.size() <= key.size() + 1 &&
         !nearest_name(written, {&key, 1}).empty();
}

}  // namespace ackboard::infra
