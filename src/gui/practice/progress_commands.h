#pragma once

#include "gui/files/file_chooser.h"
#include "gui/widgets/message_bar.h"

#include <QObject>
#include <QPointer>

#include <memory>

class QMessageBox;

namespace flotilla {

class Commands;

/// Exports the user's progress to a file, and imports such a file. It also warns if the user's work
/// cannot be saved, and asks for confirmation before the window closes with unsaved work.
class ProgressCommands : public QObject {
    Q_OBJECT

public:
    ProgressCommands(const Commands *commands, QWidget *window);

Q_SIGNALS:
    void noticeRequested(flotilla::MessageBar::Tone tone, const QString &text);
    void progressImported();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void reportStorageProblems();
    void askToRetrySaving(bool isClosing);
    void exportProgressTo(const QString &file);
    void importProgressFrom(const QString &file);

    QWidget *m_window;
    std::unique_ptr<FileChooser> m_fileChooser;
    /// The dialog of askToRetrySaving(); null while it is closed.
    QPointer<QMessageBox> m_retrySavingDialog;
    /// True if the user has chosen to close the window and discard the unsaved work.
    bool m_mayCloseUnsaved = false;
};

} // namespace flotilla
