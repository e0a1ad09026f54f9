#include "gui/window/status_line.h"

#include "explain/violation_words.h"
#include "gui/base/appearance.h"
#include "gui/base/keyboard.h"
#include "gui/base/words.h"
#include "gui/widgets/elided_label.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/reader_name.h"

#include <QApplication>
#include <QDir>
#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QPainter>
#include <QStatusBar>
#include <QStyleOptionToolButton>
#include <QToolButton>
#include <QWidgetAction>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

QIcon dot(const QColor &colour)
{
    QPixmap pixmap(32, 32);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawEllipse(8, 8, 16, 16);
    return pixmap;
}

} // namespace

/// Shows a count without telling screen readers of each change, as QToolButton::setText() does.
class StatusLine::CheckButton : public QToolButton {
public:
    using QToolButton::QToolButton;

    /// isPassing: they will change again at once.
    void setWords(const QString &words, bool isPassing)
    {
        if (std::exchange(m_words, words) != words)
            update();
        const QFontMetrics metrics = fontMetrics();
        if (!isPassing || metrics.horizontalAdvance(words) != metrics.horizontalAdvance(text()))
            setText(words);
    }
    /// Gives screen readers the words that are shown.
    void renewName()
    {
        setText(m_words);
        setReaderName(this, m_words.isEmpty() ? StatusLine::tr("What is checked") : m_words);
    }

protected:
    void initStyleOption(QStyleOptionToolButton *option) const override
    {
        QToolButton::initStyleOption(option);
        option->text = m_words;
    }

private:
    QString m_words;
};

StatusLine::StatusLine(const SessionLink *session, const Appearance *appearance, QAction *ask,
                       QMainWindow *window)
    : QWidget(window->menuBar()), m_appearance(appearance), m_bar(window->menuBar()),
      m_ask(ask), m_askButton(new QToolButton(this)), m_check(new CheckButton(this)),
      m_violation(new ElidedLabel(this))
{
    m_askButton->setObjectName(QStringLiteral("askButton"));
    m_askButton->setToolTip(ask->statusTip());
    m_askButton->setFocusPolicy(Qt::NoFocus); // The keyboard has the key, and the menu Help.
    connect(m_askButton, &QToolButton::clicked, ask, &QAction::trigger);
    connect(ask, &QAction::changed, this, &StatusLine::fit);
    m_check->setObjectName(QStringLiteral("checkButton"));
    m_check->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_check->setPopupMode(QToolButton::InstantPopup);
    m_violation->setObjectName(QStringLiteral("violationLabel"));
    m_violation->setTextFormat(Qt::PlainText); // commands stand in it
    m_violation->hide();
    makeFacts();
    connect(qApp, &QApplication::focusChanged, this,
            [this](const QWidget *before, const QWidget *now) {
                if (before == m_check || now == m_check)
                    m_check->renewName();
            });
    connect(session, &SessionLink::textsChanged, this, &StatusLine::show);
    connect(appearance, &Appearance::changed, this, [this, session] { show(session->shown()); });
    m_violation->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 2, 8, 0);
    row->addWidget(m_askButton);
    row->addStretch();
    row->addWidget(m_violation, 1);
    row->addWidget(m_check);
    if (m_bar->isNativeMenuBar()) // it is not in the window
        window->statusBar()->addWidget(this, 1);
    else
        m_bar->installEventFilter(this);
    fit();
}

void StatusLine::setWanted(bool isWanted)
{
    m_isWanted = isWanted;
    setVisible(isWanted);
}

bool StatusLine::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fit();
    return QWidget::eventFilter(watched, event);
}

/// Takes the room that the menus leave. On a phone that is enough for the dot.
void StatusLine::fit()
{
    const QString key = isTouchInUse() ? QString() : keyText(m_ask->shortcut());
    const auto withKey = [&key](const QString &text) {
        return key.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, key);
    };
    const QString full = withKey(tr("Ask a question…"));
    setReaderName(m_askButton, full);
    if (m_bar->isNativeMenuBar())
        return m_askButton->setText(full);
    const int left = m_bar->actionGeometry(m_bar->actions().back()).right() + 1;
    setGeometry(left, 0, m_bar->width() - left, m_bar->height());
    const int em = fontInfo().pixelSize();
    const auto roomBeside = [this, em](const QString &text) {
        return width() - m_askButton->fontMetrics().horizontalAdvance(text) - em * 2;
    };
    const bool hasViolation = !m_violation->isHidden();
    QString text = full;
    if (roomBeside(text) <= em * (hasViolation ? 50 : 16))
        text = withKey(tr("Ask…"));
    if (roomBeside(text) <= em * 3)
        text = tr("Ask…");
    m_askButton->setText(text);
    m_askButton->setVisible(roomBeside(text) > em * 3);
    const int rest = m_askButton->isHidden() ? width() : roomBeside(text);
    const int words = m_check->fontMetrics().horizontalAdvance(m_check->text()) + em * 3;
    m_check->setToolButtonStyle(rest > (hasViolation ? em * 26 : std::min(words, em * 16))
                                    ? Qt::ToolButtonTextBesideIcon
                                    : Qt::ToolButtonIconOnly);
    m_violation->setMaximumWidth(rest > em * 16 ? QWIDGETSIZE_MAX : 0);
    setVisible(m_isWanted && left > 1 && width() > em * 3);
}

void StatusLine::makeFacts()
{
    auto *menu = new QMenu(m_check);
    auto *facts = new QWidget(menu);
    auto *form = new QFormLayout(facts);
    const auto add = [&](const char *name, const QString &title, const QString &tip) {
        auto *label = new QLabel(facts);
        label->setObjectName(QLatin1StringView(name));
        label->setAccessibleName(title);
        label->setTextFormat(Qt::PlainText);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        label->setToolTip(tip);
        form->addRow(title, label);
        return label;
    };
    m_checked = add("checkedLabel", tr("What is checked"), {});
    m_checked->setWordWrap(true);
    m_checked->setText(tr("A reference simulation repeats each event without threads, sockets and "
                          "files. The real servers must reach the same state."));
    m_hash = add("hashLabel", tr("Hash of the run"),
                 tr("A hash of all events so far. The same run has the same hash on every machine "
                    "and at every speed."));
    m_folder = add("folderLabel", tr("Folder"), tr("The files of the run are in this folder."));
    auto *action = new QWidgetAction(menu);
    action->setDefaultWidget(facts);
    menu->addAction(action);
    menu->addSeparator();
    connect(menu->addAction(tr("Show the checks of Raft's safety properties")), &QAction::triggered,
            this, &StatusLine::safetyRequested);
    m_check->setMenu(menu);
}

void StatusLine::show(const Snapshot &snapshot)
{
    showCheck(snapshot);
    showViolation(snapshot.violations);
    m_hash->setText(snapshot.turns == 0
                        ? tr("none yet")
                        : QStringLiteral("%1").arg(snapshot.runHash, 16, 16, QLatin1Char('0')));
    auto *form = static_cast<QFormLayout *>(m_folder->parentWidget()->layout());
    form->setRowVisible(m_checked, snapshot.traceFile.isEmpty() && snapshot.can.reference);
    form->setRowVisible(m_hash, snapshot.can.repeats);
    form->setRowVisible(m_folder, snapshot.can.files);
    m_folder->setText(QDir::toNativeSeparators(snapshot.traceFile.isEmpty() ? snapshot.dataFolder
                                                                            : snapshot.traceFile));
}

QString StatusLine::checkWords(const Snapshot &snapshot)
{
    const DeterminismReport &report = snapshot.determinism;
    if (!snapshot.traceFile.isEmpty())
        return tr("A recording: no servers are running");
    if (!snapshot.engineWords.isEmpty())
        return snapshot.engineWords;
    if (!snapshot.can.reference)
        return tr("Simulated servers");
    if (!report.equal)
        return tr("Differs from the reference simulation: %1").arg(report.firstDifference);
    if (report.turnsCompared == 0) // with events, a branch or a stored run continues
        return snapshot.turns > 0 ? tr("What is checked") : QString();
    return report.turnsCompared == 1
               ? tr("1 event checked")
               : tr("%1 events checked")
                     .arg(QLocale().toString(static_cast<qulonglong>(report.turnsCompared)));
}

void StatusLine::showCheck(const Snapshot &snapshot)
{
    const DeterminismReport &report = snapshot.determinism;
    const bool isTrace = !snapshot.traceFile.isEmpty();
    const bool isChecked = !isTrace && snapshot.can.reference;
    const bool isBroken = !snapshot.violations.empty() || (isChecked && !report.equal);
    const QString words = checkWords(snapshot);
    const QColor colour = isBroken          ? m_appearance->theme().alarm
                          : words.isEmpty() ? QColor(Qt::transparent) // Nothing is checked yet.
                          : isChecked       ? m_appearance->good()
                                            : m_appearance->theme().quiet;
    m_check->setToolTip(
        !snapshot.can.repeats ? tr("Click to see where the files of this run are.")
        : isChecked
            ? tr("The reference simulation repeats the run without sockets and files. Both must "
                 "have the same state after every event. Click to see what is checked, and the "
                 "run's hash and folder.")
            : tr(
                "All servers run in one thread, without sockets and files. Real servers handle the "
                "same events in the same order. Click to see the run's hash."));
    if (m_check->property("dot").value<QColor>() != colour) {
        m_check->setProperty("dot", colour);
        m_check->setIcon(dot(colour));
    }
    const bool counts =
        isChecked && snapshot.engineWords.isEmpty() && report.equal && report.turnsCompared > 1;
    const qsizetype lengthBefore = m_check->text().size();
    m_check->setWords(words, counts && snapshot.playing);
    if (m_check->text().size() != lengthBefore)
        fit();
    if (!m_check->hasFocus() || (isChecked && !report.equal)) // or each count would be spoken
        setReaderName(m_check, m_check->text().isEmpty() ? tr("What is checked") : m_check->text());
}

void StatusLine::showViolation(const std::vector<Violation> &violations)
{
    if (m_violation->isHidden() != violations.empty()) {
        m_violation->setVisible(!violations.empty());
        fit();
    }
    if (violations.empty())
        return;
    const Violation &first = violations.front();
    const bool isFinding = first.kind == ViolationKind::RuleBroken;
    const std::string subject = propertySubject(first.property);
    const auto with = [&](const QString &sentence) {
        return (isFinding         ? tr("At %2 s, %1: %3")
                : subject.empty() ? tr("The rule “%1” was broken at %2 s: %3")
                                  : tr("%1 was violated at %2 s: %3"))
            .arg(QString::fromStdString(isFinding         ? first.arguments.back()
                                        : subject.empty() ? first.property
                                                          : subject),
                 clockWords(first.at), sentence);
    };
    const QString words = with(QString::fromStdString(violationWords(first)));
    m_violation->setText(words);
    m_violation->setShortText(with({}).trimmed().chopped(1)); // without the colon
    m_violation->setToolTip(plainTip(words));
}

} // namespace flotilla
