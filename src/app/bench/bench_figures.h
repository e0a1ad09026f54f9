#pragma once

#include "core/result.h"
#include "sim/engine.h"

#include <QString>

#include <vector>

namespace flotilla::bench {

/// One line of the result: a figure, and the bound that it has to hold.
struct Figure {
    QString name;  ///< in JSON; scripts rely on it, and on the unit
    QString label; ///< in the printed table
    double value = 0;
    enum class Bound { AtLeast, AtMost, None } bound = Bound::None;
    double limit = 0;
    QString unit;
    bool isOfPackage = false; ///< its limit applies only to the fully optimised program
    QString warning = {};     ///< Says why the value means less than usual; printed to stderr.

    [[nodiscard]] bool holds() const;
};
using Figures = std::vector<Figure>;

/// Hops that the raw rate is measured over.
inline constexpr int kHops = 100'000;
/// Machines change their speed: what is compared is measured side by side, so many times.
inline constexpr int kRounds = 5;

// The work that engines are measured with: each client has one command open at a time, which takes
// it some 40 ms; together they make some 100 requests a virtual second.
inline constexpr std::size_t kServers = 5;
inline constexpr std::size_t kClients = 4;
[[nodiscard]] RunSetup workload();
/// What the clients will ask for in a stretch of time.
[[nodiscard]] std::vector<Action> commandsFor(Duration length);
/// Submits all of that at once.
void fillLines(Engine &engine, Duration length);
/// Starts an engine and gives the turns a wall-clock second of a stretch of the workload.
Result<double> turnsPerSecond(Engine &engine, Grant grant, Duration length);

[[nodiscard]] double median(std::vector<double> values);
// What was taken of the CPU so far, in milliseconds.
[[nodiscard]] double cpuMillis();       ///< by this process
[[nodiscard]] double threadCpuMillis(); ///< by this thread
/// The same as cpuMillis(), for short work that waits for nothing. Windows counts CPU time in steps
/// of 16 ms, so there it is the elapsed time.
[[nodiscard]] double fineCpuMillis();

// Each in a file named after it. What can't be measured on this machine adds nothing.

/// The pure engine. It comes first, in a process that has had no second thread yet: the same library
/// counts references in another way, and slower, once there was one.
Result<Done> measurePure(Figures &figures);
/// The timeline of a long run.
Result<Done> measureTimeline(Figures &figures);
/// Going back in a long run, and from there another way.
Result<Done> measureBranch(Figures &figures);
/// The reruns that compare a branch with its parent. measureBranch() includes these figures.
Result<Done> measureComparison(Figures &figures);
/// Measures the opening of a saved run with many branches, and paging through it. measureBranch()
/// includes these figures.
Result<Done> measureSavedRun(Figures &figures);
/// The search for a shortest run.
Result<Done> measureSearch(Figures &figures);
/// Many runs of one scenario.
Result<Done> measureElections(Figures &figures);
/// The verdicts on Figure 7 and on random logs.
Result<Done> measureSituations(Figures &figures);
/// Real servers, on sockets and disks.
Result<Done> measureReal(Figures &figures);
/// What the servers' connections are checked with.
Result<Done> measureGuard(Figures &figures);
/// A frame of the canvas.
Result<Done> measurePaint(Figures &figures);
/// Measures the time per page of a short and a long deck, and the size of the short one.
Result<Done> measureSlides(Figures &figures);
/// The program with the window.
Result<Done> measureWindow(Figures &figures);
/// The window's frames after a fault has lasted for long.
Result<Done> measureFaults(Figures &figures);
Result<Done> measureEtcd(Figures &figures);

} // namespace flotilla::bench
