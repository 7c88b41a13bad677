// Several threads at one piece of work.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <exception>
#include <map>
#include <mutex>
#include <new>
#include <system_error>
#include <thread>
#include <vector>

namespace ackboard {

// work(0) on this thread and work(1), work(2), ... on threads of their own, as far as the system has any: the
// work must be done whichever of them run. Returns when all have; then throws what the first of them threw,
// if one did.
template <class Work>
void run_on_threads(std::size_t threads, const Work& work) {
  std::mutex mutex;
  std::exception_ptr thrown;
  const auto guarded = [&](std::size_t thread) {
    try {
      work(thread);
    } catch (...) {
      const std::scoped_lock lock(mutex);
      if (!thrown) thrown = std::current_exception();
    }
  };
  std::vector<std::thread> others;
  try {
    others.reserve(threads);
    for (std::size_t thread = 1; thread < threads; ++thread) others.emplace_back(guarded, thread);
  } catch (const std::system_error&) {
    // With fewer, then.
  } catch (const std::bad_alloc&) {
  }
  guarded(0);
  for (std::thread& other : others) other.join();
  if (thrown) std::rethrow_exception(thrown);
}

// Calls work(thread, task) for each task in turn, until one call returns false. Returns whether none did.
template <class Work>
bool for_each_task(std::size_t threads, std::size_t tasks, const Work& work) {
  std::atomic<std::size_t> next{0}, passed{0};
  run_on_threads(threads, [&](std::size_t thread) {
    try {
      for (std::size_t at = next++; at < tasks && work(thread, at); at = next++) ++passed;
    } catch (...) {
      next = tasks;
      throw;
    }
    next = tasks;
  });
  return passed == tasks;
}

// For tasks that depend on earlier ones. prepare(thread, task) runs in parallel and may rely on outdated
// data. commit(thread, task, prepared) runs for one task at a time, in order, until it returns false; it must
// redo whatever was outdated.
template <class Prepare, class Commit>
void for_each_in_order(std::size_t threads, std::size_t tasks, const Prepare& prepare, const Commit& commit) {
  std::mutex mutex;
  std::map<std::size_t, decltype(prepare(0, 0))> ready;
  std::size_t next = 0;
  bool goes_on = true;
  for_each_task(std::min(threads, tasks), tasks, [&](std::size_t thread, std::size_t task) {
    auto prepared = prepare(thread, task);
    std::unique_lock lock(mutex);
    ready.emplace(task, std::move(prepared));
    for (; goes_on && !ready.empty() && ready.begin()->first == next; ++next) {
      auto node = ready.extract(ready.begin());
      lock.unlock();
      const bool is_committed = commit(thread, node.key(), node.mapped());
      lock.lock();
      goes_on = is_committed;
    }
    return goes_on;
  });
}

}  // namespace ackboard
