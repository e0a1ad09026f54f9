#include "gui/panels/branch_figures.h"

#include "explain/action_words.h"
#include "gui/base/words.h"
#include "session/branch_comparison.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

class BranchFigures {
    Q_DECLARE_TR_FUNCTIONS(BranchFigures)

public:
    static QStringList linesOf(const BranchFacts &branch, const BranchFacts *parent)
    {
        if (parent != nullptr && branch.end == branch.parting)
            return {};
        if (parent == nullptr || !branch.actions || !parent->actions)
            return wholeBranchLines(branch);
        if (parent->end <= branch.parting)
            return QStringList{tr("The parent ends before this branch")} + wholeBranchLines(branch);
        const BranchComparison compared = compareBranches(branch, *parent);
        if (compared.cut && compared.to == branch.parting)
            return QStringList{tr("Not compared:"), cutWords(*compared.cut)}
                   + wholeBranchLines(branch);
        QStringList lines = figureLines(compared.own);
        const QString both = tr("%1 (parent: %2)");
        if (compared.parent) {
            QString length = outageWords(*compared.parent);
            if (!compared.omittedAction.empty())
                length = tr("%1, with “%2”").arg(length, lineWords(compared.omittedAction));
            lines.first() = both.arg(lines.first(), length);
            if (compared.hasParentsCommands)
                lines.last() = both.arg(lines.last(), waitWords(*compared.parent));
        }
        const QString range =
            tr("Compared from %1 to %2 s").arg(clockWords(branch.parting), clockWords(compared.to));
        if (!compared.cut)
            return QStringList{range} + lines;
        return QStringList{tr("%1:").arg(range), cutWords(*compared.cut)} + lines;
    }

private:
    static QStringList wholeBranchLines(const BranchFacts &branch)
    {
        return figureLines(outagesBetween(branch.timeline, branch.parting, branch.end));
    }

    static QStringList figureLines(const OutageStatistics &figures)
    {
        return {tr("No leader: %1").arg(outageWords(figures)),
                tr("Longest wait: %1").arg(waitWords(figures))};
    }

    static QString cutWords(const BranchComparison::Cut &cut)
    {
        using enum BranchComparison::Cut::Reason;
        const QString action = lineWords(cut.action);
        switch (cut.reason) {
        case LeaderOnlyInParent:
            return tr("Only in the parent, “%1” hits a working leader").arg(action);
        case LeaderOnlyInBranch:
            return tr("Only here, “%1” hits a working leader").arg(action);
        case Missing:
            break;
        }
        return tr("“%1” is missing here").arg(action);
    }

    static QString lineWords(const std::string &line)
    {
        return QString::fromStdString(briefActionWords(line));
    }

    static QString lengthWords(Duration length, bool goesOn)
    {
        const QString words = QString::fromStdString(durationWords(length));
        return goesOn ? tr("over %1").arg(words) : words;
    }

    static QString outageWords(const OutageStatistics &figures)
    {
        return lengthWords(figures.timeWithoutLeader, figures.isOutageOngoing);
    }

    static QString waitWords(const OutageStatistics &figures)
    {
        if (!figures.longestClientWait)
            return tr("none");
        const QString words = lengthWords(*figures.longestClientWait, figures.isLongestWaitOngoing);
        return figures.mayWaitGetLonger ? tr("at least %1").arg(words) : words;
    }
};

} // namespace

QStringList branchFigureLines(const BranchFacts &branch, const BranchFacts *parent)
{
    return BranchFigures::linesOf(branch, parent);
}

} // namespace flotilla
