#include "io/json/json.hpp"

#include <ostream>

#include "io/document/document.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {

const char* const kEngine = "ackboard " ACKBOARD_VERSION;

std::string json_text(const Json& document) {
  return escaped_json(document.dump(2, ' ', false, Json::error_handler_t::replace)) + "\n";
}

std::string json_line(const Json& document, bool only_ascii) {
  return document.dump(-1, ' ', only_ascii, Json::error_handler_t::replace);
}

Json parsed_json(std::string_view text, bool allows_comments) {
  return Json::parse(text, nullptr, false, allows_comments);
}

void write_json(std::ostream& out, const Json& document) { out << json_text(document); }

void write_json_of_files(std::ostream& out, const std::vector<Json>& documents, std::size_t files) {
  if (files == 1 && documents.size() == 1) {
    write_json(out, documents.front());
  } else {
    write_json(out, Json(documents));
  }
}

double parts_of_unit(Unit unit) {
  if (unit == Unit::duration || unit == Unit::ratio) return 1e9;
  return unit == Unit::money || unit == Unit::rate ? 1e6 : 1;
}

// The division gives the double nearest to the decimal fraction, of which JSON then shows the shortest text:
// 1508000000 ns is 1.508.
Json amount_json(Unit unit, std::optional<std::int64_t> amount) {
  if (!amount) return nullptr;
  if (unit == Unit::count) return *amount;
  if (unit == Unit::truth) return *amount != 0;
  return static_cast<double>(*amount) / parts_of_unit(unit);
}

std::string_view unit_name(const MeasureKind& measure) {
  switch (measure.unit) {
    case Unit::count:
      return measure.counted;
    case Unit::duration:
      return "s";
    case Unit::money:
      return "USD";
    case Unit::ratio:
      return "fraction";
    case Unit::rate:
      return "1/s";
    case Unit::truth:
      return "boolean";
  }
  return {};
}

Json duration_json(std::optional<Duration> duration) {
  return !duration || *duration == kEndless ? Json() : amount_json(Unit::duration, duration->count());
}

Json json_of(const Node& node) {
  Json json;
  switch (node.kind) {
    case Node::Kind::null:
      break;
    case Node::Kind::boolean:
      return node.boolean;
    case Node::Kind::integer:
    case Node::Kind::decimal:
      return parsed_json(node.text);  // the digits are exact where `integer` and `decimal` are not
    case Node::Kind::string:
      return node.text;
    case Node::Kind::array:
      json = Json::array();
      for (const Node& item : node.items) json.push_back(json_of(item));
      break;
    case Node::Kind::object:
      json = Json::object();
      for (const Member& member : node.members) json[member.name] = json_of(member.value);
      break;
  }
  return json;
}

}  // namespace ackboard
