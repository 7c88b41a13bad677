#include "try/services/mock/response_file.hpp"

#include <boost/algorithm/string/join.hpp>

#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

using KnownNames = std::vector<std::string_view>;

bool is_header_name(std::string_view text) {
  return is_host_name(text);  // both consist of letters, digits, dots, hyphens and underscores
}

class ResponseReader {
 public:
  explicit ResponseReader(MockedHost& host) : host_(host) {}

  std::vector<Problem> read(const Node& root) {
    for (const Member& member : root.members) {
      if (member.name == "effect") {
        host_.effect = effect_in(member.value);
      } else if (member.name == "key_header" || member.name == "key_field") {
        (member.name == "key_header" ? host_.key_header : host_.key_field) = text_in(member.value);
      } else if (member.name == "idempotency_keys") {
        if (expect(member.value, Node::Kind::boolean)) host_.has_keys = member.value.boolean;
      } else if (member.name.find('/') != std::string::npos) {
        read_routes(member);
      } else {
        add(member.place,
            in_quotes(member.name) + R"( is neither a setting nor a request such as "GET /user")",
            nearest_name(member.name, KnownNames{"effect", "key_header", "key_field", "idempotency_keys"}));
      }
    }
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
    const KnownNames names{"none", "once", "at least once", "idempotent"};  // by ApiEffect
    const auto found = std::ranges::find(names, value.text);
    if (found != names.end()) return static_cast<ApiEffect>(found - names.begin());
    add(value.place, R"(an effect is "none", "once", "at least once" or "idempotent")",
        nearest_name(value.text, names));
    return std::nullopt;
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
    for (const auto& [name, place, value] : response.members) {
      if (name == "status") {
        if (value.kind != Node::Kind::integer || value.integer < 200 || value.integer > 599)
          add(value.place, "expected a status from 200 to 599");
        route.status = static_cast<int>(value.integer);
      } else if (name == "body") {
        route.is_json = value.kind != Node::Kind::string;
        route.body = route.is_json ? document_text(value) : value.text;
      } else if (name == "headers") {
        read_headers(route, value);
      } else if (name == "effect") {
        route.effect = effect_in(value);
      } else if (name == "contains") {
        route.contains = text_in(value);
      } else {
        add(place, "a response has no member " + in_quotes(name) + R"(; its content belongs in "body")",
            nearest_name(name, KnownNames{"status", "body", "headers", "effect", "contains"}));
      }
    }
    host_.routes.push_back(std::move(route));
  }

  void read_headers(MockRoute& route, const Node& headers) {
    constexpr std::size_t kLongestHeader = 8'000;
    if (!expect(headers, Node::Kind::object)) return;
    for (const Member& header : headers.members) {
      const std::string value = header.value.is_number() ? header.value.text : text_in(header.value);
      if (!is_header_name(header.name) || printable(value) != value || value.size() > kLongestHeader)
        add(header.place, "this is not a valid HTTP header");
      route.headers.emplace_back(header.name, value);
    }
  }

  MockedHost& host_;
  std::vector<Problem> problems_;
};

}  // namespace

std::vector<Problem> read_responses(const Node& document, MockedHost& host) {
  return ResponseReader(host).read(document);
}

std::string read_responses(const std::string& given, MockedHost& host) {
  const bool is_inline = given.starts_with('{');
  const std::string file = given.substr(given.starts_with('@') ? 1 : 0);
  const std::optional<std::string> text = is_inline ? given : read_whole_file(file);
  if (!text) return "cannot read the file " + file;
  if (text->size() > limits::kJsonOption.most)
    return LimitExceeded("the response file", limits::kJsonOption).what();
  ParsedDocument document = parse_document(as_utf8(*text));
  if (document.root && document.problems.empty()) document.problems = read_responses(*document.root, host);
  std::vector<std::string> errors;
  errors.reserve(document.problems.size());
  for (const Problem& problem : document.problems)
    errors.push_back((is_inline ? "" : file + ", ") + ackboard::place_text(problem.place) + ": " +
                     problem.message +
                     (problem.nearest.empty() ? "" : " (did you mean " + in_quotes(problem.nearest) + "?)"));
  return boost::join(errors, ". ");
}

}  // namespace ackboard::trial
