// The handler of a part as a list of steps that a person adds, removes, moves and gives a key.
//
// All of them take the value of the member "handler" (the name of a preset or a list) and return a list.
// A preset's steps depend on its board, so get the value from handler_in().
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard {

// The steps, a preset written out.
std::vector<Node> handler_steps(const Node& handler);
// The name of a step: "effect", also of {"step": "effect", "takes": "1 ms"}.
std::string step_name(const Node& step);
// What names the payment: business_id, ...; empty: the step knows no key.
std::string step_key(const Node& step);
// "call · business_id", "effect · ledger": its name, and what else it states.
std::string step_words(const Node& step);
// Removes the braces, quotes and colons from a value's text: "p50 150 ms, p99 1 s".
std::string without_json_signs(std::string text);
// The members of a value that is one name or a list of names. A missing value has none.
std::vector<std::string> names_in(const Node& value);
Node handler_of(std::vector<Node> steps);

Node with_step(const Node& handler, std::size_t before, Node step);
Node without_step(const Node& handler, std::size_t step);
// Moves a step so that it stands at place `to` afterwards.
Node with_step_moved(const Node& handler, std::size_t from, std::size_t to);
Node with_step_key(const Node& handler, std::size_t step, std::string_view key);
// Sets a member of a step to the value that `text` spells. An empty text removes the member.
Node with_step_member(const Node& handler, std::size_t step, std::string_view name, std::string_view text);

}  // namespace ackboard
