// The mock provider's objects, and the requests that read them. object_changes.cpp has those that write.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <set>

#include "try/services/provider/provider_request.hpp"
#include "try/services/provider/stripe_objects.hpp"

namespace ackboard::trial {

class ObjectStore {
 public:
  // Copies share one counter, so that no ID occurs twice in a trial: consumers store IDs.
  explicit ObjectStore(std::uint32_t last_id) : last_id_(std::make_shared<std::uint32_t>(last_id)) {}

  // `objects` is called when a request first needs an object, because most consumers only create charges.
  void add_given(std::function<std::vector<GivenObject>()> objects) {
    pending_.push_back(std::move(objects));
  }
  ProviderAnswer execute(const ProviderRequest& request, const Fields& parameters);

 private:
  struct Stored {
    std::string collection;  // "/v1/charges"
    Fields fields;
    bool is_given = false;
    bool is_assumed = false;          // its state is a guess, so it accepts the first action of any kind
    std::set<std::string> actions{};  // that were applied to it
  };
  // "/v1/charges/ch_1/capture" has all four. An unknown API has no type and no action.
  struct Route {
    const StripeType* type = nullptr;
    std::string collection, id{}, action{};
  };
  struct Call {
    Route route;
    const Fields& parameters;
    Product product;

    [[nodiscard]] bool is_stripe() const { return product == Product::stripe; }
  };

  static Route route_of(const ProviderRequest& request);
  void load_given();
  Stored* find(const std::string& id, const std::string& collection = "");
  void expand(Fields& value, std::string_view path);
  Fields shown(Fields object, const Fields& parameters, const std::string& within = "");
  ProviderAnswer look_up(const Call& call);
  ProviderAnswer list(const Call& call, bool is_search);
  ProviderAnswer page_of(const std::vector<const Fields*>& objects, const Call& call, bool is_search);

  Stored& add(const std::string& collection, Fields fields, const std::string& prefix);
  Stored& find_or_assume(const StripeType& type, const std::string& id);
  ProviderAnswer changed(const Stored& object, const Call& call);
  ProviderAnswer change(const std::string& method, const Call& call);
  ProviderAnswer create_untyped(const std::string& collection, const Call& call);
  ProviderAnswer update_untyped(const std::string& path, const Call& call);
  ProviderAnswer create(const Call& call);
  ProviderAnswer update(Stored& object, const Call& call);
  ProviderAnswer remove(Stored& object, const Call& call);
  ProviderAnswer act(Stored& object, const Call& call);
  ProviderAnswer confirm(Stored& intent, const Call& call);
  ProviderAnswer refund(const Call& call);
  ProviderAnswer capture_paypal_order(const Call& call);
  ProviderAnswer preview(const Call& call);
  void assign_items(Fields& object, const std::string& list, const Fields& changes);
  void assign(Fields& object, const Call& call);

  std::deque<Stored> objects_;  // the oldest first
  std::vector<std::function<std::vector<GivenObject>()>> pending_;
  std::shared_ptr<std::uint32_t> last_id_;
};

ProviderAnswer no_such_object(const std::string& id);

}  // namespace ackboard::trial
