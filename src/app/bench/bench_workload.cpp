#include "app/bench/bench_figures.h"

#include <QElapsedTimer>

#include <algorithm>
#include <chrono>
#include <ctime>

#ifdef Q_OS_WIN
#include <qt_windows.h>
#endif

namespace flotilla::bench {

namespace {

constexpr Duration kWarmUp = Duration::seconds(1);

#ifdef Q_OS_WIN
/// `getTimes` is GetProcessTimes or GetThreadTimes, which count in units of 100 ns.
double millisOf(decltype(&GetProcessTimes) getTimes, HANDLE owner)
{
    FILETIME unused{};
    FILETIME kernel{};
    FILETIME user{};
    getTimes(owner, &unused, &unused, &kernel, &user);
    const auto units = [](FILETIME time) {
        return std::uint64_t{time.dwHighDateTime} << 32U | time.dwLowDateTime;
    };
    return static_cast<double>(units(kernel) + units(user)) / 1e4;
}
#else
double millisOf(clockid_t clock)
{
    timespec now{};
    clock_gettime(clock, &now);
    return static_cast<double>(now.tv_sec) * 1e3 + static_cast<double>(now.tv_nsec) / 1e6;
}
#endif

} // namespace

RunSetup workload()
{
    RunSetup setup;
    setup.addVotersUpTo(kServers);
    for (std::size_t i = 0; i < kClients; ++i)
        setup.clients.push_back({"C" + std::to_string(i + 1), Names::serverId(0)});
    setup.invariants = false;
    return setup;
}

std::vector<Action> commandsFor(Duration length)
{
    const auto each = static_cast<std::size_t>(length.micros / 20'000);
    std::vector<Action> commands;
    for (std::size_t client = 0; client < kClients; ++client)
        commands.insert(commands.end(), each, act::Submit{Names::clientId(client), "x=1", {}});
    return commands;
}

void fillLines(Engine &engine, Duration length)
{
    for (const Action &command : commandsFor(length))
        (void)engine.act(command);
}

Result<double> turnsPerSecond(Engine &engine, Grant grant, Duration length)
{
    engine.setGrant(grant);
    if (auto started = engine.start(); !started)
        return started.error();
    fillLines(engine, length);
    if (auto warm = engine.run(engine.now() + kWarmUp); !warm)
        return warm.error();
    const std::uint64_t before = engine.turns();
    QElapsedTimer timer;
    timer.start();
    if (auto done = engine.run(engine.now() + length); !done)
        return done.error();
    return static_cast<double>(engine.turns() - before) * 1e9
           / static_cast<double>(timer.nsecsElapsed());
}

double median(std::vector<double> values)
{
    std::sort(values.begin(), values.end());
    return values[values.size() / 2];
}

double cpuMillis()
{
#ifdef Q_OS_WIN
    return millisOf(GetProcessTimes, GetCurrentProcess());
#else
    return millisOf(CLOCK_PROCESS_CPUTIME_ID);
#endif
}

double threadCpuMillis()
{
#ifdef Q_OS_WIN
    return millisOf(GetThreadTimes, GetCurrentThread());
#else
    return millisOf(CLOCK_THREAD_CPUTIME_ID);
#endif
}

double fineCpuMillis()
{
#ifdef Q_OS_WIN
    const auto now = std::chrono::steady_clock::now().time_since_epoch();
    return std::chrono::duration<double, std::milli>(now).count();
#else
    return cpuMillis();
#endif
}

} // namespace flotilla::bench
