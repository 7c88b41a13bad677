#include "gui/logic/background_search.hpp"

#include <utility>

namespace ackboard {

void BackgroundSearch::start(Variant variant, SearchOptions options, SearchFor purpose) {
  cancel();
  work_ = std::make_unique<FinishedSearch>();
  work_->variant = std::move(variant);
  work_->options = std::move(options);
  work_->options.stop = [this] { return stop_.load(); };
  work_->options.progress = [this](std::uint64_t more) { judged_ += more; };
  work_->options.stage = [this](const char* /*name*/, std::uint64_t all) {
    judged_ = 0;
    all_ = all;
    ++stage_;
  };
  stop_ = done_ = false;
  judged_ = all_ = stage_ = 0;
  thread_ = std::thread([this, purpose] {
    static_cast<JudgedSearch&>(*work_) = search_for(purpose, work_->variant, work_->options);
    done_ = true;
  });
}

void BackgroundSearch::cancel() {
  stop_ = true;
  if (thread_.joinable()) thread_.join();
  work_.reset();
  done_ = false;
}

std::optional<FinishedSearch> BackgroundSearch::take() {
  if (!done_ || !work_) return std::nullopt;
  thread_.join();
  done_ = false;
  FinishedSearch finished = std::move(*work_);
  work_.reset();
  finished.options.stop = nullptr;
  finished.options.stage = nullptr;
  finished.options.progress = nullptr;
  return finished;
}

}  // namespace ackboard
