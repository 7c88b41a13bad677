// Reads what the mock provider gets: an object, the filters of a list and a search query, one on each line.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/provider/object_query.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  Fields object = request_fields(std::string(take_until(bytes, '\n')));
  const Fields filters = request_fields(std::string(take_until(bytes, '\n')));
  require_property(object.is_object(), "every body gives an object");
  passes_filters(object, filters);
  merge_fields(object, filters);
  require_property(Fields::accept(json_text(object)), "a response is valid JSON");
  if (const auto query = SearchQuery::parse(bytes)) static_cast<void>(query->matches(object));
}

}  // namespace ackboard::trial
