// Tests the verdict of a trial that has lost its clock, and the servers and programs that must not stop it.
#include "try/core/judge/lost_clock.hpp"

#include <cstring>

#include "tests/try/sqlite_shop.hpp"
#include "try/division/parallel.hpp"
#include "try/process/clock/go_file.hpp"
#include "try/process/pending_responses.hpp"
#include "try/process/thread_call.hpp"
#include "try/services/stateless_servers.hpp"

namespace ackboard::trial::lost_clock_test {

using end_state_test::Shop;
using Basis = StatelessServers::Basis;

constexpr const char* kCredit = "insert into credits values ('{id}', 999)";

bool mentions(const std::vector<std::string>& texts, const std::string& part) {
  return std::ranges::any_of(texts, [&](const std::string& each) { return each.find(part) != each.npos; });
}

TEST_CASE("without the clock that a trial expected, only missing work is inconclusive", "[state]") {
  Shop shop({"create table credits(id, amount)", kCredit});
  Traits& traits = shop.history.traits;
  SECTION("a loss") {
    REQUIRE(shop.after_waiting("").outcome == Outcome::lost);
    traits.lost_clock = "it is a test";
    traits.other_servers = {"127.0.0.1:9000"};
    CHECK(shop.row().outcome == Outcome::inconclusive);
    CHECK(mentions(shop.answer().notes, "because it is a test"));
    CHECK(mentions(advice_for(shop.answer()), "--stateless 127.0.0.1:9000"));
  }
  SECTION("a run that did not become idle") {
    shop.after_waiting("");
    Run& run = shop.history.runs.back();
    run.lost_clock = "node did not become idle";
    CHECK(shop.row().outcome == Outcome::inconclusive);
    run.horizon = Timeouts::kHorizon;
    CHECK(shop.row().outcome == Outcome::lost);
  }
  SECTION("a duplicate") {
    traits.lost_clock = "it is a test";
    shop.after_repeat();
    CHECK(shop.row().outcome == Outcome::twice);
    CHECK(mentions(shop.answer().notes, "because it is a test"));
  }
}

TEST_CASE("without the clock, a stored retry prevents a pass", "[state]") {
  Shop shop(
      {"create table credits(id, amount); create table retries(id, run_at)", kCredit, "", "not retries"});
  shop.after(kCredit + std::string("; insert into retries values ('{id}', datetime('now', '+5 minutes'))"));
  shop.history.runs.back().end = RunEnd::finished;
  REQUIRE(shop.status() == ExitStatus::all_met);
  SECTION("for the whole trial") { shop.history.traits.lost_clock = "it is a test"; }
  SECTION("for one run") { shop.history.runs.back().lost_clock = "node did not become idle"; }
  CHECK(shop.status() == ExitStatus::inconclusive);
  CHECK(mentions(advice_for(shop.answer()), "--wait 6min"));
  shop.options.settings["horizon"] = "1min";
  CHECK(shop.status() == ExitStatus::all_met);
}

TEST_CASE("a second log row with an expiry is no retry", "[state]") {
  const std::string log = "; insert into log values ('{id}', datetime('now', '+1 hour'))";
  Shop shop({"create table credits(id, amount); create table log(id, expires_at)", kCredit + log});
  shop.after(kCredit + log + log);
  REQUIRE_FALSE(work_left_in_stores(shop.history, shop.history.runs.back()).empty());
  CHECK(stored_retries(shop.history, shop.history.runs.back()).empty());
}

TEST_CASE("without the clock, an effect of the contract may still come", "[state]") {
  Shop shop({.schema = "create table credits(id, amount); create table mails(id)",
             .handler = kCredit,
             .contract = R"({"effects": {"mails": 1}})"});
  REQUIRE(shop.answer().wrong_effects.size() == 1);
  shop.history.traits.lost_clock = "it is a test";
  CHECK(shop.answer().wrong_effects.empty());
  CHECK(shop.answer().doubts.size() == 1);
}

TEST_CASE("a suggested --wait outlasts the lease", "[state]") {
  Shop shop({"create table credits(id, amount); create table claims(id, until)", kCredit});
  shop.history.traits.lost_clock = "it is a test";
  shop.after_waiting("insert into claims values ('{id}', datetime('now', '+10 minutes'))");
  Run& run = shop.history.runs.back();
  run.waited = std::chrono::seconds(30);
  CHECK(mentions(advice_for(shop.answer()), "--wait 12min"));
  run.lease_in_queue = std::chrono::hours(1);
  CHECK(mentions(advice_for(shop.answer()), "--wait 67min"));
}

TEST_CASE("telemetry and the servers of --stateless hold no state", "[state]") {
  TrialOptions options;
  options.settings["stateless"] = "localhost:9001, flags.test,logs.test:9005";
  options.environment = {{"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://localhost:9002/v1/traces"},
                         {"SENTRY_DSN", "https://key@errors.test/1"},
                         {"JAEGER_ENDPOINT", "https://gateway.test:9004"},
                         {"INVENTORY", "localhost:8125"},
                         {"OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:9003/otel"},
                         {"BILLING_URL", "http://127.0.0.1:9003/billing"},
                         {"DD_TRACE_AGENT_URL", "unix:///agent/apm.socket"}};
  StatelessServers servers(options);
  const auto basis = [&](std::uint16_t port) {
    return servers.basis_of("", port, [](const std::string& host) { return host == "localhost"; });
  };
  CHECK(basis(9001) == Basis::option);
  CHECK(basis(9002) == Basis::telemetry);
  CHECK(basis(4318) == Basis::telemetry);
  CHECK(basis(9003) == Basis::none);
  CHECK(basis(9004) == Basis::none);
  CHECK(basis(8125) == Basis::none);
  CHECK_FALSE(servers.has_host("gateway.test"));
  CHECK(servers.has_request("logs.test", {"POST", "/", "", {{"Host", "logs.test:9005"}}}));
  CHECK_FALSE(servers.has_request("logs.test", {"POST", "/", "", {{"Host", "logs.test"}}}));
  CHECK(servers.basis_of_socket("/agent/apm.socket") != Basis::none);
  CHECK(servers.basis_of_socket("/agent/other.socket") == Basis::none);
  CHECK_FALSE(servers.has_host("errors.test"));
  CHECK(servers.has_host("flags.test"));
  CHECK(servers.has_host("o1.ingest.de.sentry.io"));
  CHECK_FALSE(servers.has_host("api.datadoghq.com"));
  CHECK(servers.has_request("flags.test", {"POST", "/", "", {}}));
  CHECK(servers.has_request("a.test", {"POST", "/api/1/envelope/?sentry_version=7&sentry_key=k", "", {}}));
  CHECK(servers.has_request("a.test", {"POST", "/", "", {{"user-agent", "OTel-OTLP-Exporter-Python/1.2"}}}));
  CHECK_FALSE(servers.has_request("errors.test", {"POST", "/v1/metrics", "", {}}));
  CHECK_FALSE(servers.has_request("a.test", {"POST", "/api/v2/envelope/", "", {}}));

  CHECK(check_stateless_option(options).has_value());
  for (const char* const wrong : {"localhost", "http://a.test:80", "a.test:0", "a.test:1/path", ":80"}) {
    options.settings["stateless"] = wrong;
    CHECK_FALSE(check_stateless_option(options).has_value());
  }
}

TEST_CASE("only a long trial whose copies keep the clock suggests --parallel", "[state]") {
  Shop shop({"create table credits(id, amount)", kCredit});
  shop.after(kCredit);
  const auto note = [&](int seconds, unsigned cores) {
    return parallel_suggestion(shop.options, shop.answer(), std::chrono::seconds(seconds), cores);
  };
  CHECK(note(200, 2).empty());
  shop.options.settings["database"] = "temporary";
  CHECK(mentions({note(200, 16)}, "--parallel 4"));
  CHECK(note(20, 2).empty());
  CHECK(note(200, 1).empty());
  shop.after_repeat();
  CHECK(note(200, 2).empty());
}

TEST_CASE("the clock waits for a response, but not for long", "[state]") {
  CHECK(may_get_response({true, Millis(5'000), Millis(5'000)}));
  CHECK(may_get_response({false, Millis(1'000), Millis(1'004)}));
  CHECK_FALSE(may_get_response({false, Millis(8), Millis(4)}));
  CHECK_FALSE(may_get_response({false, Millis(2'000), Millis(9'000)}));
  CHECK(may_get_response({false, Millis(500), Millis(500)}));
}

TEST_CASE("a Go program is known by its note or by its sections", "[state]") {
  using namespace std::string_literals;
  std::string image = "\177ELF\2"s + std::string(100'000, '\0');
  const auto is_go = [&] {
    return is_go_image([&](void* bytes, std::size_t size, std::uint64_t offset) {
      return image.copy(static_cast<char*>(bytes), size, offset);
    });
  };
  const auto put = [&](std::size_t offset, auto value) { std::memcpy(&image[offset], &value, sizeof value); };
  put(0x28, std::uint64_t{50'000});
  put(0x3a, std::uint16_t{64});
  put(0x3e, std::uint16_t{2});
  put(50'000 + 2 * 64 + 0x18, std::uint64_t{90'000});
  image.replace(60'000, 10, ".noptrdata");
  CHECK_FALSE(is_go());
  SECTION("sections") { image.replace(90'020, 10, ".noptrdata"); }
  SECTION("a note across two reads") { image.replace(4'092, 8, "\4\0\0\0Go\0\0"s); }
  CHECK(is_go());
}

TEST_CASE("a thread that runs is in no system call", "[state]") {
  CHECK(parse_thread_call("7 0x10 0x1 0xffffffff 0x0 0x0 0x0 0x7ffc 0x7f00\n").at(3) == 0xffffffff);
  CHECK(number_of_call(parse_thread_call("0 0x3 0x1 0x1 0x0 0x0 0x0 0x7ffc 0x7f00\n")) == 0);
  CHECK(number_of_call(parse_thread_call("running\n")) == -1);
  CHECK(number_of_call(parse_thread_call("-1 0x7ffc 0x7f00\n")) == -1);
}

}  // namespace ackboard::trial::lost_clock_test
