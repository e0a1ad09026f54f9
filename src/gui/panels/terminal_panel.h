#pragma once

#include <utility>

#include "gui/panels/panel.h"

class QLineEdit;
class QPlainTextEdit;
class QToolButton;

namespace flotilla {

/// A terminal in which the user sends client commands to an etcd cluster. Its buttons set a mark (a
/// saved copy of the members' data) and restart the cluster from a mark.
class TerminalPanel : public Panel {
    Q_OBJECT

public:
    TerminalPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void showSnapshot(const Snapshot &snapshot) override;
    [[nodiscard]] bool gathers() const override { return true; }
    void print(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void sendCommand();
    void updateMarksMenu();

    QPlainTextEdit *m_output;
    QLineEdit *m_input;
    QToolButton *m_restartFromMarkButton;
    QString m_dataFolder;
    QString m_backendDescription;
    QString m_clientCommand;
    std::vector<Instant> m_markTimes;
};

} // namespace flotilla
