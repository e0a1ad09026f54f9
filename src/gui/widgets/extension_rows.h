#pragma once

#include "model/action.h"

#include <QObject>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QSpinBox;
class QWidget;

namespace flotilla {

/// The form rows for the Raft extensions that production systems use: pre-vote, check-quorum, reads
/// that bypass the log, and snapshots.
class ExtensionRows : public QObject {
    Q_OBJECT

public:
    /// Appends the rows to `form`. The form's parent widget owns the rows and this object.
    explicit ExtensionRows(QFormLayout *form);

    /// Puts the rows into the tab order directly after the widget `before`.
    void followInTabOrder(QWidget *before);

    void show(const RaftOptions &options);
    /// Copies the values of these rows into `options`, and leaves the other options unchanged.
    void applyTo(RaftOptions &options) const;

Q_SIGNALS:
    /// Emitted when the user changes a row. `change` also includes any other option that had to
    /// change as a result.
    void changed(const flotilla::OptionsChange &change);

private:
    void handleReadModeChosen();
    void handleCheckQuorumClicked();

    QCheckBox *m_preVoteBox;
    QCheckBox *m_checkQuorumBox;
    QComboBox *m_readModeBox;
    QSpinBox *m_compactAfterBox;
    std::uint32_t m_shownCompactAfter = 0; ///< The value from the last call of show().
};

} // namespace flotilla
