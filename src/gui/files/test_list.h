#pragma once

#include "session/backend/recorded_test.h"

#include <QDialog>
#include <QList>

class QLabel;
class QTreeWidget;

namespace flotilla {

/// Lists the recorded tests in a folder with their verdicts. Failed tests come first. The dialog
/// stays open beside the main window, so that the user can open one recording after another.
class TestList : public QDialog {
    Q_OBJECT

public:
    explicit TestList(QWidget *window);

    /// Checks the recordings in `folder` and its subfolders in the background. Then lists them and
    /// emits chosen() for the first one, or emits failed() if there are none. If the user cancels
    /// the check, neither signal is emitted.
    void openFolder(const QString &folder);

Q_SIGNALS:
    /// Emitted when the window should open the recording in `file`.
    void chosen(const QString &file);
    /// Emitted when no recordings were found in the folder. `why` is a message for the user.
    void failed(const QString &why);

private:
    void showResults(const QString &folder, const QList<RecordedTest> &tests);

    QWidget *m_window;
    QLabel *m_summaryLabel;
    QTreeWidget *m_testTree;
};

} // namespace flotilla
