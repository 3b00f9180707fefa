// Tests include Catch2 only through this file, so that a change of its major version touches none of them.
#pragma once

#include <catch2/catch.hpp>

#if CATCH_VERSION_MAJOR == 2
#include "tests/support/assertions.h"
#endif
