#pragma once

#include "app/serve/input.h"
#include "app/serve/printer.h"

namespace flotilla {

/// Reads lines at a terminal, with a prompt, cursor keys and a history. It puts the terminal back
/// as it was when it is destroyed, and when a signal stops or ends the program.
class LineEditor : public InputSource {
public:
    /// Returns nullptr without libedit, and at a terminal that cannot edit. All output goes to
    /// `screen`, which has to outlive the editor.
    [[nodiscard]] static std::unique_ptr<LineEditor> open(BackgroundPrinter &screen);

    /// Prints a line above the one that is being typed.
    virtual void print(const std::string &line) = 0;
};

} // namespace flotilla
