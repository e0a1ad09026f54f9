#pragma once

#include "session/session_link.h"

#include <QWidget>

class QLabel;
class QMainWindow;
class QMenuBar;

namespace flotilla {

class Appearance;
class ElidedLabel;

/// Says at the right of the menu bar whether the run is correct. A click shows the run's hash and folder.
class StatusLine : public QWidget {
    Q_OBJECT

public:
    StatusLine(const SessionLink *session, const Appearance *appearance, QMainWindow *window);

    /// False while the window shows something else than the run.
    void setWanted(bool isWanted);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    class CheckButton;

    void show(const Snapshot &snapshot);
    void makeFacts();
    [[nodiscard]] static QString checkWords(const Snapshot &snapshot);
    void showCheck(const Snapshot &snapshot);
    void showViolation(const std::vector<Violation> &violations);

    const Appearance *m_appearance;
    QMenuBar *m_bar;
    CheckButton *m_check; ///< what the reference simulation says; opens the facts
    ElidedLabel *m_violation;
    QLabel *m_hash = nullptr;
    QLabel *m_folder = nullptr;
    bool m_isWanted = true;
};

} // namespace flotilla
