#include "gui/panels/why/advice_box.h"

#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"
#include "session/advice_trial.h"

#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace flotilla {

AdviceBox::AdviceBox(SessionLink *session, QWidget *parent)
    : QWidget(parent), m_session(session), m_sentence(new QLabel(this)),
      m_actionList(new QLabel(this)), m_button(new QPushButton(this))
{
    setAttribute(Qt::WA_StyledBackground);
    setUpPlainLabel(m_sentence, "adviceSentence");
    setUpPlainLabel(m_actionList, "adviceActions");
    makeTabStop(m_sentence);
    m_button->setObjectName(QStringLiteral("adviceButton"));
    auto *column = columnIn(this, {12, 8, 12, 8}, 4);
    column->addWidget(m_sentence);
    column->addWidget(m_actionList);
    column->addWidget(m_button);
    connect(m_button, &QPushButton::clicked, this, [this] { m_session->actAll(m_offeredActions); });
    connect(session, &SessionLink::checkpointTaken, this, &AdviceBox::startTrial);
    hide();
}

void AdviceBox::setGoal(const std::optional<AdviceGoal> &wanted, bool isImpossible)
{
    if (m_goal != wanted) {
        cancelTrial();
        showAdvice({});
    }
    m_goal = wanted;
    m_isImpossible = isImpossible;
    refresh();
}

void AdviceBox::refresh()
{
    const Snapshot &shown = m_session->shown();
    const bool canAct = shown.view && !shown.past && shown.can.takes(act::Crash{});
    if (!canAct || !m_goal) {
        cancelTrial();
        showAdvice(canAct && m_isImpossible
                       ? tr("No action can commit this entry, as long as Raft's rules hold.")
                       : QString());
    } else if (!shown.can.repeats) {
        showUntriedRepairs(*m_goal);
    } else if (shown.playing && !shown.isStepping) {
        cancelTrial();
        showAdvice(tr("Pause to see what would help."));
    } else if (shown.playing || m_triedPlace != shown.livePlace) {
        // Disable outdated advice instead of hiding it, so that the layout stays put during a step.
        cancelTrial();
        if (isHidden())
            showAdvice(tr("Trying what would help …"));
        setEnabled(false);
        if (shown.playing)
            return;
        m_triedPlace = shown.livePlace;
        m_awaitsCheckpoint = true;
        Q_EMIT m_session->checkpointRequested();
    }
}

void AdviceBox::startTrial(const SessionCheckpointPtr &checkpoint)
{
    if (!m_awaitsCheckpoint || !m_goal || placeOfCheckpoint(*checkpoint) != m_triedPlace)
        return;
    m_awaitsCheckpoint = false;
    const AdviceGoal wanted = *m_goal;
    m_trial.start(
        [checkpoint, wanted](const BackgroundJob::CancelFlag &isCancelled) {
            return findAdvice(*checkpoint, wanted, [&isCancelled] { return isCancelled.load(); });
        },
        [this, wanted](const std::optional<Advice> &advice) { showTrialResult(wanted, advice); });
}

void AdviceBox::cancelTrial()
{
    m_awaitsCheckpoint = false;
    m_triedPlace.reset();
    m_trial.cancel();
}

void AdviceBox::showTrialResult(const AdviceGoal &wanted, const std::optional<Advice> &advice)
{
    const Names &names = m_session->shown().timeline.names();
    if (!advice)
        return showAdvice(QString::fromStdString(noAdviceWords(wanted, names)));
    showAdvice(QString::fromStdString(adviceWords(*advice, names)), advice->actions);
}

void AdviceBox::showUntriedRepairs(const AdviceGoal &wanted)
{
    const Snapshot &shown = m_session->shown();
    const Candidate repairs = untriedRepairsFor(wanted, *shown.view);
    if (repairs.empty() || !std::ranges::all_of(repairs, shown.can.takes))
        return showAdvice({});
    showAdvice(QString::fromStdString(untriedAdviceWords(wanted, shown.timeline.names())), repairs);
}

void AdviceBox::showAdvice(const QString &sentence, const Candidate &actions)
{
    QStringList lines;
    if (!actions.empty())
        for (const std::string &words :
             actionListWords(actions, m_session->shown().timeline.names()))
            lines << QStringLiteral("• ") + QString::fromStdString(words);
    m_offeredActions = actions;
    m_sentence->setText(sentence);
    m_actionList->setText(lines.join(u'\n'));
    m_actionList->setHidden(actions.empty());
    m_button->setText(lines.size() > 1 ? tr("Do all of this") : tr("Do this"));
    m_button->setAccessibleDescription(m_actionList->text());
    m_button->setHidden(actions.empty());
    setEnabled(true);
    setHidden(sentence.isEmpty());
}

void AdviceBox::setTheme(const Theme &theme)
{
    m_sentence->setFont(theme.font(theme.readingSize()));
    m_actionList->setFont(theme.font(theme.readingSize(), true));
}

} // namespace flotilla
