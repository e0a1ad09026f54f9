#pragma once

#include "gui/files/file_chooser.h"
#include "picture/log_figure.h"

#include <QObject>

#include <memory>

class QMenu;
class QWidget;

namespace flotilla {

class Commands;

/// Provides the Copy and Export menus of the log editor, which output the logs as text, as a link
/// or as a figure.
class SituationExports : public QObject {
    Q_OBJECT

public:
    /// Creates the menus. Copied links lead to `linkBaseUrl`, or to the desktop program if it is
    /// empty. `pane` is the parent of the menus and dialogs.
    SituationExports(QString linkBaseUrl, QWidget *pane);

    [[nodiscard]] QMenu *copyMenu() const { return m_copyMenu; }
    [[nodiscard]] QMenu *exportMenu() const { return m_exportMenu; }
    /// Makes some of the window's commands, such as SaveRun and CopyLink, act on the logs while the
    /// pane is visible.
    void divertFileCommands(Commands &commands);
    void setSituation(const situation::Situation &logs, const situation::Annotation &answers);

Q_SIGNALS:
    /// Emitted with a confirmation or an error message for the user, when a copy or an export has
    /// succeeded or failed.
    void statusReported(const QString &text);

private:
    [[nodiscard]] Picture makeFigure(bool withAnswers) const;
    void copyText(const QString &text, const QString &confirmation);
    void copyLink();
    void copyFigure();
    void saveFigure(bool withAnswers);
    void saveText();

    QString m_linkBaseUrl;
    QWidget *m_pane;
    QMenu *m_copyMenu;
    QMenu *m_exportMenu;
    std::unique_ptr<FileChooser> m_fileChooser;
    situation::Situation m_logs;
    situation::Annotation m_verdictAnnotation;
};

} // namespace flotilla
