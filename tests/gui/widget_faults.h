#pragma once

#include "gui/widgets/elided_label.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QStringList>
#include <QToolButton>

#include <utility>

namespace flotilla::test {

inline QString widgetName(const QWidget &widget)
{
    return QStringLiteral("%1 %2").arg(QLatin1StringView(widget.metaObject()->className()),
                                       widget.objectName());
}

/// Lets the layouts finish; a change of size rises one parent at a time. Returns false if they never do.
inline bool settleLayouts()
{
    struct Watch : QObject {
        bool isMoving = true;
        bool eventFilter(QObject * /*watched*/, QEvent *event) override
        {
            isMoving = isMoving || event->type() == QEvent::LayoutRequest
                       || event->type() == QEvent::Resize || event->type() == QEvent::MetaCall;
            return false;
        }
    } watch;
    QCoreApplication::instance()->installEventFilter(&watch);
    for (int round = 0; round < 50 && std::exchange(watch.isMoving, false); ++round)
        QCoreApplication::sendPostedEvents();
    return !watch.isMoving;
}

/// Returns the size below which a label or a control cuts its text; empty for other widgets.
inline QSize neededSize(const QWidget &widget)
{
    if (const auto *label = qobject_cast<const QLabel *>(&widget)) {
        if (label->wordWrap())
            return {0, label->text().isEmpty() ? 0 : label->heightForWidth(label->width())};
        return qobject_cast<const ElidedLabel *>(label) != nullptr ? QSize() : label->sizeHint();
    }
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget)) {
        if (qobject_cast<const QPushButton *>(button) != nullptr)
            return button->minimumSizeHint();
        const auto *tool = qobject_cast<const QToolButton *>(button);
        const bool hasText = !button->text().isEmpty()
                             && (tool == nullptr || tool->icon().isNull()
                                 || tool->toolButtonStyle() != Qt::ToolButtonIconOnly);
        return hasText
                   ? button->fontMetrics().size(Qt::TextShowMnemonic, button->text()) + QSize(4, 0)
                   : QSize();
    }
    const int line = widget.fontMetrics().height();
    if (qobject_cast<const QLineEdit *>(&widget) != nullptr
        || qobject_cast<const QComboBox *>(&widget) != nullptr
        || qobject_cast<const QAbstractSpinBox *>(&widget) != nullptr)
        return {2 * line, line};
    return qobject_cast<const QAbstractItemView *>(&widget) != nullptr ? QSize(0, line) : QSize();
}

/// Adds a line for each visible widget within this one that overlaps a sibling, sticks out of its parent, or is
/// too small for its text. Content that scrolls may be higher than its area, but not wider.
inline void addWidgetFaults(const QWidget &parent, QStringList &faults)
{
    QList<const QWidget *> before;
    for (const QWidget *child : parent.findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        const bool isMaskedOut =
            !child->mask().isEmpty() && !child->mask().intersects(child->rect());
        if (!child->isVisible() || isMaskedOut || child->isWindow() || child->size().isEmpty())
            continue;
        const QSize needed = neededSize(*child);
        if (child->width() < needed.width() || child->height() < needed.height())
            faults << widgetName(*child) + QStringLiteral(" is squashed");
        QRect room = parent.rect();
        if (qobject_cast<const QScrollArea *>(parent.parent()) != nullptr)
            room.adjust(0, -QWIDGETSIZE_MAX, 0, QWIDGETSIZE_MAX);
        if (!room.contains(child->geometry()))
            faults << widgetName(*child) + QStringLiteral(" is clipped by ") + widgetName(parent);
        for (const QWidget *other : before)
            if (other->geometry().intersects(child->geometry()))
                faults << widgetName(*child) + QStringLiteral(" overlaps ") + widgetName(*other);
        before << child;
        if (needed.isEmpty() && qobject_cast<const QAbstractItemView *>(child) == nullptr)
            addWidgetFaults(*child, faults);
    }
}

} // namespace flotilla::test
