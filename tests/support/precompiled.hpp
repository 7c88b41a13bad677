// The headers that nearly every unit of tests includes.
#pragma once

#include <fstream>
#include <nlohmann/json.hpp>

#include "cmake/precompiled.hpp"
#include "tests/support/catch.hpp"
