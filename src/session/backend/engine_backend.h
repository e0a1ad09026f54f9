#pragma once

#include "session/backend/backend.h"

namespace flotilla {

/// Adapts an Engine to the Backend interface, so that scripts can be played on any engine. It does
/// not own the engine.
class EngineBackend : public Backend {
public:
    explicit EngineBackend(Engine &engine) : Backend({.repeats = true}), m_engine(&engine) {}

    Result<Done> start() override
    {
        for (TraceSink *sink : sinks())
            m_engine->addSink(sink);
        return m_engine->start();
    }
    Result<ActionResult> apply(const Action &action) override
    {
        return m_engine->act(action, author());
    }
    Result<Done> run(Instant until) override { return m_engine->run(until); }
    Result<bool> step(Instant before) override { return m_engine->step(before); }
    [[nodiscard]] ClusterState state() const override { return stateOf(*m_engine); }
    [[nodiscard]] Timeline timeline() override { return m_engine->timeline(); }
    [[nodiscard]] const Engine *engine() const override { return m_engine; }

protected:
    explicit EngineBackend(const Capabilities &capabilities) : Backend(capabilities) {}
    void setEngine(Engine *engine) { m_engine = engine; }

private:
    Engine *m_engine = nullptr;
};

} // namespace flotilla
