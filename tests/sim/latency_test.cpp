// Latencies from percentiles, and called parts that fill up or answer 429.
#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "sim/random.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/endpoint_board.hpp"

namespace ackboard::testing::latency_test {
namespace {

using Catch::Contains;

constexpr std::size_t kSamples = 100'000;

Times sorted_draws(const decltype(Delay::percentiles)& percentiles) {
  const Delay delay{Delay::Shape::percentiles, percentiles.front(), percentiles};
  const Stream stream(1, 2, Purpose::test);
  Times times;
  std::uint64_t draws = 0;
  for (std::uint64_t job = 0; job < kSamples; ++job) times.push_back(draw_delay(delay, stream, {job}, draws));
  std::sort(times.begin(), times.end());
  return times;
}

// Whether that share of the samples lies below the time, within four standard deviations.
bool has_share_below(const Times& sorted, Duration time, double share) {
  const auto below =
      static_cast<double>(std::lower_bound(sorted.begin(), sorted.end(), time) - sorted.begin());
  return std::abs(below - share * kSamples) < 4 * std::sqrt(share * (1 - share) * kSamples);
}

bool is_near(Duration time, Duration expected) {
  return time > expected * 8 / 10 && time < expected * 12 / 10;
}

const std::string kSpread = R"({"p50": "150 ms", "p99": "1 s"})";
const std::string kManyJobs = R"("events": {"jobs": 2000, "arrivals": "every 20 s"}, )";

}  // namespace

TEST_CASE("two percentiles give a log-normal latency") {
  const Times times = sorted_draws({150ms, 0s, 0s, 0s, 1s});
  CHECK(has_share_below(times, 150ms, 0.5));
  CHECK(has_share_below(times, 1s, 0.99));
  // With sigma = ln(1000 / 150) / 2.3263, these are p1, p90 and p99.9.
  CHECK(has_share_below(times, 22'500us, 0.01));
  CHECK(has_share_below(times, 426'550us, 0.9));
  CHECK(has_share_below(times, 1'864ms, 0.999));
}

TEST_CASE("a latency meets every stated percentile, and never exceeds max") {
  const Times times = sorted_draws({10ms, 0s, 12ms, 0s, 1s, 2s, 30s});
  CHECK(has_share_below(times, 10ms, 0.5));
  CHECK(has_share_below(times, 12ms, 0.9));
  CHECK(has_share_below(times, 1s, 0.99));
  CHECK(has_share_below(times, 2s, 0.999));
  CHECK(times.back() == 30s);
  CHECK(sorted_draws({5ms, 0s, 0s, 0s, 5ms}) == Times(kSamples, 5ms));
}

TEST_CASE("latency draws are pinned, so that a seed means the same on every platform") {
  CHECK(sorted_draws({150ms, 0s, 0s, 0s, 1s})[kSamples / 2].count() == 149'950'622);
}

TEST_CASE("percentiles apply to a handler, a step, a provider and a round trip") {
  auto links = nlohmann::json::parse(kEndpointBoard)["links"];
  links[4]["rtt"] = nlohmann::json::parse(kSpread);
  const std::string patches[] = {
      with(kManyJobs + R"("endpoint": {"handling_time": )" + kSpread + "}"),
      with(kManyJobs + handler(R"({"step": "effect", "takes": )" + kSpread + R"(}, "ack")")),
      with(kManyJobs + handler(R"("call", "ack")") + R"(, "bank": {"handling_time": )" + kSpread + "}"),
      patched(with(kManyJobs + handler(R"("call", {"step": "effect", "takes": "0 s"}, "ack")") +
                   R"(, "bank": {"handling_time": "0 s"})"),
              R"({"links": )" + links.dump() + "}")};
  for (const std::string& patch : patches) {
    INFO(patch);
    const Run run = run_board(kEndpointBoard, patch);
    CHECK(is_near(run.time("latency_p50"), 150ms));
    CHECK(is_near(run.time("latency_p99"), 1s));
  }
}

TEST_CASE("latency_p999 is the latency of the 999th job in a thousand") {
  const auto p999 = [](int every) {
    return run_board(kEndpointBoard, with(kManyJobs + handler(R"("effect", "ack")"),
                                          R"({"kind": "slow", "part": "db", "by": "4 s", "every": )" +
                                              std::to_string(every) + "}"))
        .time("latency_p999");
  };
  CHECK(p999(1000) == 1s);
  CHECK(p999(600) == 5s);
}

TEST_CASE("requests above a part's concurrency wait in order") {
  const std::string jobs = R"("events": {"jobs": 4}, )";
  CHECK(run_board(kEndpointBoard, with(jobs + R"("db": {"concurrency": 3})")).moments(What::applied) ==
        Times{1s, 1s, 1s, 2s});
  const Run run =
      run_board(kEndpointBoard, with(jobs + handler(R"("call", "ack")") + R"(, "bank": {"concurrency": 1})"));
  CHECK(run.moments(What::applied) == Times{1s, 2s, 3s, 4s});
  CHECK(run.order(What::applied) == "p1 p2 p3 p4");
}

TEST_CASE("a waiting request is served although its caller has timed out and retried") {
  const Run run =
      run_board(kEndpointBoard, with(R"("events": {"jobs": 2}, "bank": {"concurrency": 1}, )" +
                                     handler(R"({"step": "call", "timeout": "1400 ms"}, "ack")")));
  CHECK(run.charged_twice() == "p2");
}

TEST_CASE("requests above a rate limit get 429, which is not stored under their key") {
  const Run run = run_board(
      kEndpointBoard, with(R"("events": {"jobs": 4}, "bank": {"product": "stripe", "rate_limit": "2/s"}, )" +
                           handler(R"({"step": "call", "key": "business_id"}, "ack")")));
  // The bucket has two tokens and gains one every 500 ms. The callers retry after 500 ms and 1 s more.
  CHECK(run.moments(What::throttled) == Times{0s, 0s, 500ms});
  CHECK(run.moments(What::work_begun) == Times{0s, 0s, 500ms, 1500ms});
  CHECK(run_board(kEndpointBoard, with(R"("events": {"jobs": 4}, "db": {"rate_limit": "3/s"})")).sent() ==
        "p1 p2 p3 p4 p4*");
}

TEST_CASE("latencies and limits that make no sense are errors that say why") {
  const auto errors = [](const std::string& latency) {
    return errors_of(kEndpointBoard, with(R"("bank": {"handling_time": )" + latency + "}"));
  };
  CHECK_THAT(errors(R"({"p99": "1 s", "max": "2 s"})"), Contains(R"(needs "p50")"));
  CHECK_THAT(errors(R"({"p50": "1 s"})"), Contains("at least one higher percentile"));
  CHECK_THAT(errors(R"({"p50": "1 s", "p99": "10 ms"})"), Contains("p99 cannot be less than p50"));
  CHECK_THAT(errors(R"({"p50": "0 s", "p99": "10 ms"})"), Contains("handling_time.p50"));
  CHECK_THAT(errors(R"({"p50": "1 s", "p98": "2 s"})"), Contains("p98"));
  CHECK_THAT(errors_of(std::string(kBoard), with(R"("payments": {"concurrency": 2})")),
             Contains("applies only to a provider that a worker calls"));
}

}  // namespace ackboard::testing::latency_test
