// How the player makes and opens links and codes.
#include <algorithm>
#include <utility>

#include "gui/logic/board_link.hpp"
#include "gui/views/player.hpp"
#include "io/text/quoted_text.hpp"
#include "levels/level/board_code.hpp"

namespace ackboard {

void Player::open_code(std::string_view text) {
  // The text of a scenario begins with a brace or a comment.
  const std::string_view start = text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  if (start.starts_with('{') || start.starts_with("//") || start.starts_with("/*"))
    return open_text(text, {});
  const LinkParts parts = link_parts(text);
  if (looks_like_scenario_code(parts.code)) return open_scenario_code(parts.code);
  if (!parts.code.empty() || parts.level.empty()) return open_solution_code(parts.code);
  if (parts.level == kFirstStop) return open_first_stop();
  const std::optional<std::size_t> place = levels.find(parts.level);
  if (!place) return tell(say("There is no level named {1}.", {in_quotes(parts.level)}), true);
  open_level(*place);
}

void Player::open_scenario_code(const std::string& code) {
  const auto decoded = decode_scenario(code);
  if (!decoded) return tell(decoded.error(), true);
  if (has_unsaved_edits()) return leave_for([this, code] { open_scenario_code(code); });
  notice.reset();
  open_text(decoded->text, {});
  if (!notice || !notice->is_bad) session.take_in_hand(decoded->variant);
}

void Player::open_solution_code(const std::string& code) {
  const auto decoded = decode_board(code);
  if (!decoded) return tell(decoded.error(), true);
  const std::optional<std::size_t> place = levels.find(decoded->level.name);
  if (has_unsaved_edits()) return leave_for([this, code] { open_solution_code(code); });
  if (place && levels.place() != place) open_level(*place);
  if (std::optional<Node> document = levels.document_of(code)) {
    session.change(std::move(*document), say("the board of a code"));
    levels.receive(session, progress.progress);
    kept_draft_ = document_text(session.edits().document());  // the draft of an earlier link stays
    stage.build();
    tell(say("This is a shared board."));
  }
}

void Player::paste_code() {
  const char* words = ImGui::GetClipboardText();
  if (words == nullptr || *words == '\0') return tell(say("There is nothing to paste."), true);
  open_code(words);
}

void Player::copy_code() {
  if (levels.code().empty()) return tell(say("This board cannot run yet."), true);
  ImGui::SetClipboardText(levels.code().c_str());
  tell(say("Copied: {1}", {levels.code()}));
}

std::optional<std::string> Player::link() const {
  if (screen == Screen::first_stop && !player_url.empty())
    return "?level=" + std::string(kFirstStop) + "&variant=" + session.variant();
  // A level's link has the solution, without the faults that the player added.
  if (levels.level() != nullptr)
    return "?level=" + levels.level()->name + (levels.code().empty() ? "" : "#" + levels.code());
  const std::optional<std::string> code =
      scenario_code({session.variant(), document_text(session.edits().document())});
  if (!code) return std::nullopt;
  return "#" + *code;
}

void Player::share() {
  if (!session.is_open()) return;
  ui.finish_typing();
  if (levels.level() != nullptr && !session.problems().empty())
    return tell(say("This board cannot run yet."), true);
  const std::optional<std::string> rest = link();
  if (!rest) return tell(say("This board is too large for a link. Save it, and send the file."), true);
  if (player_url.empty()) {
    tell(
        say("This board's code is copied; Ctrl+V opens it in any player. Set ACKBOARD_PLAYER_URL to copy a "
            "link."));
    return ImGui::SetClipboardText(link_parts(*rest).code.c_str());
  }
  tell(say("The link to this board is copied."));
  ImGui::SetClipboardText((player_url.substr(0, player_url.find_first_of("?#")) + *rest).c_str());
}

}  // namespace ackboard
