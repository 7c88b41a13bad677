#include "report/trial/try_places.hpp"

#include <algorithm>
#include <array>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

struct RoleWords {
  std::string_view key, label;
};

RoleWords words_of(trial::CodePlace::Role role) {
  constexpr std::array kWords{RoleWords{"repeated", "Repeated"}, RoleWords{"missing", "Not done"},
                              RoleWords{"wrong", "Written"}, RoleWords{"fault", "Fault"}};
  return kWords.at(static_cast<std::size_t>(role));
}

// The code that handles an error is often further out, so a fault also names its caller in another file.
std::string location_text(const trial::CodePlace& place) {
  const trial::CodeLocation& location = place.location;
  if (location.size() == 1 || line_text(location[1]) == line_text(location[0])) return line_text(location[0]);
  const auto is_outside = [&](const trial::CodeLine& each) { return each.file != location[0].file; };
  if (is_outside(location[1]))
    return line_text(location[0]) + " (called from " + line_text(location[1]) + ")";
  const auto outside = std::ranges::find_if(location, is_outside);
  const bool names_it = place.role == trial::CodePlace::Role::fault && outside != location.end();
  return line_text(location[0]) + " (called from " +
         (names_it ? line_text(*outside) : "line " + std::to_string(location[1].line)) + ")";
}

}  // namespace

std::string line_text(const trial::CodeLine& line) { return line.file + ":" + std::to_string(line.line); }

std::vector<std::string> place_lines(const trial::TrialRow& row) {
  std::vector<std::string> lines;
  std::set<std::string> shown;  // a fault at the request that went wrong is no news
  for (const trial::CodePlace& place : row.places) {
    const std::string where = place.location.empty() ? "" : " " + location_text(place),
                      what = place.request.empty() ? "" : ": " + place.request;
    if (shown.insert((place.location.empty() ? "" : line_text(place.location.front())) + what).second)
      lines.push_back(std::string(words_of(place.role).label).append(" at").append(where).append(what));
  }
  return lines;
}

const trial::CodeLine* main_line(const trial::TrialRow& row) {
  for (const trial::CodePlace& place : row.places) {
    if (!place.location.empty()) return &place.location.front();
  }
  return nullptr;
}

void add_place_members(Json& object, const std::string& request, const trial::CodeLocation& location) {
  if (!request.empty()) object["request"] = valid_utf8(request);
  for (const trial::CodeLine& each : location) {
    const Json line = {{"file", each.file}, {"line", each.line}};
    if (&each == &location.front()) {
      object.update(line);
    } else {
      object["callers"].push_back(line);
    }
  }
}

Json places_json(const trial::TrialRow& row) {
  Json places = Json::array();
  for (const trial::CodePlace& place : row.places) {
    Json json = {{"role", words_of(place.role).key}};
    add_place_members(json, place.request, place.location);
    places.push_back(std::move(json));
  }
  return places;
}

}  // namespace ackboard
