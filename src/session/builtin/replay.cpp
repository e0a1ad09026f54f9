#include "session/builtin/replay.h"

#include "session/backend/feed.h"
#include "sim/pure_engine.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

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
          m_watch(m_engine, revision), m_part{std::max(kParts, end.at.micros / kParts)}, m_end(end),
          m_goesOn(std::move(goesOn))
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
    static constexpr std::int64_t kParts = 1000; ///< after each there may be a checkpoint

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

} // namespace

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
