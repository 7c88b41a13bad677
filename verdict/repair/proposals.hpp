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

// Collects the candidate changes of one part, or of one of its handlers. Its replicas share them.
class Proposals {
 public:
  Proposals(const Board& board, const Part& part, const BoardHandler* handler, std::vector<Remedy>& changes)
      : board_(board), part_(part), handler_(handler), changes_(changes) {}

  [[nodiscard]] const Board& board() const { return board_; }
  [[nodiscard]] const Part& part() const { return part_; }
  [[nodiscard]] const Part& server_of(LinkId link) const {
    return board_.parts[index(board_.links[index(link)].server)];
  }
  // These and the changes of steps are only for the declarations that run for each handler.
  [[nodiscard]] const BoardHandler& laid_out() const { return *handler_; }
  [[nodiscard]] const Handler& handler() const { return steps_in(false); }
  [[nodiscard]] const Handler& steps_in(bool is_giving_up) const {
    return handler_->stated->list(is_giving_up);
  }
  [[nodiscard]] const std::vector<Effect>& effects() const { return board_.effects_of(*handler_); }

  // `reason` continues "In PART, ". It may have slots for product terms, such as <lease>, and {1} for
  // `value`.
  Remedy& add(std::string_view topic, Symptoms helps, const char* reason, const std::string& value = {});
  // Adds a change of the steps of these handlers, even if they have those steps already.
  Remedy& add_with_steps(const std::vector<const BoardHandler*>& handlers, std::string_view topic,
                         Symptoms helps, std::function<void(Handler&)> change, const char* reason);

  // These add nothing if the part has no such parameter, or if nothing would change.
  void tune(std::span<const Tuning> tunings);
  void set(std::string_view param, const std::string& value, Symptoms helps, const char* reason);
  Remedy* change_handler(std::string_view topic, Symptoms helps, std::function<void(Handler&)> change,
                         const char* reason, const std::string& value = {});
  // Offers one change of all these handlers. It leaves out those that would stay the same.
  Remedy* change_together(std::vector<const BoardHandler*> handlers, std::string_view topic, Symptoms helps,
                          std::function<void(Handler&)> change, const char* reason);
  Remedy* change_list(bool is_giving_up, const std::string& topic, Symptoms helps,
                      std::function<void(Handler&)> change, const char* reason,
                      const std::string& value = {});
  // Offers the change for the handler, and separately for `on_giving_up`.
  void change_each_list(const std::string& topic, Symptoms helps, const std::function<void(Handler&)>& change,
                        const char* reason, const std::string& value = {});

 private:
  Remedy& add_at(const std::string& where, bool is_webhook, std::string topic, Symptoms helps,
                 const char* reason, const std::string& value);
  Remedy& add_for_lists(std::vector<HandlerPlace> lists, std::string topic, Symptoms helps,
                        std::function<void(Handler&)> change, const char* reason, const std::string& value);

  const Board& board_;
  const Part& part_;
  const BoardHandler* handler_;
  std::vector<Remedy>& changes_;
};

// The value of a parameter as --set takes it. Empty if the part has none, or if it is not set.
std::string param_text(const Part& part, std::string_view param);

// The shortest duration that people would configure, such as 30 s or 5 min, of at least `least`.
Duration round_duration(Duration least);

// Every change that the kinds on the board declare. The more general remedies come first.
std::vector<Remedy> candidate_changes(const Board& board);

}  // namespace ackboard
