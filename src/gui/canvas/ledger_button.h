#pragma once

#include <QToolButton>

namespace flotilla {

class ClusterCanvas;

/// A transparent button over the title "leader_logs.db" on the stage. It is shown only if the
/// ledger is a real file.
class LedgerButton : public QToolButton {
    Q_OBJECT

public:
    explicit LedgerButton(ClusterCanvas *canvas);

    [[nodiscard]] QSize sizeHint() const override { return size(); }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    ClusterCanvas *m_canvas;
};

} // namespace flotilla
