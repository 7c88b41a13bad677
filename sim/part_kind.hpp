// What a kind of part is: a declaration, and how it behaves in a run.
#pragma once

#include <any>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "sim/catalog.hpp"
#include "sim/ids.hpp"
#include "sim/sentence.hpp"
#include "sim/state_hasher.hpp"

namespace ackboard {

class Board;
struct Event;
struct Machine;

// What a part does on a board; decides which links it may have.
enum class Role : std::uint8_t {
  publisher,
  broker,
  consumer,   // runs a handler
  store,      // a database or cache that handlers use
  called,     // somebody else's system that handlers call
  relay,      // reads the outbox of a database, and publishes what lies there
  scheduler,  // scans for jobs and publishes them again
};

// What people call the effect that a kind of consumer has: "job 4 was charged", "the first charge".
struct EffectWords {
  std::string_view done = "applied";
  std::string_view noun = "effect";
};

template <class... Arguments>
void do_nothing(Arguments... /*ignored*/) {}

// Make one with part_kind(), or with store_part() for a store.
struct PartKind {
  std::string_view name;     // as in a scenario: payment_provider
  std::string_view meaning;  // one sentence
  Role role{};
  bool can_crash = true;
  bool is_transactional = false;  // a store with transactions, a deduplication table and an outbox
  bool keeps_records = false;     // a store that serves those steps too, but outside any transaction
  bool can_be_called = false;     // a handler may call it, if no broker delivers to it
  EffectWords effect = {};
  std::string_view simplification =
      {};  // how it differs from what people have, in one sentence; empty: it does not
  std::span<const ParamSpec> (*params)();
  using ParamRemark = Sentence (*)(const Board&, std::size_t part, std::string_view param);
  // Why the real part cannot have a stated value, and where it belongs. The result is empty if it can.
  ParamRemark rejects = nullptr;
  // What must hold outside the board for a stated value to work as it does here.
  ParamRemark assumes = nullptr;
  std::any (*defaults)() = nullptr;
  const void* (*params_at)(const std::any&) = nullptr;  // the struct inside, for the loop
  // Appends a sentence for each thing that does not fit (sizes, links). `where` names the parameter at fault.
  struct Complaint {
    std::string where;
    Sentence message;
    std::string unknown_name{};  // as in BoardProblem
    std::vector<std::string> known_names{};
  };
  // Sets the defaults that depend on the part's links. It runs before any check.
  void (*adapt)(Board&, PartId) = do_nothing;
  void (*check)(const Board&, PartId, std::vector<Complaint>&) = nullptr;
  // Appends where the part's parameters become rows: jobs of users, workers and steps of consumers.
  void (*lay_out)(Board&, PartId) = do_nothing;
  std::int64_t (*price_micro_usd)(const std::any& params) = nullptr;  // a month
  std::size_t state_bytes = 0;  // of its flat, trivially copyable state; all zero at first
  // In a run. `start` runs once, in the order of the parts; the others when something reaches the part.
  void (*start)(Simulation&, PartId) = do_nothing;
  void (*on_event)(Simulation&, PartId, const Event&) = nullptr;
  // A client learns that the connection of that link was lost, or that it is up again.
  void (*on_connection)(Simulation&, PartId, LinkId, bool up, EntryId cause) = do_nothing;
  // A server learns that a client's connection was lost, or is there again. `event`: with the link and the
  // session.
  void (*on_client)(Simulation&, PartId, const Event& event, bool up, EntryId cause) = do_nothing;
  void (*on_crash)(Simulation&, PartId, EntryId cause) = do_nothing;
  void (*on_restart)(Simulation&, PartId, EntryId cause) = do_nothing;
  std::int64_t (*replicas)(const std::any& params) = nullptr;  // how many there are of it; nullptr: one
  // Of a consumer: the deliveries of a link that it still holds when it connects again; nullptr: none.
  std::uint32_t (*held)(Simulation&, PartId, LinkId) = nullptr;
  void (*hash_state)(const std::byte* state, StateHasher&) = do_nothing;
};

// Adapts a method of the class that runs a part to a function of PartKind.
template <class Runner, auto Method, class... Arguments>
void call_method(Simulation& simulation, PartId part, Arguments... arguments) {
  (Runner(simulation, part).*Method)(arguments...);
}

template <class Row>
void hash_bytes_as(const std::byte* bytes, StateHasher& to) {
  static_assert(std::is_trivially_copyable_v<Row>);
  reinterpret_cast<const Row*>(bytes)->hash(to);
}

// Fills in what follows from the types of the parameters and of the part's own state, if it has any.
template <class Params, class PartState = void>
constexpr PartKind part_kind(PartKind kind) {
  kind.params_at = [](const std::any& params) -> const void* { return std::any_cast<Params>(&params); };
  kind.price_micro_usd = []([[maybe_unused]] const std::any& params) -> std::int64_t {
    if constexpr (std::is_base_of_v<Machine, Params>) return price_of(std::any_cast<const Params&>(params));
    return 0;
  };
  if constexpr (!std::is_void_v<PartState>) {
    kind.state_bytes = sizeof(PartState);
    kind.hash_state = hash_bytes_as<PartState>;
  }
  return kind;
}

// All kinds of parts, in the order in which people meet them.
std::span<const PartKind* const> part_kinds();
const PartKind* find_part_kind(std::string_view name);

}  // namespace ackboard
