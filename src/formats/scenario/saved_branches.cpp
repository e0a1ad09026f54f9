#include "formats/scenario/saved_branches.h"

#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace flotilla {

namespace {

QString firstLineOfBranch(const BranchToSave &branch, std::size_t number)
{
    QString line = kBranchLineMark + QStringLiteral(" branch %1").arg(number);
    if (!branch.name.isEmpty())
        line += u' ' + QString::fromStdString(quoted(branch.name.toStdString()));
    if (branch.parent > 0)
        line += QStringLiteral(" parent=%1").arg(branch.parent);
    return line;
}

/// Applies one of the words behind `branch` to `branch`. Returns false if the word is unknown.
bool readWordOfBranch(const Word &word, SavedBranch &branch)
{
    if (word.isText() && branch.name.isEmpty()) {
        branch.name = word.values.front().text.simplified();
        return true;
    }
    if (word.is(u"current")) {
        branch.isCurrent = true;
        return true;
    }
    const bool isParent = word.option && word.key == u"parent" && word.values.size() == 1;
    int &number = isParent ? branch.parent : branch.number;
    if (number != 0)
        return false;
    number = (isParent ? word.values.front().text : word.raw).toInt();
    return number > 0;
}

} // namespace

QString branchLinesOf(std::span<const BranchToSave> branches, std::size_t current,
                      std::vector<RunBookmark> bookmarks)
{
    if (branches.size() < 2)
        return {};
    QString text = u'\n' + kBranchesHeading + u'\n';
    for (std::size_t i = 0; i < branches.size(); ++i) {
        text += firstLineOfBranch(branches[i], i + 1);
        text += QLatin1StringView(i == current ? " current\n" : "\n");
        if (i == current)
            continue;
        const BranchToSave &branch = branches[i];
        const QString lines = QString::fromStdString(
            courseLinesOf(branch.actions, branch.names, branch.end, bookmarks));
        for (const QString &line : lines.split(u'\n', Qt::SkipEmptyParts))
            text += kBranchLineMark + QStringLiteral("     ") + line + u'\n';
    }
    return text;
}

std::optional<SavedBranch> branchBegunBy(const QString &text, int number)
{
    if (text.simplified().section(u' ', 0, 0) != u"branch")
        return std::nullopt;
    SavedBranch branch;
    QString why;
    const auto split = splitLine(text);
    if (const auto *words = std::get_if<std::vector<Word>>(&split)) {
        for (const Word &word : std::span(*words).subspan(1))
            if (!readWordOfBranch(word, branch) && why.isEmpty())
                why = QStringLiteral(R"(%1 is unexpected: write branch 2 "NAME" parent=1)")
                          .arg(told(word.raw));
    } else {
        why = std::get<Complaint>(split).text;
    }
    if (!why.isEmpty())
        branch.problem = QStringLiteral("line %1: ").arg(number) + why;
    return branch;
}

Script scriptOfBranch(const Script &file, const SavedBranch &branch)
{
    return {file.fileName, file.setup, file.hasPresets,
            branch.isCurrent ? file.statements : branch.statements};
}

QString unplayedBranchesWords(const Script &script)
{
    const auto found = std::ranges::find_if_not(script.statements, isLineOfEditedRecord);
    const QString verb = found != script.statements.end() ? found->text.section(u' ', 0, 0)
                                                          : QStringLiteral("engine");
    return QCoreApplication::translate("SavedBranches",
                                       "The other branches are left out, because a file with “%1” "
                                       "plays line by line. To get them, remove such lines.")
        .arg(verb);
}

} // namespace flotilla
