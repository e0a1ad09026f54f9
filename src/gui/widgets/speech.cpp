#include "gui/widgets/speech.h"

#include <QAccessibleWidget>
#include <QFocusEvent>
#include <QLabel>
#include <QScrollArea>
#include <QStyle>

#include <utility>

namespace flotilla {

namespace {

/// A hidden widget whose accessible name holds the latest announcement of its parent widget. A
/// screen reader fetches the name some time after it is notified. Each announcing widget therefore
/// has its own Announcement, so that other widgets cannot overwrite the text meanwhile.
class Announcement : public QWidget {
public:
    explicit Announcement(QWidget *source) : QWidget(source) { hide(); }

    void add(const QString &words)
    {
        if (m_pendingTexts.isEmpty())
            QMetaObject::invokeMethod(this, &Announcement::notifyScreenReader,
                                      Qt::QueuedConnection);
        if (!m_pendingTexts.contains(words))
            m_pendingTexts << words;
    }

private:
    void notifyScreenReader()
    {
        const QStringList words = std::exchange(m_pendingTexts, {});
        if (!parentWidget()->isVisible())
            return;
        setAccessibleName(spokenTogether(words));
        // Send both events: the screen reader Orca ignores Alert, but reads a notification on
        // ObjectShow.
        for (const QAccessible::Event what : {QAccessible::ObjectShow, QAccessible::Alert}) {
            QAccessibleEvent event(this, what);
            QAccessible::updateAccessibility(&event);
        }
    }

    QStringList m_pendingTexts;
};

QAccessibleInterface *accessibleAnnouncement(const QString & /*className*/, QObject *object)
{
    auto *said = dynamic_cast<Announcement *>(object);
    return said != nullptr ? new QAccessibleWidget(said, QAccessible::Notification) : nullptr;
}

/// Highlights a label and scrolls to it when the Tab key focuses it. A mouse click, which selects
/// text, does neither.
class TabFocusHighlighter : public QObject {
public:
    explicit TabFocusHighlighter(QWidget *label) : QObject(label)
    {
        label->installEventFilter(this);
    }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() != QEvent::FocusIn)
            return false;
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason == Qt::ActiveWindowFocusReason || reason == Qt::PopupFocusReason)
            return false;
        auto *label = static_cast<QWidget *>(watched);
        const bool isReached = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason;
        label->setProperty("reached", isReached);
        label->style()->polish(label);
        for (QWidget *above = label; isReached && above != nullptr; above = above->parentWidget())
            if (auto *area = qobject_cast<QScrollArea *>(above))
                area->ensureWidgetVisible(label, 0, 0);
        return false;
    }
};

template <typename Child>
Child *ensureChildOf(QWidget *parent)
{
    for (QObject *child : parent->children())
        if (auto *found = dynamic_cast<Child *>(child))
            return found;
    return new Child(parent);
}

} // namespace

void announce(QWidget *source, const QString &words)
{
    // Qt ignores a factory that is already installed.
    QAccessible::installFactory(accessibleAnnouncement);
    if (!words.isEmpty())
        ensureChildOf<Announcement>(source)->add(words);
}

QString spokenTogether(const QStringList &texts)
{
    QString all;
    for (const QString &text : texts) {
        if (!all.isEmpty() && !text.isEmpty())
            all += all.back().isLetterOrNumber() ? QStringLiteral(". ") : QStringLiteral(" ");
        all += text.simplified();
    }
    return all;
}

void makeTabStop(QLabel *label)
{
    const bool takesClicks = (label->focusPolicy() & Qt::ClickFocus) != 0;
    label->setFocusPolicy(takesClicks ? Qt::StrongFocus : Qt::TabFocus);
    ensureChildOf<TabFocusHighlighter>(label);
}

void chainTabStops(const QList<QWidget *> &widgets)
{
    for (qsizetype i = 1; i < widgets.size(); ++i)
        QWidget::setTabOrder(widgets[i - 1], widgets[i]);
}

} // namespace flotilla
