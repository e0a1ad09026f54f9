#include "gui/canvas/start_card.h"

#include "gui/input/commands.h"
#include "gui/widgets/cramped.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/shortcut_button.h"
#include "gui/widgets/speech.h"
#include "session/session_link.h"

#include <QLabel>
#include <QPushButton>

#include <utility>

namespace flotilla {

StartCard::StartCard(const SessionLink *session, const Commands *commands, QWidget *parent)
    : FittedArea(parent), m_title(new QLabel(tr("Watch Raft at work"), this)),
      m_realServersLabel(
          new QLabel(tr("These are real servers on this computer. Each has its own thread, TCP "
                        "port and SQLite file."),
                     this)),
      m_slowMotionLabel(new QLabel(tr("The pace “normal” is slow motion."), this))
{
    setObjectName(QStringLiteral("startCard"));
    m_title->setObjectName(QStringLiteral("startTitle"));
    m_title->setWordWrap(true);
    makeTabStop(m_title);
    m_realServersLabel->setObjectName(QStringLiteral("realLabel"));
    m_realServersLabel->setWordWrap(true);
    m_slowMotionLabel->setObjectName(QStringLiteral("slowLabel"));
    m_slowMotionLabel->setWordWrap(true);
    auto *begin = new ShortcutButton(tr("Begin"), (*commands)[CommandId::PlayPause], this);
    begin->setObjectName(QStringLiteral("beginButton"));
    auto *learn = new QPushButton(tr("Learn Raft step by step"), this);
    learn->setObjectName(QStringLiteral("beginLessons"));
    learn->setAccessibleName(learn->text());
    learn->setToolTip(tr("Open the first lesson"));
    QAction *search = (*commands)[CommandId::CommandPalette];
    m_askButton = new QPushButton(tr("Ask a question…"), this);
    m_askButton->setObjectName(QStringLiteral("beginSearch"));
    m_askButton->setAccessibleName(m_askButton->text());
    m_askButton->setToolTip(search->statusTip());
    auto *content = new QWidget(this);
    auto *column = columnIn(content, {14, 4, 14, 4}, 8);
    column->addWidget(m_title);
    column->addWidget(m_realServersLabel);
    column->addWidget(m_slowMotionLabel);
    column->addWidget(begin);
    column->addWidget(learn);
    column->addWidget(m_askButton);
    setWidget(content);
    connect(m_askButton, &QPushButton::clicked, search, &QAction::trigger);
    connect(learn, &QPushButton::clicked, this, &StartCard::lessonRequested);
    connect(
        session, &SessionLink::switched, this, [=, this](const Snapshot &live, bool isOtherRun) {
            m_hasRealServers = live.real.hasAllRows();
            m_realServersLabel->setVisible(m_hasRealServers && !m_title->isHidden());
            if (isOtherRun)
                setVisible(live.view && !live.isLesson() && live.turns == 0 && live.can.repeats);
            m_title->setAccessibleName(spokenTogether(
                {m_title->text(), m_hasRealServers ? m_realServersLabel->text() : QString(),
                 m_slowMotionLabel->text()}));
            if (isVisible() && !std::exchange(m_wasAnnouncedToScreenReader, true))
                announce(this, spokenTogether({m_title->accessibleName(), begin->accessibleName(),
                                               learn->text(), m_askButton->text()}));
        });
    connect(session, &SessionLink::frameChanged, this, [this](const Snapshot &shown) {
        if (shown.playing || shown.past || (shown.view && shown.view->now > Instant{}))
            hide();
    });
    hide();
}

/// Uses a compact form where there is little height. It has no labels, and flatter buttons.
void StartCard::resizeEvent(QResizeEvent *event)
{
    const bool isCompact = isCramped(*this);
    if (isCompact != m_title->isHidden()) {
        m_title->setHidden(isCompact);
        m_slowMotionLabel->setHidden(isCompact);
        widget()->layout()->setSpacing(isCompact ? 5 : 8);
        m_realServersLabel->setVisible(m_hasRealServers && !isCompact);
        for (QPushButton *button : findChildren<QPushButton *>())
            button->setStyleSheet(isCompact ? QStringLiteral("QPushButton { padding: 3px 14px; }")
                                            : QString());
    }
    FittedArea::resizeEvent(event);
}

} // namespace flotilla
