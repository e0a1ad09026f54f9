#pragma once

#include "formats/situation/situation_text.h"
#include "gui/base/background_job.h"
#include "gui/exercise/exercise.h"
#include "gui/files/reload_target.h"
#include "sim/situation/verdicts.h"

#include <QPointer>
#include <QTimer>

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

/// The editor for the user's own logs. It shows the logs as text, with verdicts such as which
/// servers can win an election. The text is the single source of truth: an edit on the
/// SituationStage rewrites the text.
class SituationPane : public Exercise {
    Q_OBJECT

public:
    /// Creates an editor for `text`. If `text` is nullopt, it shows the user's stored logs, or else
    /// an example. Copied links lead to `linkBaseUrl`, or to the desktop program if it is empty.
    SituationPane(const std::optional<QString> &text, const QString &linkBaseUrl,
                  ClusterCanvas *canvas);
    ~SituationPane() override;

    [[nodiscard]] EditedLogs editedLogs() const;
    /// Shows `logs` as editedLogs() has returned them. If other logs have been stored since their
    /// last edit, those stay, and the pane offers to replace them.
    void restore(const EditedLogs &logs);
    /// Makes some of the window's commands, such as SaveRun and CopyLink, act on these logs while
    /// the pane is visible.
    void divertFileCommands(Commands &commands);
    void begin() override;
    void undo() override;
    [[nodiscard]] bool usesSharedCanvas() const override { return false; }
    [[nodiscard]] QWidget *ownStageWidget() const override;
    void setTheme(const Theme &theme) override;
    [[nodiscard]] QString backButtonText() const override { return tr("Back to your logs"); }

Q_SIGNALS:
    /// Emitted to request that `scenario` is opened as the user's own run.
    void playRequested(const QString &scenario, const QString &title);
    /// Emitted with the editor's content when the pane is shown or the content changes. Emitted
    /// with std::nullopt when the pane is hidden, unless the window system hides it, as on
    /// minimising.
    void shownLogsChanged(const std::optional<flotilla::EditedLogs> &logs);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void connectButtons();
    void replaceText(const QString &text);
    void setConfirmedLogs(const situation::Situation &logs);
    /// True if storing `text` would replace other logs of the user.
    [[nodiscard]] static bool wouldReplaceOwnLogs(const QString &text);
    void storeEdit();
    void storeText();
    void reportShownLogs();
    void parseAndJudge();
    void judgeInBackground();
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
    QString m_uneditedText; ///< The editor's text before the next edit.
    qint64 m_editedAt = 0;  ///< See EditedLogs::editedAt.
    /// The logs parsed from the current text; without rows if the text cannot be parsed.
    situation::Situation m_logs;
    situation::ParsedSituation m_reading; ///< The parser's result; empty if parsing failed.
    /// The latest text whose interpretation counts as confirmed, so that the pane does not ask
    /// about it. Either the user has confirmed it, or setConfirmedLogs() has written it. The text
    /// is stored trimmed.
    QString m_confirmedText;
    bool m_isInterpretationUnconfirmed = false;
    std::optional<situation::Verdicts> m_verdicts;
    BackgroundJob m_judging; ///< Finds the verdicts that take too long for a keystroke.
};

} // namespace flotilla
