#include "core/invariant.h"

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>

namespace flotilla {

namespace {

std::atomic<InvariantHook> invariantHook{nullptr};

} // namespace

void setInvariantHook(InvariantHook hook)
{
    invariantHook = hook;
}

void invariantBroken(const char *condition, const char *why, const char *file, int line)
{
    std::array<char, 2048> text{};
    std::snprintf(text.data(), text.size(), "broken invariant at %s:%d: %s (%s)", file, line, why,
                  condition);
    std::fprintf(stderr, "flotilla: %s\n", text.data());
    if (const InvariantHook hook = invariantHook)
        hook(text.data());
    std::abort();
}

} // namespace flotilla
