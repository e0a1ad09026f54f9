#include "gui/time/time_commands.h"

#include "gui/base/selection.h"
#include "gui/time/time_cursor.h"
#include "gui/widgets/glyphs.h"

#include <QAction>

namespace flotilla {

namespace {

struct Goal {
    StopCondition::Kind kind;
    CommandId forth;
    CommandId back;
    Marks marks; ///< none: it is what happens at the chosen server
};
constexpr Goal kGoals[] = {
    {StopCondition::Kind::Message, CommandId::RunToMessage, CommandId::BackToMessage, Mark::Message},
    {StopCondition::Kind::Election, CommandId::RunToElection, CommandId::BackToElection,
     Mark::Election | Mark::Leader},
    {StopCondition::Kind::Commit, CommandId::RunToCommit, CommandId::BackToCommit, Mark::Commit},
    {StopCondition::Kind::Endpoint, CommandId::RunToChosen, CommandId::BackToChosen, {}},
};

bool runsAhead(const Snapshot &live)
{
    return live.aheadFrom && live.isStepping;
}

} // namespace

TimeCommands::TimeCommands(SessionLink *session, const Commands *commands,
                           const Selection *selection, TimeCursor *cursor)
    : QObject(cursor), m_session(session), m_commands(commands), m_selection(selection),
      m_cursor(cursor)
{
    commands->when(CommandId::PlayPause, this, &TimeCommands::playPause);
    commands->when(CommandId::NextStep, this, [this] {
        if (runsAhead(m_session->live()))
            return;
        if (!m_session->shown().isStepping)
            m_cursor->noteStepStart();
        if (!m_cursor->isPast())
            return Q_EMIT m_session->storyStepRequested();
        m_cursor->playStep();
        m_session->awaitAnswer(); // so input that is already there waits, as for a live step
    });
    commands->when(CommandId::PreviousStep, this, [this] { m_cursor->toPreviousStep(); });
    connect(cursor, &TimeCursor::stepReachedPresent, this, [this] {
        if (m_session->live().can.repeats) // otherwise an idle cluster would run ahead without end
            Q_EMIT m_session->storyStepRequested();
    });
    connect(session, &SessionLink::liveChanged, this, &TimeCommands::followRunAhead);
    commands->when(CommandId::Step, this, [this] {
        if (m_cursor->isPast())
            m_cursor->stepForth();
        else
            Q_EMIT m_session->stepRequested();
    });
    commands->when(CommandId::StepBack, this, [this] { m_cursor->stepBack(); });
    for (const Goal &goal : kGoals) {
        commands->when(goal.forth, this, [this, goal] { runTo(goal.kind, goal.marks); });
        commands->when(goal.back, this, [this, goal] { backTo(goal.marks); });
    }
    commands->when(CommandId::ToBeginning, this, [this] { m_cursor->toBeginning(); });
    commands->when(CommandId::ToPresent, this, [this] { m_cursor->toPresent(); });
    commands->when(CommandId::Follow, this,
                   [this](bool follows) { Q_EMIT m_session->followRequested(follows); });
    connect(session, &SessionLink::textsChanged, this, &TimeCommands::update);
}

/// The window stays where Step was pressed until the servers rest, and then plays the first step.
void TimeCommands::followRunAhead(const Snapshot &live, const Snapshot &before)
{
    if (!live.aheadFrom) {
        if (before.aheadFrom)
            m_cursor->toPresent();
        return;
    }
    if (live.aheadFrom == before.aheadFrom && !before.isStepping)
        return;
    if (!m_cursor->isPast())
        m_cursor->lookAtPoint(*live.aheadFrom, {});
    if (!live.isStepping && !m_cursor->isPlaying())
        m_cursor->playStep();
}

void TimeCommands::playPause()
{
    const bool plays = m_session->shown().playing && !m_session->shown().isStepping;
    if (m_cursor->isPlaying() && plays)
        m_cursor->pause();
    else if (m_cursor->isPast())
        m_cursor->play();
    else if (plays)
        Q_EMIT m_session->pauseRequested();
    else
        Q_EMIT m_session->playRequested();
}

/// What was recorded comes first; only behind its end the servers go on.
void TimeCommands::runTo(StopCondition::Kind kind, Marks marks)
{
    StopCondition goal{kind, {}};
    bool wasRecorded = false;
    if (!marks.empty()) {
        wasRecorded = m_cursor->stepForth(marks);
    } else if (const auto server = m_selection->server()) {
        goal.endpoint = *server;
        wasRecorded = m_cursor->stepForthTo(*server);
    } else {
        return;
    }
    if (!wasRecorded)
        Q_EMIT m_session->runToRequested(goal);
}

void TimeCommands::backTo(Marks marks)
{
    if (!marks.empty())
        m_cursor->stepBack(marks);
    else if (const auto server = m_selection->server())
        m_cursor->stepBackTo(*server);
}

QStringList TimeCommands::playWords()
{
    return {tr("Play"), tr("Pause")};
}

void TimeCommands::setTheme(const Theme &theme)
{
    m_theme = theme;
    on(CommandId::PlayPause).setIcon({});
    on(CommandId::NextStep).setIcon(glyph(Glyph::Step, theme.ink));
    on(CommandId::PreviousStep).setIcon(glyph(Glyph::StepBack, theme.ink));
    update();
}

void TimeCommands::update()
{
    const Snapshot &seen = m_session->shown();
    const bool some = seen.view != nullptr;
    QAction &play = on(CommandId::PlayPause);
    const bool plays = seen.playing && !seen.isStepping;
    if (const QString word = playWords()[plays ? 1 : 0];
        play.text() != word || play.icon().isNull()) {
        play.setText(word);
        play.setIcon(glyph(plays ? Glyph::Pause : Glyph::Play, m_theme.panel));
    }
    for (const CommandId command : {CommandId::PlayPause, CommandId::Follow, CommandId::Bookmark})
        on(command).setEnabled(some);
    on(CommandId::Follow).setChecked(seen.following);

    const bool hasLines = seen.isLesson() && !seen.lesson->isOver && !seen.lesson->strayedAt;
    const bool isDue = some && (m_cursor->isPast() || !seen.nextEvent.isEmpty() || hasLines);
    const bool hasPast = some && m_cursor->moment() > seen.timeline.first();
    on(CommandId::Step).setEnabled(isDue);
    on(CommandId::StepBack).setEnabled(hasPast);
    on(CommandId::NextStep).setEnabled(isDue);
    on(CommandId::PreviousStep).setEnabled(hasPast);
    for (const Goal &goal : kGoals) {
        if (goal.marks.empty())
            continue; // it hangs on what is chosen
        on(goal.forth).setEnabled(isDue);
        on(goal.back).setEnabled(hasPast);
    }
    on(CommandId::ToBeginning).setEnabled(hasPast || seen.page);
    on(CommandId::ToPresent).setEnabled(m_cursor->isPast());
}

} // namespace flotilla
