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
    SituationPane(const std::optional<QString> &text, const QString &page, ClusterCanvas *canvas);
    ~SituationPane() override;

    /// Lets the window's commands that save and copy act on these logs, while they are shown.
    void takeFileCommands(Commands &commands);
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
    void chooseLogs(const situation::Situation &logs);
    void keepText();
    void read();
    void judgeInBackground();
    void stopJudging();
    void showAnswers(std::optional<situation::Verdicts> verdicts, const QString &otherwise = {},
                     const QString &why = {});
    void showSelection();
    void tell(const QString &note);
    [[nodiscard]] const situation::JudgedEntry *selectedEntry() const;
    void watch(const situation::Demonstration &run);

    std::unique_ptr<Ui::SituationPane> m_ui;
    QPointer<SituationStage> m_stage;
    SituationExports *m_exports;
    QTimer m_storing;
    situation::Situation m_logs;  ///< of the last text that could be read
    situation::Situation m_other; ///< its second reading, or no rows
    QString m_confirmed;          ///< the last text whose reading the user has chosen
    bool m_isInDoubt = false;
    std::optional<situation::Verdicts> m_verdicts;
    QFutureWatcher<situation::Verdicts> m_judging;
    std::shared_ptr<std::atomic<bool>> m_stop; ///< null unless a thread is judging
};

} // namespace flotilla
