#pragma once

#include <QString>

#include <functional>

namespace flotilla {

/// Returns `text` with a line feed at the best position, so that the two lines fit `firstWidth` and
/// `secondWidth`. A `key=value` command breaks before its `=` if possible. It may break inside its
/// key only if `text` is unshortened, that is, has no ellipsis. Returns "" if no position works.
[[nodiscard]] QString brokenInTwo(const QString &text, qreal firstWidth, qreal secondWidth,
                                  const std::function<qreal(QStringView)> &widthOf);

} // namespace flotilla
