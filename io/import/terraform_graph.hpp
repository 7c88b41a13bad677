// The resource instances in the output of `terraform show -json`, and the references between them.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "io/import/infrastructure.hpp"

namespace ackboard::infra {

// One step of an address or reference: `queue["a"]` has the name "queue" and the key "a".
struct AddressStep {
  std::string name;
  std::optional<std::string> key;

  friend bool operator==(const AddressStep&, const AddressStep&) = default;
};
using Address = std::vector<AddressStep>;

struct Instance : Resource {
  std::string type;
  bool is_data = false;
  Address module;   // the module calls from the root, without the word "module"
  AddressStep own;  // its name, and its key of count or for_each
  const Node* values = nullptr;
  const Node* sensitive = nullptr;        // mirrors `values`, with true for each sensitive one
  const Node* sensitive_after = nullptr;  // the same from the plan's changes
  const Node* unknown = nullptr;          // likewise for each value that is known only after apply
  const Node* configuration = nullptr;    // null in a state
};

// The instance that an attribute refers to, or the reason why the plan does not tell.
struct Target {
  const Instance* instance = nullptr;
  std::string why_not;
  bool is_by_key = false;  // it was chosen among several instances by count.index, each.key or each.value
};

class TerraformGraph {
 public:
  explicit TerraformGraph(const Node& root);

  [[nodiscard]] const std::deque<Instance>& instances() const { return instances_; }

  // Follows the references of an attribute that is unknown until apply, through module variables and outputs,
  // to the one instance of these types that it can mean.
  [[nodiscard]] Target follow(const Instance& from, std::string_view attribute,
                              const std::set<std::string>& types) const;

 private:
  struct Scope;
  struct Trail;

  void add_module(const Node* module, bool only_data);
  [[nodiscard]] const Node* module_configuration(const Address& module) const;
  [[nodiscard]] Scope caller_of(const Address& module) const;
  [[nodiscard]] const Node* constant_of(const Address& reference, const Scope& scope, int depth) const;
  [[nodiscard]] const Node* constant_of(const Node* expression, const Scope& scope, int depth) const;
  [[nodiscard]] std::set<std::string> keys_in(const std::vector<Address>& references,
                                              const Scope& scope) const;
  void walk(const Node* expression, const Scope& scope, std::set<std::string> keys, Trail& trail) const;
  void walk_module(const Address& reference, const Scope& scope, const std::set<std::string>& keys,
                   Trail& trail) const;
  void walk_resource(const Address& reference, const Scope& scope, const std::set<std::string>& keys,
                     Trail& trail) const;
  void walk_local_values(Trail& trail) const;

  const Node& root_;
  std::deque<Instance> instances_;
  std::map<std::string, const Node*> changes_;                     // by address
  std::map<std::string, std::vector<const Instance*>> resources_;  // by address without the last key
  std::map<std::string, std::set<std::optional<std::string>>> module_keys_;  // likewise
};

}  // namespace ackboard::infra
