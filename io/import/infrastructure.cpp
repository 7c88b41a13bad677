#include "io/import/infrastructure.hpp"

#include <algorithm>
#include <utility>

#include "io/document/syntax.hpp"
#include "io/import/yaml_reader.hpp"

namespace ackboard::infra {
namespace {

Node read_json(std::string_view text) {
  ParsedDocument parsed = parse_value(text);
  for (Problem& problem : parsed.problems) {
    // A plan may hold numbers beyond 64 bits in resources that are of no interest here.
    if (!parsed.root || problem.message.find("appears twice") != std::string::npos)
      throw InputError{std::move(problem)};
  }
  return std::move(parsed.root).value_or(Node{});
}

bool looks_like_hcl(std::string_view text) {
  for (const std::string& line : split_text(text, "\n")) {
    for (const char* start : {"resource \"", "module \"", "provider \"", "variable \"", "terraform {"}) {
      if (line.starts_with(start)) return true;
    }
  }
  return false;
}

constexpr const char* kUseShow = "import the output of `terraform show -json` instead.";

Node read_root(std::string_view text) {
  if (text.starts_with("PK\x03\x04"))
    reject({}, "", std::string("This is a ZIP archive, such as a saved Terraform plan; ") + kUseShow);
  TextCursor cursor(text);
  cursor.skip_blank();
  if (cursor.peek() == '{' || cursor.peek() == '[') return read_json(text);
  if (looks_like_hcl(text)) reject({}, "", std::string("This is Terraform source code; ") + kUseShow);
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

Infrastructure read_infrastructure(std::string_view text, const Parameters& parameters) {
  const Node root = read_root(text);
  if (child(&root, "Resources") != nullptr) return read_cloudformation(root, parameters);
  if (child(&root, "format_version") != nullptr || child(&root, "planned_values") != nullptr) {
    if (!parameters.empty())
      reject({}, "", "--parameter is for CloudFormation; pass variables to `terraform plan` instead.");
    return read_terraform(root);
  }
  if (child(&root, "terraform_version") != nullptr)
    reject({}, "", std::string("This is Terraform's own state file; ") + kUseShow);
  if (child(&root, "service") != nullptr && child(&root, "provider") != nullptr)
    reject({}, "",
           "This is a Serverless Framework file; import the template that `serverless package` writes.");
  reject(root.place, "",
         "Expected a CloudFormation or SAM template, which has \"Resources\", or the output of "
         "`terraform show -json`.");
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
  const std::string count = scalar_text(child(&*parsed.root, "maxReceiveCount"));
  if (policy.is_unresolved() && count.find("${") != std::string::npos) return;
  queue.max_receives.state = count.empty() ? Property::State::absent : Property::State::stated;
  queue.max_receives.text = count;
  if (policy.is_unresolved()) queue.max_receives.remark.clear();
}

Queue foreign_queue(const Resource& resource, const Property& link) {
  Queue queue;
  static_cast<Resource&>(queue) = resource;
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
