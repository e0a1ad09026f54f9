#pragma once

#include "session/snapshot.h"

#include <QObject>

class QLabel;
class QStatusBar;
class QToolButton;

namespace flotilla {

class Appearance;

/// The line at the bottom of the window: whether the run is correct. A click shows the run's number and its
/// folder.
class StatusLine : public QObject {
    Q_OBJECT

public:
    /// The bar's child.
    StatusLine(const Appearance *appearance, QStatusBar *bar);

    void show(const Snapshot &snapshot);

private:
    void makeFacts();
    void showCheck(const Snapshot &snapshot);
    void showViolation(const std::vector<Violation> &violations);

    const Appearance *m_appearance;
    QStatusBar *m_bar;
    QToolButton *m_check; ///< what the reference simulation says; opens the facts
    QLabel *m_violation;
    QLabel *m_hash = nullptr;
    QLabel *m_folder = nullptr;
};

} // namespace flotilla
