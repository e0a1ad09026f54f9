#pragma once

#include <QWidget>

namespace flotilla {

/// Sets the accessible name of `widget` if the name has changed. Qt 6.4 would notify screen readers
/// even of an unchanged name.
inline void setReaderName(QWidget *widget, const QString &name)
{
    if (widget->accessibleName() != name)
        widget->setAccessibleName(name);
}

} // namespace flotilla
