#include "sim/waivers.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/entities.hpp"
#include "sim/stores/database.hpp"

namespace ackboard {
namespace {

// Each lower bit is the place of a condition whose waiver waits for the commit.
constexpr std::int64_t kHasSkippedWrite = std::int64_t{1} << kMostSteps;

std::int64_t& waiver_bits(Simulation& simulation, std::uint32_t delivery) {
  return read_by(simulation, delivery, 0);
}

std::size_t waiver_row(const Simulation& simulation, JobId job, std::size_t effect) {
  return simulation.board().waivers_at + simulation.effect_place(job, effect);
}

void waive_effects(Simulation& simulation, const Errand& errand, const BoardStep& condition) {
  const JobId job = simulation.job_of(errand.delivery);
  for (const std::uint8_t effect : condition.waives) {
    if (simulation.stands(job, effect)) continue;
    simulation.state().record[waiver_row(simulation, job, effect)] = 1;
    *errand.entry = simulation.note_of(What::waived, errand.part, errand.delivery, *errand.entry, effect);
    const BoardStep waiver{.effect = effect, .only_counts = false, .is_waiver = true};
    apply_effect(simulation, waiver, errand.part, errand.attempt, errand.delivery, *errand.entry);
  }
}

}  // namespace

void note_skipped_write(Simulation& simulation, std::uint32_t delivery) {
  waiver_bits(simulation, delivery) |= kHasSkippedWrite;
}

bool is_newer(Simulation& simulation, std::uint32_t delivery) {
  return (waiver_bits(simulation, delivery) & kHasSkippedWrite) == 0;
}

void waive_step(Simulation& simulation, const Errand& errand, std::size_t place) {
  const BoardStep& condition = errand.steps[place];
  if (!errand.steps[condition.condition.guards].is_inside)
    return waive_effects(simulation, errand, condition);
  waiver_bits(simulation, errand.delivery) |= std::int64_t{1} << place;
}

[[gnu::noinline]] void commit_waivers(Simulation& simulation, const Errand& errand) {
  auto places = static_cast<std::uint32_t>(waiver_bits(simulation, errand.delivery));
  roll_back_waivers(simulation, errand);
  for (; places != 0; places &= places - 1)
    waive_effects(simulation, errand, errand.steps[std::countr_zero(places)]);
}

[[gnu::noinline]] void roll_back_waivers(Simulation& simulation, const Errand& errand) {
  waiver_bits(simulation, errand.delivery) &= kHasSkippedWrite;
}

bool is_waived(const Simulation& simulation, JobId job, std::size_t effect) {
  return simulation.board().tests_newer &&
         simulation.state().record[waiver_row(simulation, job, effect)] != 0;
}

bool sees_waiver(Simulation& simulation, const Errand& errand, std::uint8_t effect) {
  auto places = static_cast<std::uint32_t>(waiver_bits(simulation, errand.delivery));
  for (; places != 0; places &= places - 1) {
    const std::vector<std::uint8_t>& effects = errand.steps[std::countr_zero(places)].waives;
    if (std::find(effects.begin(), effects.end(), effect) != effects.end()) return true;
  }
  return is_waived(simulation, simulation.job_of(errand.delivery), effect);
}

bool end_waiver(Simulation& simulation, JobId job, std::size_t effect) {
  return simulation.board().tests_newer &&
         std::exchange(simulation.state().record[waiver_row(simulation, job, effect)], 0) != 0;
}

}  // namespace ackboard
