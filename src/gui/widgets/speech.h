#pragma once

#include <QStringList>

class QLabel;
class QWidget;

namespace flotilla {

/// Makes a screen reader say `words`, if `source` is visible. The announcement is deferred to the
/// event loop, so that a focus change right after this call does not cut it off. Pending texts of
/// the same source are spoken together.
void announce(QWidget *source, const QString &words);

/// Joins the non-empty `texts`. Adds a full stop between two texts if the first ends in a letter or
/// digit, so that a screen reader pauses.
[[nodiscard]] QString spokenTogether(const QStringList &texts);

/// Lets the Tab key focus `label`, so that a screen reader can read it again. Call this after
/// QLabel::setTextInteractionFlags(), which resets the focus policy.
void makeTabStop(QLabel *label);

/// Makes the Tab key visit `widgets` in the given order. The first widget keeps its place in the
/// window's tab order, and the others follow it.
void chainTabStops(const QList<QWidget *> &widgets);

} // namespace flotilla
