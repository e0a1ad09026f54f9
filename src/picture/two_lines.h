#pragma once

#include <QString>

#include <functional>

namespace flotilla {

/// Returns a text with a line feed at the best place, so that its lines fit two widths. A write breaks
/// at its `=` if it can, and in its key only to stay whole. Returns "" if there is no such place.
[[nodiscard]] QString brokenInTwo(const QString &text, qreal firstWidth, qreal secondWidth,
                                  const std::function<qreal(QStringView)> &widthOf);

} // namespace flotilla
