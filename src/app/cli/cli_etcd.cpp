#include "app/cli/cli_verbs.h"

#include "app/cli/cli_run.h"
#include "app/cli/cli_verb.h"

namespace flotilla {

namespace {

struct EtcdChoices {
    QCommandLineOption trace =
        cliOption("trace", "Write a trace to this file, one JSON object per line.", "OUT.ndjson");
    QCommandLineOption program = cliOption(
        "program", "The etcd server to start. Default: etcd, found in PATH.", "FILE", "etcd");
    QCommandLineOption data = cliOption("data",
                                        "Folder for the members' data and output. It must be "
                                        "new or empty, and is kept. Default: a temporary "
                                        "folder.",
                                        "DIR");
    QCommandLineOption quiet = cliOption("quiet", "Print errors only.");
};

} // namespace

int runEtcd(const QStringList &arguments)
{
    const EtcdChoices choices;
    CliVerb verb(QStringLiteral("etcd"),
                 {choices.trace, choices.program, choices.data, choices.quiet},
                 QStringLiteral("Plays a scenario on real etcd members, which are started on this "
                                "machine and ended with the run. Time is real time.\n"
                                "Exit code: 0 success, 1 a line failed, 2 the scenario cannot be "
                                "read or does not apply to etcd, 3 a safety property was violated, "
                                "4 etcd, disk or network error."));
    verb.takesFile(QStringLiteral("The scenario (.flotilla)."));
    if (const auto code = verb.start(arguments, "etcd SCENARIO [options]"))
        return *code;
    if (verb.files().size() != 1)
        return fail(verb.wrong(QStringLiteral("etcd needs the name of one scenario")));
    const auto traceName = verb.nameIn(choices.trace);
    const auto data = verb.nameIn(choices.data);
    for (const auto *named : {&traceName, &data})
        if (!*named)
            return fail(named->error());
    CliOptions options;
    options.file = verb.files().front();
    options.engine = kEtcdEngine;
    options.settings[QStringLiteral("program")] = verb.value(choices.program);
    options.cluster.dataFolder = *data;
    options.traceFile = *traceName;
    options.quiet = verb.isSet(choices.quiet);
    return runScenario(options);
}

} // namespace flotilla
