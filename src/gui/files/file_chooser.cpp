#include "gui/files/file_chooser.h"

#include "formats/files/held_files.h"
#include "formats/input/input_file.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileIconProvider>
#include <QFileInfo>
#include <QInputDialog>
#include <QMimeDatabase>
#include <QRegularExpression>
#include <QShortcut>
#include <QStyle>

#include <algorithm>

namespace flotilla {

namespace {

struct ChooserWords {
    Q_DECLARE_TR_FUNCTIONS(flotilla::ChooserWords)
};

/// Returns the first suffix in `filter`, such as "gif" for "GIF animation (*.gif)".
QString suffixOfFilter(const QString &filter)
{
    return filter.section(QStringLiteral("*."), 1, 1).section(u')', 0, 0).section(u' ', 0, 0);
}

/// True if `file` ends in a suffix of 2 to 4 letters, or in the first suffix of one of the
/// `filters`. Asking QFileInfo is not enough, because it treats the "1" of "lab 2.1" as a suffix.
bool hasPlausibleSuffix(const QString &file, const QStringList &filters)
{
    static const QRegularExpression usual(QStringLiteral("^[A-Za-z]{2,4}$"));
    const QString suffix = QFileInfo(file).suffix();
    return usual.match(suffix).hasMatch()
           || std::ranges::any_of(filters, [&](const QString &filter) {
                  return suffixOfFilter(filter).compare(suffix, Qt::CaseInsensitive) == 0;
              });
}

/// Returns the path for a file called `name` in the in-memory file system. The path is relative, so
/// that all messages about the file show only the name that the user knows.
QString inMemoryPath(const QString &name)
{
    const QString plain = QFileInfo(name).fileName();
    // Without a folder, these names would mean one of Qt's resources or the standard input.
    return plain.startsWith(u':') || plain == u"-" ? QStringLiteral("./") + plain : plain;
}

/// Determines a file's icon and type without opening the file. Qt's default provider opens and
/// closes the listed files, which may include the databases of the current run. On Unix, closing a
/// file releases the locks that this process holds on it.
class NameBasedIconProvider : public QFileIconProvider {
public:
    using QFileIconProvider::icon;
    [[nodiscard]] QIcon icon(const QFileInfo &file) const override
    {
        return QApplication::style()->standardIcon(file.isDir() ? QStyle::SP_DirIcon
                                                                : QStyle::SP_FileIcon);
    }
    [[nodiscard]] QString type(const QFileInfo &file) const override
    {
        return file.isFile()
                   ? QMimeDatabase().mimeTypeForFile(file, QMimeDatabase::MatchExtension).comment()
                   : QFileIconProvider::type(file);
    }
};

/// True on Linux if the native file dialog would run inside this process, as every dialog but the
/// desktop portal's does. Always false on other systems. An in-process dialog is unsafe, because
/// GTK's dialog opens and closes the listed files, which releases SQLite's locks on them.
bool isSystemDialogInProcess()
{
#ifdef Q_OS_LINUX
    const QString theme = qEnvironmentVariable("QT_QPA_PLATFORMTHEME").toLower();
    return theme != u"xdgdesktopportal" && theme != u"flatpak";
#else
    return false;
#endif
}

/// Removes the key and the menu item with which Qt's own dialog deletes files, without a trash.
void forbidDeleting(const QFileDialog &dialog)
{
    for (QShortcut *shortcut : dialog.findChildren<QShortcut *>())
        if (shortcut->key() == QKeySequence(QKeySequence::Delete))
            shortcut->setEnabled(false);
    if (auto *action = dialog.findChild<QAction *>(QStringLiteral("qt_delete_action")))
        action->setVisible(false);
}

QFileDialog *newFileDialog(QWidget *window, const QString &title, const QString &folder)
{
    static NameBasedIconProvider kinds;
    auto *dialog = new QFileDialog(window, title, folder);
    dialog->setOption(QFileDialog::DontUseNativeDialog, isSystemDialogInProcess());
    dialog->setIconProvider(&kinds);
    forbidDeleting(*dialog);
    return dialog;
}

} // namespace

std::unique_ptr<FileChooser> FileChooser::make(QWidget *window)
{
#ifdef Q_OS_WASM
    return std::make_unique<BrowserFileChooser>(window);
#else
    return std::make_unique<DesktopFileChooser>(window);
#endif
}

Result<Done> FileChooser::checkIsNoDatabase(const QString &file)
{
    if (belongsToDatabase(file))
        return fileError(ChooserWords::tr("%1 belongs to a database. Choose another name.")
                             .arg(QDir::toNativeSeparators(file)));
    return Done{};
}

Result<Done> FileChooser::save(const QString &file, const QByteArray &content)
{
    if (auto checked = checkIsNoDatabase(file); !checked)
        return checked;
    if (const auto saved = saveFile(file, content); !saved)
        return fileError(ChooserWords::tr("%1 cannot be written: %2. Choose another place.")
                             .arg(QDir::toNativeSeparators(file), whyUnsaved(saved)));
    deliver(file);
    return Done{};
}

QString FileChooser::savedWords(const QString &file) const
{
    return (hasDisk() ? ChooserWords::tr("Saved to %1") : ChooserWords::tr("Downloaded as %1"))
        .arg(QDir::toNativeSeparators(file));
}

void DesktopFileChooser::choosePortalInFlatpak(const QString &flatpakInfo)
{
    if (QFileInfo::exists(flatpakInfo))
        qputenv("QT_QPA_PLATFORMTHEME", "xdgdesktopportal");
}

void DesktopFileChooser::chooseToRead(const FileDialogOptions &options,
                                      const PathCallback &onChosen)
{
    auto *dialog = newFileDialog(m_window, options.title, options.folder);
    dialog->setNameFilters(options.filters);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setOption(QFileDialog::ReadOnly);
    QObject::connect(dialog, &QFileDialog::fileSelected, m_window, onChosen);
    dialog->open();
}

void DesktopFileChooser::chooseToSave(const FileDialogOptions &options,
                                      const SavePathCallback &onChosen,
                                      const std::function<void()> &onCancelled)
{
    auto *dialog = newFileDialog(m_window, options.title, options.folder);
    dialog->selectFile(options.suggestedName);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters(options.filters);
    dialog->selectNameFilter(options.filters[options.initialFilterIndex]);
    dialog->setDefaultSuffix(suffixOfFilter(options.filters[options.initialFilterIndex]));
    // If the user types a name without a suffix, use the suffix of the selected filter.
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(suffixOfFilter(filter));
    });
    if (onCancelled)
        QObject::connect(dialog, &QFileDialog::rejected, m_window, onCancelled);
    QObject::connect(dialog, &QFileDialog::fileSelected, m_window, [=, this](const QString &file) {
        const QStringList &filters = options.filters;
        const int filter =
            std::max(0, static_cast<int>(filters.indexOf(dialog->selectedNameFilter())));
        const QString suffix = suffixOfFilter(filters[filter]);
        if (suffix.isEmpty() || hasPlausibleSuffix(file, filters))
            return onChosen(file, filter);
        const QFileInfo whole(file + u'.' + suffix);
        // If the name with the added suffix exists, ask again. The user has not yet agreed to
        // replace that file.
        if (whole.exists())
            chooseToSave({options.title, filters, filter, whole.path(), whole.fileName()}, onChosen,
                         onCancelled);
        else
            onChosen(whole.filePath(), filter);
    });
    dialog->open();
}

void DesktopFileChooser::chooseFolder(const QString &title, const QString &folder,
                                      const PathCallback &onChosen)
{
    auto *dialog = newFileDialog(m_window, title, folder);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    QObject::connect(dialog, &QFileDialog::fileSelected, m_window, onChosen);
    dialog->open();
}

BrowserFileChooser::BrowserFileChooser(QWidget *window) : m_window(window)
{
    const QString folder = QDir::temp().filePath(QStringLiteral("chosen"));
    QDir().mkpath(folder);
    QDir::setCurrent(folder);
}

void BrowserFileChooser::chooseToRead(const FileDialogOptions &options,
                                      const PathCallback &onChosen)
{
    QFileDialog::getOpenFileContent(options.filters.join(QStringLiteral(";;")),
                                    [onChosen](const QString &name, const QByteArray &content) {
                                        if (name.isEmpty())
                                            return; // The user has cancelled.
                                        if (saveFile(inMemoryPath(name), content))
                                            onChosen(inMemoryPath(name));
                                    });
}

void BrowserFileChooser::chooseToSave(const FileDialogOptions &options,
                                      const SavePathCallback &onChosen,
                                      const std::function<void()> &onCancelled)
{
    // No dialog takes the second click of a double click here, so that click would save again.
    if (options.filters.size() == 1 && options.suggestedName == m_lastSavedName
        && !m_sinceLastSave.hasExpired(QApplication::doubleClickInterval()))
        return;
    m_lastSavedName = options.suggestedName;
    m_sinceLastSave.start();
    const QString stem = QFileInfo(options.suggestedName).completeBaseName();
    const auto save = [onChosen, stem, filters = options.filters](int filter) {
        onChosen(inMemoryPath(stem + u'.' + suffixOfFilter(filters[filter])), filter);
    };
    if (options.filters.size() == 1)
        return save(0);
    auto *dialog = new QInputDialog(m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(options.title);
    dialog->setLabelText(ChooserWords::tr("Save as"));
    dialog->setOkButtonText(ChooserWords::tr("Save"));
    dialog->setComboBoxItems(options.filters);
    dialog->setTextValue(options.filters[options.initialFilterIndex]);
    QObject::connect(dialog, &QInputDialog::textValueSelected, m_window,
                     [save, filters = options.filters](const QString &filter) {
                         save(static_cast<int>(std::max<qsizetype>(0, filters.indexOf(filter))));
                     });
    if (onCancelled)
        QObject::connect(dialog, &QInputDialog::rejected, m_window, onCancelled);
    dialog->open();
}

void BrowserFileChooser::deliver(const QString &file)
{
    QFile made(file);
    if (made.open(QIODevice::ReadOnly))
        QFileDialog::saveFileContent(made.readAll(), QFileInfo(file).fileName());
    made.remove();
}

} // namespace flotilla
