#include "gui/panels/whole_commands.h"

#include "model/command_label.h"
#include "model/text/plain_text.h"

#include <algorithm>

namespace flotilla {

namespace {

QString aroundEllipsis(const QString &text, qsizetype at)
{
    constexpr qsizetype kEachSide = 8;
    return text.mid(at - kEachSide, 2 * kEachSide + 1);
}

} // namespace

bool WholeCommands::contains(const QString &sentence, const QString &text) const
{
    return sentence.contains(text, Qt::CaseInsensitive)
           || std::ranges::any_of(commandsIn(sentence), [&](const Command &command) {
                  return command.whole.contains(text, Qt::CaseInsensitive);
              });
}

QString WholeCommands::expanded(const QString &sentence) const
{
    const QList<Command> commands = commandsIn(sentence);
    QString whole = sentence;
    for (const Command &command : commands)
        if (std::ranges::count(commands, command.shortened, &Command::shortened) == 1)
            whole.replace(command.shortened, command.whole);
    return whole;
}

QList<WholeCommands::Command> WholeCommands::commandsIn(const QString &sentence) const
{
    QList<Command> found;
    for (qsizetype at = sentence.indexOf(u'…'); at >= 0; at = sentence.indexOf(u'…', at + 1)) {
        readOn();
        for (const Command &command : m_commands.values(aroundEllipsis(sentence, at)))
            if (sentence.contains(command.shortened) && !found.contains(command))
                found << command;
    }
    return found;
}

/// The ledger adds the commands that no client has sent.
void WholeCommands::readOn() const
{
    if (m_timeline.isEmpty())
        return;
    for (; m_commandsRead < m_timeline.commandCount(); ++m_commandsRead)
        if (const CommandPtr &command = m_timeline.command(m_commandsRead))
            add(command->text);
    for (; m_rowsRead < m_timeline.ledgerRowCount(); ++m_rowsRead)
        if (const LedgerRow row = m_timeline.ledgerRow(m_rowsRead); !row.entry.fromClient())
            add(row.entry.value());
}

void WholeCommands::add(std::string_view text) const
{
    const auto call = callIn(text);
    for (const std::string &form : {commandLabel(text), call ? call->value : std::string()}) {
        const Command command{QString::fromStdString(shortenedText(form)),
                              QString::fromStdString(plainText(form))};
        if (command.shortened == command.whole)
            continue;
        // The text may have ellipses of its own.
        for (qsizetype at = command.shortened.indexOf(u'…'); at >= 0;
             at = command.shortened.indexOf(u'…', at + 1))
            if (const QString key = aroundEllipsis(command.shortened, at);
                !m_commands.contains(key, command))
                m_commands.insert(key, command);
    }
}

} // namespace flotilla
