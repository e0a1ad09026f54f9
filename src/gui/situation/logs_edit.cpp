#include "gui/situation/logs_edit.h"

#include <QHelpEvent>
#include <QToolTip>

#include <algorithm>

namespace flotilla {

using WordRole = situation::ClassifiedWord::Role;

void LogsEdit::setTheme(const Theme &theme)
{
    m_theme = theme;
    setFixedHeight(qRound(theme.readingSize() * 10.5));
    highlightWords();
}

void LogsEdit::setClassifiedWords(const QList<situation::ClassifiedWord> &words)
{
    m_classifiedWords = words;
    highlightWords();
}

QString LogsEdit::meaningAt(int position) const
{
    const auto word = std::find_if(m_classifiedWords.rbegin(), m_classifiedWords.rend(),
                                   [position](const situation::ClassifiedWord &one) {
                                       return one.at <= position && position <= one.at + one.size;
                                   });
    if (word == m_classifiedWords.rend())
        return tr("Not read");
    switch (word->role) {
    case WordRole::Name:
        return tr("Name of a server");
    case WordRole::Term:
        return tr("Term of an entry");
    case WordRole::Index:
        return tr("Index of an entry");
    case WordRole::Command:
        return tr("Command of an entry");
    case WordRole::Value:
        return tr("Role, currentTerm, votedFor or commitIndex");
    case WordRole::Heading:
        return tr("Heading of a column");
    case WordRole::Problem:
        break;
    }
    return tr("This cannot be read");
}

/// Qt 6.4 crashes if the clipboard has no format at all.
void LogsEdit::insertFromMimeData(const QMimeData *source)
{
    if (canInsertFromMimeData(source))
        QPlainTextEdit::insertFromMimeData(source);
}

bool LogsEdit::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip || m_classifiedWords.isEmpty())
        return QPlainTextEdit::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), meaningAt(cursorForPosition(help->pos()).position()),
                       this);
    return true;
}

/// Colours each word that the parser has classified. The remaining text stays grey, as set by the
/// style sheet.
void LogsEdit::highlightWords()
{
    QList<QTextEdit::ExtraSelection> selections;
    const qsizetype end = document()->characterCount() - 1;
    for (const auto &[at, size, role, term] : std::as_const(m_classifiedWords)) {
        QTextEdit::ExtraSelection word{QTextCursor(document()), {}};
        word.cursor.setPosition(static_cast<int>(std::min(at, end)));
        word.cursor.setPosition(static_cast<int>(std::min(at + size, end)),
                                QTextCursor::KeepAnchor);
        word.format.setForeground(role == WordRole::Term      ? m_theme.termInk(Term{term})
                                  : role == WordRole::Problem ? m_theme.paper
                                                              : m_theme.ink);
        word.format.setFontUnderline(role == WordRole::Index || role == WordRole::Heading);
        if (role == WordRole::Term || role == WordRole::Problem)
            word.format.setBackground(role == WordRole::Term ? m_theme.termColour(Term{term})
                                                             : m_theme.alarm);
        else if (role == WordRole::Command)
            word.format.setBackground(m_theme.termTint(Term{term}));
        else if (role == WordRole::Name || role == WordRole::Value)
            word.format.setBackground(m_theme.thin);
        selections << word;
    }
    setExtraSelections(selections);
}

} // namespace flotilla
