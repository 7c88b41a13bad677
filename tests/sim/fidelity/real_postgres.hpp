// Recordings of concurrent transactions in a real PostgreSQL. tests/recorders/record_postgres.py writes them.
#pragma once

namespace ackboard::real_postgres {

inline constexpr const char* kFile = "tests/data/real-postgres.json";

}  // namespace ackboard::real_postgres
