#pragma once

#include <QObject>

namespace flotilla {

/// Corrects three of Qt's layout problems, in any widget of the program, when the widget is shown:
/// * It makes a dialog tall enough for its text, up to the screen's height. Qt limits a dialog's
///   initial size to two thirds of the screen, however large the font is.
/// * It narrows a dialog that is wider than the screen, as on a phone.
/// * It restores the left padding of a spin box, which newer versions of Qt ignore.
class LayoutRepairs : public QObject {
public:
    explicit LayoutRepairs(QObject *parent);
};

} // namespace flotilla
