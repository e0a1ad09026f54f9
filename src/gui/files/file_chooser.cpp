#include "gui/files/file_chooser.h"

#include "formats/files/held_files.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileIconProvider>
#include <QFileInfo>
#include <QInputDialog>
#include <QMimeDatabase>
#include <QRegularExpression>
#include <QStyle>

#include <algorithm>

namespace flotilla {

namespace {

struct ChooserWords {
    Q_DECLARE_TR_FUNCTIONS(flotilla::ChooserWords)
};

/// "gif" of "GIF animation (*.gif)".
QString suffixOf(const QString &filter)
{
    return filter.section(QStringLiteral("*."), 1, 1).section(u')', 0, 0).section(u' ', 0, 0);
}

/// Qt takes whatever follows a dot for a suffix, as in "lab 2.1".
bool hasSuffix(const QString &file, const QStringList &filters)
{
    static const QRegularExpression usual(QStringLiteral("^[A-Za-z]{2,4}$"));
    const QString suffix = QFileInfo(file).suffix();
    return usual.match(suffix).hasMatch()
           || std::ranges::any_of(filters, [&](const QString &filter) {
                  return suffixOf(filter).compare(suffix, Qt::CaseInsensitive) == 0;
              });
}

/// A path for a file of that name in the page's memory.
QString inMemory(const QString &name)
{
    const QDir folder(QDir::temp().filePath(QStringLiteral("chosen")));
    folder.mkpath(QStringLiteral("."));
    return folder.filePath(QFileInfo(name).fileName());
}

/// Tells the kind of a file by its name. Qt's provider reads the file, and on Unix closing a
/// database takes away the locks that the open run has on it.
class KindsByName : public QFileIconProvider {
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

QFileDialog *newFileDialog(QWidget *window, const QString &title, const QString &folder)
{
    static KindsByName kinds;
    auto *dialog = new QFileDialog(window, title, folder);
    dialog->setIconProvider(&kinds);
    return dialog;
}

} // namespace

std::unique_ptr<FileChooser> FileChooser::make(QWidget *window)
{
#ifdef Q_OS_WASM
    return std::make_unique<PageChooser>(window);
#else
    return std::make_unique<DiskChooser>(window);
#endif
}

Result<Done> FileChooser::save(const QString &file, const QByteArray &content)
{
    if (const auto saved = saveFile(file, content); !saved)
        return fileError(ChooserWords::tr("%1 cannot be written: %2. Choose another place.")
                             .arg(QDir::toNativeSeparators(file), whyUnsaved(saved)));
    deliver(file);
    return Done{};
}

void DiskChooser::chooseToRead(const FileQuestion &question, const Chosen &chosen)
{
    auto *dialog = newFileDialog(m_window, question.title, question.folder);
    dialog->setNameFilters(question.filters);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    QObject::connect(dialog, &QFileDialog::fileSelected, m_window, chosen);
    dialog->open();
}

void DiskChooser::chooseToSave(const FileQuestion &question, const ChosenToSave &chosen,
                               const std::function<void()> &cancelled)
{
    auto *dialog = newFileDialog(m_window, question.title, question.folder);
    dialog->selectFile(question.name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters(question.filters);
    dialog->selectNameFilter(question.filters[question.filter]);
    dialog->setDefaultSuffix(suffixOf(question.filters[question.filter]));
    // A file that is named without its kind gets that of the filter.
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(suffixOf(filter));
    });
    if (cancelled)
        QObject::connect(dialog, &QFileDialog::rejected, m_window, cancelled);
    QObject::connect(dialog, &QFileDialog::fileSelected, m_window, [=, this](const QString &file) {
        const QStringList &filters = question.filters;
        const int filter =
            std::max(0, static_cast<int>(filters.indexOf(dialog->selectedNameFilter())));
        const QString suffix = suffixOf(filters[filter]);
        if (suffix.isEmpty() || hasSuffix(file, filters))
            return chosen(file, filter);
        const QFileInfo whole(file + u'.' + suffix);
        if (whole.exists()) // the user has not agreed to replace that one
            chooseToSave({question.title, filters, filter, whole.path(), whole.fileName()}, chosen,
                         cancelled);
        else
            chosen(whole.filePath(), filter);
    });
    dialog->open();
}

void DiskChooser::chooseFolder(const QString &title, const QString &folder, const Chosen &chosen)
{
    auto *dialog = newFileDialog(m_window, title, folder);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    QObject::connect(dialog, &QFileDialog::fileSelected, m_window, chosen);
    dialog->open();
}

void PageChooser::chooseToRead(const FileQuestion &question, const Chosen &chosen)
{
    QFileDialog::getOpenFileContent(question.filters.join(QStringLiteral(";;")),
                                    [chosen](const QString &name, const QByteArray &content) {
                                        if (name.isEmpty())
                                            return; // cancelled
                                        if (saveFile(inMemory(name), content))
                                            chosen(inMemory(name));
                                    });
}

void PageChooser::chooseToSave(const FileQuestion &question, const ChosenToSave &chosen,
                               const std::function<void()> &cancelled)
{
    const QString stem = QFileInfo(question.name).completeBaseName();
    const auto save = [chosen, stem, filters = question.filters](int filter) {
        chosen(inMemory(stem + u'.' + suffixOf(filters[filter])), filter);
    };
    if (question.filters.size() == 1)
        return save(0);
    auto *dialog = new QInputDialog(m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(question.title);
    dialog->setLabelText(ChooserWords::tr("Save as"));
    dialog->setOkButtonText(ChooserWords::tr("Save"));
    dialog->setComboBoxItems(question.filters);
    dialog->setTextValue(question.filters[question.filter]);
    QObject::connect(dialog, &QInputDialog::textValueSelected, m_window,
                     [save, filters = question.filters](const QString &filter) {
                         save(static_cast<int>(std::max<qsizetype>(0, filters.indexOf(filter))));
                     });
    if (cancelled)
        QObject::connect(dialog, &QInputDialog::rejected, m_window, cancelled);
    dialog->open();
}

void PageChooser::deliver(const QString &file)
{
    QFile made(file);
    if (made.open(QIODevice::ReadOnly))
        QFileDialog::saveFileContent(made.readAll(), QFileInfo(file).fileName());
    made.remove();
}

} // namespace flotilla
