#pragma once

#include "session/session_link.h"

#include <QWidget>

class QLabel;
class QMainWindow;
class QMenuBar;
class QToolButton;

namespace flotilla {

class Appearance;
class ElidedLabel;

/// Has the button for asking a question, and says whether the run is correct. A click on that status
/// shows what was checked, and the run's hash and folder. It sits beside the menus, or in the status
/// bar if the menu bar is native.
class StatusLine : public QWidget {
    Q_OBJECT

public:
    StatusLine(const SessionLink *session, const Appearance *appearance, QAction *ask,
               QMainWindow *window);

    /// False while the window shows something else than the run.
    void setWanted(bool isWanted);

Q_SIGNALS:
    void safetyRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    class CheckButton;

    void show(const Snapshot &snapshot);
    void makeFacts();
    void fit();
    [[nodiscard]] static QString checkWords(const Snapshot &snapshot);
    void showCheck(const Snapshot &snapshot);
    void showViolation(const std::vector<Violation> &violations);

    const Appearance *m_appearance;
    QMenuBar *m_bar;
    QAction *m_ask;
    QToolButton *m_askButton;
    CheckButton *m_check; ///< what the reference simulation says; opens the facts
    ElidedLabel *m_violation;
    QLabel *m_checked = nullptr;
    QLabel *m_hash = nullptr;
    QLabel *m_folder = nullptr;
    bool m_isWanted = true;
};

} // namespace flotilla
