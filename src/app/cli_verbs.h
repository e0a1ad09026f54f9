#pragma once

#include <QStringList>

namespace flotilla {

// The commands of flotilla-cli, which the table in main_cli.cpp describes. Each takes what follows its name,
// and returns the exit code.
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
