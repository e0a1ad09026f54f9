#pragma once

#include <QString>

#include <functional>

namespace flotilla {

/// Returns `text` with a line feed at the best position, so that the two lines fit `firstWidth` and
/// `secondWidth`. Returns "" if no readable break makes them fit. A `key=value` command breaks
/// before its `=` if possible. If `text` already contains an ellipsis, it never breaks inside the
/// key.
[[nodiscard]] QString brokenInTwo(const QString &text, qreal firstWidth, qreal secondWidth,
                                  const std::function<qreal(QStringView)> &widthOf);

} // namespace flotilla
