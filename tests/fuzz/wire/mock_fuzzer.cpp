// Sends the same requests to the mock provider and to three hosts of --mock. Each request has three lines:
// its method and target, one header, and its body.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/core/limits.hpp"
#include "try/services/mock/api_objects.hpp"
#include "try/services/mock/response_file.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// mocked_host.cpp refers to this function, which a build without the library of `try` lacks.
[[gnu::weak]] void require_declared_option(std::string_view /*name*/) {
  require_property(false, "the fuzzer reads no option");
}

namespace {

constexpr JobId kFuzzedJob = 123'456'789;

HttpRequest take_request(std::string_view& bytes) {
  std::string_view start = take_until(bytes, '\n'), header = take_until(bytes, '\n');
  HttpRequest request;
  request.method = take_until(start, ' ');
  request.target = start.empty() ? "/" : start;
  const std::string_view name = take_until(header, ':');
  request.fields.emplace_back(name, header);
  request.body = take_until(bytes, '\n');
  check_json_limits("the body", request.body);  // as read_request() does
  return request;
}

MockedHost host_with_response_file() {
  MockedHost host{"shop.example"};
  auto file = read_responses(R"({"key_field": "metadata.order", "/orders**": {
      "body": {"id": "{new}", "all": "{created}", "text": "{path.2} of {request.user.name}"},
      "unique": "{request.order}", "headers": {"Location": "/orders/{request.order}"}}})");
  require_property(file.has_value(), "the response file is valid");
  host.file = std::move(*file);
  return host;
}

void check_host(const MockedHost& host, std::string_view bytes) {
  std::map<std::string, std::vector<double>> periods;
  const TermContext context{[](const std::string& text) { return with_ids_named(text, kFuzzedJob); },
                            periods};
  ProviderBook book;
  ApiObjects objects;
  while (!bytes.empty()) {
    const HttpRequest http = take_request(bytes);
    const bool names_job = (http.target + http.body).find(std::to_string(kFuzzedJob)) != std::string::npos;
    ApiCall call(host, http, Product::any, "", names_job);
    call.request.job = kFuzzedJob;
    require_property(call.writes() || call.request.key.empty(), "only a write has an idempotency key");
    static_cast<void>(call.terms(context));
    const ProviderAnswer answer =
        host.is_provider()
            ? book.answer(call.request)
            : book.answer(call.request, call.rules, [&] { return objects.execute(call, "1001"); });
    require_property(Fields::accept(answer.body), "a response is valid JSON");
    for (const auto& header : answer.headers)
      require_property(header.second.find_first_of("\r\n") == std::string::npos, "a header has one line");
  }
}

}  // namespace

void fuzz_wire(std::string_view bytes) {
  check_host({}, bytes);
  check_host({"api.example"}, bytes);
  check_host({"shop.myshopify.com"}, bytes);
  check_host(host_with_response_file(), bytes);
}

}  // namespace ackboard::trial
