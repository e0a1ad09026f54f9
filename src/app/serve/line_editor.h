#pragma once

#include "app/serve/input.h"
#include "app/serve/printer.h"

namespace flotilla {

/// Reads lines from a terminal, with a prompt, cursor keys and a history. It restores the
/// terminal's modes when it is destroyed, and on signals such as SIGTSTP and SIGQUIT. The caller
/// must handle SIGINT and SIGTERM.
class LineEditor : public InputSource {
public:
    /// Creates an editor. Returns nullptr if the program was built without libedit, if the terminal
    /// does not support editing, or if the editor cannot be set up. All output goes to `screen`,
    /// which must outlive the editor.
    [[nodiscard]] static std::unique_ptr<LineEditor> open(BackgroundPrinter &screen);

    /// Prints `line` above the line that the user is typing.
    virtual void print(const std::string &line) = 0;
};

} // namespace flotilla
