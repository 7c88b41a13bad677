#include "io/import/infrastructure.hpp"

#include <algorithm>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/syntax.hpp"
#include "io/import/yaml_reader.hpp"
#include "io/text/nearest.hpp"

namespace ackboard::infra {
namespace {

Node read_json(std::string_view text) {
  ParsedDocument parsed = parse_value(text);
  for (Problem& problem : parsed.problems) {
    if (!parsed.root && problem.message.find('"') != std::string::npos &&
        !problem.message.starts_with("The text ends"))
      problem.message = "This is not valid JSON. The text is not shown, because it may hold a secret.";
    // A plan may hold numbers beyond 64 bits in resources that are of no interest here.
    if (!parsed.root || problem.message.find("appears twice") != std::string::npos)
      throw InputError{std::move(problem)};
  }
  return std::move(parsed.root).value_or(Node{});
}

constexpr const char* kUseShow = "import the output of `terraform show -json` instead.";

Node read_root(std::string_view text) {
  if (text.starts_with("PK\x03\x04"))
    reject({}, "", std::string("This is a ZIP archive, such as a saved Terraform plan; ") + kUseShow);
  TextCursor cursor(text);
  cursor.skip_blank();
  if (cursor.peek() == '{' || cursor.peek() == '[') return read_json(text);
  return read_yaml(text);
}

Property unresolved_through(const Property& link) {
  Property property = link;
  property.state = Property::State::unresolved;
  property.text.clear();
  return property;
}

}  // namespace

void reject(Place place, std::string path, std::string message, std::string nearest) {
  throw InputError{{place, std::move(path), std::move(message), std::move(nearest)}};
}

Infrastructure read_infrastructure(std::string_view text, Parameters parameters,
                                   std::set<std::string>* declared) {
  Node root = read_root(text);
  // `aws cloudformation get-template` wraps JSON as an object, and YAML as a string.
  if (const Node* body = child(&root, "TemplateBody"))
    root = body->kind == Node::Kind::string ? read_root(body->text) : Node(*body);
  if (declared != nullptr) {
    const Node& own = node_at(root, "Parameters");
    for (const Member& parameter : own.members) declared->insert(parameter.name);
    std::erase_if(parameters, [&](const auto& each) {
      return each.first.starts_with("AWS::") ? child(&root, "Resources") == nullptr
                                             : own.find(each.first) == nullptr;
    });
  }
  if (child(&root, "Resources") != nullptr) return read_cloudformation(root, parameters);
  if (child(&root, "format_version") != nullptr || child(&root, "planned_values") != nullptr) {
    if (!parameters.empty())
      reject({}, "", "--parameter is for CloudFormation; pass variables to `terraform plan` instead.");
    return read_terraform(root);
  }
  if (child(&root, "terraform_version") != nullptr)
    reject({}, "", std::string("This is Terraform's own state file; ") + kUseShow);
  constexpr std::string_view kResources[] = {"Resources"};
  for (const Member& member : root.members) {
    const bool has_resource =
        std::any_of(member.value.members.begin(), member.value.members.end(),
                    [](const Member& each) { return text_at(each.value, "Type").starts_with("AWS::"); });
    if (has_resource && !nearest_name(member.name, kResources).empty())
      reject(member.place, member.name, "This key is unknown.", "Resources");
  }
  throw InputError{{root.place, "",
                    "Expected a CloudFormation or SAM template, which has \"Resources\", or the output of "
                    "`terraform show -json`.",
                    ""},
                   true};
}

const Node* child(const Node* object, std::string_view name) {
  const Node* found = object == nullptr ? nullptr : object->find(name);
  return found != nullptr && found->kind == Node::Kind::null ? nullptr : found;
}

std::string scalar_text(const Node* node) {
  if (node == nullptr) return {};
  if (node->kind == Node::Kind::boolean) return node->boolean ? "true" : "false";
  return node->text;
}

std::vector<std::string> split_text(std::string_view text, std::string_view separator) {
  std::vector<std::string> pieces;
  for (std::size_t end = 0; !separator.empty() && (end = text.find(separator)) != std::string_view::npos;) {
    pieces.emplace_back(text.substr(0, end));
    text.remove_prefix(end + separator.size());
  }
  pieces.emplace_back(text);
  return pieces;
}

Arn parse_arn(std::string_view text) {
  const std::vector<std::string> fields = split_text(text, ":");
  return fields.size() >= 6 && fields[0] == "arn" ? Arn{fields[2], fields[5]} : Arn{};
}

FunctionName parse_function_name(std::string_view text) {
  constexpr std::string_view kBeforeName = ":function:";
  if (const std::size_t at = text.find(kBeforeName); at != std::string_view::npos)
    text.remove_prefix(at + kBeforeName.size());
  const std::size_t colon = text.find(':');
  return {std::string(text.substr(0, colon)),
          colon != std::string_view::npos && text.substr(colon + 1) != "$LATEST"};
}

void read_redrive_text(const Property& policy, Queue& queue) {
  queue.redrive = queue.max_receives = policy;
  queue.max_receives.path += ".maxReceiveCount";
  queue.redrive.text = queue.max_receives.text = "";
  if (policy.state == Property::State::absent) return;
  const ParsedDocument parsed = parse_value(policy.text.empty() && policy.is_stated() ? "{}" : policy.text);
  if (!parsed.root || parsed.root->kind != Node::Kind::object) {
    if (policy.is_unresolved()) return;
    reject(policy.place, policy.path, "Expected a redrive policy: an object, or JSON in a string.");
  }
  if (parsed.root->members.empty()) {
    queue.redrive.state = queue.max_receives.state = Property::State::absent;
    return;
  }
  // An unresolved policy may still be readable, with a placeholder only in the ARN of its dead-letter queue.
  queue.redrive = {Property::State::stated, "true", policy.path, policy.place, ""};
  queue.dead_letter_arn = scalar_text(child(&*parsed.root, "deadLetterTargetArn"));
  const std::string count = scalar_text(child(&*parsed.root, "maxReceiveCount"));
  if (policy.is_unresolved() && count.find("${") != std::string::npos) return;
  queue.max_receives.state = count.empty() ? Property::State::absent : Property::State::stated;
  queue.max_receives.text = count;
  if (policy.is_unresolved()) queue.max_receives.remark.clear();
}

Queue foreign_queue(const Resource& resource, const Property& link) {
  Queue queue;
  static_cast<Resource&>(queue) = resource;
  queue.is_foreign = true;
  queue.fifo = queue.visibility = queue.retention = queue.redrive = queue.max_receives =
      queue.deduplicates_content = unresolved_through(link);
  // The name of a FIFO queue must end in ".fifo". A placeholder at the end could hide that.
  const std::string name = parse_arn(link.text).name;
  if (!name.empty() && !name.ends_with('}')) {
    queue.fifo = {Property::State::stated, name.ends_with(".fifo") ? "true" : "false", link.path, link.place,
                  "by the end of the queue's name"};
  }
  return queue;
}

Function foreign_function(const Resource& resource, const Property& link) {
  Function function;
  static_cast<Resource&>(function) = resource;
  function.timeout = function.reserved_concurrency = unresolved_through(link);
  return function;
}

std::string published_version_caveat(const Function& function) {
  return "The mapping invokes an alias or version of " + function.id +
         ". A version keeps the timeout that it was published with, which may differ from this file's.";
}

}  // namespace ackboard::infra
