#include "etcd/etcd_terminal.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

namespace flotilla {

namespace {

constexpr int kMostKeys = 100;

QString base64Text(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

/// Formats a key-value pair from etcd as "key = value". Returns just the key if the pair has no
/// value, as after a deletion.
QString keyValueWords(const QJsonValue &pair)
{
    const auto text = [&](QStringView field) {
        return QString::fromUtf8(QByteArray::fromBase64(pair[field].toString().toLatin1()));
    };
    return pair[u"value"].isString() ? text(u"key") + QStringLiteral(" = ") + text(u"value")
                                     : text(u"key");
}

QJsonObject keyRange(QByteArray key, bool isPrefix)
{
    QJsonObject range{{QStringLiteral("key"), base64Text(key)}};
    if (isPrefix) {
        ++key.back(); // This cannot overflow, because UTF-8 has no byte 0xff.
        range[u"range_end"] = base64Text(key);
    }
    return range;
}

/// Converts a lease id from base `from` to base `to`, or returns "" if `id` is not a signed 64-bit
/// number. Users write lease ids in hexadecimal, while etcd's JSON gateway uses decimal.
QString convertLeaseId(const QString &id, int from, int to)
{
    bool ok = false;
    const qlonglong number = id.toLongLong(&ok, from);
    return ok ? QString::number(number, to) : QString();
}

} // namespace

void EtcdTerminal::runCommand(const QString &line, quint16 port)
{
    m_port = port;
    QStringList words;
    QStringList options;
    for (const QString &word :
         QProcess::splitCommand(QString(line).replace(u'“', u'"').replace(u'”', u'"')))
        (word.startsWith(u"--") ? options : words).append(word);
    if (words.value(0) == u"etcdctl")
        words.removeFirst();
    if (words == QStringList{QStringLiteral("unwatch")} && m_watch)
        return m_watch->abort();
    if (words.value(0) == u"lease" ? options.isEmpty() && runLeaseCommand(words.mid(1))
                                   : runKeyCommand(words, options))
        return;
    Q_EMIT printed(
        tr("Write one of these, with \"quotes\" around a text with spaces:")
        + QStringLiteral(
            "\n  put KEY VALUE [--lease=ID]\n  get|del|watch KEY [--prefix]\n  unwatch\n"
            "  lease grant SECONDS\n  lease timetolive|keep-alive|revoke ID\n  lease list"));
}

bool EtcdTerminal::runKeyCommand(const QStringList &words, const QStringList &options)
{
    if (words.value(1).isEmpty() || options.size() > 1)
        return false;
    const QString option = options.value(0);
    QJsonObject body = keyRange(words[1].toUtf8(), option == u"--prefix");
    if (words[0] == u"put" && words.size() == 3) {
        const QString lease = option.startsWith(u"--lease=")
                                  ? convertLeaseId(option.section(u'=', 1), 16, 10)
                                  : QString();
        if (lease.isEmpty() != option.isEmpty())
            return false;
        if (!lease.isEmpty())
            body[u"lease"] = lease;
        body[u"value"] = base64Text(words[2].toUtf8());
        postAndPrint("kv/put", body, [](const QJsonObject &) { return QStringLiteral("OK"); });
        return true;
    }
    if (words.size() != 2 || !(option.isEmpty() || option == u"--prefix"))
        return false;
    if (words[0] == u"get") {
        body[u"limit"] = kMostKeys;
        postAndPrint("kv/range", body, [](const QJsonObject &reply) {
            QStringList lines;
            for (const QJsonValue pair : reply[u"kvs"].toArray())
                lines << keyValueWords(pair);
            if (reply[u"more"].toBool())
                lines << tr("(%1 keys in all)").arg(reply[u"count"].toString());
            return lines.isEmpty() ? tr("(no such key)") : lines.join(u'\n');
        });
    } else if (words[0] == u"del") {
        postAndPrint("kv/deleterange", body, [](const QJsonObject &reply) {
            return tr("%1 deleted").arg(reply[u"deleted"].toString(QStringLiteral("0")));
        });
    } else if (words[0] == u"watch") {
        startWatch(words[1], body);
    } else {
        return false;
    }
    return true;
}

bool EtcdTerminal::runLeaseCommand(const QStringList &words)
{
    const auto timeLeft = [](const QJsonObject &reply) {
        const QJsonObject lease = reply[u"result"].toObject(reply);
        const QString id = convertLeaseId(lease[u"ID"].toString(), 10, 16);
        const qlonglong seconds = lease[u"TTL"].toString().toLongLong();
        return seconds > 0 ? tr("lease %1 expires in %2 s").arg(id).arg(seconds)
                           : tr("lease %1 has expired").arg(id);
    };
    if (words == QStringList{QStringLiteral("list")}) {
        postAndPrint("lease/leases", {}, [](const QJsonObject &reply) {
            QStringList ids;
            for (const QJsonValue lease : reply[u"leases"].toArray())
                ids << convertLeaseId(lease[u"ID"].toString(), 10, 16);
            return ids.isEmpty() ? tr("(no lease)") : ids.join(u'\n');
        });
        return true;
    }
    const QString id = convertLeaseId(words.value(1), 16, 10);
    if (words.size() != 2 || id.isEmpty())
        return false;
    const QJsonObject named{{QStringLiteral("ID"), id}};
    if (words[0] == u"grant" && words[1].toInt() > 0)
        postAndPrint("lease/grant", {{QStringLiteral("TTL"), words[1].toInt()}}, timeLeft);
    else if (words[0] == u"timetolive")
        postAndPrint("lease/timetolive", named, timeLeft);
    else if (words[0] == u"keep-alive")
        postAndPrint("lease/keepalive", named, timeLeft);
    else if (words[0] == u"revoke")
        postAndPrint("lease/revoke", named,
                     [](const QJsonObject &) { return QStringLiteral("OK"); });
    else
        return false;
    return true;
}

void EtcdTerminal::postAndPrint(const char *path, const QJsonObject &body,
                                const ReplyFormatter &format)
{
    m_requests.post(m_port, path, body, [this, format](const MemberReply &reply) {
        Q_EMIT printed(reply.isOk() ? format(reply.json()) : tr("Error: %1").arg(reply.reason()));
    });
}

void EtcdTerminal::startWatch(const QString &key, const QJsonObject &range)
{
    if (m_watch)
        m_watch->abort();
    m_watch = new MemberCall(m_port, "/v3/watch",
                             QJsonObject{{QStringLiteral("create_request"), range}}, {}, this);
    connect(m_watch, &MemberCall::received, this,
            [this, key, bytes = QByteArray()](const QByteArray &more) mutable {
                bytes += more;
                QByteArrayList lines = bytes.split('\n');
                bytes = lines.takeLast();
                for (const QByteArray &line : std::as_const(lines)) {
                    const QJsonValue result = QJsonDocument::fromJson(line)[u"result"];
                    if (result[u"created"].toBool())
                        Q_EMIT printed(tr("Watching %1 until you type unwatch").arg(key));
                    for (const QJsonValue event : result[u"events"].toArray())
                        Q_EMIT printed(event[u"type"].toString(QStringLiteral("PUT")) + u' '
                                       + keyValueWords(event[u"kv"]));
                }
            });
    connect(m_watch, &MemberCall::finished, this,
            [this, key] { Q_EMIT printed(tr("The watch of %1 has ended").arg(key)); });
}

} // namespace flotilla
