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
    // Match one-letter names case-sensitively. Otherwise the "a" in "crash a server" would be taken
    // for a server named A.
    return QRegularExpression(
        QStringLiteral("(?<![\\w-])%1(?![\\w-])").arg(QRegularExpression::escape(name)),
        name.size() > 1 ? QRegularExpression::CaseInsensitiveOption
                        : QRegularExpression::NoPatternOption);
}

/// Returns the phrases that a user may type to run `command`, separated by semicolons; "" if there
/// are none. In a phrase, the word "server" also matches a server's name.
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
    if (spec->command == CommandId::NewCluster) // Servers get their names when they are created.
        return Orders::tr("rename server; name server; change server name; change name of server");
    if (spec->command == CommandId::RemoveServer)
        return Orders::tr("remove server");
    // For other commands on the selection, build the phrase from the command's current name. That
    // name can depend on the selected server's state, as with "Crash" and "Restart".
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
        // Compare the first word separately, because searchTermsOf() drops words such as "why" and
        // "make". Otherwise a question could match like an instruction.
        const QStringList verb = vocabulary.searchTermsOf(words.first(1));
        return (typed.front() == words.front()
                || (!verb.isEmpty() && vocabulary.searchTermsOf(typed.first(1)) == verb))
               && vocabulary.searchTermsOf(typed) == vocabulary.searchTermsOf(words);
    });
}

bool asksToShare(const QString &query, const Vocabulary &vocabulary)
{
    const auto termsOf = [&vocabulary](const QString &text) {
        return vocabulary.searchTermsOf(Vocabulary::wordsOf(text));
    };
    //: Each of these words asks for sharing. Keep the English words too.
    const QStringList decisive =
        termsOf(Orders::tr("share colleague coworker friend email PowerPoint ppt pptx Keynote"));
    //: These words may accompany one that asks for sharing. Keep the English words too.
    const QStringList further = termsOf(Orders::tr(
        "send show export save run story talk slides presentation link file students class"));
    const QStringList typed = termsOf(query);
    return std::ranges::any_of(typed, [&](const QString &term) { return decisive.contains(term); })
           && std::ranges::all_of(typed, [&](const QString &term) {
                  return decisive.contains(term) || further.contains(term);
              });
}

} // namespace flotilla
