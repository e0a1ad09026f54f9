#include "player/runner.h"
#include "scenario/parser.h"
#include "schedule/pure_engine.h"
#include "trace/trace_writer.h"

#include <emscripten/bind.h>

#include <string>
#include <string_view>
#include <utility>

namespace {

using namespace flotilla;

/// Returns the trace of a scenario, or why it cannot be played. Tests compare it with the desktop's.
std::string traceOf(const std::string &scenario)
{
    auto script = parseScript({}, QByteArray::fromStdString(scenario));
    if (!script)
        return script.error().message;
    std::string trace;
    TraceWriter writer([&trace](std::string_view lines) { trace += lines; });
    PureEngine engine(script->setup);
    engine.addSink(&writer);
    if (const auto started = engine.start(); !started)
        return started.error().message;
    if (const auto played = playScript(*std::move(script), engine).done; !played)
        return played.error().message;
    writer.flush();
    return trace;
}

} // namespace

EMSCRIPTEN_BINDINGS(flotilla_trace)
{
    emscripten::function("traceOf", &traceOf);
}
