#include "etcd/member_output.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace flotilla {

namespace {

constexpr qsizetype kMostLineCharacters = 4000;

QString fieldText(const QJsonValue &value)
{
    if (value.isString())
        return value.toString();
    const QByteArray list = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(list.mid(1, list.size() - 2));
}

} // namespace

MemberOutputLine MemberOutputLine::parse(const QByteArray &bytes)
{
    MemberOutputLine line;
    line.raw = line.text = QString::fromUtf8(bytes).trimmed().left(kMostLineCharacters);
    QJsonObject fields = QJsonDocument::fromJson(bytes).object();
    if (!fields.contains(u"msg")) {
        if (line.text.startsWith(u"panic:") || line.text.startsWith(u"fatal error:")) {
            line.level = OutputLine::Level::Error;
            line.exitReason = line.text;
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
        line.exitReason = error.isEmpty() ? line.text : line.text + QStringLiteral(": ") + error;
    else if (line.text == u"server error")
        line.exitReason = error;
    for (const char *unshown : {"caller", "logger", "stacktrace", "local-member-id"})
        fields.remove(QLatin1StringView(unshown));
    for (auto field = fields.begin(); field != fields.end(); ++field)
        line.text += QStringLiteral("  %1=%2").arg(field.key(), fieldText(field.value()));
    line.text.truncate(kMostLineCharacters);
    return line;
}

std::vector<MemberOutputLine> MemberOutput::readNewLines()
{
    std::vector<MemberOutputLine> lines;
    QFile file(m_file);
    if (file.size() <= m_readOffset || !file.open(QIODevice::ReadOnly) || !file.seek(m_readOffset))
        return lines;
    for (QByteArray bytes = file.readLine(); bytes.endsWith('\n'); bytes = file.readLine()) {
        m_readOffset += bytes.size();
        MemberOutputLine line = MemberOutputLine::parse(bytes);
        if (m_exitReason.isEmpty())
            m_exitReason = line.exitReason;
        if (line.raw.startsWith(u"exit status "))
            m_exitStatusLine = line.raw;
        else if (m_firstNonJsonLine.isEmpty() && !bytes.startsWith('{'))
            m_firstNonJsonLine = line.raw;
        if (!line.raw.isEmpty())
            lines.push_back(std::move(line));
    }
    return lines;
}

void MemberOutput::skipToEnd()
{
    m_readOffset = QFileInfo(m_file).size();
    m_exitReason = m_firstNonJsonLine = m_exitStatusLine = QString();
}

QString MemberOutput::exitReason() const
{
    if (!m_exitReason.isEmpty())
        return m_exitReason;
    return m_firstNonJsonLine.isEmpty()
               ? m_exitStatusLine
               : QStringLiteral("%1 (%2)").arg(m_firstNonJsonLine, m_exitStatusLine);
}

} // namespace flotilla
