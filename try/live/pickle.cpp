// Source: the opcodes in Python's Lib/pickletools.py.
#include "try/live/pickle.hpp"

#include <bit>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <vector>

namespace ackboard::trial {
namespace {

// Each function throws at bad input. Those that take an opcode return false if it is not theirs.
class Unpickler {
 public:
  explicit Unpickler(std::string_view bytes) : rest_(bytes) {}

  std::string read() {
    for (char code = take(1).front(); code != '.'; code = take(1).front())
      require(read_number(code) || read_text(code) || make_container(code) || fill_container(code) ||
              make_object(code) || keep_state(code));
    require(rest_.empty());
    return text_of(pop());
  }

 private:
  using Value = nlohmann::json;

  static void require(bool condition) {
    if (!condition) throw std::invalid_argument("no readable pickle");
  }

  static std::string text_of(const Value& value) {
    return value.is_string() ? value.get<std::string>()
                             : value.dump(-1, ' ', false, Value::error_handler_t::replace);
  }

  std::string_view take(std::uint64_t size) {
    require(size <= rest_.size());
    const std::string_view front = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return front;
  }

  std::uint64_t take_unsigned(std::uint64_t size) {
    std::uint64_t number = 0;
    for (std::uint64_t i = 0; i < size; ++i)
      number |= std::uint64_t{static_cast<unsigned char>(take(1).front())} << (8 * i);
    return number;
  }

  // A longer integer, such as a UUID, stays bytes.
  Value take_signed(std::uint64_t size) {
    if (size == 0) return 0;
    if (size > sizeof(std::int64_t)) return take(size);
    const std::uint64_t sign = std::uint64_t{1} << (8 * size - 1);
    return static_cast<std::int64_t>((take_unsigned(size) ^ sign) - sign);
  }

  double take_float() {
    std::uint64_t bits = 0;
    for (const char byte : take(sizeof bits)) bits = bits << 8U | static_cast<unsigned char>(byte);
    return std::bit_cast<double>(bits);
  }

  // The limits bound the depth of the result, and what references to one long string can add up to.
  bool push(Value value) {
    constexpr std::size_t kMostContainers = 1'000, kMostTextBytes = 1'000'000;
    if (value.is_structured()) ++containers_;
    if (value.is_string()) text_bytes_ += value.get_ref<const std::string&>().size();
    require(containers_ <= kMostContainers && text_bytes_ <= kMostTextBytes);
    stack_.push_back(std::move(value));
    return true;
  }

  Value& top() { return stack_.at(stack_.size() - 1); }

  Value pop() { return std::move(pop_array(1).front()); }

  Value pop_array(std::size_t size) {
    require(size <= stack_.size());
    Value items = Value::array();
    for (std::size_t i = stack_.size() - size; i < stack_.size(); ++i) items.push_back(std::move(stack_[i]));
    stack_.resize(stack_.size() - size);
    return items;
  }

  Value pop_to_mark() {
    require(!marks_.empty());
    const std::size_t mark = marks_.back();
    marks_.pop_back();
    return pop_array(stack_.size() - mark);
  }

  // An object such as a defaultdict or a deque gets its items after its construction.
  Value& top_as(Value::value_t type) {
    if (top().type() != type) {
      pop();
      push(Value(type));
    }
    return top();
  }

  bool append(Value items) {
    for (Value& item : items) top_as(Value::value_t::array).push_back(std::move(item));
    return true;
  }

  // A tuple can be a key. Keys inside such a key would double their escapes at each level, so its length is
  // limited.
  bool set_items(Value items) {
    constexpr std::size_t kLongestKey = 500;
    for (std::size_t i = 0; i + 1 < items.size(); i += 2)
      top_as(Value::value_t::object)[text_of(items[i]).substr(0, kLongestKey)] = std::move(items[i + 1]);
    return true;
  }

  // A container appears only where it is first used, because it can contain itself.
  bool remember(std::uint64_t index) {
    push(top().is_structured() ? Value() : top());
    memo_[index] = pop();
    return true;
  }

  bool read_number(char code) {
    switch (code) {
      case 'N':
        return push(nullptr);
      case '\x88':  // NEWTRUE
        return push(true);
      case '\x89':  // NEWFALSE
        return push(false);
      case 'K':  // BININT1
        return push(take_unsigned(1));
      case 'M':  // BININT2
        return push(take_unsigned(2));
      case 'J':  // BININT
        return push(take_signed(4));
      case '\x8a':  // LONG1
        return push(take_signed(take_unsigned(1)));
      case 'G':  // BINFLOAT
        return push(take_float());
      default:
        return false;
    }
  }

  bool read_text(char code) {
    if (code == '\x8c' || code == 'C')
      return push(take(take_unsigned(1)));                                // SHORT_BINUNICODE, SHORT_BINBYTES
    if (code == 'X' || code == 'B') return push(take(take_unsigned(4)));  // BINUNICODE, BINBYTES
    return false;
  }

  bool make_container(char code) {
    switch (code) {
      case '}':  // EMPTY_DICT
        return push(Value::object());
      case ']':     // EMPTY_LIST
      case ')':     // EMPTY_TUPLE
      case '\x8f':  // EMPTY_SET
        return push(Value::array());
      case '\x85':  // TUPLE1
      case '\x86':  // TUPLE2
      case '\x87':  // TUPLE3
        return push(pop_array(static_cast<std::size_t>(code - '\x84')));
      case 't':     // TUPLE
      case '\x91':  // FROZENSET
        return push(pop_to_mark());
      default:
        return false;
    }
  }

  bool fill_container(char code) {
    if (code == 'a') return append(pop_array(1));                     // APPEND
    if (code == 'e' || code == '\x90') return append(pop_to_mark());  // APPENDS, ADDITEMS
    if (code == 's') return set_items(pop_array(2));                  // SETITEM
    if (code == 'u') return set_items(pop_to_mark());                 // SETITEMS
    return false;
  }

  // A class is a null, and Decimal("9.99") is its only argument.
  bool make_object(char code) {
    switch (code) {
      case 'c':  // GLOBAL
        for (int line = 0; line < 2; ++line) take(rest_.find('\n') + 1);
        return push(nullptr);
      case '\x93':  // STACK_GLOBAL
        pop_array(2);
        return push(nullptr);
      case 'R':     // REDUCE
      case '\x81':  // NEWOBJ
      case 'b': {   // BUILD
        Value data = pop();
        if (code == 'b' && top().is_structured() && !top().empty()) {  // a container that also has attributes
          ++containers_;
          top() = Value::object({{"items", std::move(top())}, {"attributes", std::move(data)}});
          return true;
        }
        top() = std::move(data.is_array() && data.size() == 1 ? data.front() : data);
        return true;
      }
      default:
        return false;
    }
  }

  bool keep_state(char code) {
    switch (code) {
      case '\x80':  // PROTO
      case '\x95':  // FRAME
        take(code == '\x80' ? 1 : 8);
        return true;
      case '(':  // MARK
        marks_.push_back(stack_.size());
        return true;
      case '\x94':  // MEMOIZE
        return remember(memo_.size());
      case 'q':  // BINPUT
      case 'r':  // LONG_BINPUT
        return remember(take_unsigned(code == 'q' ? 1 : 4));
      case 'h':  // BINGET
      case 'j':  // LONG_BINGET
        return push(memo_.at(take_unsigned(code == 'h' ? 1 : 4)));
      default:
        return false;
    }
  }

  std::string_view rest_;
  std::vector<Value> stack_;
  std::vector<std::size_t> marks_;
  std::map<std::uint64_t, Value> memo_;
  std::size_t containers_ = 0, text_bytes_ = 0;
};

}  // namespace

std::optional<std::string> unpickled(std::string_view bytes) {
  constexpr std::size_t kLargestPickle = 65'536;
  if (!bytes.starts_with('\x80') || !bytes.ends_with('.') || bytes.size() > kLargestPickle || bytes[1] < 2 ||
      bytes[1] > 5)
    return std::nullopt;
  try {
    return Unpickler(bytes).read();
  } catch (const std::logic_error&) {
    return std::nullopt;
  }
}

}  // namespace ackboard::trial
