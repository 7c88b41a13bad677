// How a kind of part declares its candidate changes. The declarations are in kinds/.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "verdict/repair/remedy.hpp"

namespace ackboard {

// Values of Tuning::to that stand for several values, beginning with the nearest.
inline constexpr std::string_view kHigher = "higher", kLower = "lower";

// A candidate change of one parameter.
struct Tuning {
  std::string_view param;
  std::string_view to;  // a value as --set takes it, kHigher or kLower
  Symptoms helps;
  const char* reason;            // see Proposals::add()
  std::string_view only_from{};  // the value that the parameter must have now; empty: any
};

// Collects the candidate changes of one part. Its replicas share them.
class Proposals {
 public:
  Proposals(const Board& board, const Part& part, std::vector<Remedy>& changes)
      : board_(board), part_(part), changes_(changes) {}

  [[nodiscard]] const Board& board() const { return board_; }
  [[nodiscard]] const Part& part() const { return part_; }
  [[nodiscard]] const Part& server_of(LinkId link) const {
    return board_.parts[index(board_.links[index(link)].server)];
  }
  // Precondition: the part is a consumer.
  [[nodiscard]] const Handler& handler() const;

  // `reason` continues "In PART, ". It may have slots for product terms, such as <lease>, and {1} for
  // `value`.
  Remedy& add(std::string_view topic, Symptoms helps, const char* reason, const std::string& value = {});
  // These add nothing if the part has no such parameter, or if nothing would change.
  void tune(std::span<const Tuning> tunings);
  void set(std::string_view param, const std::string& value, Symptoms helps, const char* reason);
  Remedy* change_handler(std::string_view topic, Symptoms helps, std::function<void(Handler&)> change,
                         const char* reason, const std::string& value = {});
  // `list` is one of kStepLists.
  [[nodiscard]] const Handler& steps_in(std::string_view list) const;
  Remedy* change_list(std::string_view list, const std::string& topic, Symptoms helps,
                      std::function<void(Handler&)> change, const char* reason,
                      const std::string& value = {});
  // Offers the change for the handler, and separately for `on_giving_up`.
  void change_each_list(const std::string& topic, Symptoms helps, const std::function<void(Handler&)>& change,
                        const char* reason, const std::string& value = {});

 private:
  const Board& board_;
  const Part& part_;
  std::vector<Remedy>& changes_;
};

// The value of a parameter as --set takes it. Empty if the part has none, or if it is not set.
std::string param_text(const Part& part, std::string_view param);

// The shortest duration that people would configure, such as 30 s or 5 min, of at least `least`.
Duration round_duration(Duration least);

// Every change that the kinds on the board declare. The more general remedies come first.
std::vector<Remedy> candidate_changes(const Board& board);

}  // namespace ackboard
