#include "etcd/member_output.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace flotilla {

namespace {

constexpr qsizetype kMostLineLetters = 4000;

QString fieldText(const QJsonValue &value)
{
    if (value.isString())
        return value.toString();
    const QByteArray list = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(list.mid(1, list.size() - 2));
}

} // namespace

MemberLine MemberLine::of(const QByteArray &bytes)
{
    MemberLine line;
    line.raw = line.text = QString::fromUtf8(bytes).trimmed().left(kMostLineLetters);
    QJsonObject fields = QJsonDocument::fromJson(bytes).object();
    if (!fields.contains(u"msg")) {
        if (line.text.startsWith(u"panic:") || line.text.startsWith(u"fatal error:")) {
            line.level = OutputLine::Level::Error;
            line.reason = line.text;
        }
        return line;
    }
    const QString level = fields.take(u"level").toString();
    const QString error = fields.value(u"error").toString();
    line.level = level == u"info" || level == u"debug" ? OutputLine::Level::Info
                 : level == u"warn"                    ? OutputLine::Level::Warning
                                                       : OutputLine::Level::Error;
    line.time = QDateTime::fromString(fields.take(u"ts").toString(), Qt::ISODateWithMs);
    line.text = fields.take(u"msg").toString();
    if (level == u"fatal" || level == u"panic")
        line.reason = error.isEmpty() ? line.text : line.text + QStringLiteral(": ") + error;
    else if (line.text == u"server error")
        line.reason = error;
    for (const char *unshown : {"caller", "logger", "stacktrace", "local-member-id"})
        fields.remove(QLatin1StringView(unshown));
    for (auto field = fields.begin(); field != fields.end(); ++field)
        line.text += QStringLiteral("  %1=%2").arg(field.key(), fieldText(field.value()));
    line.text.truncate(kMostLineLetters);
    return line;
}

std::vector<MemberLine> MemberOutput::read()
{
    std::vector<MemberLine> lines;
    QFile file(m_file);
    if (file.size() <= m_offset || !file.open(QIODevice::ReadOnly) || !file.seek(m_offset))
        return lines;
    for (QByteArray bytes = file.readLine(); bytes.endsWith('\n'); bytes = file.readLine()) {
        m_offset += bytes.size();
        MemberLine line = MemberLine::of(bytes);
        if (m_reason.isEmpty())
            m_reason = line.reason;
        if (line.raw.startsWith(u"exit status "))
            m_exit = line.raw;
        else if (m_firstPlain.isEmpty() && !bytes.startsWith('{'))
            m_firstPlain = line.raw;
        if (!line.raw.isEmpty())
            lines.push_back(std::move(line));
    }
    return lines;
}

void MemberOutput::restart()
{
    m_offset = QFileInfo(m_file).size();
    m_reason = m_firstPlain = m_exit = QString();
}

QString MemberOutput::reason() const
{
    if (!m_reason.isEmpty())
        return m_reason;
    return m_firstPlain.isEmpty() ? m_exit : QStringLiteral("%1 (%2)").arg(m_firstPlain, m_exit);
}

} // namespace flotilla
