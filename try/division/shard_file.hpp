// The file in which a shard or a parallel copy hands on its result. Only the release that wrote it reads it.
#pragma once

#include <expected>

#include "try/division/shard.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {

struct ShardFile {
  std::uint32_t number = 1, count = 1;
  std::map<std::string, std::string>
      identity;          // what all shards of a trial have in common, by its name for people
  TrialOptions options;  // only those that the planner, the judge and the reports read
  std::string scenario_text, consumer_file;
  std::pair<std::string, std::string> replay;  // the command that repeats a fault, around the fault's name
  ShardResult result;
};

// Every text is masked, unless `secrets` is null.
std::string shard_file_text(ShardFile file, std::string_view version, const Secrets* secrets);
bool is_shard_file(std::string_view text);
// Parses a shard file that this version wrote. An error is a phrase that follows the file's name.
std::expected<ShardFile, std::string> read_shard_file(std::string_view text, std::string_view version);

// Addresses and paths may differ between machines, so they are no part of it.
std::map<std::string, std::string> identity_of(const TrialOptions& options);

}  // namespace ackboard::trial
