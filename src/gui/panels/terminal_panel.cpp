#include "gui/panels/terminal_panel.h"

#include "gui/base/words.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QToolButton>

namespace flotilla {

namespace {

constexpr int kMostOutputLines = 2000;
constexpr qsizetype kMostPrintedCharacters = 20'000; ///< The limit for one call of print().

} // namespace

TerminalPanel::TerminalPanel(SessionLink *link, Selection *selection, Commands *commands,
                             QWidget *parent)
    : Panel(link, selection, commands, parent), m_output(new QPlainTextEdit(this)),
      m_input(new QLineEdit(this)), m_restartFromMarkButton(new QToolButton(this))
{
    m_output->setObjectName(QStringLiteral("terminalOutput"));
    m_output->setAccessibleName(tr("Replies of etcd"));
    m_output->installEventFilter(this);
    m_output->setReadOnly(true);
    // This attribute keeps KeyRouter from redirecting typed text to the window's command field.
    // Here the text is meant for this panel's input; see eventFilter().
    m_output->setAttribute(Qt::WA_InputMethodEnabled);
    m_output->setTabChangesFocus(true);
    m_output->setFrameShape(QFrame::NoFrame);
    m_output->setMinimumHeight(fontMetrics().height());
    m_output->setMaximumBlockCount(kMostOutputLines);
    m_input->setObjectName(QStringLiteral("terminalInput"));
    m_input->setAccessibleName(tr("Command for etcd"));
    m_input->setPlaceholderText(tr("put, get, del, watch or lease"));
    auto *keep = new QToolButton(this);
    keep->setDefaultAction((*commands)[CommandId::KeepMark]);
    m_restartFromMarkButton->setObjectName(QStringLiteral("goBackToMarkButton"));
    m_restartFromMarkButton->setText(tr("Go back to"));
    m_restartFromMarkButton->setToolTip(
        tr("Restart all members with their data of a mark, in a new branch"));
    m_restartFromMarkButton->setPopupMode(QToolButton::InstantPopup);
    m_restartFromMarkButton->setMenu(new QMenu(m_restartFromMarkButton));
    auto *copy = new QToolButton(this);
    copy->setObjectName(QStringLiteral("copyClientCommand"));
    copy->setText(tr("Copy the etcdctl command"));
    copy->setToolTip(tr("Copy a command line with the addresses of the members"));
    for (QToolButton *button : {keep, m_restartFromMarkButton, copy}) {
        button->setAccessibleName(button->text());
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    }
    setTabOrder(keep, m_restartFromMarkButton);
    auto *grid = new QGridLayout(this);
    grid->addWidget(m_output, 0, 0, 1, 2);
    grid->addWidget(m_input, 1, 0, 1, 2);
    grid->addWidget(keep, 2, 0);
    grid->addWidget(m_restartFromMarkButton, 2, 1);
    grid->addWidget(copy, 3, 0, 1, 2);
    connect(link, &SessionLink::printed, this, &TerminalPanel::print);
    connect(m_input, &QLineEdit::returnPressed, this, &TerminalPanel::sendCommand);
    connect(copy, &QToolButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_clientCommand); });
    updateMarksMenu();
}

/// Redirects text that is typed in the output view to the input field, as in any terminal.
bool TerminalPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::InputMethod) { // Qt would write it into the read-only output.
        QCoreApplication::sendEvent(m_input, event);
        if (!static_cast<QInputMethodEvent *>(event)->commitString().isEmpty())
            m_input->setFocus(Qt::OtherFocusReason);
        return true;
    }
    const bool isPress = event->type() == QEvent::KeyPress;
    const auto *key = isPress || event->type() == QEvent::ShortcutOverride
                          ? static_cast<QKeyEvent *>(event)
                          : nullptr;
    if (!key || key->text().isEmpty() || !key->text().front().isPrint()
        || key->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier))
        return Panel::eventFilter(watched, event);
    if (isPress) {
        m_input->setFocus(Qt::OtherFocusReason);
        m_input->insert(key->text());
    }
    event->accept();
    return true;
}

void TerminalPanel::showSnapshot(const Snapshot &snapshot)
{
    // A different data folder means a different cluster.
    if (std::exchange(m_dataFolder, snapshot.dataFolder) != snapshot.dataFolder) {
        m_output->clear();
        m_backendDescription = m_clientCommand = QString();
    }
    if (snapshot.can.hasTerminal
        && std::exchange(m_backendDescription, snapshot.engineWords) != snapshot.engineWords)
        print(m_backendDescription + u'\n');
    if (std::exchange(m_clientCommand, snapshot.clientCommand) != snapshot.clientCommand)
        print(tr("Other clients connect with:") + u'\n' + m_clientCommand + u'\n');
    if (std::exchange(m_markTimes, snapshot.marks) != snapshot.marks)
        updateMarksMenu();
}

void TerminalPanel::updateMarksMenu()
{
    m_restartFromMarkButton->menu()->clear();
    m_restartFromMarkButton->setEnabled(!m_markTimes.empty());
    QString words;
    int place = 0;
    for (const Instant at : m_markTimes) {
        words = tr("Mark %1 at %2").arg(place + 1).arg(clockText(at));
        m_restartFromMarkButton->menu()->addAction(
            words, this, [this, place] { Q_EMIT session().goBackToMarkRequested(place); });
        ++place;
    }
    if (!words.isEmpty())
        print(words);
}

void TerminalPanel::print(const QString &text)
{
    m_output->appendPlainText(
        text.size() > kMostPrintedCharacters ? text.left(kMostPrintedCharacters) + u'…' : text);
}

void TerminalPanel::sendCommand()
{
    const QString line = m_input->text();
    m_input->clear();
    print(QStringLiteral("> ") + line);
    Q_EMIT session().backendRequested(request::ExecuteTerminalLine{line});
}

} // namespace flotilla
