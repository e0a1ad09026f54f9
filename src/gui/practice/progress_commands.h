#pragma once

#include "gui/files/file_chooser.h"
#include "gui/widgets/message_bar.h"

#include <QObject>
#include <QPointer>

#include <memory>

class QMessageBox;

namespace flotilla {

class Commands;

/// Exports the user's progress to a file, and imports such a file. Tells if the user's work is not
/// stored, and asks before the window closes then.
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
    QPointer<QMessageBox> m_retrySavingDialog; ///< of askToRetrySaving(), while it is open
    bool m_mayCloseUnsaved = false;            ///< the user has chosen to close without the work
};

} // namespace flotilla
