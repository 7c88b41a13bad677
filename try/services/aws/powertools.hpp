// The idempotency records of Powertools for AWS Lambda. Their keys are hashes, so only the order of requests
// ties one to its payment. A finished record is the library's own data, and one in progress is a lease.
//
// Source: DynamoDBPersistenceLayer in @aws-lambda-powertools/idempotency 2.35.
#pragma once

#include "try/live/table.hpp"
#include "try/services/aws/aws_call.hpp"

namespace ackboard::trial {

inline constexpr const char* kPowertoolsLeases = "powertools:lease";

class PowertoolsRecords {
 public:
  // Call this for each request. `payment` is a guess unless the request names it, and 0 if there is none.
  void note_call(const AwsCall& call, int process, JobId payment, bool is_named);
  // Returns whether the item is a record of this trial, and adds it to `leases` if it is in progress.
  bool take_record(const std::string& table, const Fields& item, TableWriter& leases) const;

 private:
  struct Layout {
    std::string status;  // the attribute's name
    std::vector<std::string> key;
    std::map<std::string, JobId> owners;  // by the key's values
  };
  std::map<std::string, Layout> tables_;
  std::map<int, JobId*> unconfirmed_;  // the owner of each process's latest record
};

}  // namespace ackboard::trial
