#include "try/sources/message/captured.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cctype>
#include <expected>
#include <format>

#include "io/text/nearest.hpp"
#include "io/text/percent_coding.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/database_address.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/json_path.hpp"
#include "try/sources/message/payload_format.hpp"

namespace ackboard::trial {
namespace {

using PathValues = std::map<std::string, std::string>;

constexpr std::size_t kIdDigits = 9;
// A shorter ID can equal an amount or a quantity, so it is replaced only in its own field.
constexpr std::size_t kShortestUniqueId = 6;
constexpr const char* kDecimalDigits = "0123456789";

// In an object around a named ID, these members belong to the same event or payment.
constexpr std::array kOwnIdMembers{"id",
                                   "_id",
                                   "uuid",
                                   "event_id",
                                   "eventId",
                                   "message_id",
                                   "messageId",
                                   "payment_intent",
                                   "latest_charge",
                                   "charge",
                                   "invoice",
                                   "balance_transaction"};

bool is_digit_at(const std::string& text, std::size_t at) {
  return at < text.size() && std::isdigit(static_cast<unsigned char>(text[at])) != 0;
}

bool is_hex_of_size(const std::string& text, std::size_t size) {
  return text.size() == size && boost::all(text, boost::is_xdigit());
}

// A template whose values have the form of `id`. Each `variant` gives other values.
std::string template_like(const std::string& id, char variant, bool keeps_length) {
  const bool is_uuid = std::ranges::count(id, '-') == 4 && is_hex_of_size(boost::erase_all_copy(id, "-"), 32);
  const bool is_number = id.find_first_not_of(kDecimalDigits) == id.npos;
  if (is_uuid || (is_hex_of_size(id, 24) && !is_number)) {
    std::string placeholder = is_uuid ? "{uuid}" : "{objectid}";
    if (variant == 0) return placeholder;
    std::string start = fill_template(placeholder, 0);
    start.front() = static_cast<char>('a' + variant % 6);
    return start.replace(start.size() - 1, 1, "{number}");
  }
  constexpr std::size_t kRandomEnding = 12;
  const auto ending =
      static_cast<std::size_t>(std::find_if_not(id.rbegin(), id.rend(), boost::is_alnum()) - id.rbegin());
  const std::string mark = variant == 0 ? "" : std::to_string(variant);
  const std::size_t without_digits = id.find_last_not_of(kDecimalDigits) + 1;
  if (id.size() >= kIdDigits + mark.size() &&
      (keeps_length || (ending >= kRandomEnding && id.size() - without_digits < ending)))
    return id.substr(0, id.size() - kIdDigits - mark.size()) + mark + "{number}";
  return id.substr(0, without_digits) + mark + "{number}";
}

// The IDs of the captured messages, each with its template.
class CapturedIds {
 public:
  explicit CapturedIds(bool keeps_length) : keeps_length_(keeps_length) {}

  // An integer has only two forms that fit into 32 bits, so it gets the second only if it `must_differ`.
  std::string add(const std::string& id, bool must_differ = true) {
    if (templates_.contains(id)) return templates_.at(id);
    const bool is_integer = !keeps_length_ && id.find_first_not_of(kDecimalDigits) == id.npos;
    const int last_variant = !is_integer ? 5 : must_differ ? 1 : 0;
    char variant = 0;
    const auto is_taken = [&](const auto& each) {
      return each.second == template_like(id, variant, keeps_length_);
    };
    while (variant < last_variant && std::ranges::any_of(templates_, is_taken)) ++variant;
    return templates_[id] = template_like(id, variant, keeps_length_);
  }

  void add_alias(const std::string& id, const std::string& its_template) {
    templates_.emplace(id, its_template);
  }

  // Replaces the longest ID at each position. In text, an ID is no part of a longer number.
  [[nodiscard]] std::string replaced_in(const std::string& text, bool is_bytes = false) const {
    std::string result;
    for (std::size_t at = 0; at < text.size();) {
      const auto is_here = [&](const auto& each) {
        const std::string& id = each.first;
        if (id.size() < kShortestUniqueId || text.compare(at, id.size(), id) != 0) return false;
        return is_bytes || !((is_digit_at(id, 0) && is_digit_at(text, at - 1)) ||
                             (is_digit_at(id, id.size() - 1) && is_digit_at(text, at + id.size())));
      };
      const auto found = std::find_if(templates_.rbegin(), templates_.rend(), is_here);
      const bool is_id = found != templates_.rend();
      result += is_id ? found->second : text.substr(at, 1);
      at += is_id ? found->first.size() : 1;
    }
    return result;
  }

 private:
  bool keeps_length_;
  std::map<std::string, std::string> templates_;
};

// The fields that a name in --id stands for: the one at that path, or those with that value.
std::vector<std::string> paths_named(const std::string& name, const PathValues& values) {
  if (values.contains(plain_path(name))) return {plain_path(name)};
  std::vector<std::string> paths;
  for (const auto& [path, value] : values) {
    if (value == name) paths.push_back(path);
  }
  return paths;
}

std::vector<std::string> with_enclosing_ids(std::vector<std::string> paths, const PathValues& values) {
  for (const std::string& named : std::vector(paths)) {
    for (std::size_t end = named.size(); end != named.npos;) {
      end = end == 0 ? named.npos : named.rfind('.', end - 1);
      for (const char* const member : kOwnIdMembers) {
        const std::string path = named.substr(0, end + 1) + member;
        if (values.contains(path) && !values.at(path).empty() && std::ranges::count(paths, path) == 0)
          paths.push_back(path);
      }
    }
  }
  return paths;
}

// "id, order.id and order.number": the shortest paths whose names look like those of IDs.
std::string likely_ids(const PathValues& values) {
  constexpr std::size_t kMost = 8;
  std::vector<std::string> paths;
  for (const auto& [path, value] : values) {
    if (boost::iends_with(path, "id") || boost::iends_with(path, "number")) paths.push_back(printable(path));
  }
  std::ranges::stable_sort(paths, {}, [](const std::string& path) { return std::ranges::count(path, '.'); });
  paths.resize(std::min(paths.size(), kMost));
  return paths.empty() ? "" : ". It has " + listed(paths);
}

std::string unknown_id_error(const std::string& name, const PathValues& values) {
  if (values.empty())
    return "--id: the payload is not JSON, so give the ID itself. It does not contain " + in_quotes(name);
  std::vector<std::string_view> paths;
  for (const auto& each : values) paths.push_back(each.first);
  std::string nearest = nearest_name(name, paths);
  for (const std::string_view path : paths) {
    if (path.ends_with("." + name)) nearest = path;
  }
  return "--id: the payload has no string or integer at " + in_quotes(name) +
         (nearest.empty() ? likely_ids(values) : ". Did you mean " + in_quotes(nearest) + "?");
}

std::expected<void, std::string> make_json_template(std::string& json, const std::vector<std::string>& named,
                                                    CapturedIds& ids, bool is_older) {
  const PathValues values = values_by_path(json);
  std::map<std::size_t, std::string, std::greater<>> short_ids;  // by offset
  for (const std::string& path : with_enclosing_ids(named, values)) {
    if (!values.contains(path)) continue;
    const std::string& id = values.at(path);
    const std::string its_template = ids.add(id, is_older || std::ranges::count(named, path) > 0),
                      escaped = boost::replace_all_copy(id, "/", "\\/");
    ids.add_alias(escaped, boost::replace_all_copy(its_template, "/", "\\/"));
    if (id.size() >= kShortestUniqueId && (boost::contains(json, id) || boost::contains(json, escaped)))
      continue;
    const std::optional<std::size_t> offset = offset_of_value(json, path);
    if (!offset)
      return std::unexpected("--id: cannot replace the value of " + in_quotes(path) +
                             ", which is empty or has escapes");
    short_ids[*offset] = id;
  }
  std::string rest;
  for (const auto& [offset, id] : short_ids) {
    rest.insert(0, ids.add(id) + ids.replaced_in(with_literal_braces(json.substr(offset + id.size()))));
    json.resize(offset);
  }
  json = ids.replaced_in(with_literal_braces(json)) + rest;
  return {};
}

// The JSON texts that a message carries in Base64, as a push of Pub/Sub does, by their paths.
PathValues encoded_documents(const std::string& json) {
  PathValues documents;
  for (const auto& [path, value] : values_by_path(json)) {
    const std::string text = bytes_of_base64(value);
    if (base64_of(text) == value && !values_by_path(text).empty()) documents[path] = text;
  }
  return documents;
}

PathValues values_with_encoded(const std::string& json) {
  PathValues values = values_by_path(json);
  for (const auto& [path, text] : encoded_documents(json)) {
    for (const auto& [inner, value] : values_by_path(text)) values[(path + ".").append(inner)] = value;
  }
  return values;
}

std::expected<void, std::string> make_message_template(std::string& json,
                                                       const std::vector<std::string>& named,
                                                       CapturedIds& ids, bool is_older) {
  PathValues documents = encoded_documents(json);
  auto made = make_json_template(json, named, ids, is_older);
  for (auto& [path, text] : documents) {
    std::vector<std::string> inner;
    for (const std::string& each : named) {
      if (each.starts_with(path + ".")) inner.push_back(each.substr(path.size() + 1));
    }
    const std::string encoded = base64_of(text);
    if (made) made = make_json_template(text, inner, ids, is_older);
    if (!has_id_placeholder(text)) continue;
    for (const std::string& form : {encoded, boost::replace_all_copy(encoded, "/", "\\/"),
                                    boost::replace_all_copy(encoded, "=", "\\u003d")})
      boost::replace_all(json, form, std::string(kBase64Start).append(text).append(kBase64End));
  }
  return made;
}

// Returns the template of the first ID.
std::expected<std::string, std::string> expand_json_ids(TrialOptions& options,
                                                        const std::vector<std::string>& names,
                                                        CapturedIds& ids) {
  std::string &payload = options.settings["payload"], &older = options.settings["older"];
  const PathValues values = values_with_encoded(payload), older_values = values_with_encoded(older);
  std::vector<std::string> paths;
  for (const std::string& name : names) {
    const std::vector<std::string> found = paths_named(name, values);
    if (found.empty()) return std::unexpected(unknown_id_error(name, values));
    if (found.size() > 1 && name.size() < kShortestUniqueId)
      return std::unexpected(std::format("--id: several fields have the value {}. Name one of {}",
                                         in_quotes(name), printable(listed(found))));
    paths.insert(paths.end(), found.begin(), found.end());
  }
  std::string first = ids.add(values.at(paths.front()));
  if (const auto made = make_message_template(payload, paths, ids, false); !made)
    return std::unexpected(made.error());
  if (older.empty() || (older_values.empty() && has_id_placeholder(older))) return first;
  // The older message may have been captured for another payment.
  for (const std::string& path : paths) {
    if (!older_values.contains(path)) continue;
    if (has_id_placeholder(older_values.at(path))) return first;
    ids.add_alias(older_values.at(path), ids.add(values.at(path)));
  }
  return make_message_template(older, paths, ids, true).transform([&] { return first; });
}

// Of the XML elements with one name, the outermost belongs to the document's own object.
std::vector<TextField> outermost_fields_of(const std::string& text) {
  std::vector<TextField> fields = text_fields_of(text);
  std::map<std::string, std::pair<int, std::size_t>> outermost;  // the depth and the offset
  int depth = 0;
  for (std::size_t at = 0; const TextField& field : fields) {
    for (; at < field.offset; ++at) {
      if (text[at] == '<' && std::isalpha(static_cast<unsigned char>(text[at + 1])) != 0) ++depth;
      if (text.compare(at, 2, "</") == 0 || text.compare(at, 2, "/>") == 0) --depth;
    }
    auto& best = outermost.try_emplace(field.name, depth, field.offset).first->second;
    best = std::min(best, std::pair(depth, field.offset));
  }
  std::erase_if(fields, [&](const TextField& each) { return outermost.at(each.name).second != each.offset; });
  return fields;
}

// A short or escaped value changes only in the fields with its name. `templates` is by the name of a field.
std::string text_template(const std::string& text, const PathValues& templates, const CapturedIds& ids,
                          bool is_bytes) {
  std::string result;
  std::size_t copied = 0;
  for (const TextField& field : outermost_fields_of(text)) {
    if (!templates.contains(field.name) || field.offset < copied) continue;
    std::string value = templates.at(field.name);
    if (payload_format(text) == PayloadFormat::form)
      value =
          boost::replace_all_copy(boost::replace_all_copy(percent_encoded(value), "%7B", "{"), "%7D", "}");
    result += ids.replaced_in(with_literal_braces(text.substr(copied, field.offset - copied))) + value;
    copied = field.offset + field.size;
  }
  return result + ids.replaced_in(with_literal_braces(text.substr(copied)), is_bytes);
}

// The value of each name in a form or an XML document.
PathValues text_values_of(const std::string& text) {
  PathValues values;
  const bool is_form = payload_format(text) == PayloadFormat::form;
  for (const TextField& field : outermost_fields_of(text)) {
    const std::string value = text.substr(field.offset, field.size);
    values.emplace(field.name, is_form ? percent_decoded(boost::replace_all_copy(value, "+", " ")) : value);
  }
  return values;
}

std::expected<void, std::string> check_literal_id(const std::string& id, const std::string& payload,
                                                  bool is_bytes) {
  const std::size_t shortest = is_bytes ? kIdDigits : kShortestUniqueId;
  const PathValues values = text_values_of(payload);
  const auto is_part_of_name = [&](const auto& field) {
    return id.find_first_of(kDecimalDigits) == id.npos && boost::contains(field.first, id);
  };
  const bool is_found = boost::contains(payload, id) && std::ranges::none_of(values, is_part_of_name);
  // In broken JSON, a word without digits is the name of a field.
  if (const auto checked = check_json_syntax(payload);
      !checked && (!is_found || id.size() < shortest || id.find_first_of(kDecimalDigits) == id.npos))
    return std::unexpected("the payload " + checked.error());
  if (!is_found) return std::unexpected(unknown_id_error(id, values));
  if (id.size() >= shortest) return {};
  return std::unexpected(std::format("--id: in a {}, the ID must be text of at least {} characters",
                                     is_bytes ? "binary payload" : "payload that is not JSON", shortest));
}

// Returns the template of the first ID. An ID keeps its length, because a binary format stores that too.
std::expected<std::string, std::string> expand_text_ids(TrialOptions& options,
                                                        const std::vector<std::string>& names,
                                                        CapturedIds& ids) {
  const bool is_bytes = has_binary_payload(options);
  const PathValues values = text_values_of(options.setting("payload"));
  PathValues templates;
  std::string first;
  for (const std::string& name : names) {
    if (values.contains(name)) {
      templates[name] = ids.add(values.at(name));
    } else if (const auto checked = check_literal_id(name, options.setting("payload"), is_bytes); !checked) {
      return std::unexpected(checked.error());
    }
    const std::string its_template = values.contains(name) ? templates.at(name) : ids.add(name);
    if (first.empty()) first = its_template;
  }
  for (const char* const option : {"payload", "older"})
    options.settings[option] = text_template(options.setting(option), templates, ids, is_bytes);
  return first;
}

}  // namespace

std::string with_literal_braces(std::string text) {
  for (const std::string name : {"id}", "number}", "uuid}", "objectid}", "base64}", "/base64}"})
    boost::replace_all(text, "{" + name, "{0x7b}" + name);
  return text;
}

std::expected<void, std::string> expand_captured_ids(TrialOptions& options) {
  const std::string given = std::exchange(options.settings["id"], "");
  if (given.empty()) return {};
  if (options.setting("payload").empty())
    return std::unexpected("--id names the ID in your own message: add --payload @FILE");
  std::vector<std::string> names;
  boost::split(names, given, boost::is_any_of(","));
  for (std::string& name : names) boost::trim(name);
  const bool is_json = !values_by_path(options.setting("payload")).empty();
  CapturedIds ids(!is_json);
  const auto first = (is_json ? expand_json_ids : expand_text_ids)(options, names, ids);
  if (!first) return std::unexpected(first.error());
  if (!options.setting("kafka").empty() && options.setting("message").empty())
    options.add_pair("message", "key={id}");
  options.with_placeholders = [ids, first = *first](const std::string& text) {
    return ids.replaced_in(boost::replace_all_copy(text, "{id}", first));
  };
  for (const char* const option : {"setup", "enqueue", "headers", "signed", "objects", "message", "webhook"})
    options.settings[option] = options.with_placeholders(options.setting(option));
  return {};
}

std::expected<void, std::string> check_payment_ids(const TrialOptions& options) {
  const std::string payload = options.setting("payload"), older = options.setting("older");
  for (const auto& [subject, text] : {std::pair("the payload ", payload), std::pair("--older ", older)}) {
    if (const auto checked = check_json_syntax(text); !checked && !has_id_placeholder(text))
      return std::unexpected(subject + checked.error());
  }
  PathValues values = values_with_encoded(payload);
  values.merge(text_values_of(payload));
  if (!payload.empty() && !has_id_placeholder(payload))
    return std::unexpected(
        "the payload has no payment ID. Put {id}, {number} or {uuid} where the ID belongs, or " +
        (values.empty() ? "give the ID that it contains with --id"
                        : "name its field with --id" + likely_ids(values)));
  if (!older.empty() && !has_id_placeholder(older))
    return std::unexpected(
        "--older has no payment ID: put {id}, {number} or {uuid} where the ID belongs, or name its field "
        "with --id");
  return {};
}

}  // namespace ackboard::trial
