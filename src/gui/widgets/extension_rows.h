#pragma once

#include "model/action.h"

#include <QObject>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QSpinBox;
class QWidget;

namespace flotilla {

/// The rows of a form with the options that production systems use: pre-vote, check-quorum, reads that need no
/// entry in the log, and snapshots.
class ExtensionRows : public QObject {
    Q_OBJECT

public:
    /// Adds the rows at the end of the form; they belong to its widget.
    explicit ExtensionRows(QFormLayout *form);

    /// Lets Tab lead from a widget through these rows.
    void followInTabOrder(QWidget *before);

    void show(const RaftOptions &options);
    /// Sets the options of these rows, and no others.
    void applyTo(RaftOptions &options) const;

Q_SIGNALS:
    /// Emitted when the user changes a row, with every option that changes with it.
    void changed(const flotilla::OptionsChange &change);

private:
    void handleReadModeChosen();
    void handleCheckQuorumClicked();

    QCheckBox *m_preVoteBox;
    QCheckBox *m_checkQuorumBox;
    QComboBox *m_readModeBox;
    QSpinBox *m_compactAfterBox;
};

} // namespace flotilla
