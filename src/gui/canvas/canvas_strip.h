#pragma once

#include "model/applied_values.h"
#include "picture/stage/stage_painter.h"

#include <QPainter>
#include <QString>
#include <QStringList>

namespace flotilla {

/// What is to be said of a thing in the picture, in one line; "" of nothing.
[[nodiscard]] QString inspectionOf(const ClusterView &view, const Hit &what, AppliedValues &values);
/// What a press on it does ("crash S3", "deliver now"); "" where it does nothing.
[[nodiscard]] QString pressWords(const ClusterView &view, const Hit &what);
/// How to do that, and how to get at the rest: "Enter: crash S3", "Menu: more"; the first matter most.
[[nodiscard]] QStringList actWords(const ClusterView &view, const Hit &what, bool byKeyboard);
/// Returns the hints to show below the stage while the user points at nothing, most important
/// first. `namesNextEvent` is true if the line above the hints announces the next event.
/// `showsEntries` is true if the run has begun and the stage shows the logs. `knowsSingleEvents` is
/// true once the user has used the Step command, which then needs no hint.
[[nodiscard]] QStringList hintsForNothingPointedAt(const ClusterView &view, bool namesNextEvent,
                                                   bool showsEntries, bool knowsSingleEvents);

/// Marks this thing as pointed at, or as focused by the keyboard.
void markHit(PaintOptions &options, const Hit &what, bool isFocus);

/// The two lines of text at the foot of the stage.
class StageFoot {
public:
    struct Words {
        QString text;
        bool matters = false;
        /// What can be done, the most important first; those that fit are shown below the text.
        QStringList acts;

        bool operator==(const Words &) const = default;
    };
    void paint(QPainter &painter, const QRectF &rect, const Theme &theme, qreal em, Words words);

private:
    Paragraph m_text;
};

} // namespace flotilla
