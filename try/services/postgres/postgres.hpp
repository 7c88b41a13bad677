// PostgreSQL as a product for --database.
#pragma once

#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {

// The database of `--database temporary`.
inline constexpr const char* kTemporaryName = "ackboard_test";

extern const DatabaseKind kPostgres;

std::unique_ptr<Service> make_postgres_proxy(const ServiceContext& context);

}  // namespace ackboard::trial
