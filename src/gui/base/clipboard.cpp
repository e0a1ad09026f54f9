#include "gui/base/clipboard.h"

#include "gui/base/application_events.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>

#include <utility>

namespace flotilla {

Clipboard &Clipboard::instance()
{
    static QPointer<Clipboard> only;
    if (only.isNull())
        only = new Clipboard(QCoreApplication::instance());
    return *only;
}

void Clipboard::copy(std::unique_ptr<QMimeData> content, QObject *context, Confirmation confirm)
{
    m_context = context;
    m_confirm = std::move(confirm);
    QGuiApplication::clipboard()->setMimeData(content.release());
    if (!m_isInBrowser)
        finishCopy(true);
}

void Clipboard::copy(const QString &text, QObject *context, Confirmation confirm)
{
    auto content = std::make_unique<QMimeData>();
    content->setText(text);
    copy(std::move(content), context, std::move(confirm));
}

void Clipboard::finishCopy(bool isAccepted)
{
    if (const Confirmation confirm = std::exchange(m_confirm, {});
        confirm && isAccepted && !m_context.isNull())
        confirm();
}

QString Clipboard::text() const
{
    const bool isCurrent = !m_isInBrowser || ApplicationEvents::instance().wasPastePressed();
    return isCurrent ? QGuiApplication::clipboard()->text() : QString();
}

} // namespace flotilla
