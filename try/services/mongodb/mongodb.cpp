#include "try/services/mongodb/mongodb.hpp"

#include <expected>

#include "try/services/mongodb/mongo_statement.hpp"
#include "try/services/sql/allowed_databases.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::string_view, 1> kMongoSchemes{"mongodb"};
constexpr std::array<std::string_view, 2> kMongoPrefixes{"MONGODB_", "MONGO_"};
constexpr std::array<std::string_view, 5> kMongoVariables{"DATABASE_URL", "MONGODB_URI", "MONGODB_URL",
                                                          "MONGO_URI", "MONGO_URL"};

std::expected<void, std::string> check_mongo_url(const DatabaseAddress& address) {
  const auto is_on = [&](const char* name) {
    return address.parameters.contains(name) && address.parameters.at(name) == "true";
  };
  if (address.scheme != kMongoSchemes.front() || is_on("tls") || is_on("ssl"))
    return std::unexpected(
        "Ackboard supports neither TLS nor mongodb+srv for MongoDB: use a local server, as in "
        "mongodb://127.0.0.1:27017/shop_test");
  if (address.name.empty())
    return std::unexpected(
        "--database needs the name of the database, as in mongodb://127.0.0.1:27017/shop_test");
  return {};
}

// A driver sends its handshake and its login to the server's own databases.
RequestCheck mongo_request_check(DatabaseRule rule) {
  return {[rule = std::move(rule)](std::string_view bytes) {
    CheckedRequest request{mongo_message_size(bytes)};
    if (request.size == 0) return request;
    const MongoMessage command(bytes.substr(0, request.size));
    const std::string name = text_at(command.fields, "$db");
    if (!is_among(name, " admin config local $external ") && !command.name.starts_with("sasl"))
      request.denial = rule(name).error_or("");
    // A pipeline or a bulk write can name yet another one.
    if (request.denial.empty() && is_among(command.name, " aggregate bulkWrite "))
      request.denial =
          check_sql_databases(mongo_statement(command, "", 0), SqlDialect::mysql, rule).error_or("");
    return request;
  }};
}

}  // namespace

const DatabaseKind kMongoDb{
    .schemes = kMongoSchemes,
    .default_port = 27017,
    .bypassing_parameters = {},
    .bypassing_variables = {},
    .variable_prefixes = kMongoPrefixes,
    .variables = kMongoVariables,
    .user_variable = "",
    .password_variable = "",
    .session_variables = [](const DatabaseAddress&, const Variables&) { return Variables(); },
    .check_client = []() -> std::expected<void, std::string> {
      return std::unexpected("an SQL database. For MongoDB, give a shell command that reads $MONGODB_URI");
    },
    .client_command = [](const DatabaseAddress&) { return std::string("false"); },
    .before_statement = " ",
    .before_file = " ",
    .make = make_mongo_proxy,
    .request_check = mongo_request_check,
    .check_url = check_mongo_url};

}  // namespace ackboard::trial
