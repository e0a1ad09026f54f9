#include "gui/practice/progress_commands.h"

#include "formats/input/input_file.h"
#include "gui/input/commands.h"
#include "practice/kept_work.h"
#include "practice/progress.h"

#include <QDir>
#include <QEvent>
#include <QFile>
#include <QFileInfo>
#include <QMessageBox>
#include <QTimer>

namespace flotilla {

namespace {

constexpr qint64 kLargestProgressFile = qint64{1} << 20;

} // namespace

ProgressCommands::ProgressCommands(const Commands *commands, QWidget *window)
    : QObject(window), m_window(window), m_fileChooser(FileChooser::make(window))
{
    const QStringList filters{tr("Progress (*.json)")};
    commands->when(CommandId::ExportProgress, this, [this, filters] {
        m_fileChooser->chooseToSave(
            {tr("Export progress"), filters, 0, {}, QStringLiteral("flotilla-progress.json")},
            [this](const QString &file, int /*filter*/) { exportProgressTo(file); });
    });
    commands->when(CommandId::ImportProgress, this, [this, filters] {
        m_fileChooser->chooseToRead(
            {tr("Import progress"), filters + QStringList{tr("All files (*)")}, 0, {}, {}},
            [this](const QString &file) { importProgressFrom(file); });
    });
    window->installEventFilter(this);
    connect(&KeptWork::instance(), &KeptWork::storageProblemOccurred, this,
            &ProgressCommands::reportStorageProblems, Qt::QueuedConnection);
    // Report the problems that occurred before the window existed.
    QTimer::singleShot(0, this, &ProgressCommands::reportStorageProblems);
}

bool ProgressCommands::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::Close || KeptWork::instance().store() || m_mayCloseUnsaved)
        return QObject::eventFilter(watched, event);
    askToRetrySaving(true);
    event->ignore();
    return true;
}

/// Warns about damaged files and unsaved work, if there are any. The warnings are dialogs, because
/// the main window's message bars are hidden during an exercise.
void ProgressCommands::reportStorageProblems()
{
    if (const QStringList files = KeptWork::instance().takeDamagedFiles(); !files.isEmpty()) {
        auto *box = new QMessageBox(
            QMessageBox::Warning, tr("Some of your work cannot be read"),
            tr("%1 is damaged or cannot be read. Its readable part is used, so some progress or "
               "answers may be missing. Check your assignments before you hand them in.")
                .arg(QDir::toNativeSeparators(files.join(QStringLiteral(", ")))),
            QMessageBox::Ok, m_window);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->open();
    }
    if (!KeptWork::instance().storeError().isEmpty() && m_retrySavingDialog == nullptr)
        askToRetrySaving(false);
}

void ProgressCommands::askToRetrySaving(bool isClosing)
{
    if (m_retrySavingDialog != nullptr)
        m_retrySavingDialog->close();
    auto *box = new QMessageBox(
        QMessageBox::Warning, tr("Your work is not stored"),
        tr("Your latest answers, progress or logs are only in memory, because %1 cannot be "
           "written: %2.\n\nThey are lost when you close the window. Free some space or make the "
           "folder writable, and try again. You can also save your hand-in, or export your "
           "progress or logs, to another place.")
            .arg(QDir::toNativeSeparators(KeptWork::folder()), KeptWork::instance().storeError()),
        isClosing ? QMessageBox::Retry | QMessageBox::Discard | QMessageBox::Cancel
                  : QMessageBox::Retry | QMessageBox::Ok,
        m_window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setDefaultButton(QMessageBox::Retry);
    box->setEscapeButton(isClosing ? QMessageBox::Cancel : QMessageBox::Ok);
    connect(box, &QDialog::finished, this, [this, isClosing](int choice) {
        m_retrySavingDialog = nullptr;
        m_mayCloseUnsaved = choice == QMessageBox::Discard;
        if (choice == QMessageBox::Retry && !KeptWork::instance().store())
            askToRetrySaving(isClosing);
        else if (isClosing && (m_mayCloseUnsaved || choice == QMessageBox::Retry))
            QTimer::singleShot(0, m_window, &QWidget::close);
    });
    m_retrySavingDialog = box;
    box->open();
}

void ProgressCommands::exportProgressTo(const QString &file)
{
    if (const auto saved = m_fileChooser->save(file, progress::exportJson()); !saved)
        return Q_EMIT noticeRequested(MessageBar::Tone::Problem,
                                      QString::fromStdString(saved.error().message));
    Q_EMIT noticeRequested(MessageBar::Tone::Note,
                           tr("Your progress is saved as %1.").arg(QFileInfo(file).fileName()));
}

void ProgressCommands::importProgressFrom(const QString &file)
{
    const QString name = QDir::toNativeSeparators(file);
    InputFile source(file);
    if (!source.open(QIODevice::ReadOnly))
        return Q_EMIT noticeRequested(MessageBar::Tone::Problem,
                                      tr("%1 cannot be read: %2").arg(name, source.errorString()));
    const auto improved = progress::merge(name, source.read(kLargestProgressFile));
    if (!improved)
        return Q_EMIT noticeRequested(MessageBar::Tone::Problem,
                                      QString::fromStdString(improved.error().message));
    Q_EMIT progressImported();
    Q_EMIT noticeRequested(MessageBar::Tone::Note,
                           *improved > 0 ? tr("The file's progress is added to yours.")
                                         : tr("Your progress already includes the file's."));
}

} // namespace flotilla
