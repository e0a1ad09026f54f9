#pragma once

#include "gui/panels/panel.h"

#include <memory>

class QCheckBox;
class QLabel;
class QListView;
class QModelIndex;

namespace flotilla {

class ClaimDelegate;
class ClaimModel;
class DiagnosisView;

/// The foot of the panel "Break a rule": the safety properties, the violated ones first. A click goes to the
/// violation. Of a recorded Raft it shows the findings instead.
class SafetyPanel : public Panel {
    Q_OBJECT

public:
    SafetyPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;
    /// Without rules above it, it is always unfolded.
    void setAlone(bool isAlone);
    void setFolded(bool isFolded);

Q_SIGNALS:
    void unfolded(bool isOpen);

private:
    void showParts();
    void showDiagnosis(const std::shared_ptr<const Diagnosis> &diagnosis);
    void goTo(const QModelIndex &index);

    QCheckBox *m_fold;
    QLabel *m_summary;
    QListView *m_list;
    ClaimModel *m_model;
    ClaimDelegate *m_delegate;
    DiagnosisView *m_diagnosis;
    bool m_hasDiagnosis = false;
    QList<Violation> m_first; ///< of each line; with no property where it holds
};

} // namespace flotilla
