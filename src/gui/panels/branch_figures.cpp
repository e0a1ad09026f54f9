#include "gui/panels/branch_figures.h"

#include "gui/base/words.h"
#include "model/durations.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

namespace {

class BranchFigures {
    Q_DECLARE_TR_FUNCTIONS(BranchFigures)

public:
    static QStringList linesOf(const BranchFacts &branch, const BranchFacts *parent)
    {
        if (parent != nullptr && branch.end == branch.parting)
            return {};
        const bool compares = parent != nullptr && parent->end > branch.parting;
        const Instant to = compares ? std::min(branch.end, parent->end) : branch.end;
        const OutageStatistics own = outagesBetween(branch.timeline, branch.parting, to);
        QStringList lines{tr("No leader: %1").arg(lengthWords(own.timeWithoutLeader)),
                          tr("Longest wait: %1").arg(waitWords(own))};
        if (parent == nullptr)
            return lines;
        if (!compares)
            return QStringList{tr("The parent ends before this branch")} + lines;
        const OutageStatistics other = outagesBetween(parent->timeline, branch.parting, to);
        const QString both = tr("%1 (parent: %2)");
        return {tr("Compared from %1 to %2 s").arg(clockWords(branch.parting), clockWords(to)),
                both.arg(lines.first(), lengthWords(other.timeWithoutLeader)),
                both.arg(lines.last(), waitWords(other))};
    }

private:
    static QString lengthWords(Duration length)
    {
        return QString::fromStdString(durationWords(length));
    }

    static QString waitWords(const OutageStatistics &figures)
    {
        if (!figures.longestClientWait)
            return tr("none");
        const QString length = lengthWords(*figures.longestClientWait);
        return figures.isLongestWaitOngoing ? tr("over %1").arg(length) : length;
    }
};

} // namespace

QStringList branchFigureLines(const BranchFacts &branch, const BranchFacts *parent)
{
    return BranchFigures::linesOf(branch, parent);
}

} // namespace flotilla
