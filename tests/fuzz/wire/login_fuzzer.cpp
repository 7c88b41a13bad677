// Gives the logins of the snapshot readers the packets of a server. The byte 0xF0 separates them.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/mysql/mysql_login.hpp"
#include "try/services/postgres/login.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  static const Url url("mysql://shop:a-test-password@127.0.0.1/test");
  const PostgresLogin postgres(url, "n");
  mysql::Login mysql(url, "test");
  while (!bytes.empty()) {
    const std::string_view packet = take_until(bytes, '\xF0');
    static_cast<void>(postgres.reply_to(packet));
    mysql.reply_to(packet);
  }
}

}  // namespace ackboard::trial
