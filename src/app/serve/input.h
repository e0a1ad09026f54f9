#pragma once

#include "formats/input/line_decoder.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace flotilla {

/// The bytes that have come from standard input at once.
struct InputBatch {
    std::string bytes;
    bool hasMoreInput = false; ///< more input is there already, as in the middle of a paste
    bool isFromCanonicalTerminal = false; ///< it comes from a terminal without a line editor
    bool isEndOfInput = false;            ///< the input has ended
};

/// Hands over standard input as it comes. The next batch may wait for readOn().
class InputSource {
public:
    /// Called in any thread.
    using BatchHandler = std::function<void(InputBatch)>;

    virtual ~InputSource() = default;

    virtual void start(BatchHandler handler) = 0;
    /// To be called once for each batch, when its lines have been taken.
    virtual void readOn() = 0;
};

/// Returns standard input as the system delivers it. It needs an event loop.
[[nodiscard]] std::unique_ptr<InputSource> makeInputWithoutEditor();

/// Waits for the next line of standard input. Returns nothing at its end, and after an interruption().
[[nodiscard]] std::optional<InputLine> awaitLine(LineDecoder &decoder);

/// Returns why a line from a terminal without a line editor is not what its author has seen; "" if
/// it is.
[[nodiscard]] std::string faultOfUnedited(std::string_view line);

} // namespace flotilla
