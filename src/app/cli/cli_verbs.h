#pragma once

#include <QStringList>

namespace flotilla {

// Most subcommands of flotilla-cli; the table in main_cli.cpp lists them all. Each function
// takes the arguments that follow the subcommand's name, and returns the exit code.
int runServe(const QStringList &arguments);
int runClient(const QStringList &arguments);
int runRender(const QStringList &arguments);
int runCheck(const QStringList &arguments);
int runExplore(const QStringList &arguments);
int runRecorder(const QStringList &arguments);
int runRepeat(const QStringList &arguments);
int runEtcd(const QStringList &arguments);
int runWatch(const QStringList &arguments);
int runQuestion(const QStringList &arguments);
int runGrade(const QStringList &arguments);
int runSheet(const QStringList &arguments);
int runSituation(const QStringList &arguments);
int runBench(const QStringList &arguments);

} // namespace flotilla
