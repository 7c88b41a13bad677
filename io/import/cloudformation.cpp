// Finds the queues, functions and event source mappings of a CloudFormation or SAM template.
#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <utility>

#include "io/import/infrastructure.hpp"
#include "io/import/template_keys.hpp"
#include "io/import/template_values.hpp"

namespace ackboard::infra {
namespace {

constexpr const char* kNotExpanded = "Ackboard does not expand it; import the processed template";

// The evaluated properties of a resource, a SAM event or a nested block.
struct Block {
  std::string path;
  Place place;
  Evaluated value;
};

// "${QueueArn}" becomes "QueueArn".
std::string without_placeholder_marks(std::string text) {
  std::erase_if(text, [](char each) { return each == '$' || each == '{' || each == '}'; });
  return text;
}

// Adds the words of every string, such as the logical IDs in a Ref, GetAtt or Sub.
void add_words(const Node& node, std::set<std::string>& words) {
  std::string word;
  for (const char each : node.text + " ") {
    if (std::isalnum(static_cast<unsigned char>(each)) != 0) {
      word += each;
    } else if (!word.empty()) {
      words.insert(std::exchange(word, {}));
    }
  }
  for (const Node& item : node.items) add_words(item, words);
  for (const Member& member : node.members) add_words(member.value, words);
}

// Queues, functions, subscriptions and rules all have such settings.
void add_dead_letter_targets(const Node& node, std::set<std::string>& targets) {
  static const std::set<std::string> settings{"RedrivePolicy", "DeadLetterConfig", "DeadLetterQueue",
                                              "OnFailure"};
  for (const Node& item : node.items) add_dead_letter_targets(item, targets);
  for (const Member& member : node.members)
    (settings.contains(member.name) ? add_words : add_dead_letter_targets)(member.value, targets);
}

// CDK uploads the template, and keeps its local path in the metadata.
std::string nested_template_of(const Node& stack) {
  const Node* properties = child(&stack, "Properties");
  const Node* url = child(properties, "TemplateURL");
  for (const Node* place : {child(child(&stack, "Metadata"), "aws:asset:path"), child(properties, "Location"),
                            url, child(url, "Fn::Sub")}) {
    if (!scalar_text(place).empty()) return scalar_text(place);
  }
  return {};
}

class TemplateReader {
 public:
  TemplateReader(const Node& root, const Parameters& parameters) : root_(root), values_(root, parameters) {}

  Infrastructure read() {
    const Node& resources = *child(&root_, "Resources");
    if (resources.kind != Node::Kind::object)
      reject(resources.place, "Resources", "Expected an object of resources.");
    found_.format = "cloudformation";
    found_.is_from_cdk = child(child(&root_, "Parameters"), "BootstrapVersion") != nullptr;
    note_macros();
    strays_ = stray_keys(root_);
    for (StrayKey& stray : strays_) {
      if (!macro_caveat_.empty()) stray.harm = StrayKey::Harm::none;  // a macro can give any key a meaning
      if (stray.harm == StrayKey::Harm::hidden_consumer) throw InputError{stray.problem};
    }
    for (const Member& resource : resources.members) index(resource);
    for (const Member& resource : resources.members) {
      const std::string type = values_.type_of(resource.name);
      if (type == "AWS::Lambda::EventSourceMapping") read_mapping_resource(resource);
      if (type == "AWS::Serverless::Function") read_events(resource);
      if (type == "AWS::CloudFormation::Stack" || type == "AWS::Serverless::Application") {
        skip_reader(resource, "it is a nested stack; import its own template");
        found_.nested_templates[resource.name] = nested_template_of(resource.value);
      }
      add_dead_letter_targets(resource.value, found_.dead_letter_targets);
      if (type == "AWS::Pipes::Pipe") skip_pipe(resource);
      if (type.ends_with("::MODULE")) skip_reader(resource, kNotExpanded);
      if (resource.name.starts_with("Fn::")) skip_generator(resource);
    }
    return std::move(found_);
  }

 private:
  void skip(const Member& resource, std::string reason) {
    found_.skipped.push_back({resource.name, resource.place, std::move(reason)});
  }

  // Notes that something may read each queue that `definition` names.
  void note_reader(const Skipped& reader, const Node* definition) {
    std::set<std::string> words;
    if (definition != nullptr) add_words(*definition, words);
    for (const std::string& word : words) {
      if (queues_.contains("${" + word + "}")) found_.possible_readers.push_back({reader, word});
    }
  }

  void skip_reader(const Member& resource, std::string reason) {
    skip(resource, std::move(reason));
    note_reader(found_.skipped.back(), &resource.value);
  }

  void skip_pipe(const Member& resource) {
    skip(resource, "EventBridge Pipes are not modeled");
    const Block properties = properties_of(resource);
    const Property arn = property(properties, "Source");
    const Member* queue = look_up(queues_, parse_arn(arn.text).name);
    if (queue == nullptr) note_reader(found_.skipped.back(), child(properties.value.object, "Source"));
    if (!reads_other_source(properties, arn))
      found_.possible_readers.push_back(
          {found_.skipped.back(), queue != nullptr ? queue->name : kOutsideQueue});
  }

  // A loop builds its logical IDs, so a consumer in it may read any queue. So may one in an included file.
  void skip_generator(const Member& resource) {
    skip(resource, kNotExpanded);
    std::set<std::string> words;
    add_words(resource.value, words);
    bool may_read = resource.name == "Fn::Transform";
    for (const char* type : {"EventSourceMapping", "Serverless", "Pipe", "Stack", "MODULE"})
      may_read = may_read || words.contains(type);
    if (may_read) found_.possible_readers.push_back({found_.skipped.back(), ""});
  }

  void note_macros() {
    const Node* transform = child(&root_, "Transform");
    if (transform == nullptr) return;
    const SharedList<Node> all =
        transform->kind == Node::Kind::array ? transform->items : SharedList<Node>{*transform};
    for (const Node& each : all) {
      if (each.text.starts_with("AWS::")) continue;
      macro_caveat_ = "The macro at line " + std::to_string(each.place.line) +
                      " may change any setting. Import the processed template to be sure.";
      found_.skipped.push_back({"Transform", each.place, "Ackboard does not run macros"});
      found_.possible_readers.push_back({found_.skipped.back(), ""});
    }
  }

  Block properties_of(const Member& resource) {
    return checked(
        {resource.name, resource.place, values_.member(values_.evaluate(&resource.value), "Properties")});
  }

  static Block checked(Block block) {
    const Evaluated& value = block.value;
    if (value.kind == Evaluated::Kind::list || (value.kind == Evaluated::Kind::text && value.unknown.empty()))
      reject(block.place, block.path, "Expected an object of properties.");
    return block;
  }

  static Place place_in(const Block& block, std::string_view name) {
    if (block.value.object == nullptr) return block.place;
    for (const Member& member : block.value.object->members) {
      if (member.name == name) return member.place;
    }
    return block.place;
  }

  Block inner(const Block& block, const std::string& name) {
    return {block.path + "." + name, place_in(block, name), values_.member(block.value, name)};
  }

  static Property as_property(const Block& block) {
    const Evaluated& value = block.value;
    if (!value.unknown.empty())
      return {Property::State::unresolved, value.text, block.path, block.place, value.unknown};
    if (value.kind == Evaluated::Kind::absent)
      return {Property::State::absent, "", block.path, block.place, value.origin};
    return {Property::State::stated, value.text, block.path, block.place, value.origin};
  }

  // A misspelled property is unresolved, because the default is not what its author meant.
  Property property(const Block& block, const std::string& name) {
    Property found = as_property(inner(block, name));
    if (found.state != Property::State::absent || block.value.object == nullptr) return found;
    for (const Member& member : block.value.object->members) {
      if (!is_misspelling(member.name, name)) continue;
      return {Property::State::unresolved, "", found.path, member.place,
              member.name + " looks like a misspelling of " + name};
    }
    return found;
  }

  // Whether the block has this list or object, and it is not empty.
  Property presence(const Block& block, const std::string& name) {
    const Block nested = inner(block, name);
    Property present = as_property(nested);
    const bool is_empty = nested.value.items.empty() &&
                          (nested.value.object == nullptr || nested.value.object->members.empty());
    if (present.is_stated() && is_empty) present.state = Property::State::absent;
    if (present.is_stated()) present.text = "true";
    return present;
  }

  // Returns false if the resource's condition is false. Adds a caveat if that condition is undecided.
  bool exists(const Member& resource, std::vector<std::string>& caveats) {
    const Node* name = child(&resource.value, "Condition");
    if (name == nullptr) return true;
    const Evaluated holds = values_.condition(name->text, name->place);
    if (holds.unknown.empty()) return holds.text == "true";
    caveats.push_back(resource.name + " exists only if condition " + name->text +
                      " is true, which is undecided: " + holds.unknown + ".");
    return true;
  }

  // A mapping may name a queue or function by a reference or by its physical name.
  void index(const Member& resource) {
    const std::string type = values_.type_of(resource.name);
    const bool is_queue = type == "AWS::SQS::Queue";
    if (!is_queue && !is_function_type(type)) return;
    if (child(child(&resource.value, "Metadata"), "aws:cdk:path") != nullptr) found_.is_from_cdk = true;
    auto& by_name = is_queue ? queues_ : functions_;
    by_name["${" + resource.name + "}"] = &resource;
    std::vector<std::string> ignored;
    if (!exists(resource, ignored)) return;
    if (is_queue) found_.queues.push_back({resource.name, resource.name, resource.place});
    const Block properties = properties_of(resource);
    if (!properties.value.unknown.empty()) return;
    const char* key = is_queue ? "QueueName" : "FunctionName";
    if (child(properties.value.object, key) == nullptr) return;
    const std::string name = property(properties, key).text;
    if (name.empty()) return;
    // Two resources of one name have opposite conditions, and the name alone does not tell which is meant.
    if (const auto [at, is_new] = by_name.try_emplace(name, &resource); !is_new) at->second = nullptr;
  }

  Queue read_queue(const Resource& resource, const Block& properties) {
    Queue queue;
    static_cast<Resource&>(queue) = resource;
    queue.fifo = property(properties, "FifoQueue");
    queue.visibility = property(properties, "VisibilityTimeout");
    queue.retention = property(properties, "MessageRetentionPeriod");
    queue.delay = property(properties, "DelaySeconds");
    queue.deduplicates_content = property(properties, "ContentBasedDeduplication");
    queue.deduplication_scope = property(properties, "DeduplicationScope");
    const Block redrive = inner(properties, "RedrivePolicy");
    if (redrive.value.kind == Evaluated::Kind::object) {
      queue.redrive = presence(properties, "RedrivePolicy");
      queue.max_receives = property(redrive, "maxReceiveCount");
      queue.dead_letter_arn = property(redrive, "deadLetterTargetArn").text;
      // Another spelling of the key must not be taken for its absence.
      for (const Member& member : redrive.value.object->members) {
        if (member.name == "maxReceiveCount" || member.name == "deadLetterTargetArn" ||
            member.name == "Fn::Transform")
          continue;
        reject(member.place, redrive.path, R"(Expected only "deadLetterTargetArn" and "maxReceiveCount".)");
      }
    } else {
      read_redrive_text(as_property(checked_not_list(redrive)), queue);
    }
    if (const Member* dead_letters = look_up(queues_, parse_arn(queue.dead_letter_arn).name))
      queue.dead_letter_retention = property(properties_of(*dead_letters), "MessageRetentionPeriod");
    return queue;
  }

  static const Block& checked_not_list(const Block& block) {
    if (block.value.kind == Evaluated::Kind::list)
      reject(block.place, block.path, "Expected an object, not a list.");
    return block;  // NOLINT(bugprone-return-const-ref-from-parameter): the caller keeps it alive
  }

  // The block in which SAM looks for this property of a function: its own, or that of Globals.
  Block own_or_global(const Member& resource, const Block& own, const std::string& name) {
    const Node* globals = child(&root_, "Globals");
    if (globals == nullptr || values_.type_of(resource.name) != "AWS::Serverless::Function" ||
        child(own.value.object, name) != nullptr || property(own, name).is_unresolved())
      return own;
    if (const Node* ignored = child(&resource.value, "IgnoreGlobals")) {
      if (ignored->text == "*" || std::any_of(ignored->items.begin(), ignored->items.end(),
                                              [&name](const Node& each) { return each.text == name; }))
        return own;
    }
    const Block global = checked(inner({"Globals", globals->place, values_.evaluate(globals)}, "Function"));
    return property(global, name).state == Property::State::absent ? own : global;
  }

  Function read_function(const Member& resource) {
    const Block own = properties_of(resource);
    Function function;
    static_cast<Resource&>(function) = {resource.name, resource.name, resource.place};
    const auto inherited = [&](const std::string& name) { return own_or_global(resource, own, name); };
    function.timeout = property(inherited("Timeout"), "Timeout");
    function.reserved_concurrency =
        property(inherited("ReservedConcurrentExecutions"), "ReservedConcurrentExecutions");
    const bool is_sam = values_.type_of(resource.name) == "AWS::Serverless::Function";
    const std::string key = is_sam ? "DeadLetterQueue" : "DeadLetterConfig";
    function.async_dead_letters = presence(inherited(key), key);
    function.capacity_provider = presence(inherited("CapacityProviderConfig"), "CapacityProviderConfig");
    function.durable = presence(inherited("DurableConfig"), "DurableConfig");
    return function;
  }

  static Property pointing_outside(Property link, const std::string& what) {
    const std::string why = link.remark;
    link.remark = "the " + what + " is not defined in this template";
    if (link.is_unresolved()) link.remark = "the " + what + " is not identified, because " + why;
    return link;
  }

  static const Member* look_up(const std::map<std::string, const Member*>& by_name, const std::string& name) {
    const auto found = by_name.find(name);
    return found == by_name.end() ? nullptr : found->second;
  }

  // Returns false if the queue's condition is false.
  bool attach_queue(Mapping& mapping, const Block& properties, const std::string& key) {
    const Property arn = property(properties, key);
    if (arn.state == Property::State::absent) reject(arn.place, arn.path, "The ARN of the queue is missing.");
    const std::string name = parse_arn(arn.text).name;
    if (const Member* queue = look_up(queues_, name)) {
      mapping.queue = read_queue({queue->name, queue->name, queue->place}, properties_of(*queue));
      return exists(*queue, mapping.caveats);
    }
    if (name.empty() && look_up(queues_, arn.text) != nullptr && arn.is_unresolved())
      reject(arn.place, arn.path,
             "Expected the queue's ARN, but Ref gives its URL; use Fn::GetAtt with Arn.");
    // A text that is no ARN could be anything, so it is not repeated.
    const std::string shown = !name.empty()         ? without_placeholder_marks(name)
                              : arn.is_unresolved() ? without_placeholder_marks(arn.text)
                                                    : "";
    const bool is_named = !shown.empty() && !shown.starts_with("value at ");
    const std::string id = is_named ? shown : mapping.name + "-queue";
    const Property link = pointing_outside(arn, "queue");
    mapping.queue = foreign_queue({id, id, arn.place}, link);
    note_reader({mapping.id, arn.place, link.remark}, child(properties.value.object, key));
    return true;
  }

  bool attach_function(Mapping& mapping, const Property& link) {
    if (link.state == Property::State::absent) reject(link.place, link.path, "The function is missing.");
    const FunctionName name = parse_function_name(link.text);
    const Member* function = look_up(functions_, name.name);
    if (function == nullptr) {
      const std::string shown = without_placeholder_marks(name.name);
      const std::string id =
          shown.empty() || shown.starts_with("value at ") ? mapping.name + "-function" : shown;
      mapping.function = foreign_function({id, id, link.place}, pointing_outside(link, "function"));
      return true;
    }
    mapping.function = read_function(*function);
    if (name.is_qualified) mapping.caveats.push_back(published_version_caveat(mapping.function));
    return exists(*function, mapping.caveats);
  }

  Property reports_failures(const Block& properties) {
    const Block types = inner(properties, "FunctionResponseTypes");
    Property reports = as_property(types);
    if (!reports.is_stated()) return reports;
    if (types.value.kind != Evaluated::Kind::list) reject(types.place, types.path, "Expected a list.");
    reports.text = "false";
    for (const Evaluated& item : types.value.items) {
      if (!item.unknown.empty()) return as_property({types.path, types.place, item});
      if (item.text != "ReportBatchItemFailures")
        reject(types.place, types.path, "This list has an unknown item.", "ReportBatchItemFailures");
      reports.text = "true";
    }
    return reports;
  }

  void report_strays(Mapping& mapping) const {
    const std::set<std::string> read{"", mapping.id, mapping.queue.id, mapping.function.id,
                                     split_text(mapping.queue.dead_letter_retention.path, ".").front()};
    for (const auto& [resource, problem, harm] : strays_) {
      if (!read.contains(resource)) continue;
      if (harm != StrayKey::Harm::none) throw InputError{problem};
      mapping.caveats.push_back(problem.path + " (line " + std::to_string(problem.place.line) +
                                "): " + problem.message +
                                (problem.nearest.empty() ? "" : " Did you mean " + problem.nearest + "?"));
    }
  }

  // A SAM event has the same names for these as AWS::Lambda::EventSourceMapping.
  void add(Mapping mapping, const Block& properties, bool is_deployed) {
    if (!is_deployed) {
      found_.skipped.push_back({mapping.id, mapping.place, "a condition is false, so it is not deployed"});
      return;
    }
    report_strays(mapping);
    mapping.enabled = property(properties, "Enabled");
    if (properties.path == mapping.id + ".SqsSubscription") {
      if (mapping.enabled.text == "false")
        mapping.caveats.push_back(mapping.enabled.path +
                                  ": SAM ignores this, and always enables the mapping.");
      mapping.enabled = {};
    }
    mapping.batch = property(properties, "BatchSize");
    mapping.window = property(properties, "MaximumBatchingWindowInSeconds");
    mapping.reports_failures = reports_failures(properties);
    mapping.max_concurrency = property(checked(inner(properties, "ScalingConfig")), "MaximumConcurrency");
    mapping.filter = presence(properties, "FilterCriteria");
    mapping.pollers = presence(properties, "ProvisionedPollerConfig");
    if (!macro_caveat_.empty()) mapping.caveats.push_back(macro_caveat_);
    found_.mappings.push_back(std::move(mapping));
  }

  // Every other event source needs one of these properties, so this also recognizes an unresolved ARN.
  bool reads_other_source(const Block& properties, const Property& arn) {
    if (const std::string service = parse_arn(arn.text).service; !service.empty() && service.front() != '$')
      return service != "sqs";
    const std::string type = values_.type_of(split_text(without_placeholder_marks(arn.text), ".").front());
    for (const char* service :
         {"::DynamoDB::", "::SimpleTable", "::Kinesis::", "::MSK::", "::AmazonMQ::", "::DocDB::"}) {
      if (type.find(service) != std::string::npos) return true;
    }
    for (const char* name :
         {"StartingPosition", "Topics", "Queues", "SelfManagedEventSource", "DocumentDBEventSourceConfig"}) {
      if (child(properties.value.object, name) != nullptr &&
          property(properties, name).state != Property::State::absent)
        return true;
    }
    return false;
  }

  void read_mapping_resource(const Member& resource) {
    Mapping mapping;
    static_cast<Resource&>(mapping) = {resource.name, resource.name, resource.place};
    if (!exists(resource, mapping.caveats)) return add(std::move(mapping), {}, false);
    const Block properties = properties_of(resource);
    if (!properties.value.unknown.empty())
      return skip_reader(resource, "its properties are unresolved, because " + properties.value.unknown);
    const Property arn = property(properties, "EventSourceArn");
    if (reads_other_source(properties, arn)) return skip(resource, "its event source is not SQS");
    const bool is_deployed = attach_queue(mapping, properties, "EventSourceArn") &&
                             attach_function(mapping, property(properties, "FunctionName"));
    add(std::move(mapping), properties, is_deployed);
  }

  void read_events(const Member& function) {
    const Block own = properties_of(function);

    const Block events = checked(inner(own, "Events"));
    if (!events.value.unknown.empty())
      return skip_reader(function, "its events are unresolved, because " + events.value.unknown);
    if (events.value.object == nullptr) return;
    for (const Member& event : events.value.object->members) {
      if (event.name.starts_with("Fn::")) {
        found_.skipped.push_back({events.path, event.place, "Ackboard does not expand " + event.name});
        note_reader(found_.skipped.back(), &event.value);
        continue;
      }
      const Block block = checked(inner(events, event.name));
      const Property type = property(block, "Type");
      if (type.is_unresolved()) {
        found_.skipped.push_back({block.path, block.place, "its type is unresolved, because " + type.remark});
        note_reader(found_.skipped.back(), &event.value);
      }
      if (type.text == "SQS" || type.text == "SNS")
        read_event(function, event.name, block, type.text == "SNS");
    }
  }

  // SAM makes a FIFO queue if the event refers to a FIFO topic of the same template.
  void inherit_fifo(Queue& queue, const Block& event) {
    const std::string topic = property(inner(event, "Properties"), "Topic").text;
    for (const Member& resource : child(&root_, "Resources")->members) {
      if (topic == "${" + resource.name + "}" || topic == "${" + resource.name + ".TopicArn}")
        queue.fifo = property(properties_of(resource), "FifoTopic");
    }
  }

  void read_event(const Member& function, const std::string& name, const Block& event, bool is_sns) {
    Block properties = checked(inner(event, "Properties"));
    properties.path = event.path;
    Mapping mapping;
    static_cast<Resource&>(mapping) = {event.path, function.name + name, event.place};
    bool makes_queue = false;
    if (is_sns) {
      // "SqsSubscription": true makes SAM put a queue with default settings before the function.
      properties = inner(properties, "SqsSubscription");
      if (properties.value.kind == Evaluated::Kind::absent || properties.value.text == "false") return;
      makes_queue = properties.value.text == "true";
      if (makes_queue) properties.value = {};
    }
    if (!exists(function, mapping.caveats)) return add(std::move(mapping), {}, false);
    mapping.function = read_function(function);
    bool is_deployed = true;
    if (makes_queue) {
      const std::string id = mapping.name + "Queue";
      mapping.queue = read_queue({id, id, event.place}, {id, event.place, {}});
      inherit_fifo(mapping.queue, event);
    } else {
      is_deployed = attach_queue(mapping, properties, is_sns ? "QueueArn" : "Queue");
    }
    add(std::move(mapping), properties, is_deployed);
  }

  const Node& root_;
  TemplateValues values_;
  std::map<std::string, const Member*> queues_, functions_;
  std::vector<StrayKey> strays_;
  std::string macro_caveat_;
  Infrastructure found_;
};

}  // namespace

Infrastructure read_cloudformation(const Node& root, const Parameters& parameters) {
  return TemplateReader(root, parameters).read();
}

}  // namespace ackboard::infra
