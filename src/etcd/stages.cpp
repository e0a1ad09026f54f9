#include "etcd/stages.h"

#include "etcd/etcd_script.h"
#include "etcd/etcd_stage.h"
#include "etcd/watch_stage.h"

#include <QStandardPaths>

namespace flotilla {

namespace {

Result<StageMaker> stageWith(const EtcdOptions &options, const std::optional<Script> &lesson)
{
    if (const QString why = whyNoEtcd(options.program); !why.isEmpty())
        return Error{why.toStdString(), Fault::Environment};
    if (const auto checked = EtcdCluster::checkTimers(options); !checked)
        return checked.error();
    return std::make_shared<StageMaker::element_type>(
        [options, lesson] { return std::make_unique<EtcdStage>(options, lesson); });
}

} // namespace

QString whyNoEtcd(const QString &program)
{
    if (!kCanRunMembers)
        return EtcdStage::tr("etcd members can be started on Linux and macOS only, because Windows "
                             "cannot pause them. You can watch a cluster that runs elsewhere.");
    if (QStandardPaths::findExecutable(program).isEmpty())
        return EtcdStage::tr("There is no program “%1”. Install etcd with “apt install "
                             "etcd-server” (Debian, Ubuntu) or “brew install etcd” (macOS), or "
                             "choose its file in File > New etcd cluster.")
            .arg(program);
    return {};
}

Result<StageMaker> etcdStage(const EtcdOptions &options)
{
    return stageWith(options, std::nullopt);
}

Result<StageMaker> etcdStage(const Script &lesson, const QString &program)
{
    auto options = etcdOptionsOf(lesson);
    if (!options)
        return options.error();
    options->program = program;
    return stageWith(*options, lesson);
}

Result<StageMaker> watchStage(const QString &endpoints, const CertificateFiles &files)
{
    if (endpoints.trimmed().isEmpty())
        return Error{
            WatchStage::tr("Enter at least one address, such as https://HOST:2379.").toStdString()};
    if (files.certificate.isEmpty() != files.key.isEmpty())
        return Error{
            WatchStage::tr("A client certificate needs its key. Choose both files.").toStdString()};
    const auto security = readCertificates(files);
    if (!security)
        return security.error();
    const auto urls =
        readEndpoints(endpoints, !files.authority.isEmpty() || !files.certificate.isEmpty());
    if (!urls)
        return urls.error();
    if (urls->size() > static_cast<qsizetype>(kMaxServers))
        return Error{
            WatchStage::tr("The window shows at most %1 members.").arg(kMaxServers).toStdString()};
    return std::make_shared<StageMaker::element_type>(
        [all = *urls, with = *security] { return std::make_unique<WatchStage>(all, with); });
}

} // namespace flotilla
