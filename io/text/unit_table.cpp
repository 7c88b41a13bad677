#include "io/text/unit_table.hpp"

#include "io/text/say.hpp"

namespace ackboard {
namespace {

using Use = UnitRow::Use;
using Rounding = QuantityRow::Rounding;

constexpr std::int64_t kMicrosecond = 1'000;
constexpr std::int64_t kMillisecond = 1'000 * kMicrosecond;
constexpr std::int64_t kSecond = 1'000 * kMillisecond;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::int64_t kHour = 60 * kMinute;
constexpr std::int64_t kDay = 24 * kHour;

// A unit is shown from where the next smaller one would round up to it: 999.6 ms is "1.00 s", not "1000 ms".
constexpr std::int64_t rounds_up_to(std::int64_t unit) { return unit - unit / 2'000; }

// Tables stay with seconds for long, because most goals are stated in them.
constexpr UnitRow kDurations[] = {
    {.name = "w", .scale = 7 * kDay, .use = Use::alias, .spellings = "week weeks"},
    {.name = "d", .scale = kDay, .shown_from = 2 * kDay, .only_whole = true, .spellings = "day days"},
    {.name = "h", .scale = kHour, .shown_from = kHour, .only_whole = true, .spellings = "hr hrs hour hours"},
    {.name = "min",
     .scale = kMinute,
     .shown_from = rounds_up_to(1'000 * kSecond),
     .only_whole = true,
     .spellings = "m mins minute minutes"},
    {.name = "s",
     .scale = kSecond,
     .shown_from = rounds_up_to(kSecond),
     .spellings = "sec secs second seconds"},
    {.name = "ms",
     .scale = kMillisecond,
     .shown_from = rounds_up_to(kMillisecond),
     .spellings = "msec msecs millis millisecond milliseconds"},
    {.name = "us",
     .scale = kMicrosecond,
     .shown_from = kMicrosecond,
     .spellings = "usec microsecond microseconds"},
    {.name = "\xC2\xB5s", .scale = kMicrosecond, .use = Use::alias},  // the micro sign
    {.name = "\xCE\xBCs", .scale = kMicrosecond, .use = Use::alias},  // the Greek letter mu
    {.name = "ns", .scale = 1, .shown_from = 1, .spellings = "nsec nanosecond nanoseconds"},
};

constexpr UnitRow kMemory[] = {
    {.name = "TiB", .scale = std::int64_t{1} << 40, .use = Use::alias, .spellings = "Ti"},
    {.name = "TB", .scale = 1'000'000'000'000, .use = Use::alias, .spellings = "terabyte terabytes"},
    {.name = "GiB", .scale = 1 << 30, .only_whole = true, .spellings = "Gi"},
    {.name = "GB",
     .scale = 1'000'000'000,
     .shown_from = rounds_up_to(1'000'000'000),
     .spellings = "gigabyte gigabytes"},
    {.name = "MiB", .scale = 1 << 20, .only_whole = true, .spellings = "Mi"},
    {.name = "MB",
     .scale = 1'000'000,
     .shown_from = rounds_up_to(1'000'000),
     .spellings = "megabyte megabytes"},
    {.name = "KiB", .scale = 1 << 10, .only_whole = true, .spellings = "Ki"},
    {.name = "KB", .scale = 1'000, .shown_from = 1'000, .spellings = "kilobyte kilobytes"},
    {.name = "B", .scale = 1, .shown_from = 1, .spellings = "byte bytes"},
};

constexpr UnitRow kCounts[] = {{.name = "", .scale = 1, .shown_from = 1}};

constexpr UnitRow kProcessors[] = {
    {.name = "", .scale = 1'000, .shown_from = 1},
    {.name = "m", .scale = 1, .use = Use::alias},  // millicores, as Kubernetes writes them
    {.name = "vCPU", .scale = 1'000, .use = Use::listed, .spellings = "vCPUs CPU CPUs core cores"},
};

constexpr UnitRow kMoney[] = {
    {.name = "USD", .scale = 1'000'000, .shown_from = 1, .spellings = "$ US$ dollar dollars"}};

constexpr UnitRow kRatios[] = {
    {.name = "", .scale = 1'000'000'000, .use = Use::alias},
    {.name = "%", .scale = 10'000'000, .shown_from = 1, .spellings = "percent"},
};

constexpr UnitRow kRates[] = {
    {.name = "/ms", .scale = 1'000'000'000, .use = Use::listed},
    {.name = "/s", .scale = 1'000'000, .shown_from = 1, .spellings = "rps qps tps Hz"},
    {.name = "/min", .scale = 1'000'000, .divisor = 60, .use = Use::listed, .spellings = "rpm"},
    {.name = "/h", .scale = 1'000'000, .divisor = 3'600, .use = Use::listed},
    {.name = "/d", .scale = 1'000'000, .divisor = 86'400, .use = Use::alias},
};

constexpr QuantityRow kCount{
    .noun = later("a count"),
    .expected = later("a whole number in digits, such as 2000"),
    .finest = "1",
    .zero = "0",
    .rounding = Rounding::none,
    .units = kCounts,
};

constexpr QuantityRow kDuration{
    .noun = later("a duration"),
    .expected = later("a number and a unit, such as \"150 ms\""),
    .finest = "1 ns",
    .zero = "0 s",
    .typical = 3 * kSecond,
    .rounding = Rounding::three_digits,
    .units = kDurations,
};

constexpr QuantityRow kMemorySize{
    .noun = later("an amount of memory"),
    .expected = later("a number and a unit, such as \"1 GB\""),
    .finest = "1 B",
    .zero = "0 B",
    .typical = 1'000'000'000,
    .rounding = Rounding::short_if_exact,
    .units = kMemory,
};

constexpr QuantityRow kProcessorShare{
    .noun = later("a number of processors"),
    .expected = later("a number, such as 2 or 0.5"),
    .finest = "0.001",
    .zero = "0",
    .rounding = Rounding::short_if_exact,
    .units = kProcessors,
};

constexpr QuantityRow kPrice{
    .noun = later("an amount of money"),
    .expected = later("a number and a currency, such as \"12 USD\""),
    .finest = "0.000001 USD",
    .zero = "0 USD",
    .typical = 1'000'000,
    .rounding = Rounding::cents,
    .units = kMoney,
};

constexpr QuantityRow kRatio{
    .noun = later("a ratio"),
    .expected = later("a percentage or a fraction, such as \"0.5%\" or 0.005"),
    .finest = "0.0000001%",
    .zero = "0%",
    .rounding = Rounding::short_if_exact,
    .units = kRatios,
};

constexpr QuantityRow kRate{
    .noun = later("a rate"),
    .expected = later("a number for each unit of time, such as \"200/s\""),
    .finest = "0.000001/s",
    .zero = "0/s",
    .typical = 1'000'000,
    .rounding = Rounding::short_if_exact,
    .units = kRates,
};

}  // namespace

const QuantityRow& quantity_row(Quantity quantity) {
  switch (quantity) {
    case Quantity::duration:
      return kDuration;
    case Quantity::memory:
      return kMemorySize;
    case Quantity::processors:
      return kProcessorShare;
    case Quantity::money:
      return kPrice;
    case Quantity::ratio:
      return kRatio;
    case Quantity::rate:
      return kRate;
    case Quantity::count:
      break;
  }
  return kCount;
}

}  // namespace ackboard
