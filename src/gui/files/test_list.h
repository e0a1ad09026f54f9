#pragma once

#include "session/backend/recorded_test.h"

#include <QDialog>
#include <QList>

class QLabel;
class QTreeWidget;

namespace flotilla {

/// The recorded tests of a folder with their verdicts, those that broke a rule first. It stays open beside the
/// window, so that one recording after another can be looked at.
class TestList : public QDialog {
    Q_OBJECT

public:
    explicit TestList(QWidget *window);

    /// Checks all recordings in a folder, shows them, and opens the first one.
    void openFolder(const QString &folder);

Q_SIGNALS:
    /// A recording is to be opened.
    void chosen(const QString &file);
    /// The folder has no recordings, or could not be read; in words for the user.
    void failed(const QString &why);

private:
    void showResults(const QString &folder, const QList<RecordedTest> &tests);

    QWidget *m_window;
    QLabel *m_summaryLabel;
    QTreeWidget *m_testTree;
};

} // namespace flotilla
