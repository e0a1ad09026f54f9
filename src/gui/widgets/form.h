#pragma once

#include <QWidget>

namespace flotilla {

/// The part of a panel that is filled in; the style sheet knows it by its name. Labels with the property
/// "quiet" stand back.
class Form : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;
};

} // namespace flotilla
