#include "formats/scenario/parser.h"
#include "formats/trace/trace_writer.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <emscripten/bind.h>

#include <string>
#include <string_view>
#include <utility>

namespace {

using namespace flotilla;

/// Returns the trace of a scenario, or an error message if the scenario is invalid or its run
/// fails. Tests compare this trace with the trace from the desktop build.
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
