#pragma once

#include <QStringList>

class QLabel;
class QWidget;

namespace flotilla {

/// Makes a screen reader say `words`, if `source` is visible. The announcement is deferred to the
/// event loop, because a focus change would cut it off. Pending texts of the same source are spoken
/// together.
void announce(QWidget *source, const QString &words);

/// Joins the non-empty `texts`, with punctuation between them so that a screen reader pauses.
[[nodiscard]] QString spokenTogether(const QStringList &texts);

/// Lets the Tab key focus `label`, so that a screen reader can read it again. Call this after
/// QLabel::setTextInteractionFlags(), which resets the focus policy.
void makeTabStop(QLabel *label);

/// Sets the tab order to the order of `widgets`. The first widget keeps its position.
void chainTabStops(const QList<QWidget *> &widgets);

} // namespace flotilla
