#include "gui/files/unstored_work.h"

#include "gui/files/run_notes.h"
#include "gui/widgets/message_bar.h"
#include "session/session_link.h"

namespace flotilla {

UnstoredWork::UnstoredWork(SessionLink *session, RunNotes *notes, QObject *parent)
    : QObject(parent), m_session(session), m_notes(notes)
{
    connect(notes, &RunNotes::unstoredChanged, this, &UnstoredWork::changed);
    connect(session, &SessionLink::unstoredChanged, this,
            [this](const QString &why, bool isOfCurrentRun) {
                m_whyOfSession = why;
                m_isSessionsCurrentRunUnstored = isOfCurrentRun;
                Q_EMIT changed();
            });
    connect(session, &SessionLink::liveChanged, this,
            [this](const Snapshot &live, const Snapshot &before) {
                if (live.filesProblem.isEmpty() != before.filesProblem.isEmpty())
                    Q_EMIT changed();
            });
    connect(session, &SessionLink::caughtUp, this, &UnstoredWork::finishRetry);
}

QString UnstoredWork::why() const
{
    return m_isSessionsCurrentRunUnstored || m_notes->whyUnstored().isEmpty()
               ? m_whyOfSession
               : m_notes->whyUnstored();
}

bool UnstoredWork::isOfCurrentRun() const
{
    return m_isSessionsCurrentRunUnstored || m_notes->isCurrentRunUnstored();
}

void UnstoredWork::retry(std::function<void()> then)
{
    m_notes->writeDue();
    m_afterRetry = std::move(then);
    Q_EMIT m_session->storeNowRequested();
    if (!m_session->isBehind()) // No answer will come, as while a run is being opened.
        finishRetry();
}

void UnstoredWork::finishRetry()
{
    if (m_afterRetry)
        QTimer::singleShot(0, this, std::exchange(m_afterRetry, {}));
}

MessageBar *UnstoredWork::makeNotice(QWidget *parent)
{
    auto *bar = new MessageBar(parent);
    bar->setObjectName(QStringLiteral("unstoredBar"));
    connect(this, &UnstoredWork::changed, bar, [this, bar] {
        // If the databases fail too, the notice about them says that the run is only in memory.
        if (why().isEmpty() || !m_session->live().filesProblem.isEmpty())
            return bar->hide();
        bar->tell(MessageBar::Tone::Problem,
                  tr("Your last changes are not stored yet: %1. Flotilla keeps trying. Free some "
                     "space, or save the run in another place.")
                      .arg(why()));
    });
    return bar;
}

} // namespace flotilla
