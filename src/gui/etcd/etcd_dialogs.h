#pragma once

#include "session/backend/run_source.h"

class QWidget;

namespace flotilla {

using RunSourceCallback = std::function<void(const RunSource &)>;

/// Opens the dialog "New etcd cluster", and calls `onAccepted` with the settings that the user
/// confirms.
void openNewEtcdDialog(QWidget *window, const RunSourceCallback &onAccepted);
/// Opens a dialog that asks for the addresses of a running etcd cluster, and calls `onAccepted`
/// when the user confirms them.
void openWatchEtcdDialog(QWidget *window, const RunSourceCallback &onAccepted);

} // namespace flotilla
