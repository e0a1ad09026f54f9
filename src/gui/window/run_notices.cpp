#include "gui/window/run_notices.h"

#include "explain/message_words.h"
#include "explain/violation_words.h"
#include "gui/actions/acts.h"
#include "gui/actions/member_commands.h"
#include "gui/base/words.h"
#include "gui/files/run_loader.h"
#include "gui/widgets/message_bar.h"

#include <algorithm>

namespace flotilla {

namespace {

/// A refusal that arrives within this time after a user action is attributed to that action.
constexpr qint64 kRefusalWindowMillis = 2000;

} // namespace

RunNotices::RunNotices(SessionLink *session, Acts *acts, MessageBar *bar)
    : QObject(bar), m_session(session), m_acts(acts), m_bar(bar)
{
    connect(session, &SessionLink::branchRequested, this, [this] {
        if (m_bar->isFading() || (m_openingNotices && m_openingNotices->contains(m_bar->text())))
            m_bar->hide(); // The notice is about the branch that the user is leaving.
    });
    connect(session, &SessionLink::actionRequested, this, &RunNotices::recordUserAction);
    connect(session, &SessionLink::branchRequested, this, &RunNotices::recordUserAction);
    connect(session, &SessionLink::undoRequested, this, &RunNotices::recordUserAction);
    connect(session, &SessionLink::goToBranchRequested, this, &RunNotices::recordUserAction);
    connect(session, &SessionLink::removeBranchRequested, this, &RunNotices::recordUserAction);
    connect(session, &SessionLink::actionRequested, this, &RunNotices::warnIfActionIsLate);
    connect(session, &SessionLink::actionRequested, this, &RunNotices::showSpellingAdvice);
    connect(session, &SessionLink::branchRequested, this,
            [this](const BranchPoint &, const Action &action) { showSpellingAdvice(action); });
    connect(session, &SessionLink::refused, this, &RunNotices::showRefusal);
    connect(session, &SessionLink::inputRefused, this, &RunNotices::showInputRefusal);
    connect(session, &SessionLink::taskNeedsAction, this, [this] {
        m_bar->tell(MessageBar::Tone::Note,
                    tr("The lesson waits for you. Time continues when you do its task."));
        const Snapshot &live = m_session->live();
        m_bar->endWhen([this, acts = live.acts, lesson = live.lesson] {
            return m_session->live().acts != acts || m_session->live().lesson != lesson;
        });
    });
    connect(session, &SessionLink::printed, this, [this](const QString &measured) {
        // Only runs on the built-in servers show printed output as a notice. An etcd run shows it
        // in the "Terminal" panel.
        if (m_session->live().can.repeats)
            m_bar->tell(MessageBar::Tone::Note, measured);
    });
    connect(session, &SessionLink::staysDown, this, &RunNotices::showServerStaysDown);
    connect(session, &SessionLink::memberChangeFailed, this, &RunNotices::showFailedMemberChange);
    connect(session, &SessionLink::aboutToSwitch, this, [this] { ++m_runOrBranchSwitchCount; });
    connect(session, &SessionLink::liveChanged, this, &RunNotices::handleLiveChanged);
    connect(session, &SessionLink::frameChanged, bar, &MessageBar::check);
    connect(session, &SessionLink::switched, this, [this](const Snapshot &, bool isOtherRun) {
        if (isOtherRun)
            m_openingNotices = m_bar->isHidden() ? QStringList() : QStringList(m_bar->text());
    });
}

void RunNotices::replaceOpeningNotice(const QString &text, const RunNotice &replacement)
{
    if (m_openingNotices && m_openingNotices->contains(text))
        m_openingNotices->replace(m_openingNotices->indexOf(text), replacement.text);
    if (m_bar->isHidden() || m_bar->text() != text)
        return;
    if (replacement.text.isEmpty())
        m_bar->hide();
    else
        m_bar->tell(replacement.tone, replacement.text, replacement.actionText, replacement.action);
}

void RunNotices::recordUserAction()
{
    ++m_userActionCount;
    m_openingNotices.reset();
    m_sinceUserAction.start();
    // Locked files delay the user's action, so show the reason for the delay.
    if (m_session->live().real.files == RealParts::Files::Locked)
        showFilesProblem();
}

/// Warns if the user's action takes effect later than the shown time. This can happen with a back
/// end that cannot predict its next events, such as etcd. There, Step lets the servers run ahead of
/// the picture, and the action is applied at the time that the servers have reached.
void RunNotices::warnIfActionIsLate()
{
    const Snapshot &shown = m_session->shown();
    const Snapshot &live = m_session->live();
    if (!shown.past || !live.aheadFrom || shown.view->now >= live.view->now)
        return;
    m_bar->tell(MessageBar::Tone::Note,
                tr("Step has let the servers run ahead. The picture showed %1 s, but your action "
                   "takes effect at about %2 s.")
                    .arg(clockWords(shown.view->now), clockWords(live.view->now)));
}

void RunNotices::showSpellingAdvice(const Action &action)
{
    const auto *submit = std::get_if<act::Submit>(&action);
    // The built-in servers accept free text as a command, so a typo could go unnoticed there. An
    // etcd run needs no advice, because it refuses text that is not a known command.
    const QString advice = submit != nullptr && m_session->live().can.repeats
                               ? QString::fromStdString(spellingAdvice(submit->text))
                               : QString();
    if (advice.isEmpty() || m_session->live().real.files == RealParts::Files::Locked)
        return;
    m_bar->tell(MessageBar::Tone::Note, advice);
    m_bar->endWhen([this, clicks = m_userActionCount] { return m_userActionCount != clicks; });
}

void RunNotices::showFilesProblem()
{
    m_bar->tell(MessageBar::Tone::Problem, m_session->live().filesProblem);
    m_bar->endWhen([this] { return m_session->live().filesProblem.isEmpty(); });
}

/// Returns `message`. While the bar is shown, any m_openingNotices are put in front, one per line.
/// The bar shows one text at a time, but opening a data folder can produce several notices.
QString RunNotices::prependOpeningNotices(const QString &message) const
{
    QStringList all = m_bar->isHidden() ? QStringList() : m_openingNotices.value_or(QStringList());
    all.removeAll(message);
    all.removeAll(QString());
    return (all << message).join(u'\n');
}

void RunNotices::showRefusal(const QString &message)
{
    m_bar->tell(MessageBar::Tone::Problem, prependOpeningNotices(message));
    // When a trace file is shown at its end, a refusal usually asks the user to go back in time. So
    // remove the notice once the user has gone back. The second call of endWhen(), further down,
    // may replace this condition.
    if (!m_session->live().traceFile.isEmpty() && !m_session->shown().past)
        m_bar->endWhen([this] { return m_session->shown().past.has_value(); });
    if (m_openingNotices) {
        *m_openingNotices << message;
        return;
    }
    // If the refusal closely follows a user action, remove the notice at the user's next action.
    // A later refusal is taken to have another cause, so actions do not remove its notice.
    if (m_sinceUserAction.isValid() && !m_sinceUserAction.hasExpired(kRefusalWindowMillis))
        m_bar->endWhen([this, clicks = m_userActionCount] { return m_userActionCount != clicks; });
}

void RunNotices::showInputRefusal(const QString &message, const std::function<bool()> &isResolved)
{
    m_openingNotices.reset();
    m_bar->tell(MessageBar::Tone::Problem, message);
    m_bar->endWhen([this, isResolved, clicks = m_userActionCount] {
        return m_userActionCount != clicks || (isResolved && isResolved());
    });
}

void RunNotices::showServerStaysDown(NodeId server, const QString &name, const QString &why)
{
    m_bar->tell(MessageBar::Tone::Problem,
                prependOpeningNotices(tr("%1 stays down: %2").arg(name, why)),
                tr("Rebuild it from the leader"), [this, server] { m_acts->rebuild(server); });
    m_bar->endWhen([this, server] {
        const ClusterView *view = m_session->live().view.get();
        const ServerView *now = view != nullptr ? view->server(server) : nullptr;
        return now != nullptr && now->up;
    });
}

void RunNotices::showFailedMemberChange(const MemberChangeOutcome &outcome, const Names &names)
{
    const MemberChange change = outcome.change;
    const QString words = QString::fromStdString(change.words(names));
    const QString leader = QString::fromStdString(names.of(outcome.server));
    QString text = tr("The change “%1” is lost. %2 has given it up.").arg(words, leader);
    if (outcome.kind == MemberChangeOutcome::Kind::Blocked)
        text = tr("The change “%1” waits until %2 has committed an entry of its term. Send a "
                  "command.")
                   .arg(words, leader);
    else if (outcome.lostInTerm != outcome.term)
        text = tr("The change “%1” is lost. %2 did not commit it in term %3, and the leader of "
                  "term %4 does not continue it.")
                   .arg(words, leader, QString::number(outcome.term.value),
                        QString::number(outcome.lostInTerm.value));
    if (outcome.kind == MemberChangeOutcome::Kind::Lost && change.voters.size() == 1
        && (change.learners | change.leaving).empty())
        m_bar->tell(MessageBar::Tone::Problem, text,
                    tr("Add %1 again").arg(QString::fromStdString(names.of(change.voters, ""))),
                    [this, change] {
                        Q_EMIT m_session->instantRequested(Instant::never());
                        change.voters.forEach(
                            [this](NodeId id) { m_acts->members().addToCluster(id); });
                    });
    else
        m_bar->tell(MessageBar::Tone::Problem, text);
    m_bar->endWhen([this, change, switches = m_runOrBranchSwitchCount] {
        const ClusterView *view = m_session->live().view.get();
        const ServerView *now = view != nullptr ? view->leader() : nullptr;
        return m_runOrBranchSwitchCount != switches
               || (now != nullptr && !now->changesMembers && change.isDoneIn(now->members));
    });
}

void RunNotices::handleLiveChanged(const Snapshot &live, const Snapshot &before)
{
    if (live.turns != before.turns)
        m_openingNotices.reset();
    // Tell the user when a safety property is no longer checked for a new reason. Say nothing if
    // the checks or one of Raft's rules were turned off, because that was done on purpose.
    for (const Unchecked &gap : live.unchecked)
        if (gap.cause != Unchecked::Cause::ChecksOff && gap.cause != Unchecked::Cause::RuleOff
            && !std::ranges::contains(before.unchecked, gap.cause, &Unchecked::cause))
            m_bar->tell(MessageBar::Tone::Note, QString::fromStdString(uncheckedWords(gap)));
    if (!live.filesProblem.isEmpty() && live.real.files != before.real.files)
        showFilesProblem();
    if (live.clientPort == 0 || before.clientPort != 0)
        return;
    m_bar->tell(MessageBar::Tone::Note,
                tr("External clients can connect now: flotilla-cli client 127.0.0.1:%1")
                    .arg(live.clientPort));
    m_bar->endWhen([this] { return m_session->live().clientPort == 0; });
}

} // namespace flotilla
