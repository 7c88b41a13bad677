// A SQLite file whose clock and random numbers depend only on the test's seed.
#pragma once

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <random>
#include <string>

#include "tests/support/catch.hpp"

namespace ackboard::trial::end_state_test {

// The Unix time of a shop's first run. tests/CMakeLists.txt passes a seed for each date.
inline std::int64_t start_of_shop() {
  constexpr std::array<std::int64_t, 4> kTimes{
      1'805'107'271,  // 2027-03-15 10:41:11
      1'798'759'800,  // 2026-12-31 23:30:00
      1'798'761'630,  // 2027-01-01 00:00:30
      1'835'449'200,  // 2028-02-29 15:00:00
  };
  return kTimes.at(Catch::rngSeed() % kTimes.size());
}

class ShopDatabase : private sqlite3_vfs {
 public:
  explicit ShopDatabase(std::string path) : sqlite3_vfs(*sqlite3_vfs_find(nullptr)), path_(std::move(path)) {
    zName = path_.c_str();
    xCurrentTimeInt64 = read_clock;
    sqlite3_vfs_register(this, 0);
    REQUIRE(sqlite3_open_v2(zName, &database_, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, zName) ==
            SQLITE_OK);
    sqlite3_create_function(database_, "random", 0, SQLITE_UTF8, this, random_number, nullptr, nullptr);
    sqlite3_create_function(database_, "randomblob", 1, SQLITE_UTF8, this, random_blob, nullptr, nullptr);
  }
  ShopDatabase(const ShopDatabase&) = delete;
  ShopDatabase& operator=(const ShopDatabase&) = delete;
  ~ShopDatabase() {
    sqlite3_close(database_);
    sqlite3_vfs_unregister(this);
  }

  void execute(const std::string& sql) {
    const int status = sqlite3_exec(database_, sql.c_str(), nullptr, nullptr, nullptr);
    INFO(sql << ": " << sqlite3_errmsg(database_));
    REQUIRE(status == SQLITE_OK);
  }

  std::int64_t unix_time_s = start_of_shop();
  std::mt19937_64 random{Catch::rngSeed()};

 private:
  static int read_clock(sqlite3_vfs* self, sqlite3_int64* julian_ms) {
    constexpr std::int64_t kJulianMsOfEpoch = 210'866'760'000'000;
    *julian_ms = kJulianMsOfEpoch + 1000 * static_cast<ShopDatabase*>(self)->unix_time_s;
    return SQLITE_OK;
  }

  static std::uint64_t draw(sqlite3_context* call) {
    return static_cast<ShopDatabase*>(sqlite3_user_data(call))->random();
  }

  static void random_number(sqlite3_context* call, int /*count*/, sqlite3_value** /*arguments*/) {
    sqlite3_result_int64(call, static_cast<sqlite3_int64>(draw(call)));
  }

  static void random_blob(sqlite3_context* call, int /*count*/, sqlite3_value** arguments) {
    const int size = sqlite3_value_int(*arguments);
    std::string bytes(static_cast<std::size_t>(size), ' ');
    std::ranges::generate(bytes, [call] { return static_cast<char>(draw(call)); });
    sqlite3_result_blob(call, bytes.data(), size, SQLITE_TRANSIENT);
  }

  std::string path_;
  sqlite3* database_ = nullptr;
};

}  // namespace ackboard::trial::end_state_test
