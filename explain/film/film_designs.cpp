#include "explain/film/film_designs.hpp"

#include "explain/story/claims.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

std::optional<FilmWords> webhook_caption(const Entry& entry, const std::string& job) {
  switch (entry.what) {
    case What::stored:
      return FilmWords{"The sender has " + job,
                       "It sends the event until it gets a 2xx or runs out of retries."};
    case What::sent:
      if (entry.delivery < 2) return std::nullopt;
      return FilmWords{"The sender retries " + job, "It has no 2xx response yet."};
    case What::send_failed:
      return FilmWords{"The sender " + std::string(send_failure_words(entry)), "This uses up one attempt."};
    case What::delivery_lost:
      return FilmWords{capitalized(job) + " is lost on its way", "The sender gets no response."};
    case What::acknowledgment_lost:
      return FilmWords{"The 2xx response is lost", "The sender cannot tell that the event arrived."};
    case What::threw:
      return FilmWords{"The handler ends in an error", "Its response decides whether the sender retries."};
    case What::settled:
      return FilmWords{"The sender gets a 2xx", "It will not send " + job + " again."};
    case What::dropped:
    case What::dead_lettered:
      return FilmWords{"The sender gives up on " + job, "It has no retry left.",
                       entry.what == What::dropped ? FilmWords::Weight::bad : FilmWords::Weight::usual};
    default:
      return std::nullopt;
  }
}

std::optional<FilmWords> claim_caption(const Entry& entry, const std::string& part) {
  const ClaimEvents& claim = claim_events();
  if (entry.what == claim.busy)
    return FilmWords{"The key is still claimed in " + part,
                     "The claim does not say whether the work was done."};
  if (entry.what == claim.expired)
    return FilmWords{"The key has expired in " + part, "A copy can claim it again."};
  if (entry.what == claim.released)
    return FilmWords{"The claim is released", "A copy can claim the key again."};
  if (entry.what == claim.found_completed) return FilmWords{};  // the skipped delivery has the caption
  return std::nullopt;
}

}  // namespace

std::optional<FilmWords> design_words(const Board& board, const Entry& entry, const std::string& part,
                                      const std::string& job) {
  const std::string actor = capitalized(part);
  switch (entry.what) {
    case What::published:
      if (board.parts[index(entry.part)].role != Role::called) break;
      return FilmWords{actor + " sends an event about " + job, "It does not wait for the caller to commit."};
    case What::timed_out:
      return FilmWords{actor + " reaches its timeout", "The invocation is killed, and reports no success."};
    case What::keys_erased:
      return FilmWords{actor + " loses its keys", "It can no longer recognize a duplicate."};
    case What::effect_missing:
      return FilmWords{"“" + board.effects_of(entry.job)[entry.detail].name + "” is not committed",
                       "The handler requires it, and cannot go on."};
    case What::rewritten:
      return FilmWords{};
    case What::overwrote:
      return FilmWords{capitalized(job) + " overwrites a newer version",
                       "The write does not compare versions.", FilmWords::Weight::bad};
    case What::kept_newer:
      return FilmWords{"The newer version stays", "The conditional write is skipped.",
                       FilmWords::Weight::saved};
    default:
      break;
  }
  if (auto words = claim_caption(entry, part)) return words;
  return is_webhook_part(board, entry.part) ? webhook_caption(entry, job) : std::nullopt;
}

}  // namespace ackboard
