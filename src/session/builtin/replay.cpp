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

/// The number of slices into which a long replay is divided. A checkpoint may be taken after each
/// slice.
constexpr std::int64_t kReplaySlices = 1000;

void addCheckpointIfDue(PureEngine &engine, BuiltInCheckpoint &state)
{
    if (state.earlierCheckpoints.isDue(engine.turns()))
        state.earlierCheckpoints.add(std::make_shared<const EngineCheckpoint>(engine.checkpoint()));
}

void storeEndState(PureEngine &engine, Feed &feed, BuiltInCheckpoint &state)
{
    state.timeline = engine.timeline();
    state.engine = std::make_shared<const EngineCheckpoint>(engine.checkpoint());
    state.feed = feed.takeLines();
}

/// Replays a recorded run, and collects the timeline, event list and checkpoints that the live run
/// needs to continue.
class Replayer {
    Q_DECLARE_TR_FUNCTIONS(Replayer)

public:
    Replayer(const RunSetup &initialSetup, const RunPlace &end, int revision,
             ReplayProgressCallback onProgress)
        : m_engine(initialSetup),
          m_correctionWatch(m_engine, revision), m_sliceLength{std::max(
                                                     kReplaySlices, end.at.micros / kReplaySlices)},
          m_end(end), m_onProgress(std::move(onProgress))
    {
        m_engine.addSink(&m_feed);
        m_engine.addSink(&m_correctionWatch);
        m_engine.keepTimeline();
    }

    Result<Replay> play(const Recording &actions)
    {
        auto done = m_engine.start();
        addCheckpointIfDue(m_engine, m_replay.state);
        for (std::size_t i = 0; done && i < m_end.actions; ++i) {
            done = advanceTo(actions[i].at, actions[i].turnsFirst);
            if (done)
                act(actions[i].action);
        }
        if (done)
            done = advanceTo(m_end.at, m_end.turnsFirst);
        if (!done)
            return done.error();
        storeEndState(m_engine, m_feed, m_replay.state);
        m_replay.correction = m_correctionWatch.deviation();
        return std::move(m_replay);
    }

private:
    [[nodiscard]] double fractionDone() const
    {
        return static_cast<double>(m_engine.now().micros)
               / static_cast<double>(m_end.at.micros + 1);
    }

    /// Runs up to the time `at`, and then handles `events` events of that time. If fewer events are
    /// due, it notes that the replay differs from the record.
    Result<Done> advanceTo(Instant at, std::uint64_t events)
    {
        while (true) {
            if (m_onProgress && !m_onProgress(fractionDone()))
                return Error{"the replay was interrupted", Fault::Refused};
            if (m_engine.now() >= at)
                break;
            addCheckpointIfDue(m_engine, m_replay.state);
            if (auto done = m_engine.run(std::min(at, m_engine.now() + m_sliceLength)); !done)
                return done;
        }
        for (; events > 0; --events) {
            const auto stepped = m_engine.step(at + Duration{1});
            if (!stepped)
                return stepped.error();
            if (!*stepped) {
                recordOmission(tr("a recorded event does not happen"));
                break;
            }
        }
        return Done{};
    }

    void act(const Action &action)
    {
        m_correctionWatch.checkAction(action);
        const std::size_t before = m_engine.recording().size();
        if (const auto done = m_engine.act(action); !done && m_engine.recording().size() == before)
            recordOmission(tr("an action is refused and left out (%1)")
                               .arg(QString::fromStdString(done.error().message)));
    }

    void recordOmission(const QString &why)
    {
        if (!m_replay.omission)
            m_replay.omission = {m_engine.now(), why};
    }

    PureEngine m_engine;
    Feed m_feed;
    CorrectionWatch m_correctionWatch;
    Duration m_sliceLength;
    RunPlace m_end;
    ReplayProgressCallback m_onProgress;
    Replay m_replay;
};

/// Plays a whole scenario in slices, and collects the timeline, event list and checkpoints that the
/// live run needs to continue.
class WholePlayer {
    Q_DECLARE_TR_FUNCTIONS(WholePlayer)

public:
    WholePlayer(const Script &script, ReplayProgressCallback onProgress)
        : m_script(script), m_engine(script.setup), m_backend(m_engine),
          m_onProgress(std::move(onProgress))
    {
        m_engine.addSink(&m_feed);
        m_engine.keepTimeline();
        for (const Statement &statement : script.statements)
            if (const auto *at = statement.as<line::At>())
                m_estimatedLength = std::max(m_estimatedLength, at->instant - Instant{});
            else if (const auto *run = statement.as<line::Run>())
                m_estimatedLength = std::max(m_estimatedLength, run->longest);
    }

    Result<WholeScriptResult> play()
    {
        if (const auto started = m_engine.start(); !started)
            return started.error();
        ActionDigests digests(m_engine.recording(), m_engine.names());
        for (const Statement &statement : m_script.statements) {
            if (const auto *mark = statement.as<line::Bookmark>())
                m_result.lines.bookmarks << RunBookmark{
                    m_engine.now(), mark->text,
                    mark->isHere ? std::optional(digests.anchorAt(m_engine.place())) : std::nullopt,
                    false, mark->entry};
            else if (!playLine(statement))
                return Error{"the replay was interrupted", Fault::Refused};
        }
        m_result.lines.isExploreFinding = isExploreFinding();
        storeEndState(m_engine, m_feed, m_result.state);
        return std::move(m_result);
    }

private:
    using Failure = ScriptPlayOutcome::Failure;

    /// Plays one line, and records its failure if it fails. Returns false if the progress callback
    /// aborts the replay.
    bool playLine(const Statement &statement)
    {
        constexpr std::uint64_t kEventsAtOnce = 1000;
        const bool isTimed = statement.is<line::At, line::Run>();
        const RunPlace before = m_engine.place();
        m_player.begin(statement, m_backend);
        Result<bool> isDone = false;
        while (isDone && !*isDone) {
            const Instant now = m_engine.now();
            if (!m_onProgress(std::min(1.0, static_cast<double>(now.micros)
                                                / static_cast<double>(m_estimatedLength.micros))))
                return false;
            addCheckpointIfDue(m_engine, m_result.state);
            std::uint64_t events = isTimed ? kAllEvents : kEventsAtOnce;
            isDone = m_player.go(m_backend,
                                 isTimed ? now + Duration{m_estimatedLength.micros / kReplaySlices}
                                         : Instant::never(),
                                 events);
        }
        if (!isDone)
            m_result.lines.failures.push_back(failureOf(statement, isDone.error(), before));
        return true;
    }

    [[nodiscard]] Failure failureOf(const Statement &statement, const Error &error,
                                    const RunPlace &before) const
    {
        Failure failure{statement.number, statement.text, QString::fromStdString(error.message)};
        // An earlier line, such as `step`, can move the clock past the times of several `at` lines.
        // Give all these lines the same reason, so that they are reported together.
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

    /// True if the failures appear to be intended. When the command `explore` finds a run that
    /// makes no progress, it writes a scenario whose last `run until` and `expect` lines demand
    /// progress. At least one of them is meant to fail.
    [[nodiscard]] bool isExploreFinding() const
    {
        const std::vector<Failure> &failures = m_result.lines.failures;
        const auto isLaterAction = [&](const Statement &statement) {
            return statement.is<line::Do>() && statement.number >= failures.front().line;
        };
        return m_script.isOfExplore && !failures.empty()
               && !std::ranges::contains(failures, Failure::Kind::Skipped, &Failure::kind)
               && std::ranges::none_of(m_script.statements, isLaterAction);
    }

    const Script &m_script;
    PureEngine m_engine;
    EngineBackend m_backend;
    Player m_player;
    Feed m_feed;
    Duration m_estimatedLength = Duration::seconds(1); ///< The estimated duration of the run.
    ReplayProgressCallback m_onProgress;
    WholeScriptResult m_result;
};

} // namespace

Result<WholeScriptResult> playWhole(const Script &script, const ReplayProgressCallback &onProgress)
{
    return WholePlayer(script, onProgress).play();
}

Result<Replay> replay(const RunSetup &initialSetup, const Recording &actions, const RunPlace &place,
                      int revision, const ReplayProgressCallback &onProgress)
{
    return Replayer(initialSetup, place, revision, onProgress).play(actions);
}

Result<BuiltInCheckpoint> continueSimulation(const BuiltInCheckpoint &from,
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
    state.earlierCheckpoints = from.earlierCheckpoints.upTo(engine.place());
    state.observations = from.observations.upTo(from.engine->state.seq);
    while (playNext(engine))
        addCheckpointIfDue(engine, state);
    storeEndState(engine, feed, state);
    return state;
}

} // namespace flotilla
