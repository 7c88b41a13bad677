#include "io/import/terraform_graph.hpp"

#include <algorithm>
#include <utility>

#include "io/text/quoted_text.hpp"

namespace ackboard::infra {
namespace {

constexpr int kDeepestReference = 32;
constexpr std::size_t kMostReferences = 100'000;

Address parse_address(std::string_view text) {
  Address steps(1);
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '.') {
      steps.emplace_back();
    } else if (text[at] != '[') {
      steps.back().name += text[at];
    } else {
      if (steps.back().key) steps.emplace_back();
      std::string& key = steps.back().key.emplace();
      bool is_quoted = false;
      for (++at; at < text.size() && (is_quoted || text[at] != ']'); ++at) {
        if (text[at] == '"') {
          is_quoted = !is_quoted;
          continue;
        }
        if (text[at] == '\\' && at + 1 < text.size()) ++at;
        key += text[at];
      }
    }
  }
  return steps;
}

// A text that identifies something of that name in a module instance.
std::string scoped_name(const Address& module, const std::string& name) {
  std::string text;
  for (const AddressStep& step : module) {
    text += step.name;
    if (step.key) text += in_quotes(std::to_string(step.key->size())) + *step.key;
    text += '.';
  }
  return text + name;
}

// Terraform lists each reference and then its prefixes: queue[0].arn, queue[0], queue. This drops those.
std::vector<Address> references_of(const Node* expression) {
  std::vector<Address> references;
  const Node* list = child(expression, "references");
  if (list == nullptr) return references;
  std::string_view before;
  for (const Node& item : list->items) {
    const bool is_prefix = before.size() > item.text.size() && before.starts_with(item.text) &&
                           (before[item.text.size()] == '.' || before[item.text.size()] == '[');
    before = item.text;
    if (Address address = parse_address(item.text); !is_prefix && address.size() >= 2)
      references.push_back(std::move(address));
  }
  return references;
}

const Node* element_of_constant(const Node* value, const std::string& key) {
  if (value == nullptr || value->kind != Node::Kind::array) return child(value, key);
  for (std::size_t at = 0; at < value->items.size(); ++at) {
    if (std::to_string(at) == key) return &value->items[at];
  }
  return nullptr;
}

// "q-x-this-0" for module.q["x"].aws_sqs_queue.this[0].
std::string short_name(const Instance& instance) {
  Address steps = instance.module;
  steps.push_back(instance.own);
  std::string name;
  for (const AddressStep& step : steps) {
    if (!name.empty()) name += '-';
    name += step.name;
    if (step.key) name += "-" + *step.key;
  }
  return name;
}

}  // namespace

// Where an expression is evaluated: in a module instance, for one instance of a resource or module call.
struct TerraformGraph::Scope {
  Address module;
  const Node* block = nullptr;  // the configuration of that resource or module call
  std::optional<std::string> key;
};

struct TerraformGraph::Trail {
  const std::set<std::string>& types;
  std::set<const Instance*> found{};
  std::string local{};            // the first local value on the way
  std::vector<Address> opaque{};  // the modules whose local values are on the way
  bool is_too_deep = false;
  bool is_by_key = false;
  int depth = 0;
  std::size_t steps = 0;
};

TerraformGraph::TerraformGraph(const Node& root) : root_(root) {
  if (const Node* changes = child(&root, "resource_changes")) {
    for (const Node& change : changes->items) {
      if (child(&change, "deposed") == nullptr)
        changes_[scalar_text(child(&change, "address"))] = child(&change, "change");
    }
  }
  const Node* planned = child(&root, "planned_values");
  add_module(child(planned != nullptr ? planned : child(&root, "values"), "root_module"), false);
  // Data sources that were read during the plan stand only in its prior state.
  add_module(child(child(child(&root, "prior_state"), "values"), "root_module"), true);
}

void TerraformGraph::add_module(const Node* module, bool only_data) {
  static const Node none;
  const auto list = [module](std::string_view name) -> const SharedList<Node>& {
    const Node* found = child(module, name);
    return (found == nullptr ? none : *found).items;
  };
  for (const Node& resource : list("resources")) {
    Instance instance;
    instance.id = scalar_text(child(&resource, "address"));
    instance.type = scalar_text(child(&resource, "type"));
    instance.is_data = scalar_text(child(&resource, "mode")) == "data";
    if ((only_data && (!instance.is_data || changes_.contains(instance.id))) ||
        child(&resource, "deposed_key") != nullptr)
      continue;
    Address address = parse_address(instance.id);
    if (address.size() < 2) reject(resource.place, "", "Expected a resource with an \"address\".");
    // In a state of Terraform 0.12, the address lacks the module and the key.
    const std::string prefix = scalar_text(child(module, "address"));
    if (!instance.id.starts_with(prefix)) {
      instance.id.insert(0, prefix + ".");
      address = parse_address(instance.id);
    }
    instance.own = address.back();
    if (const Node* index = child(&resource, "index"); index != nullptr && !instance.own.key) {
      instance.own.key = index->text;
      instance.id += "[" + index->text + "]";
    }
    for (std::size_t at = 0; at + 2 < address.size() && address[at].name == "module"; at += 2) {
      module_keys_[scoped_name(instance.module, address[at + 1].name)].insert(address[at + 1].key);
      instance.module.push_back(address[at + 1]);
    }
    instance.name = short_name(instance);
    instance.place = resource.place;
    instance.values = child(&resource, "values");
    instance.sensitive = child(&resource, "sensitive_values");
    if (const auto change = changes_.find(instance.id); change != changes_.end()) {
      instance.unknown = child(change->second, "after_unknown");
      instance.sensitive_after = child(change->second, "after_sensitive");
    }
    const std::string local = (instance.is_data ? "data." : "") + instance.type + "." + instance.own.name;
    if (const Node* blocks = child(module_configuration(instance.module), "resources")) {
      for (const Node& block : blocks->items) {
        if (const Node* name = child(&block, "address"); name != nullptr && name->text == local)
          instance.configuration = &block;
      }
    }
    const std::string key = scoped_name(instance.module, local);
    resources_[key].push_back(&instances_.emplace_back(std::move(instance)));
  }
  for (const Node& inner : list("child_modules")) add_module(&inner, only_data);
}

const Node* TerraformGraph::module_configuration(const Address& module) const {
  const Node* configuration = child(child(&root_, "configuration"), "root_module");
  for (const AddressStep& step : module)
    configuration = child(child(child(configuration, "module_calls"), step.name), "module");
  return configuration;
}

TerraformGraph::Scope TerraformGraph::caller_of(const Address& module) const {
  Scope caller{Address(module.begin(), module.end() - 1), nullptr, module.back().key};
  caller.block = child(child(module_configuration(caller.module), "module_calls"), module.back().name);
  return caller;
}

const Node* TerraformGraph::constant_of(const Node* expression, const Scope& scope, int depth) const {
  if (const Node* constant = child(expression, "constant_value")) return constant;
  const std::vector<Address> references = references_of(expression);
  if (references.size() != 1 || depth > kDeepestReference) return nullptr;
  return constant_of(references.front(), scope, depth + 1);
}

// The value of var.NAME or each.value, with any further steps, if the plan has it as a constant.
const Node* TerraformGraph::constant_of(const Address& reference, const Scope& scope, int depth) const {
  const Node* value = nullptr;
  const std::string& name = reference[1].name;
  if (reference[0].name == "var" && scope.module.empty()) {
    value = child(child(child(&root_, "variables"), name), "value");
  } else if (reference[0].name == "var") {
    const Scope caller = caller_of(scope.module);
    value = constant_of(child(child(caller.block, "expressions"), name), caller, depth);
  } else if (reference[0].name == "each" && name == "value" && scope.key) {
    value = child(constant_of(child(scope.block, "for_each_expression"), scope, depth), *scope.key);
  }
  for (std::size_t at = 1; at < reference.size(); ++at) {
    if (at > 1) value = element_of_constant(value, reference[at].name);
    if (const std::optional<std::string>& key = reference[at].key) value = element_of_constant(value, *key);
  }
  return value;
}

// A plan lists an index that is not a literal as one more reference. These are the values of such references.
std::set<std::string> TerraformGraph::keys_in(const std::vector<Address>& references,
                                              const Scope& scope) const {
  std::set<std::string> keys;
  for (const Address& reference : references) {
    const std::string constant = scalar_text(constant_of(reference, scope, 0));
    if (!constant.empty()) {
      keys.insert(constant);
    } else if (scope.key && reference.size() == 2 &&
               (reference[0].name == "count" || reference[0].name == "each")) {
      keys.insert(*scope.key);  // in a set, each.value is the key too
    }
  }
  return keys;
}

void TerraformGraph::walk(const Node* expression, const Scope& scope, std::set<std::string> keys,
                          Trail& trail) const {
  const std::vector<Address> references = references_of(expression);
  trail.steps += references.size();
  if (trail.depth > kDeepestReference || trail.steps > kMostReferences) {
    trail.is_too_deep = true;
    return;
  }
  ++trail.depth;
  if (std::set<std::string> own = keys_in(references, scope); !own.empty()) keys = std::move(own);
  for (const Address& reference : references) {
    const std::string& first = reference[0].name;
    if (first == "local") {
      if (trail.local.empty()) trail.local = reference[1].name;
      if (std::find(trail.opaque.begin(), trail.opaque.end(), scope.module) == trail.opaque.end())
        trail.opaque.push_back(scope.module);
    } else if (first == "var" && !scope.module.empty()) {
      const Scope caller = caller_of(scope.module);
      walk(child(child(caller.block, "expressions"), reference[1].name), caller, keys, trail);
    } else if (first == "each" && reference[1].name == "value" && scope.key) {
      // As an index beside a resource, each.value is not where the ARN comes from.
      const auto is_each = [](const Address& other) {
        return other[0].name == "each" || other[0].name == "var";
      };
      if (std::all_of(references.begin(), references.end(), is_each))
        walk(child(scope.block, "for_each_expression"), scope, {*scope.key}, trail);
    } else if (first == "module") {
      walk_module(reference, scope, keys, trail);
    } else {
      walk_resource(reference, scope, keys, trail);
    }
  }
  --trail.depth;
}

void TerraformGraph::walk_module(const Address& reference, const Scope& scope,
                                 const std::set<std::string>& keys, Trail& trail) const {
  const AddressStep& call = reference[1];
  std::vector<std::optional<std::string>> chosen{call.key};
  const auto known = module_keys_.find(scoped_name(scope.module, call.name));
  if (!call.key && known != module_keys_.end()) {
    chosen.assign(known->second.begin(), known->second.end());
    const auto is_other = [&keys](const std::optional<std::string>& key) {
      return !key || !keys.contains(*key);
    };
    if (!std::all_of(chosen.begin(), chosen.end(), is_other) && std::erase_if(chosen, is_other) > 0)
      trail.is_by_key = true;
  }
  for (const std::optional<std::string>& key : chosen) {
    Scope inner{scope.module, nullptr, std::nullopt};
    inner.module.push_back({call.name, key});
    const Node* outputs = child(module_configuration(inner.module), "outputs");
    if (outputs == nullptr) continue;
    // After an index that is not a literal, the plan does not say which output is used.
    for (const Member& output : outputs->members) {
      if (reference.size() > 2 && output.name != reference[2].name) continue;
      std::set<std::string> inner_keys = key ? std::set<std::string>() : keys;
      if (reference.size() > 2 && reference[2].key) inner_keys = {reference[2].key.value_or("")};
      walk(child(&output.value, "expression"), inner, inner_keys, trail);
    }
  }
}

void TerraformGraph::walk_resource(const Address& reference, const Scope& scope,
                                   const std::set<std::string>& keys, Trail& trail) const {
  const bool is_data = reference[0].name == "data" && reference.size() > 2;
  const std::string& type = reference[is_data ? 1 : 0].name;
  const AddressStep& own = reference[is_data ? 2 : 1];
  const auto found =
      resources_.find(scoped_name(scope.module, (is_data ? "data." : "") + type + "." + own.name));
  if (!trail.types.contains(type) || found == resources_.end()) return;
  std::vector<const Instance*> chosen = found->second;
  if (own.key) std::erase_if(chosen, [&own](const Instance* each) { return each->own.key != own.key; });
  const auto is_other = [&keys](const Instance* each) {
    return !each->own.key || !keys.contains(*each->own.key);
  };
  if (!std::all_of(chosen.begin(), chosen.end(), is_other) && std::erase_if(chosen, is_other) > 0)
    trail.is_by_key = true;
  trail.found.insert(chosen.begin(), chosen.end());
}

// A local value can hold only what its module defines or is given, so this adds all of that.
void TerraformGraph::walk_local_values(Trail& trail) const {
  for (std::size_t at = 0; at < trail.opaque.size(); ++at) {
    const Address module = trail.opaque[at];
    for (const Instance& each : instances_) {
      if (trail.types.contains(each.type) && each.module.size() >= module.size() &&
          std::equal(module.begin(), module.end(), each.module.begin()))
        trail.found.insert(&each);
    }
    if (module.empty()) continue;
    const Scope caller = caller_of(module);
    const Node* variables = child(caller.block, "expressions");
    if (variables == nullptr) continue;
    for (const Member& variable : variables->members) walk(&variable.value, caller, {}, trail);
  }
}

Target TerraformGraph::follow(const Instance& from, std::string_view attribute,
                              const std::set<std::string>& types) const {
  Trail trail{types};
  walk(child(child(from.configuration, "expressions"), attribute),
       {from.module, from.configuration, from.own.key}, {}, trail);
  if (trail.found.size() == 1) walk_local_values(trail);
  if (trail.is_too_deep) return {nullptr, "its references are too deep to follow"};
  if (trail.found.size() != 1 && !trail.local.empty())
    return {nullptr, "it passes through local." + trail.local + ", and a plan omits local values"};
  if (trail.found.size() == 1) return {*trail.found.begin(), "", trail.is_by_key};
  if (trail.found.empty()) return {nullptr, "the plan has no reference that leads to it"};
  return {nullptr, "the plan's references lead to " + std::to_string(trail.found.size()) + " candidates"};
}

}  // namespace ackboard::infra
