#include "io/import/template_keys.hpp"

#include <algorithm>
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

class KeyCheck {
 public:
  std::vector<StrayKey> of_template(const Node& root) {
    check_block(root, "template", "");
    for (const Member& resource : child(&root, "Resources")->members) {
      if (resource.name.starts_with("Fn::")) continue;
      resource_.clear();
      if (child(&resource.value, "Type") == nullptr) add_stray(resource, {}, {}, "Resources");
      resource_ = resource.name;
      check_typed(resource.value, "resource", resource.name);
    }
    return std::move(found_);
  }

 private:
  // Checks a resource or an event, unless its type is one that the import does not read.
  void check_typed(const Node& object, std::string_view block, const std::string& path) {
    const Node* type = child(&object, "Type");
    if (type == nullptr) return check_block(object, block, path);
    for (const std::string_view known :
         {"AWS::SQS::Queue", "AWS::Lambda::Function", "AWS::Serverless::Function",
          "AWS::Lambda::EventSourceMapping", "SQS", "SNS"}) {
      if (lower_case(with_plain_spaces(type->text)) != lower_case(known)) continue;
      if (type->text != known)
        reject(type->place, path + ".Type", "This type is unknown.", std::string(known));
      check_block(object, block, path);
      if (const Node* properties = child(&object, "Properties")) check_block(*properties, known, path);
    }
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
      } else if (member.name == "Events") {
        for (const Member& event : member.value.members) {
          if (!event.name.starts_with("Fn::"))
            check_typed(event.value, "event", longer_path(inner, event.name));
        }
      } else if (member.name == "Function") {
        check_block(member.value, "AWS::Serverless::Function", inner);
      } else if (!keys_of_block(member.name).empty()) {
        check_block(member.value, member.name, inner);
      } else if (block.starts_with("AWS::") && member.name != "Tags" && member.name != "RedrivePolicy") {
        check_indentation(member.value, keys, inner);
      }
    }
  }

  // In a block that the import does not read, finds the settings of the block around it.
  void check_indentation(const Node& object, const KeyList& outer, const std::string& path) {
    for (const Member& member : object.members) {
      if (has_key(outer, member.name) && home_of(member.name) != nullptr) add_stray(member, object, {}, path);
    }
  }

  void add_stray(const Member& member, const Node& object, const KeyList& keys, const std::string& path) {
    StrayKey& stray = found_.emplace_back();
    stray.resource = resource_;
    stray.problem = {member.place, longer_path(path, member.name), "This key is unknown.", ""};
    const std::string nearest = nearest_name(member.name, keys),
                      type = scalar_text(child(&member.value, "Type"));
    const Node* home = home_of(member.name);
    if (!keys_of_block(type).empty() && nearest.empty()) {
      stray.problem.message = std::string("This block is misplaced; it belongs directly under ") +
                              (type.starts_with("AWS::") ? "Resources." : "Events.");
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
