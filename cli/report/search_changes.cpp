#include "cli/report/search_changes.hpp"

#include "cli/report/stored_values.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// The margin of the same assumption and component. A margin without a component holds for all of them.
const Json* matching_margin(const Json& margins, const Json& margin) {
  const Json* of_all = nullptr;
  for (const Json& each : margins) {
    if (member_of(each, "assumption") != member_of(margin, "assumption")) continue;
    if (member_of(each, "where") == member_of(margin, "where")) return &each;
    if (member_of(each, "where").is_null()) of_all = &each;
  }
  return of_all;
}

}  // namespace

std::vector<std::string> shrunk_margins(const Json& before, const Json& now) {
  std::vector<std::string> shrunk;
  for (const Json& margin : member_of(now, "margins")) {
    const Json* old = matching_margin(member_of(before, "margins"), margin);
    // A margin that nothing breaks only says how far the search looked.
    if (old == nullptr || member_of(margin, "breaks_at").is_null()) continue;
    const auto from = amount_of_json(Unit::duration, member_of(*old, "safe_up_to"));
    const auto to = amount_of_json(Unit::duration, member_of(margin, "safe_up_to"));
    if (!from || !to || *to >= *from) continue;
    const Json& where = member_of(margin, "where");
    shrunk.push_back("the margin for " + margin.value("assumption", "") +
                     (where.is_string() ? " of " + where.get<std::string>() : "") + " shrank from " +
                     exact_text(Duration{*from}) + " to " + exact_text(Duration{*to}));
  }
  return shrunk;
}

std::vector<std::string> newly_unsafe_faults(const Json& before, const Json& now) {
  std::vector<std::string> unsafe;
  for (const Json& row : member_of(now, "places")) {
    const Json& faults = member_of(row, "faults");
    if (faults.size() != 1 || member_of(row, "broken") == 0) continue;
    const Json* old = find_by(member_of(before, "places"), "faults", faults);
    if (old != nullptr && member_of(*old, "broken") == 0)
      unsafe.push_back(faults[0].value("kind", "") + " at " + faults[0].value("place", ""));
  }
  const Json &old_timings = member_of(before, "timings"), &timings = member_of(now, "timings");
  if (member_of(old_timings, "schedules") > 0 && member_of(old_timings, "broken") == 0 &&
      member_of(timings, "broken") > 0)
    unsafe.emplace_back("races or other timings");
  return unsafe;
}

}  // namespace ackboard
