#pragma once

#include "session/run_request.h"

class QWidget;

namespace flotilla {

using StageChosen = std::function<void(const StageMaker &)>;

/// Opens the dialog "New etcd cluster".
void askForNewEtcd(QWidget *window, const StageChosen &chosen);
/// Opens the dialog in which the addresses of a running cluster are entered and confirmed.
void askForWatchedEtcd(QWidget *window, const StageChosen &chosen);

/// Returns the etcd server that was chosen last; at first "etcd".
[[nodiscard]] QString chosenEtcdProgram();

} // namespace flotilla
