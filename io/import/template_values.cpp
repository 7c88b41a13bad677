#include "io/import/template_values.hpp"

#include <algorithm>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard::infra {
namespace {

using Shape = Evaluated::Kind;

constexpr std::size_t kDeepestEvaluation = 200;
constexpr std::size_t kMostEvaluatedBytes = std::size_t{256} << 20;
constexpr std::size_t kLongestEvaluatedText = std::size_t{1} << 20;
constexpr std::string_view kPseudoParameters[] = {"AWS::AccountId", "AWS::Partition", "AWS::Region",
                                                  "AWS::StackId",   "AWS::StackName", "AWS::URLSuffix"};

Evaluated known_text(std::string text, std::string origin = {}) {
  return {Shape::text, std::move(text), "", std::move(origin)};
}

Evaluated truth(bool value) { return known_text(value ? "true" : "false"); }

// A colon in a placeholder would be taken for a separator of an ARN.
Evaluated placeholder(std::string name, std::string why) {
  std::replace(name.begin(), name.end(), ':', '.');
  return {Shape::text, "${" + name + "}", std::move(why)};
}

Evaluated unknown_at(Place place, std::string why) {
  return placeholder("value at " + place_text(place), std::move(why));
}

Evaluated name_of_resource(const std::string& id) {
  return placeholder(id, "it depends on " + id + ", which is known only after deployment");
}

Evaluated arn_of(const std::string& service, const std::string& rest, const std::string& id) {
  return {Shape::text, "arn:aws:" + service + ":${AWS.Region}:${AWS.AccountId}:" + rest,
          name_of_resource(id).unknown};
}

bool is_placeholder(const Evaluated& value) {
  return !value.unknown.empty() && value.text.starts_with("${") &&
         value.text.find('}') + 1 == value.text.size();
}

const SharedList<Node>& arguments_of(const Node& argument, std::size_t least, std::size_t most,
                                     std::string_view function) {
  if (argument.items.size() >= least && argument.items.size() <= most) return argument.items;
  reject(argument.place, "",
         std::string(function) + " takes a list of " + (least == most ? "" : "at least ") +
             counted(least, "value") + ".");
}

void append_text(Evaluated& whole, const Evaluated& piece, Place place) {
  if (piece.kind == Shape::list || piece.kind == Shape::object)
    reject(place, "", "Expected a string here, but found a list or an object.");
  whole.text += piece.text;
  if (whole.unknown.empty()) whole.unknown = piece.unknown;
  if (whole.origin.empty()) whole.origin = piece.origin;
  if (whole.text.size() > kLongestEvaluatedText)
    reject(place, "", "This string grows beyond the limit of 1 MiB.");
}

// The text of a dynamic reference names a secret, so not even that is kept.
Evaluated without_dynamic_reference(Evaluated value, Place place) {
  if (value.text.find("{{resolve:") == std::string::npos) return value;
  return unknown_at(place, "it is a dynamic reference to Parameter Store or Secrets Manager");
}

bool is_secret(const Node& declaration) {
  return lower_case(scalar_text(child(&declaration, "NoEcho"))) == "true";
}

void check_allowed(const std::string& name, const std::string& value, const Node& declaration) {
  const Node* allowed = child(&declaration, "AllowedValues");
  if (allowed == nullptr || is_secret(declaration)) return;
  const std::string type = scalar_text(child(&declaration, "Type"));
  if (type != "String" && type != "Number") return;
  if (std::none_of(allowed->items.begin(), allowed->items.end(),
                   [&value](const Node& each) { return scalar_text(&each) == value || each.text == value; }))
    reject(allowed->place, "Parameters." + name,
           "The value that --parameter gives is not among these AllowedValues.");
}

std::map<std::string, const Node*> index_of(const Node* object) {
  std::map<std::string, const Node*> index;
  if (object == nullptr) return index;
  for (const Member& member : object->members) index.emplace(member.name, &member.value);
  return index;
}

}  // namespace

bool is_function_type(std::string_view type) {
  return type == "AWS::Lambda::Function" || type == "AWS::Serverless::Function";
}

TemplateValues::TemplateValues(const Node& root, const Parameters& parameters)
    : root_(root),
      given_(parameters),
      resources_(index_of(child(&root, "Resources"))),
      parameters_(index_of(child(&root, "Parameters"))) {
  std::vector<std::string_view> names(std::begin(kPseudoParameters), std::end(kPseudoParameters));
  for (const auto& declared : parameters_) names.emplace_back(declared.first);
  for (const auto& [name, value] : given_) {
    if (std::find(names.begin(), names.end(), name) == names.end())
      reject({}, "", "The template has no parameter " + in_quotes(name) + ".", nearest_name(name, names));
    if (parameters_.contains(name)) check_allowed(name, value, *parameters_.at(name));
  }
}

std::string TemplateValues::type_of(const std::string& id) const {
  const auto found = resources_.find(id);
  return found == resources_.end() ? "" : scalar_text(child(found->second, "Type"));
}

Evaluated TemplateValues::evaluate(const Node* node) {
  if (node == nullptr || node->kind == Node::Kind::null) return {};
  if (++depth_ > kDeepestEvaluation)
    reject(node->place, "", "This value refers to itself, or through more than the limit of 200 others.");
  Evaluated value;
  const std::string function = node->members.size() == 1 ? node->members.front().name : "";
  if (function == "Ref" || function.starts_with("Fn::") ||
      (function == "Condition" && node->members.front().value.kind == Node::Kind::string)) {
    value = call(function, node->members.front().value);
  } else if (node->kind == Node::Kind::object) {
    value.kind = Shape::object;
    value.object = node;
  } else if (node->kind == Node::Kind::array) {
    value.kind = Shape::list;
    for (const Node& item : node->items) {
      if (Evaluated each = evaluate(&item); each.kind != Shape::absent)
        value.items.push_back(std::move(each));
    }
  } else {
    value = known_text(scalar_text(node));
    if (node->text != value.text) value.other_reading = node->text;
  }
  --depth_;
  work_ += sizeof(Evaluated) * (1 + value.items.size()) + value.text.size();
  if (work_ > kMostEvaluatedBytes)
    reject(node->place, "", "Evaluating the template's functions takes more than the limit of 256 MiB.");
  return without_dynamic_reference(std::move(value), node->place);
}

Evaluated TemplateValues::member(const Evaluated& object, std::string_view name) {
  if (!object.unknown.empty()) return placeholder(std::string(name), object.unknown);
  const Node* node = child(object.object, name);
  if (node == nullptr && child(object.object, "Fn::Transform") != nullptr)
    return placeholder(std::string(name), "Fn::Transform may set it");
  return evaluate(node);
}

Evaluated TemplateValues::call(const std::string& function, const Node& argument) {
  if (function == "Ref") {
    const Evaluated name = evaluate(&argument);
    if (!name.other_reading.empty()) return reference(name.other_reading);
    return name.unknown.empty() ? reference(name.text) : unknown_at(argument.place, name.unknown);
  }
  if (function == "Fn::GetAtt") {
    const Evaluated given = evaluate(&argument);
    Evaluated dotted = known_text(given.text);
    dotted.unknown = given.unknown;
    for (const Evaluated& item : given.items) {
      if (!dotted.text.empty()) dotted.text += '.';
      append_text(dotted, item, argument.place);
    }
    if (!dotted.unknown.empty()) return unknown_at(argument.place, dotted.unknown);
    const std::size_t dot = dotted.text.find('.');
    if (dot == std::string::npos)
      reject(argument.place, "", "Fn::GetAtt takes a logical ID and an attribute.");
    return attribute(dotted.text.substr(0, dot), dotted.text.substr(dot + 1));
  }
  if (function == "Fn::ImportValue")
    return placeholder(evaluate(&argument).text, "Fn::ImportValue takes it from another stack");
  if (function == "Fn::Not") {
    const Evaluated inner = evaluate(&arguments_of(argument, 1, 1, function).front());
    return inner.unknown.empty() ? truth(inner.text != "true") : inner;
  }
  if (function == "Condition") return condition(argument.text, argument.place);
  if (function == "Fn::Sub") return substitute(argument);
  if (function == "Fn::Join") return join(argument);
  if (function == "Fn::Split") return split(argument);
  if (function == "Fn::Select") return select(argument);
  if (function == "Fn::FindInMap") return find_in_map(argument);
  if (function == "Fn::If") return choose(argument);
  if (function == "Fn::Equals") return compare(argument);
  if (function == "Fn::And" || function == "Fn::Or") return combine(argument, function == "Fn::Or");
  if (function == "Fn::ToJsonString") return evaluate(&argument);  // a redrive policy may have either form
  return unknown_at(argument.place, "Ackboard does not evaluate " + function);
}

Evaluated TemplateValues::reference(const std::string& name) {
  if (name == "AWS::NoValue") return {};
  if (const auto found = parameters_.find(name); found != parameters_.end())
    return parameter(name, *found->second);
  if (given_.contains(name)) return known_text(given_.at(name), "--parameter " + name);
  if (name.starts_with("AWS::"))
    return placeholder(name, "it depends on " + name + "; add --parameter " + name + "=VALUE");
  const std::string type = type_of(name);
  if (type == "AWS::Lambda::Alias" || type == "AWS::Lambda::Version") return qualified_function(name);
  if (!type.empty()) return name_of_resource(name);
  // SAM generates FUNCTION.Alias and FUNCTION.Version, and the logical ID FUNCTIONAliasNAME.
  for (const std::size_t end : {name.find(".Alias"), name.find(".Version"), name.rfind("Alias")}) {
    const std::string id = name.substr(0, end);
    if (type_of(id) == "AWS::Serverless::Function")
      return arn_of("lambda", "function:${" + id + "}:${qualifier}", id);
  }
  return placeholder(name, "it refers to " + name + ", which the template does not define");
}

Evaluated TemplateValues::parameter(const std::string& name, const Node& declaration) {
  if (is_secret(declaration)) return placeholder(name, "parameter " + name + " is NoEcho, so it is not read");
  const std::string type = scalar_text(child(&declaration, "Type"));
  const std::string advice = "; add --parameter " + name + "=VALUE";
  const Node* standard = child(&declaration, "Default");
  Evaluated value;
  if (given_.contains(name)) {
    value = known_text(given_.at(name), "--parameter " + name);
    for (const Node& allowed : node_at(declaration, "AllowedValues").items) {
      if (allowed.text == value.text) value.other_reading = scalar_text(&allowed);
    }
  } else if (type.starts_with("AWS::SSM::Parameter::Value")) {
    return placeholder(name, "parameter " + name + " comes from Parameter Store" + advice);
  } else if (standard == nullptr) {
    return placeholder(name, "parameter " + name + " has no default" + advice);
  } else {
    value = known_text(scalar_text(standard),
                       "the default of parameter " + name + ", line " + std::to_string(standard->place.line));
    if (standard->text != value.text) value.other_reading = standard->text;
  }
  value = without_dynamic_reference(std::move(value), declaration.place);
  if (!value.unknown.empty() || type.find("List") == std::string::npos) return value;
  Evaluated list{Shape::list};
  for (const std::string& item : split_text(value.text, ","))
    list.items.push_back(known_text(std::string(trimmed(item)), value.origin));
  return list;
}

Evaluated TemplateValues::qualified_function(const std::string& id) {
  const Evaluated function = member(evaluate(child(resources_.at(id), "Properties")), "FunctionName");
  return arn_of("lambda", "function:" + parse_function_name(function.text).name + ":${qualifier}", id);
}

Evaluated TemplateValues::attribute(const std::string& id, const std::string& name) {
  const std::string type = type_of(id);
  if (type == "AWS::SQS::Queue" && name == "Arn") return arn_of("sqs", "${" + id + "}", id);
  if (type == "AWS::SQS::Queue" && name == "QueueName") return name_of_resource(id);
  if (is_function_type(type) && name == "Arn") return arn_of("lambda", "function:${" + id + "}", id);
  if (type == "AWS::Serverless::Function" && (name == "Alias" || name == "Version"))
    return reference(id + "." + name);
  if ((type == "AWS::Lambda::Alias" || type == "AWS::Lambda::Version") && name.ends_with("Arn"))
    return qualified_function(id);
  return placeholder(id + "." + name, type.empty()
                                          ? "it refers to " + id + ", which the template does not define"
                                          : name_of_resource(id + "." + name).unknown);
}

Evaluated TemplateValues::substitute(const Node& argument) {
  const bool has_variables = argument.kind == Node::Kind::array;
  const Node& pattern = has_variables ? arguments_of(argument, 1, 2, "Fn::Sub").front() : argument;
  if (pattern.kind == Node::Kind::object)
    return unknown_at(argument.place, "Fn::Sub is not given a plain string");
  const Node* variables = argument.items.size() == 2 ? &argument.items[1] : nullptr;
  Evaluated whole = known_text("");
  std::string_view rest = pattern.text;
  while (true) {
    const std::size_t start = rest.find("${"), end = rest.find('}', start);
    if (end == std::string_view::npos) break;
    whole.text += rest.substr(0, start);
    const std::string name(trimmed(rest.substr(start + 2, end - start - 2)));
    rest.remove_prefix(end + 1);
    const std::size_t dot = name.find('.');
    const Node* own = child(variables, name);
    append_text(whole,
                name.starts_with('!')      ? known_text("${" + name.substr(1) + "}")
                : own != nullptr           ? evaluate(own)
                : dot == std::string::npos ? reference(name)
                                           : attribute(name.substr(0, dot), name.substr(dot + 1)),
                argument.place);
  }
  whole.text += rest;
  return whole;
}

Evaluated TemplateValues::join(const Node& argument) {
  const SharedList<Node>& arguments = arguments_of(argument, 2, 2, "Fn::Join");
  const Evaluated separator = evaluate(&arguments[0]), list = evaluate(&arguments[1]);
  if (!list.unknown.empty()) return unknown_at(argument.place, list.unknown);
  if (list.kind != Shape::list) reject(arguments[1].place, "", "Fn::Join takes a separator and a list.");
  Evaluated whole = known_text("");
  for (const Evaluated& item : list.items) {
    if (&item != &list.items.front()) append_text(whole, separator, argument.place);
    append_text(whole, item, argument.place);
  }
  return whole;
}

Evaluated TemplateValues::split(const Node& argument) {
  const SharedList<Node>& arguments = arguments_of(argument, 2, 2, "Fn::Split");
  const Evaluated whole = evaluate(&arguments[1]);
  if (is_placeholder(whole)) return unknown_at(argument.place, whole.unknown);
  Evaluated list{Shape::list};
  // A placeholder may hide separators, so no piece of such a text counts as known.
  for (std::string& piece : split_text(whole.text, evaluate(&arguments[0]).text))
    list.items.push_back({Shape::text, std::move(piece), whole.unknown, whole.origin});
  return list;
}

Evaluated TemplateValues::select(const Node& argument) {
  const SharedList<Node>& arguments = arguments_of(argument, 2, 2, "Fn::Select");
  const Evaluated index = evaluate(&arguments[0]), list = evaluate(&arguments[1]);
  for (const Evaluated* each : {&index, &list}) {
    if (!each->unknown.empty()) return unknown_at(argument.place, each->unknown);
  }
  const auto at = parse_amount(Quantity::count, index.text);
  if (at && *at < static_cast<std::int64_t>(list.items.size()))
    return list.items[static_cast<std::size_t>(*at)];
  if (!list.items.empty() && !list.items.back().unknown.empty())
    return unknown_at(argument.place, list.items.back().unknown);
  reject(argument.place, "", "The list of Fn::Select has no item at this index.");
}

Evaluated TemplateValues::find_in_map(const Node& argument) {
  const SharedList<Node>& arguments = arguments_of(argument, 3, 4, "Fn::FindInMap");
  const Node* found = child(&root_, "Mappings");
  std::string path = "Mappings";
  for (std::size_t at = 0; at < 3; ++at) {
    Evaluated key = evaluate(&arguments[at]);
    if (child(found, key.text) == nullptr && !key.other_reading.empty()) key.text = key.other_reading;
    if (!key.unknown.empty()) return unknown_at(argument.place, key.unknown);
    if (child(found, key.text) == nullptr && child(found, "Fn::Transform") != nullptr)
      return unknown_at(argument.place, "Fn::Transform fills " + path);
    found = child(found, key.text);
    path = longer_path(path, key.text);
  }
  if (found == nullptr && arguments.size() == 4) return evaluate(child(&arguments[3], "DefaultValue"));
  if (found == nullptr) return unknown_at(argument.place, "the template has no " + path);
  Evaluated value = evaluate(found);
  value.origin = path + ", line " + std::to_string(found->place.line);
  return value;
}

Evaluated TemplateValues::choose(const Node& argument) {
  const SharedList<Node>& arguments = arguments_of(argument, 3, 3, "Fn::If");
  const std::string& name = arguments[0].text;
  const Evaluated holds = condition(name, arguments[0].place);
  if (holds.unknown.empty()) {
    Evaluated value = evaluate(&arguments[holds.text == "true" ? 1 : 2]);
    value.origin += (value.origin.empty() ? "condition " : "; condition ") + name + " is " + holds.text;
    return value;
  }
  Evaluated first = evaluate(&arguments[1]);
  const Evaluated second = evaluate(&arguments[2]);
  if (first.kind == Shape::text && second.kind == Shape::text && first.text == second.text) return first;
  return unknown_at(argument.place, "condition " + name + " is undecided: " + holds.unknown);
}

Evaluated TemplateValues::condition(const std::string& name, Place place) {
  if (const auto found = conditions_.find(name); found != conditions_.end()) return found->second;
  const Node* definition = child(child(&root_, "Conditions"), name);
  if (definition == nullptr) return unknown_at(place, "the template does not define it");
  const Evaluated value = evaluate(definition);
  if (value.unknown.empty() && value.text != "true" && value.text != "false")
    reject(definition->place, "Conditions." + name, "Expected a condition, such as Fn::Equals.");
  return conditions_[name] = value;
}

Evaluated TemplateValues::compare(const Node& argument) {
  const SharedList<Node>& arguments = arguments_of(argument, 2, 2, "Fn::Equals");
  const Evaluated left = evaluate(&arguments[0]), right = evaluate(&arguments[1]);
  for (const Evaluated* each : {&left, &right}) {
    if (!each->unknown.empty()) return unknown_at(argument.place, each->unknown);
    if (each->kind == Shape::list || each->kind == Shape::object)
      return unknown_at(argument.place, "Ackboard compares only strings and numbers");
  }
  // Some versions of the AWS CLI turn an unquoted y or n into a boolean, and others do not.
  for (const char* pair : {"y=true", "true=y", "n=false", "false=n"}) {
    if (lower_case(left.text + "=" + right.text) == pair)
      return unknown_at(argument.place, "AWS's tools disagree on whether y and n are booleans");
  }
  if (left.text != right.text && !left.text.empty() && !right.text.empty() &&
      (left.other_reading == right.text || right.other_reading == left.text))
    return unknown_at(argument.place,
                      "an unquoted yes, no, on or off is a boolean on one side only; quote it");
  return truth(left.text == right.text);
}

// One `decisive` operand decides the result, even if others are unknown.
Evaluated TemplateValues::combine(const Node& argument, bool decisive) {
  Evaluated result = truth(!decisive);
  for (const Node& operand : arguments_of(argument, 1, SIZE_MAX, decisive ? "Fn::Or" : "Fn::And")) {
    const Evaluated each = evaluate(&operand);
    if (each.unknown.empty() && (each.text == "true") == decisive) return truth(decisive);
    if (!each.unknown.empty()) result = each;
  }
  return result;
}

}  // namespace ackboard::infra
