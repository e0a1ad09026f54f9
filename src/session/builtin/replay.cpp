#include "session/builtin/replay.h"

#include "session/backend/engine_backend.h"
#include "session/backend/feed.h"
#include "session/player/player.h"
#include "sim/pure_engine.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr std::int64_t kReplayParts = 1000; ///< of a replay; after each there may be a checkpoint

void keepCheckpoint(PureEngine &engine, BuiltInCheckpoint &state)
{
    if (state.earlier.isDue(engine.turns()))
        state.earlier.add(std::make_shared<const EngineCheckpoint>(engine.checkpoint()));
}

void keepEnd(PureEngine &engine, Feed &feed, BuiltInCheckpoint &state)
{
    state.timeline = engine.timeline();
    state.engine = std::make_shared<const EngineCheckpoint>(engine.checkpoint());
    state.feed = feed.takeLines();
}

/// One replay, with the timeline, event list and checkpoints that a live run continues from.
class Replayer {
    Q_DECLARE_TR_FUNCTIONS(Replayer)

public:
    Replayer(const RunSetup &begun, const RunPlace &end, int revision, ReplayGoesOn goesOn)
        : m_engine(begun),
          m_watch(m_engine, revision), m_part{std::max(kReplayParts, end.at.micros / kReplayParts)},
          m_end(end), m_goesOn(std::move(goesOn))
    {
        m_engine.addSink(&m_feed);
        m_engine.addSink(&m_watch);
        m_engine.keepTimeline();
    }

    Result<Replay> play(const Recording &actions)
    {
        auto done = m_engine.start();
        keepCheckpoint(m_engine, m_replay.state);
        for (std::size_t i = 0; done && i < m_end.actions; ++i) {
            done = goTo(actions[i].at, actions[i].turnsFirst);
            if (done)
                act(actions[i].action);
        }
        if (done)
            done = goTo(m_end.at, m_end.turnsFirst);
        if (!done)
            return done.error();
        keepEnd(m_engine, m_feed, m_replay.state);
        m_replay.correction = m_watch.deviation();
        return std::move(m_replay);
    }

private:
    [[nodiscard]] double shareDone() const
    {
        return static_cast<double>(m_engine.now().micros)
               / static_cast<double>(m_end.at.micros + 1);
    }

    /// Goes on to a time, and handles so many of its events.
    Result<Done> goTo(Instant at, std::uint64_t events)
    {
        while (true) {
            if (m_goesOn && !m_goesOn(shareDone()))
                return Error{"the replay was interrupted", Fault::Refused};
            if (m_engine.now() >= at)
                break;
            keepCheckpoint(m_engine, m_replay.state);
            if (auto done = m_engine.run(std::min(at, m_engine.now() + m_part)); !done)
                return done;
        }
        for (; events > 0; --events) {
            const auto stepped = m_engine.step(at + Duration{1});
            if (!stepped)
                return stepped.error();
            if (!*stepped) {
                omit(tr("a recorded event does not happen"));
                break;
            }
        }
        return Done{};
    }

    void act(const Action &action)
    {
        m_watch.expect(action);
        const std::size_t before = m_engine.recording().size();
        if (const auto done = m_engine.act(action); !done && m_engine.recording().size() == before)
            omit(tr("an action is refused and left out (%1)")
                     .arg(QString::fromStdString(done.error().message)));
    }

    void omit(const QString &why)
    {
        if (!m_replay.omission)
            m_replay.omission = {m_engine.now(), why};
    }

    PureEngine m_engine;
    Feed m_feed;
    CorrectionWatch m_watch;
    Duration m_part;
    RunPlace m_end;
    ReplayGoesOn m_goesOn;
    Replay m_replay;
};

/// Plays the lines of a scenario in parts, and keeps what a live run continues from.
class WholePlayer {
    Q_DECLARE_TR_FUNCTIONS(WholePlayer)

public:
    WholePlayer(const Script &script, ReplayGoesOn goesOn)
        : m_script(script), m_engine(script.setup), m_backend(m_engine), m_goesOn(std::move(goesOn))
    {
        m_engine.addSink(&m_feed);
        m_engine.keepTimeline();
        for (const Statement &statement : script.statements)
            if (const auto *at = statement.as<line::At>())
                m_length = std::max(m_length, at->instant - Instant{});
            else if (const auto *run = statement.as<line::Run>())
                m_length = std::max(m_length, run->longest);
    }

    Result<PlayedWhole> play()
    {
        if (const auto started = m_engine.start(); !started)
            return started.error();
        ActionDigests digests(m_engine.recording(), m_engine.names());
        for (const Statement &statement : m_script.statements) {
            if (const auto *mark = statement.as<line::Bookmark>())
                m_played.lines.bookmarks
                    << RunBookmark{m_engine.now(), mark->text,
                                   mark->isHere ? std::optional(digests.anchorAt(m_engine.place()))
                                                : std::nullopt};
            else if (!playLine(statement))
                return Error{"the replay was interrupted", Fault::Refused};
        }
        m_played.lines.isExploreFinding = isExploreFinding();
        keepEnd(m_engine, m_feed, m_played.state);
        return std::move(m_played);
    }

private:
    using Failure = ScriptPlayOutcome::Failure;

    /// Returns false if it is interrupted.
    bool playLine(const Statement &statement)
    {
        constexpr std::uint64_t kEventsAtOnce = 1000;
        const bool isTimed = statement.is<line::At, line::Run>();
        const RunPlace before = m_engine.place();
        m_player.begin(statement, m_backend);
        Result<bool> isDone = false;
        while (isDone && !*isDone) {
            const Instant now = m_engine.now();
            if (!m_goesOn(std::min(1.0, static_cast<double>(now.micros)
                                            / static_cast<double>(m_length.micros))))
                return false;
            keepCheckpoint(m_engine, m_played.state);
            std::uint64_t events = isTimed ? kAllEvents : kEventsAtOnce;
            isDone = m_player.go(m_backend,
                                 isTimed ? now + Duration{m_length.micros / kReplayParts}
                                         : Instant::never(),
                                 events);
        }
        if (!isDone)
            m_played.lines.failures.push_back(failureOf(statement, isDone.error(), before));
        return true;
    }

    [[nodiscard]] Failure failureOf(const Statement &statement, const Error &error,
                                    const RunPlace &before) const
    {
        Failure failure{statement.number, statement.text, QString::fromStdString(error.message)};
        // One `step` can pass several times, whose lines then share their reason.
        if (const auto *at = statement.as<line::At>(); at && at->instant < m_engine.now())
            failure.why = tr("earlier lines have already taken the run past that time");
        if (statement.is<line::RunUntil>() && m_engine.now() > before.at) {
            failure.kind = Failure::Kind::TimedOut;
            failure.waited = m_engine.now() - before.at;
        } else if (statement.is<line::RunUntil, line::Expect>() || m_engine.place() != before) {
            failure.kind = Failure::Kind::Failed;
        }
        return failure;
    }

    /// `explore` ends a file with the waits and expectations that its run fails.
    [[nodiscard]] bool isExploreFinding() const
    {
        const std::vector<Failure> &failures = m_played.lines.failures;
        const auto isLaterAction = [&](const Statement &statement) {
            return statement.is<line::Do>() && statement.number >= failures.front().line;
        };
        return m_script.isOfExplore && !failures.empty()
               && std::ranges::count(failures, Failure::Kind::Skipped, &Failure::kind) == 0
               && std::ranges::none_of(m_script.statements, isLaterAction);
    }

    const Script &m_script;
    PureEngine m_engine;
    EngineBackend m_backend;
    Player m_player;
    Feed m_feed;
    Duration m_length = Duration::seconds(1); ///< roughly
    ReplayGoesOn m_goesOn;
    PlayedWhole m_played;
};

} // namespace

Result<PlayedWhole> playWhole(const Script &script, const ReplayGoesOn &goesOn)
{
    return WholePlayer(script, goesOn).play();
}

Result<Replay> replay(const RunSetup &begun, const Recording &actions, const RunPlace &place,
                      int revision, const ReplayGoesOn &goesOn)
{
    return Replayer(begun, place, revision, goesOn).play(actions);
}

Result<BuiltInCheckpoint> playOn(const BuiltInCheckpoint &from,
                                 const std::function<bool(Engine &)> &playNext)
{
    Feed feed;
    feed.tellAgain(from.feed);
    PureEngine engine(*from.engine);
    engine.addSink(&feed);
    engine.keepTimeline(from.timeline);
    if (const auto started = engine.start(); !started)
        return started.error();
    BuiltInCheckpoint state;
    state.earlier = from.earlier.upTo(engine.place());
    state.observations = from.observations.upTo(from.engine->state.seq);
    while (playNext(engine))
        keepCheckpoint(engine, state);
    keepEnd(engine, feed, state);
    return state;
}

} // namespace flotilla
