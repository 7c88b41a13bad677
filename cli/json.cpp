#include "cli/json.hpp"

#include <ostream>

#include "io/text/quoted_text.hpp"

namespace ackboard {

#ifdef ACKBOARD_VERSION
const char* const kEngine = "ackboard " ACKBOARD_VERSION;
#else
const char* const kEngine = "ackboard (unversioned build)";
#endif

void write_json(std::ostream& out, const Json& document) {
  out << escaped_json(document.dump(2, ' ', false, Json::error_handler_t::replace)) << "\n";
}

void write_json_of_files(std::ostream& out, const std::vector<Json>& documents, std::size_t files) {
  if (files == 1 && documents.size() == 1) {
    write_json(out, documents.front());
  } else {
    write_json(out, Json(documents));
  }
}

namespace {

// The double nearest to the decimal fraction, of which JSON then shows the shortest text: 1508000000 ns
// is 1.508.
double divided(std::int64_t amount, double parts) { return static_cast<double>(amount) / parts; }

}  // namespace

Json amount_json(Unit unit, std::optional<std::int64_t> amount) {
  if (!amount) return nullptr;
  switch (unit) {
    case Unit::count:
      return *amount;
    case Unit::duration:
      return divided(*amount, 1e9);
    case Unit::money:
      return divided(*amount, 1e6);
    case Unit::ratio:
      return divided(*amount, 1e9);
    case Unit::rate:
      return divided(*amount, 1e6);
    case Unit::truth:
      return *amount != 0;
  }
  return nullptr;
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

std::string hexadecimal(std::uint64_t value) {
  std::string digits(16, '0');
  for (auto digit = digits.rbegin(); digit != digits.rend(); ++digit, value >>= 4) {
    *digit = "0123456789abcdef"[value & 0xF];
  }
  return digits;
}

}  // namespace ackboard
