// Follows the packets with which the server responds to one command. This does no I/O.
#pragma once

#include "try/services/mysql/mysql_wire.hpp"

namespace ackboard::trial::mysql {

// The end of one statement's response.
struct Result {
  std::uint64_t rows = 0;                 // affected or returned
  bool is_table = false;                  // the rows were returned
  std::optional<std::uint16_t> status{};  // an error has none
  std::uint16_t error_code = 0;
  std::string error{};
};

class Response {
 public:
  // What one packet was.
  struct Part {
    std::optional<Row> row{};
    std::optional<Result> result{};
  };

  // A response that is complete already.
  Response() = default;
  // A login is answered like the command kChangeUser.
  Response(char command, std::uint32_t capabilities);

  Part read(std::string_view payload);

  [[nodiscard]] bool is_complete() const { return state_ == State::complete; }
  // Whether the client's next packet continues this command, as a password or an uploaded file does.
  [[nodiscard]] bool awaits_client() const { return state_ == State::login || state_ == State::upload; }
  [[nodiscard]] const std::vector<Column>& columns() const { return columns_; }

  struct Prepared {
    std::uint32_t id = 0;
    std::size_t parameters = 0;
  };
  // Set after a successful kPrepare.
  [[nodiscard]] const std::optional<Prepared>& prepared() const { return prepared_; }

 private:
  enum class State : std::uint8_t {
    complete,
    login,
    first,
    upload,
    columns,
    end_of_columns,
    rows,
    definitions
  };

  Part read_first(std::string_view payload);
  Part read_row(std::string_view payload);
  Part end_with(Result result);
  [[nodiscard]] Result read_end(std::string_view payload) const;

  State state_ = State::complete;
  char command_ = 0;
  bool has_eof_ = true;  // a list of columns ends with an EOF packet
  std::uint64_t awaited_ = 0, rows_ = 0;
  std::vector<Column> columns_;
  std::optional<Prepared> prepared_;
};

}  // namespace ackboard::trial::mysql
