#pragma once

#include "session/backend/run_source.h"

class QWidget;

namespace flotilla {

using RunSourceCallback = std::function<void(const RunSource &)>;

/// Opens the dialog "New etcd cluster".
void openNewEtcdDialog(QWidget *window, const RunSourceCallback &onAccepted);
/// Opens the dialog in which the addresses of a running cluster are entered and confirmed.
void openWatchEtcdDialog(QWidget *window, const RunSourceCallback &onAccepted);

} // namespace flotilla
