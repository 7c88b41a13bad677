// How a worker's `handlers`, a topic and a producer's `cases` are written.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/spot.hpp"
#include "sim/catalog.hpp"

namespace ackboard {

// The keys of a member of `handlers` that is written as an object.
std::span<const ParamSpec> named_handler_params();

std::string topic_form();
std::string cases_form();
std::string handlers_form();

// The result points into the document.
std::optional<std::string_view> read_topic(const Spot& spot);
std::optional<std::vector<std::string>> read_cases(const Spot& spot);
std::optional<std::vector<NamedHandler>> read_named_handlers(const Spot& spot);

std::string names_text(const std::vector<std::string>& names);  // a JSON list
std::string named_handlers_text(const std::vector<NamedHandler>& handlers);

}  // namespace ackboard
