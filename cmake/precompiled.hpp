// The headers that nearly every unit includes. A source file must still include what it uses.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <chrono>
#include <expected>
#include <filesystem>
#include <format>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <variant>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/search/search.hpp"
#include "sim/simulation.hpp"

static_assert(!std::is_empty_v<nlohmann::ordered_json>);  // instantiates the class once for all units
