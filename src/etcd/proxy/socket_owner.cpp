#include "etcd/proxy/socket_owner.h"

#include <QDir>
#include <QFile>
#include <QProcess>

namespace flotilla {

namespace {

qint64 ownerByProc(const QByteArray &table, quint16 fromPort, quint16 toPort,
                   const QList<qint64> &pids)
{
    constexpr qsizetype kInodeColumn = 7; // Counted from the column of the remote address.
    const auto hex = [](quint16 port) {
        return QByteArray::number(port, 16).toUpper().rightJustified(4, '0');
    };
    const qsizetype at = table.indexOf(':' + hex(fromPort) + " 0100007F:" + hex(toPort));
    if (at < 0)
        return 0;
    const QByteArray inode = table.mid(at, 200).simplified().split(' ').value(kInodeColumn + 1);
    const QString target = QStringLiteral("socket:[%1]").arg(QLatin1StringView(inode));
    for (const qint64 pid : pids) {
        const QDir files(QStringLiteral("/proc/%1/fd").arg(pid));
        for (const QString &name : files.entryList(QDir::System | QDir::Files, QDir::NoSort))
            if (QFile::symLinkTarget(files.filePath(name)).endsWith(target))
                return pid;
    }
    return 0;
}

qint64 ownerByLsof(quint16 fromPort, const QList<qint64> &pids)
{
    constexpr int kLsofTimeoutMillis = 1000;
    QStringList list;
    for (const qint64 pid : pids)
        list << QString::number(pid);
    QProcess lsof;
    lsof.start(QStringLiteral("lsof"), {QStringLiteral("-tnPa"), QStringLiteral("-p"),
                                        list.join(u','), QStringLiteral("-iTCP:%1").arg(fromPort)});
    lsof.waitForFinished(kLsofTimeoutMillis);
    return lsof.readLine().trimmed().toLongLong();
}

} // namespace

qint64 socketOwnerPid(quint16 fromPort, quint16 toPort, const QList<qint64> &pids)
{
    QFile table(QStringLiteral("/proc/net/tcp"));
    return table.open(QIODevice::ReadOnly) ? ownerByProc(table.readAll(), fromPort, toPort, pids)
                                           : ownerByLsof(fromPort, pids);
}

} // namespace flotilla
