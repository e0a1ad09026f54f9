#include "gui/files/reload_target.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace flotilla {

namespace {

namespace reload_key {
constexpr QLatin1StringView kSource("source");
constexpr QLatin1StringView kPage("page");
constexpr QLatin1StringView kLogs("logs");
constexpr QLatin1StringView kAreLogsOwn("areLogsOwn");
constexpr QLatin1StringView kAreLogsShown("areLogsShown");
constexpr QLatin1StringView kLogsEditedAt("logsEditedAt");
constexpr QLatin1StringView kLoss("loss");
} // namespace reload_key

} // namespace

QString ReloadTarget::toText() const
{
    QJsonObject object{{reload_key::kSource, source},
                       {reload_key::kPage, static_cast<int>(page)},
                       {reload_key::kLoss, loss}};
    if (logs) {
        object[reload_key::kLogs] = logs->text;
        object[reload_key::kAreLogsOwn] = logs->isOwn;
        object[reload_key::kAreLogsShown] = logs->isShown;
        object[reload_key::kLogsEditedAt] = logs->editedAt;
    }
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

ReloadTarget ReloadTarget::fromText(const QString &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object();
    ReloadTarget target{.source = object[reload_key::kSource].toString(),
                        .page = static_cast<std::size_t>(object[reload_key::kPage].toInt()),
                        .loss = object[reload_key::kLoss].toString()};
    if (object.contains(reload_key::kLogs))
        target.logs = {object[reload_key::kLogs].toString(),
                       object[reload_key::kAreLogsOwn].toBool(),
                       object[reload_key::kAreLogsShown].toBool(true),
                       object[reload_key::kLogsEditedAt].toInteger()};
    return target;
}

} // namespace flotilla
