// Evaluates the intrinsic functions and conditions of a CloudFormation template, as far as the template and
// the given parameters determine them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "io/import/infrastructure.hpp"

namespace ackboard::infra {

// What is unknown before deployment stands in a text as a placeholder, such as ${AWS.Region}. The name of a
// queue or function is ${ITS_LOGICAL_ID}, so an ARN still identifies it after Fn::Join, Fn::Split or Fn::Sub.
struct Evaluated {
  enum class Kind : std::uint8_t { absent, text, list, object };

  Kind kind = Kind::absent;
  std::string text{};
  std::string unknown{};  // why the text has a placeholder; empty if it has none
  std::string origin{};   // "the default of parameter Timeout, line 7"
  std::vector<Evaluated> items{};
  const Node* object = nullptr;  // TemplateValues::member() evaluates its members on demand
  std::string other_reading{};   // "yes" if the text is "true" because of an unquoted yes, or the reverse
};

class TemplateValues {
 public:
  // Rejects a parameter that the template does not declare, or a value that it does not allow.
  TemplateValues(const Node& root, const Parameters& parameters);

  Evaluated evaluate(const Node* node);
  Evaluated member(const Evaluated& object, std::string_view name);
  // "true", "false", or unknown.
  Evaluated condition(const std::string& name, Place place);

  // The type of the resource with that logical ID. Empty if there is none.
  [[nodiscard]] std::string type_of(const std::string& id) const;

 private:
  Evaluated call(const std::string& function, const Node& argument);
  Evaluated reference(const std::string& name);
  Evaluated parameter(const std::string& name, const Node& declaration);
  Evaluated attribute(const std::string& id, const std::string& name);
  Evaluated qualified_function(const std::string& id);
  Evaluated substitute(const Node& argument);
  Evaluated join(const Node& argument);
  Evaluated split(const Node& argument);
  Evaluated select(const Node& argument);
  Evaluated find_in_map(const Node& argument);
  Evaluated choose(const Node& argument);
  Evaluated compare(const Node& argument);
  Evaluated combine(const Node& argument, bool decisive);

  const Node& root_;
  const Parameters& given_;
  std::map<std::string, const Node*> resources_, parameters_;
  std::map<std::string, Evaluated> conditions_;
  std::size_t depth_ = 0, work_ = 0;
};

bool is_function_type(std::string_view type);

}  // namespace ackboard::infra
