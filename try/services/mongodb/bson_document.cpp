#include "try/services/mongodb/bson_document.hpp"

#include <bson/bson.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/hex.hpp>
#include <ctime>

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

std::string_view bson_view(const std::uint8_t* data, std::size_t size) {
  return {reinterpret_cast<const char*>(data), size};
}

// Destroys the document, which may be nullptr.
std::string take_bson_bytes(bson_t* document) {
  if (document == nullptr) return "";
  std::string bytes(bson_view(bson_get_data(document), document->len));
  bson_destroy(document);
  return bytes;
}

bool begin_members(bson_iter_t& member, std::string_view document) {
  return !document.empty() && document.back() == '\0' &&
         bson_iter_init_from_data(&member, reinterpret_cast<const std::uint8_t*>(document.data()),
                                  document.size());
}

// The bytes of a document or an array. They are empty for any other value.
std::string_view inner_document(const bson_iter_t& member) {
  std::uint32_t size = 0;
  const std::uint8_t* data = nullptr;
  (BSON_ITER_HOLDS_ARRAY(&member) ? bson_iter_array : bson_iter_document)(&member, &size, &data);
  return bson_view(data, size);
}

bool find_member(bson_iter_t& member, std::string_view document, std::string_view path) {
  const std::string name(path.substr(0, path.find('.')));
  return begin_members(member, document) && bson_iter_find(&member, name.c_str()) &&
         (name == path || find_member(member, inner_document(member), path.substr(name.size() + 1)));
}

std::string bson_date_text(std::int64_t unix_time_ms) {
  const std::time_t seconds = unix_time_ms / 1'000;
  std::tm parts{};
  std::array<char, 40> text{};
  if (gmtime_r(&seconds, &parts) == nullptr || std::strftime(text.data(), text.size(), "%FT%T.", &parts) == 0)
    return std::to_string(unix_time_ms);
  return text.data() + std::to_string(1'000 + std::abs(unix_time_ms % 1'000)).substr(1) + "Z";
}

std::string bson_binary_text(const bson_iter_t& member) {
  bson_subtype_t subtype{};
  std::uint32_t size = 0;
  const std::uint8_t* data = nullptr;
  bson_iter_binary(&member, &subtype, &size, &data);
  std::string bytes(bson_view(data, size));
  const bool is_uuid = size == 16 && subtype == BSON_SUBTYPE_UUID;
  if (!is_uuid && std::ranges::all_of(bytes, [](char each) { return each >= ' ' && each <= '~'; }))
    return bytes;
  std::string digits = boost::algorithm::hex_lower(bytes);
  for (std::size_t at = 20; is_uuid && at >= 8; at -= 4) digits.insert(at, "-");
  return digits;
}

std::string bson_decimal_text(const bson_iter_t& member) {
  bson_decimal128_t number{};
  std::array<char, BSON_DECIMAL128_STRING> text{};
  bson_iter_decimal128(&member, &number);
  bson_decimal128_to_string(&number, text.data());
  return text.data();
}

// Drivers store the same number as an integer or as a double.
Fields bson_double_value(double number) {
  constexpr double kLargestExact = 9e15;
  if (!std::isfinite(number)) return std::to_string(number);
  if (std::abs(number) < kLargestExact && number == std::trunc(number))
    return static_cast<std::int64_t>(number);
  return number;
}

Fields bson_scalar(const bson_iter_t& member) {
  std::uint32_t size = 0, seconds = 0;
  switch (bson_iter_type(&member)) {
    case BSON_TYPE_UTF8: {
      const char* const text = bson_iter_utf8(&member, &size);
      return std::string(text, size);
    }
    case BSON_TYPE_INT32:
    case BSON_TYPE_INT64:
      return bson_iter_as_int64(&member);
    case BSON_TYPE_DOUBLE:
      return bson_double_value(bson_iter_double(&member));
    case BSON_TYPE_DECIMAL128:
      return bson_decimal_text(member);
    case BSON_TYPE_BOOL:
      return bson_iter_bool(&member);
    case BSON_TYPE_OID:
      return boost::algorithm::hex_lower(
          std::string(bson_view(bson_iter_oid(&member)->bytes, sizeof(bson_oid_t))));
    case BSON_TYPE_DATE_TIME:
      return bson_date_text(bson_iter_date_time(&member));
    case BSON_TYPE_TIMESTAMP:
      bson_iter_timestamp(&member, &seconds, nullptr);
      return bson_date_text(std::int64_t{seconds} * 1'000);
    case BSON_TYPE_BINARY:
      return bson_binary_text(member);
    case BSON_TYPE_REGEX:
      return bson_iter_regex(&member, nullptr);
    case BSON_TYPE_NULL:
    case BSON_TYPE_UNDEFINED:
      return nullptr;
    default:
      return "(BSON type " + std::to_string(bson_iter_type(&member)) + ")";
  }
}

struct BsonReader {
  std::string_view left_out;
  std::size_t values = 0;

  Fields read(std::string_view document, bool is_array, std::size_t depth) {
    check_limit("a MongoDB document", depth, limits::kNesting);
    Fields all = is_array ? Fields::array() : Fields::object();
    bson_iter_t member;
    if (!begin_members(member, document)) return all;
    while (bson_iter_next(&member)) {
      check_limit("a MongoDB document", ++values, limits::kValues);
      const std::string name = bson_iter_key(&member);
      if (depth == 1 && !left_out.empty() && name == left_out) continue;
      const std::string_view inner = inner_document(member);
      (is_array ? all.emplace_back() : all[name]) =
          inner.empty() ? bson_scalar(member) : read(inner, BSON_ITER_HOLDS_ARRAY(&member), depth + 1);
    }
    return all;
  }
};

}  // namespace

Fields bson_fields(std::string_view document, std::string_view left_out) {
  return BsonReader{left_out}.read(document, false, 1);
}

std::string bson_first_name(std::string_view document) {
  bson_iter_t member;
  return begin_members(member, document) && bson_iter_next(&member) ? bson_iter_key(&member) : "";
}

std::vector<std::string_view> bson_documents_at(std::string_view document, const char* path) {
  std::vector<std::string_view> documents;
  bson_iter_t array, element;
  if (!find_member(array, document, path) || !begin_members(element, inner_document(array))) return documents;
  while (bson_iter_next(&element)) documents.push_back(inner_document(element));
  return documents;
}

std::string_view bson_document_at(std::string_view document, const char* path) {
  bson_iter_t member;
  return find_member(member, document, path) ? inner_document(member) : std::string_view();
}

std::int64_t bson_integer_at(std::string_view document, const char* path) {
  bson_iter_t member;
  return find_member(member, document, path) ? bson_iter_as_int64(&member) : 0;
}

std::string bson_of(const Fields& fields) {
  const std::string text = json_text(fields);
  return take_bson_bytes(
      bson_new_from_json(reinterpret_cast<const std::uint8_t*>(text.data()), std::ssize(text), nullptr));
}

std::string bson_joined(std::string_view document, std::string_view other,
                        const std::function<bool(const std::string&)>& keeps) {
  bson_t* const joined = bson_new();
  const auto append = [&](std::string_view from, bool keeps_all) {
    bson_iter_t member;
    if (!begin_members(member, from)) return;
    while (bson_iter_next(&member)) {
      if (keeps_all || keeps(bson_iter_key(&member))) bson_append_iter(joined, nullptr, 0, &member);
    }
  };
  append(document, true);
  append(other, !keeps);
  return take_bson_bytes(joined);
}

std::string bson_of_binary(const char* name, std::string_view bytes) {
  bson_t* const document = bson_new();
  bson_append_binary(document, name, -1, BSON_SUBTYPE_BINARY,
                     reinterpret_cast<const std::uint8_t*>(bytes.data()),
                     static_cast<std::uint32_t>(bytes.size()));
  return take_bson_bytes(document);
}

}  // namespace ackboard::trial
