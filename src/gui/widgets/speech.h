#pragma once

#include <QStringList>

class QLabel;
class QWidget;

namespace flotilla {

/// Lets a screen reader say these words, if their source is visible. They wait for the event loop,
/// because a move of the focus would cut them off. Words of one source are said together.
void announce(QWidget *source, const QString &words);

/// Returns the texts that are not empty as one text, with a pause after each.
[[nodiscard]] QString spokenTogether(const QStringList &texts);

/// Lets the Tab key reach a label, so that a screen reader says it again. Call it after
/// QLabel::setTextInteractionFlags(), which undoes it.
void makeTabStop(QLabel *label);

/// Puts widgets into this order for the Tab key. The first one keeps its place.
void chainTabStops(const QList<QWidget *> &widgets);

} // namespace flotilla
