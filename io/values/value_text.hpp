// The values of parameters as people write them in a scenario, and back.
//
// What a value may be follows from its declaration alone, so that a new parameter needs nothing here.
#pragma once

#include <expected>
#include <optional>
#include <string>

#include "io/document/document.hpp"
#include "io/document/spot.hpp"
#include "io/text/unit_text.hpp"
#include "sim/catalog.hpp"
#include "sim/fault.hpp"

namespace ackboard {

// The value, if it is one that `spec` allows; else complains, about each step of a handler by itself. Names
// of parts and links are not looked up: only make_board() knows them. A name in the value is a view of the
// node's text.
std::optional<Value> read_value(const ParamSpec& spec, const Spot& spot);

// Reads a value that is not part of a document. Fails with the first error in it.
std::expected<Value, std::string> read_value(const ParamSpec& spec, const Node& node);

// The value in its shortest form: "150 ms", "unlimited", "id_check", ["begin", {"step": "check", "takes": "1
// ms"}]. Put into a scenario with value_from_text(), it is read back as the same value. Empty if it is not
// set.
std::string value_text(const ParamSpec& spec, const Value& value);

// How a value is written: "a number and a unit, such as \"150 ms\", or \"never\"".
std::string form_text(const ParamSpec& spec);

// "1 to 100", "at least 1 ms"; empty if nothing bounds it but its type.
std::string bounds_text(const ParamSpec& spec);

// A fault as the file states it, in words: "lose: what acknowledgment, job 4".
std::string fault_text(const Fault& fault);

// The value as a node of a document, as a person would write it. Reading it with read_value() gives the value
// back. Its places are 0. Precondition: the value is set.
Node value_node(const ParamSpec& spec, const Value& value);

}  // namespace ackboard
