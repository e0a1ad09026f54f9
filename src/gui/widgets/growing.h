#pragma once

#include <QObject>

class QWidget;

namespace flotilla {

/// Makes a window higher where a text of it has become longer. Else its layout would squeeze the fields.
void growToText(QWidget *window);

/// Does that for each dialog of the program when it is shown. Qt gives it at most two thirds of the screen,
/// however large its type is.
class DialogGrower : public QObject {
public:
    explicit DialogGrower(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace flotilla
