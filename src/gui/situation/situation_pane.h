#pragma once

#include "gui/practice/exercise.h"
#include "sim/situation/verdicts.h"

#include <QFutureWatcher>
#include <QPointer>
#include <QTimer>

#include <atomic>
#include <memory>
#include <optional>

namespace flotilla {

class Commands;
class SituationExports;
class SituationStage;
namespace Ui {
class SituationPane;
}
namespace situation {
struct Demonstration;
}

/// The editor of the user's own logs: their text, and the answers about them. The text is the only
/// state; the stage changes it too.
class SituationPane : public Exercise {
    Q_OBJECT

public:
    /// text: empty for the one that was edited last. page: the address that links lead to.
    SituationPane(const std::optional<QString> &text, const QString &linkBaseUrl,
                  ClusterCanvas *canvas);
    ~SituationPane() override;

    /// Lets the window's commands that save and copy act on these logs, while they are shown.
    void divertFileCommands(Commands &commands);
    void begin() override;
    void undo() override;
    [[nodiscard]] bool usesSharedCanvas() const override { return false; }
    [[nodiscard]] QWidget *ownStageWidget() const override;
    void setTheme(const Theme &theme) override;
    [[nodiscard]] QString backButtonText() const override { return tr("Back to your logs"); }

Q_SIGNALS:
    /// Emitted with a scenario that is to become the user's run.
    void playRequested(const QString &scenario, const QString &title);

private:
    void connectButtons();
    void replaceText(const QString &text);
    void setConfirmedLogs(const situation::Situation &logs);
    void storeText();
    void parseAndJudge();
    void judgeInBackground();
    void stopJudging();
    void showVerdicts(std::optional<situation::Verdicts> verdicts,
                      const QString &fallbackHeadline = {}, const QString &fallbackDetail = {});
    void showSelection();
    void showNote(const QString &note);
    [[nodiscard]] const situation::JudgedEntry *selectedEntry() const;
    void requestDemonstration(const situation::Demonstration &run);

    std::unique_ptr<Ui::SituationPane> m_ui;
    QPointer<SituationStage> m_stage;
    SituationExports *m_exports;
    QTimer m_storeTextTimer;
    situation::Situation m_logs;            ///< of the last text that could be read
    situation::Situation m_alternativeLogs; ///< its second reading, or no rows
    QString m_confirmedText;                ///< the last text whose reading the user has chosen
    bool m_isInterpretationUnconfirmed = false;
    std::optional<situation::Verdicts> m_verdicts;
    QFutureWatcher<situation::Verdicts> m_verdictsWatcher;
    std::shared_ptr<std::atomic<bool>> m_cancelJudging; ///< null unless a thread is judging
};

} // namespace flotilla
