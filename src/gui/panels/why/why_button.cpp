#include "gui/panels/why/why_button.h"

#include "gui/canvas/cluster_canvas.h"
#include "gui/panels/why/why_answer.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/reader_name.h"
#include "model/committed.h"

#include <QEvent>

#include <chrono>
#include <utility>

namespace flotilla {

namespace {

constexpr std::chrono::milliseconds kQuestionHoverDelay{250};

/// Encodes some of the subject's state, such as a server's role and term, so that the question can
/// be reworded when that state changes. Returns "" unless the subject is a server, a client or an
/// entry in a server's log.
QString subjectStateKey(const ClusterView &view, const WhyHit &subject)
{
    const auto *id = std::get_if<NodeId>(&subject);
    if (const ServerView *server = id ? view.server(*id) : nullptr)
        return QStringLiteral("%1 %2 %3")
            .arg(server->up)
            .arg(static_cast<int>(server->status.role))
            .arg(server->status.currentTerm.value);
    if (const ClientView *client = id ? view.client(*id) : nullptr)
        return QStringLiteral("%1 %2").arg(client->status.open).arg(client->status.op);
    const auto *entry = std::get_if<EntryHit>(&subject);
    const ServerView *holder = entry ? view.server(entry->server) : nullptr;
    return holder ? QString::number(isCommitted(view, *holder, entry->index)) : QString();
}

} // namespace

WhyButton::WhyButton(const SessionLink *session, Selection *selection, ClusterCanvas *canvas)
    : QToolButton(canvas), m_session(session), m_selection(selection), m_canvas(canvas)
{
    setObjectName(QStringLiteral("whyButton"));
    setFocusPolicy(Qt::TabFocus);
    m_subjectChangeDelayTimer.setParent(this);
    m_subjectChangeDelayTimer.setSingleShot(true);
    m_subjectChangeDelayTimer.setInterval(kQuestionHoverDelay);
    connect(&m_subjectChangeDelayTimer, &QTimer::timeout, this,
            &WhyButton::showQuestionForSelection);
    connect(selection, &Selection::changed, &m_subjectChangeDelayTimer,
            qOverload<>(&QTimer::start));
    connect(this, &QToolButton::clicked, this, &WhyButton::askQuestion);
    connect(session, &SessionLink::aboutToSwitch, this, &WhyButton::clearQuestion);
    connect(session, &SessionLink::aboutToSwitch, &m_subjectChangeDelayTimer, &QTimer::stop);
    connect(session, &SessionLink::textsChanged, this, &WhyButton::refresh);
    canvas->installEventFilter(this);
    hide();
}

void WhyButton::setHidesOutcome(bool hides)
{
    if (!std::exchange(m_hidesOutcome, hides) && hides)
        clearQuestion();
}

void WhyButton::clearQuestion()
{
    m_subject = {};
    hide();
    m_canvas->setAside(0);
}

void WhyButton::showQuestionForSelection()
{
    if (m_hidesOutcome)
        return;
    const WhyHit subject = m_selection->asks();
    if (!std::holds_alternative<std::monostate>(subject) && !underMouse()
        && m_session->shown().view)
        showQuestionAbout(subject); // Without a new subject, the previous question stays.
}

void WhyButton::refresh()
{
    const ClusterView *view = m_session->shown().view.get();
    if (!isVisible() || !view)
        return;
    // The question stays after the mouse has left its subject, so that the user can reach the
    // button. Such a leftover question expires when the run moves by more than one step. On the
    // built-in servers, it also expires with the next action.
    const Snapshot &shown = m_session->shown();
    const auto *message = std::get_if<MessageHit>(&m_subject);
    const bool isGone = message != nullptr && view->message(message->id) == nullptr;
    const bool isHeld = underMouse() || (m_selection->asks() == m_subject && !isGone);
    if (isHeld)
        recordActionAndStepCounts();
    const bool isOutdated = shown.acts != m_actionCountWhenSelected
                            || shown.news.steps > m_stepCountWhenSelected + 1
                            || shown.news.steps + 1 < m_stepCountWhenSelected;
    // If the subject is a log entry and its term differs now, the entry has been removed or
    // overwritten.
    if (isOutdated || termOfEntry(*view, m_subject) != m_entryTermWhenWorded)
        clearQuestion();
    else if (subjectStateKey(*view, m_subject) != m_subjectStateWhenWorded)
        showQuestionAbout(m_subject);
}

void WhyButton::recordActionAndStepCounts()
{
    m_actionCountWhenSelected = m_session->shown().acts;
    m_stepCountWhenSelected = m_session->shown().news.steps;
}

void WhyButton::showQuestionAbout(const WhyHit &subject)
{
    if (isBeyondItsLog(*m_session->shown().view, subject))
        return clearQuestion();
    const QString title = answerWhy(m_session->shown(), subject).title;
    if (!title.contains(u'?') && !title.contains(u'？'))
        return clearQuestion(); // The title is a statement, so there is nothing to ask.
    if (std::exchange(m_subject, subject) != subject)
        recordActionAndStepCounts();
    m_subjectStateWhenWorded = subjectStateKey(*m_session->shown().view, subject);
    m_entryTermWhenWorded = termOfEntry(*m_session->shown().view, subject);
    m_question = title;
    setReaderName(this, title);
    setVisible(true);
    updateTextAndGeometry();
}

void WhyButton::askQuestion()
{
    if (const auto *endpoint = std::get_if<NodeId>(&m_subject))
        m_selection->choose(*endpoint);
    else if (const auto *message = std::get_if<MessageHit>(&m_subject))
        m_selection->choose(*message);
    else if (const auto *entry = std::get_if<EntryHit>(&m_subject))
        m_selection->choose(*entry);
    else
        m_selection->takeUp(m_subject);
    m_selection->point({});
    m_selection->ask();
}

bool WhyButton::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Paint && isVisible())
        updateTextAndGeometry();
    return QToolButton::eventFilter(watched, event);
}

void WhyButton::updateTextAndGeometry()
{
    const int room = m_canvas->width() / 2 - 3 * fontInfo().pixelSize();
    const qsizetype mark = m_question.indexOf(m_question.contains(u'？') ? u'？' : u'?');
    QString label = m_question; // The question mark may be followed by details.
    for (const QString &shorter : {m_question.left(mark + 1), tr("Why?")})
        if (fontMetrics().horizontalAdvance(label) > room)
            label = shorter;
    setText(label);
    setToolTip(label == m_question ? tr("Show how it came about, step by step")
                                   : plainTip(m_question));
    const QRect foot = m_canvas->stage().foot.toRect();
    const QSize size = sizeHint().boundedTo({m_canvas->width() / 2, foot.height()});
    const int gap = fontInfo().pixelSize() / 2;
    setGeometry(QRect(foot.bottomRight() - QPoint(size.width(), size.height()), size));
    m_canvas->setAside(size.width() + gap);
}

} // namespace flotilla
