#include "explain/film/film_json.hpp"

#include <array>

#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

using FilmJson = nlohmann::ordered_json;

double milliseconds(Time at) { return static_cast<double>(at.time_since_epoch().count()) / 1e6; }

std::string_view name_of_end(DeliveryEnd::Kind kind) {
  static constexpr std::array<std::string_view, 3> kNames{"done", "again", "nothing"};
  return kNames[static_cast<std::size_t>(kind)];
}

FilmJson parts_json(const Board& board) {
  FilmJson parts = FilmJson::array();
  for (std::uint16_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].sends_requests()) break;  // the hidden senders come last
    const PartTitle title = title_of(board, PartId{at});
    parts.push_back({{"name", valid_utf8(board.parts[at].name)},
                     {"title", valid_utf8(title.name)},
                     {"kind", board.parts[at].kind->name},
                     {"size", title.size}});
  }
  return parts;
}

FilmJson links_json(const Board& board) {
  FilmJson links = FilmJson::array();
  for (const Link& link : board.links) {
    if (&link != &board.links[index(link.connection)]) break;  // the links of further queues come last
    links.push_back({{"from", valid_utf8(board.parts[index(link.from)].name)},
                     {"to", valid_utf8(board.parts[index(link.to)].name)},
                     {"protocol", link.protocol->name}});
  }
  return links;
}

FilmJson stay_json(const Stay& stay) {
  FilmJson json = {{"job", job_number(stay.job)},
                   {"part", index(stay.part)},
                   {"is", name_of(stay.stand)},
                   {"from", milliseconds(stay.from.at)}};
  if (!(stay.to == kFilmEnd)) json["to"] = milliseconds(stay.to.at);
  if (stay.is_pencil) json["pencil"] = true;
  if (stay.is_again) json["again"] = true;
  if (stay.total) json["total"] = *stay.total;
  return json;
}

FilmJson trip_json(const Trip& trip) {
  FilmJson json = {{"job", job_number(trip.job)},
                   {"link", index(trip.link)},
                   {"what", name_of(trip.kind)},
                   {"from", milliseconds(trip.from.at)},
                   {"to", milliseconds(trip.to.at)}};
  if (trip.is_lost) json["lost"] = true;
  return json;
}

}  // namespace

FilmJson film_json(const Variant& variant, std::uint64_t seed) {
  const BoardFilm film = film_of(variant, seed);
  const Board& board = variant.board;
  FilmJson json = {{"jobs",
                    {{"first", job_number(film.first)},
                     {"shown", film.jobs},
                     {"others", film.others},
                     {"noun", job_noun(board)}}},
                   {"followed", job_number(film.followed)},
                   {"sentence", film.sentence},
                   {"delivered", film.delivered},
                   {"done", film.done},
                   {"delivery_count", film.delivery_count},
                   {"end", milliseconds(film.end)},
                   {"parts", parts_json(board)},
                   {"links", links_json(board)}};
  const auto add = [&json](const char* name, const auto& rows, const auto& row_json) {
    FilmJson& list = json[name] = FilmJson::array();
    for (const auto& row : rows) list.push_back(row_json(row));
  };
  add("stays", film.stays, stay_json);
  add("trips", film.trips, trip_json);
  add("outages", film.outages, [](const Outage& each) {
    FilmJson row = {{"part", index(each.part)}, {"from", milliseconds(each.from.at)}};
    if (each.link != kNoLink) row["link"] = index(each.link);
    if (each.is_frozen) row["frozen"] = true;
    if (!(each.to == kFilmEnd)) row["to"] = milliseconds(each.to.at);
    return row;
  });
  add("story", film.story, [](const FilmStep& step) {
    return FilmJson{{"at", milliseconds(step.at.at)}, {"title", step.title}, {"text", step.text}};
  });
  add("deliveries", film.deliveries, [](const DeliveryEnd& end) {
    return FilmJson{{"number", end.number},
                    {"at", milliseconds(end.at)},
                    {"is", name_of_end(end.kind)},
                    {"words", end.words}};
  });
  return json;
}

}  // namespace ackboard
