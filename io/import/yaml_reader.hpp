// Reads the YAML of a CloudFormation template with LibYAML.
#pragma once

#include <string_view>

#include "io/document/document.hpp"

namespace ackboard::infra {

// Returns the document that the template would be in JSON: `!Ref X` becomes {"Ref": "X"}, and aliases and
// merge keys are expanded. Numbers stay strings, which CloudFormation accepts too. Throws InputError.
Node read_yaml(std::string_view text);

}  // namespace ackboard::infra
