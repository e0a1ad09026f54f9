#pragma once

namespace flotilla {

using TestMain = int (*)(int argc, char **argv);

/// Adds the test of this source file to the program flotilla-tests. Returns true.
bool registerTest(const char *file, TestMain testMain);

} // namespace flotilla
