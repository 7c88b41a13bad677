#include "try/services/mock/response_file.hpp"

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <expected>

#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/limits.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {
namespace {

using KnownNames = std::vector<std::string_view>;

bool is_header_name(std::string_view text) {
  return is_host_name(text);  // both consist of letters, digits, dots, hyphens and underscores
}

KnownNames with_rule_names(KnownNames names) {
  names.insert(names.end(),
               {"effect", "key_header", "key_field", "key_argument", "idempotency_keys", "key_scope",
                "account_header", "key_lifetime", "key_length", "key_stores_errors", "unique", "adds",
                "on_changed_request", "on_duplicate", "on_error", "on_rate_limit", "on_decline", "on_busy"});
  return names;
}

// A place implies that the API has keys. A field is usually a reference that several routes share, and that
// is not compared with the other parameters.
void add_implied_rules(ApiRules& rules) {
  if (rules.has_keys || rules.key_places) rules.assumes_keys = rules.assumes_keys.value_or(false);
  if (!rules.key_places) return;
  rules.has_keys = true;
  // A field with an exact name wins over a header.
  std::stable_partition(rules.key_places->begin(), rules.key_places->end(), [](const KeyPlace& each) {
    return each.kind == KeyPlace::Kind::field && each.name.find('*') == std::string::npos;
  });
  if (std::ranges::count(*rules.key_places, KeyPlace::Kind::field, &KeyPlace::kind) == 0) return;
  rules.compares_requests = rules.compares_requests.value_or(false);
  rules.shares_keys = rules.shares_keys.value_or(false);
}

class ResponseReader {
 public:
  explicit ResponseReader(ApiFile& api) : api_(api) {}

  std::vector<Problem> read(const Node& root) {
    for (const Member& member : root.members) {
      if (member.name == "hosts") {
        api_.hosts = texts_in(member.value);
      } else if (member.name.find('/') != std::string::npos) {
        read_routes(member);
      } else if (!read_rule(member, api_.rules)) {
        add(member.place,
            in_quotes(member.name) + R"( is neither a setting nor a request such as "GET /user")",
            nearest_name(member.name, with_rule_names({})));
      }
    }
    add_implied_rules(api_.rules);
    return std::move(problems_);
  }

 private:
  void add(ackboard::Place place, std::string message, std::string nearest = "") {
    problems_.push_back({place, "", std::move(message), std::move(nearest)});
  }

  bool expect(const Node& value, Node::Kind kind) {
    if (value.kind != kind)
      add(value.place,
          "expected " + std::string(kind_text(kind)) + ", found " + std::string(kind_text(value.kind)));
    return value.kind == kind;
  }

  std::string text_in(const Node& value) { return expect(value, Node::Kind::string) ? value.text : ""; }

  std::optional<ApiEffect> effect_in(const Node& value) {
    if (value.kind == Node::Kind::boolean) return value.boolean ? ApiEffect::once : ApiEffect::none;
    const KnownNames names{"none", "once", "at least once", "idempotent",
                           "once unless interrupted"};  // by ApiEffect
    const auto found = std::ranges::find(names, value.text);
    if (found != names.end()) return static_cast<ApiEffect>(found - names.begin());
    add(value.place,
        R"(an effect is "none", "once", "once unless interrupted", "at least once" or "idempotent")",
        nearest_name(value.text, names));
    return std::nullopt;
  }

  std::vector<std::string> texts_in(const Node& value) {
    if (value.kind != Node::Kind::array) return {text_in(value)};
    std::vector<std::string> texts;
    for (const Node& each : value.items) texts.push_back(text_in(each));
    return texts;
  }

  void add_key_places(KeyPlace::Kind kind, const Node& names, ApiRules& rules) {
    for (const std::string& name : texts_in(names)) {
      if (!name.empty())
        (rules.key_places ? *rules.key_places : rules.key_places.emplace()).push_back({kind, name});
    }
  }

  std::chrono::seconds lifetime_in(const Node& value) {
    const std::chrono::nanoseconds time(parse_amount(Quantity::duration, value.text).value_or(0));
    if (time < std::chrono::seconds(1))
      add(value.place, R"(expected a time such as "90 s", "24 h" or "30 d")");
    return std::chrono::floor<std::chrono::seconds>(time);
  }

  // Returns false if the member is no rule about keys.
  bool read_key_rule(const std::string& name, const Node& value, ApiRules& rules) {
    const KnownNames places{"key_header", "key_field", "key_argument"};  // by KeyPlace::Kind
    if (const auto place = std::ranges::find(places, name); place != places.end()) {
      add_key_places(static_cast<KeyPlace::Kind>(place - places.begin()), value, rules);
    } else if (name == "idempotency_keys" && value.text == "assumed") {
      rules.has_keys = rules.assumes_keys = true;
    } else if (name == "idempotency_keys" || name == "key_stores_errors") {
      expect(value, Node::Kind::boolean);
      (name == "idempotency_keys" ? rules.has_keys : rules.key_stores_errors) = value.boolean;
    } else if (name == "key_scope") {
      if (value.text != "route" && value.text != "account")
        add(value.place, R"(a scope is "route" or "account")");
      rules.shares_keys = value.text == "account";
    } else if (name == "key_lifetime") {
      rules.key_lifetime = lifetime_in(value);
    } else if (name == "key_length") {
      if (value.kind != Node::Kind::integer || value.integer < 1)
        add(value.place, "expected a positive integer");
      rules.key_length = static_cast<std::size_t>(value.integer);
    } else if (name == "on_changed_request") {
      rules.compares_requests = value.kind == Node::Kind::object;
      if (value.kind == Node::Kind::object) rules.on_changed_request = response_in(value);
      if (value.kind != Node::Kind::object && value.text != "replay")
        add(value.place, R"(expected a response or "replay")");
    } else {
      return false;
    }
    return true;
  }

  // Returns false if the member is no rule.
  bool read_rule(const Member& member, ApiRules& rules) {
    const std::map<std::string, ErrorKind> errors{{"on_error", ErrorKind::unavailable},
                                                  {"on_rate_limit", ErrorKind::rate_limited},
                                                  {"on_decline", ErrorKind::declined},
                                                  {"on_busy", ErrorKind::in_progress}};
    const auto& [name, place, value] = member;
    if (name == "effect") {
      rules.effect = effect_in(value);
    } else if (name == "account_header") {
      rules.account_headers = texts_in(value);
    } else if (name == "unique") {
      rules.unique = text_in(value);
      if (!value.text.empty() && !boost::contains(value.text, "{request.") &&
          !boost::contains(value.text, "{path."))
        add(value.place, R"(expected a part of the request, such as "{request.order}" or "{path.2}")");
    } else if (name == "adds") {
      if (expect(value, Node::Kind::object)) rules.adds = document_text(value);
    } else if (name == "on_duplicate") {
      rules.on_duplicate = response_in(value);
    } else if (errors.contains(name)) {
      rules.errors[errors.at(name)] = response_in(value);
    } else {
      return read_key_rule(name, value, rules);
    }
    return true;
  }

  void read_routes(const Member& member) {
    const std::size_t slash = member.name.find('/');
    MockRoute route{member.name.substr(0, slash), member.name.substr(slash)};
    route.method.erase(route.method.find_last_not_of(' ') + 1);
    const KnownNames methods{"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"};
    if (!route.method.empty() && std::ranges::count(methods, route.method) == 0)
      add(member.place, R"(a request is a method and a path, such as "GET /user", or only a path)",
          nearest_name(route.method, methods));
    if (route.path.find('?') != std::string::npos)
      add(member.place, R"(a path has no query; to match one, use "contains")");
    if (route.path.find('{') != std::string::npos || route.path.find("/:") != std::string::npos)
      add(member.place, "write * for a part of the path that varies");
    if (member.value.kind != Node::Kind::array) return read_route(route, member.value);
    for (const Node& each : member.value.items) read_route(route, each);
  }

  void read_route(MockRoute route, const Node& response) {
    if (!expect(response, Node::Kind::object)) return;
    for (const Member& member : response.members) {
      if (member.name == "contains") {
        route.contains = text_in(member.value);
      } else if (member.name == "mutation") {
        route.mutations = texts_in(member.value);
      } else if (member.name == "when") {
        expect(member.value, Node::Kind::object);
        for (const Member& field : member.value.members)
          route.when[field.name] = plain_text(Fields::parse(document_text(field.value), nullptr, false));
      } else if (!read_rule(member, route.rules)) {
        read_response_member(member, route.response, with_rule_names({"contains", "mutation", "when"}));
      }
    }
    add_implied_rules(route.rules);
    api_.routes.push_back(std::move(route));
  }

  MockResponse response_in(const Node& value) {
    MockResponse response;
    for (const Member& member : value.members) read_response_member(member, response, {});
    if (expect(value, Node::Kind::object) && !response.is_given())
      add(value.place, R"(expected a "status" or a "body")");
    return response;
  }

  // `names` are the other members that the object can have.
  void read_response_member(const Member& member, MockResponse& response, KnownNames names) {
    const auto& [name, place, value] = member;
    if (name == "status") {
      if (value.kind != Node::Kind::integer || value.integer < 200 || value.integer > 599)
        add(value.place, "expected a status from 200 to 599");
      response.status = static_cast<int>(value.integer);
    } else if (name == "body") {
      response.is_json = value.kind != Node::Kind::string;
      response.body = response.is_json ? document_text(value) : value.text;
    } else if (name == "headers") {
      read_headers(response, value);
    } else {
      names.insert(names.begin(), {"status", "body", "headers"});
      add(place, "a response has no member " + in_quotes(name) + R"(; its content belongs in "body")",
          nearest_name(name, names));
    }
  }

  void read_headers(MockResponse& response, const Node& headers) {
    constexpr std::size_t kLongestHeader = 8'000;
    if (!expect(headers, Node::Kind::object)) return;
    for (const Member& header : headers.members) {
      const std::string value = header.value.is_number() ? header.value.text : text_in(header.value);
      if (!is_header_name(header.name) || printable(value) != value || value.size() > kLongestHeader)
        add(header.place, "this is not a valid HTTP header");
      response.headers.emplace_back(header.name, value);
    }
  }

  ApiFile& api_;
  std::vector<Problem> problems_;
};

}  // namespace

std::vector<Problem> read_responses(const Node& document, ApiFile& api) {
  return ResponseReader(api).read(document);
}

std::expected<ApiFile, std::string> read_responses(const std::string& given) {
  const bool is_inline = given.starts_with('{');
  const std::string file = given.substr(given.starts_with('@') ? 1 : 0);
  const std::optional<std::string> text = is_inline ? given : read_whole_file(file);
  if (!text) return std::unexpected("cannot read the file " + file);
  if (text->size() > limits::kJsonOption.most)
    return std::unexpected(LimitExceeded("the response file", limits::kJsonOption).what());
  const auto decoded = check_encoding(as_utf8(*text), is_inline ? "" : file);
  ParsedDocument document = decoded ? parse_document(*text) : ParsedDocument{std::nullopt, {decoded.error()}};
  ApiFile api;
  if (document.root && document.problems.empty()) document.problems = read_responses(*document.root, api);
  if (document.problems.empty()) return api;
  std::vector<std::string> errors;
  errors.reserve(document.problems.size());
  for (const Problem& problem : document.problems)
    errors.push_back((is_inline ? "" : file + ", ") + ackboard::place_text(problem.place) + ": " +
                     problem.message +
                     (problem.nearest.empty() ? "" : " (did you mean " + in_quotes(problem.nearest) + "?)"));
  return std::unexpected(boost::join(errors, ". "));
}

}  // namespace ackboard::trial
