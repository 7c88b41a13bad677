// What an infrastructure file says about SQS queues and their Lambda consumers, in the same terms for every
// format. Only the settings that are named here are ever read, so nothing else can be copied.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"

namespace ackboard::infra {

// The readers throw this at the first error. Its message never repeats a value of the file.
struct InputError {
  Problem problem;
  bool is_other_format = false;  // the text is well-formed, but no template, plan or state
};
[[noreturn]] void reject(Place place, std::string path, std::string message, std::string nearest = {});

// One setting of a resource.
struct Property {
  enum class State : std::uint8_t { absent, stated, unresolved };

  State state = State::absent;
  std::string text;    // the stated value, or "true" for a block whose presence is all that matters
  std::string path;    // "OrdersQueue.VisibilityTimeout"
  Place place;         // where the property stands, or its resource if the file omits it
  std::string remark;  // where a stated value came from, or why the value is unresolved

  [[nodiscard]] bool is_stated() const { return state == State::stated; }
  [[nodiscard]] bool is_unresolved() const { return state == State::unresolved; }
};

struct Resource {
  std::string id;    // a logical ID or a Terraform address; a description if the file does not define it
  std::string name;  // the same without resource types, to name a part and a file
  Place place;
};

struct Queue : Resource {
  Property fifo, visibility, retention, delay, redrive, max_receives, deduplicates_content,
      deduplication_scope;
  bool is_foreign = false;         // the file does not define it
  std::string dead_letter_arn;     // for following the link only
  Property dead_letter_retention;  // its path is empty if the dead-letter queue is not identified
};

struct Function : Resource {
  Property timeout, reserved_concurrency, async_dead_letters, capacity_provider, durable;
};

// An event source mapping.
struct Mapping : Resource {
  Queue queue;
  Function function;
  Property enabled, batch, window, reports_failures, max_concurrency, filter, pollers;
  std::vector<std::string> caveats;  // sentences about what the reader could not confirm
};

// Something that the file has and no scenario covers.
struct Skipped {
  std::string id;
  Place place;
  std::string reason;
};

// A resource that may read a queue, although no scenario has it as a consumer of that queue.
struct PossibleReader : Skipped {
  std::string queue;   // its ID; empty if it may be any queue
  std::string file{};  // empty if the reader is in the queue's own file
};

// The `queue` of a possible reader whose own file does not define its source.
inline constexpr const char* kOutsideQueue = "(outside)";

struct Infrastructure {
  std::string format;  // "cloudformation", "terraform-plan" or "terraform-state"
  bool is_from_cdk = false;
  std::vector<Mapping> mappings;
  std::vector<Resource> queues;  // all that the file defines
  std::vector<Skipped> skipped;
  std::vector<PossibleReader> possible_readers;
  std::set<std::string> dead_letter_targets;  // the IDs that dead-letter settings name
  std::map<std::string, std::string>
      nested_templates;  // the path or URL of each nested stack, by its ID; never shown
};

using Parameters = std::map<std::string, std::string>;

// Recognizes the format of the text and reads it. If `declared` is given, it collects the names of the
// template's parameters, and a parameter that the template lacks is no error.
Infrastructure read_infrastructure(std::string_view text, Parameters parameters,
                                   std::set<std::string>* declared = nullptr);
Infrastructure read_cloudformation(const Node& root, const Parameters& parameters);
Infrastructure read_terraform(const Node& root);

// ---- for the readers

// The member of that name. Null if there is none, if its value is null, or if `object` is null.
const Node* child(const Node* object, std::string_view name);

// A string, number or boolean as text. Empty for anything else, and for null.
std::string scalar_text(const Node* node);

std::vector<std::string> split_text(std::string_view text, std::string_view separator);

// The parts of an ARN. Both are empty if the text is not an ARN.
struct Arn {
  std::string service, name;
};
Arn parse_arn(std::string_view text);

// Lambda takes a function's name, ARN or partial ARN, each with or without an alias or version.
struct FunctionName {
  std::string name;
  bool is_qualified = false;
};
FunctionName parse_function_name(std::string_view text);

// Sets `redrive`, `max_receives` and `dead_letter_arn` from a redrive policy that is JSON in a string.
void read_redrive_text(const Property& policy, Queue& queue);

// A queue or function that the file does not define. `link` is the mapping's property that points to it, and
// every setting is unresolved for the reason in its `remark`.
Queue foreign_queue(const Resource& resource, const Property& link);
Function foreign_function(const Resource& resource, const Property& link);

// The caveat for a mapping that invokes an alias or a version.
std::string published_version_caveat(const Function& function);

}  // namespace ackboard::infra
