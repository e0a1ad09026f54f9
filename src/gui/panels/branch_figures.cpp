#include "gui/panels/branch_figures.h"

#include "gui/base/safety_words.h"
#include "gui/base/words.h"
#include "model/durations.h"
#include "model/story/run_story.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

struct BranchFigures {
    Q_DECLARE_TR_FUNCTIONS(BranchFigures)
};

QString figureWords(Duration length, bool goesOn)
{
    return goesOn ? BranchFigures::tr("over %1").arg(lengthWords(length)) : lengthWords(length);
}

QString longestWaitWords(const OutageStatistics &figures)
{
    if (!figures.longestClientWait)
        return BranchFigures::tr("none");
    const QString words = figureWords(*figures.longestClientWait, figures.isLongestWaitOngoing);
    return figures.mayWaitGetLonger ? BranchFigures::tr("at least %1").arg(words) : words;
}

} // namespace

QStringList branchFigureLines(const BranchFacts &branch)
{
    if (branch.parent != 0 && branch.end == branch.parting)
        return {};
    const OutageStatistics figures = outagesBetween(branch.timeline, branch.parting, branch.end);
    return {BranchFigures::tr("No leader: %1")
                .arg(figureWords(figures.timeWithoutLeader, figures.isOutageOngoing)),
            BranchFigures::tr("Longest wait: %1").arg(longestWaitWords(figures))};
}

QString branchViolationLine(const BranchFacts &branch)
{
    const Timeline &timeline = branch.timeline;
    const auto moment =
        timeline.isEmpty() ? std::nullopt : timeline.next(timeline.first(), Mark::Violation);
    QString line;
    if (moment)
        timeline.story().forEachFrom(*moment, [&](const StoryFact &one) {
            if (const auto *violated = one.as<fact::Violated>())
                line = BranchFigures::tr("%1 is violated at %2 s")
                           .arg(propertyName(violated->property), clockWords(one.at));
            return line.isEmpty() && one.moment == *moment;
        });
    return line;
}

} // namespace flotilla
