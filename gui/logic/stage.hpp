// The stage of a level: which act is played, the film of the run that is shown, and where it stands.
//
//   build -> run -> verdict -> build ...     and before that, where a level has them:
//   arrival: the person loses the message that the level is about, and sees what comes of it
//   challenge: a run without faults, which the person is asked to break
//   guess: the person says what the board will come to, and sees whether it does
//
// Knows of no window, and changes no board: whoever plays gives it the runs.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "gui/logic/film.hpp"
#include "gui/logic/scene.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/logic/voice.hpp"

namespace ackboard {

enum class Act : std::uint8_t { arrival, guess, build, run, verdict };
enum class Tempo : std::uint8_t { slow, normal, fast };

class Stage {
 public:
  using Run = std::shared_ptr<const BoardRun>;

  // A level begins. `arrival`: the run without the level's fault, and the message that the person is to lose.
  void open(bool guesses);
  void open_arrival(Run run, const Travel& to_lose);
  // Plays a run without faults, and pauses when the handler starts on that job. A retry begins at the pause.
  void open_challenge(Run run, JobId job);
  void retry_challenge();
  [[nodiscard]] bool is_challenge() const { return challenge_ != nullptr; }

  // Shows the run from its start.
  void play(Run run);
  // The same board, but for a mishap from now on: goes on where it stands.
  void go_on_with(Run run, std::optional<LostByHand> lost = {});
  // Before any run: shows how all stands at its start.
  void rest(Run run);
  void build();
  void end();                   // the verdict, wherever the run stands
  void watch(Duration moment);  // back from the verdict to that moment, paused

  [[nodiscard]] Act act() const { return act_; }
  [[nodiscard]] bool has_film() const { return film_.has_value(); }
  [[nodiscard]] const Film& film() const { return *film_; }
  [[nodiscard]] const BoardRun& run() const { return *run_; }
  [[nodiscard]] const Run& shared_run() const { return run_; }
  [[nodiscard]] Duration now() const { return now_; }
  [[nodiscard]] Time simulated() const;
  [[nodiscard]] bool is_playing() const { return playing_; }
  void set_playing(bool playing) { playing_ = playing, watching_ = false; }
  // A moment is shown that the person asked about; else a pause is there to break something.
  [[nodiscard]] bool is_watching() const { return watching_; }
  void go_to(Duration now);
  void step(bool forwards);  // to the next thing worth a look, or the one before
  Tempo tempo = Tempo::normal;
  // The cause in why() whose diagram is shown. Each act resets it.
  std::size_t chosen_diagram = 0;

  // For the person that much time passes. True if the run came to its end by that.
  bool pass(Duration passed);

  // As all stands now; as it stood when the last run ended, nothing before the first.
  const Scene& scene();
  [[nodiscard]] const std::optional<Scene>& last_scene() const { return last_scene_; }
  // That run was seen to its end: who was not charged then never will be.
  [[nodiscard]] bool last_is_over() const { return last_is_over_; }
  [[nodiscard]] const Saying& saying(const Saying& usual) const;

  // What the run came to, and why; told once it has ended.
  [[nodiscard]] const RunSummary& summary() const { return summary_; }
  [[nodiscard]] const Saying& outcome() const { return outcome_; }
  [[nodiscard]] const std::vector<Telling>& why() const { return why_; }

  // In the arrival: the message that is to be lost now; nullptr before it is there, and afterwards.
  [[nodiscard]] const Travel* to_lose() const;
  // The message was lost, and its harm was seen.
  [[nodiscard]] bool has_seen_harm() const;
  // The person made mishaps of their own in this run.
  [[nodiscard]] bool is_disturbed() const { return disturbed_; }
  // `faults` names those that the search added.
  void set_disturbed(std::string faults) { disturbed_ = true, added_faults_ = std::move(faults); }
  [[nodiscard]] const std::string& added_faults() const { return added_faults_; }
  // This run answers what was guessed.
  [[nodiscard]] bool answers_guess() const { return answers_guess_; }

 private:
  void set_act(Act act);
  void show(Run run, std::optional<LostByHand> lost);
  [[nodiscard]] Duration stops_at() const;

  Act act_ = Act::build;
  Run run_;
  std::optional<Film> film_;
  std::optional<Voice> voice_;
  std::optional<Travel> wanted_;  // in the arrival
  Run challenge_;                 // without the person's faults
  Duration challenge_pause_{};
  Duration now_{};
  bool playing_ = false;
  bool disturbed_ = false;
  bool watching_ = false;
  bool answers_guess_ = false;
  std::optional<Scene> scene_, last_scene_;
  std::size_t shown_ = 0;  // entries in scene_
  bool last_is_over_ = false;
  std::string added_faults_;
  RunSummary summary_;
  Saying outcome_;
  std::vector<Telling> why_;
};

}  // namespace ackboard
