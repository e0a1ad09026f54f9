#pragma once

#include "formats/input/line_decoder.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace flotilla {

/// The bytes that arrived from standard input in one piece.
struct InputBatch {
    std::string bytes;
    /// True if the line editor has already buffered more input, as in the middle of a paste. Always
    /// false without a line editor.
    bool hasMoreInput = false;
    /// True if the bytes come from a terminal in canonical mode, without a line editor. Always
    /// false on Windows.
    bool isFromCanonicalTerminal = false;
    bool isEndOfInput = false;
};

/// Delivers standard input in batches as it arrives. A source may hold back the next batch until
/// readOn() is called.
class InputSource {
public:
    /// Receives each batch. It may be called on any thread.
    using BatchHandler = std::function<void(InputBatch)>;

    virtual ~InputSource() = default;

    virtual void start(BatchHandler handler) = 0;
    /// Lets the source continue reading. Call it once for each batch, after handling the batch's
    /// lines.
    virtual void readOn() = 0;
};

/// Returns a source that reads standard input directly, without a line editor. On Unix, the source
/// needs a running event loop.
[[nodiscard]] std::unique_ptr<InputSource> makeInputWithoutEditor();

/// Blocks until the next line of standard input is complete, and returns it. Returns std::nullopt
/// at the end of the input, or once interruption() reports a signal.
[[nodiscard]] std::optional<InputLine> awaitLine(LineDecoder &decoder);

/// Checks a line that was typed at a terminal without a line editor. Returns an error message if
/// the line contains an escape character (as from a cursor key), or reaches the terminal's length
/// limit. Such a line may differ from what the user saw. Otherwise returns "".
[[nodiscard]] std::string faultOfUnedited(std::string_view line);

} // namespace flotilla
