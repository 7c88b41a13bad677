// MongoDB as a product of --database.
#pragma once

#include "try/services/sql/database_kind.hpp"

namespace ackboard::trial {

extern const DatabaseKind kMongoDb;

std::unique_ptr<Service> make_mongo_proxy(const ServiceContext& context);

}  // namespace ackboard::trial
