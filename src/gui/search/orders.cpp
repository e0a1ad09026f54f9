#include "gui/search/orders.h"

#include "gui/input/command_table.h"

#include <QAction>
#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace flotilla {

namespace {

struct Orders {
    Q_DECLARE_TR_FUNCTIONS(Orders)
};

QRegularExpression patternOfServerName(const QString &name)
{
    // A name of one letter must match exactly, or a server named A would be in "crash a server".
    return QRegularExpression(
        QStringLiteral("(?<![\\w-])%1(?![\\w-])").arg(QRegularExpression::escape(name)),
        name.size() > 1 ? QRegularExpression::CaseInsensitiveOption
                        : QRegularExpression::NoPatternOption);
}

/// Returns the wordings of an order for `command`, separated by semicolons.
QString orderWordingsOf(const QAction &command)
{
    const CommandSpec *spec = commandNamed(command.objectName());
    if (spec == nullptr)
        return {};
    if (spec->command == CommandId::CutAllPower)
        return Orders::tr("crash all servers; crash all; crash everything; crash the cluster; "
                          "stop all servers");
    if (spec->command == CommandId::TransferLeadership)
        return Orders::tr("make server the leader; transfer leadership to server; elect server");
    if (spec->command == CommandId::SlowDisk)
        return Orders::tr("slow server; slow down server; make server slow");
    if (spec->command == CommandId::RemoveServer)
        return Orders::tr("remove server");
    // The name of a command such as "Crash" or "Restart" follows the state of the selected server.
    return spec->menu == Menu::Selection ? Commands::nameOf(&command) + QStringLiteral(" server")
                                         : QString();
}

} // namespace

qsizetype serverNamedIn(const QString &query, const QStringList &serverNames)
{
    for (qsizetype i = 0; i < serverNames.size(); ++i)
        if (query.contains(patternOfServerName(serverNames[i])))
            return i;
    return -1;
}

bool isOrderFor(const QAction &command, QString query, const QStringList &serverNames,
                const Vocabulary &vocabulary)
{
    const QStringList wordings = orderWordingsOf(command).split(u';', Qt::SkipEmptyParts);
    if (wordings.isEmpty())
        return false;
    if (const qsizetype named = serverNamedIn(query, serverNames); named >= 0)
        query.replace(patternOfServerName(serverNames[named]), QStringLiteral(" server "));
    const QStringList typed = Vocabulary::wordsOf(query);
    return !typed.isEmpty() && std::ranges::any_of(wordings, [&](const QString &wording) {
        const QStringList words = Vocabulary::wordsOf(wording);
        // The terms lack words such as "why" and "make", so the first word is compared too.
        const QStringList verb = vocabulary.searchTermsOf(words.first(1));
        return (typed.front() == words.front()
                || (!verb.isEmpty() && vocabulary.searchTermsOf(typed.first(1)) == verb))
               && vocabulary.searchTermsOf(typed) == vocabulary.searchTermsOf(words);
    });
}

} // namespace flotilla
