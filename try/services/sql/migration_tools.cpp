#include "try/services/sql/migration_tools.hpp"

#include <array>
#include <boost/algorithm/string.hpp>
#include <filesystem>
#include <regex>

#include "io/text/shell_words.hpp"
#include "io/text/spelling.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/sql/migration_files.hpp"
#include "try/services/sql/sql_file.hpp"

namespace ackboard::trial {
namespace {

// Each command names the trial's database, because a tool's own configuration may name another.
struct MigrationTool {
  std::string_view name;
  std::string_view text, path;  // it is known by a text in lower case, or else by a pattern of a path
  std::string_view command;
};

constexpr std::array kMigrationTools{
    MigrationTool{"goose", "+goose ", "", "goose -dir {folder} {goose} up"},
    MigrationTool{"dbmate", "migrate:up", "", R"(dbmate -u "$DATABASE_URL" -d {folder} --no-dump-schema up)"},
    MigrationTool{"Liquibase", "liquibase formatted sql", "",
                  "liquibase update --changelog-file={file} --url={jdbc} --username={user}"},
    MigrationTool{"Drizzle", "--> statement-breakpoint", "", "npx drizzle-kit migrate"},
    MigrationTool{"node-pg-migrate", "-- up migration", "", "npx node-pg-migrate up -m {folder}"},
    MigrationTool{"Prisma", "", R"(/migration\.sql$)", "npx prisma migrate deploy"},
    MigrationTool{"Flyway", "", R"((^|/)V[0-9][0-9._]*__[^/]*$)",
                  "flyway -url={jdbc} -user={user} -locations=filesystem:{folder} migrate"},
    MigrationTool{"golang-migrate", "", R"(\.up\.sql$)", R"(migrate -path {folder} -database {go_url} up)"}};

constexpr std::string_view kOnlyTheClient = " Ackboard only passes the files to the database's client.";

std::string command_of(const MigrationTool& tool, const std::filesystem::path& file, SqlDialect dialect) {
  const bool is_mysql = dialect == SqlDialect::mysql;
  const std::string go_address = "LOGIN@tcp($MYSQL_HOST:$MYSQL_PORT)/$MYSQL_DATABASE";
  const Variables values{
      {"{file}", ackboard::shell_word(file)},
      {"{folder}", ackboard::shell_word(file.has_parent_path() ? file.parent_path().string() : ".")},
      {"{goose}", is_mysql ? "mysql \"" + go_address + '"' : R"(postgres "$DATABASE_URL")"},
      {"{go_url}", is_mysql ? "\"mysql://" + go_address + '"' : R"("$DATABASE_URL")"},
      {"{jdbc}", is_mysql ? "jdbc:mysql://$MYSQL_HOST:$MYSQL_PORT/$MYSQL_DATABASE"
                          : "jdbc:postgresql://$PGHOST:$PGPORT/$PGDATABASE"},
      {"{user}", is_mysql ? "USER" : "$PGUSER"}};
  std::string command(tool.command);
  for (const auto& [placeholder, value] : values) boost::replace_all(command, placeholder, value);
  // These tools use lib/pq, which demands TLS by default.
  if (!is_mysql && (tool.name == "dbmate" || tool.name == "golang-migrate"))
    command.insert(0, "PGSSLMODE=disable ");
  return command;
}

bool needs_supabase(const std::string& path, const std::string& text) {
  return boost::contains(path, "supabase/") || boost::contains(text, "auth.users") ||
         boost::contains(text, "auth.uid()");
}

}  // namespace

std::string migration_tool_advice(const TrialOptions& options) {
  const DatabaseKind* const kind = database_kind_of(database_of(options));
  const SqlFiles files = sql_files_of(options.setting("migrate"), options.command_environment);
  if (kind == nullptr || files.paths.empty()) return "";
  std::string advice;
  for (const std::string& path : files.paths) {
    const SqlFile file(path, kind->dialect);
    if (!file.error().empty()) return "";
    if (!advice.empty()) continue;
    const std::string text = lower_case(file.sql);
    const auto* const tool = std::ranges::find_if(kMigrationTools, [&](const MigrationTool& each) {
      return each.text.empty() ? std::regex_search(path, std::regex(std::string(each.path)))
                               : boost::contains(text, each.text);
    });
    if (tool != kMigrationTools.end()) {
      advice = " These look like the files of " + std::string(tool->name) +
               ", so let that tool run them: --migrate " +
               ackboard::shell_word(command_of(*tool, path, kind->dialect));
    } else if (kind->dialect == SqlDialect::psql && needs_supabase(path, text)) {
      advice =
          " These look like the files of Supabase, which need its own schemas. Run `supabase start`, and use "
          "its database: --database postgres://postgres@127.0.0.1:54322/postgres --proxy "
          "SUPABASE_URL=http://127.0.0.1:54321 --migrate 'supabase migration up', with its password in "
          "PGPASSWORD";
    }
  }
  if (advice.empty())
    advice = " If a migration tool runs them in your project, give its command to --migrate";
  return std::string(kOnlyTheClient) + advice + ".";
}

}  // namespace ackboard::trial
