// Reads and builds BSON with libbson. A document is passed as its bytes, and an invalid one counts as empty.
#pragma once

#include <functional>
#include <vector>

#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

// An ObjectId, a UUID, a date or a decimal becomes its usual text. Other binary data becomes hexadecimal
// unless it is printable. Throws LimitExceeded.
Fields bson_fields(std::string_view document, std::string_view left_out = "");
std::string bson_first_name(std::string_view document);
// A path has the form "cursor.id". These return nothing or 0 if its value has another type.
std::vector<std::string_view> bson_documents_at(std::string_view document, const char* path);
std::string_view bson_document_at(std::string_view document, const char* path);
std::int64_t bson_integer_at(std::string_view document, const char* path);

// Takes MongoDB's extended JSON, and sorts the members by name.
std::string bson_of(const Fields& fields);
// Appends the members of `other` whose names `keeps` accepts, or else all of them.
std::string bson_joined(std::string_view document, std::string_view other,
                        const std::function<bool(const std::string&)>& keeps = nullptr);
std::string bson_of_binary(const char* name, std::string_view bytes);

}  // namespace ackboard::trial
