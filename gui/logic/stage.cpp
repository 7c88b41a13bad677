#include "gui/logic/stage.hpp"

#include <algorithm>
#include <utility>

namespace ackboard {

void Stage::set_act(Act act) {
  act_ = act;
  chosen_diagram = 0;
  playing_ = act == Act::run || act == Act::arrival;
  if (act != Act::arrival) wanted_.reset();
}

void Stage::open(bool guesses) {
  *this = Stage{};
  set_act(guesses ? Act::guess : Act::build);
}

void Stage::open_arrival(Run run, const Travel& to_lose) {
  *this = Stage{};
  show(std::move(run), {});
  set_act(Act::arrival);
  wanted_ = to_lose;
}

void Stage::open_challenge(Run run, JobId job) {
  *this = Stage{};
  play(run);
  challenge_ = std::move(run);
  for (const Beat& beat : film_->beats()) {
    const Entry& entry = run_->playback.entry(beat.entry);
    if (entry.what == What::attempt_started && entry.job == job) challenge_pause_ = beat.to();
  }
  retry_challenge();
}

void Stage::retry_challenge() {
  const Run run = challenge_;
  play(run);
  challenge_ = run;
  now_ = challenge_pause_;
  set_playing(false);
}

void Stage::show(Run run, std::optional<LostByHand> lost) {
  run_ = std::move(run);
  film_.emplace(*run_, lost);
  voice_.emplace(*run_, *film_);
  scene_.reset();
}

void Stage::play(Run run) {
  show(std::move(run), {});
  challenge_.reset();
  now_ = {};
  disturbed_ = false;
  added_faults_.clear();
  answers_guess_ = act_ == Act::guess;
  set_act(Act::run);
}

// Up to now the runs are the same, and so are their entries.
void Stage::go_on_with(Run run, std::optional<LostByHand> lost) {
  const Beat before = film_->beat_at(now_);
  const Duration since = now_ - before.from;
  show(std::move(run), lost);
  disturbed_ = true;
  now_ = film_->beat_of(before.entry).from + since;
  if (lost) {
    for (const Travel& travel : film_->travels()) {
      if (travel.lane == lost->lane && travel.flight == lost->flight) now_ = travel.to;
    }
  }
  playing_ = true;
}

void Stage::rest(Run run) { show(std::move(run), {}); }

void Stage::build() {
  const bool was_seen = act_ == Act::run || act_ == Act::arrival;
  if (film_ && was_seen) {
    last_scene_ = scene();
    last_is_over_ = now_ >= film_->lasts();
  }
  challenge_.reset();
  set_act(Act::build);
}

void Stage::end() {
  if (!film_) return;
  now_ = film_->lasts();
  last_scene_ = scene();
  last_is_over_ = true;
  summary_ = summary_of(run_->playback.recording());
  outcome_ = tell_outcome(*run_, summary_);
  why_ = tell_why(*run_);
  set_act(Act::verdict);
}

void Stage::watch(Duration moment) {
  set_act(Act::run);
  playing_ = false;
  watching_ = true;
  go_to(moment);
}

Time Stage::simulated() const {
  const std::size_t over = film_->entries_at(now_);
  return over == 0 ? kStart : run_->playback.trace()[over - 1].at;
}

void Stage::go_to(Duration now) { now_ = std::clamp(now, Duration{}, film_->lasts()); }

void Stage::step(bool forwards) {
  playing_ = false;
  constexpr Duration kLeast = 40ms;  // shorter ones are not worth a stop
  const std::vector<Beat>& beats = film_->beats();
  std::optional<Duration> to;
  for (const Beat& beat : beats) {
    if (beat.lasts < kLeast) continue;
    if (forwards && beat.to() > now_ + 1ms) return go_to(beat.to());
    if (!forwards && beat.to() < now_ - 1ms) to = beat.to();
  }
  go_to(forwards ? film_->lasts() : to.value_or(Duration{}));
}

// In the arrival the clock waits twice: for the click, and when its harm was seen.
Duration Stage::stops_at() const {
  if (challenge_ && !disturbed_ && now_ < challenge_pause_) return challenge_pause_;
  if (act_ != Act::arrival) return film_->lasts();
  if (!disturbed_) return wanted_->from + (wanted_->to - wanted_->from) / 2;
  for (const Beat& beat : film_->beats()) {
    if (run_->playback.entry(beat.entry).what == What::applied_again) return beat.to();
  }
  return film_->lasts();
}

bool Stage::pass(Duration passed) {
  if (!playing_ || !film_) return false;
  const Duration moved = tempo == Tempo::slow ? passed / 2 : tempo == Tempo::fast ? passed * 3 : passed;
  const Duration stop = stops_at();
  now_ = std::min(now_ + moved, stop);
  if (now_ < stop) return false;
  playing_ = false;
  if (act_ != Act::run || now_ < film_->lasts()) return false;
  end();
  return true;
}

const Scene& Stage::scene() {
  const std::size_t over = film_->entries_at(now_);
  if (!scene_ || shown_ > over) {
    scene_.emplace(run_->playback.board());
    shown_ = 0;
  }
  for (; shown_ < over; ++shown_) scene_->take(run_->playback.trace()[shown_]);
  return *scene_;
}

const Saying& Stage::saying(const Saying& usual) const { return voice_ ? voice_->at(now_, usual) : usual; }

const Travel* Stage::to_lose() const {
  return act_ == Act::arrival && !disturbed_ && !playing_ ? &*wanted_ : nullptr;
}

bool Stage::has_seen_harm() const { return act_ == Act::arrival && disturbed_ && !playing_; }

}  // namespace ackboard
