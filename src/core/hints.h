#pragma once

// Hints for the code that each event passes through. Its speed depends on how much of it fits into the processor's
// instruction cache; `flotilla-cli bench pure` shows the effect. They apply to release builds with GCC.

#ifdef FLOTILLA_HOT_UNIT
/// Marks a function that is compiled as one piece with all that it calls, except for marked functions.
#define FLOTILLA_FLAT [[gnu::flatten, gnu::noinline]]
/// Marks a function that stays out of its callers.
#define FLOTILLA_APART [[gnu::noinline]]
/// Marks a function that few events need. The branches that lead to it are moved out of the way too.
#define FLOTILLA_RARE [[gnu::cold, gnu::noinline]]
#else
#define FLOTILLA_FLAT
#define FLOTILLA_APART
#define FLOTILLA_RARE
#endif
