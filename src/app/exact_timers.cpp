#include "app/exact_timers.h"

#include <QtGlobal>

#if defined(Q_OS_MACOS)
#include <cstdint>
#include <objc/message.h>
#include <objc/runtime.h>
#elif defined(Q_OS_WIN)
#include <qt_windows.h>
#endif

namespace flotilla {

#if defined(Q_OS_MACOS)

namespace {

/// Calls an Objective-C method that returns an object. On arm64, objc_msgSend must be cast to the
/// method's exact signature.
template <typename... Arguments>
id callObjcMethod(void *receiver, const char *method, Arguments... arguments)
{
    using Call = id (*)(void *, SEL, Arguments...);
    return reinterpret_cast<Call>(objc_msgSend)(receiver, sel_registerName(method), arguments...);
}

} // namespace

void keepTimersExact()
{
    // The value of NSActivityUserInitiatedAllowingIdleSystemSleep.
    constexpr std::uint64_t kUserInitiatedActivity = 0x00EF'FFFF;
    id reason = callObjcMethod(callObjcMethod(objc_getClass("NSString"), "alloc"),
                               "initWithUTF8String:", "Servers run in real time");
    id process = callObjcMethod(objc_getClass("NSProcessInfo"), "processInfo");
    // The activity lasts as long as its object, which is never released.
    callObjcMethod(
        callObjcMethod(process, "beginActivityWithOptions:reason:", kUserInitiatedActivity, reason),
        "retain");
}

#elif defined(Q_OS_WIN)

void keepTimersExact()
{
    // A copy of PROCESS_POWER_THROTTLING_STATE and its constants, which older MinGW headers lack.
    struct Throttling {
        ULONG version = 1;
        ULONG controlMask = 4; ///< PROCESS_POWER_THROTTLING_IGNORE_TIMER_RESOLUTION
        ULONG stateMask = 0;
    } throttling;
    // The result is ignored, because Windows 10 rejects this call and does not need it.
    SetProcessInformation(GetCurrentProcess(), ProcessPowerThrottling, &throttling,
                          sizeof throttling);
}

#else

void keepTimersExact() {}

#endif

} // namespace flotilla
