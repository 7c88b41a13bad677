#pragma once

#include "gui/views/screen_text.hpp"
