#pragma once

#include "gui/panels/panel.h"

#include <QElapsedTimer>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace flotilla {

class DiskFile;
class DiskTable;
class EmptyNote;
class DiskDelegate;
namespace Ui {
class DiskPanel;
}

/// leader_logs.db and each server's own database, as their files have them.
class DiskPanel : public Panel {
    Q_OBJECT

public:
    DiskPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);
    ~DiskPanel() override;

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;
    /// Chooses leader_logs.db.
    void showLedger();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// When it differs, something else stands in the file: of the ledger its rows, of a server what
    /// it keeps (Figure 2). Two logs whose last entries are equal are equal (§5.3).
    struct Sign {
        std::uint64_t rows = 0;
        Term term;
        std::optional<NodeId> votedFor;
        Index lastIndex;
        Term lastTerm;
        bool up = true;
        std::optional<std::uint64_t> past; ///< the moment
        RealParts real; ///< differs in another branch, and when rows that had to wait are written
        bool operator==(const Sign &) const = default;
    };

    void showFiles(const Snapshot &snapshot);
    void choose();
    void openFolder();
    [[nodiscard]] int chosenServer() const; ///< -1: the ledger is shown
    [[nodiscard]] Sign signNow() const;
    void readSoon();
    void read();
    /// Shows the rows of the recording: files have the current state only, and simulated servers have none.
    void showRecorded();
    void showRecordedLedger(std::uint32_t rows);
    void showRecordedServer(const ServerView &server);
    /// What the file says beside its table, in a line.
    [[nodiscard]] QString stateWords(DiskFile &look) const;
    void showProblem(const DiskFile &look);
    /// Returns the width that the newest commands need for one line each.
    [[nodiscard]] int commandWidth(int column) const;
    void fitColumns();
    void fitRows();
    /// Lists the current row's fields that have no room in the table.
    void showRest();
    void showRowsOfParent();

    std::unique_ptr<Ui::DiskPanel> m_ui;
    DiskTable *m_table;
    DiskDelegate *m_delegate = nullptr;
    EmptyNote *m_note;
    std::shared_ptr<const ClusterView> m_view;
    Timeline m_timeline;
    std::optional<Moment> m_past; ///< none: the present is shown
    std::uint64_t m_ledgerRows = 0;
    RealParts m_real;
    bool m_hasFiles = true;
    QStringList m_files;        ///< the ledger's and the servers', in the order of the chooser
    std::optional<Sign> m_read; ///< none: the file has yet to be read
    QElapsedTimer m_since;      ///< the last reading
    QTimer m_again;
    int m_busyTries = 0;
    qreal m_em = 13;
};

} // namespace flotilla
