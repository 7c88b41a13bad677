// Edits of the parts and links of a scenario. Unless a comment says otherwise, each function takes a scenario
// without variants (see variant_edit.hpp) and returns the changed one, which need not be able to run.
#pragma once

#include <cstddef>
#include <expected>
#include <string>
#include <string_view>

#include "io/document/document.hpp"
#include "io/scenario/preset_calls.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {

// A scenario with the usual goals and no parts.
extern const std::string_view kEmptyBoard;

// True if a handler calls the part, so that it does not run a handler itself.
bool is_called(const Node& scenario, std::string_view part);

Node with_part(Node scenario, const PartKind& kind, const std::string& name);
// Also removes the links, steps, faults and goals that name the part. A producer that sent later messages for
// its jobs gets those jobs.
Node without_part(Node scenario, const std::string& name);
// A null value restores the default. A link that had a broker's usual protocol follows its new product.
Node with_part_value(Node scenario, const std::string& part, std::string_view parameter, Node value);
// Sets `handler` or `on_giving_up`. The latter is always written as a list, and is removed when it is empty.
Node with_part_steps(Node scenario, const std::string& part, std::string_view list, Node steps,
                     const std::string& handler = {});

// The reader accepts other protocols too. These are the ones that the templates use.
std::string_view usual_protocol(const Node& scenario, const std::string& from, const std::string& to);
// The link gets the usual protocol. A worker with a plain `handler` also gets the step that uses the link: a
// call or a publish.
Node with_link(Node scenario, const std::string& from, const std::string& to);
// In these two, `link` is a place in stated_links(). They split a link with lists, and change only that pair.
// The first also removes the steps and faults that need the link.
Node without_link(Node scenario, std::size_t link);
Node with_link_value(Node scenario, std::size_t link, std::string_view parameter, Node value);
// Returns the fault with "worker 1" changed to "worker", for each part of the scenario.
Node fault_without_first_replica(Node fault, const Node& scenario);

// The remaining functions take a whole file, because all its variants share the names of the parts.
std::string unused_part_name(const Node& document, const PartKind& kind);
// Fails if the name is taken, or is not a valid name for a part.
std::expected<void, std::string> check_part_name(const Node& document, const std::string& name);
Node with_part_renamed(Node document, const std::string& name, const std::string& new_name);

}  // namespace ackboard
