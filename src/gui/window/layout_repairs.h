#pragma once

#include <QObject>

namespace flotilla {

/// Corrects three of Qt's layout problems, in any widget of the program, when the widget is shown:
/// * It fits a dialog to its text and to the screen, and does so again when a phone is turned. Qt
///   starts a dialog at no more than two thirds of the screen, or else at its minimum size.
/// * It narrows a menu that is wider than the screen.
/// * It restores the left padding of a spin box, which newer versions of Qt ignore.
class LayoutRepairs : public QObject {
public:
    explicit LayoutRepairs(QObject *parent);
};

} // namespace flotilla
