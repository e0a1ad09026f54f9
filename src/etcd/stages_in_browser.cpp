#include "etcd/stages.h"

#include <QCoreApplication>

namespace flotilla {

QString whyNoEtcd(const QString &)
{
    return QCoreApplication::translate(
        "flotilla::EtcdStage", "A browser cannot start or reach etcd. Use the desktop program.");
}

Result<StageMaker> etcdStage(const EtcdOptions &)
{
    return Error{whyNoEtcd({}).toStdString()};
}

Result<StageMaker> etcdStage(const Script &, const QString &)
{
    return etcdStage({});
}

Result<StageMaker> watchStage(const QString &, const CertificateFiles &)
{
    return etcdStage({});
}

} // namespace flotilla
