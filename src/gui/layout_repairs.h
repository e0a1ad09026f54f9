#pragma once

#include <QObject>

namespace flotilla {

/// Corrects Qt's layout in all widgets of the program, when they are shown:
/// * a dialog gets at most two thirds of the screen, however large its type is;
/// * newer versions of Qt ignore the left padding of a spin box.
class LayoutRepairs : public QObject {
public:
    explicit LayoutRepairs(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace flotilla
