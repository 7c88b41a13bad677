// Finds the queues, functions and event source mappings of a Terraform plan or state.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/import/infrastructure.hpp"
#include "io/import/terraform_graph.hpp"

namespace ackboard::infra {
namespace {

constexpr const char* kAfterApply = "; import the state after apply";

// Whether a mirror of sensitive or unknown values marks this node or anything in it.
bool is_marked(const Node* mirror) {
  if (mirror == nullptr) return false;
  return mirror->boolean ||
         std::any_of(mirror->items.begin(), mirror->items.end(),
                     [](const Node& each) { return is_marked(&each); }) ||
         std::any_of(mirror->members.begin(), mirror->members.end(),
                     [](const Member& each) { return is_marked(&each.value); });
}

bool marks(const Node* mirror, std::string_view attribute) {
  return mirror != nullptr && (mirror->boolean || is_marked(child(mirror, attribute)));
}

bool is_configured(const Instance& instance, std::string_view attribute) {
  return child(child(instance.configuration, "expressions"), attribute) != nullptr;
}

bool is_sensitive(const Instance& instance, std::string_view attribute) {
  return marks(instance.sensitive, attribute) || marks(instance.sensitive_after, attribute);
}

// A plan omits an unknown value, and writes null for one that is not set.
bool is_unknown(const Instance& instance, std::string_view attribute) {
  const bool is_omitted = instance.values == nullptr || instance.values->find(attribute) == nullptr;
  return marks(instance.unknown, attribute) || (is_omitted && is_configured(instance, attribute));
}

// For following a link only: the text may be sensitive.
std::string link_text(const Instance& instance, std::string_view attribute) {
  return scalar_text(child(instance.values, attribute));
}

// A list or block has the text "true". An empty string, list or block counts as absent.
Property attribute_of(const Instance& instance, const std::string& name) {
  const Node* value = child(instance.values, name);
  Property property{Property::State::unresolved, "", instance.id + "." + name,
                    value != nullptr ? value->place : instance.place, ""};
  if (is_sensitive(instance, name)) {
    property.remark = "it is marked sensitive, so it is not read";
  } else if (is_unknown(instance, name)) {
    property.remark = std::string("it is unknown in the plan") + kAfterApply;
  } else {
    const bool has_content = value != nullptr && !(value->items.empty() && value->members.empty());
    property.text = has_content ? "true" : scalar_text(value);
    property.state = property.text.empty() ? Property::State::absent : Property::State::stated;
  }
  return property;
}

// The provider computes these attributes, so a plan calls them unknown even if nobody sets them.
Property computed_attribute_of(const Instance& instance, const std::string& name) {
  Property property = attribute_of(instance, name);
  if (instance.configuration != nullptr && is_unknown(instance, name) && !is_configured(instance, name))
    property = {Property::State::absent, "", property.path, property.place, ""};
  return property;
}

// The provider writes a number such as -1 for "not set".
Property without_marker(Property property, std::string_view marker) {
  if (property.text == marker) property = {Property::State::absent, "", property.path, property.place, ""};
  return property;
}

Property max_concurrency_of(const Instance& mapping) {
  Property property = attribute_of(mapping, "scaling_config");
  property.path += ".maximum_concurrency";
  if (!property.is_stated()) return property;
  const Node& blocks = *child(mapping.values, "scaling_config");
  const Node* value = child(blocks.items.empty() ? &blocks : &blocks.items.front(), "maximum_concurrency");
  property.text = value == nullptr ? "0" : scalar_text(value);
  if (value != nullptr) property.place = value->place;
  return without_marker(std::move(property), "0");
}

Property reports_failures_of(const Instance& mapping) {
  Property property = attribute_of(mapping, "function_response_types");
  if (!property.is_stated()) return property;
  const SharedList<Node>& types = child(mapping.values, "function_response_types")->items;
  const bool reports = std::any_of(types.begin(), types.end(),
                                   [](const Node& each) { return each.text == "ReportBatchItemFailures"; });
  property.text = reports ? "true" : "false";
  return property;
}

// Every event source but SQS needs one of these attributes, so this also recognizes an unknown ARN.
bool has_other_source(const Instance& mapping) {
  if (const std::string service = parse_arn(link_text(mapping, "event_source_arn")).service; !service.empty())
    return service != "sqs";
  for (const char* name : {"starting_position", "topics", "queues", "self_managed_event_source",
                           "document_db_event_source_config"}) {
    if (attribute_of(mapping, name).state != Property::State::absent) return true;
  }
  return false;
}

std::string arn_field(const std::string& arn, std::size_t index) {
  const std::vector<std::string> fields = split_text(arn, ":");
  return fields.front() == "arn" && index < fields.size() ? fields[index] : "";
}

// Whether an instance may be in the region and account of that ARN.
bool may_be_at(const Instance& instance, const std::string& arn) {
  const std::string own = link_text(instance, "arn");
  const auto fits = [](const std::string& left, const std::string& right) {
    return left.empty() || right.empty() || left == right;
  };
  return fits(own.empty() ? link_text(instance, "region") : arn_field(own, 3), arn_field(arn, 3)) &&
         fits(arn_field(own, 4), arn_field(arn, 4));
}

class TerraformReader {
 public:
  explicit TerraformReader(const Node& root) : graph_(root) {
    found_.format = child(&root, "planned_values") != nullptr ? "terraform-plan" : "terraform-state";
    if (scalar_text(child(&root, "errored")) == "true")
      reject(child(&root, "errored")->place, "errored", "This plan failed, so it is incomplete; plan again.");
    if (child(&root, "planned_values") == nullptr && child(&root, "resource_changes") != nullptr)
      reject(root.place, "",
             "This plan has no \"planned_values\"; import all that `terraform show -json` prints.");
    if (const Node* complete = child(&root, "complete"); scalar_text(complete) == "false") {
      found_.skipped.push_back(
          {"complete", complete->place, "the plan has -target or deferred changes, so it omits resources"});
      found_.possible_readers.push_back({found_.skipped.back(), ""});
    }
    for (const Node& resource : node_at(root, "resource_changes").items) {
      if (text_at(resource, "type") != "aws_sqs_queue_redrive_policy") continue;
      const Node& change = node_at(resource, "change");
      for (const Node& action : node_at(change, "actions").items) {
        if (action.text == "delete") detached_.insert(text_at(node_at(change, "before"), "queue_url"));
      }
    }
    detached_.erase("");
  }

  Infrastructure read() {
    for (const Instance& each : graph_.instances()) {
      if (each.is_data) continue;
      if (each.type == "aws_sqs_queue") {
        found_.queues.push_back(each);
        queues_.emplace(link_text(each, "name"), &each);
      }
      if (each.type == "aws_lambda_function") functions_.emplace(link_text(each, "function_name"), &each);
    }
    for (const Instance& each : graph_.instances()) {
      if (each.type == "aws_sqs_queue_redrive_policy") index_redrive_policy(each);
    }
    for (const Instance& each : graph_.instances()) {
      if (each.is_data) continue;
      if (each.type == "aws_lambda_event_source_mapping") read_mapping(each);
      if (each.type == "awscc_lambda_event_source_mapping") skip_reader(each, "event_source_arn");
      if (each.type == "aws_pipes_pipe" || each.type == "awscc_pipes_pipe") skip_reader(each, "source");
      if (each.type == "aws_cloudformation_stack") skip_reader(each, "");
    }
    return std::move(found_);
  }

 private:
  using ByName = std::multimap<std::string, const Instance*>;

  static Target named(const ByName& all, const std::string& name, const std::string& arn) {
    std::vector<const Instance*> fitting;
    for (auto [at, end] = all.equal_range(name); !name.empty() && at != end; ++at) {
      if (may_be_at(*at->second, arn)) fitting.push_back(at->second);
    }
    if (fitting.size() == 1) return {fitting.front(), ""};
    return {nullptr, fitting.empty() ? "this configuration does not manage it" : "several have its name"};
  }

  [[nodiscard]] Target followed(const Instance& from, std::string_view attribute,
                                const std::set<std::string>& types) const {
    Target target = graph_.follow(from, attribute, types);
    if (target.instance == nullptr) target.why_not += kAfterApply;
    if (target.instance != nullptr && target.instance->is_data)
      return {nullptr, "it is the data source " + target.instance->id};
    return target;
  }

  [[nodiscard]] Target queue_in(const Instance& instance, const std::string& attribute) const {
    const std::string arn = link_text(instance, attribute);
    return arn.empty() ? followed(instance, attribute, {"aws_sqs_queue"})
                       : named(queues_, parse_arn(arn).name, arn);
  }

  // `source` is the attribute with the ARN of what it reads. Without a known ARN, that may be any queue.
  void skip_reader(const Instance& instance, const std::string& source) {
    found_.skipped.push_back({instance.id, instance.place, "Ackboard does not read this type of resource"});
    const Instance* queue = source.empty() ? nullptr : queue_in(instance, source).instance;
    if (queue != nullptr || link_text(instance, source).empty())
      found_.possible_readers.push_back({found_.skipped.back(), queue != nullptr ? queue->id : ""});
    else if (parse_arn(link_text(instance, source)).service == "sqs")
      found_.possible_readers.push_back({found_.skipped.back(), kOutsideQueue});
  }

  void index_redrive_policy(const Instance& policy) {
    const std::string url = link_text(policy, "queue_url");
    Target target = url.empty() ? followed(policy, "queue_url", {"aws_sqs_queue"}) : Target{};
    const std::string name = url.substr(url.rfind('/') + 1);
    for (auto [at, end] = queues_.equal_range(name); !url.empty() && at != end; ++at) {
      const std::string own = link_text(*at->second, "id");
      if (own == url || (target.instance == nullptr && queues_.count(name) == 1))
        target.instance = at->second;
    }
    if (target.instance != nullptr) policies_[target.instance] = &policy;
    if (target.instance == nullptr && url.empty()) stray_policy_ = &policy;
  }

  [[nodiscard]] Queue read_queue(const Instance& instance) {
    Queue queue;
    static_cast<Resource&>(queue) = instance;
    queue.fifo = attribute_of(instance, "fifo_queue");
    queue.visibility = attribute_of(instance, "visibility_timeout_seconds");
    queue.retention = attribute_of(instance, "message_retention_seconds");
    queue.delay = attribute_of(instance, "delay_seconds");
    queue.deduplicates_content = attribute_of(instance, "content_based_deduplication");
    queue.deduplication_scope = computed_attribute_of(instance, "deduplication_scope");
    const auto separate = policies_.find(&instance);
    const Instance& owner = separate == policies_.end() ? instance : *separate->second;
    Property policy = computed_attribute_of(owner, "redrive_policy");
    // The queue's planned value is the old one, but destroying the policy's resource clears it.
    if (&owner == &instance && detached_.contains(link_text(instance, "id"))) {
      const bool may_return = is_configured(instance, "redrive_policy") || stray_policy_ != nullptr;
      policy = {may_return ? Property::State::unresolved : Property::State::absent, "", policy.path,
                policy.place, "the plan destroys its aws_sqs_queue_redrive_policy"};
    }
    if (policy.state == Property::State::absent && stray_policy_ != nullptr &&
        link_text(instance, "arn").empty()) {
      policy.state = Property::State::unresolved;
      policy.remark = stray_policy_->id + " may belong to this queue" + kAfterApply;
    }
    read_redrive_text(policy, queue);
    // A policy that names a new dead-letter queue is unknown as a whole, but there is one.
    if (is_unknown(owner, "redrive_policy") && is_configured(owner, "redrive_policy"))
      queue.redrive = {Property::State::stated, "true", policy.path, policy.place, ""};
    const std::string& arn = queue.dead_letter_arn;
    const Target dead_letters = arn.empty() ? followed(owner, "redrive_policy", {"aws_sqs_queue"})
                                            : named(queues_, parse_arn(arn).name, arn);
    if (dead_letters.instance == nullptr) return queue;
    queue.dead_letter_retention = attribute_of(*dead_letters.instance, "message_retention_seconds");
    found_.dead_letter_targets.insert(dead_letters.instance->id);
    return queue;
  }

  static Function read_function(const Instance& instance) {
    Function function;
    static_cast<Resource&>(function) = instance;
    function.timeout = attribute_of(instance, "timeout");
    function.reserved_concurrency =
        without_marker(attribute_of(instance, "reserved_concurrent_executions"), "-1");
    function.async_dead_letters = attribute_of(instance, "dead_letter_config");
    function.capacity_provider = attribute_of(instance, "capacity_provider_config");
    function.durable = attribute_of(instance, "durable_config");
    return function;
  }

  static void note_key(Mapping& mapping, const Target& target) {
    if (!target.is_by_key) return;
    mapping.caveats.push_back(mapping.id + " was matched with " + target.instance->id +
                              " by its key, because a plan omits index expressions.");
  }

  void attach_queue(Mapping& mapping, const Instance& instance) {
    const Target target = queue_in(instance, "event_source_arn");
    if (target.instance != nullptr) {
      mapping.queue = read_queue(*target.instance);
      return note_key(mapping, target);
    }
    Property link = attribute_of(instance, "event_source_arn");
    link.remark = "the queue is not identified, because " + target.why_not;
    if (link_text(instance, "event_source_arn").empty())
      found_.possible_readers.push_back({{mapping.id, link.place, link.remark}, ""});
    const std::string name = parse_arn(link.text).name;
    mapping.queue = foreign_queue(
        name.empty() ? Resource{"the queue of " + mapping.id, mapping.name + "-queue", link.place}
                     : Resource{name, name, link.place},
        link);
  }

  // The function that a mapping or an alias names.
  [[nodiscard]] Target function_of(const Instance& instance, bool& is_qualified) const {
    const std::string text = link_text(instance, "function_name");
    if (!text.empty()) {
      const FunctionName name = parse_function_name(text);
      is_qualified = is_qualified || name.is_qualified;
      return named(functions_, name.name,
                   text.starts_with("arn:") ? text : link_text(instance, "function_arn"));
    }
    if (instance.type != "aws_lambda_alias") {
      const Target alias = graph_.follow(instance, "function_name", {"aws_lambda_alias"});
      if (alias.instance != nullptr) {
        is_qualified = true;
        Target target = function_of(*alias.instance, is_qualified);
        target.is_by_key = target.is_by_key || alias.is_by_key;
        return target;
      }
    }
    return followed(instance, "function_name", {"aws_lambda_function"});
  }

  void attach_function(Mapping& mapping, const Instance& instance) const {
    bool is_qualified = false;
    const Target target = function_of(instance, is_qualified);
    if (target.instance != nullptr) {
      mapping.function = read_function(*target.instance);
      if (is_qualified) mapping.caveats.push_back(published_version_caveat(mapping.function));
      return note_key(mapping, target);
    }
    Property link = attribute_of(instance, "function_name");
    link.remark = "the function is not identified, because " + target.why_not;
    const std::string name = parse_function_name(link.text).name;
    mapping.function = foreign_function(
        name.empty() ? Resource{"the function of " + mapping.id, mapping.name + "-function", link.place}
                     : Resource{name, name, link.place},
        link);
  }

  void read_mapping(const Instance& instance) {
    if (has_other_source(instance)) {
      found_.skipped.push_back({instance.id, instance.place, "its event source is not SQS"});
      return;
    }
    Mapping mapping;
    static_cast<Resource&>(mapping) = instance;
    attach_queue(mapping, instance);
    attach_function(mapping, instance);
    mapping.enabled = attribute_of(instance, "enabled");
    mapping.batch = without_marker(attribute_of(instance, "batch_size"), "0");
    mapping.window = attribute_of(instance, "maximum_batching_window_in_seconds");
    mapping.reports_failures = reports_failures_of(instance);
    mapping.max_concurrency = max_concurrency_of(instance);
    mapping.filter = attribute_of(instance, "filter_criteria");
    mapping.pollers = attribute_of(instance, "provisioned_poller_config");
    found_.mappings.push_back(std::move(mapping));
  }

  TerraformGraph graph_;
  ByName queues_, functions_;
  std::map<const Instance*, const Instance*> policies_;  // the aws_sqs_queue_redrive_policy of a queue
  const Instance* stray_policy_ = nullptr;               // a policy whose queue the plan does not identify
  std::set<std::string> detached_;  // the URLs of the queues whose policy the plan destroys
  Infrastructure found_;
};

}  // namespace

Infrastructure read_terraform(const Node& root) { return TerraformReader(root).read(); }

}  // namespace ackboard::infra
