#pragma once

#include "gui/files/file_chooser.h"
#include "picture/log_figure.h"

#include <QObject>

#include <memory>

class QMenu;
class QWidget;

namespace flotilla {

class Commands;

/// The menus with which a situation leaves the editor.
class SituationExports : public QObject {
    Q_OBJECT

public:
    /// page: the address that links lead to. pane: the parent of the menus and dialogs.
    SituationExports(QString linkBaseUrl, QWidget *pane);

    [[nodiscard]] QMenu *copyMenu() const { return m_copyMenu; }
    [[nodiscard]] QMenu *exportMenu() const { return m_exportMenu; }
    void divertFileCommands(Commands &commands);
    void setSituation(const situation::Situation &logs, const situation::Annotation &answers);

Q_SIGNALS:
    /// Emitted with what was done, or why it failed.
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
