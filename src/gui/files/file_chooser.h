#pragma once

#include "core/result.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <functional>
#include <memory>

class QWidget;

namespace flotilla {

/// A question for a file. Filters are as in QFileDialog: "GIF animation (*.gif)".
struct FileDialogOptions {
    QString title;
    QStringList filters;
    int initialFilterIndex = 0; ///< chosen at first
    QString folder;
    QString suggestedName; ///< proposed for a file to save
};

/// Lets the user choose files to read and to save.
///
/// On a desktop both are files of the system. A program in a browser has files of its own, in memory: there
/// the content of a chosen file is copied in, and a saved file is handed to the browser as a download.
class FileChooser {
public:
    using PathCallback = std::function<void(const QString &file)>;
    /// filter: its place in the question's filters.
    using SavePathCallback = std::function<void(const QString &file, int filter)>;

    virtual ~FileChooser() = default;
    /// Returns the chooser for the system that the program runs on. window: parent of its dialogs.
    [[nodiscard]] static std::unique_ptr<FileChooser> make(QWidget *window);

    virtual void chooseToRead(const FileDialogOptions &options, const PathCallback &onChosen) = 0;
    /// The file is to be written, then delivered.
    virtual void chooseToSave(const FileDialogOptions &options, const SavePathCallback &onChosen,
                              const std::function<void()> &onCancelled = {}) = 0;
    /// Only if hasDisk().
    virtual void chooseFolder(const QString &title, const QString &folder,
                              const PathCallback &onChosen) = 0;
    /// Hands a file that is written completely to the user.
    virtual void deliver(const QString &file) = 0;
    /// Writes a whole file or none, and delivers it.
    [[nodiscard]] Result<Done> save(const QString &file, const QByteArray &content);
    /// Returns false if files are gone with the program, and folders cannot be chosen.
    [[nodiscard]] virtual bool hasDisk() const = 0;
};

/// Uses the system's dialogs.
class DesktopFileChooser final : public FileChooser {
public:
    explicit DesktopFileChooser(QWidget *window) : m_window(window) {}

    void chooseToRead(const FileDialogOptions &options, const PathCallback &onChosen) override;
    void chooseToSave(const FileDialogOptions &options, const SavePathCallback &onChosen,
                      const std::function<void()> &onCancelled) override;
    void chooseFolder(const QString &title, const QString &folder,
                      const PathCallback &onChosen) override;
    void deliver(const QString &) override {}
    [[nodiscard]] bool hasDisk() const override { return true; }

private:
    QWidget *m_window;
};

/// Copies what the visitor of a page chooses into the page's memory, and downloads what is saved.
class BrowserFileChooser final : public FileChooser {
public:
    explicit BrowserFileChooser(QWidget *window) : m_window(window) {}

    void chooseToRead(const FileDialogOptions &options, const PathCallback &onChosen) override;
    /// Asks for the kind of file only if there are several.
    void chooseToSave(const FileDialogOptions &options, const SavePathCallback &onChosen,
                      const std::function<void()> &onCancelled) override;
    void chooseFolder(const QString &, const QString &, const PathCallback &) override {}
    void deliver(const QString &file) override;
    [[nodiscard]] bool hasDisk() const override { return false; }

private:
    QWidget *m_window;
};

} // namespace flotilla
