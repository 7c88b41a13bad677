// Text on its way into a page. A scenario may hold anything; none of it is ever taken for markup.
#pragma once

#include <string>
#include <string_view>

#include "io/json/json.hpp"
#include "sim/time.hpp"

namespace ackboard {

// For the text of an element and for the value of an attribute in double quotes.
std::string html_text(std::string_view text);

// The same for a large one: a number and its unit stay on one line.
std::string headline_html(std::string_view text);

// A sentence of a story. What it has between backticks becomes code.
std::string sentence_html(const std::string& sentence);

// For a <script type="application/json">: valid JSON in which no element ends or begins.
std::string html_json(const Json& document);

std::string base64(std::string_view bytes);

// Seconds, cut off after three decimals: "0.601 s".
std::string clock_text(Time at);

// Two decimals at the most: "12.5", "107".
std::string short_number(double number);

}  // namespace ackboard
