#pragma once

#include <QBoxLayout>
#include <QLabel>
#include <QListView>

namespace flotilla {

/// Gives a widget a vertical layout. Margins and spacing are in pixels.
inline QVBoxLayout *columnIn(QWidget *widget, QMargins margins = {}, int spacing = 0)
{
    auto *column = new QVBoxLayout(widget);
    column->setContentsMargins(margins);
    column->setSpacing(spacing);
    return column;
}

/// Sets the object name of `label`, and turns on word wrap and plain text. The text may contain
/// client commands, which must not be interpreted as HTML.
inline void setUpPlainLabel(QLabel *label, const char *name)
{
    label->setObjectName(QLatin1StringView(name));
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
}

/// Sets up the list view of a panel, without a frame and with rows as wide as the list.
inline void setUpPanelList(QListView *list, const char *name, const QString &accessibleName,
                           QAbstractItemModel *model, QAbstractItemDelegate *delegate)
{
    list->setObjectName(QLatin1StringView(name));
    list->setAccessibleName(accessibleName);
    list->setFrameShape(QFrame::NoFrame);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list->setResizeMode(QListView::Adjust);
    list->setModel(model);
    list->setItemDelegate(delegate);
}

} // namespace flotilla
