// Edits of a worker's `handlers`. Unless a comment says otherwise, each function takes a scenario without
// variants (see variant_edit.hpp) and returns the changed one, which need not be able to run.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Sets a key of named_handler_params(); a null value removes it. The handler's other keys stay.
Node with_handler_value(Node scenario, const std::string& worker, const std::string& handler,
                        std::string_view key, Node value);

// What a preset calls depends on the worker's links and on its other handlers. This writes out each preset
// among the worker's `handlers` whose steps the edit has changed.
Node with_presets_kept(const Node& before, Node edited, const std::string& worker);

// Appends a handler, named after a topic that nobody takes if there is one. A plain `handler` first becomes a
// member of `handlers`, with the topics that it gets now.
Node with_new_handler(Node scenario, const std::string& worker);
// A worker that loses its last handler has the default one again.
Node without_handler(Node scenario, const std::string& worker, const std::string& handler);

// The remaining functions take a whole file, because all its variants share the names of the handlers.
// Fails if the name is taken, or is not a valid name for a handler.
std::expected<void, std::string> check_handler_name(const Node& document, const std::string& worker,
                                                    const std::string& name);
// A handler whose topic is published keeps the name of its effect. It also keeps that topic, unless the new
// name is a published topic too.
Node with_handler_renamed(Node document, const std::string& worker, const std::string& name,
                          const std::string& new_name);

}  // namespace ackboard
