// MySQL and MariaDB as a product for --database.
#pragma once

#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {

extern const DatabaseKind kMysql;

std::unique_ptr<Service> make_mysql_proxy(const ServiceContext& context);

}  // namespace ackboard::trial
