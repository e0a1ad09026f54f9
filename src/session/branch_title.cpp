#include "session/branch_title.h"

#include "explain/action_words.h"
#include "model/text/plain_text.h"
#include "model/time_text.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

struct BranchTitle {
    Q_DECLARE_TR_FUNCTIONS(BranchTitle)
};

} // namespace

QString branchTitle(const BranchFacts &branch)
{
    if (!branch.name.isEmpty())
        return branch.name;
    if (branch.parent == 0)
        return BranchTitle::tr("original run");
    const QString line = branch.causeReplacement.value_or(branch.cause);
    if (line.isEmpty())
        return BranchTitle::tr("branch from %1 s")
            .arg(QString::fromStdString(inSeconds(branch.parting - Instant{}, 3)));
    const QString cause = QString::fromStdString(actionWords(line.toStdString()));
    return branch.isUndo ? BranchTitle::tr("without “%1”").arg(cause) : cause;
}

QString briefBranchTitle(const BranchFacts &branch)
{
    constexpr std::size_t kMost = 32;
    return QString::fromStdString(shortenedText(branchTitle(branch).toStdString(), kMost));
}

} // namespace flotilla
