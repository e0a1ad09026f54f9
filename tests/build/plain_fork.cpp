// A library for LD_PRELOAD under the thread sanitizer. Qt starts a QProcess with a clone() that
// shares the parent's memory. The sanitizer takes that for a fork, resets its state in the child,
// and so destroys the parent's state. This library turns that clone() into a real fork.

#include <dlfcn.h>
#include <linux/sched.h>

#include <bit>

/// Calls the sanitizer's clone() without the flags of a vfork. Qt always passes `pidfd`.
extern "C" int clone(int (*function)(void *), void *stack, int flags, void *argument, int *pidfd)
{
    using Clone = int (*)(int (*)(void *), void *, int, void *, ...);
    const auto next = std::bit_cast<Clone>(dlsym(RTLD_NEXT, "clone"));
    const int shared = (flags & CLONE_VFORK) != 0 ? CLONE_VM | CLONE_VFORK : 0;
    return next(function, stack, flags & ~shared, argument, pidfd, nullptr, nullptr);
}
