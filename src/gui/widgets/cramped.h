#pragma once

#include <QWidget>

namespace flotilla {

/// True if `part`, which is in the side panel, has room for only a few rows. That is the case below
/// the stage, and beside it on a phone that is held sideways.
[[nodiscard]] inline bool isCramped(const QWidget &part)
{
    constexpr int kLowWindowPixels = 400;
    const QWidget *window = part.window();
    return part.width() > window->width() / 2 || window->height() < kLowWindowPixels;
}

} // namespace flotilla
