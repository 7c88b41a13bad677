// Stripe's objects and events, built from the descriptions in stripe_objects.json.
#pragma once

#include <vector>

#include "try/core/job_ids.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

struct StripeType {
  std::string name, path, prefix;  // "charge", "/v1/charges", "ch_"
  Fields blank;                    // a new object, without its ID
  std::string on_request{};        // a field that only `expand` includes
};

// Each returns nullptr if there is no such type.
const StripeType* stripe_type_named(const std::string& name);
const StripeType* stripe_type_at(const std::string& path);  // of a collection, or of anything in it
const StripeType* stripe_type_of_id(const std::string& id);
// Whether `expand` adds this member, with the objects that name their owner, as for a customer's
// subscriptions.
bool is_expandable_list(const std::string& type, const std::string& member);
// Sets `total_count` in each list that is a member of the object. The result of a list request has none.
void count_list_members(Fields& object);

std::vector<std::string> stripe_event_types();
// In these functions, `changes` is the value of --objects with the job's ID filled in.
Fields stripe_event(const std::string& type, const Fields& changes, JobId id);
// The event that Stripe sent earlier about the same object, without a new ID. Null if there is none.
Fields older_stripe_event(const Fields& event);
// The other events of the same purchase, without new IDs.
std::vector<Fields> sibling_stripe_events(const std::string& type, const Fields& changes, JobId id);
// A text of stripe_objects.json, such as "unrelated_type".
std::string stripe_fact(const std::string& path);
// A subscription item's plan, which older API versions have instead of its price.
Fields plan_of(const Fields& price);

// An object that exists before the consumer's first request.
struct GivenObject {
  Fields fields;
  bool is_assumed = false;  // only its ID is known, so its state is a guess
};

// The objects that an event or a message contains or names, and all that those name in turn.
std::vector<GivenObject> objects_behind(const Fields& payload, const Fields& changes, JobId id);

// Call this between runs. Returns true if time was skipped, so that new objects have other dates.
bool renew_stripe_dates();

}  // namespace ackboard::trial
