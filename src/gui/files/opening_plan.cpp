#include "gui/files/opening_plan.h"

#include "formats/scenario/recording.h"
#include "formats/scenario/script.h"

namespace flotilla {

namespace {

bool opensAtItsEnd(const Script &script)
{
    bool endsWithTime = false;
    for (const Statement &statement : script.statements) {
        if (statement.is<line::Title>())
            continue;
        if (!isLineOfRecord(statement))
            return false;
        endsWithTime = statement.is<line::At, line::Step>();
    }
    return endsWithTime;
}

/// Returns the point in the run at which the initial network and disk settings have been applied. A
/// saved run stores these settings as actions at time 0.
BranchPoint pointAfterSetup(const Script &script)
{
    BranchPoint start;
    for (const Statement &statement : script.statements) {
        const auto *done = statement.as<line::Do>();
        const auto *at = statement.as<line::At>();
        if (done
            && (std::holds_alternative<act::Net>(done->action)
                || std::holds_alternative<act::Disk>(done->action)))
            ++start.moment;
        else if (at ? at->instant > Instant{}
                    : !statement.is<line::SetUp, line::Title, line::Bookmark>())
            break;
    }
    return start;
}

} // namespace

OpeningPlan OpeningPlan::of(const Script &script, std::optional<Instant> look,
                            bool arePresetsReachable)
{
    if (!canBePlayedWhole(script))
        return {};
    if (opensAtItsEnd(script))
        return {Mode::PrePlayedShowEnd, look};
    if (script.hasRecordHeading || !script.branches.empty())
        return {Mode::PrePlayedShowStart, look,
                look ? std::nullopt : std::optional(pointAfterSetup(script))};
    const Instant end = recordOf(script)->end.at;
    if (look || !arePresetsReachable || end == Instant{})
        return {};
    return {.offeredEndTime = end};
}

} // namespace flotilla
