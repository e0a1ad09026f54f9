#pragma once

#include "core/result.h"
#include "model/setup.h"

#include <QDialog>

#include <memory>

namespace flotilla {

class ExtensionRows;

namespace Ui {
class NewClusterDialog;
}

/// How a new run begins: how many servers and clients, which seed, how fast timers and network are.
class NewClusterDialog : public QDialog {
    Q_OBJECT

public:
    /// Begins with the defaults, whatever runs now.
    explicit NewClusterDialog(QWidget *parent);
    ~NewClusterDialog() override;

Q_SIGNALS:
    void chosen(const flotilla::RunSetup &setup);

private:
    void show(const RunSetup &setup);
    void advise();
    /// Returns the names that were typed; it has no servers if the line is empty.
    [[nodiscard]] Result<Names> names() const;
    [[nodiscard]] RaftOptions options() const;
    [[nodiscard]] RunSetup wished() const;

    std::unique_ptr<Ui::NewClusterDialog> m_ui;
    ExtensionRows *m_extensions;
    int m_unnamedServers = 0; ///< the number that returns when the names are deleted
};

} // namespace flotilla
